//! The account security policy: which verification each change to an account requires, and which access it revokes.
//!
//! These are pure functions, which are called inside the compare-and-set that commits the change. See
//! `docs/security/README.md` for the guarantees.
//!
//! Each time a session verifies a factor, it gains a *proof*, which records the factor, the time and a level
//! ([`FactorLevel`]). An email code gives level 1. Any other code, or a passkey that is waiting for approval, gives
//! level 2. An approved passkey gives level 3.
//!
//! An account's *required* level is the highest level that its factors have ever reached, and only the owner can lower
//! it. So when a factor is suspended, or an administrator removes it, a weaker factor never becomes sufficient.

mod roles;
mod staying;

pub use roles::{
    can_become_console_passkey, console_passkeys, is_console_passkey, make_console_passkey, role_proof,
    valid_admin_tokens,
};
pub use staying::{check_not_remembered, needs_pin_or_email_code, new_proof, verifies_user};

use crate::factor::{Unreadable, email_code, has_second_factor, is_second_factor, passkey, recovery_codes};
use crate::model::{
    ChangeNumber, DeviceHandle, FactorId, FactorKind, FactorLevel, FactorRecord, FormerAddress, Issuer, Refusal,
    SessionHandle, Timestamp, User,
};
use crate::rules::level::Level;
use crate::rules::step_up::{self, MAX_PROOF_AGE};

/// How many times a session may sign out newer devices before it has to verify a factor again. "Newer" means that the
/// device signed in after the session's last verification. Two is enough to sign out a suspicious device, and then all
/// other devices.
const MAX_SIGN_OUTS: u8 = 2;

/// A change that an owner makes to their own account, and that requires authorisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnerAction {
    /// Enrolling a second factor.
    AddFactor,
    /// Removing a usable or suspended factor.
    RemoveFactor(FactorId),
    /// Making a suspended factor usable again.
    KeepFactor(FactorId),
    /// Approving a passkey, so that it gives level 3.
    ApprovePasskey,
    /// Changing or releasing an email address.
    ChangeAddress,
    /// Deleting the account.
    Delete,
    /// Creating an app password with the given maximum access level.
    CreateAppPassword(u8),
    /// Anything else: renaming factors, renewing recovery codes, ending sessions, exporting data.
    Manage,
}

/// Returns the assurance level that this factor provides.
pub fn factor_level(factor: &FactorRecord) -> FactorLevel {
    if factor.kind == email_code::KIND {
        FactorLevel::Mail
    } else if factor.kind == passkey::KIND && !factor.provenance.needs_approval {
        FactorLevel::Passkey
    } else {
        FactorLevel::Code
    }
}

fn highest_level<'a>(factors: impl Iterator<Item = &'a FactorRecord>) -> FactorLevel {
    factors.filter(|factor| is_second_factor(factor)).map(factor_level).max().unwrap_or_default()
}

/// Returns the account's required level. This is the highest level that its factors have ever reached, unless the owner
/// has lowered it.
pub fn required_level(user: &User) -> FactorLevel {
    let remembered = user.account.as_ref().map_or_default(|account| account.required_level);
    remembered.max(highest_level(user.factors.iter()))
}

/// Returns whether sign-in requires a second factor. This can be true even if none is currently usable.
pub fn requires_second_factor(user: &User) -> bool {
    required_level(user) > FactorLevel::Mail
}

/// Returns the kinds of confirmed factors whose assurance level is at least `minimum`.
pub fn kinds_with_level(user: &User, minimum: FactorLevel) -> Vec<FactorKind> {
    let mut kinds = Vec::new();
    for factor in &user.factors {
        if factor.confirmed_at.is_some() && factor_level(factor) >= minimum && !kinds.contains(&factor.kind) {
            kinds.push(factor.kind.clone());
        }
    }
    kinds
}

/// Returns the session's access level.
pub fn level(user: &User, session: SessionHandle) -> Level {
    let proofs = user.proofs(session);
    if user.account.is_none() {
        return Level::for_visitor(proofs);
    }
    Level::for_account(proofs, requires_second_factor(user))
}

/// Returns whether a session redeemed a recovery link within the last 10 minutes, and may therefore enrol factors.
pub fn is_recovering(user: &User, session: SessionHandle, now: Timestamp) -> bool {
    user.session_origin(session).is_some_and(|origin| origin.is_recovery && now <= origin.at + MAX_PROOF_AGE)
}

/// Returns the highest assurance level verified in this session within the last 10 minutes.
pub fn fresh_level(user: &User, session: SessionHandle, now: Timestamp) -> Option<FactorLevel> {
    step_up::level_within(MAX_PROOF_AGE, user.proofs(session), now)
}

/// Returns the level that the owner must verify in order to keep or remove a suspended factor. It is the higher of two
/// levels: the factor's own level, and the level that authorised adding the factor.
///
/// For example, a code is not enough to decide about an approved passkey. Otherwise somebody who has phished a code
/// could keep their own passkey, or remove the owner's.
pub fn review_level(factor: &FactorRecord) -> FactorLevel {
    factor_level(factor).max(factor.provenance.authorized_by)
}

fn needed_level(action: OwnerAction, user: &User) -> FactorLevel {
    let required = required_level(user);
    let needed = match action {
        OwnerAction::AddFactor | OwnerAction::Manage => None,
        OwnerAction::RemoveFactor(id) | OwnerAction::KeepFactor(id) => {
            let suspended = user.suspended().find(|factor| factor.id == id);
            suspended.map(review_level).or_else(|| user.factor(id).map(factor_level))
        }
        OwnerAction::ApprovePasskey => Some(FactorLevel::Passkey),
        OwnerAction::ChangeAddress | OwnerAction::Delete => Some(required),
        OwnerAction::CreateAppPassword(level) => Some(FactorLevel::from_number(level)),
    };
    needed.unwrap_or_default().max(required.min(FactorLevel::Code))
}

/// Checks that the session may perform `action`, and returns its current assurance level.
///
/// # Errors
///
/// [`Refusal::StepUp`] if step-up is required; [`Refusal::ApprovedKeyNeeded`] or [`Refusal::SecondFactorNeeded`] if no
/// usable factor is strong enough.
pub fn authorize(
    action: OwnerAction,
    user: &User,
    session: SessionHandle,
    now: Timestamp,
) -> Result<FactorLevel, Refusal> {
    if action == OwnerAction::AddFactor && is_recovering(user, session, now) {
        return Ok(FactorLevel::Passkey);
    }
    let needed = needed_level(action, user);
    fresh_level(user, session, now).filter(|fresh| *fresh >= needed).ok_or_else(|| {
        match (kinds_with_level(user, needed), needed) {
            (with, _) if !with.is_empty() => Refusal::StepUp { with },
            (_, FactorLevel::Passkey) => Refusal::ApprovedKeyNeeded,
            _ => Refusal::SecondFactorNeeded,
        }
    })
}

/// Limits how often a session can sign other devices out without verifying a factor again. Otherwise a thief with a
/// stolen session could keep ending the owner's new sessions.
///
/// `device` is the device to sign out, or `None` for all other devices. Each sign-out is counted against the proof (the
/// factor verification) that [authorised](authorize) it. Signing out a device that signed in before that proof is not
/// counted. Signing out all other devices always counts, because it also ends sign-ins that are still in progress,
/// which the account's record does not list.
///
/// # Errors
///
/// [`Refusal::StepUp`] if the proof is used up. Only this session can use up its own proof.
pub fn count_sign_out(user: &mut User, actor: SessionHandle, device: Option<DeviceHandle>) -> Result<(), Refusal> {
    let needed = needed_level(OwnerAction::Manage, user);
    let mut origins = user.sessions.iter().filter_map(|session| session.origin.as_ref());
    let signed_in_at = origins.find(|origin| Some(origin.device) == device).map(|origin| origin.at);

    let proofs = user.sessions.iter_mut().filter(|session| session.handle == actor).flat_map(|it| &mut it.proofs);
    if let Some(proof) = proofs.filter(|proof| proof.level >= needed).max_by_key(|proof| proof.at)
        && (device.is_none() || signed_in_at > Some(proof.at))
    {
        let count = proof.sign_outs.get_or_insert(0);
        if *count >= MAX_SIGN_OUTS {
            return Err(Refusal::StepUp { with: kinds_with_level(user, needed) });
        }
        *count += 1;
    }
    Ok(())
}

/// Returns whether a new passkey has to wait for approval. This does not cover a passkey that is added with an approved
/// passkey or a recovery link. `needs_level_3` says whether a rule that requires level 3 admits the account.
///
/// An account's first passkey is approved at once if the enrolment window is open. It is also approved at once if
/// `needs_level_3` is false, because the passkey then opens nothing that a code would not. Every further passkey has to
/// wait.
pub fn new_passkey_needs_approval(user: &User, needs_level_3: bool, now: Timestamp) -> bool {
    let is_first = user.account.is_none() || required_level(user) < FactorLevel::Passkey;
    !is_first || (needs_level_3 && user.is_enrolment_window_closed(now))
}

/// Like [`add_factor`], but for a passkey, which [may have to wait for approval](new_passkey_needs_approval).
pub fn add_passkey(
    user: &mut User,
    mut key: FactorRecord,
    authorized_by: FactorLevel,
    needs_level_3: bool,
    actor: SessionHandle,
    now: Timestamp,
) -> FactorLevel {
    key.provenance.needs_approval =
        authorized_by < FactorLevel::Passkey && new_passkey_needs_approval(user, needs_level_3, now);
    add_factor(user, key, authorized_by, actor, now)
}

/// Returns whether [adding a factor](add_factor) now would sign another browser out.
pub fn new_factor_ends_other_sessions(user: &User) -> bool {
    user.sessions.len() > 1 && required_level(user) == FactorLevel::Mail
}

/// Adds or replaces a confirmed factor and returns its assurance level. Adding the account's first second factor
/// revokes all sessions except `actor`.
///
/// This function does not decide whether a passkey has to wait for approval. Use [`add_passkey`] for that.
pub fn add_factor(
    user: &mut User,
    mut factor: FactorRecord,
    authorized_by: FactorLevel,
    actor: SessionHandle,
    now: Timestamp,
) -> FactorLevel {
    user.factors.retain(|other| other.id != factor.id);
    let required = required_level(user);
    if user.account.is_some() {
        factor.provenance.authorized_by = authorized_by;
        if required == FactorLevel::Mail {
            revoke_access(user, Some(actor));
        }
    }
    if let Some(account) = &mut user.account
        && let Some(credential) = credential_id(&factor)
    {
        account.forget_removed_credential(&credential);
    }

    let id = factor.id;
    let level = factor_level(&factor);
    user.factors.push(factor);
    record_addition(user, &[id], now);

    // Make sure that "This wasn't me" links that have already been sent cannot suspend a factor that is added during a
    // recovery. An attacker who can read the mailbox could otherwise trigger a notification during the recovery, and
    // use its link to suspend the new factor.
    if is_recovering(user, actor, now)
        && let (Some(account), Some(factor)) = (&user.account, user.factors.last_mut())
    {
        factor.provenance.added_by = account.changes.last_unreportable();
    }
    level
}

/// Tags added or upgraded factors with a new change number, so that a "This wasn't me" link can suspend them.
pub fn record_addition(user: &mut User, ids: &[FactorId], now: Timestamp) {
    remember_required_level(user);
    let Some(account) = &mut user.account else { return };
    let change = account.changes.advance(now);
    for factor in user.factors.iter_mut().filter(|factor| ids.contains(&factor.id)) {
        factor.provenance.added_by = change;
    }
}

fn remember_required_level(user: &mut User) {
    let required = required_level(user);
    if let Some(account) = &mut user.account {
        account.required_level = required;
        account.has_had_second_factor |= required > FactorLevel::Mail;
    }
}

/// Makes a suspended factor usable again, at the level that it had before. Does nothing if there is no such factor.
pub fn resume_factor(user: &mut User, id: FactorId, now: Timestamp) {
    let Some(account) = &mut user.account else { return };
    let Some(factor) = account.suspended.extract_if(.., |factor| factor.id == id).next() else { return };
    user.factors.push(factor);
    record_addition(user, &[id], now);
}

/// Makes a suspended passkey usable again at an administrator's request. This is [`resume_factor`] with one more
/// precaution.
///
/// An intruder who added the passkey knows its approval code, and may have used that code to deceive the administrator.
/// So the passkey cannot sign in on its own until it has been used once together with an email code.
pub fn revive_passkey(user: &mut User, id: FactorId, now: Timestamp) {
    let mut suspended = user.account.iter_mut().flat_map(|account| &mut account.suspended);
    if let Some(key) = suspended.find(|key| key.id == id) {
        key.provenance.is_revived = true;
        key.provenance.verified_user_with_email = false;
    }
    resume_factor(user, id, now);
}

/// Returns whether the factor is a usable, approved passkey.
pub fn is_approved_passkey(user: &User, id: FactorId) -> bool {
    user.factor(id).is_some_and(|factor| factor_level(factor) == FactorLevel::Passkey)
}

/// Approves a usable passkey. The approval is recorded as if the passkey had just been added, so that "This wasn't me"
/// can suspend it.
///
/// Nothing is recorded if the passkey was already approved. Otherwise a second approval would let more recent "This
/// wasn't me" links suspend an old passkey.
pub fn approve_passkey(user: &mut User, id: FactorId, now: Timestamp) {
    let was_approved = is_approved_passkey(user, id);
    for key in user.factors.iter_mut().filter(|factor| factor.id == id) {
        key.provenance.needs_approval = false;
        key.provenance.authorized_by = FactorLevel::Passkey;
    }
    if !was_approved {
        record_addition(user, &[id], now);
    }
}

/// Returns what the account's required assurance level would be after removing factor `id`.
pub fn required_level_without(user: &User, id: FactorId) -> FactorLevel {
    let required = required_level(user);
    if user.any_factor(id).is_some_and(|factor| is_second_factor(factor) && factor_level(factor) == required) {
        highest_level(user.all_factors().filter(|factor| factor.id != id))
    } else {
        required
    }
}

/// Removes a factor at the owner's request. This is the only way to lower the required assurance level. Removing the
/// last second factor also removes the recovery codes.
///
/// # Errors
///
/// [`Refusal::LastUsableFactor`] if the owner could not sign in afterwards.
pub fn remove_as_owner(user: &mut User, id: FactorId, actor: SessionHandle) -> Result<(), Refusal> {
    let required = required_level_without(user, id);
    let had_second = has_second_factor(user);

    revoke_factors(user, Some(actor), |factor| {
        factor.id == id || (required == FactorLevel::Mail && factor.kind == recovery_codes::KIND)
    });
    if required > FactorLevel::Mail && had_second && !has_second_factor(user) {
        return Err(Refusal::LastUsableFactor);
    }

    if let Some(account) = &mut user.account {
        account.required_level = required;
    }
    // If the removal leaves the acting session without any level, delete the session. Otherwise it would become valid
    // again if the required level dropped later.
    if level(user, actor) == Level::NONE {
        user.sessions.retain(|session| session.handle != actor);
    }
    Ok(())
}

/// Removes the selected factors, and revokes what was obtained with them: sessions (except `actor`), OpenID Connect
/// grants, admin tokens and the levels of app passwords. The account's required level stays the same.
pub fn revoke_factors(user: &mut User, actor: Option<SessionHandle>, select: impl Fn(&FactorRecord) -> bool) {
    remember_required_level(user);
    let credentials: Vec<_> = user.all_factors().filter(|factor| select(factor)).filter_map(credential_id).collect();
    let ids: Vec<_> = user.factors.iter().filter(|factor| select(factor)).map(|factor| factor.id).collect();

    for id in &ids {
        user.remove(*id, actor);
    }
    let max_level = highest_level(user.factors.iter()).number();

    let Some(account) = &mut user.account else { return };
    account.suspended.retain(|factor| !select(factor));
    for credential in credentials {
        account.remember_removed_credential(credential);
    }

    account.organisation.revoke_for_factors(&ids, max_level, &mut account.changes);
}

/// Returns the credential ID of a passkey, or `None` for other factors. A corrupt passkey also gives `None` instead of
/// an error, because it must remain possible to remove it.
fn credential_id(factor: &FactorRecord) -> Option<Vec<u8>> {
    passkey::State::of(factor).map(|key| key.credential_id)
}

/// Ends all sessions except `actor`, and all pending sign-ins, OpenID Connect grants and admin tokens.
///
/// This is exactly what happens when an administrator ends an account's sessions. Other events differ as follows:
///
/// - When the owner ends the other sessions, the account also [forgets the other returning
///   browsers](crate::model::Account::forget_browsers_except).
/// - [`revoke_access`] also ends app passwords and pending enrolments. It is used when the first second factor is
///   added, after "This wasn't me", in a recovery, when the account is disabled, and when an administrator resets the
///   factors or changes the address.
/// - When the owner changes the address, admin tokens are kept, so [`User::end_other_sessions`] is called instead.
pub fn end_sessions(user: &mut User, actor: Option<SessionHandle>) {
    match actor {
        Some(actor) => user.end_other_sessions(actor),
        None => user.sessions.clear(),
    }
    if let Some(account) = &mut user.account {
        account.end_sign_ins();
        account.revoke_admin_tokens();
    }
}

/// Like [`end_sessions`], and also revokes all app passwords and the pending enrolments of the ended sessions.
pub fn revoke_access(user: &mut User, actor: Option<SessionHandle>) {
    end_sessions(user, actor);
    user.factors
        .retain(|factor| factor.confirmed_at.is_some() || actor.is_some_and(|actor| factor.is_visible_to(actor)));
    if let Some(account) = &mut user.account {
        account.organisation.app_passwords.clear();
    }
}

/// Disables an account. This revokes all access, the account's recovery link and invitation, and the invitations and
/// recovery links that it has issued to others. Its factors, groups and history are kept.
pub fn disable(user: &mut User, now: Timestamp) {
    revoke_on_disabling(user, now);
    if let Some(account) = &mut user.account {
        account.disabled_at.get_or_insert(now);
        // Forget who invited the account. Whoever enables it again vouches for it from then on, instead of the inviter.
        account.accepted_invitation = None;
    }
}

/// Like [`disable`], for an account whose directory entry is disabled or missing. The account is marked as disabled by
/// the directory, and the mark stays until its entry is active again.
pub fn disable_by_directory(user: &mut User, now: Timestamp) {
    revoke_on_disabling(user, now);
    if let Some(link) = user.account.as_mut().and_then(|account| account.organisation.directory.as_mut()) {
        link.disabled_at.get_or_insert(now);
    }
}

fn revoke_on_disabling(user: &mut User, now: Timestamp) {
    revoke_access(user, None);
    if let Some(account) = &mut user.account {
        account.recovery_link = None;
        account.changes.withdraw_all(now);
        if let Some(invitation) = &mut account.invitation {
            invitation.is_revoked = true;
        }
    }
}

/// Returns whether the account that issued an invitation or a recovery link still backs it. `user` is the issuer's
/// record. The result is `false` if that account was deleted, has passed its end date, or has withdrawn the invitation
/// or link.
pub fn upholds(user: Option<&User>, issuer: Issuer, now: Timestamp) -> bool {
    let user = user.filter(|user| !user.has_ended(now));
    user.and_then(|user| user.account.as_ref()).is_some_and(|account| account.changes.upholds(issuer))
}

/// Returns whether the "This wasn't me" link for change `since` would suspend `factor`.
pub fn is_suspect(factor: &FactorRecord, since: ChangeNumber) -> bool {
    is_reviewable(factor) && factor.provenance.added_by >= since
}

/// Previews what the "This wasn't me" link for change `since` would do, as two lists. The first has the factors that
/// the link would suspend. The second has older passkeys that would stay usable, but would no longer open the admin
/// console.
pub fn reported_factors(user: &User, since: ChangeNumber) -> [Vec<&FactorRecord>; 2] {
    let confirmations = || user.role().into_iter().flat_map(|grant| &grant.owner_confirmations);
    let (suspended, mut older): (Vec<_>, _) = user.factors.iter().partition(|factor| is_suspect(factor, since));
    older.retain(|key| confirmations().any(|it| it.key == key.id && it.change >= since));
    [suspended, older]
}

/// Applies "This wasn't me". `address` is the email factor that received the link, and `since` is the reported change.
///
/// All access is revoked. Whatever the reported change or a later one added is disabled: factors are suspended,
/// invitations and recovery links are withdrawn, and console passkeys that the owner confirmed lose that status. No
/// confirmed factor is removed, and nothing that was removed comes back.
pub fn report(user: &mut User, address: FactorId, since: ChangeNumber, now: Timestamp) {
    remember_required_level(user);
    revoke_access(user, None);
    let Some(account) = &mut user.account else { return };
    account.suspended.extend(user.factors.extract_if(.., |factor| is_suspect(factor, since)));
    if let Some(grant) = &mut account.organisation.role {
        // Remove the console passkeys that the owner confirmed at or after the reported change. Any passkey that was
        // confirmed with one of them is removed too, because its confirmation came later still.
        grant.owner_confirmations.retain(|confirmation| confirmation.change < since);
    }
    account.forget_browsers();
    account.changes.withdraw_since(since, now);
    account.changes.record_report(address, since, now);
}

/// The owner's answers during an account recovery, which lists the account's factors and asks which of them are lost or
/// unknown.
#[derive(Clone, Debug, Default)]
pub struct FactorReview {
    /// The number of the account's latest change at the time when the list was shown.
    pub as_of: ChangeNumber,
    /// The listed factors that the owner has lost or did not add.
    pub marked: Vec<FactorId>,
    /// The time from which an intruder may have acted in the owner's name. If the owner says that they did not add some
    /// factors, this is when the first of those factors was added. The time is taken from the list that was shown,
    /// because the intruder could remove the factor before the recovery is complete.
    pub intruder_since: Option<Timestamp>,
}

impl FactorReview {
    /// Returns whether the recovery removes this usable factor. Besides the factors that the owner marked, it removes
    /// those that were added after the list was shown, because an intruder can sign in until the recovery is complete.
    fn removes(&self, factor: &FactorRecord) -> bool {
        is_reviewable(factor) && (self.marked.contains(&factor.id) || factor.provenance.added_by > self.as_of)
    }
}

/// Returns whether a recovery asks the owner about this factor. It asks about every confirmed factor, including
/// recovery codes, except the email address.
pub fn is_reviewable(factor: &FactorRecord) -> bool {
    factor.confirmed_at.is_some() && factor.kind != email_code::KIND
}

/// Uses up the recovery link, and returns the factors that this removed.
///
/// All access is revoked, the suspended factors and those that the `review` rejects are removed, and existing "This
/// wasn't me" links stop working. If the review [has found an intruder](FactorReview::intruder_since), the invitations
/// and recovery links that the account has issued since the intrusion are withdrawn too.
pub fn redeem_recovery_link(user: &mut User, review: &FactorReview, now: Timestamp) -> Vec<FactorRecord> {
    let selected = user.factors.iter().filter(|factor| review.removes(factor));
    let removed: Vec<_> = selected.chain(user.suspended()).cloned().collect();

    revoke_access(user, None);
    revoke_factors(user, None, |factor| removed.iter().any(|it| it.id == factor.id));
    if let Some(account) = &mut user.account {
        account.recovery_link = None;
        if let Some(since) = review.intruder_since {
            account.changes.withdraw_since(ChangeNumber::first_at(since), now);
        }
        account.changes.invalidate_links(now);
    }
    removed
}

/// Returns whether `factor` can authorise restoring a former email address. It must predate the address change and be
/// at least as strong as the factor used for that change.
pub fn can_restore(factor: &FactorRecord, former: &FormerAddress) -> bool {
    factor.confirmed_at.is_some()
        && factor.provenance.added_by < former.replaced_by
        && factor_level(factor) >= former.authorized_by.max(FactorLevel::Code)
}

/// Returns whether the passkey may sign in on its own, without an email code.
///
/// The passkey must have checked a PIN or biometrics before, either when it was registered or in a session that also
/// verified an email code. Otherwise a thief could set a PIN on a stolen security key that had none, and sign in with
/// it.
///
/// # Errors
///
/// Fails if the factor is not a readable passkey.
pub fn allows_passkey_sign_in(key: &FactorRecord) -> Result<bool, Unreadable> {
    let verified_at_registration = passkey::State::read(&key.state)?.verified_at_registration;
    Ok(key.provenance.verified_user_with_email || (verified_at_registration && !key.provenance.is_revived))
}

/// Returns whether the factor is a passkey that can sign in on its own, without an email code.
pub fn is_passkey(factor: &FactorRecord) -> bool {
    passkey::State::of(factor).is_some_and(|key| key.discoverable != Some(false))
        && allows_passkey_sign_in(factor).unwrap_or(false)
}

/// Allows a passkey to sign in on its own from now on, if it has just verified its user (by PIN or biometrics) in a
/// session that has also verified an email code. Other kinds of factor are ignored.
pub fn record_user_verification(user: &mut User, id: FactorId, session: SessionHandle) -> Result<(), Unreadable> {
    let has_email = user.proofs(session).iter().any(|proof| proof.level == FactorLevel::Mail && !proof.is_remembered);
    for key in user.factors.iter_mut().filter(|factor| factor.id == id && factor.kind == passkey::KIND) {
        key.provenance.verified_user_with_email |= has_email && passkey::State::read(&key.state)?.verified;
    }
    Ok(())
}
