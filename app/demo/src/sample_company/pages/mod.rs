//! The pages of the sample company, which exist only in the demo.

mod application;
mod cards;
mod company;
mod entry;
mod exit;
mod reset;
#[cfg(debug_assertions)]
pub mod samples;

use std::sync::Arc;

use postern_admin::{Administration, Authorizer};
use postern_identity::sessions::UserSessions;
use postern_sso::oidc::Provider;
use postern_web::session::Notes;
use postern_web::ui::Routes;

use super::service::SampleCompany;

pub use cards::{EntryBanner, EntryCards};
pub use exit::guard_walkthrough;
pub(crate) use exit::{LeaveButton, is_employee};

/// Returns the routes. They need the demo's authenticator as context.
pub fn routes(
    company: SampleCompany,
    admin: &Administration,
    sessions: Arc<UserSessions>,
    provider: Provider,
    notes: Notes,
) -> Routes {
    Routes::from_iter([company::routes(), entry::routes(), exit::routes(), reset::routes(), application::routes()])
        .provide(company)
        .provide(Authorizer::new(admin))
        .provide(sessions)
        .provide(provider)
        .provide(notes)
}
