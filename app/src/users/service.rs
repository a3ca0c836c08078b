//! Authorises and applies updates to [`User`] records by compare-and-set, retrying on conflict.

use std::sync::Arc;
use std::time::Duration;

use super::activity::{ActivityLog, AuthEvent, log};
use super::directory::Directory;
use super::index::{AccountIndex, UniqueKey, credentials, removed_credentials};
use super::indexer::Indexer;
use super::invitations::Invitations;
use super::keys::{self, deletions_key};
use super::links::Links;
use super::notifier::Notifier;
use super::repository::UserRepository;
use super::state::{Privileges, SessionState, address_of, check_session, former_addresses};
use super::transaction::{AfterCommit, Transaction};
use super::user_names::UserNames;
use crate::audit::{Action, Actor, ActorKind, AuditEvent, AuditLog};
use crate::backend::Backend;
use crate::email::{AccountChange, EmailQueue};
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{InternalError, Result, Update, UseCaseError};
use postern_core::factor::email_code::{self};
use postern_core::factor::{Factor, Factors, security_key};
use postern_core::metrics;
use postern_core::model::typed_text::display_name;
use postern_core::model::{
    Account, ActivityCategory, EmailAddress, EventKind, FactorId, FactorKind, FactorRecord, FactorState,
    FactorStrength, Language, Refusal, SessionContext, SessionHandle, Timestamp, User, UserId,
};
use postern_core::port::{Expect, Key, LogEntry, Revision, SideEffects};
use postern_core::rules::limits;

/// The request field reported when a factor name is invalid.
pub const FACTOR_NAME_FIELD: &str = "name";

/// The maximum length of a factor's name, in characters.
const MAX_NAME_CHARS: usize = 40;

/// The maximum length of a person's display name, in characters.
const MAX_DISPLAY_NAME_CHARS: usize = 64;

/// Retention and capacity of the account tombstone log, which stops a restore from reviving deleted accounts.
pub(crate) const TOMBSTONE_LOG_LIMITS: (Duration, usize) = (Duration::from_hours(400 * 24), 10_000);

/// Loads, authorises and updates user records ([`User`]) and verifies their factors.
/// Cheap to clone, because most routes have it in their state and axum clones that for every request.
#[derive(Clone)]
pub struct Users(Arc<UserServices>);

/// The parts of [`Users`].
pub struct UserServices {
    pub(crate) backend: Arc<Backend>,
    pub(crate) factors: Factors,
    pub(crate) repository: UserRepository,
    pub index: AccountIndex,
    pub(crate) user_names: UserNames,
    pub(crate) invitations: Invitations,
    pub directory: Directory,
    pub activity: ActivityLog,
    pub audit: AuditLog,
    pub indexer: Indexer,
    pub(crate) links: Links,
    pub(crate) notifier: Notifier,
}

impl std::ops::Deref for Users {
    type Target = UserServices;

    fn deref(&self) -> &UserServices {
        &self.0
    }
}

impl Users {
    pub(crate) fn new(backend: Arc<Backend>, factors: Factors, emails: EmailQueue) -> Self {
        let repository = UserRepository::new(Arc::clone(&backend));
        let index = AccountIndex::new(Arc::clone(&backend), repository.clone());
        let activity = ActivityLog::new(Arc::clone(&backend));
        let links = Links::new(Arc::clone(&backend));
        let notifier = Notifier::new(Arc::clone(&backend), emails, links.clone());
        let directory = Directory::new(Arc::clone(&backend), repository.clone());
        let audit = AuditLog::new(Arc::clone(&backend));
        Self(Arc::new(UserServices {
            user_names: UserNames::new(Arc::clone(&backend)),
            invitations: Invitations::new(Arc::clone(&backend)),
            indexer: Indexer::new(audit.clone(), directory.clone(), repository.clone()),
            backend,
            factors,
            repository,
            index,
            directory,
            activity,
            audit,
            links,
            notifier,
        }))
    }

    /// Adds the index entries that a restored store lacks, and rebuilds its directory. Does nothing once that is done.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn reindex_after_restore(&self) -> Result<()> {
        if self.backend.store.load(&Directory::incomplete_key(), self.backend.now()).await?.is_some() {
            self.index.repair().await?;
            self.directory.rebuild().await?;
        }
        Ok(())
    }

    /// Reserves an address and a user name for the new account `id`, and applies the invitation, if there is one. Fails
    /// with [`Refusal::SignUpClosed`] if neither the sign-up policy nor an invitation allows the account.
    pub(crate) async fn prepare_account(
        &self,
        id: UserId,
        address: &EmailAddress,
        language: Language,
        now: Timestamp,
    ) -> Result<Account> {
        let invitation = self.invitations.find_valid(address).await?;
        if invitation.is_none() && !self.backend.settings.sign_up.allows(address) {
            return Err(Refusal::SignUpClosed.into());
        }
        // A subaddress reaches the same mailbox.
        if invitation.is_none()
            && address.without_subaddress() != address.normalized()
            && let Ok(mailbox) = address.without_subaddress().parse()
            && self.index.is_disabled(&mailbox, now).await?
        {
            return Err(Refusal::AccountDisabled.into());
        }
        self.index.reserve(UniqueKey::Address(address), id, now).await?;
        let user_name = self.user_names.claim(id, address, invitation.as_ref()).await?;
        let mut account = Account::new(user_name, language, now);
        if let Some(invitation) = invitation {
            account.display_name = invitation.invitee.display_name;
            account.groups = invitation.invitee.groups;
        }
        Ok(account)
    }

    /// Applies `change` to the current user's record, retrying on write conflict. Expired enrolments are pruned first.
    pub(crate) async fn update<T>(
        &self,
        context: &SessionContext,
        mut change: impl FnMut(&mut User, &mut Transaction<'_>) -> Result<T>,
    ) -> Result<T> {
        let now = self.backend.now();
        context.session.check_live(now)?;
        let check_access = |stored: Option<User>| {
            check_session(context, stored.as_ref(), self.backend.settings.session_timeouts, now)?;
            Ok(stored.unwrap_or_default())
        };
        let session = &context.session;
        let mut new_generation = None;
        let change = |user: &mut User, tx: &mut Transaction<'_>| {
            let before = Privileges::for_session(user, session.handle, tx.now);
            let result = change(user, tx);
            let is_elevated = Privileges::for_session(user, session.handle, tx.now).exceed(before);
            new_generation = is_elevated.then(|| user.advance_generation(session.handle));
            result
        };
        let outcome = self.update_record(session.user, check_access, Some(session.expires_at), change).await?;
        if let Some(generation) = new_generation {
            context.elevation.record_generation(generation);
        }
        Ok(outcome)
    }

    /// Updates an account without requiring a session, e.g. for an operator. Fails with [`Refusal::NotEnrolled`] if the
    /// account does not exist.
    pub(crate) async fn update_account<T>(
        &self,
        id: UserId,
        change: impl FnMut(&mut User, &mut Transaction<'_>) -> Result<T>,
    ) -> Result<T> {
        self.update_account_with(id, change).await
    }

    /// Like [`Self::update_account`], for a feature with its own refusals.
    pub(crate) async fn update_account_with<T, R: From<Refusal>>(
        &self,
        id: UserId,
        change: impl FnMut(&mut User, &mut Transaction<'_>) -> Result<T, UseCaseError<R>>,
    ) -> Result<T, UseCaseError<R>> {
        let check_access =
            |stored: Option<User>| stored.filter(|user| user.account.is_some()).ok_or(Refusal::NotEnrolled);
        self.update_record(id, check_access, None, change).await
    }

    /// Runs the read-modify-write loop, then sends notifications. Anonymous users' records expire at `visitor_expiry`.
    async fn update_record<T, R: From<Refusal>>(
        &self,
        id: UserId,
        check_access: impl Fn(Option<User>) -> Result<User, Refusal>,
        visitor_expiry: Option<Timestamp>,
        mut change: impl FnMut(&mut User, &mut Transaction<'_>) -> Result<T, UseCaseError<R>>,
    ) -> Result<T, UseCaseError<R>> {
        let now = self.backend.now();
        let key = keys::user(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut user = check_access(update.load().await?)?;
            user.factors.retain(|factor| !factor.has_expired(now));
            let removed_before = removed_credentials(&user);
            let mut tx = self.transaction(now);
            let outcome = change(&mut user, &mut tx)?;
            let expires_at =
                if user.account.is_some() { self.repository.account_expiry(&user, now) } else { visitor_expiry };
            let (effects, after_commit) = tx.finish(id)?;
            if update.write(&user, expires_at, effects).await?.is_some() {
                self.after_commit(after_commit, now).await;
                self.index.update_tombstones(id, &removed_before, &removed_credentials(&user), now).await;
                return Ok(outcome);
            }
        }
    }

    pub(crate) fn transaction(&self, now: Timestamp) -> Transaction<'_> {
        Transaction::new(self, now)
    }

    pub(crate) async fn after_commit(&self, AfterCommit { notifications, audit }: AfterCommit, now: Timestamp) {
        self.audit.commit(audit);
        self.notifier.send(notifications, now).await;
    }

    /// Returns the audit event for something that a session does to its own account.
    pub(crate) fn session_event(&self, action: Action, user: &User, context: &SessionContext) -> AuditEvent {
        let id = context.session.user;
        let level = assurance::level(user, context.session.handle).number();
        let event = self.audit.event(action, Actor::account(ActorKind::Session, id, user), Some(context.network));
        AuditEvent { level: (level > 0).then_some(level), ..event.about(id, user) }
    }

    /// Returns the audit event for an entry of the activity log.
    pub(super) fn activity_event(
        &self,
        user: &User,
        context: &SessionContext,
        factor: &FactorKind,
        kind: EventKind,
    ) -> Result<AuditEvent, InternalError> {
        let mut event = self.session_event(kind.into(), user, context);
        // The activity log uses the email factor for events that concern no factor.
        if *factor != email_code::KIND || matches!(kind, EventKind::SignedIn | EventKind::Passed) {
            event.factor = Some(factor.clone());
        }
        if matches!(event.action, Action::AccountCreated | Action::AddressChanged | Action::AddressRestored) {
            event.address = address_of(user)?;
        }
        Ok(event)
    }

    /// Logs an event and notifies the owner, without modifying the account record.
    pub(crate) async fn record(
        &self,
        user: &User,
        context: &SessionContext,
        factor: &FactorKind,
        change: &AccountChange,
    ) -> Result<(), InternalError> {
        let now = self.backend.now();
        let logged = self.backend.store.append(self.activity.event(context, change.kind(), factor, now)?, now).await;
        self.notifier.send(self.notifier.prepare(user, context, change, now)?, now).await;
        if user.account.is_some() {
            let event = self.activity_event(user, context, factor, change.kind())?;
            self.audit.record(AuditEvent { detail: change.name().map(str::to_owned), ..event }).await?;
        }
        Ok(logged?)
    }

    /// Conditionally writes the current user's record. Returns `None` on conflict.
    pub(crate) async fn write(
        &self,
        context: &SessionContext,
        user: &User,
        expect: Expect,
        effects: SideEffects,
        now: Timestamp,
    ) -> Result<Option<Revision>, InternalError> {
        let key = keys::user(context.session.user);
        self.backend.records.write(&key, expect, user, self.expiry(context, user, now), effects, now).await
    }

    /// Returns the record's expiry: session end for anonymous users, the inactivity deadline for accounts.
    pub(super) fn expiry(&self, context: &SessionContext, user: &User, now: Timestamp) -> Option<Timestamp> {
        if user.account.is_some() {
            self.repository.account_expiry(user, now)
        } else {
            Some(context.session.expires_at)
        }
    }

    /// Starts an enrolment with the data from `state`, replacing any pending enrolment of this kind. Fails with
    /// [`Refusal::AlreadyEnrolled`] if `limit` factors of this kind are already enrolled.
    ///
    /// # Errors
    /// Also fails if step-up is required, or if suspended factors use up the limit.
    pub async fn begin_enrolment(
        &self,
        context: &SessionContext,
        kind: &FactorKind,
        limit: usize,
        name: &str,
        state: impl Fn(&User) -> Result<FactorState>,
    ) -> Result<FactorRecord> {
        let id: FactorId = self.backend.entropy.id();
        self.update(context, |user, tx| {
            self.authorize(AccountAction::AddFactor, context, user, tx.now)?;
            user.factors.retain(|factor| factor.kind != *kind || factor.confirmed_at.is_some());
            if user.factors.iter().filter(|factor| factor.kind == *kind).count() >= limit {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            if user.all_factors().filter(|factor| factor.kind == *kind).count() >= limit {
                return Err(Refusal::Suspended.into());
            }
            let mut record = FactorRecord::unconfirmed(id, kind.clone(), name.to_owned(), state(user)?, tx.now);
            record.provenance.started_by = Some(context.session.handle);
            user.factors.push(record.clone());
            Ok(record)
        })
        .await
    }

    /// Cancels this session's pending enrolment.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn abandon_enrolment(&self, context: &SessionContext, kind: &FactorKind) -> Result<()> {
        self.update(context, |user, _| {
            let is_pending_here =
                |factor: &FactorRecord| factor.confirmed_at.is_none() && factor.is_visible_to(context.session.handle);
            user.factors.retain(|factor| factor.kind != *kind || !is_pending_here(factor));
            Ok(())
        })
        .await
    }

    /// Returns whether users can rename factors of this kind.
    pub(crate) fn is_renamable(&self, kind: &FactorKind) -> bool {
        self.factors.get(kind).is_some_and(Factor::is_renamable)
    }

    /// Renames a factor and returns the normalised name.
    ///
    /// # Errors
    /// Fails if the factor is unknown or not renamable, the name is invalid, or step-up is required.
    pub async fn rename_factor(&self, context: &SessionContext, id: FactorId, name: &str) -> Result<String> {
        let name = checked_name(name)?;
        self.update(context, |user, tx| {
            self.authorize(AccountAction::Manage, context, user, tx.now)?;
            let factor = user.factors.iter_mut().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?;
            if !self.is_renamable(&factor.kind) {
                return Err(Refusal::FixedName.into());
            }
            factor.name.clone_from(&name);
            let kind = factor.kind.clone();
            tx.record(user, context, &kind, &AccountChange::FactorRenamed(name.clone()))?;
            Ok(name.clone())
        })
        .await
    }

    /// Removes a pending, active or suspended factor and revokes all other sessions that verified it.
    ///
    /// # Errors
    /// Fails if the factor is unknown, is the account's email address or last required second factor, or if step-up is
    /// required.
    pub async fn remove_factor(&self, context: &SessionContext, id: FactorId) -> Result<()> {
        let handle = context.session.handle;
        let mut address_to_unprotect = None;
        let removed = self.update(context, |user, tx| {
            let factor = user.any_factor(id).filter(|factor| factor.is_visible_to(handle));
            let FactorRecord { kind, name, confirmed_at, .. } = factor.ok_or(Refusal::NotEnrolled)?.clone();
            if kind == email_code::KIND && user.account.is_some() {
                // Accounts are looked up by email address, so it cannot be removed.
                return Err(Refusal::AddressOfAccount.into());
            }
            if confirmed_at.is_some() && user.account.is_some() {
                self.authorize(AccountAction::RemoveFactor(id), context, user, tx.now)?;
                assurance::remove_as_owner(user, id, handle)?;
                if self.lacks_second_factor(user) {
                    return Err(Refusal::SecondFactorNeeded.into());
                }
                address_to_unprotect = address_of(user)?.filter(|_| !assurance::requires_second_factor(user));
                tx.record(user, context, &kind, &AccountChange::FactorRemoved(name))?;
            } else {
                user.remove(id, Some(handle));
                tx.log(user, context, &kind, EventKind::Removed)?;
            }
            // The attempt counter is shared per factor kind, so reset it only when no such factor remains.
            tx.effects.reset = user.find_by_kind(&kind).is_none().then(|| keys::attempts(context.session.user, &kind));
            Ok(kind)
        });
        let kind = removed.await?;
        if let Some(address) = address_to_unprotect {
            metrics::best_effort(
                "address reservation",
                self.index.unprotect_address(&address, context.session.user).await,
            );
        }
        log(context, &kind, AuthEvent::Removed);
        Ok(())
    }

    /// Authorises an action and returns the assurance level that permits it. Where the walkthrough is open to them,
    /// anonymous users are always authorised, because their data expires within an hour.
    pub(crate) fn authorize(
        &self,
        action: AccountAction,
        context: &SessionContext,
        user: &User,
        now: Timestamp,
    ) -> Result<FactorStrength, Refusal> {
        if user.account.is_none() {
            return self.backend.settings.features.walkthrough.check(false).map(|()| FactorStrength::Mail);
        }
        if self.is_reserved_for_operators(action, user) {
            return Err(Refusal::OperatorOnly);
        }
        if action != AccountAction::AddFactor && self.lacks_second_factor(user) {
            return Err(Refusal::SecondFactorNeeded);
        }
        assurance::authorize(action, user, context.session.handle, now)
    }

    /// Returns whether the portal does not let the owner do this. A role must be revoked before its account is deleted.
    pub(crate) fn is_reserved_for_operators(&self, action: AccountAction, user: &User) -> bool {
        match action {
            AccountAction::ChangeAddress => !self.backend.settings.allow_address_change,
            AccountAction::Delete => !self.backend.settings.allow_deletion || user.role().is_some(),
            _ => false,
        }
    }

    /// Returns whether the portal requires a second factor and the account has none.
    pub(crate) fn lacks_second_factor(&self, user: &User) -> bool {
        self.backend.settings.require_second_factor && !assurance::requires_second_factor(user)
    }

    /// Checks that the session is authorised to add a factor.
    pub(crate) fn check_may_add(&self, context: &SessionContext, state: &SessionState) -> Result<()> {
        Ok(self.authorize(AccountAction::AddFactor, context, state.user(), state.now).map(drop)?)
    }

    /// Checks that the session is authorised for [`AccountAction::Manage`].
    pub(crate) fn check_may_manage(&self, context: &SessionContext, state: &SessionState) -> Result<()> {
        Ok(self.authorize(AccountAction::Manage, context, state.user(), state.now).map(drop)?)
    }

    /// Deletes a user's record, attempt counters and activity logs.
    pub(super) async fn purge(&self, user: UserId, now: Timestamp) -> Result<(), InternalError> {
        let key = keys::user(user);
        self.repository.account_cache.remove(&key);
        self.backend.store.delete(&key, Expect::Anything, now).await?;
        for kind in self.factors.kinds() {
            self.backend.store.reset_attempts(&keys::attempts(user, &kind)).await?;
        }
        for category in ActivityCategory::ALL {
            self.clear_log(keys::activity(user, category), now).await?;
        }
        Ok(())
    }

    /// Clears a log by appending an already expired entry, since the newest entry sets the log's TTL.
    pub(super) async fn clear_log(&self, log: Key, now: Timestamp) -> Result<(), InternalError> {
        let expired_entry = LogEntry { log, value: Vec::new(), capacity: 1, expires_at: Some(now) };
        Ok(self.backend.store.append(expired_entry, now).await?)
    }

    /// Loads the current user's record. Fails with [`Refusal::NoSession`] if the session is no longer valid.
    pub(crate) async fn load(&self, context: &SessionContext, now: Timestamp) -> Result<Option<(User, Revision)>> {
        let stored = self.repository.load(context.session.user, now).await?;
        check_session(context, stored.as_ref().map(|(user, _)| user), self.backend.settings.session_timeouts, now)?;
        Ok(stored)
    }

    /// Deletes the account record that `update` has loaded, atomically with its audit event. Returns `false` on a
    /// conflict.
    pub(crate) async fn delete_record(&self, update: &Update<'_>, event: AuditEvent) -> Result<bool, InternalError> {
        // A deletion cannot have side effects, so this writes an empty record that has already expired.
        let expired = event.at - limits::CLOCK_SKEW;
        self.audit.write(update, &User::default(), Some(expired), Some(event)).await
    }

    /// Writes a tombstone and cleans up dependent data. Call after deleting the account record.
    pub(crate) async fn purge_account(
        &self,
        id: UserId,
        user: &User,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let (ttl, max_entries) = TOMBSTONE_LOG_LIMITS;
        let value = id.to_string().into_bytes();
        self.backend
            .store
            .append(LogEntry { log: deletions_key(), value, capacity: max_entries, expires_at: Some(now + ttl) }, now)
            .await?;
        self.purge(id, now).await?;
        self.index.release(UniqueKey::Address(address), id, now).await?;
        for former in former_addresses(user, now)? {
            self.index.release(UniqueKey::Address(&former), id, now).await?;
        }
        self.index.update_tombstones(id, &[], &credentials(user)?, now).await;
        let handles: Vec<SessionHandle> = user.sessions.iter().map(|session| session.handle).collect();
        self.purge_sessions(&handles, now).await;
        Ok(())
    }
}

/// Validates and normalises a factor name: 1 to 40 visible characters on one line, without a key's fingerprint.
///
/// # Errors
/// [`Refusal::BadSetting`] if the name is invalid.
pub fn checked_name(name: &str) -> Result<String, Refusal> {
    checked_text(name, MAX_NAME_CHARS).ok_or_else(|| Refusal::BadSetting(FACTOR_NAME_FIELD.to_owned()))
}

/// Validates and normalises a person's name: up to 64 visible characters on one line. A blank name is `None`.
///
/// # Errors
/// [`Refusal::BadSetting`] if the name is invalid.
pub fn checked_display_name(name: &str) -> Result<Option<String>, Refusal> {
    let name = Some(name).filter(|name| !name.trim().is_empty());
    let invalid = || Refusal::BadSetting("display_name".to_owned());
    name.map(|name| checked_text(name, MAX_DISPLAY_NAME_CHARS).ok_or_else(invalid)).transpose()
}

/// A phisher could otherwise show the owner the fingerprint of his key, which she then reads to an operator.
fn checked_text(text: &str, max_chars: usize) -> Option<String> {
    display_name(text, max_chars).ok().filter(|text| !security_key::resembles_fingerprint(text))
}
