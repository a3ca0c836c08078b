//! The page that deletes an account after the user has entered its address.

use leptos::prelude::*;

use crate::pages::parts::{Card, Heading, Kind, Note, NoteView, OneButton, Plain, PostForm, Submit, TextField};
use crate::words::delete_account::words;
use crate::words::recovery;

/// The page loads no scripts.
pub const SCRIPTS: &[&str] = &[];

#[derive(Clone, Debug)]
pub struct DeleteAccountView {
    pub address: String,
    /// The text that was entered before a refusal.
    pub typed: String,
    /// The note that explains why nothing was deleted.
    pub note: Option<NoteView>,
    /// Whether the address stays reserved unless the owner releases it.
    pub is_reserved: bool,
    /// The target of the form. Fields: `address`, `release`.
    pub action: &'static str,
    pub export: &'static str,
    pub back: &'static str,
}

pub fn delete_account(page: DeleteAccountView) -> impl IntoView {
    let DeleteAccountView { address, typed, note, is_reserved, action, export, back } = page;
    let goes = words().what_goes.map(|what| view! { <li>{what}</li> }).collect_view();
    let release = is_reserved.then(|| {
        view! {
            <label class="tick">
                <input type="checkbox" name="release" value="yes" />
                <span class="tick-words">
                    <span>{recovery::words().release_own}</span>
                    <span class="quiet small">{recovery::words().release_text}</span>
                </span>
            </label>
        }
    });
    let refused = note.is_some();
    view! {
        <Plain class="act">
            <Heading title=words().heading lede=words().lede />
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <h2>{words().what_goes_title}</h2>
                <ul class="points">{goes}</ul>
                <OneButton action=export label=words().export_first kind=Kind::Outlined />
                <PostForm once=true action=action class="aside">
                    {release}
                    <TextField
                        label=(words().type_address)(&address)
                        name="address"
                        value=typed
                        autocomplete="off"
                        inputmode="email"
                        refused=refused
                        autofocus=refused
                    >
                        <Submit label=words().delete kind=Kind::Danger />
                    </TextField>
                </PostForm>
            </Card>
            <p><a href=back>{words().back}</a></p>
        </Plain>
    }
}
