//! Management of an account by its owner: activity, sessions, address, language, export and deletion.

use std::sync::Arc;

use crate::backend::Backend;
use crate::email::{AccountChange, CodeForm};
use crate::factors::email::{EmailCodes, Sent};
use crate::holders::{
    AuthEvent, Holders, Notifications, UniqueKey, VisitState, address_of, check_admitted, deletion_notifications,
    has_address, keys, log, logged, set_address,
};
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::Answer;
use postern_core::factor::email_code::{GRADE, KIND as EMAIL, Purpose};
use postern_core::factor::security_key;
use postern_core::figures;
use postern_core::model::{
    AppPasswordId, Code, Event, EventKind, FactorId, Holder, Language, MailAddress, Proof, Refusal, SessionHandle,
    Timestamp, TrustedBrowser, Visit,
};
use postern_core::port::SideEffects;

/// Lets owners create and manage their accounts.
#[derive(Clone)]
pub struct Accounts {
    pub(super) backend: Arc<Backend>,
    pub(super) holders: Holders,
    pub(super) email_codes: EmailCodes,
}

impl Accounts {
    pub(crate) fn new(holders: Holders, email_codes: EmailCodes) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders, email_codes }
    }

    /// Returns the activity of a visit's holder, newest first.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn activity(&self, visit: &Visit) -> Answer<Vec<Event>> {
        let now = self.backend.now();
        self.holders.load(visit, now).await?;
        Ok(self.holders.activity.list(visit.session.holder, now).await?)
    }

    /// Ends one other session of the account.
    ///
    /// # Errors
    /// Refuses a session that has ended or needs a step-up.
    pub async fn end_session(&self, visit: &Visit, other: SessionHandle) -> Answer<()> {
        self.end_sessions(visit, |handle| handle == other, false).await
    }

    /// Ends all other sessions of the account and all pending sign-ins. Forgets all other browsers, so that the next
    /// sign-in from each of them is reported as one from a new browser.
    ///
    /// # Errors
    /// Refuses a session that has ended or needs a step-up.
    pub async fn end_other_sessions(&self, visit: &Visit) -> Answer<()> {
        self.end_sessions(visit, |_| true, true).await
    }

    async fn end_sessions(&self, visit: &Visit, ends: impl Fn(SessionHandle) -> bool, all: bool) -> Answer<()> {
        let own = visit.session.handle;
        self.holders
            .update_and_notify(visit, |holder, now| {
                self.holders.authorize(AccountAction::Manage, visit, holder, now)?;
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
                let event = Some(self.holders.activity.event(visit, EventKind::SessionsEnded, &EMAIL, now)?);
                let notifications = self.holders.notifier.prepare(holder, visit, &AccountChange::SessionsEnded, now)?;
                Ok(((), SideEffects::event(event), notifications))
            })
            .await
    }

    /// Sends a code to the address that is to become the account's.
    ///
    /// # Errors
    /// Refuses an invalid, unchanged or disallowed address, too many emails and a session that needs a step-up.
    pub async fn begin_address_change(&self, visit: &Visit, address: &str) -> Answer<Sent> {
        let state = self.holders.load_visit_state(visit).await?;
        state.account().ok_or(Refusal::NoSession)?;
        self.holders.authorize(AccountAction::ChangeAddress, visit, state.holder(), state.now)?;
        let new: MailAddress = address.parse().map_err(Refusal::from)?;
        if has_address(state.holder(), &new)? {
            return Err(Refusal::AddressOfAccount.into());
        }
        if !self.backend.settings.sign_up.allows_change_to(&new) {
            return Err(Refusal::SignUpClosed.into());
        }
        self.email_codes.send(visit, CodeForm::ChangeAddress, address).await
    }

    /// Changes the account's address to the one that this code was sent to. Ends its other sessions, because they
    /// passed a code for the old address.
    ///
    /// # Errors
    /// Refuses a wrong or expired code, an address that is taken and a session that needs a step-up.
    pub async fn finish_address_change(&self, visit: &Visit, code: &Code) -> Answer<MailAddress> {
        let state = self.holders.load_visit_state(visit).await?;
        state.account().ok_or(Refusal::NoSession)?;
        // Checked before the code is burned, so that a refusal does not use it up.
        self.holders.authorize(AccountAction::ChangeAddress, visit, state.holder(), state.now)?;
        self.holders.index.renew_entries(visit.session.holder, state.holder(), state.now).await?;
        let outcome = match self.email_codes.consume(visit, Purpose::ChangeAddress, code).await {
            Ok(address) => self.change_address(visit, address, state.now).await,
            Err(error) => Err(error),
        };
        logged(visit, &EMAIL, AuthEvent::AddressChanged, outcome)
    }

    async fn change_address(&self, visit: &Visit, address: MailAddress, now: Timestamp) -> Answer<MailAddress> {
        self.holders.index.reserve(UniqueKey::Address(&address), visit.session.holder, now).await?;
        let (handle, fresh) = (visit.session.handle, self.backend.entropy.id::<FactorId>());
        let dropped = self
            .holders
            .update_and_notify(visit, |holder, now| {
                let grade = self.holders.authorize(AccountAction::ChangeAddress, visit, holder, now)?;
                let mut notifications = self.holders.notifier.prepare(
                    holder,
                    visit,
                    &AccountChange::AddressReplaced(address.masked()),
                    now,
                )?;
                let earlier = holder.only(&EMAIL).filter(|record| record.id != fresh).cloned();
                let factor = set_address(holder, &address, Some(handle), fresh, now)?;
                // Sessions that a passkey opened have no proof of the old address.
                holder.sessions.retain(|session| session.handle == handle);
                holder.record_proof(handle, Proof::new(factor, GRADE, now));
                notifications.extend(self.holders.notifier.prepare(
                    holder,
                    visit,
                    &AccountChange::AddressChanged(address.masked()),
                    now,
                )?);
                let replaced = earlier.filter(|earlier| earlier.id != factor).zip(holder.account.as_mut());
                let dropped = replaced.map(|(earlier, account)| {
                    account.trusted_browsers.clear();
                    account.remember_address(earlier, grade, now)
                });
                let event = Some(self.holders.activity.event(visit, EventKind::AddressChanged, &EMAIL, now)?);
                Ok((dropped.unwrap_or_default(), SideEffects::event(event), notifications))
            })
            .await?;
        self.holders.index.release_addresses(&dropped, visit.session.holder, now).await;
        self.holders.index.protect_addresses(visit).await;
        Ok(address)
    }

    /// Frees a former address of the account, so that its mailbox can create another account.
    ///
    /// # Errors
    ///
    /// [`Refusal::AddressNotReserved`] for any other address; [`Refusal::AddressReplaced`] while it can be restored.
    pub async fn release_former_address(&self, visit: &Visit, address: &str) -> Answer<()> {
        let state = self.holders.load_visit_state(visit).await?;
        state.account().ok_or(Refusal::NoSession)?;
        self.holders.authorize(AccountAction::ChangeAddress, visit, state.holder(), state.now)?;
        let address: MailAddress = address.parse().map_err(Refusal::from)?;
        self.holders.index.free_address(&address, Some(visit.session.holder)).await?;
        let (what, now) = (EventKind::AddressReleased, state.now);
        figures::follow_up(
            "activity",
            self.backend.store.append(self.holders.activity.event(visit, what, &EMAIL, now)?, now).await,
        );
        self.holders
            .notifier
            .send(
                self.holders.notifier.prepare(
                    state.holder(),
                    visit,
                    &AccountChange::AddressReleased(address.masked()),
                    now,
                )?,
                now,
            )
            .await;
        Ok(())
    }

    /// Sets the language of an account's pages and emails.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] unless the session is signed in.
    pub async fn set_language(&self, visit: &Visit, language: Language) -> Answer<()> {
        self.holders
            .update(visit, |holder, _| {
                holder.account.as_mut().ok_or(Refusal::NoSession)?.language = language;
                Ok(((), SideEffects::default()))
            })
            .await
    }

    /// Deletes the account. `typed` is the address that its owner typed as a confirmation. All sessions end with the
    /// record. The address of an account with a second factor stays reserved, unless `releases_address`.
    ///
    /// # Errors
    /// Refuses another address than the account's, and a session that has ended or needs a step-up.
    pub async fn delete(&self, visit: &Visit, typed: &str, releases_address: bool) -> Answer<()> {
        let (now, id) = (self.backend.now(), visit.session.holder);
        let place = keys::holder(id);
        let mut update = self.backend.records.update(&place, now);
        loop {
            let holder: Holder = update.load().await?.ok_or(Refusal::NoSession)?;
            check_admitted(visit, Some(&holder), now)?;
            let address = self.may_delete(visit, &holder, typed, now)?;
            self.holders.index.renew_entries(id, &holder, now).await?;
            let deletion_notifications = deletion_notifications(
                &holder,
                self.holders.notifier.prepare(&holder, visit, &AccountChange::Deleted, now)?,
                now,
            )?;
            // Deletes only the revision that was checked: in the meantime this session may have ended, or the address
            // changed.
            if update.delete().await? {
                if releases_address {
                    figures::follow_up("address reservation", self.holders.index.unprotect_address(&address, id).await);
                }
                figures::follow_up("rest of an account", self.holders.purge_account(id, &holder, &address, now).await);
                self.holders.notifier.send(deletion_notifications, now).await;
                log(visit, &EMAIL, AuthEvent::AccountDeleted);
                return Ok(());
            }
        }
    }

    /// Checks that this session may delete the account and that `typed` is its address. Returns the address.
    fn may_delete(&self, visit: &Visit, holder: &Holder, typed: &str, now: Timestamp) -> Answer<MailAddress> {
        if holder.account.is_none() {
            return Err(Refusal::NoSession.into());
        }
        self.holders.authorize(AccountAction::Delete, visit, holder, now)?;
        let address = address_of(holder)?.ok_or(Refusal::NoSession)?;
        let same = typed.parse::<MailAddress>().is_ok_and(|typed| typed.lookup_form() == address.lookup_form());
        if same { Ok(address) } else { Err(Refusal::NotConfirmed.into()) }
    }

    /// Returns the trusted browsers of the account, the oldest first.
    pub fn trusted_browsers<'s>(&self, state: &'s VisitState) -> Vec<&'s TrustedBrowser> {
        self.holders.trusted_browsers(state.holder(), state.now)
    }

    /// Ends the trust in the browser that was trusted in this session or, without one, in all. Sessions stay open.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has ended.
    pub async fn revoke_browser_trust(&self, visit: &Visit, session: Option<SessionHandle>) -> Answer<()> {
        self.holders
            .update(visit, |holder, _| {
                if let Some(account) = &mut holder.account {
                    match session {
                        Some(session) => account.trusted_browsers.remove(session),
                        None => account.trusted_browsers.clear(),
                    }
                }
                Ok(((), SideEffects::default()))
            })
            .await
    }

    /// Makes a suspended factor usable again, and returns its name.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no such factor is suspended, and those of [`assurance::authorize`].
    pub async fn keep_factor(&self, visit: &Visit, id: FactorId) -> Answer<String> {
        self.holders
            .update_and_notify(visit, |holder, now| {
                let factor = holder.suspended().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?.clone();
                self.holders.authorize(AccountAction::KeepFactor(id), visit, holder, now)?;
                assurance::keep_factor(holder, id, now);
                let event = self.holders.activity.event(visit, EventKind::Enrolled, &factor.kind, now)?;
                let notifications = self.holders.notifier.prepare(
                    holder,
                    visit,
                    &AccountChange::FactorAdded(factor.name.clone()),
                    now,
                )?;
                Ok((factor.name, SideEffects::event(Some(event)), notifications))
            })
            .await
    }

    /// Approves the security key with this fingerprint for level 3, and returns its name.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no such key awaits approval, and those of [`assurance::authorize`].
    pub async fn approve_key(&self, visit: &Visit, fingerprint: &str) -> Answer<String> {
        self.holders
            .update_and_notify(visit, |holder, now| {
                let unapproved = holder.factors.iter().filter(|factor| factor.provenance.needs_approval);
                let key =
                    security_key::find_by_fingerprint(unapproved, fingerprint).ok_or(Refusal::NotEnrolled)?.clone();
                self.holders.authorize(AccountAction::ApproveKey, visit, holder, now)?;
                assurance::approve_key(holder, key.id, now);
                let event = self.holders.activity.event(visit, EventKind::KeyApproved, &key.kind, now)?;
                let notifications =
                    self.holders.notifier.prepare(holder, visit, &AccountChange::KeyApproved(key.name.clone()), now)?;
                Ok((key.name, SideEffects::event(Some(event)), notifications))
            })
            .await
    }

    /// Removes an app password. Does nothing if there is none with this id.
    ///
    /// # Errors
    /// Refuses a session that has ended or needs a step-up.
    pub async fn remove_app_password(&self, visit: &Visit, id: AppPasswordId) -> Answer<()> {
        self.holders
            .update_and_notify(visit, |holder, now| {
                self.holders.authorize(AccountAction::Manage, visit, holder, now)?;
                let passwords = &mut holder.account.as_mut().ok_or(Refusal::NoSession)?.app_passwords;
                let Some(at) = passwords.iter().position(|password| password.id == id) else {
                    return Ok(((), SideEffects::default(), Notifications::new()));
                };
                let name = passwords.remove(at).name;
                let what = EventKind::AppPasswordRemoved;
                let event = Some(self.holders.activity.event(visit, what, &EMAIL, now)?);
                Ok((
                    (),
                    SideEffects::event(event),
                    self.holders.notifier.prepare(holder, visit, &AccountChange::AppPasswordRemoved(name), now)?,
                ))
            })
            .await
    }
}
