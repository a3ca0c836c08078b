//! The page that deletes an account after the user has entered its address.

use leptos::prelude::*;

use crate::i18n::Message;
use crate::pages::parts::{Card, Heading, Kind, Note, NoteView, OneButton, Plain, PostForm, Submit, TextField};
use crate::web::refusals::Wording;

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
    let goes = [
        t!("delete-account-deletes-factors"),
        t!("delete-account-deletes-sessions"),
        t!("delete-account-deletes-activity"),
        t!("delete-account-deletes-address"),
    ]
    .map(|what| view! { <li>{what}</li> })
    .collect_view();
    let release = is_reserved.then(|| {
        view! {
            <label class="tick">
                <input type="checkbox" name="release" value="yes" />
                <span class="tick-words">
                    <span>{t!("recovery-release-own")}</span>
                    <span class="quiet small">{t!("recovery-release-text")}</span>
                </span>
            </label>
        }
    });
    let refused = note.is_some();
    view! {
        <Plain class="act">
            <Heading title=t!("delete-account-heading") lede=t!("delete-account-intro") />
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <h2>{t!("delete-account-deleted-data-title")}</h2>
                <ul class="points">{goes}</ul>
                <OneButton action=export label=t!("delete-account-export-first") kind=Kind::Outlined />
                <PostForm once=true action=action class="aside">
                    {release}
                    <TextField
                        label=t!("delete-account-type-address", address = &address)
                        name="address"
                        value=typed
                        autocomplete="off"
                        inputmode="email"
                        refused=refused
                        autofocus=refused
                    >
                        <Submit label=t!("delete-account-delete") kind=Kind::Danger />
                    </TextField>
                </PostForm>
            </Card>
            <p><a href=back>{t!("delete-account-back")}</a></p>
        </Plain>
    }
}

/// The messages for a refused deletion of the account.
pub struct DeleteWording;

impl Wording for DeleteWording {
    fn missing(&self) -> Message {
        message!("delete-account-missing")
    }

    fn not_confirmed(&self) -> Message {
        message!("delete-account-other-address")
    }
}
