//! A grant: the access that one authorization request gave an application, with the hashes of its tokens.

use std::time::Duration;

use postern_core::assurance;
use postern_core::model::{GrantId, SessionHandle, Timestamp, User};
use postern_core::rules::gate::Requirement;
use serde::{Deserialize, Serialize};

use super::application::Application;
use super::claims::{Authentication, Scope, Scopes};
use super::token::Hash;
use crate::backend::Settings;
use crate::gate::check_account;
use crate::ui::PendingId;

pub(super) const CODE_LIFETIME: Duration = Duration::from_mins(1);
/// The lifetime of access tokens and ID tokens.
pub(super) const TOKEN_LIFETIME: Duration = Duration::from_hours(1);
/// How long refresh tokens work, counted from the authorization. Refreshing does not extend it.
pub(super) const OFFLINE_LIFETIME: Duration = Duration::from_hours(30 * 24);
/// How long an application without refresh tokens can still get a back-channel logout.
const LOGOUT_PERIOD: Duration = Duration::from_hours(7 * 24);
/// How long a refresh request may be repeated. Clients send several at once, or miss a response.
pub(super) const REFRESH_GRACE: Duration = Duration::from_secs(30);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Grant {
    pub id: GrantId,
    pub client_id: String,
    pub session: SessionHandle,
    pub session_started_at: Timestamp,
    /// The account's `sign_in_epoch`. A change that ends all other sessions advances it, and so also ends the grants of
    /// its own session: somebody may have obtained them with a stolen cookie.
    pub epoch: u64,
    pub authentication: Authentication,
    pub scopes: Scopes,
    pub nonce: Option<String>,
    /// Identifies the request, if it had to wait for a sign-in, step-up or enrolment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pending_id: Option<PendingId>,
    pub code: Code,
    /// `None` until the code is redeemed.
    pub last_exchange: Option<Exchange>,
    /// The newest access token and its predecessor, which requests in flight may still carry.
    pub access_tokens: Vec<AccessToken>,
    pub refresh_token: Option<Hash>,
    pub expires_at: Timestamp,
}

/// An authorization code and what it is bound to. It is kept after its redemption, to recognise a replay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Code {
    pub hash: Hash,
    pub redirect_uri: Hash,
    pub challenge: Option<Hash>,
    pub expires_at: Timestamp,
}

/// The exchange of a code or a refresh token for new tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Exchange {
    pub presented: Hash,
    /// With the presented token, this gives the new ones.
    #[serde(with = "serde_bytes")]
    pub salt: [u8; 16],
    pub at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct AccessToken {
    pub hash: Hash,
    pub scopes: Scopes,
    pub expires_at: Timestamp,
}

impl Grant {
    /// Returns how long a grant lasts after its authorization.
    pub fn lifetime(application: &Application, scopes: &Scopes) -> Duration {
        if scopes.contains(&Scope::OfflineAccess) {
            OFFLINE_LIFETIME
        } else if application.settings.backchannel_logout_uri.is_some() {
            LOGOUT_PERIOD
        } else {
            CODE_LIFETIME + TOKEN_LIFETIME
        }
    }

    /// Returns the `sid` claim. It includes the epoch, so that neither an ID token nor a logout token from before a
    /// revocation can end a newer sign-in.
    pub fn sid(&self) -> String {
        format!("{}.{}", self.session, self.epoch)
    }

    /// Returns the session that a `sid` claim names, unless the account's epoch has advanced since.
    pub fn session_of(sid: &str, user: &User) -> Option<SessionHandle> {
        let (handle, epoch) = sid.split_once('.')?;
        handle.parse().ok().filter(|_| epoch.parse().ok() == user.sign_in_epoch())
    }

    pub const fn is_redeemed(&self) -> bool {
        self.last_exchange.is_some()
    }

    /// Ends all tokens. The grant stays, so that the application still gets its back-channel logout.
    pub fn revoke_tokens(&mut self) {
        self.access_tokens.clear();
        self.refresh_token = None;
    }

    /// Returns when the grant is forgotten.
    pub const fn ends_at(&self) -> Timestamp {
        if self.is_redeemed() { self.expires_at } else { self.code.expires_at }
    }

    /// Returns whether the account still lists the grant's session, in the same epoch, and with the level and factors
    /// that proved the grant. A timeout leaves the session listed.
    pub fn has_session(&self, user: &User) -> bool {
        let has_proof = |factor| user.proofs(self.session).iter().any(|proof| proof.factor == factor);
        user.session_origin(self.session).is_some_and(|origin| origin.at == self.session_started_at)
            && user.sign_in_epoch() == Some(self.epoch)
            && assurance::level(user, self.session) >= self.authentication.level
            && self.authentication.factors.iter().copied().all(has_proof)
    }

    /// Returns whether the grant still gives access: it has its session, and the application still admits the account.
    pub fn is_valid(&self, user: &User, application: &Application, settings: &Settings, now: Timestamp) -> bool {
        let requirement = &application.settings.requirement;
        let level = requirement.level.max(if settings.require_second_factor { 2 } else { 1 });
        let requirement = Requirement { level, max_age: None, ..requirement.clone() };
        now < self.ends_at()
            && self.has_session(user)
            && check_account(&requirement, user, self.authentication.level, &[], now).is_ok()
    }
}
