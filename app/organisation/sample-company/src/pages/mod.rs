//! The pages of the sample company, which exist only in the demo.

mod application;
mod cards;
mod company;
mod entry;
mod exit;
mod guide;
mod reset;

use std::sync::Arc;

use axum::Router;
use axum::middleware::{from_fn_with_state, map_request_with_state};
use postern_identity::sessions::SessionService;
use postern_sso::oidc::Provider;
use postern_walkthrough::CompanyViews;
use postern_walkthrough::devices::authenticator::DemoAuthenticator;

use super::service::SampleCompany;

/// The views that the sample company contributes to the walkthrough's pages.
pub const COMPANY_VIEWS: CompanyViews =
    CompanyViews { offer: cards::offer, banner: cards::banner, leave_action: exit::leave_action };

/// The services that the company's pages use.
#[derive(Clone)]
pub struct CompanyPages {
    pub company: SampleCompany,
    pub sessions: Arc<SessionService>,
    pub provider: Provider,
    pub authenticator: DemoAuthenticator,
}

/// Combines the sample company's own pages with the portal's `pages` and the walkthrough's `steps`. For a visitor who
/// is signed in as an employee, the portal's pages carry the company's name, and the steps ask them to sign out first.
pub fn attach(services: CompanyPages, pages: Router, steps: Router) -> Router {
    let company = services.company.clone();
    let own_pages = Router::new()
        .merge(company::routes())
        .merge(entry::routes())
        .merge(exit::routes())
        .merge(reset::routes())
        .merge(application::routes())
        .with_state(services);

    pages
        .merge(own_pages)
        .route_layer(map_request_with_state(company.clone(), guide::provide_company))
        .merge(steps.route_layer(from_fn_with_state(company, exit::ask_to_leave)))
}
