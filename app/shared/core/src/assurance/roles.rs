//! The rules about roles: which passkeys open the admin console, and which admin tokens work.

use super::{is_approved_passkey, level};
use crate::model::{
    AdminToken, FactorId, FactorLevel, FactorRecord, OwnerConfirmation, PasskeyError, Proof, Refusal, SessionHandle,
    Timestamp, User,
};

/// Returns whether the factor is a console passkey: a usable, approved passkey that was confirmed for the account's
/// role, and so opens the admin console.
pub fn is_console_passkey(user: &User, key: FactorId) -> bool {
    !user.is_disabled() && user.role().is_some_and(|grant| grant.is_confirmed(key)) && is_approved_passkey(user, key)
}

/// Returns the account's console passkeys.
pub fn console_passkeys(user: &User) -> impl Iterator<Item = &FactorRecord> {
    user.factors.iter().filter(|factor| is_console_passkey(user, factor.id))
}

/// Returns whether the owner may turn `key` into a console passkey in this session. The key must be approved, and the
/// account must already have one of the [`console_passkeys`] to confirm it with. The session must also have verified
/// `key` itself, so that an owner cannot be talked into confirming somebody else's passkey.
pub fn can_become_console_passkey(user: &User, session: SessionHandle, key: FactorId) -> bool {
    is_approved_passkey(user, key)
        && !is_console_passkey(user, key)
        && user.proofs(session).iter().any(|proof| proof.factor == key)
        && console_passkeys(user).next().is_some()
}

/// Makes `key` a console passkey. The caller must have verified an assertion that the console passkey `signer` made
/// specifically to confirm this key. An earlier proof is not enough, however recent it is.
///
/// # Errors
///
/// [`Refusal::NotEnrolled`] unless [`can_become_console_passkey`] holds, and [`Refusal::BadAssertion`] unless `signer`
/// is a console passkey.
pub fn make_console_passkey(
    user: &mut User,
    session: SessionHandle,
    key: FactorId,
    signer: FactorId,
    now: Timestamp,
) -> Result<(), Refusal> {
    if !can_become_console_passkey(user, session, key) {
        return Err(Refusal::NotEnrolled);
    }
    if !is_console_passkey(user, signer) {
        return Err(Refusal::BadAssertion(PasskeyError::UnknownKey));
    }

    let account = user.account.as_mut().ok_or(Refusal::NotEnrolled)?;
    let grant = account.organisation.role.as_mut().ok_or(Refusal::NotEnrolled)?;
    grant.owner_confirmations.push(OwnerConfirmation { key, change: account.changes.advance(now) });
    Ok(())
}

/// Returns the admin tokens that currently work. A token works if it has not expired, the account's end date has not
/// passed, and the passkey that authorised the token is still a console passkey.
pub fn valid_admin_tokens(user: &User, now: Timestamp) -> impl Iterator<Item = &AdminToken> {
    user.admin_tokens()
        .iter()
        .filter(move |token| token.is_live(now) && !user.has_ended(now) && is_console_passkey(user, token.key))
}

/// Returns the session's most recent verification of a console passkey. A session needs such a verification to use the
/// account's role.
pub fn role_proof(user: &User, session: SessionHandle) -> Option<&Proof> {
    let proofs = user.proofs(session).iter().filter(|_| level(user, session).number() == FactorLevel::Passkey.number());
    proofs
        .filter(|proof| proof.current_level() == FactorLevel::Passkey && is_console_passkey(user, proof.factor))
        .max_by_key(|proof| proof.at)
}
