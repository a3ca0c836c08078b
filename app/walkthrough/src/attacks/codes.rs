//! Applies the rules that verify codes, without counting an attempt or consuming a code.

use postern_core::engine::Result;
use postern_core::factor::email_code::{PendingEmailCode, Purpose};
use postern_core::factor::{Submission, Verdict};
use postern_core::model::{FactorKind, FactorState, Refusal, SessionHandle, Timestamp};
use postern_sign_in::factors::email::EmailCodes;
use postern_web::ui::prelude::*;

use super::outcome::AttackOutcome;

/// Verifies an email code against the one that `session` has requested.
pub fn verify_email(
    email_codes: &EmailCodes,
    pending: &PendingEmailCode,
    session: SessionHandle,
    code: &str,
    at: Timestamp,
) -> AttackOutcome {
    let hash = email_codes.code_hash(session, Purpose::Prove, code);
    if pending.is_live(at) && pending.matches(&hash) { AttackOutcome::Worked } else { AttackOutcome::Invalid }
}

/// Verifies a TOTP or HOTP code.
pub fn verify_oath(kind: &FactorKind, state: &FactorState, code: &str, at: Timestamp) -> Result<AttackOutcome> {
    let catalog = catalog();
    let verifier = catalog.get(kind).ok_or(Refusal::NotEnrolled)?;

    Ok(match verifier.verify(state, &Submission::Code(&code.parse()?), at)? {
        Verdict::Correct { .. } => AttackOutcome::Worked,
        Verdict::Replayed { .. } => AttackOutcome::AlreadyUsed,
        Verdict::Wrong | Verdict::Cloned => AttackOutcome::Invalid,
    })
}
