//! Signing in: an email code and then, if the account has one, a second factor. Until the second factor is passed there
//! is no session of the account, only a pending sign-in in the visitor's session, which grants nothing.

use super::index::{Found, UniqueKey};
use crate::portal::addresses::{address_factor, has_address};
use crate::portal::notifications::Notifications;
use crate::portal::verification::{FactorAnswer, NewAccountSession, VerificationRequest};
use crate::portal::visit_state::is_live;
use crate::portal::{Answer, InternalError, Passed, Portal, VisitState, keys};
use postern_core::assurance;
use postern_core::factor::email_code::{GRADE, KIND as EMAIL, Purpose};
use postern_core::figures;
use postern_core::model::{
    Account, Code, DeviceId, EventKind, FactorKind, FactorRecord, FormerAddress, Grade, Holder, HolderId, MailAddress,
    NextTry, PendingSignIn, Proof, Refusal, Session, SessionEntry, SessionKind, SessionOrigin, Timestamp,
    TrustedBrowser, Visit,
};
use postern_core::port::{Expect, SideEffects};
use postern_core::rules::limits;

/// The result of a right email code.
#[derive(Debug)]
pub enum SignIn {
    In(SignedIn),
    /// The account has a second factor. Contains the session with the pending sign-in, to be stored under a new id.
    Second(Session),
}

/// A completed sign-in.
#[derive(Clone, Debug)]
pub struct SignedIn {
    /// The browser's new session, to be stored under a new id.
    pub session: Session,
    /// The ids for the browser's device cookie: that of this account first, then those of other accounts.
    pub devices: Vec<DeviceId>,
    /// Whether the sign-in created the account.
    pub is_new: bool,
}

/// A pending sign-in and the factors that can complete it.
#[derive(Debug)]
pub struct PendingSignInState {
    pub address: MailAddress,
    /// When the email code was passed.
    pub proved_at: Timestamp,
    pub ends_at: Timestamp,
    pub choices: Vec<Choice>,
    /// Whether the account has no usable second factor, so that only a recovery link opens it.
    pub needs_recovery: bool,
}

/// A factor that the owner can choose to pass.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub kind: FactorKind,
    /// The name that its owner gave it, if it is the only one of its kind.
    pub name: Option<String>,
    /// The number of digits of its codes, if it has codes and, of several, all have as many.
    pub digits: Option<u8>,
    pub next: NextTry,
}

impl Portal {
    /// Checks that a session of an account is live, and returns its state; `None` for a visitor. Records at most once a
    /// minute that the session is used.
    pub async fn admit(&self, visit: &Visit) -> Answer<Option<VisitState>> {
        if !visit.is_signed_in() {
            return Ok(None);
        }
        let now = self.backend.clock.now();
        let (mut holder, revision) = self.holder(visit, now).await?.ok_or(Refusal::NoSession)?;
        let mut sessions = holder.sessions.iter_mut().filter(|session| session.handle == visit.session.handle);
        if let Some(opened) = sessions.next().and_then(|session| session.opened.as_mut())
            && opened.seen_at + limits::LAST_SEEN_PRECISION <= now
        {
            opened.seen_at = now;
            opened.network = visit.network.to_string();
            // On a conflict, the next request records it.
            self.write_holder(visit, &holder, Expect::Revision(revision), SideEffects::default(), now).await?;
        }
        Ok(Some(self.visit_state(visit, holder, now)))
    }

    /// Verifies the email code of a sign-in. Without a second factor this completes the sign-in. If there is no
    /// account, creates one where the sign-up policy allows it.
    pub async fn answer_sign_in_code(&self, visit: &Visit, code: &Code) -> Answer<SignIn> {
        let outcome = match self.burn_email_code(visit, Purpose::SignIn, code).await {
            Ok(address) => self.sign_in(visit, address).await,
            Err(error) => Err(error),
        };
        crate::portal::logged(visit, &EMAIL, "passed", outcome)
    }

    async fn sign_in(&self, visit: &Visit, address: MailAddress) -> Answer<SignIn> {
        let now = self.backend.clock.now();
        let Some(found) = self.account_of(&address, now).await? else {
            return self.sign_up(visit, address, now).await.map(SignIn::In);
        };
        self.renew_entries(found.id, &found.holder, now).await?;
        let epoch = found.holder.account.as_ref().map(|account| account.sign_in_epoch).unwrap_or_default();
        let link = self.presented_recovery_link(visit, &found).await?;
        if assurance::requires_second_factor(&found.holder) && link.is_none() && !self.trusts(&found.holder, visit, now)
        {
            let ends_at = visit.session.ends_at.min(now + limits::PENDING_SIGN_IN_LIFETIME);
            let pending =
                Some(PendingSignIn { holder: found.id, address, proved_at: now, epoch, ends_at, restores: None });
            return Ok(SignIn::Second(Session { pending, ..visit.session.clone() }));
        }
        let inside = inside(visit, found.id, now);
        let device = self.new_device(found.id);
        let opened = self.change_account(found.id, |holder, now| {
            let is_recovery = link.as_ref().is_some_and(|link| link.is_valid(holder, now));
            let is_remembered = assurance::requires_second_factor(holder) && !is_recovery;
            let opened = Some(SessionOrigin { is_remembered, is_recovery, ..origin(&inside) });
            let entry = SessionEntry { opened, ..entry(&inside, holder.only(&EMAIL), now)? };
            let opening = NewAccountSession::new(entry, epoch, device);
            // In the meantime the account may have got a second factor or another address.
            let may_enter = !is_remembered || self.trusts(holder, visit, now);
            if !may_enter || !has_address(holder, &address)? || !opening.is_good(holder) {
                return Err(Refusal::NoSignIn.into());
            }
            if is_recovery {
                assurance::redeem_recovery_link(holder, now);
            }
            let mut notifications = self.admit_session(holder, &inside, &opening, now)?;
            let what = if is_recovery { EventKind::RecoveryLinkRedeemed } else { EventKind::SignedIn };
            if is_recovery {
                notifications = self.notification(holder, &inside, what, "", now)?;
            }
            Ok(((), SideEffects::event(Some(self.event(&inside, what, &EMAIL, now)?)), notifications))
        });
        opened.await?;
        Ok(SignIn::In(self.complete_sign_in(visit, &inside, device, now).await))
    }

    /// Creates an account for an address whose email code was passed.
    async fn sign_up(&self, visit: &Visit, address: MailAddress, now: Timestamp) -> Answer<SignedIn> {
        self.check_sign_up(&address, now).await?;
        // The same at every try of this visit, so that one that failed does not keep the address from the next.
        let visitor = visit.session.handle;
        let hash = self.backend.lookup.hash("new account", &[visitor.as_bytes(), address.lookup_form().as_bytes()]);
        let id = HolderId::from(*hash.first_chunk().unwrap_or(&[0; 16]));
        let inside = inside(visit, id, now);
        let device = self.new_device(id);
        self.reserve(UniqueKey::Address(&address), id, now).await?;
        let mut holder = Holder { account: Some(Account::new(visit.browser.language, now)), ..Holder::default() };
        holder.factors.push(address_factor(&address, self.backend.entropy.id(), now));
        let opening = NewAccountSession::new(entry(&inside, holder.only(&EMAIL), now)?, 0, device);
        self.admit_session(&mut holder, &inside, &opening, now)?;
        let event = Some(self.event(&inside, EventKind::AccountMade, &EMAIL, now)?);
        let notifications = self.notification(&holder, &inside, EventKind::AccountMade, "", now)?;
        let effects = SideEffects::event(event);
        self.write_holder(&inside, &holder, Expect::Absent, effects, now).await?.ok_or(InternalError::Contended)?;
        self.notify(notifications, now).await;
        self.accept_invitation(&address, now).await;
        let signed_in = self.complete_sign_in(visit, &inside, device, now).await;
        Ok(SignedIn { is_new: true, ..signed_in })
    }

    /// Returns the pending sign-in of this session, if there is one.
    pub async fn pending_sign_in_state(&self, visit: &Visit) -> Answer<Option<PendingSignInState>> {
        let now = self.backend.clock.now();
        let Some((waiting, mut holder)) = self.waiting(visit, now).await? else { return Ok(None) };
        if let Some(former) = restored_address(waiting, &holder, now) {
            holder.factors.retain(|factor| assurance::can_restore(factor, &former));
        }
        let needs_recovery = assurance::kinds_with_grade(&holder, Grade::Code).is_empty();
        let choices = self.choices(waiting.holder, &holder, now).await?;
        let PendingSignIn { address, proved_at, ends_at, .. } = waiting.clone();
        Ok(Some(PendingSignInState { address, proved_at, ends_at, choices, needs_recovery }))
    }

    /// Returns the account whose second factor the pending sign-in requires, and the time of the request.
    pub(crate) async fn account_of_pending_sign_in(&self, visit: &Visit) -> Answer<(Holder, Timestamp)> {
        let now = self.backend.clock.now();
        let (_, holder) = self.waiting(visit, now).await?.ok_or(Refusal::NoSignIn)?;
        Ok((holder, now))
    }

    /// Verifies the second factor of a pending sign-in. The write that burns the answer also opens the account's
    /// session and, if `trusts_browser`, remembers that the browser is trusted.
    pub async fn answer_sign_in(&self, visit: &Visit, answer: &FactorAnswer, trusts_browser: bool) -> Answer<SignedIn> {
        let now = self.backend.clock.now();
        let (waiting, holder) = self.waiting(visit, now).await?.ok_or(Refusal::NoSignIn)?;
        let inside = inside(visit, waiting.holder, now);
        let device = self.new_device(waiting.holder);
        let restores = restored_address(waiting, &holder, now);
        let email = restores.as_ref().map(|former| &former.record).or(holder.only(&EMAIL));
        let entry = entry(&inside, email, waiting.proved_at)?;
        let opening =
            NewAccountSession { trusts_browser, restores, ..NewAccountSession::new(entry, waiting.epoch, device) };
        self.answer(VerificationRequest { visit: &inside, opens: Some(&opening) }, answer).await?;
        Ok(self.complete_sign_in(visit, &inside, device, now).await)
    }

    /// Prepares the session that a passkey of this account opens alone. Returns the visit as it will be.
    pub(crate) async fn prepare_passkey_session(
        &self,
        visit: &Visit,
        found: &Found,
        now: Timestamp,
    ) -> Answer<(Visit, NewAccountSession)> {
        self.renew_entries(found.id, &found.holder, now).await?;
        let inside = inside(visit, found.id, now);
        let entry = SessionEntry { handle: inside.session.handle, proofs: Vec::new(), opened: Some(origin(&inside)) };
        let epoch = found.holder.account.as_ref().map(|account| account.sign_in_epoch).unwrap_or_default();
        let opening = NewAccountSession::new(entry, epoch, self.new_device(found.id));
        Ok((inside, NewAccountSession { by_passkey: true, ..opening }))
    }

    /// Abandons a sign-in, so that another address can be entered. Returns the session without it, to be stored.
    pub async fn abandon_sign_in(&self, visit: &Visit) -> Answer<Session> {
        self.drop_email_code(visit, Purpose::SignIn).await?;
        Ok(Session { pending: None, ..visit.session.clone() })
    }

    /// Returns the factors that this session can pass for a step-up: those of the account or, without a second factor,
    /// the email code.
    pub async fn step_up_choices(&self, state: &VisitState) -> Answer<Vec<Choice>> {
        let choices = self.choices(state.session.holder, state.holder(), state.now).await?;
        let mail =
            || Choice { kind: EMAIL, name: None, digits: None, next: NextTry::Left(limits::FACTOR.free_attempts) };
        Ok(if state.has_second_factor() { choices } else { vec![mail()] })
    }

    /// Verifies a factor of this session's own account, for a step-up.
    pub async fn answer_step_up(&self, visit: &Visit, answer: &FactorAnswer) -> Answer<Passed> {
        self.answer(visit.into(), answer).await
    }

    async fn choices(&self, id: HolderId, holder: &Holder, now: Timestamp) -> Result<Vec<Choice>, InternalError> {
        let mut choices = Vec::new();
        for method in self.factors.by_strength() {
            let kind = method.kind();
            let has = |factor: &&FactorRecord| factor.kind == kind && factor.confirmed_at.is_some();
            let found: Vec<&FactorRecord> = holder.factors.iter().filter(has).collect();
            let Some(first) = found.first() else { continue };
            let name = (found.len() == 1 && method.has_own_name()).then(|| first.name.clone());
            let (mut digits, next) = (method.code_digits(&first.state)?, self.next_try(id, &kind, now).await?);
            for other in &found {
                digits = digits.filter(|digits| method.code_digits(&other.state).is_ok_and(|of| of == Some(*digits)));
            }
            choices.push(Choice { kind, name, digits, next });
        }
        Ok(choices)
    }

    /// Returns the pending sign-in of this session with its account. `None` if the account does not have the address
    /// any more or has ended its pending sign-ins.
    async fn waiting<'v>(
        &self,
        visit: &'v Visit,
        now: Timestamp,
    ) -> Result<Option<(&'v PendingSignIn, Holder)>, InternalError> {
        let pending = visit.session.pending.as_ref().filter(|pending| now < pending.ends_at);
        let Some(waiting) = pending else { return Ok(None) };
        let Some((holder, _)) = self.holder_of(waiting.holder, now).await? else { return Ok(None) };
        let epoch = holder.account.as_ref().map(|account| account.sign_in_epoch);
        let is_own = match waiting.restores {
            Some(_) => restored_address(waiting, &holder, now).is_some(),
            None => has_address(&holder, &waiting.address)?,
        };
        let still = epoch == Some(waiting.epoch) && is_own;
        Ok(still.then_some((waiting, holder)))
    }

    /// Returns a new id by which an account recognises a browser. Its first four bytes are a keyed hash of the
    /// account's id. Only the portal can tell from them which account it is, so that the new id replaces the account's
    /// earlier one in the browser's cookie.
    pub(super) fn new_device(&self, account: HolderId) -> DeviceId {
        let mut bytes: [u8; 16] = [0; 16];
        self.backend.entropy.fill(&mut bytes);
        let mark = self.backend.lookup.hash("device", &[account.as_bytes()]);
        for (byte, marked) in bytes.iter_mut().zip(mark.iter().take(4)) {
            *byte = *marked;
        }
        DeviceId::from(bytes)
    }

    /// Adds a session to an account's record and remembers its browser. Returns a notification if the browser is new.
    pub(in crate::portal) fn admit_session(
        &self,
        holder: &mut Holder,
        inside: &Visit,
        opening: &NewAccountSession,
        now: Timestamp,
    ) -> Result<Notifications, InternalError> {
        holder.sessions.retain(|session| session.opened.as_ref().is_some_and(|opened| is_live(opened, now)));
        holder.open(opening.entry.clone());
        let surplus = holder.sessions.len().saturating_sub(limits::MAX_SESSIONS);
        holder.sessions.sort_by_key(|session| session.opened.as_ref().map(|opened| opened.seen_at));
        holder.sessions.drain(..surplus);
        let Some(account) = &mut holder.account else { return Ok(Notifications::new()) };
        account.last_sign_in = now;
        account.trusted_browsers.renew(&inside.browser.devices, opening.device, now);
        if let Some(lasts) = self.settings.browser_trust.filter(|_| opening.trusts_browser) {
            account.trusted_browsers.add(TrustedBrowser {
                session: opening.entry.handle,
                device: opening.device,
                browser: inside.browser.name.clone(),
                since: now,
                last_used: now,
                ends: now + lasts,
            });
        }
        let is_new = account.renew_device(&inside.browser.devices, opening.device);
        if is_new { self.notification(holder, inside, EventKind::SignedIn, "", now) } else { Ok(Notifications::new()) }
    }

    /// Deletes the holder that the visitor had before the sign-in. Returns the new session, and the ids for the device
    /// cookie.
    pub(crate) async fn complete_sign_in(
        &self,
        before: &Visit,
        inside: &Visit,
        device: DeviceId,
        now: Timestamp,
    ) -> SignedIn {
        if before.session.holder != inside.session.holder && !before.is_signed_in() {
            // Most visitors have enrolled nothing; only if there was a record is there more to delete.
            let visitor = before.session.holder;
            let forgotten = match self.backend.store.delete(&keys::holder(visitor), Expect::Anything, now).await {
                Ok(true) => self.forget_holder(visitor, now).await,
                Ok(false) => Ok(()),
                Err(fault) => Err(fault.into()),
            };
            figures::follow_up("rest of a visit", forgotten);
        }
        let others = inside.browser.devices.iter().filter(|other| !other.is_of_same_account(&device));
        let devices = std::iter::once(device).chain(others.copied()).collect();
        SignedIn { session: inside.session.clone(), devices, is_new: false }
    }
}

/// Returns the former address that a pending sign-in restores.
fn restored_address(pending: &PendingSignIn, holder: &Holder, now: Timestamp) -> Option<FormerAddress> {
    holder.account.as_ref()?.former_address(pending.restores?, now).cloned()
}

/// Returns the visit as it is after the sign-in.
pub(super) fn inside(visit: &Visit, holder: HolderId, now: Timestamp) -> Visit {
    let (kind, ends_at) = (SessionKind::Account, now + limits::ACCOUNT_SESSION_LIFETIME);
    let session = Session { handle: visit.session.handle, holder, kind, begun_at: now, ends_at, pending: None };
    Visit { session, ..visit.clone() }
}

/// Returns the session's entry in the account's record, with the proof of the email code.
fn entry(inside: &Visit, email: Option<&FactorRecord>, proved_at: Timestamp) -> Result<SessionEntry, Refusal> {
    let email = email.ok_or(Refusal::NoSignIn)?;
    let opened = Some(origin(inside));
    Ok(SessionEntry { handle: inside.session.handle, proofs: vec![Proof::new(email.id, GRADE, proved_at)], opened })
}

/// Returns what the account's record says about the beginning of a session.
pub(super) fn origin(inside: &Visit) -> SessionOrigin {
    let (at, browser, network) = (inside.session.begun_at, inside.browser.name.clone(), inside.network.to_string());
    SessionOrigin { at, seen_at: at, browser, network, is_remembered: false, is_recovery: false }
}
