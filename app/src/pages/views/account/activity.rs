//! The events of the account, newest first.

use leptos::prelude::*;

use super::section::Section;
use crate::pages::activity::AccountEvent;
use crate::pages::parts::{Card, Disclosure, When};
use postern_core::model::Timestamp;

/// The number of events that are shown at first. A disclosure contains the others.
const SHOWN: usize = 8;

#[derive(Clone, Debug)]
pub struct EventView {
    pub what: AccountEvent,
    pub at: Timestamp,
    /// The network it came from, with the browser where that is known.
    pub from: String,
}

pub(super) fn activity(mut events: Vec<EventView>, now: Timestamp) -> AnyView {
    let older = events.split_off(SHOWN.min(events.len()));
    let more = (!older.is_empty()).then(|| {
        let count = older.len();
        view! { <Disclosure summary=t!("account-older", count = count)>{list(older, now)}</Disclosure> }
    });
    view! {
        <Section id="activity" title=t!("account-activity") text=t!("account-activity-text")>
            <Card class="rows">
                {list(events, now)}
                {more}
            </Card>
        </Section>
    }
    .into_any()
}

fn list(events: Vec<EventView>, now: Timestamp) -> AnyView {
    let rows = events
        .into_iter()
        .map(|EventView { what, at, from }| {
            view! {
                <li class="event" class:suspicious=what.is_suspicious()>
                    <p>{what.describe()}</p>
                    <p class="quiet small">
                        <When at=at now=now />
                        ", "
                        {t!("account-from", network = &from)}
                    </p>
                </li>
            }
        })
        .collect_view();
    view! { <ol>{rows}</ol> }.into_any()
}
