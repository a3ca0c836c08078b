//! The form of a rotation, and its result.

use leptos::prelude::*;

use super::disable::pair;
use crate::pages::parts::{ButtonLink, Card, Fact, Facts, Heading, Kind, Note, NoteView, Plain, PostForm, Submit};

#[derive(Clone, Debug)]
pub struct RotateView {
    /// Fields: `old_key`, `old_secret`, `new_key`, `new_secret`. The response is the page of the result.
    pub action: &'static str,
    /// The API keys that were typed. API secrets are never shown again.
    pub old_key: String,
    pub new_key: String,
    /// Whether the fields were refused.
    pub refused: bool,
    pub note: Option<NoteView>,
    pub back: &'static str,
}

pub fn rotate(page: RotateView) -> impl IntoView {
    let RotateView { action, old_key, new_key, refused, note, back } = page;
    view! {
        <Plain class="clients act">
            <Heading title=t!("clients-rotate-title") lede=t!("clients-rotate-intro") />
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <p>{t!("clients-rotate-first")}</p>
                <PostForm once=true action=action class="stack">
                    <fieldset class="pair">
                        <legend>{t!("clients-rotate-old")}</legend>
                        {pair(("old_key", "old_secret"), (t!("clients-old-key"), t!("clients-old-secret")), old_key, refused)}
                    </fieldset>
                    <fieldset class="pair">
                        <legend>{t!("clients-rotate-new")}</legend>
                        {pair(("new_key", "new_secret"), (t!("clients-new-key"), t!("clients-new-secret-field")), new_key, refused)}
                    </fieldset>
                    <div class="actions">
                        <Submit label=t!("clients-rotate-now") />
                        <ButtonLink label=t!("clients-back") href=back kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        </Plain>
    }
}

/// How many users were moved, and how many are left.
#[derive(Clone, Copy, Debug)]
pub struct RotatedView {
    /// Users with an authenticator app: moved, left.
    pub apps: (u64, u64),
    /// Users with security keys: moved, left.
    pub keys: (u64, u64),
    pub again: &'static str,
    pub back: &'static str,
}

pub fn rotated(page: RotatedView) -> impl IntoView {
    let RotatedView { apps, keys, again, back } = page;
    let is_done = apps.1 + keys.1 == 0;
    let heading = if is_done { t!("clients-rotated-heading") } else { t!("clients-partly-heading") };
    let said = if is_done {
        NoteView::done(message!("clients-rotated-note"))
    } else {
        NoteView::wait(message!("clients-partly-note"))
    };
    let kind = if is_done { Kind::Filled } else { Kind::Quiet };
    view! {
        <Plain class="clients act">
            <Heading title=heading />
            <Note note=said />
            <Card>
                <Facts>
                    <Fact name=t!("clients-moved-apps")>{t!("clients-moved", count = apps.0)}", "{t!("clients-remaining", count = apps.1)}</Fact>
                    <Fact name=t!("clients-moved-keys")>{t!("clients-moved", count = keys.0)}", "{t!("clients-remaining", count = keys.1)}</Fact>
                </Facts>
                <div class="actions">
                    {(!is_done).then(|| view! { <ButtonLink label=t!("clients-rotate-again") href=again /> })}
                    <ButtonLink label=t!("clients-to-keys") href=back kind=kind />
                </div>
            </Card>
        </Plain>
    }
}
