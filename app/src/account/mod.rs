//! Account self-service: creation from an anonymous session, management, and reporting unauthorised changes.

mod api;
mod deletion;
mod export;
mod from_session;
mod pages;
mod reports;
mod service;

use crate::factors::webauthn::SecurityKeys;
use crate::gate::Gate;
use crate::oidc::Provider;
use crate::session::Notes;
use crate::ui::Routes;

pub(crate) use deletion::{AccountDeletion, DeletionReason};
pub use export::Export;
pub use from_session::ClaimableFactor;
#[cfg(test)]
pub(crate) use pages::samples::samples;
pub use reports::{ReportLinkDetails, Reports, RestoreRequirement};
pub use service::Accounts;

/// Returns the account pages and `/api/v1/session`. The overview lists the applications of `gate` and `provider`.
pub fn routes(accounts: &Accounts, reports: Reports, notes: Notes, gate: Gate, provider: Provider) -> Routes {
    let users = &accounts.users;
    pages::overview::routes()
        .provide(gate)
        .provide(provider)
        .provide(SecurityKeys::new(users.clone()))
        .merge(pages::save_session::routes())
        .merge(pages::remove_factor::routes())
        .merge(pages::end_sessions::routes())
        .merge(pages::change_address::routes())
        .merge(pages::delete::routes())
        .merge(pages::language::routes())
        .provide(accounts.clone())
        .merge(pages::report::routes(reports, notes))
        .api(api::routes().with_state(users.clone()))
}
