//! The sessions of the account.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::i18n::SLOT;
use crate::pages::parts::{ButtonLink, Card, Kind, OneButton, When, embed};
use postern_core::model::Timestamp;

#[derive(Clone, Debug)]
pub struct SessionRow {
    /// Sent in the field `session`. It does not give access to the session.
    pub id: String,
    /// `Firefox on Linux`.
    pub browser: String,
    pub network: String,
    pub begun: Timestamp,
    pub seen: Timestamp,
    /// Whether this is the current session.
    pub this: bool,
}

pub(super) fn sessions(sessions: Vec<SessionRow>, actions: Actions, now: Timestamp) -> AnyView {
    let others = sessions.iter().any(|session| !session.this);
    let rows = sessions.into_iter().map(|session| row(session, actions, now)).collect_view();
    view! {
        <Section id="sessions" title=t!("account-sessions") text=t!("account-sessions-text")>
            <Card class="rows">
                <ul>{rows}</ul>
            </Card>
            {others.then(|| view! { <p><ButtonLink label=t!("account-end-others") href=actions.end_others kind=Kind::Outlined /></p> })}
        </Section>
    }
    .into_any()
}

fn row(session: SessionRow, actions: Actions, now: Timestamp) -> AnyView {
    let SessionRow { id, browser, network, begun, seen, this } = session;
    let end = if this {
        view! { <p class="badge">{t!("account-this-session")}</p> }.into_any()
    } else {
        view! {
            <OneButton
                action=actions.end_session
                label=t!("account-end")
                kind=Kind::Quiet
                hidden=vec![("session", id)]
                described=t!("account-end-label", browser = &browser, network = &network)
            />
        }
        .into_any()
    };
    view! {
        <li class="row">
            <div class="row-words">
                <h3>{browser}</h3>
                <p class="quiet small">
                    {t!("account-from", network = &network)}", "{embed(&t!("account-started", time = SLOT), view! { <When at=begun now=now /> })}", "{embed(&t!("account-last-active", time = SLOT), view! { <When at=seen now=now /> })}
                </p>
            </div>
            {end}
        </li>
    }
    .into_any()
}
