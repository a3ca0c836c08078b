//! Authorises and applies changes to a holder. Each is one compare-and-set, retried on conflict.

use std::sync::Arc;
use std::time::Duration;

use super::activity::{ActivityLog, AuthEvent, log};
use super::index::{AccountIndex, UniqueKey, credentials};
use super::keys::{self, deletions};
use super::links::Links;
use super::notifier::{Notifications, Notifier};
use super::repository::HolderRepository;
use super::state::{Privileges, VisitState, address_of, check_admitted};
use crate::backend::Backend;
use crate::email::{AccountChange, EmailQueue};
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::{Answer, InternalError};
use postern_core::factor::email_code::{self, KIND as EMAIL};
use postern_core::factor::{Factor, Factors};
use postern_core::figures;
use postern_core::model::typed_text::display_name;
use postern_core::model::{
    ActivityPart, EventKind, FactorId, FactorKind, FactorRecord, FactorState, Grade, Holder, HolderId, MailAddress,
    Refusal, SessionHandle, Timestamp, Visit,
};
use postern_core::port::{Expect, Key, LogEntry, Revision, SideEffects, StoreFault};

/// The name of the request member with a factor's name, as refusals give it.
pub const NAME_MEMBER: &str = "name";

/// The maximum length of a factor's name, in characters.
const NAME_LENGTH: usize = 40;

/// How long, and for how many accounts, a deletion is remembered, so that an older backup does not bring the account
/// back.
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
        mut change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects)>,
    ) -> Answer<T> {
        let quietly =
            |holder: &mut Holder, now| change(holder, now).map(|(done, effects)| (done, effects, Notifications::new()));
        self.update_and_notify(visit, quietly).await
    }

    /// As [`Self::update`], and then notifies the owner.
    pub(crate) async fn update_and_notify<T>(
        &self,
        visit: &Visit,
        mut change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects, Notifications)>,
    ) -> Answer<T> {
        let now = self.backend.now();
        visit.session.check_live(now)?;
        let admit = |found: Option<Holder>| {
            check_admitted(visit, found.as_ref(), now)?;
            Ok(found.unwrap_or_default())
        };
        let (session, mut elevated) = (&visit.session, false);
        let change = |holder: &mut Holder, now| {
            let before = Privileges::of(holder, session.handle, now);
            let result = change(holder, now);
            elevated = Privileges::of(holder, session.handle, now).exceed(before);
            result
        };
        let outcome = self.update_record(session.holder, admit, Some(session.ends_at), change).await?;
        visit.elevation.record(elevated);
        Ok(outcome)
    }

    /// Changes an account for somebody who need not have a session of it, such as an operator. Refuses with
    /// [`Refusal::NotEnrolled`] if there is no account.
    pub(crate) async fn update_account<T>(
        &self,
        id: HolderId,
        change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects, Notifications)>,
    ) -> Answer<T> {
        let admit = |found: Option<Holder>| found.filter(|holder| holder.account.is_some()).ok_or(Refusal::NotEnrolled);
        self.update_record(id, admit, None, change).await
    }

    /// Loads a holder, changes and writes it, and notifies its owner. Starts again if another request wrote the record
    /// in the meantime. A holder without an account expires at `visitor_ends`.
    async fn update_record<T>(
        &self,
        id: HolderId,
        admit: impl Fn(Option<Holder>) -> Result<Holder, Refusal>,
        visitor_ends: Option<Timestamp>,
        mut change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects, Notifications)>,
    ) -> Answer<T> {
        let now = self.backend.now();
        let place = keys::holder(id);
        let mut update = self.backend.records.update(&place, now);
        loop {
            let mut holder = admit(update.load().await?)?;
            holder.factors.retain(|factor| !factor.has_lapsed(now));
            let (outcome, effects, notifications) = change(&mut holder, now)?;
            let ends = if holder.account.is_some() { self.repository.account_expiry(now) } else { visitor_ends };
            if update.write(&holder, ends, effects).await?.is_some() {
                self.notifier.send(notifications, now).await;
                return Ok(outcome);
            }
        }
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
        let place = keys::holder(visit.session.holder);
        self.backend.records.write(&place, expect, holder, self.expiry(visit, holder, now), effects, now).await
    }

    /// Returns when a holder expires: a visitor's with the visit, an account when nobody has used it for long enough.
    pub(super) fn expiry(&self, visit: &Visit, holder: &Holder, now: Timestamp) -> Option<Timestamp> {
        if holder.account.is_some() { self.repository.account_expiry(now) } else { Some(visit.session.ends_at) }
    }

    /// Begins the enrolment of a factor of a kind of which a holder may have `most`. `state` returns the data to store.
    /// Replaces an enrolment that was not confirmed, and refuses with [`Refusal::AlreadyEnrolled`] if as many were. The
    /// first right answer confirms the enrolment.
    ///
    /// # Errors
    /// Also refuses a session that needs a step-up, and a kind whose limit is reached with suspended factors.
    pub async fn begin_enrolment(
        &self,
        visit: &Visit,
        kind: &FactorKind,
        most: usize,
        name: &str,
        state: impl Fn(&Holder) -> Answer<FactorState>,
    ) -> Answer<FactorRecord> {
        let id: FactorId = self.backend.entropy.id();
        self.update(visit, |holder, now| {
            self.authorize(AccountAction::AddFactor, visit, holder, now)?;
            holder.factors.retain(|factor| factor.kind != *kind || factor.confirmed_at.is_some());
            if holder.factors.iter().filter(|factor| factor.kind == *kind).count() >= most {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            if holder.all_factors().filter(|factor| factor.kind == *kind).count() >= most {
                return Err(Refusal::Suspended.into());
            }
            let mut record = FactorRecord::unconfirmed(id, kind.clone(), name.to_owned(), state(holder)?, now);
            record.provenance.begun_by = Some(visit.session.handle);
            holder.factors.push(record.clone());
            Ok((record, SideEffects::default()))
        })
        .await
    }

    /// Deletes this session's unconfirmed enrolment.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn abandon_enrolment(&self, visit: &Visit, kind: &FactorKind) -> Answer<()> {
        self.update(visit, |holder, _| {
            let is_own =
                |factor: &FactorRecord| factor.confirmed_at.is_none() && factor.is_visible_to(visit.session.handle);
            holder.factors.retain(|factor| factor.kind != *kind || !is_own(factor));
            Ok(((), SideEffects::default()))
        })
        .await
    }

    /// Returns whether owners choose the names of factors of this kind.
    pub(crate) fn has_own_name(&self, kind: &FactorKind) -> bool {
        self.factors.of(kind).is_some_and(Factor::has_own_name)
    }

    /// Renames a factor and returns its name as it is stored. Refuses with [`Refusal::FixedName`] if owners do not
    /// choose the names of this kind: the email factor is named by its address, which API clients read, and recovery
    /// codes have no name.
    ///
    /// # Errors
    /// Also refuses an unknown factor, an invalid name and a session that needs a step-up.
    pub async fn rename_factor(&self, visit: &Visit, id: FactorId, name: &str) -> Answer<String> {
        let name = checked_name(name)?;
        self.update_and_notify(visit, |holder, now| {
            self.authorize(AccountAction::Manage, visit, holder, now)?;
            let factor = holder.factors.iter_mut().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?;
            if !self.has_own_name(&factor.kind) {
                return Err(Refusal::FixedName.into());
            }
            factor.name.clone_from(&name);
            let event = self.activity.event(visit, EventKind::Renamed, &factor.kind, now)?;
            let notifications =
                self.notifier.prepare(holder, visit, &AccountChange::FactorRenamed(name.clone()), now)?;
            Ok((name.clone(), SideEffects::event(Some(event)), notifications))
        })
        .await
    }

    /// Removes a factor, whether unconfirmed, usable or suspended, and every proof made by it. Ends all other sessions that passed it.
    ///
    /// # Errors
    /// Refuses an unknown factor, an account's address, the last required second factor and a session that needs a
    /// step-up.
    pub async fn remove_factor(&self, visit: &Visit, id: FactorId) -> Answer<()> {
        let (handle, mut keys, mut unprotected) = (visit.session.handle, Vec::new(), None);
        let kind = self
            .update_and_notify(visit, |holder, now| {
                keys = credentials(holder)?;
                let FactorRecord { kind, name, confirmed_at, .. } = holder
                    .any_factor(id)
                    .filter(|factor| factor.is_visible_to(handle))
                    .ok_or(Refusal::NotEnrolled)?
                    .clone();
                if kind == email_code::KIND && holder.account.is_some() {
                    // The address is needed to find the account.
                    return Err(Refusal::AddressOfAccount.into());
                }
                if confirmed_at.is_some() && holder.account.is_some() {
                    self.authorize(AccountAction::RemoveFactor(id), visit, holder, now)?;
                    assurance::remove_as_owner(holder, id, handle)?;
                    if self.lacks_second_factor(holder) {
                        return Err(Refusal::SecondFactorNeeded.into());
                    }
                    unprotected = address_of(holder)?.filter(|_| !assurance::requires_second_factor(holder));
                } else {
                    holder.remove(id, Some(handle));
                }
                let event = self.activity.event(visit, EventKind::Removed, &kind, now)?;
                // The count of wrong answers is reset with the last factor of a kind.
                let last = holder.only(&kind).is_none();
                let reset = last.then(|| keys::attempts(visit.session.holder, &kind));
                let notifications = if confirmed_at.is_some() {
                    self.notifier.prepare(holder, visit, &AccountChange::FactorRemoved(name.clone()), now)?
                } else {
                    Notifications::new()
                };
                Ok((kind, SideEffects { reset, ..SideEffects::event(Some(event)) }, notifications))
            })
            .await?;
        if visit.is_signed_in() {
            self.index.release_keys(&keys, visit.session.holder, self.backend.now()).await;
        }
        if let Some(address) = unprotected {
            figures::follow_up(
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

    /// Returns whether the portal requires a second factor and an email code alone opens the account.
    pub(crate) fn lacks_second_factor(&self, holder: &Holder) -> bool {
        self.backend.settings.require_second_factor && !assurance::requires_second_factor(holder)
    }

    /// Refuses unless this session may add a factor now.
    pub(crate) fn check_may_add(&self, visit: &Visit, state: &VisitState) -> Answer<()> {
        Ok(self.authorize(AccountAction::AddFactor, visit, state.holder(), state.now).map(drop)?)
    }

    /// Refuses unless this session may take actions of the kind [`AccountAction::Manage`].
    pub(crate) fn check_may_manage(&self, visit: &Visit, state: &VisitState) -> Answer<()> {
        Ok(self.authorize(AccountAction::Manage, visit, state.holder(), state.now).map(drop)?)
    }

    /// Deletes a holder with its attempt counts and its activity.
    pub(super) async fn purge(&self, holder: HolderId, now: Timestamp) -> Result<(), InternalError> {
        let place = keys::holder(holder);
        self.repository.account_cache.forget(&place);
        self.backend.store.delete(&place, Expect::Anything, now).await?;
        for kind in self.factors.kinds() {
            self.backend.store.reset_attempts(&keys::attempts(holder, &kind)).await?;
        }
        for part in ActivityPart::ALL {
            self.clear_log(keys::activity(holder, part), now).await?;
        }
        Ok(())
    }

    /// Empties a log by appending an entry that has expired: the newest entry decides when the whole log expires.
    pub(super) async fn clear_log(&self, log: Key, now: Timestamp) -> Result<(), InternalError> {
        let last = LogEntry { log, value: Vec::new(), most: 1, ends: Some(now) };
        Ok(self.backend.store.append(last, now).await?)
    }

    /// Returns the record of a visit's holder. Refuses with [`Refusal::NoSession`] if the session has ended or does not
    /// belong to the holder.
    pub(crate) async fn load(&self, visit: &Visit, now: Timestamp) -> Answer<Option<(Holder, Revision)>> {
        let found = self.repository.load(visit.session.holder, now).await?;
        check_admitted(visit, found.as_ref().map(|(holder, _)| holder), now)?;
        Ok(found)
    }

    /// Deletes the other data of an account, after its record: without the record, that data has no effect.
    pub(crate) async fn purge_account(
        &self,
        id: HolderId,
        holder: &Holder,
        address: &MailAddress,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        self.record_deletion(id, now).await?;
        self.purge(id, now).await?;
        self.index.release(UniqueKey::Address(address), id, now).await?;
        for former in holder.account.iter().flat_map(|account| account.former_addresses(now)) {
            let former = email_code::State::read(&former.record.state)?.address;
            self.index.release(UniqueKey::Address(&former), id, now).await?;
        }
        self.index.release_keys(&credentials(holder)?, id, now).await;
        let handles: Vec<SessionHandle> = holder.sessions.iter().map(|session| session.handle).collect();
        self.purge_sessions(&handles, now).await;
        Ok(())
    }

    /// Reports the change that replaced an address, and restores the address. The account forgets the later addresses,
    /// which voids their links. Returns the notification for the displaced address.
    pub(crate) fn restore_address(
        &self,
        holder: &mut Holder,
        id: FactorId,
        visit: &Visit,
        now: Timestamp,
    ) -> Answer<Notifications> {
        let former = holder.account.as_mut().and_then(|account| account.take_former_address(id, now));
        let former = former.ok_or(Refusal::TicketOver)?;
        let masked = email_code::State::read(&former.record.state)?.address.masked();
        let notifications =
            self.notifier.prepare(holder, visit, &AccountChange::AddressRestored(masked.clone()), now)?;
        assurance::report(holder, id, former.replaced_by, now);
        holder.factors.retain(|factor| factor.kind != EMAIL);
        holder.factors.insert(0, former.record);
        Ok(notifications)
    }

    /// Remembers that an account was deleted.
    async fn record_deletion(&self, id: HolderId, now: Timestamp) -> Result<(), StoreFault> {
        self.backend.store.append(deletion(&id.to_string(), now), now).await
    }
}

/// Returns a factor's name as it is stored: 1 to 40 visible characters on one line.
///
/// # Errors
/// Refuses any other.
pub fn checked_name(name: &str) -> Result<String, Refusal> {
    display_name(name, NAME_LENGTH).map_err(|_| Refusal::BadSetting(NAME_MEMBER.to_owned()))
}

fn deletion(id: &str, now: Timestamp) -> LogEntry {
    let (lasts, most) = DELETIONS;
    LogEntry { log: deletions(), value: id.as_bytes().to_vec(), most, ends: Some(now + lasts) }
}
