//! Creation, validation and revocation of the sessions listed in a [`User`] record.

use std::time::Duration;

use postern_core::assurance::level;
use postern_core::engine::{InternalError, Result, Transaction, UseCaseError};
use postern_core::factor::email_code::{self, KIND as EMAIL};
use postern_core::metrics;
use postern_core::model::{
    ActionCounts, DeviceHandle, DeviceId, EmailAddress, EventKind, FactorStrength, FormerAddress, Network,
    OpenedApplications, PendingSignIn, Proof, Refusal, Session, SessionContext, SessionEntry, SessionHandle,
    SessionKind, SessionOrigin, Timestamp, TrustedBrowser, User, UserId,
};
use postern_core::port::{Count, Expect, Window, WriteOutcome};
use postern_core::rules::level::Level;
use postern_core::rules::limits;
use strum::IntoEnumIterator as _;

use super::activity::{AuthEvent, log};
use super::devices::SignInDevice;
use super::edit::UserEdit;
use super::effects::Effects;
use super::repository::FoundAccount;
use super::service::Users;
use super::state::{SessionState, has_address, is_superseded};
use super::tables;
use crate::audit::{Action, Actor, ActorKind, AuditEvent, AuditedApplication};
use crate::email::{AccountChange, DemoOutbox};

/// Per-network rate limit on new sessions.
const SESSION_RATE_LIMIT: Window = Window::new(120, Duration::from_mins(1)).deferred();

/// How many more sessions the browsers of one account get in a network that is over its limit.
const KNOWN_BROWSER_RATE_LIMIT: Window = Window::new(20, Duration::from_mins(1)).deferred();

/// The path of recovery links. Also names the session note that holds the token until the email code is verified.
pub const RECOVER: &str = "/recover";

/// Parameters for creating a signed-in session.
pub struct NewAccountSession {
    pub entry: SessionEntry,
    /// The account's `sign_in_epoch` when the email code was verified. If it has changed, the session is not opened.
    pub epoch: u64,
    pub device: SignInDevice,
    /// Whether this is a passkey-only sign-in.
    pub by_passkey: bool,
    /// Whether to trust this browser, so that later sign-ins skip the second factor.
    pub trusts_browser: bool,
    /// Whether a passkey is offered after this sign-in.
    pub offers_passkey: bool,
    /// The former email address to restore on sign-in.
    pub restored_address: Option<FormerAddress>,
}

impl NewAccountSession {
    /// Returns a session for a sign-in by email code, with or without a second factor.
    pub const fn new(entry: SessionEntry, epoch: u64, device: SignInDevice) -> Self {
        Self {
            entry,
            epoch,
            device,
            by_passkey: false,
            trusts_browser: false,
            offers_passkey: false,
            restored_address: None,
        }
    }

    /// Returns `false` if the sign-in was revoked, its device signed out, or a factor it verified removed.
    pub fn is_valid(&self, user: &User) -> bool {
        let epoch = user.sign_in_epoch();
        let restored = self.restored_address.as_ref().map(|former| former.record.id);
        let has_factor = |proof: &Proof| user.factor(proof.factor).is_some() || Some(proof.factor) == restored;
        epoch == Some(self.epoch) && !user.is_signed_out(self.device.handle) && self.entry.proofs.iter().all(has_factor)
    }
}

/// A completed sign-in.
#[derive(Clone, Debug)]
pub struct SignedIn {
    /// The browser's new session, to be stored under a new id.
    pub session: Session,
    /// IDs for the device cookie, with this account's ID first.
    pub devices: Vec<DeviceId>,
    /// The entries for the accounts cookie, with this sign-in first.
    pub accounts: Vec<(UserId, DeviceHandle)>,
    /// The address that the user entered, for the browser to remember. `None` after a sign-in with a passkey.
    pub address: Option<EmailAddress>,
    /// Whether the sign-in created the account.
    pub is_new: bool,
    /// Whether to offer a passkey before the user continues.
    pub offers_passkey: bool,
}

/// An access to an application, for the audit log.
#[derive(Clone, Copy)]
pub struct ApplicationAccess<'a> {
    pub application: &'a AuditedApplication,
    pub by: ActorKind,
    pub level: Level,
    pub network: Network,
}

impl Users {
    /// Audits the first access to an application. `remember` adds it to the account's record and returns whether it is
    /// new. Later accesses call the store only once a day, to record that the application is still in use.
    ///
    /// # Errors
    /// Fails if the account cannot be updated in a shared store. With the embedded store, the request goes on.
    pub async fn record_access(
        &self,
        state: &mut SessionState,
        access: ApplicationAccess<'_>,
        remember: impl Fn(&mut User) -> bool,
    ) -> Result<(), InternalError> {
        let now = state.now;
        let record_if_stale = |user: &mut User| {
            let account = user.account.as_mut().zip(access.application.id.as_deref());
            account.is_some_and(|(account, id)| account.last_accesses.record_if_stale(id, now))
        };
        if !remember(&mut state.user) && !record_if_stale(&mut state.user) {
            return Ok(());
        }

        let id = state.session.user;
        let write = async {
            let mut tx = self.backend.begin();
            while let Some(mut edit) = self.edit(&mut tx, id).await? {
                if remember(&mut edit.user) {
                    let actor = Actor::account(access.by, id, &edit.user);
                    let event = self.recorders.audit.event(Action::ApplicationOpened, actor, Some(access.network));
                    edit.effects.audit.push(AuditEvent {
                        level: Some(access.level.number()),
                        ..event.about(id, &edit.user).application(access.application.clone())
                    });
                } else if !record_if_stale(&mut edit.user) {
                    break;
                }

                self.save_without_refusal(&mut tx, edit).await?;
                if tx.commit().await?.is_done() {
                    break;
                }
            }
            Ok(())
        };
        self.backend.check_last_use_write(Box::pin(write).await)
    }

    /// Like [`Self::save`], for a change that cannot be refused: it touches no unique key and is no limited action.
    ///
    /// # Errors
    /// Returns the internal errors of [`Self::save`].
    pub async fn save_without_refusal(
        &self,
        tx: &mut Transaction<'_>,
        edit: UserEdit<'_>,
    ) -> Result<(), InternalError> {
        match self.save(tx, edit).await {
            Err(UseCaseError::InternalError(error)) => Err(error),
            Ok(()) | Err(UseCaseError::Refused(_)) => Ok(()),
        }
    }

    /// Creates an anonymous session. `devices` are the ids in the browser's device cookie.
    ///
    /// # Errors
    /// [`Refusal::TooManySessions`] if the network is over its rate limit, and a browser that has signed in before is
    /// over that of its account too.
    pub async fn begin_session(&self, network: Network, devices: &[DeviceId]) -> Result<Session> {
        let now = self.backend.now();
        let mut count = self.backend.count_by_network(network, "beginnings", &SESSION_RATE_LIMIT, now).await?;

        if let Count::Over(_) = count
            && let Some(account) = devices.iter().find_map(|device| self.account_hash_of(*device))
        {
            let key = tables::known_browser_sessions(&self.backend.lookup, account, network);
            count = self.backend.store.count(&key, &KNOWN_BROWSER_RATE_LIMIT, now).await?;
        }

        match count {
            Count::Within(_) => Ok(self.visitor_session(now)),
            Count::Over(until) => Err(Refusal::TooManySessions { until }.into()),
        }
    }

    /// Returns when a network that is over its limit may begin the next session.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn new_sessions_limited_until(&self, network: Network) -> Result<Option<Timestamp>, InternalError> {
        self.backend.network_limited_until(network, "beginnings", &SESSION_RATE_LIMIT, self.backend.now()).await
    }

    /// Returns an anonymous session that no rate limit has counted.
    pub fn visitor_session(&self, now: Timestamp) -> Session {
        let entropy = &*self.backend.entropy;
        let handle = entropy.id();
        let user = entropy.id();
        let kind = SessionKind::Visitor;
        let ends_at = now + limits::VISITOR_SESSION_LIFETIME;
        Session { handle, user, kind, started_at: now, expires_at: ends_at, pending: None, generation: 0 }
    }

    /// Returns `context` with a session that outlasts an email code and a second factor. The caller must save it.
    ///
    /// A visitor's session is never extended, because its factors would be too. If it ends too soon, it begins again
    /// without them, which the sign-in would delete anyway. It keeps its handle, and so its rate limits and notes.
    pub fn with_time_to_sign_in(&self, context: &SessionContext) -> SessionContext {
        let now = self.backend.now();
        let needed_until = now + limits::EMAIL_CODE_LIFETIME + limits::PENDING_SIGN_IN_LIFETIME;
        if context.is_signed_in() || needed_until <= context.session.expires_at {
            return context.clone();
        }
        let session = Session {
            user: self.backend.entropy.id(),
            started_at: now,
            expires_at: now + limits::VISITOR_SESSION_LIFETIME,
            ..context.session.clone()
        };
        SessionContext { session, ..context.clone() }
    }

    /// Loads the current session and user state.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn load_session_state(&self, context: &SessionContext) -> Result<SessionState> {
        let now = self.backend.now();
        let user = self.load(context, now).await?.map(|(user, _)| user).unwrap_or_default();
        Ok(self.session_state(context, user, now))
    }

    /// Like [`Self::load_session_state`], but uses an already loaded record.
    fn session_state(&self, context: &SessionContext, user: User, now: Timestamp) -> SessionState {
        let level = level(&user, context.session.handle);
        let must_enrol = user.account.is_some() && (level == Level::NONE || self.lacks_second_factor(&user));
        SessionState {
            session: context.session.clone(),
            now,
            level,
            must_enrol,
            timeouts: self.backend.settings.session_timeouts,
            user,
        }
    }

    /// Ends the session at the user's request. An anonymous user's data is deleted too.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn end_session(&self, context: &SessionContext) -> Result<()> {
        if context.is_signed_in() {
            self.sign_out(context).await?;
        } else {
            let now = self.backend.now();
            self.purge_visitor(context.session.user).await?;
            self.purge_sessions(&[context.session.handle], now).await;
        }
        metrics::count_session_end(context.session.kind);
        Ok(())
    }

    async fn purge_visitor(&self, id: UserId) -> Result<(), InternalError> {
        let mut tx = self.backend.begin();
        self.purge(&mut tx, id);
        tx.commit_once().await
    }

    /// Calls [`Self::purge_sessions`] once the transaction has ended the sessions.
    pub(super) fn purge_sessions_after(&self, tx: &mut Transaction<'_>, handles: Vec<SessionHandle>) {
        let users = self.clone();
        let now = tx.now;
        tx.after_commit(async move { users.purge_sessions(&handles, now).await });
    }

    /// Deletes what ended sessions have left, which would otherwise expire. Failures are only logged.
    async fn purge_sessions(&self, handles: &[SessionHandle], now: Timestamp) {
        for handle in handles {
            metrics::best_effort("session cleanup", self.purge_session(*handle, now).await);
        }
    }

    /// Deletes the session's email codes, attempt counters, attack log and demo outbox. Its email rate limit is left to
    /// expire.
    async fn purge_session(&self, handle: SessionHandle, now: Timestamp) -> Result<(), InternalError> {
        let mut tx = Transaction::new(&self.backend.records, now);
        for purpose in email_code::Purpose::iter() {
            tx.delete(&tables::email_code(handle, purpose));
            tx.reset_attempts(tables::email_code_attempts(handle, purpose));
        }
        tx.delete(&tables::attack_log::<()>(handle));
        tx.clear_log(DemoOutbox::key(handle));
        tx.commit_once().await
    }

    /// Validates a signed-in session and updates its last-seen time, at most once a minute. Returns `None` for
    /// anonymous sessions.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn touch_session(&self, context: &SessionContext) -> Result<Option<SessionState>> {
        self.touch_session_as_of(context, context.generation()).await
    }

    /// Like [`Self::touch_session`], for a credential that was issued in this generation of the session.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended, or has [revoked](SessionOrigin::first_generation) the credential.
    pub async fn touch_session_as_of(&self, context: &SessionContext, generation: u32) -> Result<Option<SessionState>> {
        if !context.is_signed_in() {
            return Ok(None);
        }
        let now = self.backend.now();
        let (mut user, revision) = self.load(context, now).await?.ok_or(Refusal::NoSession)?;
        if user.session_origin(context.session.handle).is_some_and(|origin| generation < origin.first_generation) {
            return Err(Refusal::NoSession.into());
        }

        let mut sessions = user.sessions.iter_mut().filter(|session| session.handle == context.session.handle);
        if let Some(origin) = sessions.next().and_then(|session| session.origin.as_mut())
            && origin.seen_at + limits::LAST_SEEN_PRECISION <= now
        {
            origin.seen_at = now;
            origin.network = context.network.to_string();
            // If this write fails or is lost, a later request updates the time. The session can only end sooner.
            let id = context.session.user;
            let mut tx = Transaction::new(&self.backend.records, now);
            tx.defer();
            tx.expect(&tables::user(id), Expect::Revision(revision));
            Box::pin(self.save_without_refusal(&mut tx, self.edit_of(id, user.clone(), now))).await?;
            let written = tx.commit().await.map(WriteOutcome::ignore_conflict);
            self.backend.check_last_use_write(written)?;
        }
        Ok(Some(self.session_state(context, user, now)))
    }

    /// Returns whether a verification within the last `period` has invalidated this request's session id.
    ///
    /// # Errors
    /// Fails if the store is unavailable or the user's record is unreadable.
    pub async fn was_just_superseded(&self, context: &SessionContext, period: Duration) -> Result<bool, InternalError> {
        let now = self.backend.now();
        let user = self.repository.load_or_default(context.session.user, now).await?;
        let is_recent = user.last_proof_at(context.session.handle).is_some_and(|at| now < at + period);
        Ok(is_recent && is_superseded(context, &user))
    }

    /// Returns the account targeted by the pending sign-in, and the current time.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSignIn`] if no valid sign-in is pending. Also fails if the store is unavailable.
    pub async fn account_of_pending_sign_in(&self, context: &SessionContext) -> Result<(User, Timestamp)> {
        let now = self.backend.now();
        let (_, user) = self.pending_sign_in(context, now).await?.ok_or(Refusal::NoSignIn)?;
        Ok((user, now))
    }

    /// Returns a copy of `context` that is signed in to the given account.
    pub fn account_context(&self, context: &SessionContext, user: UserId, now: Timestamp) -> SessionContext {
        let session = Session {
            handle: context.session.handle,
            user,
            kind: SessionKind::Account,
            started_at: now,
            expires_at: now + self.backend.settings.session_timeouts.max_lifetime,
            pending: None,
            // The handle stays, and the session may have been signed in to this account before.
            generation: context.generation() + 1,
        };
        SessionContext { session, ..context.clone() }
    }

    /// Prepares the session for a passkey sign-in. Also returns the post-sign-in [`SessionContext`].
    ///
    /// # Errors
    /// Fails if the store is unavailable.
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

    /// Returns the pending sign-in and its account, or `None` if it expired, was revoked or the email address changed.
    ///
    /// # Errors
    /// Fails if the store is unavailable or the account is unreadable.
    pub async fn pending_sign_in<'v>(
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
        let is_valid = epoch == Some(pending.epoch) && owns_address && !user.has_ended(now);
        Ok(is_valid.then_some((pending, user)))
    }

    /// Adds a session to an account's record and remembers its browser. Notifies the owner if the browser is new.
    ///
    /// # Errors
    /// Fails if the account is disabled or still only invited, or the notification cannot be prepared.
    pub fn open_session(
        &self,
        user: &mut User,
        signed_in_context: &SessionContext,
        new_session: &NewAccountSession,
        effects: &mut Effects<'_>,
    ) -> Result<()> {
        if user.is_disabled_or_ended(effects.now) {
            return Err(Refusal::AccountDisabled.into());
        }
        if user.is_invited() {
            return Err(Refusal::InvitationExpired.into());
        }
        if let Some(proof) = new_session.entry.proofs.iter().find(|proof| proof.strength == FactorStrength::Mail)
            && let Some(email) = user.find_by_kind_mut(&EMAIL)
        {
            email.last_used_at = email.last_used_at.max(Some(proof.at));
        }

        let now = effects.now;
        let timeouts = self.backend.settings.session_timeouts;
        let device = new_session.device;
        // A device has one session, so that somebody with a copy of its cookies cannot hide in the owner's entry.
        let is_kept = |origin: &SessionOrigin| timeouts.is_live(origin, now) && origin.device != device.handle;
        user.sessions.retain(|session| session.origin.as_ref().is_some_and(is_kept));
        user.add_session(new_session.entry.clone());
        let surplus = user.sessions.len().saturating_sub(limits::MAX_SESSIONS);
        user.sessions.sort_by_key(|session| session.origin.as_ref().map(|origin| origin.seen_at));
        user.sessions.drain(..surplus);

        let Some(account) = &mut user.account else { return Ok(()) };
        account.last_sign_in = now;
        account.was_offered_passkey |= new_session.offers_passkey;
        account.trusted_browsers.renew(&signed_in_context.browser.devices, device.id, device.handle, now);
        if let Some(ttl) = self.backend.settings.trust_browser_for.filter(|_| new_session.trusts_browser) {
            account.trusted_browsers.add(TrustedBrowser {
                session: new_session.entry.handle,
                device: device.id,
                handle: Some(device.handle),
                browser: signed_in_context.browser.name.clone(),
                since: now,
                last_used: now,
                expires_at: now + ttl,
            });
        }

        let is_new = account.renew_device(&signed_in_context.browser.devices, device.id);
        if is_new {
            effects.notify(user, signed_in_context, &AccountChange::SignedIn)?;
        }
        Ok(())
    }

    /// Deletes the pre-sign-in anonymous record, and returns the new session and device cookie IDs.
    pub async fn complete_sign_in(
        &self,
        context: &SessionContext,
        signed_in_context: &SessionContext,
        device: SignInDevice,
        now: Timestamp,
    ) -> SignedIn {
        if context.session.user != signed_in_context.session.user && !context.is_signed_in() {
            // Most anonymous users have no record, in which case there is nothing else to purge.
            let visitor = context.session.user;
            let purged = match self.backend.store.remove(&tables::user(visitor), now).await {
                Ok(true) => self.purge_visitor(visitor).await,
                Ok(false) => Ok(()),
                Err(error) => Err(error.into()),
            };
            metrics::best_effort("visitor cleanup", purged);
        }

        let others = signed_in_context.browser.devices.iter().filter(|other| !other.has_same_account(&device.id));
        let devices = std::iter::once(device.id).chain(others.copied()).collect();
        let current = (signed_in_context.session.user, device.handle);
        // Boxed, because it contains a whole account update.
        let trimmed = Box::pin(self.trim_earlier_sign_ins(signed_in_context)).await;
        // After a failure the cookie keeps every entry, and the next sign-in trims it.
        let earlier = metrics::best_effort("earlier sign-ins", trimmed);
        let earlier = earlier.unwrap_or_else(|| signed_in_context.browser.accounts.clone());

        SignedIn {
            session: signed_in_context.session.clone(),
            devices,
            accounts: std::iter::once(current).chain(earlier.into_iter().filter(|other| *other != current)).collect(),
            address: None,
            is_new: false,
            offers_passkey: false,
        }
    }

    /// Ends this session and the grants of its browser. The caller deletes the session's own record.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn sign_out(&self, context: &SessionContext) -> Result<()> {
        self.leave(context, true).await
    }

    /// Ends this session so that another account can sign in. Applications stay signed in.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if the session has already ended. Also fails if the store is unavailable.
    pub async fn switch_account(&self, context: &SessionContext) -> Result<()> {
        self.leave(context, false).await?;
        metrics::count_session_end(context.session.kind);
        Ok(())
    }

    async fn leave(&self, context: &SessionContext, ends_grants: bool) -> Result<()> {
        let now = self.backend.now();
        let handle = context.session.handle;
        self.update(context, |user, effects| {
            match user.session_origin(handle).map(|origin| origin.device) {
                Some(device) if ends_grants => user.sign_out_device(device),
                _ => user.sessions.retain(|session| session.handle != handle),
            }
            Ok(effects.log(user, context, &EMAIL, EventKind::SignedOut)?)
        })
        .await?;
        self.purge_sessions(&[context.session.handle], now).await;
        log(context, &EMAIL, AuthEvent::SignedOut);
        Ok(())
    }

    pub fn trusted_browsers<'h>(&self, user: &'h User, now: Timestamp) -> Vec<&'h TrustedBrowser> {
        let Some((account, ttl)) = user.account.as_ref().zip(self.backend.settings.trust_browser_for) else {
            return Vec::new();
        };
        account.trusted_browsers.live(ttl, now).collect()
    }
}

/// Returns the former email address that a pending sign-in restores.
pub fn restored_address(pending: &PendingSignIn, user: &User, now: Timestamp) -> Option<FormerAddress> {
    user.account.as_ref()?.former_address(pending.restores?, now).cloned()
}

/// Returns the start time, browser and network of a session, for the account's record.
pub fn session_origin(signed_in_context: &SessionContext, device: DeviceHandle) -> SessionOrigin {
    let at = signed_in_context.session.started_at;
    let browser = signed_in_context.browser.name.clone();
    let network = signed_in_context.network.to_string();
    SessionOrigin {
        at,
        seen_at: at,
        browser,
        network,
        is_remembered: false,
        is_recovery: false,
        recovery_issuer: None,
        opened: OpenedApplications::default(),
        device,
        generation: signed_in_context.session.generation,
        first_generation: signed_in_context.session.generation,
        actions: ActionCounts::default(),
    }
}
