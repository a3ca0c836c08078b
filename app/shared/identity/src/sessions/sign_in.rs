//! Completes a sign-in by adding a session to the account's record. A sign-in is *pending* while the user has entered
//! the email code, but has not finished the remaining steps, such as a second factor.

use std::time::Duration;

use postern_core::engine::{InternalError, Result};
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::metrics;
use postern_core::model::{
    ActionCounts, BrowserId, DeviceHandle, EmailAddress, FactorLevel, FormerAddress, OpenedApplications, PendingSignIn,
    Proof, Refusal, Session, SessionContext, SessionEntry, SessionKind, SessionOrigin, Stay, Timestamp, User, UserId,
};
use postern_core::rules::{SESSION_LIFETIME, limits};

use super::devices::SignInDevice;
use super::service::SessionService;
use crate::accounts::{FoundAccount, has_address};

/// The URL path of recovery links. It is also the name under which the session keeps the link's token until the email
/// code is verified.
pub const RECOVER: &str = "/recover";

/// Parameters for creating a signed-in session.
pub struct NewAccountSession {
    /// What the account's record will say about the session.
    pub entry: SessionEntry,
    /// The value that the account's `sign_in_epoch` counter had when the email code was verified. Revoking the
    /// account's pending sign-ins changes the counter, and this session can then no longer be opened.
    pub epoch: u64,
    /// The browser that signs in.
    pub device: SignInDevice,
    /// Whether this is a passkey-only sign-in.
    pub by_passkey: bool,
    /// Whether a passkey is offered after this sign-in.
    pub offers_passkey: bool,
    /// The former email address to restore on sign-in.
    pub restored_address: Option<FormerAddress>,
}

impl NewAccountSession {
    /// Returns a session for a sign-in by email code, with or without a second factor.
    pub const fn new(entry: SessionEntry, epoch: u64, device: SignInDevice) -> Self {
        Self { entry, epoch, device, by_passkey: false, offers_passkey: false, restored_address: None }
    }

    /// Returns whether the session may still be opened. This is false if the sign-in has been revoked, if its device
    /// has been signed out, or if one of the factors used for the sign-in has been removed.
    pub fn is_valid(&self, user: &User) -> bool {
        let epoch = user.sign_in_epoch();
        let restored = self.restored_address.as_ref().map(|former| former.record.id);
        let has_factor = |proof: &Proof| user.factor(proof.factor).is_some() || Some(proof.factor) == restored;
        epoch == Some(self.epoch) && !user.is_signed_out(self.device.handle) && self.entry.proofs.iter().all(has_factor)
    }
}

/// The session and the cookies that a browser gets when it has signed in.
#[derive(Clone, Debug)]
pub struct CompletedSignIn {
    /// The browser's new session, to be stored under a new id.
    pub session: Session,
    /// IDs for the device cookie, with this account's ID first.
    pub devices: Vec<BrowserId>,
    /// The entries for the accounts cookie, with this sign-in first.
    pub accounts: Vec<(UserId, DeviceHandle)>,
    /// The address that the user entered, for the browser to remember. `None` after a sign-in with a passkey.
    pub address: Option<EmailAddress>,
    /// Whether the sign-in created the account.
    pub is_new: bool,
    /// Whether to offer a passkey before the user continues.
    pub offers_passkey: bool,
}

impl SessionService {
    /// Returns a copy of `context` whose session lasts for the next step of a sign-in, which takes up to `needed`. The
    /// caller must save the session.
    ///
    /// A visitor's session is never simply extended, because the factors that the visitor has tried out would then live
    /// longer too. If the session would end too soon, it is restarted without those factors, which the sign-in would
    /// delete anyway. The restarted session keeps its handle, so its rate limits and notes still apply.
    pub fn with_time_to_sign_in(&self, context: &SessionContext, needed: Duration) -> SessionContext {
        let now = self.backend.now();
        if context.is_signed_in() || now + needed <= context.session.expires_at {
            return context.clone();
        }
        let session = Session {
            user: self.backend.entropy.id(),
            started_at: now,
            expires_at: now + SESSION_LIFETIME,
            ..context.session.clone()
        };
        SessionContext { session, ..context.clone() }
    }

    /// Returns this session's pending sign-in, and the account that it is for. Returns `None` if there is no pending
    /// sign-in, if it has expired or been revoked, or if the account's email address has changed since.
    ///
    /// # Errors
    /// Fails if the account is unreadable.
    pub async fn pending_sign_in<'v>(
        &self,
        context: &'v SessionContext,
        now: Timestamp,
    ) -> Result<Option<(&'v PendingSignIn, User)>, InternalError> {
        let found = self.pending_sign_in_or_recovery(context, now).await?;
        Ok(found.filter(|(pending, user)| user.sign_in_epoch() == Some(pending.epoch)))
    }

    /// Like [`Self::pending_sign_in`], but also returns a revoked sign-in if the account has a recovery link. A revoked
    /// sign-in may only be completed with that link. Without this exception, an intruder could block the owner's
    /// recovery by revoking all sign-ins again and again.
    ///
    /// # Errors
    /// Fails if the account's address is unreadable.
    pub async fn pending_sign_in_or_recovery<'v>(
        &self,
        context: &'v SessionContext,
        now: Timestamp,
    ) -> Result<Option<(&'v PendingSignIn, User)>, InternalError> {
        let pending = context.session.pending.as_ref().filter(|pending| now < pending.expires_at);
        let Some(pending) = pending else { return Ok(None) };
        let Some((user, _)) = self.repository.load(pending.user, now).await? else { return Ok(None) };
        let epoch = user.sign_in_epoch();
        let owns_address = match pending.restores {
            Some(_) => restored_address(pending, &user, now).is_some(),
            None => has_address(&user, &pending.address)?,
        };
        let has_link = user.account.as_ref().is_some_and(|account| account.recovery_link.is_some());
        let is_valid = (epoch == Some(pending.epoch) || has_link) && owns_address && !user.has_ended(now);
        Ok(is_valid.then_some((pending, user)))
    }

    /// Returns the account targeted by the pending sign-in, and the current time.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSignIn`] if no valid sign-in is pending.
    pub async fn account_of_pending_sign_in(&self, context: &SessionContext) -> Result<(User, Timestamp)> {
        let now = self.backend.now();
        let (_, user) = self.pending_sign_in(context, now).await?.ok_or(Refusal::NoSignIn)?;
        Ok((user, now))
    }

    /// Returns a copy of `context` that is signed in to the given account, and that stays signed in if `context` asks
    /// for that.
    pub fn account_context(&self, context: &SessionContext, user: UserId, now: Timestamp) -> SessionContext {
        let timeouts = self.backend.settings.session_timeouts;
        let stay = timeouts.stay.filter(|_| context.session.stays);
        let session = Session {
            handle: context.session.handle,
            user,
            kind: SessionKind::Account,
            started_at: now,
            expires_at: now + stay.unwrap_or(timeouts.max_lifetime),
            stays: stay.is_some(),
            pending: None,
            // Increase the generation, so that session ids and gate cookies from before this sign-in stay invalid. The
            // session keeps its handle, and may have been signed in to the same account earlier.
            generation: context.generation() + 1,
        };
        SessionContext { session, ..context.clone() }
    }

    /// Prepares a sign-in with a passkey alone. Returns the [`SessionContext`] that the browser will have once it is
    /// signed in, and the session to add to the account if the passkey is accepted.
    pub async fn prepare_passkey_session(
        &self,
        context: &SessionContext,
        found: &FoundAccount,
        now: Timestamp,
    ) -> Result<(SessionContext, NewAccountSession), InternalError> {
        let signed_in_context = self.account_context(context, found.id, now);
        let device = self.new_device(found.id, &found.user, &context.browser).await?;
        let entry = SessionEntry {
            handle: signed_in_context.session.handle,
            proofs: Vec::new(),
            origin: Some(session_origin(&signed_in_context, device.handle)),
        };
        let epoch = found.user.sign_in_epoch().unwrap_or_default();
        let new_session = NewAccountSession::new(entry, epoch, device);
        Ok((signed_in_context, NewAccountSession { by_passkey: true, ..new_session }))
    }

    /// Adds a session to an account's record and remembers its browser. Returns whether the browser is new to the
    /// account, in which case the caller must notify the owner of the sign-in.
    ///
    /// # Errors
    /// Fails if the account is disabled or still only invited.
    pub fn open(
        &self,
        user: &mut User,
        signed_in_context: &SessionContext,
        new_session: &NewAccountSession,
        now: Timestamp,
    ) -> Result<bool> {
        if user.is_disabled_or_ended(now) {
            return Err(Refusal::AccountDisabled.into());
        }
        if user.is_invited() {
            return Err(Refusal::InvitationExpired.into());
        }
        if let Some(proof) = new_session.entry.proofs.iter().find(|proof| proof.level == FactorLevel::Mail)
            && let Some(email) = user.find_by_kind_mut(&EMAIL)
        {
            email.last_used_at = email.last_used_at.max(Some(proof.at));
        }

        let timeouts = self.backend.settings.session_timeouts;
        let device = new_session.device;
        // Drop the device's earlier session. Each device has only one session, so that a thief with a copy of its
        // cookies cannot hide behind the owner's entry in the list of devices.
        let is_kept = |origin: &SessionOrigin| timeouts.is_live(origin, now) && origin.device != device.handle;
        user.sessions.retain(|session| session.origin.as_ref().is_some_and(is_kept));
        user.add_session(new_session.entry.clone());
        let surplus = user.sessions.len().saturating_sub(limits::MAX_SESSIONS);
        user.sessions.sort_by_key(|session| session.origin.as_ref().map(|origin| origin.seen_at));
        user.sessions.drain(..surplus);

        let Some(account) = &mut user.account else { return Ok(false) };
        account.last_sign_in = now;
        account.was_offered_passkey |= new_session.offers_passkey;
        Ok(account.renew_browser(&signed_in_context.browser.devices, device.id))
    }

    /// Finishes a sign-in: deletes the visitor record that the session had before, and returns the new session with the
    /// contents of the browser's cookies.
    pub async fn complete_sign_in(
        &self,
        context: &SessionContext,
        signed_in_context: &SessionContext,
        device: SignInDevice,
        now: Timestamp,
    ) -> CompletedSignIn {
        if context.session.user != signed_in_context.session.user && !context.is_signed_in() {
            // Most anonymous users have no record, in which case there is nothing else to purge.
            let visitor = context.session.user;
            let purged = match self.repository.remove_visitor(visitor, now).await {
                Ok(true) => self.purge_visitor(visitor).await,
                Ok(false) => Ok(()),
                Err(error) => Err(error),
            };
            metrics::best_effort("visitor cleanup", purged);
        }

        let others = signed_in_context.browser.devices.iter().filter(|other| !other.has_same_account(&device.id));
        let devices = std::iter::once(device.id).chain(others.copied()).collect();
        let current = (signed_in_context.session.user, device.handle);
        // This future is boxed because it contains a whole account update, which makes it large.
        let trimmed = Box::pin(self.trim_earlier_sign_ins(signed_in_context, current)).await;
        // If trimming the list has failed, keep every entry in the accounts cookie. The next sign-in tries again.
        let earlier = metrics::best_effort("earlier sign-ins", trimmed);
        let earlier = earlier.unwrap_or_else(|| signed_in_context.browser.accounts.clone());

        CompletedSignIn {
            session: signed_in_context.session.clone(),
            devices,
            accounts: std::iter::once(current).chain(earlier.into_iter().filter(|other| *other != current)).collect(),
            address: None,
            is_new: false,
            offers_passkey: false,
        }
    }
}

/// If a pending sign-in undoes a change of address, returns the former address that the account will get back.
pub fn restored_address(pending: &PendingSignIn, user: &User, now: Timestamp) -> Option<FormerAddress> {
    user.account.as_ref()?.former_address(pending.restores?, now).cloned()
}

/// Returns the start time, browser and network of a session, for the account's record.
pub fn session_origin(signed_in_context: &SessionContext, device: DeviceHandle) -> SessionOrigin {
    let session = &signed_in_context.session;
    let at = session.started_at;
    let browser = signed_in_context.browser.name.clone();
    let network = signed_in_context.network.to_string();
    SessionOrigin {
        at,
        seen_at: at,
        browser,
        network,
        stay: session.stays.then_some(Stay { until: session.expires_at, lapsed_at: None }),
        is_recovery: false,
        recovery_issuer: None,
        opened: OpenedApplications::default(),
        device,
        generation: session.generation,
        id: signed_in_context.rotation.next_id(),
        first_generation: session.generation,
        actions: ActionCounts::default(),
    }
}
