//! The session summary on walkthrough pages: the remaining time and the buttons that end the session.

use postern_core::rules::SESSION_LIFETIME;
use postern_web::ui::path::{END_SESSION, SIGN_OUT};
use postern_web::ui::prelude::*;

use crate::paths;

/// View model for the session summary.
#[derive(Clone, Debug)]
pub struct SessionSummary {
    /// The account's email address, or `None` if not signed in.
    pub account: Option<String>,
    pub expires_in_secs: u64,
    /// Whether any factors are enrolled. Anonymous users lose them when the session ends.
    pub has_factors: bool,
}

impl SessionSummary {
    pub fn new(state: &SessionState) -> UiResult<Self> {
        let address = if state.account().is_some() { Some(state.address()?) } else { None };
        Ok(Self {
            account: address.map(|address| address.map_or_default(|address| address.to_string())),
            expires_in_secs: state.now.secs_until(state.session.expires_at),
            has_factors: state.enrolled().next().is_some(),
        })
    }
}

/// The sidebar's session summary. Anonymous sessions also show their remaining time.
#[component]
pub fn SessionPanel(session: SessionSummary) -> impl IntoView {
    if let Some(address) = session.account {
        return account_session_view("session-panel", address);
    }

    view! {
        <section class="session-panel" aria-label=t!("session-label")>
            <div class="session-time">
                <p><Countdown text=countdown!("session-ends") secs=session.expires_in_secs /></p>
                <SessionBar expires_in_secs=session.expires_in_secs />
            </div>
            {prerendered(&session.has_factors, |has_factors| panel_buttons(*has_factors))}
        </section>
    }
    .into_any()
}

fn panel_buttons(has_factors: bool) -> AnyView {
    let results = has_factors.then(|| {
        view! { <ButtonLink label=t!("walkthrough-results", "so-far") href=paths::RESULTS.path() kind=Kind::Quiet /> }
    });
    (results, end_session_button(has_factors)).into_any()
}

/// A progress bar that shows how much time is left in a visitor's session.
#[component]
pub fn SessionBar(expires_in_secs: u64) -> impl IntoView {
    view! {
        <progress
            class="bar"
            aria-label=t!("session-bar")
            max=SESSION_LIFETIME.as_secs().to_string()
            value=expires_in_secs.to_string()
            data-drain=""
        ></progress>
    }
}

/// A one-line session summary. `start_over` is the form action that restarts an anonymous session.
#[component]
pub fn SessionFooter(session: SessionSummary, start_over: Option<&'static str>) -> impl IntoView {
    if let Some(address) = session.account {
        return account_session_view("session-foot", address);
    }
    let start_over = start_over
        .map(|action| confirm_deletion(action, t!("session-start-over"), t!("walkthrough-start-over-deleting")));
    view! {
        <section class="session-foot" aria-label=t!("session-label")>
            <p><Countdown text=countdown!("session-ends") secs=session.expires_in_secs /></p>
            <div class="session-exits">{start_over} {end_session_button(session.has_factors)}</div>
        </section>
    }
    .into_any()
}

fn account_session_view(class: &'static str, address: String) -> AnyView {
    let link = view! { <a href=Page::ACCOUNT.path()>{address}</a> };
    view! {
        <section class=class aria-label=t!("session-account-label")>
            <p class="who">{embed(&t!("session-signed-in-as", address = SLOT), link)}</p>
            <ButtonForm repeatable=true action=SIGN_OUT label=t!("session-sign-out") kind=Kind::Outlined />
        </section>
    }
    .into_any()
}

/// Renders the button that ends a visitor's session. Asks for confirmation if the visitor would lose enrolled factors.
pub fn end_session_button(has_factors: bool) -> AnyView {
    if has_factors {
        return confirm_deletion(END_SESSION, t!("session-end"), t!("walkthrough-end-deleting"));
    }
    view! { <ButtonForm repeatable=true action=END_SESSION label=t!("session-end") kind=Kind::Quiet /> }.into_any()
}

/// Renders a collapsed confirmation section. It warns that its button deletes the visitor's sign-in methods.
fn confirm_deletion(action: &'static str, summary: String, label: String) -> AnyView {
    view! {
        <Disclosure summary>
            <p>{t!("walkthrough-deletes")}</p>
            <ButtonForm repeatable=true action label kind=Kind::Danger />
        </Disclosure>
    }
    .into_any()
}
