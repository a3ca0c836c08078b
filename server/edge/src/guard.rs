//! Rejects requests with an overlong target (414), an unknown `Host` (421) or a cross-site origin (403).

use axum::response::{IntoResponse, Redirect, Response};
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use postern_config::PublicOrigin;
use postern_listener::FORWARD_AUTH_PATHS;
use postern_platform::telemetry::RateLimit;
use postern_sso::oidc;
use postern_web::ui::Assets;

use super::errors::ErrorFormat;
use crate::health;

/// Maximum length of the request path and query (RFC 9110 §4.1).
const MAX_TARGET_BYTES: usize = 8_000;
const MAX_LOGGED_HOST_BYTES: usize = 100;
/// The APIs that are also served under `clients.hosts`, besides [`oidc::path::API`].
const SERVICE_APIS: [&str; 3] = ["/api/v1/mfa", "/api/v1/vault", "/api/v1/quorum"];
const FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

#[derive(Debug)]
pub struct Guard {
    origin: PublicOrigin,
    internal_hosts: Vec<String>,
    log_limit: RateLimit,
}

impl Guard {
    pub fn new(origin: PublicOrigin, internal_hosts: Vec<String>) -> Self {
        Self { origin, internal_hosts, log_limit: RateLimit::default() }
    }

    /// Returns the response if the request is rejected.
    pub fn check(&self, request: &Parts, format: ErrorFormat) -> Option<Response> {
        let Parts { method, uri, headers, .. } = request;
        let target = uri.path_and_query().map_or("/", |target| target.as_str());
        let host = requested_host(request);
        // Some proxies append the query of the original request to a forward auth request.
        if target.len() > MAX_TARGET_BYTES && !FORWARD_AUTH_PATHS.contains(&uri.path()) {
            return Some(StatusCode::URI_TOO_LONG.into_response());
        }
        if !self.allows_host(host, uri.path()) {
            return Some(self.misdirected_response(host, method, target));
        }
        let is_cross_site_endpoint = format == ErrorFormat::OAuth || oidc::path::BROWSER.contains(&uri.path());
        let is_forged = !method.is_safe()
            && !is_cross_site_endpoint
            && !is_same_origin(headers, &self.origin, format == ErrorFormat::Problem);
        is_forged.then(|| StatusCode::FORBIDDEN.into_response())
    }

    fn allows_host(&self, host: Option<&str>, path: &str) -> bool {
        if health::PATHS.contains(&path) || FORWARD_AUTH_PATHS.contains(&path) || path.starts_with(Assets::PREFIX) {
            return true;
        }
        let Some(host) = host else { return false };
        matches_origin(host, &self.origin) || (is_called_by_programs(path) && self.is_internal_host(host))
    }

    /// Compares `host[:port]` with `clients.hosts`, ignoring case, a trailing dot and the port.
    fn is_internal_host(&self, host: &str) -> bool {
        let name = without_trailing_dot(without_port(host));
        let is_listed =
            self.internal_hosts.iter().any(|listed| without_trailing_dot(listed).eq_ignore_ascii_case(name));
        is_listed || self.is_local_address(host)
    }

    /// Returns whether `host` is a loopback IP address and the public origin is localhost.
    fn is_local_address(&self, host: &str) -> bool {
        self.origin.is_loopback() && matches!(without_port(host), "127.0.0.1" | "[::1]")
    }

    fn misdirected_response(&self, host: Option<&str>, method: &Method, target: &str) -> Response {
        // WebAuthn does not allow an IP address as RP ID, so redirect to `localhost`.
        if matches!(*method, Method::GET | Method::HEAD) && host.is_some_and(|host| self.is_local_address(host)) {
            return Redirect::temporary(&format!("{}{target}", self.origin)).into_response();
        }
        if let Some(suppressed) = self.log_limit.permit() {
            let host = host.map_or("missing or repeated", |host| host.get(..MAX_LOGGED_HOST_BYTES).unwrap_or(host));
            tracing::warn!(host, expected = self.origin.authority(), suppressed, "unexpected Host header (421)");
        }
        StatusCode::MISDIRECTED_REQUEST.into_response()
    }
}

fn is_called_by_programs(path: &str) -> bool {
    let has_prefix = |prefix| path.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    SERVICE_APIS.into_iter().any(has_prefix) || oidc::path::API.contains(&path)
}

/// Returns the requested host; `None` where there is none or more than one (RFC 9112 §3.2).
fn requested_host(request: &Parts) -> Option<&str> {
    let mut hosts = request.headers.get_all(header::HOST).iter();
    let header = hosts.next().and_then(|host| host.to_str().ok());
    if hosts.next().is_some() {
        return None;
    }
    request.uri.authority().map(http::uri::Authority::as_str).or(header)
}

/// Compares `host[:port]` with the origin, ignoring case, a trailing dot (RFC 1034 §3.1) and the default port.
fn matches_origin(host: &str, origin: &PublicOrigin) -> bool {
    let (name, port) = host.rsplit_once(':').unwrap_or((host, ""));
    let default_port = if origin.is_https() { "443" } else { "80" };
    let port = if port == default_port { "" } else { port };
    let expected_port = origin.authority().split_once(':').map_or("", |(_, port)| port);
    without_trailing_dot(name).eq_ignore_ascii_case(origin.host()) && port == expected_port
}

fn without_trailing_dot(name: &str) -> &str {
    name.strip_suffix('.').unwrap_or(name)
}

fn without_port(host: &str) -> &str {
    host.rsplit_once(':').map_or(host, |(name, port)| if port.ends_with(']') { host } else { name })
}

/// The CSRF check. `Sec-Fetch-Site` decides if present, otherwise `Origin`. A request with neither is not from a
/// current browser, and is accepted only by the API.
fn is_same_origin(headers: &HeaderMap, origin: &PublicOrigin, is_api: bool) -> bool {
    if let Some(site) = headers.get(FETCH_SITE) {
        return site == "same-origin" || site == "none";
    }
    let is_same = |sender: &HeaderValue| {
        let sender = sender.to_str().ok().and_then(|sender| sender.split_once("://"));
        sender.is_some_and(|(scheme, host)| scheme == origin.scheme() && matches_origin(host, origin))
    };
    headers.get(header::ORIGIN).map_or(is_api, is_same)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn host_matches(host: &str, origin: &str) -> bool {
        matches_origin(host, &PublicOrigin::parse(origin).expect("an origin"))
    }

    #[test]
    fn host_comparison_ignores_case_trailing_dot_and_default_port() {
        for host in
            ["mfa.example.org", "MFA.Example.ORG", "mfa.example.org.", "mfa.example.org:443", "mfa.example.org.:443"]
        {
            assert!(host_matches(host, "https://mfa.example.org"), "{host}");
        }
        for host in ["localhost:3000", "LOCALHOST:3000", "localhost.:3000"] {
            assert!(host_matches(host, "http://localhost:3000"), "{host}");
        }
        assert!(host_matches("localhost:80", "http://localhost") && host_matches("localhost", "http://localhost"));
    }

    #[test]
    fn different_host_or_port_does_not_match_origin() {
        for host in [
            "mfa.example.org:80",
            "mfa.example.org:8443",
            "mfa.example.org..",
            "mfa.example.org:443.",
            "example.org",
            "mfa.example.org@evil.example",
            "x.mfa.example.org",
            "[::1]:443",
            "",
            ".",
            ":443",
        ] {
            assert!(!host_matches(host, "https://mfa.example.org"), "{host}");
        }
        assert!(!host_matches("localhost:3000.", "http://localhost:3000"));
        assert!(
            !host_matches("localhost", "http://localhost:3000") && !host_matches("localhost:443", "http://localhost")
        );
    }

    fn accepts(site: Option<&'static str>, origin: Option<&'static str>, is_api: bool) -> bool {
        let mut headers = HeaderMap::new();
        for (name, value) in [(FETCH_SITE, site), (header::ORIGIN, origin)] {
            headers.extend(value.map(|value| (name, value.parse().expect("a value"))));
        }
        let origin = PublicOrigin::parse("https://door.example.org").expect("an origin");
        is_same_origin(&headers, &origin, is_api)
    }

    #[test]
    fn cross_origin_request_is_rejected() {
        assert!(accepts(Some("same-origin"), None, false));
        assert!(accepts(Some("none"), None, false));
        assert!(accepts(None, Some("https://door.example.org"), false));
        // The trailing dot comes from the browser's address bar.
        assert!(accepts(None, Some("https://door.example.org."), false));
        assert!(accepts(None, None, true));
        assert!(!accepts(None, None, false));
        for is_api in [false, true] {
            assert!(!accepts(Some("cross-site"), Some("https://door.example.org"), is_api));
            assert!(!accepts(Some("same-site"), None, is_api));
            assert!(!accepts(None, Some("https://evil.example"), is_api));
            assert!(!accepts(None, Some("null"), is_api));
            assert!(!accepts(None, Some("https://door.example.org:8443"), is_api));
        }
    }
}
