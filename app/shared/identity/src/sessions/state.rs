//! What a session knows about its user.

use postern_core::assurance;
use postern_core::engine::{InternalError, Result};
use postern_core::factor::email_code::address_of;
use postern_core::factor::{passkey, recovery_codes};
use postern_core::model::{
    Account, DeviceHandle, EmailAddress, FactorId, FactorKind, FactorRecord, Refusal, Session, Timestamp, User,
};
use postern_core::rules::SessionTimeouts;
use postern_core::rules::level::Level;

/// Snapshot of the current session and its user record.
#[derive(Debug)]
pub struct SessionState {
    /// What the session's own record says.
    pub session: Session,
    /// When the snapshot was taken.
    pub now: Timestamp,
    /// The level that the session has reached.
    pub level: Level,
    /// Whether the user must add a second factor before doing anything else, because the portal requires one or the
    /// account is being recovered.
    pub must_enrol: bool,
    /// The configured idle timeout and maximum lifetime.
    pub timeouts: SessionTimeouts,
    /// The visitor or account, as it was when the snapshot was taken.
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

    /// Returns whether this session began to enrol a factor of this kind, and did not finish in time. The next change
    /// to the user's record removes the expired enrolment, and this then returns `false`.
    pub fn has_expired_enrolment(&self, kind: &FactorKind) -> bool {
        let mut own = self.user.factors.iter().filter(|factor| factor.is_visible_to(self.session.handle));
        own.any(|factor| factor.kind == *kind && factor.has_expired(self.now))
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

    /// Returns the record in the snapshot, without reading the store.
    pub const fn user(&self) -> &User {
        &self.user
    }

    /// The account that the session is signed in to.
    pub const fn account(&self) -> Option<&Account> {
        self.user.account.as_ref()
    }

    /// Like [`Self::account`], but refuses visitors. Use it for actions that need an account.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if nobody is signed in.
    pub fn require_account(&self) -> Result<&Account, Refusal> {
        self.account().ok_or(Refusal::NoSession)
    }

    /// Returns the factors suspended through a "This wasn't me" link.
    pub fn suspended(&self) -> impl Iterator<Item = &FactorRecord> {
        self.user.suspended()
    }

    /// Returns whether signing in requires a second factor. This stays `true` even if all second factors are suspended.
    pub fn has_second_factor(&self) -> bool {
        assurance::requires_second_factor(&self.user)
    }

    /// Returns the number of unused recovery codes, or `None` if none were generated.
    ///
    /// # Errors
    /// Fails if the stored state of the factor is unreadable.
    pub fn recovery_codes_left(&self) -> Result<Option<usize>, InternalError> {
        let record = self.factor_by_kind(&recovery_codes::KIND);
        let set = record.map(|record| recovery_codes::State::read(&record.state)).transpose()?;
        Ok(set.map(|set| set.remaining()))
    }

    /// Returns whether the account has recovery codes that its owner may never have seen.
    pub fn has_unsaved_recovery_codes(&self) -> bool {
        let record = self.factor_by_kind(&recovery_codes::KIND);
        record.is_some_and(|record| recovery_codes::State::read(&record.state).is_ok_and(|set| set.is_unsaved))
    }

    /// When this session last verified a factor.
    pub fn verified_at(&self, factor: FactorId) -> Option<Timestamp> {
        let proofs = self.user.proofs(self.session.handle).iter();
        proofs.filter(|proof| proof.factor == factor).map(|proof| proof.at).max()
    }

    /// Returns a passkey's approval code, but only if this session has registered or verified that passkey. Owners read
    /// the code to an admin to get a passkey approved, so they must never be shown the code of a passkey that a thief
    /// has added.
    pub fn approval_code(&self, key: &FactorRecord) -> Option<String> {
        self.verified_at(key.id).and_then(|_| passkey::approval_code(key))
    }

    /// Returns when the session ends unless it is used again.
    pub fn expires_at(&self) -> Timestamp {
        let origin = self.user.session_origin(self.session.handle);
        let expiry = self.timeouts.expiry(&self.session, origin.map_or(self.now, |origin| origin.seen_at));
        self.user.ends_at().map_or(expiry, |end_date| end_date.min(expiry))
    }

    /// Checks that the session is [not merely remembered](assurance::check_not_remembered).
    ///
    /// # Errors
    /// [`Refusal::StepUp`] if it is.
    pub fn check_not_remembered(&self) -> Result<(), Refusal> {
        assurance::check_not_remembered(&self.user, self.session.handle)
    }

    /// Returns whether a credential that the session issued at `issued_at` has outlived its ordinary period.
    pub fn has_lapsed(&self, issued_at: Timestamp) -> bool {
        let origin = self.user.session_origin(self.session.handle);
        origin.is_some_and(|origin| self.timeouts.has_lapsed(origin, issued_at, self.now))
    }

    /// Returns the device handle of a signed-in session's browser, or `None` for a visitor.
    pub fn device(&self) -> Option<DeviceHandle> {
        self.user.session_origin(self.session.handle).map(|origin| origin.device)
    }
}
