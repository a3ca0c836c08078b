//! Encrypts, stores and reads the gate's [tokens](super::tokens).

use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use http::HeaderMap;
use postern_core::engine::InternalError;
use postern_core::model::{Session, UserId};
use postern_core::port::{Count, Window};
use postern_core::rules::gate::Target;
use postern_identity::Backend;
use postern_identity::accounts::RecordCache;
use postern_identity::sessions::SessionState;
use postern_web::session::cookies;
use postern_web::ui::ApplicationRequest;

use super::error::PassState;
use super::tables;
use super::tokens::{CODE_PATH, Grant, NONCE_COOKIE, Pass, PassCookie, PrefetchTicket, Scope, Ticket};

const CODE_TTL: Duration = Duration::from_mins(2);

/// Bounds the records that an account can create.
const CODES_PER_ACCOUNT: Window = Window::new(120, Duration::from_mins(1)).deferred();

/// Issues and validates gate cookies, return URL tokens and one-time codes.
pub struct Tokens {
    backend: Arc<Backend>,
    passes: RecordCache<Pass>,
}

impl Tokens {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, passes: RecordCache::default() }
    }

    pub fn issue_pass(&self, scope: Scope<'_>, state: &SessionState) -> Result<PassCookie, InternalError> {
        let Session { handle, user, started_at, expires_at, .. } = state.session;
        let generation = state.user().generation(handle);
        let pass = Pass { user, handle, started_at, expires_at, level: state.level, issued_at: state.now, generation };
        let value = self.backend.records.seal_text(&tables::pass(scope), &pass)?;

        let domain = match scope {
            Scope::Host(_) => None,
            Scope::Domain(domain) => Some(domain.to_owned()),
        };
        Ok(PassCookie { value, domain, max_age_secs: state.now.secs_until(expires_at) })
    }

    /// Decrypts the gate cookie. Any subdomain can set another shared one, so all values are checked and the
    /// request is rejected if they belong to different sessions.
    pub(crate) fn read_pass(&self, scope: Scope<'_>, values: &[&str]) -> Result<Pass, PassState> {
        let open = |value: &&str| {
            let key = tables::cached_pass(scope, value);
            let decrypt = |_: &[u8]| self.backend.records.open_text(&tables::pass(scope), value);
            self.passes.get_or_open(&key, Vec::new(), decrypt).ok()
        };

        let mut passes: Vec<Pass> = values.iter().filter_map(open).collect();
        // Keep only the newest cookie for each session.
        passes.sort_by_key(|pass| (pass.handle, Reverse((pass.generation, pass.issued_at))));
        passes.dedup_by_key(|pass| pass.handle);

        match (passes.pop(), passes.is_empty(), values.is_empty()) {
            (Some(pass), true, _) => Ok(pass),
            (Some(_), false, _) => Err(PassState::Several),
            (None, _, true) => Err(PassState::Missing),
            (None, _, false) => Err(PassState::Invalid),
        }
    }

    pub(crate) fn issue_ticket(&self, request: ApplicationRequest, pass: PassState) -> Result<String, InternalError> {
        self.backend.records.seal_text(&tables::ticket(), &Ticket { request, pass })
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
        cookies::values(headers, NONCE_COOKIE).find(is_valid).map_or_else(|| self.random(), str::to_owned)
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

        let code = self.random();
        let key = tables::code(&self.backend.lookup, &code);
        // If a crash loses the code, the browser fetches another.
        self.backend.records.put_deferred(&key, grant, now + CODE_TTL, now).await?;
        Ok(Some(target.https_root().with_path(&format!("{CODE_PATH}{code}")).to_string()))
    }

    /// Consumes a code. Only a browser that passes [`Grant::is_for`] may receive the cookie.
    pub(crate) async fn redeem_code(&self, code: &str) -> Result<Option<Grant>, InternalError> {
        self.backend.records.take(&tables::code(&self.backend.lookup, code), self.backend.now()).await
    }

    fn random(&self) -> String {
        BASE64URL_NOPAD.encode(&self.backend.entropy.id::<[u8; 16]>())
    }
}
