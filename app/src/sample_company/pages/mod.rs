//! The pages of the sample company, which exist only in the demo.

mod application;
mod cards;
mod company;
mod entry;
mod reset;
#[cfg(test)]
pub mod samples;

use super::service::SampleCompany;
use crate::admin::{Administration, Authorizer};
use crate::oidc::Provider;
use crate::session::Notes;
use crate::ui::Routes;
use crate::users::Users;

pub use cards::EntryCards;

/// Returns the routes. They need the demo's authenticator as context.
pub fn routes(
    company: SampleCompany,
    admin: &Administration,
    users: Users,
    provider: Provider,
    notes: Notes,
) -> Routes {
    Routes::from_iter([company::routes(), entry::routes(), reset::routes(), application::routes()])
        .provide(company)
        .provide(Authorizer::new(admin))
        .provide(users)
        .provide(provider)
        .provide(notes)
}
