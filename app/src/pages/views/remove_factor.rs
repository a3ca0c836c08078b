//! The page that explains and confirms the removal of a factor.

use leptos::prelude::*;

use crate::pages::parts::{ButtonLink, Card, Heading, Kind, Note, NoteView, OneButton, Plain};
use crate::web::factor::FactorLabel;

/// The page loads no scripts.
pub const SCRIPTS: &[&str] = &[];

#[derive(Clone, Debug)]
pub struct RemoveFactorView {
    /// Sent in the field `factor`.
    pub id: String,
    pub label: FactorLabel,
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
    let warning = last
        .then_some(message!("remove-factor-is-last"))
        .or(last_approved_key.then_some(message!("recovery-last-approved-key")));
    let warning = warning.map(|message| view! { <Note note=NoteView::wait(message.clone()) /> });
    view! {
        <Plain class="act">
            <Heading title=t!("remove-factor-heading", name = &name) />
            {warning}
            <Card>
                <p>{t!("remove-factor-consequence")}</p>
                {opened_this.then(|| view! { <p><strong>{t!("remove-factor-opened-this")}</strong></p> })}
                <p class="quiet">{label.after_removal}" "{t!("remove-factor-email-follows")}</p>
                <div class="actions">
                    <OneButton once=true action=action label=t!("remove-factor-remove") kind=Kind::Danger hidden=vec![("factor", id)] />
                    <ButtonLink label=t!("remove-factor-back") href=back kind=Kind::Quiet />
                </div>
            </Card>
        </Plain>
    }
}
