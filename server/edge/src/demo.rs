//! Decides who may reach a demo, and at which origin.
//!
//! A local demo accepts requests for `localhost` on any port, and refuses requests that a proxy has forwarded. A shared
//! demo accepts any host name, but requires the token that `postern demo` prints. Calls to the MFA API need no token if
//! they have a valid MFA API key.

use std::net::SocketAddr;

use axum::response::{IntoResponse as _, Response};
use http::request::Parts;
use http::{HeaderMap, Method, StatusCode};
use postern_config::{Config, PublicOrigin};
use postern_core::model::Network;
use postern_listener::FORWARD_AUTH_PATHS;
use postern_mfa_api::MfaApi;
use postern_web::api::Problem;
use postern_web::api::problem_kind::Kind;
use postern_web::session::{DemoToken, cookies};
use postern_web::ui::{Site, demo_needs_link, demo_not_shared, link, path};

use super::errors::ErrorFormat;
use super::host::{is_loopback_address, matches_origin, requested_host, split_port};
use crate::health;

const COOKIE: &str = DemoToken::COOKIE;

const FORWARDED_HOST: &str = "x-forwarded-host";
const FORWARDED_PROTO: &str = "x-forwarded-proto";
const PROXY_HEADERS: [&str; 6] = ["forwarded", "via", "x-forwarded-for", FORWARDED_HOST, FORWARDED_PROTO, "x-real-ip"];

/// The problem type for a request that may not reach the demo. It is left out of the OpenAPI document, because a real
/// portal never responds with it.
const NO_ACCESS: &Kind = &Kind {
    code: "demo-token",
    status: StatusCode::FORBIDDEN,
    title: "Demo token required",
    meaning: "Other machines can reach a demo only with the token that `postern demo` prints.",
    retryable: false,
};

pub struct DemoAccess {
    configured: PublicOrigin,
    address: SocketAddr,
    terminates_tls: bool,
    /// The access token of a shared demo. `None` for a local demo.
    token: Option<DemoToken>,
    mfa_api: MfaApi,
}

impl DemoAccess {
    pub fn new(config: &Config, mfa_api: MfaApi) -> Self {
        Self {
            configured: config.public_origin.clone(),
            address: config.address,
            terminates_tls: config.tls.is_some(),
            token: config.shared_demo.as_ref().map(|demo| DemoToken(demo.token.clone())),
            mfa_api,
        }
    }

    /// Returns the token, if the demo is shared.
    pub fn token(&self) -> Option<DemoToken> {
        self.token.clone()
    }

    /// Returns the origin that the demo should use for this request, based on the request's headers. Returns `None` if
    /// the configured origin should be used.
    pub fn origin(&self, request: &Parts) -> Option<PublicOrigin> {
        // In a forward auth request, the headers describe the request to the protected application, so they say nothing
        // about the demo's origin.
        if FORWARD_AUTH_PATHS.contains(&request.uri.path()) {
            return None;
        }
        if self.token.is_some() { self.claimed_origin(request) } else { self.local_origin(requested_host(request)?) }
    }

    /// Returns the origin of a request to a local demo, or `None` if the configured origin applies. The host is always
    /// `localhost` and only the port comes from the request, so that DNS rebinding cannot introduce another host.
    fn local_origin(&self, host: &str) -> Option<PublicOrigin> {
        // An HTTPS demo keeps its configured origin, because its certificate or proxy is set up for that origin only.
        if self.configured.is_https() || matches_origin(host, &self.configured) {
            return None;
        }

        let (name, port) = split_port(host);
        if !name.eq_ignore_ascii_case("localhost") && !is_loopback_address(host) {
            return None;
        }
        PublicOrigin::parse(&format!("http://localhost:{port}")).ok()
    }

    /// Returns the origin that the request's `Host` and `X-Forwarded-*` headers claim. It is safe to accept these
    /// headers from any proxy: a page of another site cannot set them, and a program that forges them affects only its
    /// own responses.
    fn claimed_origin(&self, request: &Parts) -> Option<PublicOrigin> {
        let host = first_value(&request.headers, FORWARDED_HOST).or_else(|| requested_host(request))?;
        if matches_origin(host, &self.configured) {
            return Some(self.configured.clone());
        }

        let is_https = self.terminates_tls || first_value(&request.headers, FORWARDED_PROTO) == Some("https");
        let scheme = if is_https { "https" } else { "http" };
        PublicOrigin::parse_any(&format!("{scheme}://{host}")).ok()
    }

    /// Checks whether a request may reach the demo. Returns the rejection to send, or `None` if the request
    /// may proceed.
    pub async fn check(&self, request: &Parts, network: Network, site: &Site, format: ErrorFormat) -> Option<Response> {
        if health::PATHS.contains(&request.uri.path()) {
            return None;
        }
        if let Some(token) = &self.token {
            let response = check_token(token, request, site, format)?;
            // Boxed, because it would otherwise enlarge the future of every request.
            let has_api_key = Box::pin(self.mfa_api.is_authenticated_call(request, network)).await;
            return (!has_api_key).then_some(response);
        }

        let is_forwarded = PROXY_HEADERS.iter().any(|name| request.headers.contains_key(*name));
        is_forwarded.then(|| self.not_shared(request, site, format))
    }

    fn not_shared(&self, request: &Parts, site: &Site, format: ErrorFormat) -> Response {
        let origin =
            self.claimed_origin(request).filter(|it| *it != self.configured && !is_loopback_address(it.host()));
        let flag = match origin {
            Some(origin) if origin.is_loopback() => format!("--trusted-proxies {}", self.address.ip()),
            Some(origin) => format!("--public-origin {origin}"),
            // The proxy has replaced the `Host` header, so the public origin is not known.
            None => "--public-origin URL".to_owned(),
        };

        let command = format!("postern demo --address {} {flag}", self.address);
        if format == ErrorFormat::Page {
            return demo_not_shared(site, &command).into_response();
        }

        let detail =
            format!("A proxy has forwarded this request, but the demo is not shared. Start it with `{command}`.");
        Problem::new(NO_ACCESS, detail).into_response()
    }
}

fn check_token(token: &DemoToken, request: &Parts, site: &Site, format: ErrorFormat) -> Option<Response> {
    // A browser needs the script and the form in order to exchange the demo's link for the cookie.
    let opens_link = match request.uri.path() {
        path::OPEN_LINK => request.method == Method::POST,
        other => site.assets.script(link::SCRIPT).is_some_and(|script| script.path == other),
    };

    if opens_link || cookies::values(&request.headers, COOKIE).any(|value| token.is(value)) {
        None
    } else if format == ErrorFormat::Page {
        Some(demo_needs_link(site).into_response())
    } else {
        let detail = format!(
            "Send the token from the link that `postern demo` has printed, as the cookie `{COOKIE}`. \
             For the MFA API, a valid key and secret are enough."
        );
        Some(Problem::new(NO_ACCESS, detail).into_response())
    }
}

/// Returns the first of a header's comma-separated values, which was set by the proxy nearest to the browser.
fn first_value<'h>(headers: &'h HeaderMap, name: &str) -> Option<&'h str> {
    headers.get(name)?.to_str().ok()?.split(',').next().map(str::trim)
}
