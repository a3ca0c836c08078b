//! A grant: the access that one authorization request gave an application, with the hashes of its tokens.

use std::time::Duration;

use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::{BrowserName, DeviceHandle, FactorId, GrantId, SessionHandle, Timestamp, User, UserId};
use postern_core::rules::gate::Requirement;
use postern_identity::applications::{Catalog, OpenIdApplication, Principal, Scopes};
use postern_identity::backend::Settings;
use postern_web::ui::PendingId;
use serde::{Deserialize, Serialize};

use super::claims::Authentication;
use super::token::Hash;

pub(super) const CODE_LIFETIME: Duration = Duration::from_mins(1);
/// The lifetime of access tokens and ID tokens.
pub(super) const TOKEN_LIFETIME: Duration = Duration::from_hours(1);
/// How long after its last use a grant is kept for its back-channel logout.
const LOGOUT_PERIOD: Duration = Duration::from_hours(30 * 24);
/// How long a refresh request may be repeated. Clients send several at once, or miss a response.
pub(super) const REFRESH_GRACE: Duration = Duration::from_secs(30);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Grant {
    pub id: GrantId,
    pub client_id: String,
    /// The browser in which it was authorised.
    pub browser: DeviceHandle,
    pub browser_name: BrowserName,
    /// The network of that browser, or from which a program last refreshed.
    pub network: String,
    /// Whether a native program holds its refresh token. The grant is then a device of its own.
    pub is_program: bool,
    pub session: SessionHandle,
    pub session_started_at: Timestamp,
    /// The account's `sign_in_epoch`. A change that ends all other sessions advances it, and so also ends the grants of
    /// its own session: somebody may have obtained them with a stolen cookie.
    pub epoch: u64,
    /// The account's `trust_epoch`, if the session skipped the second factor in a trusted browser.
    pub trust_epoch: Option<u64>,
    pub authentication: Authentication,
    pub scopes: Scopes,
    pub nonce: Option<String>,
    /// Identifies the request, if it had to wait for a sign-in, step-up or enrolment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pending_id: Option<PendingId>,
    pub code: Code,
    /// `None` until the code is redeemed.
    pub last_exchange: Option<Exchange>,
    /// The newest first. Requests in flight, and other instances of the application, may still carry older ones.
    pub access_tokens: Vec<AccessToken>,
    pub refresh_token: Option<Hash>,
    /// When the grant is forgotten.
    pub expires_at: Timestamp,
}

/// An authorization code and what it is bound to. It is kept after its redemption, to recognise a replay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Code {
    pub hash: Hash,
    pub redirect_uri: Hash,
    pub challenge: Option<Hash>,
}

/// The exchange of a code or a refresh token for new tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Exchange {
    pub presented: Hash,
    /// With the presented token, this gives the new ones.
    #[serde(with = "serde_bytes")]
    pub salt: [u8; 16],
    /// The access token that was issued.
    pub access_token: Hash,
    pub at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct AccessToken {
    pub hash: Hash,
    pub scopes: Scopes,
    pub expires_at: Timestamp,
}

impl AccessToken {
    pub fn is_live(&self, now: Timestamp) -> bool {
        now.is_within_last(TOKEN_LIFETIME, self.expires_at)
    }
}

impl Grant {
    /// Returns the browser or the program that the grant belongs to.
    pub fn device(&self) -> DeviceHandle {
        if self.is_program { DeviceHandle::from(*self.id.as_bytes()) } else { self.browser }
    }

    /// Returns how long the grant is kept after an exchange.
    pub fn retention(&self, application: &OpenIdApplication) -> Duration {
        let for_refresh = self.refresh_token.map(|_| application.connection.refresh_lifetime);
        let for_logout = application.connection.backchannel_logout_uri.as_ref().map(|_| LOGOUT_PERIOD);
        [for_refresh, for_logout].into_iter().flatten().fold(TOKEN_LIFETIME, Duration::max)
    }

    /// Returns the `sid` claim. It includes the epoch, so that neither an ID token nor a logout token from before a
    /// revocation can end a newer sign-in.
    pub fn sid(&self) -> String {
        let name = if self.is_program { self.id.to_string() } else { self.session.to_string() };
        format!("{name}.{}", self.epoch)
    }

    /// Returns the session that a `sid` claim names, unless the account's epoch has advanced since.
    pub(crate) fn session_of(sid: &str, user: &User) -> Option<SessionHandle> {
        let (handle, epoch) = sid.split_once('.')?;
        handle.parse().ok().filter(|_| epoch.parse().ok() == user.sign_in_epoch())
    }

    pub(crate) const fn is_redeemed(&self) -> bool {
        self.last_exchange.is_some()
    }

    /// Ends all tokens. The grant stays, so that the application still gets its back-channel logout.
    pub(crate) fn revoke_tokens(&mut self) {
        self.access_tokens.clear();
        self.refresh_token = None;
    }

    /// Returns when the code or a refresh token was last exchanged.
    pub fn last_used_at(&self) -> Timestamp {
        self.last_exchange.map_or(self.session_started_at, |exchange| exchange.at)
    }

    /// Returns whether the grant has a refresh token that has not expired. A refresh on a clock that was a little ahead
    /// does not end it: see [`Self::correct_times`].
    pub(crate) fn can_refresh(&self, application: &OpenIdApplication, now: Timestamp) -> bool {
        self.refresh_token.is_some() && now.abs_diff(self.last_used_at()) < application.connection.refresh_lifetime
    }

    /// Dates an exchange from a clock that was ahead back to `now`, and drops the tokens that would become valid when
    /// their time comes. Returns whether there was such an exchange.
    pub(crate) fn correct_times(&mut self, application: &OpenIdApplication, now: Timestamp) -> bool {
        let Some(exchange) = self.last_exchange.filter(|exchange| exchange.at.is_ahead_of(now)) else { return false };
        if !self.can_refresh(application, now) {
            self.refresh_token = None;
        }

        self.access_tokens.retain(|token| token.is_live(now));
        // Without its access token, the exchange cannot be repeated.
        self.last_exchange = Some(Exchange { at: now - REFRESH_GRACE, ..exchange });
        self.expires_at = now + self.retention(application);
        true
    }

    /// Makes the grant depend on further factors that its session has proved. Returns whether any is new.
    pub(crate) fn add_factors(&mut self, factors: impl IntoIterator<Item = FactorId>) -> bool {
        let known = &mut self.authentication.factors;
        let before = known.len();
        for factor in factors {
            if !known.contains(&factor) {
                known.push(factor);
            }
        }
        known.len() > before
    }

    /// Returns whether the account still lists the session in which the grant was authorised.
    pub fn has_session(&self, user: &User) -> bool {
        user.session_origin(self.session).is_some_and(|origin| origin.at == self.session_started_at)
    }

    /// Returns whether the account still has what proved the grant, and has not signed its device out. The end of its
    /// session does not matter.
    pub fn is_upheld(&self, user: &User) -> bool {
        let Some(account) = &user.account else { return false };
        account.sign_in_epoch == self.epoch
            && self.trust_epoch.is_none_or(|epoch| epoch == account.trust_epoch)
            && !user.is_signed_out(self.device())
            && (self.authentication.level.number() >= 2 || !assurance::requires_second_factor(user))
            && self.authentication.factors.iter().all(|factor| user.factor(*factor).is_some())
    }

    /// Returns whether the grant still gives access: the account upholds it, and its application admits that.
    pub fn is_valid(
        &self,
        account: UserId,
        user: &User,
        catalog: &Catalog,
        settings: &Settings,
        now: Timestamp,
    ) -> Result<bool, InternalError> {
        let Some(application) = catalog.client(&self.client_id)? else { return Ok(false) };
        let Some(principal) = Principal::of(account, user, catalog.groups(), settings)? else { return Ok(false) };
        let level = application.requirement.level.max(principal.minimum_level);
        let requirement = Requirement { level, max_age: None, ..application.requirement.clone() };
        Ok(now < self.expires_at
            && (self.is_redeemed() || now.is_within_last(CODE_LIFETIME, self.expires_at))
            && self.is_upheld(user)
            && principal.check(&requirement, self.authentication.level, &[], now).is_ok())
    }
}
