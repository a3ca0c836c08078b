//! Tokens that the gate issues to browsers.
//!
//! - A *pass* is an encrypted cookie for all hosts of a domain. It identifies a session, to the gate only.
//! - A *ticket* carries the return address to the portal, encrypted, so that anonymous requests cause no writes. It
//!   grants nothing, so it does not expire.
//! - A one-time *code* is exchanged for the pass on domains for which the portal cannot set cookies.

use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use http::{HeaderMap, HeaderValue};
use postern_core::engine::InternalError;
use postern_core::model::{Browser, Network, Session, SessionContext, SessionHandle, SessionKind, Timestamp, UserId};
use postern_core::port::{Expect, Key, SideEffects};
use postern_core::rules::gate::Target;
use postern_core::rules::level::Level;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::error::PassState;
use crate::backend::Backend;
use crate::session::cookies;
use crate::ui::ApplicationRequest;
use crate::users::{RecordCache, SessionState};

/// Name of the gate cookie. The `__Secure-` prefix restricts it to HTTPS (RFC 6265bis §4.1.3.1).
pub const COOKIE: &str = "__Secure-postern-gate";

/// Name of the cookie that binds a one-time code to the browser, preventing login CSRF. The `__Host-` prefix stops
/// sibling subdomains from setting it (RFC 6265bis §4.1.3.2).
const NONCE_COOKIE: &str = "__Host-postern-gate-start";

/// Path prefix on protected hosts where a one-time code is exchanged for the gate cookie.
pub const CODE_PATH: &str = "/postern-gate/pass/";

const NONCE_TTL: Duration = Duration::from_hours(1);
const CODE_TTL: Duration = Duration::from_mins(2);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pass {
    #[serde(rename = "holder")]
    user: UserId,
    handle: SessionHandle,
    started_at: Timestamp,
    expires_at: Timestamp,
    /// The session's assurance level when the cookie was issued.
    pub level: Level,
    pub issued_at: Timestamp,
}

/// The gate cookie's encrypted value and attributes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassCookie {
    pub value: String,
    pub domain: String,
    /// The maximum remaining lifetime of the session.
    pub max_age_secs: u64,
}

impl Pass {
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
        };
        SessionContext::new(session, network, Browser::default())
    }
}

impl PassCookie {
    pub(super) fn header(self) -> Option<HeaderValue> {
        let mut cookie = cookies::build(COOKIE, self.value, Duration::from_secs(self.max_age_secs), true);
        cookie.set_domain(self.domain);
        cookie.to_string().try_into().ok()
    }
}

pub fn nonce_cookie(nonce: String) -> Option<HeaderValue> {
    cookies::build(NONCE_COOKIE, nonce, NONCE_TTL, true).to_string().try_into().ok()
}

/// Returns the `Cookie` header to forward upstream, with the gate's own cookies removed.
pub fn without_pass(headers: &HeaderMap) -> HeaderValue {
    cookies::without(headers, &[COOKIE, NONCE_COOKIE])
}

#[derive(Serialize, Deserialize)]
pub struct Ticket {
    pub request: ApplicationRequest,
    pub pass: PassState,
}

/// The stored data for which a one-time code is exchanged.
#[derive(Serialize, Deserialize)]
pub struct Grant {
    nonce: String,
    pub pass: PassCookie,
    pub return_to: String,
}

impl Grant {
    /// Returns whether the code was issued for the browser that sent these headers.
    pub fn is_for(&self, headers: &HeaderMap) -> bool {
        cookies::values(headers, NONCE_COOKIE).any(|nonce| nonce == self.nonce)
    }
}

/// Issues and validates gate cookies, return URL tokens and one-time codes.
pub struct Tokens {
    backend: Arc<Backend>,
    passes: RecordCache<Pass>,
}

impl Tokens {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, passes: RecordCache::default() }
    }

    pub fn issue_pass(&self, domain: &str, state: &SessionState) -> Result<PassCookie, InternalError> {
        let Session { handle, user, started_at, expires_at, .. } = state.session;
        let pass = Pass { user, handle, started_at, expires_at, level: state.level, issued_at: state.now };
        let value = self.encrypt(&format!("gate-pass/{domain}"), &pass)?;
        Ok(PassCookie { value, domain: domain.to_owned(), max_age_secs: state.now.secs_until(expires_at) })
    }

    /// Decrypts the gate cookie. Any subdomain can set a cookie with the same name, so all values are checked and the
    /// request is rejected if they belong to different sessions.
    pub fn read_pass(&self, domain: &str, values: &[&str]) -> Result<Pass, PassState> {
        let open = |value: &&str| {
            let key = Key::new(value, domain);
            self.passes.get(&key, &[]).or_else(|| {
                let pass = self.decrypt(&format!("gate-pass/{domain}"), value);
                pass.inspect(|pass| self.passes.insert(&key, Vec::new(), pass))
            })
        };
        let mut passes: Vec<Pass> = values.iter().filter_map(open).collect();
        // Keep only the newest cookie for each session.
        passes.sort_by_key(|pass| (pass.handle, Reverse(pass.issued_at)));
        passes.dedup_by_key(|pass| pass.handle);
        match (passes.pop(), passes.is_empty(), values.is_empty()) {
            (Some(pass), true, _) => Ok(pass),
            (Some(_), false, _) => Err(PassState::Several),
            (None, _, true) => Err(PassState::Missing),
            (None, _, false) => Err(PassState::Invalid),
        }
    }

    pub fn issue_ticket(&self, request: ApplicationRequest, pass: PassState) -> Result<String, InternalError> {
        self.encrypt("gate-return", &Ticket { request, pass })
    }

    pub fn read_ticket(&self, text: &str) -> Option<Ticket> {
        self.decrypt("gate-return", text)
    }

    /// Returns the nonce from the request's cookie, or generates a new one.
    pub fn nonce(&self, headers: &HeaderMap) -> String {
        let is_valid = |value: &&str| BASE64URL_NOPAD.decode(value.as_bytes()).is_ok_and(|bytes| bytes.len() == 16);
        cookies::values(headers, NONCE_COOKIE).find(is_valid).map_or_else(|| self.random(), str::to_owned)
    }

    /// Issues a one-time code for the gate cookie and returns its redemption URL. The URL is always HTTPS, since an
    /// attacker who chose the nonce could otherwise intercept and redeem the code.
    pub async fn issue_code(&self, target: &Target, pass: PassCookie, nonce: String) -> Result<String, InternalError> {
        let code = self.random();
        let now = self.backend.now();
        let records = &self.backend.records;
        let key = self.code_key(&code);
        let grant = Grant { nonce, pass, return_to: target.to_string() };
        records.write(&key, Expect::Absent, &grant, Some(now + CODE_TTL), SideEffects::default(), now).await?;
        Ok(target.clone().with_path(&format!("{CODE_PATH}{code}")).with_https().to_string())
    }

    /// Consumes a code. Only a browser that passes [`Grant::is_for`] may receive the cookie.
    pub async fn redeem_code(&self, code: &str) -> Result<Option<Grant>, InternalError> {
        self.backend.records.take(&self.code_key(code), self.backend.now()).await
    }

    fn code_key(&self, code: &str) -> Key {
        Key::new(self.backend.lookup.name("gate code", code), "gate-code")
    }

    fn encrypt(&self, purpose: &str, value: &impl Serialize) -> Result<String, InternalError> {
        Ok(BASE64URL_NOPAD.encode(&self.backend.records.seal(&Key::new("gate", purpose), value)?))
    }

    fn decrypt<T: DeserializeOwned>(&self, purpose: &str, text: &str) -> Option<T> {
        self.backend.records.open(&Key::new("gate", purpose), &BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
    }

    fn random(&self) -> String {
        BASE64URL_NOPAD.encode(&self.backend.entropy.id::<[u8; 16]>())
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
            [b"a=\xeb; __Secure-postern-gate=1;b".as_slice(), b" __Secure-postern-gate = 2; c=__Secure-postern-gate"]
        {
            headers.append(header::COOKIE, HeaderValue::from_bytes(line).expect("valid header"));
        }
        assert_eq!(without_pass(&headers).as_bytes(), b"a=\xeb; b; c=__Secure-postern-gate");
        assert_eq!(without_pass(&HeaderMap::new()), "");
    }
}
