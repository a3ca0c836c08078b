//! The browsers in which an email code is enough to sign in.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::i18n::SLOT;
use crate::pages::parts::{Card, Day, Kind, OneButton, When, embed};
use postern_core::model::Timestamp;

#[derive(Clone, Debug)]
pub struct TrustedRow {
    /// Sent in the field `browser`. It does not give access to anything.
    pub id: String,
    /// `Firefox on Linux`.
    pub browser: String,
    pub last_used: Timestamp,
    pub ends: Timestamp,
}

/// Renders nothing if there are none.
pub(super) fn trusted(rows: Vec<TrustedRow>, actions: Actions, now: Timestamp) -> Option<AnyView> {
    let all = (rows.len() > 1).then(|| {
        view! { <OneButton action=actions.distrust label=t!("account-revoke-trust-all") kind=Kind::Outlined /> }
    });
    let rows = (!rows.is_empty()).then(|| rows.into_iter().map(|browser| row(browser, actions, now)).collect_view())?;
    let section = view! {
        <Section id="trusted" title=t!("account-trusted") text=t!("account-trusted-text")>
            <Card class="rows">
                <ul>{rows}</ul>
            </Card>
            {all}
        </Section>
    };
    Some(section.into_any())
}

fn row(row: TrustedRow, actions: Actions, now: Timestamp) -> AnyView {
    let TrustedRow { id, browser, last_used, ends } = row;
    view! {
        <li class="row">
            <div class="row-words">
                <h3>{browser.clone()}</h3>
                <p class="quiet small">
                    {embed(&t!("account-last-active", time = SLOT), view! { <When at=last_used now=now /> })}", "{embed(&t!("account-trusted-until", time = SLOT), view! { <Day at=ends /> })}
                </p>
            </div>
            <OneButton
                action=actions.distrust
                label=t!("account-revoke-trust")
                kind=Kind::Quiet
                hidden=vec![("browser", id)]
                described=t!("account-revoke-trust-label", browser = &browser)
            />
        </li>
    }
    .into_any()
}
