//! What a session that stays signed in may do once the ordinary timeouts have passed.

use super::{OwnerAction, allows_passkey_sign_in, kinds_with_level, needed_level};
use crate::factor::{email_code, passkey};
use crate::model::{FactorLevel, FactorRecord, Proof, Refusal, SessionHandle, Timestamp, User};

/// Checks that the session is not merely *remembered*: it has outlived the ordinary timeouts, and has verified no factor
/// since. If the account has a second factor, an email code is not enough, because a stolen laptop often has the mailbox
/// open too.
///
/// # Errors
///
/// [`Refusal::StepUp`] if the session is remembered.
pub fn check_not_remembered(user: &User, session: SessionHandle) -> Result<(), Refusal> {
    let proofs = user.proofs(session);
    if !proofs.iter().any(|proof| proof.is_remembered) {
        return Ok(());
    }
    let needed = needed_level(OwnerAction::Manage, user);
    let is_verified = proofs.iter().any(|proof| !proof.is_remembered && proof.level >= needed);
    if is_verified { Ok(()) } else { Err(Refusal::StepUp { with: kinds_with_level(user, needed) }) }
}

/// Returns the proof that a session gains by verifying `factor`.
///
/// A security key is often left in its laptop, so a touch alone proves nothing about a browser that has stayed signed
/// in. There, it counts only within an ordinary period that began with an email code, or with an approved passkey that
/// [verified its user](verifies_user). A passkey that is waiting for approval begins no period, because a thief who has
/// a code could add one.
///
/// # Errors
///
/// [`Refusal::StepUp`] if the touch does not count.
pub fn new_proof(
    user: &User,
    session: SessionHandle,
    factor: &FactorRecord,
    level: FactorLevel,
    now: Timestamp,
) -> Result<Proof, Refusal> {
    let period_start = if factor.kind != passkey::KIND || !stays(user, session) {
        None
    } else if verifies_user(factor) {
        (level == FactorLevel::Passkey).then_some(now)
    } else {
        Some(period_start(user, session).ok_or_else(|| Refusal::StepUp { with: vec![email_code::KIND] })?)
    };
    Ok(Proof { period_start, ..Proof::new(factor.id, level, now) })
}

/// Returns whether a touch alone [would not count](new_proof) in this session.
pub fn needs_pin_or_email_code(user: &User, session: SessionHandle) -> bool {
    stays(user, session) && period_start(user, session).is_none()
}

/// Returns whether the factor is a passkey that checked a PIN or biometrics at its last use. A PIN that
/// [a thief could have set](allows_passkey_sign_in) does not count.
pub fn verifies_user(factor: &FactorRecord) -> bool {
    passkey::State::of(factor).is_some_and(|key| key.verified) && allows_passkey_sign_in(factor).unwrap_or(false)
}

fn stays(user: &User, session: SessionHandle) -> bool {
    user.session_origin(session).is_some_and(|origin| origin.stay.is_some())
}

fn period_start(user: &User, session: SessionHandle) -> Option<Timestamp> {
    let current = user.proofs(session).iter().filter(|proof| !proof.is_remembered);
    current.filter_map(|proof| if proof.level == FactorLevel::Mail { Some(proof.at) } else { proof.period_start }).max()
}
