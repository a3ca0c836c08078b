//! The rules about roles: which passkeys open the admin console, and which admin tokens work.

use super::{is_approved_passkey, level};
use crate::model::{
    AdminToken, FactorId, FactorLevel, FactorRecord, OwnerConfirmation, PasskeyError, Proof, Refusal, SessionHandle,
    Timestamp, User,
};

/// Returns whether the account's role works with this factor: a usable, approved key that was confirmed for the role.
pub fn is_console_passkey(user: &User, key: FactorId) -> bool {
    !user.is_disabled() && user.role().is_some_and(|grant| grant.is_confirmed(key)) && is_approved_passkey(user, key)
}

/// Returns the keys with which the account's role works.
pub fn console_passkeys(user: &User) -> impl Iterator<Item = &FactorRecord> {
    user.factors.iter().filter(|factor| is_console_passkey(user, factor.id))
}

/// Returns whether one of the [`console_passkeys`] can confirm `key` in this session. The session must have verified
/// `key`, so that an owner cannot be talked into confirming somebody else's.
pub fn can_become_console_passkey(user: &User, session: SessionHandle, key: FactorId) -> bool {
    is_approved_passkey(user, key)
        && !is_console_passkey(user, key)
        && user.proofs(session).iter().any(|proof| proof.factor == key)
        && console_passkeys(user).next().is_some()
}

/// Confirms `key` for the account's role. The caller has verified an assertion that `signer` made for this purpose and
/// this key: no earlier proof will do, however fresh.
///
/// # Errors
///
/// [`Refusal::NotEnrolled`] unless [`can_become_console_passkey`]; [`Refusal::BadAssertion`] unless the role works with
/// `signer`.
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

/// Returns the admin tokens that work: neither they nor the account have expired, and the role still works with the key
/// that authorised them.
pub fn valid_admin_tokens(user: &User, now: Timestamp) -> impl Iterator<Item = &AdminToken> {
    user.admin_tokens()
        .iter()
        .filter(move |token| token.is_live(now) && !user.has_ended(now) && is_console_passkey(user, token.key))
}

/// Returns the session's latest proof that lets it use the account's role.
pub fn role_proof(user: &User, session: SessionHandle) -> Option<&Proof> {
    let proofs = user.proofs(session).iter().filter(|_| level(user, session).number() == FactorLevel::Passkey.number());
    proofs
        .filter(|proof| proof.level == FactorLevel::Passkey && is_console_passkey(user, proof.factor))
        .max_by_key(|proof| proof.at)
}
