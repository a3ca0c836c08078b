//! Mounts the routes of all features behind the edge service.

use std::sync::Arc;

use axum::extract::State;
use axum::middleware::{from_fn_with_state, map_request};
use axum::response::Redirect;
use axum::routing::get;
use axum::{Json, Router};
use postern_admin::status_api::{Operators, Process};
use postern_app::Services;
use postern_config::{Config, FrontPage};
use postern_core::rules::Availability;
use postern_edge::network::Proxies;
use postern_edge::{Edge, health, proxy_report, redirects};
use postern_mfa_api::MfaApi;
use postern_quorum::{Quorum, Streams};
use postern_self_service::AccountPages;
use postern_vault::Vaults;
use postern_walkthrough::StoreKind;
use postern_web::api::{ApiRouter, Description};
use postern_web::reference;
use postern_web::session::SessionLoader;
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::path::Page;
use postern_web::ui::{Site, SiteData, page_context};
use serde_json::json;
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

use crate::organisation;

/// Lets search engines index only the front page, and the sign-in page to which it can lead (RFC 9309 §2.2).
const ROBOTS: &str = "User-agent: *\nAllow: /$\nAllow: /sign-in$\nAllow: /assets/\nDisallow: /\n";

/// The dependencies of the router.
pub struct RouterConfig<'a> {
    pub config: &'a Config,
    pub services: &'a Services,
    pub factors: FactorCatalog,
    pub sessions: Arc<SessionLoader>,
    pub vaults: Vaults,
    pub streams: Streams,
    pub health: health::Health,
    pub process: Arc<dyn Process>,
    /// What the admin API's status routes need. If it is `None`, those routes are disabled.
    pub operators: Option<Operators>,
    /// The maximum number of requests that one client network may have in flight.
    pub requests_per_network: usize,
}

/// Returns the pages and forms of all features that are not turned off.
fn pages(dependencies: &RouterConfig<'_>, site: &Site) -> Router {
    let RouterConfig { config, services, factors, process, .. } = dependencies;
    let features = config.settings.features;
    let store = if config.redis_url.is_some() { StoreKind::Redis } else { StoreKind::Embedded };
    let account = AccountPages {
        accounts: services.accounts.clone(),
        reports: services.reports.clone(),
        sign_in: services.sign_in.clone(),
    };

    let pages = Router::new()
        .merge(factors.pages(&services.identity))
        .merge(postern_sign_in::pages(services.sign_in.clone(), factors))
        .merge(postern_self_service::pages(account, factors))
        .merge(organisation::pages(services, process))
        .merge(unless_off(features.mfa_api, postern_mfa_api::pages(mfa_api(config, services))))
        .merge(unless_off(features.vault, postern_vault::pages()))
        .merge(unless_off(features.quorum, postern_quorum::pages(quorum(config, services))))
        .merge(postern_walkthrough::pages(&services.identity, walkthrough_is_home(config), store));
    let steps = postern_walkthrough::steps(&services.identity, config.totp_skew);

    let pages = if site.demo { with_demo(pages, steps, services) } else { pages.merge(steps) };
    pages
        .route_layer(map_request(postern_walkthrough::provide_hooks))
        .route_layer(from_fn_with_state((site.clone(), factors.clone()), page_context))
}

/// Returns the JSON routes of all features that are not turned off.
fn api(dependencies: &RouterConfig<'_>) -> ApiRouter<Site> {
    let RouterConfig { config, services, factors, streams, .. } = dependencies;
    let features = config.settings.features;

    factors
        .api(&services.identity)
        .merge(postern_sign_in::api_routes(services.passkeys.clone()))
        .merge(postern_self_service::api_routes(&services.accounts))
        .merge(unless_off(features.mfa_api, postern_mfa_api::api_routes(mfa_api(config, services))))
        .merge(unless_off(features.quorum, postern_quorum::api_routes(quorum(config, services), streams.clone())))
}

fn unless_off<R: Default>(availability: Availability, routes: R) -> R {
    if availability == Availability::Off { R::default() } else { routes }
}

fn mfa_api(config: &Config, services: &Services) -> MfaApi {
    services.mfa_api.clone().with_gateway_key(config.gateway_key.clone())
}

fn quorum(config: &Config, services: &Services) -> Quorum {
    Quorum::new(services.backend.clone(), services.audit.clone())
        .with_max_shares(config.quorum_max_shares)
        .with_max_bytes(config.quorum_max_bytes)
}

fn walkthrough_is_home(config: &Config) -> bool {
    let is_public = config.settings.features.walkthrough == Availability::Everyone;
    is_public && (config.is_demo() || config.front == FrontPage::Walkthrough)
}

/// Adds the sample company and the simulated devices.
fn with_demo(pages: Router, steps: Router, services: &Services) -> Router {
    let pages = organisation::with_sample_company(pages, steps, services);
    services.demo.attach(pages, &services.identity, services.sign_in.clone())
}

/// Builds the portal's router, with all routes wrapped in the edge middleware.
pub fn router(dependencies: RouterConfig<'_>) -> Router {
    let RouterConfig { config, services, .. } = dependencies;
    let (asset_routes, assets) = postern_assets::routes(&config.branding);

    let mail = Arc::clone(&dependencies.health.mail);
    let site = SiteData::new(
        Arc::clone(&services.backend),
        services.identity.sessions.clone(),
        organisation::site(services),
        assets,
        walkthrough_is_home(config),
        move || mail.is_up(),
    );

    let pages = pages(&dependencies, &site);
    let api = api(&dependencies);
    let RouterConfig { sessions, vaults, health, process, operators, requests_per_network, .. } = dependencies;

    let store = health.store.open_store().cloned();
    let proxies = Proxies::new(&config.trusted_proxies);
    let vault = config.settings.features.vault;
    let routes: ApiRouter<Site> = unless_off(vault, postern_vault::api::routes().with_state(vaults.clone()))
        .merge(api)
        .merge(organisation::api(services, &process, &site, &proxies))
        .merge(operators.map_or_default(postern_admin::status_api::routes))
        .merge(health::routes(health));
    let mut large_body_paths = routes.large_body_paths().to_vec();
    large_body_paths.extend(postern_web::ui::upload_paths());

    let mut openapi = Description::new(config.public_origin.as_str());
    let routes = openapi
        .register(routes)
        .merge(pages.with_state(()))
        .merge(unless_off(vault, postern_vault::offline_routes(vaults, postern_assets::text("vault-worker.js"))))
        .merge(asset_routes)
        .merge(well_known())
        .route("/robots.txt", get(async || ROBOTS))
        .route(
            proxy_report::PATH,
            get(proxy_report::handler).with_state((services.maintenance.clone(), proxies.trusted())),
        )
        // The API reference is added last, because the OpenAPI document covers all routes. Compressing it does not
        // enable a BREACH attack: only a demo's examples contain a secret, and those pages do not reflect any text from
        // the request.
        .merge(
            reference::routes(openapi, services.mfa_api.ownership.clone())
                .layer(CompressionLayer::new().quality(CompressionLevel::Fastest)),
        )
        .fallback(redirects::redirect)
        .with_state(site.clone());

    Edge::new(config, site, sessions, services.mfa_api.clone(), proxies, requests_per_network, large_body_paths)
        .closed_by(store)
        .wrap(routes)
}

/// Serves the W3C well-known URLs that direct password managers to the account's sign-in methods.
fn well_known() -> Router<Site> {
    let endpoints = async |State(site): State<Site>| {
        let url = |page: Page| format!("{}{page}", site.origin());
        Json(json!({ "enroll": url(Page::ADD_PASSKEY), "manage": url(Page::SECURITY) }))
    };
    Router::new()
        .route("/.well-known/passkey-endpoints", get(endpoints))
        .route("/.well-known/change-password", get(async || Redirect::to(Page::SECURITY.path())))
}
