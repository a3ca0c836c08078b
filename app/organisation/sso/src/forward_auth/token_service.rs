//! Encrypts, stores and reads the [tokens](super::tokens) of forward auth.

use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use http::HeaderMap;
use postern_core::engine::InternalError;
use postern_core::model::Target;
use postern_core::model::{Session, UserId};
use postern_core::port::{Count, Window};
use postern_identity::Backend;
use postern_identity::accounts::RecordCache;
use postern_identity::sessions::SessionState;
use postern_web::session::cookies;
use postern_web::ui::ApplicationRequest;

use super::error::CookieState;
use super::tables;
use super::tokens::{CODE_PATH, CookieClaims, GateCookie, Grant, NONCE_COOKIE, PrefetchTicket, Scope, Ticket};

const CODE_TTL: Duration = Duration::from_mins(2);

/// Limits how many one-time codes an account can request, because each code is a record in the store.
const CODES_PER_ACCOUNT: Window = Window::new(120, Duration::from_mins(1)).deferred();

/// Issues and validates gate cookies, return URL tokens and one-time codes.
pub struct Tokens {
    backend: Arc<Backend>,
    cache: RecordCache<CookieClaims>,
}

impl Tokens {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, cache: RecordCache::default() }
    }

    pub fn issue_cookie(&self, scope: Scope<'_>, state: &SessionState) -> Result<GateCookie, InternalError> {
        let Session { handle, user, started_at, expires_at, stays, .. } = state.session;
        let (domain, expires_at) = match scope {
            Scope::Host(_) => (None, expires_at),
            // Every host of the domain could copy this cookie, so it does not stay signed in.
            Scope::Domain(domain) => (Some(domain.to_owned()), expires_at.min(state.now + state.timeouts.max_lifetime)),
        };
        let generation = state.user().generation(handle);
        let claims =
            CookieClaims { user, handle, started_at, expires_at, level: state.level, issued_at: state.now, generation };
        let value = self.backend.records.seal_text(&tables::cookie(scope), &claims)?;
        Ok(GateCookie { value, domain, max_age_secs: stays.then(|| state.now.secs_until(expires_at)) })
    }

    /// Decrypts the gate cookie. A request can carry several values, because any subdomain can set an additional shared
    /// cookie. All values are therefore checked, and the request is refused if they belong to different sessions.
    pub(crate) fn read_cookie(&self, scope: Scope<'_>, values: &[&str]) -> Result<CookieClaims, CookieState> {
        let open = |value: &&str| {
            let key = tables::cached_cookie(scope, value);
            let decrypt = |_: &[u8]| self.backend.records.open_text(&tables::cookie(scope), value);
            self.cache.get_or_open(&key, Vec::new(), decrypt).ok()
        };

        let mut opened: Vec<CookieClaims> = values.iter().filter_map(open).collect();
        // Keep only the newest cookie for each session.
        opened.sort_by_key(|claims| (claims.handle, Reverse((claims.generation, claims.issued_at))));
        opened.dedup_by_key(|claims| claims.handle);

        match (opened.pop(), opened.is_empty(), values.is_empty()) {
            (Some(claims), true, _) => Ok(claims),
            (Some(_), false, _) => Err(CookieState::Several),
            (None, _, true) => Err(CookieState::Missing),
            (None, _, false) => Err(CookieState::Invalid),
        }
    }

    pub(crate) fn issue_ticket(
        &self,
        request: ApplicationRequest,
        cookie_state: CookieState,
    ) -> Result<String, InternalError> {
        self.backend.records.seal_text(&tables::ticket(), &Ticket { request, cookie_state })
    }

    pub(crate) fn read_ticket(&self, text: &str) -> Option<Ticket> {
        self.backend.records.open_text(&tables::ticket(), text).ok()
    }

    pub(crate) fn issue_prefetch_ticket(&self, ticket: &PrefetchTicket) -> Result<String, InternalError> {
        self.backend.records.seal_text(&tables::prefetch_ticket(), ticket)
    }

    pub(crate) fn read_prefetch_ticket(&self, text: &str) -> Option<PrefetchTicket> {
        self.backend.records.open_text(&tables::prefetch_ticket(), text).ok()
    }

    /// Returns the nonce from the request's cookie, or generates a new one.
    pub fn nonce(&self, headers: &HeaderMap) -> String {
        let is_valid = |value: &&str| BASE64URL_NOPAD.decode(value.as_bytes()).is_ok_and(|bytes| bytes.len() == 16);
        cookies::values(headers, NONCE_COOKIE)
            .find(is_valid)
            .map_or_else(|| self.backend.entropy.token(), str::to_owned)
    }

    /// Issues a one-time code for the gate cookie and returns its redemption URL. The URL is always HTTPS, since an
    /// attacker who chose the nonce could otherwise intercept and redeem the code.
    ///
    /// Returns `None` if the account has exceeded [`CODES_PER_ACCOUNT`].
    pub(crate) async fn issue_code(
        &self,
        account: UserId,
        target: &Target,
        grant: &Grant,
    ) -> Result<Option<String>, InternalError> {
        let now = self.backend.now();
        let counter = tables::issued_codes(account, grant.is_prefetch);
        if let Count::Over(_) = self.backend.count(&counter, &CODES_PER_ACCOUNT, now).await? {
            return Ok(None);
        }

        let code = self.backend.entropy.token();
        let key = tables::code(&self.backend.lookup, &code);
        // The write need not be durable: if a crash loses the code, the browser simply fetches another.
        self.backend.records.put_deferred(&key, grant, now + CODE_TTL, now).await?;
        Ok(Some(target.https_root().with_path(&format!("{CODE_PATH}{code}")).to_string()))
    }

    /// Uses up a one-time code and returns its data. The caller must check [`Grant::is_for`] before giving the gate
    /// cookie to the browser.
    pub(crate) async fn redeem_code(&self, code: &str) -> Result<Option<Grant>, InternalError> {
        self.backend.records.take(&tables::code(&self.backend.lookup, code), self.backend.now()).await
    }
}
