//! The page that explains and confirms the removal of a factor.

use leptos::prelude::*;

use crate::pages::parts::{ButtonLink, Card, Heading, Kind, Note, NoteView, OneButton, Plain};
use crate::words::labels::FactorLabel;
use crate::words::recovery;
use crate::words::remove_factor::words;

/// The page loads no scripts.
pub const SCRIPTS: &[&str] = &[];

#[derive(Clone, Debug)]
pub struct RemoveFactorView {
    /// Sent in the field `factor`.
    pub id: String,
    pub label: &'static FactorLabel,
    pub name: String,
    /// Whether this is the last second factor.
    pub last: bool,
    /// Whether this is the last approved security key, and other second factors remain.
    pub last_approved_key: bool,
    /// Whether this session was opened with the factor, so that the user has to sign in again.
    pub opened_this: bool,
    pub action: &'static str,
    pub back: &'static str,
}

pub fn remove_factor(page: RemoveFactorView) -> impl IntoView {
    let RemoveFactorView { id, label, name, last, last_approved_key, opened_this, action, back } = page;
    let warning =
        last.then_some(&words().is_last).or(last_approved_key.then_some(&recovery::words().last_approved_key));
    let warning = warning.map(|message| view! { <Note note=NoteView::wait(message.clone()) /> });
    view! {
        <Plain class="act">
            <Heading title=(words().heading)(&name) />
            {warning}
            <Card>
                <p>{words().at_once}</p>
                {opened_this.then(|| view! { <p><strong>{words().opened_this}</strong></p> })}
                <p class="quiet">{label.after_removal}" "{words().email_follows}</p>
                <div class="actions">
                    <OneButton once=true action=action label=words().remove kind=Kind::Danger hidden=vec![("factor", id)] />
                    <ButtonLink label=words().back href=back kind=Kind::Quiet />
                </div>
            </Card>
        </Plain>
    }
}
