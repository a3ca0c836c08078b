//! The account policy: which proof each change needs, and what the change revokes. Every function is pure. Use cases
//! call them inside the conditional write that completes a change. `docs/security.md` states the resulting guarantees.
//!
//! A proof has a [`Grade`]: email, a code or an unapproved key, or an approved key. An account remembers the highest
//! grade that it has had, its *required grade*, and only its owner can lower it. So a factor that is suspended, or that
//! an operator removes, never makes a weaker one sufficient.

use crate::factor::{Unreadable, email_code, has_second_factor, is_second_factor, recovery_codes, security_key};
use crate::model::{
    ChangeNumber, FactorId, FactorKind, FactorRecord, FormerAddress, Grade, Holder, Refusal, SessionHandle, Timestamp,
};
use crate::rules::level::Level;
use crate::rules::step_up::{self, MAX_PROOF_AGE};

/// A change that a session makes to its account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountAction {
    /// Enrolling a second factor.
    AddFactor,
    /// Removing a usable or suspended factor.
    RemoveFactor(FactorId),
    /// Making a suspended factor usable again.
    KeepFactor(FactorId),
    /// Approving a security key for level 3.
    ApproveKey,
    /// Changing or releasing an address.
    ChangeAddress,
    /// Deleting the account.
    Delete,
    /// Creating an app password whose highest level is this one.
    CreateAppPassword(u8),
    /// Anything else: renaming factors, renewing recovery codes, ending sessions, exporting data.
    Manage,
}

/// Returns the grade of a proof by this factor.
pub fn grade(factor: &FactorRecord) -> Grade {
    if factor.kind == email_code::KIND {
        Grade::Mail
    } else if factor.kind == security_key::KIND && !factor.provenance.needs_approval {
        Grade::Key
    } else {
        Grade::Code
    }
}

fn highest_grade<'a>(factors: impl Iterator<Item = &'a FactorRecord>) -> Grade {
    factors.filter(|factor| is_second_factor(factor)).map(grade).max().unwrap_or_default()
}

/// Returns the required grade of an account.
pub fn required_grade(holder: &Holder) -> Grade {
    let remembered = holder.account.as_ref().map(|account| account.required_grade).unwrap_or_default();
    remembered.max(highest_grade(holder.factors.iter()))
}

/// Returns whether an email code alone must not sign in, even if no second factor is usable.
pub fn requires_second_factor(holder: &Holder) -> bool {
    required_grade(holder) > Grade::Mail
}

/// Returns the kinds of the usable factors that prove at least `minimum`.
pub fn kinds_with_grade(holder: &Holder, minimum: Grade) -> Vec<FactorKind> {
    let mut kinds = Vec::new();
    for factor in &holder.factors {
        if factor.confirmed_at.is_some() && grade(factor) >= minimum && !kinds.contains(&factor.kind) {
            kinds.push(factor.kind.clone());
        }
    }
    kinds
}

/// Returns the level of a session.
pub fn level(holder: &Holder, session: SessionHandle) -> Level {
    let proofs = holder.proofs(session);
    if holder.account.is_none() {
        return Level::for_visitor(proofs);
    }
    let is_remembered = holder.session_origin(session).is_some_and(|origin| origin.is_remembered);
    Level::for_account(proofs, requires_second_factor(holder), is_remembered)
}

/// Returns whether a session redeemed a recovery link within the last 10 minutes, and may therefore enrol factors.
pub fn is_recovering(holder: &Holder, session: SessionHandle, now: Timestamp) -> bool {
    holder.session_origin(session).is_some_and(|origin| origin.is_recovery && now <= origin.at + MAX_PROOF_AGE)
}

/// Returns the highest grade that a session has proved within the last 10 minutes.
pub fn fresh_grade(holder: &Holder, session: SessionHandle, now: Timestamp) -> Option<Grade> {
    step_up::grade_within(MAX_PROOF_AGE, holder.proofs(session), now)
}

fn needed_grade(action: AccountAction, holder: &Holder) -> Grade {
    let required = required_grade(holder);
    let review_grade =
        |id| holder.suspended().find(|factor| factor.id == id).map(|factor| factor.provenance.authorized_by);
    let needed = match action {
        AccountAction::AddFactor | AccountAction::Manage => None,
        AccountAction::RemoveFactor(id) => holder.any_factor(id).map(grade).max(review_grade(id)),
        AccountAction::KeepFactor(id) => review_grade(id),
        AccountAction::ApproveKey | AccountAction::ChangeAddress | AccountAction::Delete => Some(required),
        AccountAction::CreateAppPassword(level) => Some(Grade::for_level(level)),
    };
    needed.unwrap_or_default().max(required.min(Grade::Code))
}

/// Checks that a session may make a change now, and returns the grade that authorises it.
///
/// # Errors
///
/// [`Refusal::StepUp`] if a fresh proof is missing; [`Refusal::ApprovedKeyNeeded`] or [`Refusal::SecondFactorNeeded`]
/// if no usable factor can provide it.
pub fn authorize(
    action: AccountAction,
    holder: &Holder,
    session: SessionHandle,
    now: Timestamp,
) -> Result<Grade, Refusal> {
    if action == AccountAction::AddFactor && is_recovering(holder, session, now) {
        return Ok(Grade::Key);
    }
    let needed = needed_grade(action, holder);
    fresh_grade(holder, session, now).filter(|fresh| *fresh >= needed).ok_or_else(|| {
        match (kinds_with_grade(holder, needed), needed) {
            (with, _) if !with.is_empty() => Refusal::StepUp { with },
            (_, Grade::Key) => Refusal::ApprovedKeyNeeded,
            _ => Refusal::SecondFactorNeeded,
        }
    })
}

/// Adds a confirmed factor that a proof of grade `authorized_by` has authorised, replacing one with the same id.
/// Returns the grade of the factor. The first second factor of an account signs out everybody but the session `actor`.
pub fn add_factor(
    holder: &mut Holder,
    mut factor: FactorRecord,
    authorized_by: Grade,
    actor: SessionHandle,
    now: Timestamp,
) -> Grade {
    holder.factors.retain(|other| other.id != factor.id);
    let required = required_grade(holder);
    if holder.account.is_some() {
        factor.provenance.authorized_by = authorized_by;
        factor.provenance.needs_approval =
            factor.kind == security_key::KIND && required == Grade::Key && authorized_by < Grade::Key;
        if required == Grade::Mail {
            revoke_access(holder, Some(actor));
        }
    }
    let (id, grade) = (factor.id, grade(&factor));
    holder.factors.push(factor);
    record_addition(holder, &[id], now);
    // An attacker with mailbox access can trigger a notification during a recovery. Its link must not suspend the new
    // factor.
    if is_recovering(holder, actor, now)
        && let (Some(account), Some(factor)) = (&holder.account, holder.factors.last_mut())
    {
        factor.provenance.added_by = account.changes.last_unreportable();
    }
    grade
}

/// Records that factors became usable or stronger in one change, so that a report of that change suspends them.
pub fn record_addition(holder: &mut Holder, ids: &[FactorId], now: Timestamp) {
    remember_required_grade(holder);
    let Some(account) = &mut holder.account else { return };
    let change = account.changes.advance(now);
    account.trusted_browsers.clear();
    for factor in holder.factors.iter_mut().filter(|factor| ids.contains(&factor.id)) {
        factor.provenance.added_by = change;
    }
}

fn remember_required_grade(holder: &mut Holder) {
    let required = required_grade(holder);
    if let Some(account) = &mut holder.account {
        account.required_grade = required;
        account.has_had_second_factor |= required > Grade::Mail;
    }
}

/// Makes a suspended factor usable again. Does nothing if there is no such factor.
pub fn keep_factor(holder: &mut Holder, id: FactorId, now: Timestamp) {
    let Some(account) = &mut holder.account else { return };
    let Some(factor) = account.suspended.extract_if(.., |factor| factor.id == id).next() else { return };
    holder.factors.push(factor);
    record_addition(holder, &[id], now);
}

/// Approves a usable security key.
pub fn approve_key(holder: &mut Holder, id: FactorId, now: Timestamp) {
    for key in holder.factors.iter_mut().filter(|factor| factor.id == id) {
        key.provenance.needs_approval = false;
        key.provenance.authorized_by = Grade::Key;
    }
    // A suspended first key may be an intruder's. From now on, a relayed code must not be enough to keep it.
    let suspended = holder.account.iter_mut().flat_map(|account| &mut account.suspended);
    for key in suspended.filter(|factor| grade(factor) == Grade::Key) {
        key.provenance.authorized_by = Grade::Key;
    }
    record_addition(holder, &[id], now);
}

/// Returns the required grade that an account would have after its owner removed a factor.
pub fn required_grade_without(holder: &Holder, id: FactorId) -> Grade {
    let required = required_grade(holder);
    if holder.any_factor(id).is_some_and(|factor| is_second_factor(factor) && grade(factor) == required) {
        highest_grade(holder.all_factors().filter(|factor| factor.id != id))
    } else {
        required
    }
}

/// Removes a factor for the owner's session `actor`. This is the only change that lowers the required grade. Recovery
/// codes are removed with the last second factor.
///
/// # Errors
///
/// [`Refusal::LastUsableFactor`] if the owner could not sign in afterwards.
pub fn remove_as_owner(holder: &mut Holder, id: FactorId, actor: SessionHandle) -> Result<(), Refusal> {
    let (required, had_second) = (required_grade_without(holder, id), has_second_factor(holder));
    revoke_factors(holder, Some(actor), |factor| {
        factor.id == id || (required == Grade::Mail && factor.kind == recovery_codes::KIND)
    });
    if required > Grade::Mail && had_second && !has_second_factor(holder) {
        return Err(Refusal::LastUsableFactor);
    }
    if let Some(account) = &mut holder.account {
        account.required_grade = required;
    }
    // Left in place, the session would become valid again if the required grade fell.
    if level(holder, actor) == Level::NONE {
        holder.sessions.retain(|session| session.handle != actor);
    }
    Ok(())
}

/// Removes the selected factors, usable or suspended, with the sessions (except `actor`), browser trust and app
/// password levels that depend on them. The required grade stays.
pub fn revoke_factors(holder: &mut Holder, actor: Option<SessionHandle>, select: impl Fn(&FactorRecord) -> bool) {
    remember_required_grade(holder);
    let ids: Vec<_> = holder.factors.iter().filter(|factor| select(factor)).map(|factor| factor.id).collect();
    for id in ids {
        holder.remove(id, actor);
    }
    holder.sessions.retain(|session| {
        Some(session.handle) == actor || !session.origin.as_ref().is_some_and(|origin| origin.is_remembered)
    });
    let max_level = highest_grade(holder.factors.iter()).level();
    let Some(account) = &mut holder.account else { return };
    account.suspended.retain(|factor| !select(factor));
    account.trusted_browsers.clear();
    for level in account.app_passwords.iter_mut().flat_map(|password| password.levels.values_mut()) {
        *level = max_level.min(*level);
    }
}

/// Ends all sessions except `actor`, with their unfinished enrolments, and all pending sign-ins, browser trust and app
/// passwords.
pub fn revoke_access(holder: &mut Holder, actor: Option<SessionHandle>) {
    holder.sessions.retain(|session| Some(session.handle) == actor);
    holder
        .factors
        .retain(|factor| factor.confirmed_at.is_some() || actor.is_some_and(|actor| factor.is_visible_to(actor)));
    if let Some(account) = &mut holder.account {
        account.end_sign_ins();
        account.trusted_browsers.clear();
        account.app_passwords.clear();
    }
}

/// Returns whether a report of the change `since` suspends a factor.
pub fn is_suspect(factor: &FactorRecord, since: ChangeNumber) -> bool {
    factor.confirmed_at.is_some() && factor.kind != email_code::KIND && factor.provenance.added_by >= since
}

/// Applies "This wasn't me" from `address` for the change `since`: revokes all access, and suspends the factors that
/// were added by that change or later. Removes no confirmed factor and restores nothing.
pub fn report(holder: &mut Holder, address: FactorId, since: ChangeNumber, now: Timestamp) {
    remember_required_grade(holder);
    revoke_access(holder, None);
    let Some(account) = &mut holder.account else { return };
    account.suspended.extend(holder.factors.extract_if(.., |factor| is_suspect(factor, since)));
    account.forget_devices();
    account.changes.record_report(address, since, now);
}

/// Consumes the recovery link: revokes all access, removes suspended factors and voids all report links.
pub fn redeem_recovery_link(holder: &mut Holder, now: Timestamp) {
    revoke_access(holder, None);
    if let Some(account) = &mut holder.account {
        account.recovery_link = None;
        account.suspended.clear();
        account.changes.void_links(now);
    }
}

/// Returns whether a factor can restore a former address: it is older than the change, and at least as strong as the
/// proof that authorised it.
pub fn can_restore(factor: &FactorRecord, former: &FormerAddress) -> bool {
    factor.confirmed_at.is_some()
        && factor.provenance.added_by < former.replaced_by
        && grade(factor) >= former.authorized_by.max(Grade::Code)
}

/// Returns whether a key may sign in alone. Otherwise a thief could set a PIN on a key that never had one.
///
/// # Errors
///
/// If the factor is not a readable security key.
pub fn can_sign_in_alone(key: &FactorRecord) -> Result<bool, Unreadable> {
    Ok(key.provenance.verified_user_with_email || security_key::State::read(&key.state)?.verified_at_registration)
}

/// Lets a key that was just used sign in alone from now on, if it verified its user in a session that has passed the
/// email code. Ignores other kinds of factor.
///
/// # Errors
///
/// If the state of the key cannot be read.
pub fn record_user_verification(holder: &mut Holder, id: FactorId, session: SessionHandle) -> Result<(), Unreadable> {
    let has_email = holder.proofs(session).iter().any(|proof| proof.grade == Grade::Mail);
    for key in holder.factors.iter_mut().filter(|factor| factor.id == id && factor.kind == security_key::KIND) {
        key.provenance.verified_user_with_email |= has_email && security_key::State::read(&key.state)?.verified;
    }
    Ok(())
}
