//! Account self-service: creation from an anonymous session, management, and reporting unauthorised changes.
//!
//! Whatever uses the store fails if it is unavailable, which the `# Errors` sections do not repeat.
//!
//! May use `postern-core`, `postern-identity`, `postern-web`, `postern-sign-in`, `postern-sso` and `postern-directory`.
//!
//! Tests are in `app/tests/integration/account`, `server/tests/http/account` and `end2end/tests/account`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

mod api;
mod export;
mod from_session;
mod pages;
pub mod paths;
mod reports;
mod service;
mod suggestion;

use postern_sso::gate::Gate;
use postern_sso::radius::Radius;
use postern_web::session::Notes;
use postern_web::ui::Routes;

pub use export::Export;
pub use from_session::ClaimableFactor;
pub use pages::confirm_token::routes as hardware_token_routes;
pub use pages::home::HomeGuide;
pub use pages::invitation::routes as invitation_routes;
#[cfg(debug_assertions)]
pub use pages::samples::samples;
pub use pages::save_session::routes as save_session_routes;
pub use reports::{ReportLinkDetails, Reports, RestoreRequirement};
pub use service::Accounts;
pub use suggestion::Suggestion;

translations!();

/// Returns the account pages and `/api/v1/session`. The security page asks `gate` whether to offer app passwords.
pub fn routes(accounts: &Accounts, reports: Reports, notes: Notes, gate: Gate, radius: Radius) -> Routes {
    let pages = Routes::from_iter([
        pages::security::routes(),
        pages::activity::routes(),
        pages::profile::routes(),
        pages::release_address::routes(),
        pages::lost_device::routes(),
        pages::rename_factor::routes(),
        pages::console_passkey::routes(),
        pages::remove_factor::routes(),
        pages::end_sessions::routes(),
        pages::change_address::routes(),
        pages::delete::routes(),
        pages::language::routes(),
        pages::home::routes(),
        pages::add_factor::routes(),
        pages::connect::routes(radius),
        pages::report::routes(reports, notes),
    ]);
    pages
        .provide(accounts.clone())
        .provide(accounts.security_keys.clone())
        .provide(gate)
        .api(api::routes().with_state(accounts.identity.sessions.clone()))
}
