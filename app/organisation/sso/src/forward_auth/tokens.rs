//! The tokens that forward auth issues to browsers.
//!
//! - A *gate cookie* identifies a session, but is accepted only by forward auth. It is encrypted and bound to its
//!   [`Scope`].
//! - A *ticket* carries the return address from the proxy to the portal. It is encrypted rather than stored, so that
//!   anonymous requests cause no writes. It grants nothing, so it does not expire.
//! - A one-time *code* is exchanged for the gate cookie on the application's host, because the portal cannot set
//!   cookies for that host itself.
//! - A *prefetch ticket* lets one session fetch a code for one host in the background: see [`super::prefetch`].

use std::time::Duration;

use http::{HeaderMap, HeaderValue};
use postern_core::model::Target;
use postern_core::model::{Browser, Network, Session, SessionContext, SessionHandle, SessionKind, Timestamp, UserId};
use postern_core::rules::level::Level;
use postern_web::session::cookies;
use postern_web::ui::ApplicationRequest;
use serde::{Deserialize, Serialize};

use super::error::CookieState;

/// Name of a host's gate cookie. The `__Host-` prefix stops other hosts from setting it (RFC 6265bis §4.1.3.2).
pub const HOST_COOKIE: &str = "__Host-postern-gate";

/// Name of a domain's gate cookie. The `__Secure-` prefix restricts it to HTTPS (RFC 6265bis §4.1.3.1).
pub const SHARED_COOKIE: &str = "__Secure-postern-gate";

/// Name of the cookie that binds a one-time code to the browser, preventing login CSRF.
pub const NONCE_COOKIE: &str = "__Host-postern-gate-start";

/// Path prefix on protected hosts where a one-time code is exchanged for the gate cookie.
pub const CODE_PATH: &str = "/postern-gate/pass/";

const NONCE_TTL: Duration = Duration::from_hours(1);

/// Where a gate cookie is valid.
#[derive(Clone, Copy, Debug)]
pub enum Scope<'a> {
    Host(&'a str),
    /// All hosts in one of the domains in `gate.cookie_domains`.
    Domain(&'a str),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CookieClaims {
    pub user: UserId,
    pub handle: SessionHandle,
    pub started_at: Timestamp,
    pub expires_at: Timestamp,
    /// The session's assurance level when the cookie was issued.
    pub level: Level,
    pub issued_at: Timestamp,
    /// The session's generation when the cookie was issued.
    pub generation: u32,
}

/// The gate cookie's encrypted value and attributes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GateCookie {
    pub value: String,
    /// The domain that shares the cookie, or `None` if it belongs to one host.
    pub domain: Option<String>,
    /// How long the browser keeps the cookie, or `None` for as long as it is open.
    pub max_age_secs: Option<u64>,
}

impl CookieClaims {
    /// Builds a [`SessionContext`] for the cookie's session, without checking that the session is still active.
    pub fn context(&self, network: Network) -> SessionContext {
        let session = Session {
            handle: self.handle,
            user: self.user,
            kind: SessionKind::Account,
            started_at: self.started_at,
            expires_at: self.expires_at,
            pending: None,
            generation: Session::ANY_GENERATION,
            stays: false,
        };
        SessionContext::new(session, network, Browser::default())
    }
}

impl GateCookie {
    pub(super) fn header(self) -> Option<HeaderValue> {
        let name = if self.domain.is_some() { SHARED_COOKIE } else { HOST_COOKIE };
        let mut cookie = cookies::build(name, self.value, self.max_age_secs.map(Duration::from_secs), true);
        if let Some(domain) = self.domain {
            cookie.set_domain(domain);
        }
        cookie.to_string().try_into().ok()
    }
}

pub fn nonce_cookie(nonce: String) -> Option<HeaderValue> {
    cookies::build(NONCE_COOKIE, nonce, NONCE_TTL, true).to_string().try_into().ok()
}

/// Returns the `Cookie` header to forward upstream, with the gate cookies removed.
pub fn without_gate_cookies(headers: &HeaderMap) -> HeaderValue {
    cookies::without(headers, &[HOST_COOKIE, SHARED_COOKIE, NONCE_COOKIE])
}

#[derive(Serialize, Deserialize)]
pub struct Ticket {
    pub request: ApplicationRequest,
    #[serde(rename = "pass")]
    pub cookie_state: CookieState,
}

#[derive(Serialize, Deserialize)]
pub struct PrefetchTicket {
    pub session: SessionHandle,
    /// The root URL of the host that gets the cookie.
    pub url: String,
    /// The domain that shares the cookie, or `None` if it belongs to the host.
    pub domain: Option<String>,
    /// The browser's nonce. Forward auth adds it when the prefetch reaches the application's host.
    pub nonce: Option<String>,
}

/// The data that is stored for a one-time code. The browser that redeems the code gets `cookie`.
#[derive(Serialize, Deserialize)]
pub struct Grant {
    pub nonce: String,
    #[serde(rename = "pass")]
    pub cookie: GateCookie,
    pub return_to: String,
    /// Whether the browser redeems the code in the background, and so is not sent on to `return_to`.
    pub is_prefetch: bool,
}

impl Grant {
    /// Returns whether the code was issued for this host.
    pub fn is_at(&self, host: &str) -> bool {
        self.return_to.parse::<Target>().is_ok_and(|url| url.host() == host)
    }

    /// Returns whether the code was issued for the browser that sent these headers.
    pub fn is_for(&self, headers: &HeaderMap) -> bool {
        cookies::values(headers, NONCE_COOKIE).any(|nonce| nonce == self.nonce)
    }
}

#[cfg(test)]
mod tests {
    use http::header;

    use super::*;

    #[test]
    fn only_gate_cookie_is_stripped() {
        let mut headers = HeaderMap::new();

        for line in
            [b"a=\xeb; __Secure-postern-gate=1;b".as_slice(), b" __Host-postern-gate = 2; c=__Secure-postern-gate"]
        {
            headers.append(header::COOKIE, HeaderValue::from_bytes(line).expect("valid header"));
        }

        assert_eq!(without_gate_cookies(&headers).as_bytes(), b"a=\xeb; b; c=__Secure-postern-gate");
        assert_eq!(without_gate_cookies(&HeaderMap::new()), "");
    }
}
