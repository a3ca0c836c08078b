//! Identifies the account that splits a secret, makes a request, or responds to one.

use postern_core::engine::{InternalError, Result};
use postern_core::model::{BrowserId, EmailAddress, SessionHandle, Timestamp};
use postern_core::rules::Availability;
use postern_identity::Backend;
use postern_identity::accounts::tables;
use postern_identity::audit::{Actor, ActorKind};
use postern_identity::sessions::SessionState;
use postern_web::session::Creator;
use serde::{Deserialize, Serialize};

/// An account that takes part in a quorum. The other custodians see its email address instead of its name, because a
/// name is easy to fake.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Participant {
    /// The account as the audit log records it.
    pub(crate) actor: Actor,
    /// The account's email address, or `None` if the address is not verified.
    pub address: Option<EmailAddress>,
    sign_in_epoch: Option<u64>,
    /// The browser session in which the account takes part. `None` if that is unknown.
    pub(crate) session: Option<SessionHandle>,
}

/// What has become of a requester's sign-in since they made their request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    SignedIn,
    /// The browser session has ended or timed out. The same account can continue from another one.
    SignedOut,
    /// The account has expired, or was deleted, disabled or signed out everywhere.
    Revoked,
}

impl Participant {
    /// Returns the signed-in account, or `None` for an anonymous visitor. If `availability` limits the quorum to
    /// accounts, an anonymous visitor gets an error instead.
    pub(crate) async fn identify(creator: &Creator, availability: Availability) -> Result<Option<Self>> {
        let participant = Self::signed_in(creator).await?;
        availability.check(participant.is_some())?;
        Ok(participant)
    }

    /// Returns the signed-in account, or `None` for an anonymous visitor.
    pub(crate) async fn signed_in(creator: &Creator) -> Result<Option<Self>> {
        creator.signed_in().await?.as_deref().map(Self::new).transpose()
    }

    /// Creates a `Participant` for the account that is signed in to this browser session.
    ///
    /// # Errors
    ///
    /// Fails if the account's stored email address cannot be decoded.
    pub fn new(state: &SessionState) -> Result<Self> {
        let actor = Actor::account(ActorKind::Session, state.session.user, state.user());
        let address = state.address()?.filter(|_| state.user().has_proved_address());
        Ok(Self { actor, address, sign_in_epoch: state.user().sign_in_epoch(), session: Some(state.session.handle) })
    }

    pub(crate) async fn access(&self, backend: &Backend, now: Timestamp) -> Result<Access, InternalError> {
        let Some(id) = self.actor.id else { return Ok(Access::Revoked) };
        let found = backend.get(&tables::user(id)).await?;
        let is_live = |origin| backend.settings.session_timeouts.is_live(origin, now);
        Ok(match found.as_ref().filter(|user| !user.has_ended(now) && user.sign_in_epoch() == self.sign_in_epoch) {
            None => Access::Revoked,
            Some(user) if self.session.is_some_and(|handle| !user.session_origin(handle).is_some_and(is_live)) => {
                Access::SignedOut
            }
            Some(_) => Access::SignedIn,
        })
    }
}

/// Whoever approves, declines or views a request. Either field is enough to recognise them later.
#[derive(Clone, Copy, Debug, Default)]
pub struct Respondent<'a> {
    /// The signed-in account, which the request's page and the audit log will show.
    pub account: Option<&'a Participant>,
    /// The random value of a cookie that only this person's browser has.
    pub browser: Option<BrowserId>,
}

impl<'a> From<Option<&'a Participant>> for Respondent<'a> {
    fn from(account: Option<&'a Participant>) -> Self {
        Self { account, browser: None }
    }
}
