//! The pages on which people look after their own account: creating it from an anonymous session, managing it, and
//! reporting changes that they did not make.
//!
//! Any function that uses the store fails if the store is unavailable. The `# Errors` sections do not repeat this.
//!
//! This crate may use `postern-core`, `postern-identity`, `postern-applications`, `postern-web` and `postern-sign-in`.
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

use axum::Router;
use axum::extract::FromRef;
use postern_sign_in::SignIn;
use postern_web::api::ApiRouter;
use postern_web::ui::Site;
use postern_web::ui::factor::FactorCatalog;

pub use export::Export;
pub use from_session::ClaimableFactor;
pub use pages::flash::flash_note;
pub use pages::home::HomeGuide;
pub use reports::{ReportLinkDetails, Reports, RestoreRequirement};
pub use service::Accounts;
pub use suggestion::Suggestion;

translations!();

/// The services that the account pages use.
#[derive(Clone)]
pub struct AccountPages {
    pub accounts: Accounts,
    pub reports: Reports,
    pub sign_in: SignIn,
}

impl FromRef<AccountPages> for Accounts {
    fn from_ref(pages: &AccountPages) -> Self {
        pages.accounts.clone()
    }
}

impl FromRef<AccountPages> for Reports {
    fn from_ref(pages: &AccountPages) -> Self {
        pages.reports.clone()
    }
}

/// Returns the routes of the account pages and their forms, including the pages that create an account or report a
/// change to it.
pub fn pages(services: AccountPages, factors: &FactorCatalog) -> Router {
    Router::new()
        .merge(pages::home::routes())
        .merge(pages::security::routes())
        .merge(pages::activity::routes())
        .merge(pages::profile::routes())
        .merge(pages::release_address::routes())
        .merge(pages::lost_device::routes())
        .merge(pages::add_factor::routes())
        .merge(pages::confirm_token::routes())
        .merge(pages::rename_factor::routes())
        .merge(pages::remove_factor::routes())
        .merge(pages::end_sessions::routes())
        .merge(pages::change_address::routes())
        .merge(pages::delete::routes())
        .merge(pages::language::routes())
        .merge(pages::link::routes())
        .merge(pages::report::routes())
        .merge(pages::invitation::routes())
        .merge(pages::save_session::routes(&services, factors))
        .with_state(services)
}

/// Returns the routes of `/api/v1/session`.
pub fn api_routes(accounts: &Accounts) -> ApiRouter<Site> {
    api::routes().with_state(accounts.identity.sessions.clone())
}
