//! The whole URL table.

use std::sync::Arc;

use axum::extract::{DefaultBodyLimit, State};
use axum::middleware::{from_fn, from_fn_with_state};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Extension, Form, Json, Router};
use http::{Method, StatusCode};
use postern_app::admin::api::Operators;
use postern_app::factors::{FactorModule, FactorModules};
use postern_app::gate::{self, api::ForwardAuth};
use postern_app::pages::views::message::Message;
use postern_app::quorum::{self, Streams};
use postern_app::session::{CurrentSession, Sessions};
use postern_app::ui::{Routes, SessionPolicy};
use postern_app::web::context::AppState;
use postern_app::web::path::{BEGIN_SESSION, CHOOSE_LANGUAGE, Page};
use postern_app::{account, admin, api, clients, pages, sign_in, vault};
use postern_core::engine::Answer;
use postern_core::model::Visit;
use serde::Deserialize;
use serde_json::json;
use tower::ServiceBuilder;
use tower_http::catch_panic::CatchPanicLayer;

use crate::config::PublicOrigin;
use crate::health;
use crate::http::body::BodyLimit;
use crate::http::guard::{self, Guard};
use crate::http::headers::Https;
use crate::http::large::{self, LargeBodyLimiter};
use crate::http::network::Proxies;
use crate::http::session::Visits;
use crate::http::shared::shared;
use crate::http::submission::{self, Submissions};
use crate::http::{
    arrival, body, compression, headers, language, network, outcome, run_to_completion, session, slash, unread,
};
use crate::render::{form, page};

/// What a request body may weigh.
const BODY: usize = 64 * 1024;

/// What the entries of a whole vault may weigh: 1,000 of 4 KiB, with their names.
const VAULT: usize = 4608 * 1024;

/// Search engines list the front page alone (RFC 9309).
const ROBOTS: &str = "User-agent: *\nAllow: /$\nAllow: /assets/\nDisallow: /\n";

/// What the layers need beside the state of the application.
pub struct RouterConfig {
    pub app: AppState,
    pub assets: Router<AppState>,
    pub sessions: Arc<Sessions>,
    pub origin: Arc<PublicOrigin>,
    /// Further host names for the routes of services.
    pub client_hosts: Arc<[String]>,
    pub proxies: Proxies,
    pub health: health::Health,
    pub streams: Streams,
    /// `None`: no routes for operators.
    pub operators: Option<Operators>,
    /// The kinds of second factor, with their pages and forms.
    pub factors: FactorModules,
}

/// Returns the routes of all features.
fn features(app: &AppState) -> Routes {
    let gate = app.gate.clone();
    Routes::from_iter([
        account::routes(&app.portal.accounts, move || gate.has_applications()),
        sign_in::routes(app.portal.sign_in.clone(), app.portal.security_keys.clone(), &app.factors),
        postern_app::walkthrough::routes(app.portal.holders.clone(), app.demo.then(|| app.portal.demo.clone())),
        // One line for each feature.
        vault::routes(app.vaults.clone(), crate::assets::text("vault-worker.js")),
        app.factors.routes(&app.portal.holders),
        gate::routes(app.gate.clone()),
        clients::routes(app.clients.clone(), app.portal.email_codes.clone()),
    ])
}

pub fn router(wiring: RouterConfig) -> Router {
    let RouterConfig { app, assets, sessions, origin, client_hosts, .. } = wiring;
    let RouterConfig { proxies, health, streams, operators, factors, .. } = wiring;
    let https = origin.is_https();
    let of_sessions = |of_sessions| Submissions { app: app.clone(), sessions: sessions.clone(), of_sessions };
    let mut described = api::Description::new(origin.as_str(), app.quorum.max_shares());
    let mut routers = features(&app).merge(quorum::routes(app.quorum.clone(), streams)).into_routers();
    let [start, start_on_post, required, optional, anonymous, sessionless] = {
        use SessionPolicy::{Anonymous, None, Optional, Required, Start, StartOnPost};
        [Start, StartOnPost, Required, Optional, Anonymous, None].map(|policy| {
            routers.remove(&policy).into_iter().flatten().fold(Router::new(), |all, one| all.merge(described.of(one)))
        })
    };
    let visits = |begins| shared(from_fn_with_state(Visits { app: app.clone(), begins }, session::require));
    let is_read = |method: &Method| matches!(*method, Method::GET | Method::HEAD);
    let visited = start
        .merge(pages(&factors, app.demo))
        .layer(visits(is_read))
        .merge(start_on_post.layer(visits(|method| *method == Method::POST)))
        .merge(required.merge(forms(&factors, app.demo)).layer(visits(|_| false)));
    let quorums = anonymous.layer(shared(from_fn_with_state(of_sessions(false), submission::layer)));
    let with_session = visited.merge(optional).route(CHOOSE_LANGUAGE, post(language::choose)).layer(
        ServiceBuilder::new()
            .layer(shared(from_fn_with_state(of_sessions(true), submission::layer)))
            .layer(shared(from_fn_with_state((app.clone(), sessions.clone()), session::layer))),
    );
    let vaults = described
        .of(vault::api::routes().with_state(app.vaults.clone()))
        .layer(DefaultBodyLimit::max(VAULT))
        .layer(shared(from_fn_with_state(
            LargeBodyLimiter::new(BodyLimit(VAULT as u64), BodyLimit(BODY as u64)),
            large::layer,
        )));
    let for_operators = operators.map(|operators| described.of(admin::api::routes(operators)));
    let arrivals = (app.clone(), proxies.trusted());
    let forward_auth =
        Arc::new(ForwardAuth { gate: app.gate.clone(), site: app.clone(), proxies: Box::new(proxies.clone()) });
    // One service for all of them: each call of `Router::layer` would box what is below it for every request.
    let middleware = ServiceBuilder::new()
        .layer(shared(from_fn(unread::layer)))
        .layer(shared(from_fn_with_state(Https(https), headers::layer)))
        .layer(shared(from_fn_with_state(proxies, network::layer)))
        .layer(shared(from_fn(run_to_completion::layer)))
        .layer(shared(from_fn_with_state(app.clone(), language::layer)))
        .layer(shared(from_fn_with_state(app.clone(), outcome::layer)))
        .layer(shared(CatchPanicLayer::custom(outcome::panicked)))
        .layer(shared(from_fn_with_state(Guard::new(origin, client_hosts), guard::layer)));
    let fast_path = ServiceBuilder::new()
        .layer(shared(CatchPanicLayer::custom(outcome::panicked)))
        .layer(shared(from_fn_with_state(Arc::clone(&forward_auth), gate::api::fast_path)));
    let body_limit = shared(from_fn_with_state(BodyLimit(BODY as u64), body::layer));
    let gate = described
        .of(gate::api::routes().with_state(forward_auth))
        .layer(body_limit.clone())
        .layer(middleware.clone())
        .layer(fast_path);
    Router::new()
        .merge(with_session)
        .merge(sessionless)
        .merge(for_operators.unwrap_or_default())
        .merge(quorums)
        .merge(assets)
        .route("/robots.txt", get(async || ROBOTS))
        .merge(well_known(&app.origin))
        .route(arrival::PATH, get(arrival::answer).with_state(arrivals))
        .merge(described.of(health::routes(health)))
        // The last one, as it tells of all the others.
        .merge(postern_app::reference::routes(described).layer(compression::without_secrets()))
        .fallback(slash::redirect)
        .layer(DefaultBodyLimit::max(BODY))
        .layer(body_limit)
        .merge(vaults)
        .layer(middleware)
        .merge(gate)
        .with_state(app)
}

/// Where password managers find the pages on which an account's passkeys are managed (W3C "A Well-Known URL for Relying
/// Party Passkey Endpoints") and its other factors ("A Well-Known URL for Changing Passwords").
fn well_known<S: Clone + Send + Sync + 'static>(origin: &str) -> Router<S> {
    let account = format!("{origin}{}", Page::Account);
    let endpoints = Json(json!({ "enroll": account, "manage": account }));
    Router::new()
        .route("/.well-known/passkey-endpoints", get(async move || endpoints.clone()))
        .route("/.well-known/change-password", get(async || Redirect::to(Page::Account.path())))
}

fn pages(factors: &FactorModules, demo: bool) -> Router<AppState> {
    let router = Router::new();
    let of_factors = factors.iter().filter_map(|factor| factor.page().zip(factor.view()));
    of_factors.fold(router, |router, (at, view)| router.route(at.path(), page(view)))
}

fn forms(factors: &FactorModules, demo: bool) -> Router<AppState> {
    let options = Router::new();
    let of_factors = factors.iter().flat_map(FactorModule::forms);
    let all = pages::forms(&factors.catalog(), demo).into_iter().chain(of_factors);
    all.fold(options, |router, route| router.route(&route.path.clone(), form(route)))
}
