//! The session: its owner, its level, and the button that ends it.

use leptos::prelude::*;

use super::embed::embed;
use super::{Countdown, Kind, LeaveSession, OneButton};
use crate::i18n::SLOT;

/// The session of a visitor or of an account.
#[derive(Clone, Debug)]
pub enum SessionView {
    Visitor(VisitorSession),
    Account(AccountSession),
}

#[derive(Clone, Copy, Debug)]
pub struct VisitorSession {
    pub left_secs: u64,
    pub whole_secs: u64,
    /// 0 to 3.
    pub level: u8,
    /// Whether the session has factors, which are deleted when it ends.
    pub has_factors: bool,
    /// The target of the form that ends the session.
    pub end_action: &'static str,
}

#[derive(Clone, Debug)]
pub struct AccountSession {
    pub address: String,
    /// 1 to 3.
    pub level: u8,
    /// The account's page.
    pub account: &'static str,
    /// The target of the form that signs out.
    pub sign_out: &'static str,
}

/// The session below the rail. The session of a visitor has a bar that shows the remaining time.
#[component]
pub fn SessionPanel(session: SessionView) -> impl IntoView {
    match session {
        SessionView::Visitor(session) => view! {
            <section class="session-panel" aria-label=t!("session-label")>
                <p><Countdown text=countdown!("session-ends") secs=session.left_secs short=true /></p>
                <progress
                    class="bar"
                    aria-label=t!("session-bar")
                    max=session.whole_secs.to_string()
                    value=session.left_secs.to_string()
                    data-drain=""
                ></progress>
                <p class="level">{level_text(session.level)}</p>
                {end(session)}
            </section>
        }
        .into_any(),
        SessionView::Account(account) => view! {
            <section class="session-panel" aria-label=t!("session-account-label")>{signed_in(account)}</section>
        }
        .into_any(),
    }
}

fn end(session: VisitorSession) -> impl IntoView {
    let VisitorSession { has_factors, end_action, .. } = session;
    let deleting = t!("walkthrough-end-deleting");
    view! { <LeaveSession action=end_action label=t!("session-end") label_deleting=deleting deletes=has_factors /> }
}

/// The session in one line, at the end of the walkthrough. `start_over` is the target of the form that replaces the
/// session with a new one; it is offered once all factors are passed.
#[component]
pub fn SessionFoot(session: SessionView, start_over: Option<&'static str>) -> impl IntoView {
    let start_over = start_over.map(|action| {
        let deleting = t!("walkthrough-start-over-deleting");
        view! { <LeaveSession action=action label=t!("session-start-over") label_deleting=deleting deletes=true /> }
    });
    match session {
        SessionView::Visitor(session) => view! {
            <section class="session-foot" aria-label=t!("session-label")>
                <p><Countdown text=countdown!("session-ends") secs=session.left_secs short=true /></p>
                <p class="level">{level_text(session.level)}</p>
                <div class="ways-out">
                    {start_over}
                    {end(session)}
                </div>
            </section>
        }
        .into_any(),
        SessionView::Account(account) => view! {
            <section class="session-foot" aria-label=t!("session-account-label")>{signed_in(account)}</section>
        }
        .into_any(),
    }
}

fn signed_in(session: AccountSession) -> impl IntoView {
    let AccountSession { address, level, account, sign_out } = session;
    view! {
        <p class="who">{embed(&t!("session-signed-in-as", address = SLOT), view! { <a href=account>{address}</a> })}</p>
        // During a recovery, the session has no level yet.
        {(level > 0).then(|| view! { <p class="level">{level_text(level)}</p> })}
        <OneButton action=sign_out label=t!("session-sign-out") kind=Kind::Outlined />
    }
}

/// Describes a level, as in `Level 1 of 3: email only.`
pub fn level_text(level: u8) -> String {
    match level {
        0 => t!("session-level-0"),
        1 => t!("session-level-1"),
        2 => t!("session-level-2"),
        _ => t!("session-level-3"),
    }
}
