//! Changes to a holder's record: each is one conditional write, repeated from the load if another request wrote first.

use super::account::credentials;
use super::addresses::address_of;
use super::notifications::Notifications;
use super::visit_state::check_admitted;
use super::{Answer, InternalError, Portal, keys};
use postern_core::assurance::{self, AccountAction};
use postern_core::factor::{Factor, email_code};
use postern_core::figures;
use postern_core::model::typed_text::display_name;
use postern_core::model::{
    ActivityPart, Event, EventKind, FactorId, FactorKind, FactorRecord, FactorState, Holder, HolderId, Refusal,
    Timestamp, Visit,
};
use postern_core::port::{Expect, LogEntry, Revision, SideEffects};

/// The name of the request member with a factor's name, as refusals give it.
pub const NAME_MEMBER: &str = "name";

/// The maximum length of a factor's name, in characters.
const NAME_LENGTH: usize = 40;

impl Portal {
    /// Changes the holder of a visit. Calls `change` again if another request wrote the record in the meantime.
    /// `change` may refuse, and does not see enrolments that have expired.
    pub(crate) async fn change_holder<T>(
        &self,
        visit: &Visit,
        mut change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects)>,
    ) -> Answer<T> {
        let quietly =
            |holder: &mut Holder, now| change(holder, now).map(|(done, effects)| (done, effects, Notifications::new()));
        self.change_holder_and_notify(visit, quietly).await
    }

    /// As [`change_holder`](Self::change_holder), and then notifies the owner.
    pub(crate) async fn change_holder_and_notify<T>(
        &self,
        visit: &Visit,
        change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects, Notifications)>,
    ) -> Answer<T> {
        let now = self.backend.clock.now();
        visit.session.check_live(now)?;
        let admit = |found: Option<Holder>| {
            check_admitted(visit, found.as_ref(), now)?;
            Ok(found.unwrap_or_default())
        };
        self.update_holder(visit.session.holder, admit, Some(visit.session.ends_at), change).await
    }

    /// Changes an account for somebody who need not have a session of it, such as an operator. Refuses with
    /// [`Refusal::NotEnrolled`] if there is no account.
    pub(super) async fn change_account<T>(
        &self,
        id: HolderId,
        change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects, Notifications)>,
    ) -> Answer<T> {
        let admit = |found: Option<Holder>| found.filter(|holder| holder.account.is_some()).ok_or(Refusal::NotEnrolled);
        self.update_holder(id, admit, None, change).await
    }

    /// Loads a holder, changes and writes it, and notifies its owner. Starts again if another request wrote the record
    /// in the meantime. A holder without an account expires at `visitor_ends`.
    async fn update_holder<T>(
        &self,
        id: HolderId,
        admit: impl Fn(Option<Holder>) -> Result<Holder, Refusal>,
        visitor_ends: Option<Timestamp>,
        mut change: impl FnMut(&mut Holder, Timestamp) -> Answer<(T, SideEffects, Notifications)>,
    ) -> Answer<T> {
        let now = self.backend.clock.now();
        let place = keys::holder(id);
        let mut update = self.backend.records.update(&place, now);
        loop {
            let mut holder = admit(update.load().await?)?;
            holder.factors.retain(|factor| !factor.has_lapsed(now));
            let (outcome, effects, notifications) = change(&mut holder, now)?;
            let ends = if holder.account.is_some() { self.account_ends(now) } else { visitor_ends };
            if update.write(&holder, ends, effects).await?.is_some() {
                self.notify(notifications, now).await;
                return Ok(outcome);
            }
        }
    }

    /// Writes the holder of a visit if the record meets `expect`; `None` if it does not.
    pub(super) async fn write_holder(
        &self,
        visit: &Visit,
        holder: &Holder,
        expect: Expect,
        effects: SideEffects,
        now: Timestamp,
    ) -> Result<Option<Revision>, InternalError> {
        let place = keys::holder(visit.session.holder);
        self.backend.records.write(&place, expect, holder, self.ends(visit, holder, now), effects, now).await
    }

    /// Returns when a holder expires: a visitor's with the visit, an account when nobody has used it for long enough.
    pub(super) fn ends(&self, visit: &Visit, holder: &Holder, now: Timestamp) -> Option<Timestamp> {
        if holder.account.is_some() { self.account_ends(now) } else { Some(visit.session.ends_at) }
    }

    /// Returns an entry for the activity log of the visit's holder.
    pub(crate) fn event(
        &self,
        visit: &Visit,
        what: EventKind,
        factor: &FactorKind,
        now: Timestamp,
    ) -> Result<LogEntry, InternalError> {
        let event = Event { at: now, what, factor: factor.clone(), network: visit.network.to_string() };
        // All events of a visitor are in one part of the log. If the visit becomes an account, the next entry in this
        // part extends the lifetime of all of them.
        let (part, ends) = if visit.is_signed_in() {
            (what.part(), now + self.settings.activity_lasts)
        } else {
            (ActivityPart::Account, visit.session.ends_at)
        };
        self.entry(visit.session.holder, &event, part, ends)
    }

    /// Returns an entry for the activity log of an account, for an event that no session of the account caused.
    pub(super) fn event_from(
        &self,
        account: HolderId,
        what: EventKind,
        network: String,
        now: Timestamp,
    ) -> Result<LogEntry, InternalError> {
        let event = Event { at: now, what, factor: email_code::KIND, network };
        self.entry(account, &event, what.part(), now + self.settings.activity_lasts)
    }

    fn entry(
        &self,
        holder: HolderId,
        event: &Event,
        part: ActivityPart,
        ends: Timestamp,
    ) -> Result<LogEntry, InternalError> {
        let log = keys::activity(holder, part);
        let value = self.backend.records.seal(&log, event)?;
        Ok(LogEntry { log, value, most: part.capacity(), ends: Some(ends) })
    }

    /// Begins the enrolment of a factor of a kind of which a holder may have `most`. `state` returns the data to store.
    /// Replaces an enrolment that was not confirmed, and refuses with [`Refusal::AlreadyEnrolled`] if as many were. The
    /// first right answer confirms the enrolment.
    pub async fn begin_enrolment(
        &self,
        visit: &Visit,
        kind: &FactorKind,
        most: usize,
        name: &str,
        state: impl Fn(&Holder) -> Answer<FactorState>,
    ) -> Answer<FactorRecord> {
        let id: FactorId = self.backend.entropy.id();
        self.change_holder(visit, |holder, now| {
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
    pub async fn abandon_enrolment(&self, visit: &Visit, kind: &FactorKind) -> Answer<()> {
        self.change_holder(visit, |holder, _| {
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
    pub async fn rename_factor(&self, visit: &Visit, id: FactorId, name: &str) -> Answer<String> {
        let name = checked_name(name)?;
        self.change_holder_and_notify(visit, |holder, now| {
            self.authorize(AccountAction::Manage, visit, holder, now)?;
            let factor = holder.factors.iter_mut().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?;
            if !self.has_own_name(&factor.kind) {
                return Err(Refusal::FixedName.into());
            }
            factor.name.clone_from(&name);
            let event = self.event(visit, EventKind::Renamed, &factor.kind, now)?;
            let notifications = self.notification(holder, visit, EventKind::Renamed, &name, now)?;
            Ok((name.clone(), SideEffects::event(Some(event)), notifications))
        })
        .await
    }

    /// Removes a factor, whether unconfirmed, usable or suspended, and every proof made by it. Ends all other sessions that passed it.
    pub async fn remove_factor(&self, visit: &Visit, id: FactorId) -> Answer<()> {
        let (handle, mut keys, mut unprotected) = (visit.session.handle, Vec::new(), None);
        let kind = self
            .change_holder_and_notify(visit, |holder, now| {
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
                let event = self.event(visit, EventKind::Removed, &kind, now)?;
                // The count of wrong answers is reset with the last factor of a kind.
                let last = holder.only(&kind).is_none();
                let reset = last.then(|| keys::attempts(visit.session.holder, &kind));
                let notifications = if confirmed_at.is_some() {
                    self.notification(holder, visit, EventKind::Removed, &name, now)?
                } else {
                    Notifications::new()
                };
                Ok((kind, SideEffects { reset, ..SideEffects::event(Some(event)) }, notifications))
            })
            .await?;
        if visit.is_signed_in() {
            self.release_keys(&keys, visit.session.holder, self.backend.clock.now()).await;
        }
        if let Some(address) = unprotected {
            figures::follow_up("address reservation", self.unprotect_address(&address, visit.session.holder).await);
        }
        super::log(visit, &kind, "removed");
        Ok(())
    }
}

/// Returns a factor's name as it is stored: 1 to 40 visible characters on one line. Refuses any other.
pub fn checked_name(name: &str) -> Result<String, Refusal> {
    display_name(name, NAME_LENGTH).map_err(|_| Refusal::BadSetting(NAME_MEMBER.to_owned()))
}
