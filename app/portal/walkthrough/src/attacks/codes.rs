//! Runs the real TOTP and HOTP verifiers for simulated attacks, without counting an attempt or consuming a code.

use postern_core::engine::Result;
use postern_core::factor::{Submission, Verdict};
use postern_core::model::FactorState;
use postern_web::ui::prelude::*;

use super::outcome::AttackOutcome;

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
