//! Management of an account by its owner: activity, sessions, address, language, export and deletion.

use std::collections::BTreeMap;

use serde::Serialize;

use super::index::{UniqueKey, credentials};
use crate::letter::{CodeForm, Notification};
use crate::portal::addresses::{address_of, has_address, set_address};
use crate::portal::notifications::Notifications;
use crate::portal::visit_state::check_admitted;
use crate::portal::{Answer, InternalError, Portal, Sent, keys};
use postern_core::assurance::AccountAction;
use postern_core::factor::email_code::{self, GRADE, KIND as EMAIL, Purpose};
use postern_core::figures;
use postern_core::model::{
    Account, ActivityPart, AppPassword, Code, Event, EventKind, FactorId, GroupName, Holder, HolderId, Language,
    Letter, MailAddress, Proof, Refusal, SessionHandle, Timestamp, Visit,
};
use postern_core::port::SideEffects;

/// What is stored about an account, in readable form and without secrets.
#[derive(Clone, Debug, Serialize)]
pub struct Export {
    pub exported_at: String,
    pub address: String,
    pub created_at: String,
    pub groups: Vec<GroupName>,
    pub factors: Vec<ExportedFactor>,
    pub sessions: Vec<ExportedSession>,
    pub app_passwords: Vec<ExportedAppPassword>,
    pub activity: Vec<ExportedEvent>,
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedFactor {
    pub kind: String,
    pub name: String,
    pub added_at: String,
    pub last_used_at: Option<String>,
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedSession {
    pub browser: String,
    pub network: String,
    pub begun_at: String,
    pub last_seen_at: String,
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedAppPassword {
    pub name: String,
    /// The level for each host.
    pub hosts: BTreeMap<String, u8>,
    pub created_at: String,
    pub expires_at: Option<String>,
    pub last_used_at: Option<String>,
    /// The network of its last use.
    pub network: Option<String>,
}

impl From<&AppPassword> for ExportedAppPassword {
    fn from(password: &AppPassword) -> Self {
        let last = password.last_use.as_ref();
        Self {
            name: password.name.clone(),
            hosts: password.levels.clone(),
            created_at: password.created_at.rfc3339(),
            expires_at: password.expires_at.map(Timestamp::rfc3339),
            last_used_at: last.map(|last| last.at.rfc3339()),
            network: last.map(|last| last.network.clone()),
        }
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedEvent {
    pub at: String,
    pub what: EventKind,
    pub factor: String,
    pub network: String,
}

impl Portal {
    /// Returns the activity of a visit's holder, newest first.
    pub async fn activity(&self, visit: &Visit) -> Answer<Vec<Event>> {
        let now = self.backend.clock.now();
        self.holder(visit, now).await?;
        Ok(self.activity_of(visit.session.holder, now).await?)
    }

    /// As [`activity`](Self::activity), for any holder and without checking a session.
    pub(crate) async fn activity_of(&self, id: HolderId, now: Timestamp) -> Result<Vec<Event>, InternalError> {
        let logs = ActivityPart::ALL.map(|part| keys::activity(id, part));
        let found = self.backend.store.recent_each(&logs, ActivityPart::MOST, now).await?;
        let mut events = Vec::new();
        for (log, entries) in logs.iter().zip(found) {
            for sealed in entries {
                let event = self.backend.records.open::<Event>(log, &sealed).map(Some);
                events.extend(InternalError::skip_unreadable(event)?);
            }
        }
        events.retain(|event| now < event.at + self.settings.activity_lasts);
        // The sort is stable: entries of one log with the same time stay in their order.
        events.sort_by_key(|event| std::cmp::Reverse(event.at));
        Ok(events)
    }

    /// Returns whether an address belongs to an account, or is reserved for one.
    pub(crate) async fn has_account(&self, address: &MailAddress, now: Timestamp) -> Result<bool, InternalError> {
        Ok(self.account_of(address, now).await?.is_some() || self.is_protected(address).await?)
    }

    /// Removes this session from the account. The caller deletes the session's own record.
    pub async fn sign_out(&self, visit: &Visit) -> Answer<()> {
        let now = self.backend.clock.now();
        self.change_holder(visit, |holder, now| {
            holder.sessions.retain(|session| session.handle != visit.session.handle);
            let event = Some(self.event(visit, EventKind::SignedOut, &EMAIL, now)?);
            Ok(((), SideEffects::event(event)))
        })
        .await?;
        self.forget_sessions(&[visit.session.handle], now).await;
        crate::portal::log(visit, &EMAIL, "signed out");
        Ok(())
    }

    /// Ends one other session of the account.
    pub async fn end_session(&self, visit: &Visit, other: SessionHandle) -> Answer<()> {
        self.end_sessions(visit, |handle| handle == other, false).await
    }

    /// Ends all other sessions of the account and all pending sign-ins. Forgets all other browsers, so that the next
    /// sign-in from each of them is reported as one from a new browser.
    pub async fn end_other_sessions(&self, visit: &Visit) -> Answer<()> {
        self.end_sessions(visit, |_| true, true).await
    }

    async fn end_sessions(&self, visit: &Visit, ends: impl Fn(SessionHandle) -> bool, all: bool) -> Answer<()> {
        let own = visit.session.handle;
        self.change_holder_and_notify(visit, |holder, now| {
            self.authorize(AccountAction::Manage, visit, holder, now)?;
            if let Some(account) = holder.account.as_mut().filter(|_| all) {
                account.forget_devices_except(&visit.browser.devices);
                account.end_sign_ins();
            }
            let before = holder.sessions.len();
            holder.sessions.retain(|session| session.handle == own || !ends(session.handle));
            if holder.sessions.len() == before {
                // The session has already ended.
                return Ok(((), SideEffects::default(), Notifications::new()));
            }
            let event = Some(self.event(visit, EventKind::SessionsEnded, &EMAIL, now)?);
            let notifications = self.notification(holder, visit, EventKind::SessionsEnded, "", now)?;
            Ok(((), SideEffects::event(event), notifications))
        })
        .await
    }

    /// Sends a code to the address that is to become the account's.
    pub async fn send_change_code(&self, visit: &Visit, address: &str) -> Answer<Sent> {
        let state = self.load_visit_state(visit).await?;
        state.account().ok_or(Refusal::NoSession)?;
        self.authorize(AccountAction::ChangeAddress, visit, state.holder(), state.now)?;
        let new: MailAddress = address.parse().map_err(Refusal::from)?;
        if has_address(state.holder(), &new)? {
            return Err(Refusal::AddressOfAccount.into());
        }
        if !self.settings.sign_up.allows_change_to(&new) {
            return Err(Refusal::SignUpClosed.into());
        }
        self.send_email_code(visit, CodeForm::ChangeAddress, address).await
    }

    /// Changes the account's address to the one that this code was sent to. Ends its other sessions, because they
    /// passed a code for the old address.
    pub async fn answer_change_code(&self, visit: &Visit, code: &Code) -> Answer<MailAddress> {
        let state = self.load_visit_state(visit).await?;
        state.account().ok_or(Refusal::NoSession)?;
        // Checked before the code is burned, so that a refusal does not use it up.
        self.authorize(AccountAction::ChangeAddress, visit, state.holder(), state.now)?;
        self.renew_entries(visit.session.holder, state.holder(), state.now).await?;
        let outcome = match self.burn_email_code(visit, Purpose::ChangeAddress, code).await {
            Ok(address) => self.change_address(visit, address, state.now).await,
            Err(error) => Err(error),
        };
        crate::portal::logged(visit, &EMAIL, "address changed", outcome)
    }

    async fn change_address(&self, visit: &Visit, address: MailAddress, now: Timestamp) -> Answer<MailAddress> {
        self.reserve(UniqueKey::Address(&address), visit.session.holder, now).await?;
        let (handle, fresh) = (visit.session.handle, self.backend.entropy.id::<FactorId>());
        let dropped = self
            .change_holder_and_notify(visit, |holder, now| {
                let grade = self.authorize(AccountAction::ChangeAddress, visit, holder, now)?;
                let mut notifications =
                    self.notification(holder, visit, EventKind::AddressReplaced, &address.masked(), now)?;
                let earlier = holder.only(&EMAIL).filter(|record| record.id != fresh).cloned();
                let factor = set_address(holder, &address, Some(handle), fresh, now)?;
                // Sessions that a passkey opened have no proof of the old address.
                holder.sessions.retain(|session| session.handle == handle);
                holder.record_proof(handle, Proof::new(factor, GRADE, now));
                notifications.extend(self.notification(
                    holder,
                    visit,
                    EventKind::AddressChanged,
                    &address.masked(),
                    now,
                )?);
                let replaced = earlier.filter(|earlier| earlier.id != factor).zip(holder.account.as_mut());
                let dropped = replaced.map(|(earlier, account)| {
                    account.trusted_browsers.clear();
                    account.remember_address(earlier, grade, now)
                });
                let event = Some(self.event(visit, EventKind::AddressChanged, &EMAIL, now)?);
                Ok((dropped.unwrap_or_default(), SideEffects::event(event), notifications))
            })
            .await?;
        self.release_addresses(&dropped, visit.session.holder, now).await;
        self.protect_addresses(visit).await;
        Ok(address)
    }

    /// Frees a former address of the account, so that its mailbox can create another account.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] for any other address; [`Refusal::AddressReplaced`] while it can be restored.
    pub async fn release_former_address(&self, visit: &Visit, address: &str) -> Answer<()> {
        let state = self.load_visit_state(visit).await?;
        state.account().ok_or(Refusal::NoSession)?;
        self.authorize(AccountAction::ChangeAddress, visit, state.holder(), state.now)?;
        let address: MailAddress = address.parse().map_err(Refusal::from)?;
        self.free_address(&address, Some(visit.session.holder)).await?;
        let (what, now) = (EventKind::AddressReleased, state.now);
        figures::follow_up("activity", self.backend.store.append(self.event(visit, what, &EMAIL, now)?, now).await);
        self.notify(self.notification(state.holder(), visit, what, &address.masked(), now)?, now).await;
        Ok(())
    }

    /// Sets the language of an account's pages and emails.
    pub async fn choose_language(&self, visit: &Visit, language: Language) -> Answer<()> {
        self.change_holder(visit, |holder, _| {
            holder.account.as_mut().ok_or(Refusal::NoSession)?.language = Some(language);
            Ok(((), SideEffects::default()))
        })
        .await
    }

    /// Returns the stored data of the account except its secrets, and notifies the owner.
    pub async fn export(&self, visit: &Visit) -> Answer<Export> {
        let state = self.load_visit_state(visit).await?;
        let Account { created_at, groups, app_passwords, .. } = state.account().ok_or(Refusal::NoSession)?;
        self.change_holder_and_notify(visit, |holder, now| {
            self.authorize(AccountAction::Manage, visit, holder, now)?;
            let event = Some(self.event(visit, EventKind::Exported, &EMAIL, now)?);
            Ok(((), SideEffects::event(event), self.notification(holder, visit, EventKind::Exported, "", now)?))
        })
        .await?;
        let factors = state.enrolled().chain(state.suspended()).map(|factor| ExportedFactor {
            kind: factor.kind.to_string(),
            name: factor.name.clone(),
            added_at: factor.added_at.rfc3339(),
            last_used_at: factor.last_used_at.map(Timestamp::rfc3339),
        });
        let sessions = state.sessions().into_iter().map(|(_, opened)| ExportedSession {
            browser: opened.browser.clone(),
            network: opened.network.clone(),
            begun_at: opened.at.rfc3339(),
            last_seen_at: opened.seen_at.rfc3339(),
        });
        let activity = self.activity(visit).await?.into_iter().map(|event| ExportedEvent {
            at: event.at.rfc3339(),
            what: event.what,
            factor: event.factor.to_string(),
            network: event.network,
        });
        Ok(Export {
            exported_at: state.now.rfc3339(),
            address: state.address()?.map(|address| address.to_string()).unwrap_or_default(),
            created_at: created_at.rfc3339(),
            groups: groups.clone(),
            factors: factors.collect(),
            sessions: sessions.collect(),
            app_passwords: app_passwords.iter().map(ExportedAppPassword::from).collect(),
            activity: activity.collect(),
        })
    }

    /// Deletes the account. `typed` is the address that its owner typed as a confirmation. All sessions end with the
    /// record. The address of an account with a second factor stays reserved, unless `releases_address`.
    pub async fn delete_account(&self, visit: &Visit, typed: &str, releases_address: bool) -> Answer<()> {
        let (now, id) = (self.backend.clock.now(), visit.session.holder);
        let place = keys::holder(id);
        let mut update = self.backend.records.update(&place, now);
        loop {
            let holder: Holder = update.load().await?.ok_or(Refusal::NoSession)?;
            check_admitted(visit, Some(&holder), now)?;
            let address = self.may_delete(visit, &holder, typed, now)?;
            self.renew_entries(id, &holder, now).await?;
            let deletion_notifications =
                deletion_notifications(&holder, self.notification(&holder, visit, EventKind::Deleted, "", now)?, now)?;
            // Deletes only the revision that was checked: in the meantime this session may have ended, or the address
            // changed.
            if update.delete().await? {
                if releases_address {
                    figures::follow_up("address reservation", self.unprotect_address(&address, id).await);
                }
                figures::follow_up("rest of an account", self.forget_account(id, &holder, &address, now).await);
                self.notify(deletion_notifications, now).await;
                crate::portal::log(visit, &EMAIL, "account deleted");
                return Ok(());
            }
        }
    }

    /// Checks that this session may delete the account and that `typed` is its address. Returns the address.
    fn may_delete(&self, visit: &Visit, holder: &Holder, typed: &str, now: Timestamp) -> Answer<MailAddress> {
        if holder.account.is_none() {
            return Err(Refusal::NoSession.into());
        }
        self.authorize(AccountAction::Delete, visit, holder, now)?;
        let address = address_of(holder)?.ok_or(Refusal::NoSession)?;
        let same = typed.parse::<MailAddress>().is_ok_and(|typed| typed.lookup_form() == address.lookup_form());
        if same { Ok(address) } else { Err(Refusal::NotConfirmed.into()) }
    }

    /// Deletes the other data of an account, after its record: without the record, that data has no effect.
    pub(in crate::portal) async fn forget_account(
        &self,
        id: HolderId,
        holder: &Holder,
        address: &MailAddress,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        self.remember_deletion(id, now).await?;
        self.forget_holder(id, now).await?;
        self.release(UniqueKey::Address(address), id, now).await?;
        for former in holder.account.iter().flat_map(|account| account.former_addresses(now)) {
            let former = email_code::State::read(&former.record.state)?.address;
            self.release(UniqueKey::Address(&former), id, now).await?;
        }
        self.release_keys(&credentials(holder)?, id, now).await;
        let handles: Vec<SessionHandle> = holder.sessions.iter().map(|session| session.handle).collect();
        self.forget_sessions(&handles, now).await;
        Ok(())
    }

    /// Queues notifications. Failures are logged and not returned, because the change that they report is done.
    pub(in crate::portal) async fn notify(&self, notifications: Notifications, now: Timestamp) {
        for notification in &notifications {
            if let Err(fault) = self.queue_notification(notification, now).await {
                tracing::error!(%fault, at = %now, "a notification could not be queued");
            }
        }
    }
}

/// Returns the notifications of a deletion: for the account's address, and for replaced addresses that could still be
/// restored. Somebody else may have changed the address, and the link in the email about that change does not work once
/// the account is deleted.
pub(in crate::portal) fn deletion_notifications(
    holder: &Holder,
    mut notifications: Notifications,
    now: Timestamp,
) -> Result<Notifications, InternalError> {
    let Some(notification) = notifications.first().cloned() else { return Ok(notifications) };
    for former in holder.account.iter().flat_map(|account| account.former_addresses(now)) {
        let to = email_code::State::read(&former.record.state)?.address;
        let letter = Letter { to, ..notification.letter.clone() };
        notifications.push(Notification { letter, ..notification.clone() });
    }
    Ok(notifications)
}
