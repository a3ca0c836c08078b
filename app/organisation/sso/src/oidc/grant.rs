//! A *grant* is the access that one authorization request gave an application. Its record holds the hashes of its code
//! and its tokens.
//!
//! Grants are revoked by means of *epochs*, which are counters in the account and in the application. A grant stores
//! their values from when it was authorised, and every use compares those with the current values. An application also
//! remembers its *restrictions*: the stricter settings that it has had. A grant must meet all restrictions since its
//! epoch, so that relaxing a setting again does not revive the grant.

use std::time::Duration;

use postern_applications::rules::Requirement;
use postern_applications::{Catalog, OpenIdApplication, Principal, Scope, Scopes};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::{
    BrowserName, DeviceHandle, FactorId, GrantId, SessionHandle, TimeBounds, Timestamp, User, UserId,
};
use postern_core::rules::level::PASSKEY;
use postern_identity::Settings;
use postern_web::ui::PendingId;
use serde::{Deserialize, Serialize};

use super::claims::Authentication;
use super::token::Hash;

pub(super) const CODE_LIFETIME: Duration = Duration::from_mins(1);
/// The lifetime of access tokens and ID tokens.
pub(super) const TOKEN_LIFETIME: Duration = Duration::from_hours(1);
/// The longest that a grant lasts after the person verified a factor, however often it is refreshed.
pub(super) const MAX_LIFETIME: Duration = Duration::from_hours(365 * 24);
/// The longest that a grant lasts after the person verified a factor, if its application needs level 3.
const MAX_LIFETIME_AT_LEVEL_3: Duration = Duration::from_hours(30 * 24);
/// For how long a repeated refresh request gets the same tokens again. Clients may send several requests at once, or
/// miss a response.
pub(super) const REFRESH_GRACE: Duration = Duration::from_secs(30);

/// Returns the longest that a grant can last after the person verified a factor, for an application that requires `level`.
pub(super) const fn max_lifetime(level: u8) -> Duration {
    if level == PASSKEY { MAX_LIFETIME_AT_LEVEL_3 } else { MAX_LIFETIME }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Grant {
    pub id: GrantId,
    pub client_id: String,
    /// The browser in which the grant was authorised.
    pub browser: DeviceHandle,
    pub browser_name: BrowserName,
    /// The network of that browser. For a native program, the network from which it last refreshed its tokens.
    pub network: String,
    /// Whether a native program holds the grant's refresh token. If so, the grant is listed and signed out as a device
    /// of its own, separate from the browser.
    pub is_program: bool,
    pub session: SessionHandle,
    pub session_started_at: Timestamp,
    /// The account's `sign_in_epoch` when the grant was authorised. A change that signs out all other sessions advances
    /// that epoch, which ends every grant. That includes the grants of the session that made the change, because
    /// somebody may have obtained them with a stolen cookie.
    pub epoch: u64,
    /// The version (epoch) of the application's settings when the grant was authorised, or when a periodic check last
    /// found it valid. The grant must meet all stricter settings that the application has had since. An
    /// application in a file has no epochs, so this is its [registration](Catalog::registration) instead.
    pub application_epoch: u64,
    /// The redirect URI of the authorization request. `None` if only its hash in `code` is known.
    pub requested_uri: Option<String>,
    pub authentication: Authentication,
    pub scopes: Scopes,
    pub nonce: Option<String>,
    /// Identifies the request, if it had to wait for a sign-in, step-up or enrolment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pending_id: Option<PendingId>,
    pub code: Code,
    /// `None` until the code is redeemed.
    pub last_exchange: Option<Exchange>,
    /// The access tokens, newest first. Older ones are kept because requests in flight, and other instances of the
    /// application, may still use them.
    pub access_tokens: Vec<AccessToken>,
    pub refresh_token: Option<Hash>,
    /// When the grant's code or its last token expires.
    pub expires_at: Timestamp,
    /// Whether the application accepts back-channel logouts. If so, the grant is kept after its tokens expire, until
    /// its logout has been queued. The application's own session outlives the tokens, and some applications can end
    /// that session only if they are sent the grant's `sid`.
    pub awaits_logout: bool,
}

/// An authorization code's hash, with the redirect URI and the PKCE challenge that its redemption must match. It is
/// kept after the code is redeemed, to recognise a replay.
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
    /// The new tokens are derived from the presented token and this salt, so that a repeated request can get the same
    /// tokens.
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

    /// Returns the expiry that clients are told, which is no later than the end date of the account.
    pub fn expiry_for(&self, user: &User) -> Timestamp {
        user.ends_at().map_or(self.expires_at, |ends_at| ends_at.min(self.expires_at))
    }

    /// Returns the token's scopes separated by spaces, as the value of `scope` (RFC 6749 §3.3).
    pub fn scope(&self) -> String {
        self.scopes.iter().map(|scope| scope.name()).collect::<Vec<_>>().join(" ")
    }
}

impl Grant {
    /// Returns the browser or the program that the grant belongs to.
    pub fn device(&self) -> DeviceHandle {
        if self.is_program { DeviceHandle::from(*self.id.as_bytes()) } else { self.browser }
    }

    /// Returns how long after an exchange the grant's longest-lived token expires.
    pub fn token_lifetime(&self, application: &OpenIdApplication) -> Duration {
        self.refresh_token.map_or(TOKEN_LIFETIME, |_| application.connection.refresh_lifetime.max(TOKEN_LIFETIME))
    }

    /// Returns when the store may delete the grant, or `None` if the grant has to be kept for a back-channel logout.
    pub fn kept_until(&self) -> Option<Timestamp> {
        (!self.awaits_logout).then_some(self.expires_at)
    }

    pub fn is_kept(&self, now: Timestamp) -> bool {
        self.kept_until().is_none_or(|until| now < until)
    }

    /// Returns whether the person verified a factor for this grant less than `lifetime` ago. A verification time
    /// slightly in the future, from a clock that was ahead, also counts.
    pub fn is_proved_within(&self, lifetime: Duration, now: Timestamp) -> bool {
        now.abs_diff(self.authentication.at) < lifetime
    }

    /// Returns the `sid` claim. It includes the account's sign-in epoch, so that an ID token or a logout token from
    /// before a revocation cannot end a newer sign-in.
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

    /// Returns whether the grant has a refresh token that has not expired. A last refresh that is dated slightly in the
    /// future, by a clock that was ahead, does not invalidate the token: see [`Self::correct_times`].
    pub(crate) fn can_refresh(&self, application: &OpenIdApplication, now: Timestamp) -> bool {
        let idle = now.abs_diff(self.last_used_at());
        let restrictions = application.restrictions_after(self.application_epoch);

        self.refresh_token.is_some()
            && self.may_have(Scope::OfflineAccess, application)
            && now < self.expires_at
            && idle < application.connection.refresh_lifetime
            && restrictions.iter().all(|it| idle < it.refresh_lifetime && it.requirement.max_age.is_none())
    }

    /// Returns whether the grant may still have `scope`. The application's settings must have allowed the scope the
    /// whole time since the grant was authorised.
    pub fn may_have(&self, scope: Scope, application: &OpenIdApplication) -> bool {
        let restrictions = application.restrictions_after(self.application_epoch);
        scope.is_allowed_by(&application.connection.allowed_scopes)
            && restrictions.iter().all(|it| scope.is_allowed_by(&it.allowed_scopes))
    }

    /// Removes the scopes that are [no longer allowed](Self::may_have) from the grant and from its tokens.
    pub fn narrow_scopes(&mut self, application: &OpenIdApplication) {
        self.scopes = self.scopes.iter().copied().filter(|scope| self.may_have(*scope, application)).collect();
        for token in &mut self.access_tokens {
            token.scopes.retain(|scope| self.scopes.contains(scope));
        }
        if !self.scopes.contains(&Scope::OfflineAccess) {
            self.refresh_token = None;
        }
    }

    /// Updates a redeemed grant for the current time and the application's current settings. For example, it drops
    /// scopes that are no longer allowed, and a refresh token that has expired.
    pub fn reconcile(&mut self, application: &OpenIdApplication, time: TimeBounds) {
        self.narrow_scopes(application);
        if time.now == time.latest {
            self.correct_times(application, time.now);
        }

        // Delete a refresh token that no longer works. If it were only refused, it would work again once the
        // application's settings were relaxed.
        let may_refresh = self.can_refresh(application, time.earliest) || self.can_refresh(application, time.latest);
        if !may_refresh || application.requirement.max_age.is_some() {
            self.refresh_token = None;
        }

        self.awaits_logout |= application.connection.backchannel_logout_uri.is_some();
    }

    /// Repairs a grant whose last exchange was recorded by a clock that was ahead. Moves the exchange back to the
    /// present, and drops any tokens that would otherwise become valid when that future time arrives.
    fn correct_times(&mut self, application: &OpenIdApplication, now: Timestamp) {
        let Some(exchange) = self.last_exchange.filter(|exchange| exchange.at.is_ahead_of(now)) else { return };
        if !self.can_refresh(application, now) {
            self.refresh_token = None;
        }

        self.access_tokens.retain(|token| token.is_live(now));
        // Backdate the exchange so that its grace period is already over. A client must not be able to repeat it,
        // because its access token may just have been dropped.
        self.last_exchange = Some(Exchange { at: now - REFRESH_GRACE, ..exchange });
        self.expires_at = now + self.token_lifetime(application);
    }

    /// Records more factors that the grant's session has verified. If one of them is later removed from the account,
    /// the grant ends.
    pub(crate) fn add_factors(&mut self, factors: impl IntoIterator<Item = FactorId>) {
        let known = &mut self.authentication.factors;
        for factor in factors {
            if !known.contains(&factor) {
                known.push(factor);
            }
        }
    }

    /// Returns whether the account still lists the session in which the grant was authorised.
    pub fn has_session(&self, user: &User) -> bool {
        user.session_origin(self.session).is_some_and(|origin| origin.at == self.session_started_at)
    }

    /// Returns whether the grant is still valid as far as the account is concerned. The account must not have revoked
    /// its sign-ins or signed out the grant's device, and must still have the factors that were verified for the grant.
    /// It does not matter whether the original session is still open.
    pub fn is_upheld(&self, user: &User) -> bool {
        let Some(account) = &user.account else { return false };
        account.sign_in_epoch == self.epoch
            && !user.is_signed_out(self.device())
            && (self.authentication.has_second_factor() || !assurance::requires_second_factor(user))
            && self.authentication.factors.iter().all(|factor| user.factor(*factor).is_some())
    }

    /// Returns whether the redirect URI that received the code is still registered, and has not been removed at any
    /// time since.
    fn has_registered_uri(&self, application: &OpenIdApplication) -> bool {
        let connection = &application.connection;
        let restrictions = application.restrictions_after(self.application_epoch);
        let mut removals = restrictions.iter().map(|restriction| &restriction.removed_redirect_uris);

        let Some(uri) = &self.requested_uri else {
            // A native program may have chosen its own port, which changes the hash, so any application with a loopback
            // URI passes too.
            let has_same_hash = connection.redirect_uris.iter().any(|uri| Hash::of(uri) == self.code.redirect_uri);
            return (has_same_hash || connection.has_loopback_redirect_uri()) && removals.all(Vec::is_empty);
        };

        connection.allows(&connection.redirect_uris, uri) && !removals.any(|removed| connection.allows(removed, uri))
    }

    /// Returns whether the grant still gives access. All of these must hold:
    ///
    /// - The person verified a factor recently enough for the application's level.
    /// - The account still supports the grant (see `is_upheld`).
    /// - The application has not been removed and added again.
    /// - The application still admits the account at the grant's level, and still has the grant's redirect URI.
    ///
    /// Each of the grant's tokens also has its own expiry, which is not checked here.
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
        let meets = |requirement: &Requirement| {
            let level = requirement.level.max(principal.minimum_level);
            let requirement = Requirement { level, max_age: None, ..requirement.clone() };
            self.is_proved_within(max_lifetime(level), now)
                && principal.check(&requirement, self.authentication.level, &[], now).is_ok()
        };

        Ok(self.is_kept(now)
            && (self.is_redeemed() || now.is_within_last(CODE_LIFETIME, self.expires_at))
            && self.is_upheld(user)
            && catalog.registration(&self.client_id).is_none_or(|number| number == self.application_epoch)
            && self.has_registered_uri(&application)
            && meets(&application.requirement)
            && application.restrictions_after(self.application_epoch).iter().all(|it| meets(&it.requirement)))
    }
}
