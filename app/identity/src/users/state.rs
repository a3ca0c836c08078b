//! In-memory session and user state, with pure helper functions.

use postern_core::assurance;
use postern_core::engine::{InternalError, Result};

pub use postern_core::factor::email_code::address_of;
use postern_core::factor::email_code::{KIND, State};
use postern_core::factor::{Unreadable, recovery_codes, security_key};
use postern_core::model::{
    Account, DeviceHandle, EmailAddress, FactorId, FactorKind, FactorRecord, FactorStrength, Refusal, Session,
    SessionContext, SessionEntry, SessionHandle, SessionOrigin, Timestamp, User,
};
use postern_core::rules::level::Level;
use postern_core::rules::session_timeouts::SessionTimeouts;

/// Snapshot of the current session and its user record.
#[derive(Debug)]
pub struct SessionState {
    pub session: Session,
    /// When the snapshot was taken.
    pub now: Timestamp,
    pub level: Level,
    /// Whether the user must enrol a second factor first, due to portal policy or account recovery.
    pub must_enrol: bool,
    pub timeouts: SessionTimeouts,
    pub user: User,
}

impl SessionState {
    /// Returns enrolled factors and this session's unexpired pending enrolments, oldest first.
    pub fn factors(&self) -> impl Iterator<Item = &FactorRecord> {
        self.user
            .factors
            .iter()
            .filter(|factor| !factor.has_expired(self.now) && factor.is_visible_to(self.session.handle))
    }

    /// Confirmed factors, oldest first.
    pub fn enrolled(&self) -> impl Iterator<Item = &FactorRecord> {
        self.factors().filter(|factor| factor.confirmed_at.is_some())
    }

    /// Returns the first enrolled or pending factor of this kind.
    pub fn factor_by_kind(&self, kind: &FactorKind) -> Option<&FactorRecord> {
        self.factors().find(|factor| factor.kind == *kind)
    }

    /// Returns the name of the usable or suspended factor whose id is given as text.
    ///
    /// # Errors
    /// Fails with [`Refusal::NotEnrolled`] if `id` is malformed or the user has no such factor.
    pub fn factor_name(&self, id: &str) -> Result<String, Refusal> {
        let factor = id.parse().ok().and_then(|id| self.user.any_factor(id));
        factor.map(|factor| factor.name.clone()).ok_or(Refusal::NotEnrolled)
    }

    /// The confirmed email address.
    ///
    /// # Errors
    /// Fails if the stored state of the factor is unreadable.
    pub fn address(&self) -> Result<Option<EmailAddress>, InternalError> {
        Ok(address_of(&self.user)?)
    }

    /// Returns the account's email address.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if nobody is signed in. Also fails if the stored address is unreadable.
    pub fn account_address(&self) -> Result<EmailAddress> {
        Ok(self.account().and(self.address()?).ok_or(Refusal::NoSession)?)
    }

    pub const fn user(&self) -> &User {
        &self.user
    }

    /// The account that the session is signed in to.
    pub const fn account(&self) -> Option<&Account> {
        self.user.account.as_ref()
    }

    /// Returns the factors suspended through a "This wasn't me" link.
    pub fn suspended(&self) -> impl Iterator<Item = &FactorRecord> {
        self.user.suspended()
    }

    /// Returns whether sign-in requires a second factor. Stays `true` if all are suspended.
    pub fn has_second_factor(&self) -> bool {
        assurance::requires_second_factor(&self.user)
    }

    /// Returns the `(remaining, total)` recovery code counts, or `None` if none were generated.
    ///
    /// # Errors
    /// Fails if the stored state of the factor is unreadable.
    pub fn recovery_codes_left(&self) -> Result<Option<(usize, usize)>, InternalError> {
        let record = self.factor_by_kind(&recovery_codes::KIND);
        let set = record.map(|record| recovery_codes::State::read(&record.state)).transpose()?;
        Ok(set.map(|set| (set.remaining(), set.entries.len())))
    }

    /// When this session last verified a factor.
    pub fn verified_at(&self, factor: FactorId) -> Option<Timestamp> {
        let proofs = self.user.proofs(self.session.handle).iter();
        proofs.filter(|proof| proof.factor == factor).map(|proof| proof.at).max()
    }

    /// Returns the fingerprint of a security key, if this session has registered or verified it. People read a
    /// fingerprint to an operator, so they must never see that of a key which somebody else has added.
    pub fn fingerprint(&self, key: &FactorRecord) -> Option<String> {
        self.verified_at(key.id).and_then(|_| security_key::fingerprint(key))
    }

    /// Returns whether this is the only second factor that the session has verified.
    pub fn relies_only_on(&self, factor: FactorId) -> bool {
        let mut second_factors =
            self.user.proofs(self.session.handle).iter().filter(|proof| proof.strength > FactorStrength::Mail);
        second_factors.all(|proof| proof.factor == factor) && self.verified_at(factor).is_some()
    }

    /// Returns the browser of a signed-in session.
    pub fn device(&self) -> Option<DeviceHandle> {
        self.user.session_origin(self.session.handle).map(|origin| origin.device)
    }

    /// Returns the account's live sessions, most recently used first.
    pub fn sessions(&self) -> Vec<(&SessionEntry, &SessionOrigin)> {
        let entries = self.user.sessions.iter().filter_map(|session| Some((session, session.origin.as_ref()?)));
        let mut listed: Vec<_> = entries.filter(|(_, origin)| self.timeouts.is_live(origin, self.now)).collect();
        listed.sort_by_key(|(_, origin)| std::cmp::Reverse(origin.seen_at));
        listed
    }
}

/// Fails with [`Refusal::NoSession`] if the session has ended, has moved to a new id or belongs to another user.
pub fn check_session(
    context: &SessionContext,
    user: Option<&User>,
    timeouts: SessionTimeouts,
    now: Timestamp,
) -> Result<(), Refusal> {
    context.session.check_live(now)?;
    let has_ended = |user: &User| {
        let handle = context.session.handle;
        let is_authenticated =
            || assurance::level(user, handle) > Level::NONE || assurance::is_recovering(user, handle, now);
        let has_timed_out = |origin: &SessionOrigin| !timeouts.is_live(origin, now) || !is_authenticated();
        user.has_ended(now) || is_superseded(context, user) || user.session_origin(handle).is_some_and(has_timed_out)
    };
    match user {
        None if !context.is_signed_in() => Ok(()),
        Some(user) if user.has_session(&context.session) && !has_ended(user) => Ok(()),
        _ => Err(Refusal::NoSession),
    }
}

/// Returns whether another request has given the session more privileges since this request's session id was issued.
pub(super) fn is_superseded(context: &SessionContext, user: &User) -> bool {
    user.session_origin(context.session.handle).is_some_and(|origin| context.generation() < origin.generation)
}

/// The privileges of a session. An increase rotates the session id, which prevents session fixation.
#[derive(Clone, Copy)]
pub struct Privileges {
    pub level: Level,
    fresh_strength: Option<FactorStrength>,
    /// Every proof of an account counts, because roles and access rules ask for the age of particular ones.
    last_proof_at: Option<Timestamp>,
}

impl Privileges {
    pub fn for_session(user: &User, session: SessionHandle, now: Timestamp) -> Self {
        let is_account = user.account.is_some();
        Self {
            level: assurance::level(user, session),
            fresh_strength: assurance::fresh_strength(user, session, now).filter(|_| is_account),
            last_proof_at: user.last_proof_at(session).filter(|_| is_account),
        }
    }

    pub fn exceed(self, before: Self) -> bool {
        self.level > before.level
            || self.fresh_strength > before.fresh_strength
            || self.last_proof_at > before.last_proof_at
    }
}

/// Returns whether this is the user's email address, after normalisation.
///
/// # Errors
/// Fails if the user's stored address is unreadable.
pub fn has_address(user: &User, address: &EmailAddress) -> Result<bool, Unreadable> {
    Ok(address_of(user)?.is_some_and(|current| current.normalized() == address.normalized()))
}

/// Builds the email factor for a verified address.
pub fn address_factor(address: &EmailAddress, id: FactorId, now: Timestamp) -> FactorRecord {
    FactorRecord {
        last_used_at: Some(now),
        ..FactorRecord::confirmed(id, KIND, address.to_string(), State { address: address.clone() }.write(), now)
    }
}

/// Sets the user's email address and returns the email factor's ID. If the address differs, the factor is replaced
/// under `new_id`, and sessions that verified the old address are revoked, except `current_session`.
///
/// # Errors
/// Fails if the user's stored address is unreadable.
pub fn set_address(
    user: &mut User,
    address: &EmailAddress,
    current_session: Option<SessionHandle>,
    new_id: FactorId,
    now: Timestamp,
) -> Result<FactorId, Unreadable> {
    if has_address(user, address)?
        && let Some(record) = user.find_by_kind_mut(&KIND)
    {
        record.last_used_at = Some(now);
        return Ok(record.id);
    }
    add_address_to_history(user)?;
    if let Some(previous) = user.find_by_kind(&KIND).map(|record| record.id) {
        user.remove(previous, current_session);
    }
    user.factors.insert(0, address_factor(address, new_id, now));
    Ok(new_id)
}

/// Remembers the current address of an account, which is about to be replaced. That of an invited account was never
/// shown to be its person's.
pub(super) fn add_address_to_history(user: &mut User) -> Result<(), Unreadable> {
    if let (Some(address), Some(account)) = (address_of(user)?, &mut user.account)
        && account.invitation.is_none()
    {
        account.add_to_address_history(address);
    }
    Ok(())
}

/// Returns the former email addresses that an account can still restore.
pub(super) fn former_addresses(user: &User, now: Timestamp) -> Result<Vec<EmailAddress>, Unreadable> {
    let entries = user.account.iter().flat_map(|account| account.former_addresses(now));
    entries.map(|former| Ok(State::read(&former.record.state)?.address)).collect()
}
