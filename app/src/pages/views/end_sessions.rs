//! The page that ends all sessions but this one.

use leptos::prelude::*;

use crate::pages::parts::{ButtonLink, Card, Heading, Kind, OneButton, Plain};

/// The page loads no scripts.
pub const SCRIPTS: &[&str] = &[];

#[derive(Clone, Copy, Debug)]
pub struct EndSessionsView {
    pub others: usize,
    /// The target of the form, which has no fields.
    pub action: &'static str,
    pub back: &'static str,
}

pub fn end_sessions(page: EndSessionsView) -> impl IntoView {
    let EndSessionsView { others, action, back } = page;
    let end = (others > 0).then(|| {
        view! {
            <Card>
                <p>{t!("end-sessions-consequence")}</p>
                <div class="actions">
                    <OneButton once=true action=action label=t!("end-sessions-end") />
                    <ButtonLink label=t!("end-sessions-back") href=back kind=Kind::Quiet />
                </div>
            </Card>
        }
    });
    let only_back = (others == 0).then(|| view! { <p><a href=back>{t!("end-sessions-back-to-account")}</a></p> });
    view! {
        <Plain class="act">
            <Heading title=t!("end-sessions-heading") lede=t!("end-sessions-intro", count = others) />
            {end}
            {only_back}
        </Plain>
    }
}
