//! An empty replacement for the module `organisation`, used in builds without the Cargo feature `organisation`. The
//! items are documented in the real module.

#![expect(clippy::unused_async, reason = "the signatures are those of `organisation`")]

use std::sync::Arc;

use anyhow::Result;
use axum::Router;
use postern_admin::status_api::Process;
use postern_app::Services;
use postern_cli::OrganisationServices;
use postern_config::Config;
use postern_edge::network::Proxies;
use postern_store::OpenStore;
use postern_tasks::Tasks;
use postern_web::api::ApiRouter;
use postern_web::ui::{Site, SiteOrganisation};

/// Empty, because this build has no listeners besides the portal's own.
#[derive(Clone, Copy, Debug, Default)]
pub struct Listeners {}

pub(crate) fn configure(_: &Config, _: &Services) {}

pub(crate) async fn reload(_: &Config, _: &Services) -> Result<()> {
    Ok(())
}

pub(crate) async fn start_tasks(_: &Config, _: &Services, _: &OpenStore, _: &mut Tasks) -> Result<Listeners> {
    Ok(Listeners {})
}

pub(crate) fn on_logout_due(_: &Services) -> Box<dyn Fn() + Send + Sync> {
    Box::new(|| ())
}

pub(crate) async fn announce(_: &Config, _: &Services, _: Listeners) {}

pub(crate) fn command_services(_: &Services) -> OrganisationServices {
    OrganisationServices
}

pub(crate) fn site(_: &Services) -> Option<SiteOrganisation> {
    None
}

pub(crate) fn pages(_: &Services, _: &Arc<dyn Process>) -> Router {
    Router::new()
}

pub(crate) fn api(_: &Services, _: &Arc<dyn Process>, _: &Site, _: &Proxies) -> ApiRouter<Site> {
    ApiRouter::new()
}

/// There is no sample company, so this only merges the routers.
pub(crate) fn with_sample_company(pages: Router, steps: Router, _: &Services) -> Router {
    pages.merge(steps)
}
