//! Authorises and applies changes to a holder. Each is one compare-and-set, retried on conflict.

use std::sync::Arc;
use std::time::Duration;

use super::activity::{ActivityLog, AuthEvent, log};
use super::index::{AccountIndex, UniqueKey, credentials};
use super::keys::{self, deletions_key};
use super::links::Links;
use super::notifier::Notifier;
use super::repository::HolderRepository;
use super::state::{Privileges, VisitState, address_of, check_session, former_addresses};
use super::transaction::Transaction;
use crate::backend::Backend;
use crate::email::{AccountChange, EmailQueue};
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{InternalError, Result};
use postern_core::factor::email_code::{self};
use postern_core::factor::{Factor, Factors};
use postern_core::metrics;
use postern_core::model::typed_text::display_name;
use postern_core::model::{
    ActivityCategory, EmailAddress, EventKind, FactorId, FactorKind, FactorRecord, FactorState, Grade, Holder,
    HolderId, Refusal, SessionHandle, Timestamp, Visit,
};
use postern_core::port::{Expect, Key, LogEntry, Revision, SideEffects};

/// The name of the request member with a factor's name, as refusals give it.
pub const NAME_MEMBER: &str = "name";

/// The maximum length of a factor's name, in characters.
const MAX_NAME_CHARS: usize = 40;

/// Retention and capacity of the log of deleted accounts, which stops a restore from bringing them back.
pub(crate) const DELETIONS: (Duration, usize) = (Duration::from_hours(400 * 24), 10_000);

/// Loads, authorises, updates and verifies holders. Every feature that deals with accounts builds on it.
#[derive(Clone)]
pub struct Holders {
    pub(crate) backend: Arc<Backend>,
    pub(crate) factors: Factors,
    pub(crate) repository: HolderRepository,
    pub index: AccountIndex,
    pub activity: ActivityLog,
    pub(crate) links: Links,
    pub(crate) notifier: Notifier,
}

impl Holders {
    pub(crate) fn new(backend: Arc<Backend>, factors: Factors, emails: EmailQueue) -> Self {
        let repository = HolderRepository::new(Arc::clone(&backend));
        let index = AccountIndex::new(Arc::clone(&backend), repository.clone());
        let activity = ActivityLog::new(Arc::clone(&backend));
        let links = Links::new(Arc::clone(&backend));
        let notifier = Notifier::new(Arc::clone(&backend), emails, links.clone());
        Self { backend, factors, repository, index, activity, links, notifier }
    }

    /// Changes the holder of a visit. Calls `change` again if another request wrote the record in the meantime.
    /// `change` may refuse, and does not see enrolments that have expired.
    pub(crate) async fn update<T>(
        &self,
        visit: &Visit,
        mut change: impl FnMut(&mut Holder, &mut Transaction<'_>) -> Result<T>,
    ) -> Result<T> {
        let now = self.backend.now();
        visit.session.check_live(now)?;
        let admit = |stored: Option<Holder>| {
            check_session(visit, stored.as_ref(), now)?;
            Ok(stored.unwrap_or_default())
        };
        let (session, mut elevated) = (&visit.session, false);
        let change = |holder: &mut Holder, tx: &mut Transaction<'_>| {
            let before = Privileges::for_session(holder, session.handle, tx.now);
            let result = change(holder, tx);
            elevated = Privileges::for_session(holder, session.handle, tx.now).exceed(before);
            result
        };
        let outcome = self.update_record(session.holder, admit, Some(session.expires_at), change).await?;
        visit.elevation.record(elevated);
        Ok(outcome)
    }

    /// Changes an account for somebody who need not have a session of it, such as an operator. Refuses with
    /// [`Refusal::NotEnrolled`] if there is no account.
    pub(crate) async fn update_account<T>(
        &self,
        id: HolderId,
        change: impl FnMut(&mut Holder, &mut Transaction<'_>) -> Result<T>,
    ) -> Result<T> {
        let admit =
            |stored: Option<Holder>| stored.filter(|holder| holder.account.is_some()).ok_or(Refusal::NotEnrolled);
        self.update_record(id, admit, None, change).await
    }

    /// Loads a holder, changes and writes it, and notifies its owner. Starts again if another request wrote the record
    /// in the meantime. A holder without an account expires at `visitor_expiry`.
    async fn update_record<T>(
        &self,
        id: HolderId,
        admit: impl Fn(Option<Holder>) -> Result<Holder, Refusal>,
        visitor_expiry: Option<Timestamp>,
        mut change: impl FnMut(&mut Holder, &mut Transaction<'_>) -> Result<T>,
    ) -> Result<T> {
        let now = self.backend.now();
        let key = keys::holder(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut holder = admit(update.load().await?)?;
            holder.factors.retain(|factor| !factor.has_expired(now));
            let mut tx = self.transaction(now);
            let outcome = change(&mut holder, &mut tx)?;
            let expires_at =
                if holder.account.is_some() { self.repository.account_expiry(now) } else { visitor_expiry };
            if update.write(&holder, expires_at, tx.effects).await?.is_some() {
                self.notifier.send(tx.notifications, now).await;
                return Ok(outcome);
            }
        }
    }

    pub(crate) fn transaction(&self, now: Timestamp) -> Transaction<'_> {
        Transaction::new(&self.activity, &self.notifier, now)
    }

    /// Logs an event that does not change the holder's record, and notifies the owner of it.
    pub(crate) async fn record(
        &self,
        holder: &Holder,
        visit: &Visit,
        factor: &FactorKind,
        change: &AccountChange,
    ) -> Result<(), InternalError> {
        let now = self.backend.now();
        let logged = self.backend.store.append(self.activity.event(visit, change.kind(), factor, now)?, now).await;
        self.notifier.send(self.notifier.prepare(holder, visit, change, now)?, now).await;
        Ok(logged?)
    }

    /// Writes the holder of a visit if the record meets `expect`; `None` if it does not.
    pub(crate) async fn write(
        &self,
        visit: &Visit,
        holder: &Holder,
        expect: Expect,
        effects: SideEffects,
        now: Timestamp,
    ) -> Result<Option<Revision>, InternalError> {
        let key = keys::holder(visit.session.holder);
        self.backend.records.write(&key, expect, holder, self.expiry(visit, holder, now), effects, now).await
    }

    /// Returns when a holder expires: a visitor's with the visit, an account when nobody has used it for long enough.
    pub(super) fn expiry(&self, visit: &Visit, holder: &Holder, now: Timestamp) -> Option<Timestamp> {
        if holder.account.is_some() { self.repository.account_expiry(now) } else { Some(visit.session.expires_at) }
    }

    /// Begins an enrolment, which the first valid code confirms. `state` returns the data to store. Replaces an
    /// unconfirmed enrolment, and returns [`Refusal::AlreadyEnrolled`] if `limit` factors of this kind are confirmed.
    ///
    /// # Errors
    /// Also refuses a session that needs a step-up, and a kind whose limit is reached with suspended factors.
    pub async fn begin_enrolment(
        &self,
        visit: &Visit,
        kind: &FactorKind,
        limit: usize,
        name: &str,
        state: impl Fn(&Holder) -> Result<FactorState>,
    ) -> Result<FactorRecord> {
        let id: FactorId = self.backend.entropy.id();
        self.update(visit, |holder, tx| {
            self.authorize(AccountAction::AddFactor, visit, holder, tx.now)?;
            holder.factors.retain(|factor| factor.kind != *kind || factor.confirmed_at.is_some());
            if holder.factors.iter().filter(|factor| factor.kind == *kind).count() >= limit {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            if holder.all_factors().filter(|factor| factor.kind == *kind).count() >= limit {
                return Err(Refusal::Suspended.into());
            }
            let mut record = FactorRecord::unconfirmed(id, kind.clone(), name.to_owned(), state(holder)?, tx.now);
            record.provenance.started_by = Some(visit.session.handle);
            holder.factors.push(record.clone());
            Ok(record)
        })
        .await
    }

    /// Deletes this session's unconfirmed enrolment.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn abandon_enrolment(&self, visit: &Visit, kind: &FactorKind) -> Result<()> {
        self.update(visit, |holder, _| {
            let is_own =
                |factor: &FactorRecord| factor.confirmed_at.is_none() && factor.is_visible_to(visit.session.handle);
            holder.factors.retain(|factor| factor.kind != *kind || !is_own(factor));
            Ok(())
        })
        .await
    }

    /// Returns whether owners choose the names of factors of this kind.
    pub(crate) fn is_renamable(&self, kind: &FactorKind) -> bool {
        self.factors.get(kind).is_some_and(Factor::is_renamable)
    }

    /// Renames a factor and returns its name as it is stored. Refuses with [`Refusal::FixedName`] if owners do not
    /// choose the names of this kind: the email factor is named by its address, which API clients read, and recovery
    /// codes have no name.
    ///
    /// # Errors
    /// Also refuses an unknown factor, an invalid name and a session that needs a step-up.
    pub async fn rename_factor(&self, visit: &Visit, id: FactorId, name: &str) -> Result<String> {
        let name = checked_name(name)?;
        self.update(visit, |holder, tx| {
            self.authorize(AccountAction::Manage, visit, holder, tx.now)?;
            let factor = holder.factors.iter_mut().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?;
            if !self.is_renamable(&factor.kind) {
                return Err(Refusal::FixedName.into());
            }
            factor.name.clone_from(&name);
            let kind = factor.kind.clone();
            tx.record(holder, visit, &kind, &AccountChange::FactorRenamed(name.clone()))?;
            Ok(name.clone())
        })
        .await
    }

    /// Removes a factor (unconfirmed, usable or suspended) and its proofs. Ends all other sessions that verified it.
    ///
    /// # Errors
    /// Refuses an unknown factor, an account's address, the last required second factor and a session that needs a
    /// step-up.
    pub async fn remove_factor(&self, visit: &Visit, id: FactorId) -> Result<()> {
        let (handle, mut keys, mut unprotected) = (visit.session.handle, Vec::new(), None);
        let removed = self.update(visit, |holder, tx| {
            keys = credentials(holder)?;
            let factor = holder.any_factor(id).filter(|factor| factor.is_visible_to(handle));
            let FactorRecord { kind, name, confirmed_at, .. } = factor.ok_or(Refusal::NotEnrolled)?.clone();
            if kind == email_code::KIND && holder.account.is_some() {
                // The address is needed to find the account.
                return Err(Refusal::AddressOfAccount.into());
            }
            if confirmed_at.is_some() && holder.account.is_some() {
                self.authorize(AccountAction::RemoveFactor(id), visit, holder, tx.now)?;
                assurance::remove_as_owner(holder, id, handle)?;
                if self.lacks_second_factor(holder) {
                    return Err(Refusal::SecondFactorNeeded.into());
                }
                unprotected = address_of(holder)?.filter(|_| !assurance::requires_second_factor(holder));
                tx.notify(holder, visit, &AccountChange::FactorRemoved(name))?;
            } else {
                holder.remove(id, Some(handle));
            }
            tx.log(visit, &kind, EventKind::Removed)?;
            // Failed attempts are counted by kind, so they are reset with the last factor of the kind.
            tx.effects.reset =
                holder.find_by_kind(&kind).is_none().then(|| keys::attempts(visit.session.holder, &kind));
            Ok(kind)
        });
        let kind = removed.await?;
        if visit.is_signed_in() {
            self.index.release_keys(&keys, visit.session.holder, self.backend.now()).await;
        }
        if let Some(address) = unprotected {
            metrics::best_effort(
                "address reservation",
                self.index.unprotect_address(&address, visit.session.holder).await,
            );
        }
        log(visit, &kind, AuthEvent::Removed);
        Ok(())
    }

    /// Refuses an action that a session may not take now, or returns the grade that authorises it. Visitors may change
    /// everything, because their data is deleted within the hour.
    pub(crate) fn authorize(
        &self,
        action: AccountAction,
        visit: &Visit,
        holder: &Holder,
        now: Timestamp,
    ) -> Result<Grade, Refusal> {
        if holder.account.is_none() {
            return Ok(Grade::Mail);
        }
        if action != AccountAction::AddFactor && self.lacks_second_factor(holder) {
            return Err(Refusal::SecondFactorNeeded);
        }
        assurance::authorize(action, holder, visit.session.handle, now)
    }

    /// Returns whether the portal requires a second factor and the account has none.
    pub(crate) fn lacks_second_factor(&self, holder: &Holder) -> bool {
        self.backend.settings.require_second_factor && !assurance::requires_second_factor(holder)
    }

    /// Refuses unless this session may add a factor now.
    pub(crate) fn check_may_add(&self, visit: &Visit, state: &VisitState) -> Result<()> {
        Ok(self.authorize(AccountAction::AddFactor, visit, state.holder(), state.now).map(drop)?)
    }

    /// Refuses unless this session may take actions of the kind [`AccountAction::Manage`].
    pub(crate) fn check_may_manage(&self, visit: &Visit, state: &VisitState) -> Result<()> {
        Ok(self.authorize(AccountAction::Manage, visit, state.holder(), state.now).map(drop)?)
    }

    /// Deletes a holder with its attempt counts and its activity.
    pub(super) async fn purge(&self, holder: HolderId, now: Timestamp) -> Result<(), InternalError> {
        let key = keys::holder(holder);
        self.repository.account_cache.remove(&key);
        self.backend.store.delete(&key, Expect::Anything, now).await?;
        for kind in self.factors.kinds() {
            self.backend.store.reset_attempts(&keys::attempts(holder, &kind)).await?;
        }
        for part in ActivityCategory::ALL {
            self.clear_log(keys::activity(holder, part), now).await?;
        }
        Ok(())
    }

    /// Empties a log by appending an entry that has expired: the newest entry decides when the whole log expires.
    pub(super) async fn clear_log(&self, log: Key, now: Timestamp) -> Result<(), InternalError> {
        let expired_entry = LogEntry { log, value: Vec::new(), capacity: 1, expires_at: Some(now) };
        Ok(self.backend.store.append(expired_entry, now).await?)
    }

    /// Returns the record of a visit's holder. Refuses with [`Refusal::NoSession`] if the session has ended or does not
    /// belong to the holder.
    pub(crate) async fn load(&self, visit: &Visit, now: Timestamp) -> Result<Option<(Holder, Revision)>> {
        let stored = self.repository.load(visit.session.holder, now).await?;
        check_session(visit, stored.as_ref().map(|(holder, _)| holder), now)?;
        Ok(stored)
    }

    /// Deletes the other data of an account, after its record: without the record, that data has no effect.
    pub(crate) async fn purge_account(
        &self,
        id: HolderId,
        holder: &Holder,
        address: &EmailAddress,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let ((ttl, max_entries), value) = (DELETIONS, id.to_string().into_bytes());
        self.backend
            .store
            .append(LogEntry { log: deletions_key(), value, capacity: max_entries, expires_at: Some(now + ttl) }, now)
            .await?;
        self.purge(id, now).await?;
        self.index.release(UniqueKey::Address(address), id, now).await?;
        for former in former_addresses(holder, now)? {
            self.index.release(UniqueKey::Address(&former), id, now).await?;
        }
        self.index.release_keys(&credentials(holder)?, id, now).await;
        let handles: Vec<SessionHandle> = holder.sessions.iter().map(|session| session.handle).collect();
        self.purge_sessions(&handles, now).await;
        Ok(())
    }
}

/// Returns a factor's name as it is stored: 1 to 40 visible characters on one line.
///
/// # Errors
/// [`Refusal::BadSetting`] if the name is invalid.
pub fn checked_name(name: &str) -> Result<String, Refusal> {
    display_name(name, MAX_NAME_CHARS).map_err(|_| Refusal::BadSetting(NAME_MEMBER.to_owned()))
}
