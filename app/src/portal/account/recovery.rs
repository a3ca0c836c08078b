//! Regaining an account: reviewing suspended factors, approving keys, restoring an address, and recovery links.

use serde::{Deserialize, Serialize};

use super::index::{Found, UniqueKey};
use super::sign_in::inside;
use crate::letter::CodeForm;
use crate::portal::addresses::address_of;
use crate::portal::notifications::Notifications;
use crate::portal::{Answer, InternalError, Portal, Sent};
use postern_core::assurance::{self, AccountAction};
use postern_core::factor::email_code::{self, KIND as EMAIL};
use postern_core::factor::security_key;
use postern_core::model::{
    EventKind, FactorId, Holder, HolderId, MailAddress, PendingSignIn, RecoveryLink, Refusal, Session, Timestamp, Visit,
};
use postern_core::port::{Key, SideEffects};
use postern_core::rules::limits;

/// The path of recovery links, and the name of the note that keeps a ticket until the email code is entered.
const RECOVER: &str = "/recover";

/// The content of a recovery link.
#[derive(Serialize, Deserialize)]
pub(super) struct RecoveryTicket {
    holder: HolderId,
    link: RecoveryLink,
}

impl RecoveryTicket {
    /// Returns whether this is the account's current, unexpired link.
    pub fn is_valid(&self, holder: &Holder, now: Timestamp) -> bool {
        let issued_at = self.link.issued_at;
        let is_live = issued_at <= now + limits::CLOCK_SKEW && now < issued_at + limits::RECOVERY_LINK_LIFETIME;
        is_live && holder.account.as_ref().is_some_and(|account| account.recovery_link == Some(self.link))
    }
}

fn ticket_key() -> Key {
    Key::new("links", "recovery-link")
}

/// What is needed to restore the address that received a report link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreRequirement {
    /// Only the link, because the account has never had a second factor.
    Link,
    /// The link and a factor from before the change.
    OlderFactor,
    /// No such factor is usable, so an operator has to set the address.
    Operator,
}

fn restore_requirement(holder: &Holder, address: FactorId, now: Timestamp) -> Option<RestoreRequirement> {
    let account = holder.account.as_ref()?;
    let former = account.former_address(address, now)?;
    Some(if !account.has_had_second_factor && !assurance::requires_second_factor(holder) {
        RestoreRequirement::Link
    } else if holder.factors.iter().any(|factor| assurance::can_restore(factor, former)) {
        RestoreRequirement::OlderFactor
    } else {
        RestoreRequirement::Operator
    })
}

impl Portal {
    /// Makes a suspended factor usable again, and returns its name.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if no such factor is suspended, and those of [`assurance::authorize`].
    pub async fn keep_factor(&self, visit: &Visit, id: FactorId) -> Answer<String> {
        self.change_holder_and_notify(visit, |holder, now| {
            let factor = holder.suspended().find(|factor| factor.id == id).ok_or(Refusal::NotEnrolled)?.clone();
            self.authorize(AccountAction::KeepFactor(id), visit, holder, now)?;
            assurance::keep_factor(holder, id, now);
            let event = self.event(visit, EventKind::Enrolled, &factor.kind, now)?;
            let notifications = self.notification(holder, visit, EventKind::Enrolled, &factor.name, now)?;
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
        self.change_holder_and_notify(visit, |holder, now| {
            let unapproved = holder.factors.iter().filter(|factor| factor.provenance.needs_approval);
            let key = security_key::find_by_fingerprint(unapproved, fingerprint).ok_or(Refusal::NotEnrolled)?.clone();
            self.authorize(AccountAction::ApproveKey, visit, holder, now)?;
            assurance::approve_key(holder, key.id, now);
            let event = self.event(visit, EventKind::KeyApproved, &key.kind, now)?;
            let notifications = self.notification(holder, visit, EventKind::KeyApproved, &key.name, now)?;
            Ok((key.name, SideEffects::event(Some(event)), notifications))
        })
        .await
    }

    /// Returns what is needed to restore the address that received a report link; `None` if it was not replaced. The link
    /// may have been used for a report.
    ///
    /// # Errors
    ///
    /// [`Refusal::TicketOver`] if the link is invalid or expired.
    pub async fn address_restore_requirement(&self, visit: &Visit, text: &str) -> Answer<Option<RestoreRequirement>> {
        let (ticket, holder) = self.load_report_ticket(visit, text).await?;
        let now = self.now();
        Ok(ticket.former_address(&holder, now).and_then(|former| restore_requirement(&holder, former.record.id, now)))
    }

    /// Begins to restore the address that received a report link. Returns the visitor's session with a pending sign-in,
    /// which an older factor completes, or `None` if no factor was needed and the address is restored.
    ///
    /// # Errors
    ///
    /// [`Refusal::TicketOver`] if the link cannot restore an address.
    pub async fn begin_address_restore(&self, visit: &Visit, text: &str) -> Answer<Option<Session>> {
        let (ticket, holder) = self.load_report_ticket(visit, text).await?;
        let (id, now) = (ticket.holder, self.now());
        let former = &ticket.former_address(&holder, now).ok_or(Refusal::TicketOver)?.record;
        let address = email_code::State::read(&former.state)?.address;
        self.reserve(UniqueKey::Address(&address), id, now).await?;
        self.renew_entries(id, &holder, now).await?;
        if restore_requirement(&holder, former.id, now) == Some(RestoreRequirement::OlderFactor) {
            let epoch = holder.account.as_ref().map(|account| account.sign_in_epoch).unwrap_or_default();
            let ends_at = visit.session.ends_at.min(now + limits::PENDING_SIGN_IN_LIFETIME);
            let pending =
                PendingSignIn { holder: id, address, proved_at: now, epoch, ends_at, restores: Some(former.id) };
            return Ok(Some(Session { pending: Some(pending), ..visit.session.clone() }));
        }
        let owner = inside(visit, id, now);
        self.change_account(id, |holder, now| {
            let former = ticket.former_address(holder, now).ok_or(Refusal::TicketOver)?.record.id;
            if restore_requirement(holder, former, now) != Some(RestoreRequirement::Link) {
                return Err(Refusal::TicketOver.into());
            }
            let notifications = self.restore_address(holder, former, &owner, now)?;
            let event = self.event(&owner, EventKind::AddressRestored, &EMAIL, now)?;
            Ok((None, SideEffects::event(Some(event)), notifications))
        })
        .await
    }

    /// Reports the change that replaced an address, and restores the address. The account forgets the later addresses,
    /// which voids their links. Returns the notification for the displaced address.
    pub(in crate::portal) fn restore_address(
        &self,
        holder: &mut Holder,
        id: FactorId,
        visit: &Visit,
        now: Timestamp,
    ) -> Answer<Notifications> {
        let former = holder.account.as_mut().and_then(|account| account.take_former_address(id, now));
        let former = former.ok_or(Refusal::TicketOver)?;
        let masked = email_code::State::read(&former.record.state)?.address.masked();
        let notifications = self.notification(holder, visit, EventKind::AddressRestored, &masked, now)?;
        assurance::report(holder, id, former.replaced_by, now);
        holder.factors.retain(|factor| factor.kind != EMAIL);
        holder.factors.insert(0, former.record);
        Ok(notifications)
    }

    /// Returns the URL of a recovery link.
    pub(in crate::portal) fn recovery_url(
        &self,
        holder: HolderId,
        link: RecoveryLink,
    ) -> Result<String, InternalError> {
        self.seal_link(RECOVER, &ticket_key(), &RecoveryTicket { holder, link })
    }

    /// Returns the address of the account that a recovery link is for.
    ///
    /// # Errors
    ///
    /// [`Refusal::TicketOver`] if the link is invalid, used, replaced or expired.
    pub async fn read_recovery_link(&self, text: &str) -> Answer<MailAddress> {
        let ticket: RecoveryTicket = self.open_ticket(&ticket_key(), text).ok_or(Refusal::TicketOver)?;
        let found = self.holder_of(ticket.holder, self.now()).await?;
        let (holder, _) = found.filter(|(holder, _)| ticket.is_valid(holder, self.now())).ok_or(Refusal::TicketOver)?;
        Ok(address_of(&holder)?.ok_or(Refusal::TicketOver)?)
    }

    /// Sends a sign-in code to the account of a recovery link. Entering it in this session redeems the link.
    ///
    /// # Errors
    ///
    /// As [`read_recovery_link`](Self::read_recovery_link) and [`send_email_code`](Self::send_email_code).
    pub async fn begin_recovery(&self, visit: &Visit, text: &str) -> Answer<Sent> {
        let address = self.read_recovery_link(text).await?;
        self.leave_note_for(visit, RECOVER, &text, limits::VISITOR_SESSION_LIFETIME).await?;
        self.send_email_code(visit, CodeForm::SignIn, &address.to_string()).await
    }

    /// Returns the valid recovery link that this session has presented for an account.
    pub(super) async fn presented_recovery_link(
        &self,
        visit: &Visit,
        found: &Found,
    ) -> Result<Option<RecoveryTicket>, InternalError> {
        if found.holder.account.as_ref().is_none_or(|account| account.recovery_link.is_none()) {
            return Ok(None);
        }
        let text: Option<String> = self.read_note(visit, RECOVER).await?;
        let ticket = text.and_then(|text| self.open_ticket::<RecoveryTicket>(&ticket_key(), &text));
        Ok(ticket.filter(|ticket| ticket.holder == found.id && ticket.is_valid(&found.holder, self.now())))
    }
}
