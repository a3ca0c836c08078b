//! Accepts requests for the public origin's host only, and for services also under internal names. `127.0.0.1` is
//! redirected to `localhost`, since an IP address cannot be a relying party.

use std::sync::Arc;

use axum::extract::Request;
use axum::response::{IntoResponse, Redirect, Response};
use http::{Method, StatusCode, header};

use crate::assets;
use crate::config::PublicOrigin;
use crate::connections::OF_PROXIES;
use crate::health;
use crate::telemetry::RateLimit;

/// The maximum length of a wrong host that is logged, in bytes.
const LOGGED: usize = 100;

/// The routes for services, which can use internal names.
const OF_SERVICES: [&str; 3] = ["/api/v1/mfa", "/api/v1/vault", "/api/v1/quorum"];

/// The accepted hosts.
#[derive(Clone, Debug)]
pub struct Host {
    origin: Arc<PublicOrigin>,
    /// Names in lower case, without ports.
    internal: Arc<[String]>,
    others: Arc<RateLimit>,
}

impl Host {
    pub fn new(origin: Arc<PublicOrigin>, internal: Arc<[String]>) -> Self {
        Self { origin, internal, others: Arc::default() }
    }

    /// Whether this is an internal name. On localhost, the address is one too.
    fn is_internal(&self, host: &str) -> bool {
        let name = without_port(host);
        self.internal.iter().any(|known| known.eq_ignore_ascii_case(name))
            || (self.origin.is_loopback() && is_loopback_address(host))
    }

    /// Returns the response to a request for another host.
    pub fn refusal(&self, request: &Request) -> Option<Response> {
        let origin = &self.origin;
        let path = request.uri().path();
        let host = host_of(request);
        // Monitoring may use any host. Assets are the same for every host.
        let is_for_all =
            health::PATHS.contains(&path) || OF_PROXIES.contains(&path) || path.starts_with(assets::PREFIX);
        if is_for_all || host.is_some_and(|host| is_ours(host, origin)) {
            return None;
        }
        let is_below =
            |prefix: &&str| path.strip_prefix(*prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
        if OF_SERVICES.iter().any(is_below) && host.is_some_and(|host| self.is_internal(host)) {
            return None;
        }
        let safe = matches!(*request.method(), Method::GET | Method::HEAD);
        if safe && origin.is_loopback() && host.is_some_and(is_loopback_address) {
            let path = request.uri().path_and_query().map_or("/", |path| path.as_str());
            return Some(Redirect::temporary(&format!("{}{path}", origin.as_str())).into_response());
        }
        if let Some(suppressed) = self.others.permit() {
            let host = host.unwrap_or("none, or more than one");
            let host = host.get(..LOGGED).unwrap_or(host);
            tracing::warn!(host, expected = origin.authority(), suppressed, "a request names another host (421)");
        }
        Some(StatusCode::MISDIRECTED_REQUEST.into_response())
    }
}

/// Returns the requested host; `None` where there is none or more than one (RFC 9112 §3.2).
fn host_of(request: &Request) -> Option<&str> {
    let mut hosts = request.headers().get_all(header::HOST).iter();
    let header = hosts.next().and_then(|host| host.to_str().ok());
    if hosts.next().is_some() {
        return None;
    }
    request.uri().authority().map(http::uri::Authority::as_str).or(header)
}

/// Whether `host[:port]` names this origin in any spelling: in capitals, with a trailing dot (RFC 1034 §3.1), with the
/// scheme's default port.
pub fn is_ours(host: &str, origin: &PublicOrigin) -> bool {
    canonical(host, origin.is_https()).is_some_and(|host| host == origin.authority())
}

fn canonical(host: &str, https: bool) -> Option<String> {
    let (name, port) = host.rsplit_once(':').unwrap_or((host, ""));
    if !port.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let name = name.strip_suffix('.').unwrap_or(name).to_ascii_lowercase();
    let usual = if https { "443" } else { "80" };
    Some(if port.is_empty() || port == usual { name } else { format!("{name}:{port}") })
}

fn is_loopback_address(host: &str) -> bool {
    matches!(without_port(host), "127.0.0.1" | "[::1]")
}

fn without_port(host: &str) -> &str {
    host.rsplit_once(':').map_or(host, |(name, port)| if port.ends_with(']') { host } else { name })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ours(host: &str, origin: &str) -> bool {
        is_ours(host, &PublicOrigin::parse(origin).expect("an origin"))
    }

    #[test]
    fn host_is_compared_without_capitals_trailing_dot_and_default_port() {
        for host in
            ["mfa.example.org", "MFA.Example.ORG", "mfa.example.org.", "mfa.example.org:443", "mfa.example.org.:443"]
        {
            assert!(ours(host, "https://mfa.example.org"), "{host}");
        }
        for host in ["localhost:3000", "LOCALHOST:3000", "localhost.:3000"] {
            assert!(ours(host, "http://localhost:3000"), "{host}");
        }
        assert!(ours("localhost:80", "http://localhost") && ours("localhost", "http://localhost"));
    }

    #[test]
    fn every_other_host_is_not_ours() {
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
            assert!(!ours(host, "https://mfa.example.org"), "{host}");
        }
        assert!(!ours("localhost:3000.", "http://localhost:3000"));
        assert!(!ours("localhost", "http://localhost:3000") && !ours("localhost:443", "http://localhost"));
    }
}
