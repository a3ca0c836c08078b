//! The gate over HTTP: the routes that reverse proxies ask about each request to an application, and the page that leads a
//! browser there.
//!
//! There is one route for each family of proxies. It reads only the headers that its proxies set, because clients can send
//! those of the other family through them.
//!
//! The layer [`let_through`] decides each request before all other middleware, because proxies ask about every file of
//! every application. Only what it does not let through reaches the routes, which explain why.

mod page;
mod program;

use std::net::SocketAddr;
use std::sync::Arc;

use axum::Extension;
use axum::extract::{ConnectInfo, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::uri::Authority;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use postern_app::api::ToProblem as _;
use postern_app::api::refusals::{ErrorResponses, GateRoute, ProgramLimit};
use postern_app::api::{Problem, problem_kind, tag};
use postern_app::gate::cookies;
use postern_app::gate::{
    COOKIE, GateRefusal, GateRequest, HAND_OVER, Identity, PassState, ProgramRefusal, START_COOKIE, UseCaseError,
};
use postern_app::pages;
use postern_app::web::context::AppState;
use postern_app::web::path::Page;
use postern_core::rules::gate::{Method, Target};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::connections::{AUTH_REQUEST, FORWARD_AUTH};
use crate::http::network::Proxies;
use crate::http::outcome;
use crate::telemetry::RateLimit;

pub use page::open_application;

/// Decides requests.
#[derive(Clone)]
pub struct Gatekeeper {
    app: AppState,
    proxies: Proxies,
    logs: Arc<Logs>,
}

#[derive(Default)]
struct Logs {
    strangers: RateLimit,
    unreadable: RateLimit,
}

/// What was decided about a request.
#[derive(Debug)]
enum Decision {
    LetThrough(Identity),
    /// Refused, whoever sends it. Contains the explanation.
    Closed(&'static str),
    /// The request brings a one-time code for the cookie of the gate.
    HandOver(Target),
    /// Refused to a browser, which may be able to change that.
    Refused {
        target: Target,
        method: Method,
        refusal: GateRefusal,
    },
    /// Refused to a program with an app password.
    RefusedToProgram(Target, ProgramRefusal),
    Failed(postern_core::engine::UseCaseError),
}

/// A family of proxies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Family {
    /// Caddy, Traefik and HAProxy pass any refusal on to the client.
    Forwarded,
    /// nginx passes on status 401 and 403 only, and follows no `Location`.
    Original,
}

impl Family {
    /// Returns the family that uses a route.
    fn of(path: &str) -> Self {
        if path == AUTH_REQUEST { Self::Original } else { Self::Forwarded }
    }

    /// Returns the request that a proxy asks about. Each header has to be there exactly once.
    fn read(self, headers: &HeaderMap) -> Option<(Target, Method)> {
        let only = |name: &str| {
            let mut values = headers.get_all(name).iter();
            let value = values.next().filter(|_| values.next().is_none())?;
            // Some clients do not escape bytes outside ASCII. No host, method or canonical path has any.
            Some(String::from_utf8_lossy(value.as_bytes()))
        };
        let (target, method) = match self {
            Self::Forwarded => {
                let parts = [only("x-forwarded-proto")?, only("x-forwarded-host")?, only("x-forwarded-uri")?];
                let [scheme, authority, path] = parts;
                (Target::new(&scheme, &authority, &path), only("x-forwarded-method")?)
            }
            Self::Original => (only("x-original-url")?.parse(), only("x-original-method")?),
        };
        Some((target.ok()?, Method::read(&method).ok()?))
    }

    /// Returns the response that sends a browser to another address, with a cookie if there is one.
    fn send_to(self, location: String, cookie: Option<HeaderValue>) -> Response {
        let status = match self {
            Self::Forwarded => StatusCode::FOUND,
            Self::Original => StatusCode::UNAUTHORIZED,
        };
        let mut response = (status, [(header::LOCATION, location)]).into_response();
        response.headers_mut().extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
        response
    }
}

/// The routes, which need the layer [`let_through`].
pub fn routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new().routes(routes!(forward_auth)).routes(routes!(auth_request))
}

/// Answers a request that is let through. Leaves all others to the routes.
pub async fn let_through(
    State(gatekeeper): State<Gatekeeper>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    mut request: Request,
    next: Next,
) -> Response {
    if !matches!(*request.method(), http::Method::GET | http::Method::HEAD) {
        return next.run(request).await;
    }
    let (family, is_for_portal) = (Family::of(request.uri().path()), gatekeeper.is_for_portal(&request));
    match gatekeeper.decide(family, peer, is_for_portal, request.headers()).await {
        Decision::LetThrough(identity) => allowed(&identity, request.headers()),
        decision => {
            request.extensions_mut().insert(Arc::new(decision));
            next.run(request).await
        }
    }
}

/// Decide a request that Caddy, Traefik or HAProxy reports
///
/// Reads `X-Forwarded-Method`, `X-Forwarded-Proto`, `X-Forwarded-Host` and `X-Forwarded-Uri`, and answers only proxies in
/// `trusted_proxies`. Programs send an app password in `Authorization`, as the password of HTTP Basic or as a bearer token.
#[utoipa::path(
    get,
    path = FORWARD_AUTH,
    operation_id = "forwardAuth",
    tag = tag::GATE,
    security(()),
    responses(
        (status = OK, description = "Let the request through. `Remote-User`, `Remote-Email`, `Remote-Name`, `Remote-Groups` and `Remote-Level` say who sends it; all are empty if everybody may."),
        (status = FOUND, description = "Send the browser to `Location`, to sign in or to verify another factor."),
        ErrorResponses<(GateRoute, ProgramLimit)>,
    ),
)]
async fn forward_auth(
    State(app): State<AppState>,
    Extension(decision): Extension<Arc<Decision>>,
    headers: HeaderMap,
) -> Response {
    Family::Forwarded.explain(&app, &decision, &headers).await
}

/// Decide a request that nginx reports
///
/// Reads `X-Original-Method` and `X-Original-URL`, and answers only proxies in `trusted_proxies`.
#[utoipa::path(
    get,
    path = AUTH_REQUEST,
    operation_id = "authRequest",
    tag = tag::GATE,
    security(()),
    responses(
        (status = OK, description = "As `/api/v1/forward-auth`. Status 401 has a `Location` if a browser should be sent there."),
        ErrorResponses<(GateRoute,)>,
    ),
)]
async fn auth_request(
    State(app): State<AppState>,
    Extension(decision): Extension<Arc<Decision>>,
    headers: HeaderMap,
) -> Response {
    Family::Original.explain(&app, &decision, &headers).await
}

impl Gatekeeper {
    pub fn new(app: AppState, proxies: Proxies) -> Self {
        Self { app, proxies, logs: Arc::default() }
    }

    /// Returns whether a request names the portal itself. By HTTP/2 its address does (RFC 9113 8.3.1).
    fn is_for_portal(&self, request: &Request) -> bool {
        let headers = request.headers().get_all(header::HOST).iter().filter_map(|host| host.to_str().ok());
        let mut hosts = headers.chain(request.uri().authority().map(Authority::as_str));
        hosts.any(|host| self.app.gate.is_portal(host))
    }

    async fn decide(&self, family: Family, peer: SocketAddr, is_for_portal: bool, headers: &HeaderMap) -> Decision {
        let Some(network) = self.proxies.network_behind(peer.ip(), headers) else {
            if let Some(suppressed) = self.logs.strangers.permit() {
                let peer = peer.ip().to_canonical();
                tracing::warn!(%peer, suppressed, "the gate answers only proxies in trusted_proxies (403)");
            }
            return Decision::Closed("The gate answers only trusted proxies.");
        };
        // Through the portal's own proxy, which is trusted too, strangers could ask about any address.
        if is_for_portal {
            return Decision::Closed("Proxies have to ask under an internal address, not under that of the portal.");
        }
        let Some((target, method)) = family.read(headers) else {
            if let Some(suppressed) = self.logs.unreadable.permit() {
                tracing::warn!(
                    ?family,
                    suppressed,
                    "a proxy reports a request without a readable address or method (403)"
                );
            }
            return Decision::Closed("The reported request can't be read.");
        };
        if method.is_get() && target.path().starts_with(HAND_OVER) {
            return Decision::HandOver(target);
        }
        let gate = &self.app.gate;
        let passes: Vec<&str> = cookies::values(headers, COOKIE).collect();
        let request = GateRequest { target: &target, method: &method, passes: &passes, network };
        if let Some(password) = program::app_password(headers) {
            return match gate.check_program(request, password.expose()).await {
                Ok(identity) => Decision::LetThrough(identity),
                Err(UseCaseError::Refused(refusal)) => Decision::RefusedToProgram(target, refusal),
                Err(UseCaseError::InternalError(fault)) => Decision::Failed(fault.into()),
            };
        }
        match gate.check(request).await {
            Ok(identity) => Decision::LetThrough(identity),
            Err(UseCaseError::Refused(refusal)) => Decision::Refused { target, method, refusal },
            Err(UseCaseError::InternalError(fault)) => Decision::Failed(fault.into()),
        }
    }
}

impl Family {
    /// Answers a request that is not let through.
    async fn explain(self, app: &AppState, decision: &Decision, headers: &HeaderMap) -> Response {
        match decision {
            Decision::LetThrough(identity) => allowed(identity, headers),
            Decision::Closed(detail) => closed(detail).into_response(),
            Decision::HandOver(target) => self.hand_over(app, headers, target).await,
            Decision::Refused { target, method, refusal } => self.refuse(app, headers, target, method, *refusal),
            Decision::RefusedToProgram(target, refusal) => program::refused(self, target, *refusal),
            Decision::Failed(error) => error.to_problem().into_response(),
        }
    }

    /// Answers a one-time code with the cookie of the gate. Without a valid code the browser begins again at the start page.
    async fn hand_over(self, app: &AppState, headers: &HeaderMap, target: &Target) -> Response {
        match app.gate.redeem(target, starts(headers)).await {
            Ok(Some((pass, address))) => self.send_to(address.to_string(), cookies::of_pass(&pass)),
            Ok(None) => self.send_to(target.clone().at("/").to_string(), None),
            Err(fault) => fault.to_problem().into_response(),
        }
    }

    fn refuse(
        self,
        app: &AppState,
        headers: &HeaderMap,
        target: &Target,
        method: &Method,
        refusal: GateRefusal,
    ) -> Response {
        let is_page = method.is_get() && is_page_request(headers);
        if !refusal.can_be_met() {
            tracing::info!(target: "postern::gate", host = target.host(), reason = refusal.name(), "refused");
            if !is_page {
                return closed("No rule allows this request.").into_response();
            }
            return outcome::styled_page(StatusCode::FORBIDDEN, pages::gate_refusal(app, refusal, target.host()));
        }
        if !is_page {
            let detail = format!("Sign in at {} with a browser, or verify another factor there.", app.origin);
            let response = Problem::new(problem_kind::SIGN_IN_NEEDED, detail).into_response();
            let may_have_password = refusal.pass_state() == PassState::Missing && program::is_of_program(headers);
            return if may_have_password { program::ask_for_password(response, target) } else { response };
        }
        let start = app.gate.start_of(target, starts(headers));
        let cookie = start.as_deref().and_then(cookies::of_start);
        match app.gate.issue_ticket(target, refusal.pass_state(), start) {
            Ok(ticket) => self.send_to(format!("{}{}?ticket={ticket}", app.origin, Page::Gate), cookie),
            Err(fault) => fault.to_problem().into_response(),
        }
    }
}

fn starts(headers: &HeaderMap) -> impl Iterator<Item = String> {
    cookies::values(headers, START_COOKIE).map(str::to_owned)
}

fn closed(detail: &str) -> Problem {
    Problem::new(problem_kind::GATE_CLOSED, detail)
}

fn accepts_html(headers: &HeaderMap) -> bool {
    let mut accepted = headers.get_all(header::ACCEPT).iter();
    accepted.any(|kinds| kinds.to_str().is_ok_and(|kinds| kinds.contains("text/html")))
}

/// Returns whether a browser loads a page: it accepts HTML, and no script or WebSocket waits for the answer.
fn is_page_request(headers: &HeaderMap) -> bool {
    accepts_html(headers)
        && !headers.contains_key("x-requested-with")
        && !headers.contains_key(header::SEC_WEBSOCKET_KEY)
}

/// Lets a request through. The headers are for the application, and all of them are always there: a proxy may pass on
/// what the client sent where one is missing. `Cookie` has the cookies of the request without that of the gate, and
/// `Authorization` what the client sent, unless it is an app password.
fn allowed(identity: &Identity, headers: &HeaderMap) -> Response {
    with_identity(identity, headers).unwrap_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response())
}

fn with_identity(identity: &Identity, headers: &HeaderMap) -> Result<Response, http::Error> {
    let Identity { user, email, name, groups, level } = identity;
    let groups = groups.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let level = if user.is_empty() { String::new() } else { level.to_string() };
    let mut response = StatusCode::OK.into_response();
    for (name, value) in [
        ("remote-user", user),
        ("remote-email", email),
        ("remote-name", name),
        ("remote-groups", &groups),
        ("remote-level", &level),
    ] {
        response.headers_mut().insert(HeaderName::from_static(name), HeaderValue::from_str(value)?);
    }
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response.headers_mut().insert(header::COOKIE, cookies::without_pass(headers));
    response.headers_mut().insert(header::AUTHORIZATION, program::without_app_password(headers));
    Ok(response)
}
