//! The middleware around every HTTP handler. Before the handler, it admits and checks the request and reads its body.
//! Afterwards, it renders errors, adds the security headers and writes the access log.

use std::convert::Infallible;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::{MatchedPath, Request};
use axum::response::{IntoResponse as _, Redirect, Response};
use axum::routing::Route;
use futures::FutureExt as _;
use http::request::Parts;
use http::{HeaderValue, Method, Uri, header};
use metrics::{counter, histogram};
use postern_config::{Config, ConnectionLimits, PublicOrigin};
use postern_core::model::Network;
use postern_identity::origin::with_request_origin;
use postern_identity::{audit, i18n};
use postern_listener::{FORWARD_AUTH_PATHS, InFlight};
use postern_mfa_api::MfaApi;
use postern_platform::telemetry::metrics::{REQUEST_DURATION, REQUESTS};
use postern_platform::telemetry::request_id::{self, RequestId};
use postern_store::{OpenStore, Reads};
use postern_web::api::set_retry_after;
use postern_web::session::{LazySession, SessionLoader, site_data};
use postern_web::ui::{Assets, Site};
use tower::layer::layer_fn;
use tower::{ServiceExt as _, service_fn};
use tracing::Instrument as _;

use super::admission::{Admission, Admitted, Handlers, Rejection};
use super::body::{LargeBodyLimiter, MAX_BODY_BYTES, RequestBody};
use super::demo::DemoAccess;
use super::errors::{self, ErrorFormat};
use super::guard::Guard;
use super::network::Proxies;
use super::run_to_completion::RunToCompletion;
use super::{headers, language, replication};
use crate::{health, proxy_report, redirects};

pub struct Edge {
    site: Site,
    sessions: Arc<SessionLoader>,
    proxies: Proxies,
    admission: Admission,
    /// The access rules of a demo. `None` on a real portal.
    demo: Option<DemoAccess>,
    guard: Guard,
    limits: ConnectionLimits,
    /// The path templates of the routes whose bodies are limited by `large_bodies`.
    large_body_paths: Vec<String>,
    vault_bodies: LargeBodyLimiter,
    file_bodies: LargeBodyLimiter,
    has_metrics: bool,
    /// The store that closes the portal if it loses changes to accounts.
    store: Option<OpenStore>,
}

/// The facts about a request that are still needed after its handler has consumed it.
struct Summary {
    start: Instant,
    method: Method,
    uri: Uri,
    route: Option<MatchedPath>,
    network: Network,
    /// The origin that replaces the configured origin for this request. Only a demo sets it.
    origin: Option<PublicOrigin>,
    /// The value for the `Access-Control-Allow-Origin` header, or `None` if scripts from other origins may not read the
    /// response.
    allowed_origin: Option<HeaderValue>,
    format: ErrorFormat,
    is_forward_auth: bool,
}

impl Edge {
    pub fn new(
        config: &Config,
        site: Site,
        sessions: Arc<SessionLoader>,
        mfa_api: MfaApi,
        proxies: Proxies,
        per_network: usize,
        large_body_paths: Vec<String>,
    ) -> Self {
        Self {
            demo: site.demo.then(|| DemoAccess::new(config, mfa_api)),
            site,
            sessions,
            proxies,
            admission: Admission::new(per_network),
            guard: Guard::new(config),
            limits: config.connections,
            large_body_paths,
            vault_bodies: LargeBodyLimiter::for_vaults(),
            file_bodies: LargeBodyLimiter::for_files(),
            has_metrics: config.metrics_address.is_some(),
            store: None,
        }
    }

    /// Answers with status 503 while `store` keeps the portal [closed](OpenStore::unless_closed).
    #[must_use]
    pub fn closed_by(self, store: Option<OpenStore>) -> Self {
        Self { store, ..self }
    }

    /// Wraps every route of `router`, and its fallback, in this middleware.
    pub fn wrap(self, router: Router) -> Router {
        let edge = Arc::new(self);
        router.layer(layer_fn(move |route: Route| {
            // Keep the service's state behind a single `Arc`, because axum clones a route's service for every request.
            let shared = Arc::new((Arc::clone(&edge), route));
            service_fn(move |request: Request| {
                let shared = Arc::clone(&shared);
                let is_safe = request.method().is_safe();
                let response = async move { shared.0.respond(request, &shared.1).await }.boxed();
                let response =
                    if is_safe { response.left_future() } else { RunToCompletion::new(response).right_future() };
                response.map(Ok::<_, Infallible>)
            })
        }))
    }

    async fn respond(&self, request: Request, route: &Route) -> Response {
        let (mut parts, body) = request.into_parts();
        let client = self.proxies.client(&parts);
        let path = parts.uri.path();
        let summary = Summary {
            start: Instant::now(),
            method: parts.method.clone(),
            uri: parts.uri.clone(),
            route: parts.extensions.get().cloned(),
            network: client.address.into(),
            origin: self.demo.as_ref().and_then(|demo| demo.origin(&parts)),
            allowed_origin: headers::allowed_origin(&parts, &self.site),
            format: ErrorFormat::for_path(path),
            is_forward_auth: FORWARD_AUTH_PATHS.contains(&path),
        };

        let in_flight = parts.extensions.remove::<Arc<InFlight>>();
        let mut body = RequestBody::new(body, &parts.headers, self.limits.body);

        let is_from_proxy = client.via_trusted_proxy && summary.is_forward_auth;
        let limited_network = client.limited_network(summary.is_forward_auth);
        let may_shed = !(is_from_proxy || health::PATHS.contains(&parts.uri.path()));
        let admission = self.admission.admit(limited_network, may_shed).await;
        // Do not wait for the body of a proxy's forward auth request. Some proxies announce the body of the original
        // request there, but never send it.
        if is_from_proxy || matches!(admission, Err(Rejection::NetworkLimit)) {
            body.ignore();
        }

        let mut response = match admission {
            Ok(Admitted { permit, handlers }) => {
                if let Some(in_flight) = &in_flight {
                    in_flight.admit(limited_network, permit);
                }
                let origin = summary.origin.as_ref();
                let is_https = origin.map_or_else(|| self.site.is_https(), PublicOrigin::is_https);
                let locale = language::locale(&parts, is_https, self.site.time_zone().clone());
                // Postern may still have to tell this browser to clear its storage. Leave that instruction out of
                // forward auth responses, because they go to a proxy, or are shown under an application's host name.
                let was_pending = !summary.is_forward_auth && site_data::is_pending(&parts.headers, is_https);

                let dispatch = pin!(self.dispatch(&summary, parts, &mut body, route, handlers));
                let confirmed = pin!(self.confirm(&summary, dispatch));
                let response = i18n::scope(locale, self.observe(&summary, self.unless_closed(&summary, confirmed)));
                let mut response = with_request_origin(origin.map(PublicOrigin::to_string), response).await;
                site_data::carry_over(&mut response, was_pending, is_https);
                response
            }
            Err(rejection) => rejection.into_response(summary.format),
        };

        self.finish(&summary, &mut response);
        if !body.drain().await {
            response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
            in_flight.inspect(|in_flight| in_flight.request_linger());
        }
        response
    }

    /// Runs `dispatch` under a new request ID, renders any error or panic as a response, and writes the access log.
    async fn observe(&self, summary: &Summary, dispatch: impl Future<Output = Result<Response, Response>>) -> Response {
        let id = RequestId::next();
        // Create the span at the `ERROR` level, so that no log filter disables it and every log line has the request
        // ID.
        let span = tracing::error_span!(target: "postern::http", "request", request_id = id.as_str());

        let result =
            AssertUnwindSafe(audit::with_request_id(id.number, dispatch)).catch_unwind().instrument(span.clone()).await;
        let _entered = span.enter();

        let response = match result {
            Ok(Ok(response) | Err(response)) => response,
            Err(panic) => errors::handle_panic(&*panic),
        };
        if summary.is_allowed_by_forward_auth(&response) {
            return response;
        }

        let mut response = errors::render(response, &self.site, &summary.uri, summary.format);
        set_retry_after(&mut response, self.site.now());
        response.headers_mut().insert(request_id::HEADER, id.into_header());
        summary.log(&response);
        response
    }

    /// Runs `dispatch`, unless the portal is closed. The health checks stay open so that no orchestrator replaces the
    /// instance, and so does what `doctor` and the error page need.
    async fn unless_closed(
        &self,
        summary: &Summary,
        dispatch: impl Future<Output = Result<Response, Response>>,
    ) -> Result<Response, Response> {
        let path = summary.uri.path();
        let stays_open =
            health::PATHS.contains(&path) || path == proxy_report::PATH || path.starts_with(Assets::PREFIX);
        let Some(store) = self.store.as_ref().filter(|_| !stays_open) else { return dispatch.await };
        store.unless_closed(dispatch).await.unwrap_or_else(|| Err(errors::closed()))
    }

    /// Runs `dispatch`. If its response [reports a change](replication) to the client, delays that response until the
    /// records that the request has read are stored durably.
    async fn confirm(
        &self,
        summary: &Summary,
        dispatch: impl Future<Output = Result<Response, Response>>,
    ) -> Result<Response, Response> {
        // Skip the wait for forward auth requests, which never report a change. They need this explicit check because
        // some proxies copy the original request's method, so they can arrive as a `POST`.
        if summary.is_forward_auth {
            return dispatch.await;
        }

        let (result, reads) = Reads::track(dispatch).await;
        let response = result?;
        if !replication::reports_change(&summary.method, summary.route(), &response) {
            return Ok(response);
        }

        match reads.confirm().await {
            Ok(()) => Ok(response),
            Err(error) => Err(errors::internal(error.into(), &self.site, &summary.uri, summary.format)),
        }
    }

    /// Checks the request, reads its body and runs its handler. `Err` holds the response for a request that was
    /// rejected.
    async fn dispatch(
        &self,
        summary: &Summary,
        mut parts: Parts,
        body: &mut RequestBody,
        route: &Route,
        handlers: Option<&Handlers>,
    ) -> Result<Response, Response> {
        // This comes first, so that no other page is shown at an address with a ticket in its path.
        if summary.format == ErrorFormat::Page
            && parts.method.is_safe()
            && let Some(location) = redirects::restore_fragment(&parts.uri)
        {
            return Err(Redirect::to(&location).into_response());
        }
        if let Some(demo) = &self.demo
            && let Some(response) = demo.check(&parts, summary.network, &self.site, summary.format).await
        {
            return Err(response);
        }
        if let Some(rejection) = self.guard.check(&parts, summary.origin.as_ref(), summary.format) {
            return Err(rejection);
        }
        let session = LazySession::new(Arc::clone(&self.sessions), summary.network);
        parts.extensions.insert(summary.network);
        parts.extensions.insert(session.clone());
        if let Some(token) = self.demo.as_ref().and_then(DemoAccess::token) {
            parts.extensions.insert(token);
        }

        let handle = |request: Request| async move {
            let _running = handlers.cloned();
            let Ok(response) = route.clone().oneshot(request).await;
            response
        };

        let mut response = if self.large_body_paths.iter().any(|path| path == summary.route()) {
            let is_vault = summary.route().starts_with("/api/v1/vault");
            let limiter = if is_vault { &self.vault_bodies } else { &self.file_bodies };
            limiter.run(summary.network, parts, body, handle).boxed().await?
        } else {
            let bytes = body.read(MAX_BODY_BYTES, |_| true).await?;
            handle(Request::from_parts(parts, bytes.into())).await
        };

        match session.commit(&mut response).await {
            Ok(()) => Ok(response),
            Err(error) => Err(errors::internal(error, &self.site, &summary.uri, summary.format)),
        }
    }

    /// Adds the security headers and records the metrics of a request.
    fn finish(&self, summary: &Summary, response: &mut Response) {
        if !summary.is_allowed_by_forward_auth(response) {
            headers::add(response, summary.uri.path(), self.site.is_https(), summary.allowed_origin.clone());
        }
        if self.has_metrics {
            let route = summary.route().to_owned();
            let status = response.status().as_str().to_owned();
            counter!(REQUESTS, "method" => summary.method(), "route" => route.clone(), "status" => status).increment(1);
            histogram!(REQUEST_DURATION, "route" => route).record(summary.start.elapsed());
        }
    }
}

impl Summary {
    /// Returns the route's template, or `none`. Unlike the path, it contains no secrets and has low cardinality.
    fn route(&self) -> &str {
        self.route.as_ref().map_or("none", MatchedPath::as_str)
    }

    /// Returns the method, or `other` if it is not a standard one.
    fn method(&self) -> &'static str {
        let known = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];
        known.into_iter().find(|name| *name == self.method.as_str()).unwrap_or("other")
    }

    /// Returns whether this is a forward auth response that lets a request through to an application. Such a response
    /// needs no security headers or log line, because only the proxy sees it, and the proxy has its own access log.
    fn is_allowed_by_forward_auth(&self, response: &Response) -> bool {
        self.is_forward_auth && response.status().is_success()
    }

    /// Writes the access log.
    fn log(&self, response: &Response) {
        let method = self.method();
        let route = self.route();
        let status = response.status().as_u16();
        let network = self.network;
        let duration_ms = milliseconds(self.start.elapsed());
        tracing::info!(target: "postern::http", method, route, status, %network, duration_ms, "request");
    }
}

/// Returns milliseconds with three decimals.
fn milliseconds(duration: Duration) -> f64 {
    (duration.as_secs_f64() * 1e6).round() / 1e3
}
