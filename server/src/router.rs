//! Mounts the routes of all features behind their middleware.

use std::sync::Arc;

use axum::extract::DefaultBodyLimit;
use axum::middleware::{from_fn, from_fn_with_state};
use axum::response::Redirect;
use axum::routing::get;
use axum::{Json, Router};
use http::Method;
use postern_app::admin::api::Operators;
use postern_app::api::Description;
use postern_app::gate::{self, Gate, api::ForwardAuth};
use postern_app::quorum::{self, Quorum, Streams};
use postern_app::session::Sessions;
use postern_app::ui::factor::FactorCatalog;
use postern_app::ui::path::Page;
use postern_app::ui::{Routes, SessionPolicy, Site, SiteData};
use postern_app::vault::{self, Vaults};
use postern_app::{Services, account, admin, clients, reference, sign_in, walkthrough};
use serde_json::json;
use tower::ServiceBuilder;
use tower_http::CompressionLevel;
use tower_http::catch_panic::CatchPanicLayer;
use tower_http::compression::CompressionLayer;

use crate::config::{Config, FrontPage};
use crate::middleware::body::{self, BodyLimit, LargeBodyLimiter};
use crate::middleware::guard::{self, Guard};
use crate::middleware::headers::{self, Https};
use crate::middleware::network::{self, Proxies};
use crate::middleware::session::{self, RequireSession};
use crate::middleware::shared::shared;
use crate::middleware::submission::{self, Submissions};
use crate::middleware::{drain, language, outcome, proxy_report, run_to_completion, trailing_slash};
use crate::{assets, health};

/// The maximum size of a request body, in bytes.
const MAX_BODY_BYTES: usize = 64 * 1024;

/// Maximum body size for vault requests: 1,000 entries of 4 KiB, plus their names.
const MAX_VAULT_BODY_BYTES: usize = 4608 * 1024;

/// Lets search engines index only the front page (RFC 9309).
const ROBOTS: &str = "User-agent: *\nAllow: /$\nAllow: /assets/\nDisallow: /\n";

/// The dependencies of the router.
pub struct RouterConfig<'a> {
    pub config: &'a Config,
    pub services: &'a Services,
    pub factors: FactorCatalog,
    pub sessions: Arc<Sessions>,
    pub gate: Gate,
    pub vaults: Vaults,
    pub streams: Streams,
    pub health: health::Health,
    /// `None` disables the admin API.
    pub operators: Option<Operators>,
    pub is_demo: bool,
}

/// Returns the routes of all features.
fn features(dependencies: &RouterConfig<'_>) -> Routes {
    let RouterConfig { config, services, factors, .. } = dependencies;
    let gate = dependencies.gate.clone();
    let quorum = Quorum::new(services.backend.clone()).with_max_shares(config.quorum_max_shares);
    let routes = Routes::from_iter([
        factors.routes(&services.holders),
        sign_in::routes(services.sign_in.clone(), services.security_keys.clone(), factors),
        account::routes(&services.accounts, move || gate.has_applications()),
        gate::routes(dependencies.gate.clone()),
        clients::routes(
            services.clients.clone().with_gateway_key(config.gateway_key.clone()),
            services.email_codes.clone(),
        ),
        vault::routes(dependencies.vaults.clone(), assets::text("vault-worker.js")),
        quorum::routes(quorum, dependencies.streams.clone()),
        walkthrough::routes(services.holders.clone()),
    ]);
    if dependencies.is_demo { services.demo.attach(routes) } else { routes }.provide(factors.clone())
}

/// Returns all routes with their middleware.
pub fn router(dependencies: RouterConfig<'_>) -> Router {
    let features = features(&dependencies);
    let RouterConfig { config, services, sessions, gate, vaults, health, operators, is_demo, .. } = dependencies;
    let (asset_routes, assets) = assets::routes();
    let site =
        SiteData::new(&services.holders, assets, is_demo, config.is_demo() || config.front == FrontPage::Walkthrough);
    let proxies = Proxies::new(&config.trusted_proxies);
    let guard = Guard::new(Arc::new(config.public_origin.clone()), config.client_hosts.clone().into());
    let mut openapi = Description::new(&site.origin, config.quorum_max_shares);

    // Compose the layers up front, because each `Router::layer` call adds a per-request allocation.
    let middleware = ServiceBuilder::new()
        .layer(shared(from_fn(drain::layer)))
        .layer(shared(from_fn_with_state(Https(site.is_https()), headers::layer)))
        .layer(shared(from_fn_with_state(proxies.clone(), network::layer)))
        .layer(shared(from_fn(run_to_completion::layer)))
        .layer(shared(from_fn_with_state(site.clone(), language::layer)))
        .layer(shared(from_fn_with_state(site.clone(), outcome::layer)))
        .layer(shared(CatchPanicLayer::custom(outcome::handle_panic)))
        .layer(shared(from_fn_with_state(guard, guard::layer)));
    let body_limit = shared(from_fn_with_state(BodyLimit(MAX_BODY_BYTES), body::layer));

    // The vault API has its own body limit.
    let limiter = LargeBodyLimiter::new(BodyLimit(MAX_VAULT_BODY_BYTES), BodyLimit(MAX_BODY_BYTES));
    let vault_api = openapi
        .register(vault::api::routes().with_state(vaults))
        .layer(DefaultBodyLimit::max(MAX_VAULT_BODY_BYTES))
        .layer(shared(from_fn_with_state(limiter, body::large_layer)));

    // Forward auth admits most requests before the other middleware runs.
    let forward_auth = Arc::new(ForwardAuth { gate, site: site.clone(), proxies: Box::new(proxies.clone()) });
    let fast_path = ServiceBuilder::new()
        .layer(shared(CatchPanicLayer::custom(outcome::handle_panic)))
        .layer(shared(from_fn_with_state(Arc::clone(&forward_auth), gate::api::fast_path)));
    let gate_api = openapi
        .register(gate::api::routes().with_state(forward_auth))
        .layer(body_limit.clone())
        .layer(middleware.clone())
        .layer(fast_path);

    mount(features, &mut openapi, &site, &sessions)
        .merge(operators.map(|operators| openapi.register(admin::api::routes(operators))).unwrap_or_default())
        .merge(openapi.register(health::routes(health)))
        .merge(asset_routes)
        .merge(well_known(&site.origin))
        .route("/robots.txt", get(async || ROBOTS))
        .route(
            proxy_report::PATH,
            get(proxy_report::handler).with_state((services.maintenance.clone(), proxies.trusted())),
        )
        // Added last, because the OpenAPI document covers all routes. It has no secrets, so BREACH does not apply.
        .merge(reference::routes(openapi).layer(CompressionLayer::new().quality(CompressionLevel::Fastest)))
        .fallback(trailing_slash::redirect)
        .layer(DefaultBodyLimit::max(MAX_BODY_BYTES))
        .layer(body_limit)
        .merge(vault_api)
        .layer(middleware)
        .merge(gate_api)
        .with_state(site)
}

/// Wraps each route in the middleware for its session policy, and registers it in `openapi`.
fn mount(routes: Routes, openapi: &mut Description, site: &Site, sessions: &Arc<Sessions>) -> Router<Site> {
    let submit_once = |is_per_session| {
        let state = Submissions { site: site.clone(), sessions: sessions.clone(), is_per_session };
        shared(from_fn_with_state(state, submission::layer))
    };
    let load = || (submit_once(true), shared(from_fn_with_state((site.clone(), sessions.clone()), session::layer)));
    let require = |starts_session: fn(&Method) -> bool| {
        (load(), shared(from_fn_with_state(RequireSession { site: site.clone(), starts_session }, session::require)))
    };
    routes.into_routers().into_iter().fold(Router::new(), |all, (policy, router)| {
        let router = openapi.register(router);
        all.merge(match policy {
            SessionPolicy::Start => router.layer(require(|method| matches!(*method, Method::GET | Method::HEAD))),
            SessionPolicy::StartOnPost => router.layer(require(|method| method == Method::POST)),
            SessionPolicy::Required => router.layer(require(|_| false)),
            SessionPolicy::Optional => router.layer(load()),
            SessionPolicy::Anonymous => router.layer(submit_once(false)),
            SessionPolicy::None => router,
        })
    })
}

/// Serves the W3C well-known URLs that direct password managers to the account page.
fn well_known(origin: &str) -> Router<Site> {
    let account = format!("{origin}{}", Page::Account);
    let endpoints = Json(json!({ "enroll": account, "manage": account }));
    Router::new()
        .route("/.well-known/passkey-endpoints", get(async move || endpoints.clone()))
        .route("/.well-known/change-password", get(async || Redirect::to(Page::Account.path())))
}
