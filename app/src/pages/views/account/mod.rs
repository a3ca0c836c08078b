//! `/account`: factors, recovery codes, sessions, activity and data.

mod activity;
mod app_passwords;
mod codes;
mod data;
mod factors;
mod head;
mod required;
mod section;
mod sessions;
mod trusted;

use leptos::prelude::*;

use crate::factors::webauthn::PasskeyDetails;
use crate::pages::parts::{ButtonLink, Heading, Kind, Note, NoteView, PASSKEYS_SCRIPT, Passkeys};
use postern_core::model::Timestamp;

pub use activity::EventView;
pub use app_passwords::{AppPasswordRow, AppPasswordsView};
pub use codes::CodesView;
pub use factors::{AddLink, BadName, FactorView};
pub use required::{RequiredView, required};
pub use sessions::SessionRow;
pub use trusted::TrustedRow;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", PASSKEYS_SCRIPT];

/// The targets of the forms and links. Fields: `factor` and `name` (rename); `session` (end_session); the others have
/// none.
#[derive(Clone, Copy, Debug)]
pub struct Actions {
    pub rename: &'static str,
    /// The response is the page with the new codes.
    pub new_codes: &'static str,
    pub end_session: &'static str,
    /// Field: `browser`; without it, all.
    pub distrust: &'static str,
    pub export: &'static str,
    /// Pages with a single action each.
    pub end_others: &'static str,
    pub change_address: &'static str,
    pub delete: &'static str,
    /// Field: `factor`.
    pub keep_factor: &'static str,
    /// Field: `fingerprint`.
    pub approve_key: &'static str,
    /// Field: `address`.
    pub release_address: &'static str,
}

/// The application that the browser came from, and the page that leads back there.
#[derive(Clone, Debug)]
pub struct ApplicationLink {
    pub host: String,
    pub path: &'static str,
}

#[derive(Clone, Debug)]
pub struct AccountView {
    pub now: Timestamp,
    pub actions: Actions,
    pub address: String,
    /// The level of this session, 1 to 3.
    pub level: u8,
    pub made: Timestamp,
    /// The message of the last form.
    pub note: Option<NoteView>,
    pub application: Option<ApplicationLink>,
    /// The factors that "This wasn't me" suspended.
    pub suspended: Vec<FactorView>,
    /// The second factors except recovery codes, in display order.
    pub factors: Vec<FactorView>,
    pub add: Vec<AddLink>,
    pub bad_name: Option<BadName>,
    /// `None` if the account has no recovery codes.
    pub codes: Option<CodesView>,
    /// The current session comes first.
    pub sessions: Vec<SessionRow>,
    /// Newest first.
    pub events: Vec<EventView>,
    pub trusted: Vec<TrustedRow>,
    /// `None` if there are no applications behind the gate.
    pub app_passwords: Option<AppPasswordsView>,
    pub passkeys: Option<PasskeyDetails>,
}

pub fn account(page: AccountView) -> impl IntoView {
    let AccountView {
        now,
        actions,
        address,
        level,
        made,
        note,
        application,
        suspended,
        factors,
        add,
        bad_name,
        codes,
        sessions,
        events,
        trusted,
        app_passwords,
        passkeys,
    } = page;
    let application = application.map(|ApplicationLink { host, path }| {
        view! { <p><ButtonLink label=t!("gate-open", host = &host) href=path kind=Kind::Outlined /></p> }
    });
    let offer = head::offer(factors.is_empty(), codes.is_some(), &add, actions).filter(|_| suspended.is_empty());
    let has_factor = !factors.is_empty();
    view! {
        <div class="beside account">
            {section::contents(!trusted.is_empty(), app_passwords.is_some())}
            <main id="page" tabindex="-1">
                <Heading title=t!("account-heading") />
                {note.map(|note| view! { <Note note=note /> })}
                {application}
                {head::head(address, level, made)}
                {offer}
                {factors::suspended(suspended, actions, now)}
                {factors::factors(factors, add, bad_name, actions, now)}
                {codes::codes(codes, has_factor, actions)}
                {sessions::sessions(sessions, actions, now)}
                {trusted::trusted(trusted, actions, now)}
                {app_passwords.map(|view| app_passwords::app_passwords(view, now))}
                {activity::activity(events, now)}
                {data::data(actions)}
                <Passkeys details=passkeys />
            </main>
        </div>
    }
}
