//! Account self-service: creation from an anonymous session, management, and reporting unauthorised changes.

mod api;
mod export;
mod from_session;
mod pages;
mod reports;
mod service;
mod suggestion;

use crate::factors::webauthn::SecurityKeys;
use crate::gate::Gate;
use crate::radius::Radius;
use crate::session::Notes;
use crate::ui::Routes;

pub use export::Export;
pub use from_session::ClaimableFactor;
pub use pages::confirm_token::routes as hardware_token_routes;
pub use pages::invitation::routes as invitation_routes;
#[cfg(test)]
pub(crate) use pages::samples::samples;
pub use reports::{ReportLinkDetails, Reports, RestoreRequirement};
pub use service::Accounts;
pub use suggestion::Suggestion;

/// Returns the account pages and `/api/v1/session`. The security page asks `gate` whether to offer app passwords.
pub fn routes(accounts: &Accounts, reports: Reports, notes: Notes, gate: Gate, radius: Radius) -> Routes {
    let users = &accounts.users;
    Routes::new()
        .merge_guarded(pages::security::routes())
        .merge_guarded(pages::activity::routes())
        .merge_guarded(pages::profile::routes())
        .merge_guarded(pages::lost_device::routes())
        .merge(pages::rename_factor::routes())
        .provide(gate)
        .provide(SecurityKeys::new(users.clone()))
        .merge(pages::save_session::routes())
        .merge(pages::remove_factor::routes())
        .merge(pages::end_sessions::routes())
        .merge(pages::change_address::routes())
        .merge(pages::delete::routes())
        .merge(pages::language::routes())
        .merge_guarded(pages::home::routes())
        .merge_guarded(pages::connect::routes(radius))
        .merge(pages::add_factor::routes())
        .provide(accounts.clone())
        .merge(pages::report::routes(reports, notes))
        .api(api::routes().with_state(users.clone()))
}
