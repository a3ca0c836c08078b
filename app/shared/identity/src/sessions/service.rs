//! Begins, validates and ends sessions.

use std::sync::Arc;
use std::time::Duration;

use postern_core::assurance::level;
use postern_core::engine::{InternalError, Result, Transaction};
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::metrics;
use postern_core::model::{
    BrowserId, EventKind, Network, Refusal, Session, SessionContext, SessionHandle, SessionKind, SessionOrigin,
    Timestamp, User, UserId,
};
use postern_core::port::{Count, Expect, Revision, Window, WriteOutcome};
use postern_core::rules::level::Level;
use postern_core::rules::{SESSION_LIFETIME, limits};

use super::state::SessionState;
use super::tables::returning_browser_sessions;
use super::{browser_id, cleanup};
use crate::accounts::{
    AccountEditor, AccountPolicy, AuthEvent, SessionEnding, UserRepository, check_session, is_superseded, log, tables,
};
use crate::audit::AuditLog;
use crate::backend::Backend;

/// Per-network rate limit on new sessions.
const SESSION_RATE_LIMIT: Window = Window::new(120, Duration::from_mins(1)).deferred();

/// An extra allowance of new sessions for browsers that have signed in before. It applies when their network is over
/// its rate limit, and is counted per account. Strangers on the same network can therefore not lock an account's owner
/// out.
const RETURNING_BROWSER_RATE_LIMIT: Window = Window::new(20, Duration::from_mins(1)).deferred();

/// Begins, loads and ends the sessions of visitors and accounts.
pub struct SessionService {
    pub(crate) backend: Arc<Backend>,
    pub(crate) repository: UserRepository,
    pub(crate) editor: Arc<AccountEditor>,
    pub(crate) audit: AuditLog,
    pub(crate) policy: Arc<AccountPolicy>,
}

impl SessionService {
    /// Creates an anonymous session. `devices` are the ids in the browser's device cookie.
    ///
    /// # Errors
    /// Fails with [`Refusal::TooManySessions`] if the network is over its rate limit. A browser that has signed in
    /// before is refused only if it has also used up its account's extra allowance.
    pub async fn begin(&self, network: Network, devices: &[BrowserId]) -> Result<Session> {
        let now = self.backend.now();
        let lookup = &self.backend.lookup;

        let mut count = self.backend.count_by_network(network, "beginnings", &SESSION_RATE_LIMIT, now).await?;
        if let Count::Over(_) = count
            && let Some(account) = devices.iter().find_map(|device| browser_id::account_hash(lookup, *device))
        {
            let key = returning_browser_sessions(lookup, account, network);
            count = self.backend.count(&key, &RETURNING_BROWSER_RATE_LIMIT, now).await?;
        }
        count.or_refuse(|until| Refusal::TooManySessions { until })?;

        Ok(self.visitor_session(now))
    }

    /// Returns when a network that is over its limit may begin the next session.
    pub async fn new_sessions_limited_until(&self, network: Network) -> Result<Option<Timestamp>, InternalError> {
        self.backend.network_limited_until(network, "beginnings", &SESSION_RATE_LIMIT, self.backend.now()).await
    }

    /// Returns a new anonymous session, without counting it against any rate limit.
    pub fn visitor_session(&self, now: Timestamp) -> Session {
        let entropy = &*self.backend.entropy;
        let handle = entropy.id();
        let user = entropy.id();
        let kind = SessionKind::Visitor;
        let ends_at = now + SESSION_LIFETIME;
        Session { handle, user, kind, started_at: now, expires_at: ends_at, pending: None, generation: 0, stays: false }
    }

    /// Loads the current user's record.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if the session has ended. Also fails if the record is unreadable.
    pub async fn load_user(&self, context: &SessionContext, now: Timestamp) -> Result<Option<(User, Revision)>> {
        let timeouts = self.backend.settings.session_timeouts;
        let mut stored = self.repository.load(context.session.user, now).await?;
        check_session(context, stored.as_ref().map(|(user, _)| user), timeouts, now)?;
        if let Some((user, _)) = &mut stored {
            timeouts.remember(user, now);
            // Somebody who has missed the deadline for a second factor cannot sign in, so they cannot stay either.
            let has_lapsed = user.session_origin(context.session.handle).and_then(SessionOrigin::lapsed_at).is_some();
            if has_lapsed && self.policy.has_missed_enrolment(user, now) {
                return Err(Refusal::NoSession.into());
            }
        }
        Ok(stored)
    }

    /// Loads the current session and user state.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn load_state(&self, context: &SessionContext) -> Result<SessionState> {
        let now = self.backend.now();
        let user = self.load_user(context, now).await?.map_or_default(|(user, _)| user);
        Ok(self.session_state(context, user, now))
    }

    /// Like [`Self::load_state`], but uses an already loaded record.
    fn session_state(&self, context: &SessionContext, mut user: User, now: Timestamp) -> SessionState {
        if user.is_address_newer_than(context) {
            user.factors.retain(|factor| factor.kind != EMAIL);
        }

        let level = level(&user, context.session.handle);
        let must_enrol = user.account.is_some() && (level == Level::NONE || self.policy.lacks_second_factor(&user));
        SessionState {
            session: context.session.clone(),
            now,
            level,
            must_enrol,
            timeouts: self.backend.settings.session_timeouts,
            user,
        }
    }

    /// Validates a signed-in session and renews it, at most once a minute. Returns `None` for anonymous sessions.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn touch(&self, context: &SessionContext) -> Result<Option<SessionState>> {
        // The session cookie outlives every lapse, so it counts as issued after all of them.
        self.touch_as_of(context, context.generation(), context.session.expires_at).await
    }

    /// Like [`Self::touch`], but for a request that presents a credential derived from the session, such as a gate
    /// cookie.
    ///
    /// A session's *generation* is a counter that increases whenever the session gains privileges. Pass the generation
    /// that the session had when the credential was issued, and the time of issue. A credential that has
    /// [lapsed](SessionState::has_lapsed) does not renew the session.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended, or has revoked the credential.
    pub async fn touch_as_of(
        &self,
        context: &SessionContext,
        generation: u32,
        issued_at: Timestamp,
    ) -> Result<Option<SessionState>> {
        if !context.is_signed_in() {
            return Ok(None);
        }
        let now = self.backend.now();
        let (mut user, revision) = self.load_user(context, now).await?.ok_or(Refusal::NoSession)?;
        let timeouts = self.backend.settings.session_timeouts;
        if user.session_origin(context.session.handle).is_some_and(|origin| generation < origin.first_generation) {
            return Err(Refusal::NoSession.into());
        }

        if let Some(origin) = user.session_origin_mut(context.session.handle)
            && origin.seen_at + limits::LAST_SEEN_PRECISION <= now
            && !timeouts.has_lapsed(origin, issued_at, now)
        {
            // Renew the session's own record first, and only then update the time of last use in the account. In the
            // other order, a failure could leave the account listing a session whose record has already expired.
            if let Some(id) = origin.id.filter(|_| origin.stay.is_none()) {
                let expires_at = timeouts.expiry(&context.session, now);
                let renewed = self.backend.session_records.renew(id, expires_at).await;
                self.backend.check_last_use_write(renewed.map_err(InternalError::from))?;
            }

            origin.seen_at = now;
            origin.network = context.network.to_string();
            // This write does not wait for the disk, and ignores conflicts. If it is lost, a later request updates the
            // time, and at worst the session times out a little early.
            let id = context.session.user;

            let mut tx = Transaction::new(&self.backend.records, now);
            tx.defer();
            tx.expect(&tables::user(id), Expect::Revision(revision));
            Box::pin(self.editor.save_without_refusal(&mut tx, self.editor.edit_of(id, user.clone(), now))).await?;
            let written = tx.commit().await.map(WriteOutcome::ignore_conflict);
            self.backend.check_last_use_write(written)?;
        }

        Ok(Some(self.session_state(context, user, now)))
    }

    /// Returns whether this request's session id has only just become outdated. That is the case if another request
    /// verified a factor within the last `period`, and so gave the session a new id.
    ///
    /// # Errors
    /// Fails if the user's record is unreadable.
    pub async fn was_just_superseded(&self, context: &SessionContext, period: Duration) -> Result<bool, InternalError> {
        let now = self.backend.now();
        let user = self.repository.load_or_default(context.session.user, now).await?;
        let is_recent = user.last_proof_at(context.session.handle).is_some_and(|at| now < at + period);
        Ok(is_recent && is_superseded(context, &user))
    }

    /// Returns why a signed-in session is no longer valid, or `None` if no change to its account has ended it.
    ///
    /// # Errors
    /// Fails if the account is unreadable.
    pub async fn ending(&self, session: &Session) -> Result<Option<SessionEnding>, InternalError> {
        let now = self.backend.now();
        match self.repository.load(session.user, now).await? {
            None => Ok(Some(SessionEnding::Deleted)),
            Some((user, _)) if user.is_disabled_or_ended(now) => Ok(Some(SessionEnding::Disabled)),
            Some(_) => InternalError::skip_unreadable(self.backend.get(&tables::session_ending(session.handle)).await),
        }
    }

    /// Ends the session at the user's request, and with it the OpenID Connect grants of this browser. For a visitor,
    /// all their data is deleted too. The caller must delete the session's own record.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn end(&self, context: &SessionContext) -> Result<()> {
        if context.is_signed_in() {
            self.leave(context, true).await?;
        } else {
            let now = self.backend.now();
            self.purge_visitor(context.session.user).await?;
            cleanup::purge(&self.backend, &[context.session.handle], now).await;
        }
        metrics::count_session_end(context.session.kind);
        Ok(())
    }

    /// Ends this session so that another account can sign in. Applications stay signed in.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if the session has already ended.
    pub async fn switch_account(&self, context: &SessionContext) -> Result<()> {
        self.leave(context, false).await?;
        metrics::count_session_end(context.session.kind);
        Ok(())
    }

    async fn leave(&self, context: &SessionContext, ends_grants: bool) -> Result<()> {
        let now = self.backend.now();
        let handle = context.session.handle;
        self.editor
            .update(context, |user, effects| {
                match user.session_origin(handle).map(|origin| origin.device) {
                    Some(device) if ends_grants => user.sign_out_device(device),
                    _ => user.sessions.retain(|session| session.handle != handle),
                }
                Ok(effects.log(user, context, &EMAIL, EventKind::SignedOut)?)
            })
            .await?;
        cleanup::purge(&self.backend, &[context.session.handle], now).await;
        log(context, &EMAIL, AuthEvent::SignedOut);
        Ok(())
    }

    pub(super) async fn purge_visitor(&self, id: UserId) -> Result<(), InternalError> {
        let mut tx = self.backend.begin();
        self.editor.purge(&mut tx, id);
        tx.commit_once().await
    }

    /// Arranges for the records of the sessions in `handles` to be deleted once `tx`, the transaction that ends those
    /// sessions, has been committed.
    pub(crate) fn purge_after_commit(&self, tx: &mut Transaction<'_>, handles: Vec<SessionHandle>) {
        let backend = Arc::clone(&self.backend);
        let now = tx.now;
        tx.after_commit(async move { cleanup::purge(&backend, &handles, now).await });
    }
}
