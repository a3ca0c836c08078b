//! The attacks on a visitor's authenticator app or token.
//!
//! The factor's verifier judges each code against the stored state, but nothing is counted or written back. A consumed
//! code would be the one that the visitor's real device shows next, and enough of them would leave a token behind for good.

use std::time::Duration;

use postern_core::engine::Result;
use postern_core::factor::{Submission, Verdict, hotp, totp};
use postern_core::model::{Code, FactorRecord, NextAttempt, Refusal, Timestamp};
use postern_core::rules::limits;
use postern_web::ui::prelude::*;

use crate::devices::authenticator::{DemoCode, MovingFactor};

/// Returns the code that was accepted last.
pub fn last_code(factor: &FactorRecord) -> Result<Option<String>> {
    let code = if factor.kind == totp::KIND {
        let state = totp::State::read(&factor.state)?;
        state.last_step.map(|step| state.key.code(step))
    } else {
        let state = hotp::State::read(&factor.state)?;
        state.counter.checked_sub(1).map(|counter| state.key.code(counter))
    };

    Ok(code.map(|code| code.expose().clone()))
}

/// Returns the next unused code, and the time when the device shows it.
pub fn next_code(factor: &FactorRecord, now: Timestamp) -> Result<(String, Timestamp)> {
    let shown_at = match DemoCode::new(factor, 0, now)? {
        Some(DemoCode { is_used: true, moving_factor: MovingFactor::Time { secs_left, .. }, .. }) => {
            now + Duration::from_secs(secs_left)
        }
        _ => now,
    };

    let shown = DemoCode::new(factor, 0, shown_at)?.ok_or(Refusal::NotEnrolled)?;
    Ok((shown.code().expose().clone(), shown_at))
}

pub fn relay(factor: &FactorRecord, now: Timestamp) -> Result<()> {
    let (code, shown_at) = next_code(factor, now)?;
    verify(factor, &code, shown_at)
}

/// Verifies a code as of the time `at`, so that the visitor does not have to wait for the next one.
pub fn verify(factor: &FactorRecord, code: &str, at: Timestamp) -> Result<()> {
    let code: Code = code.parse()?;
    let catalog = catalog();
    let verifier = catalog.get(&factor.kind).ok_or(Refusal::NotEnrolled)?;

    let next = NextAttempt::Left(limits::FACTOR.free_attempts);
    match verifier.verify(&factor.state, &Submission::Code(&code), at)? {
        Verdict::Correct { .. } => Ok(()),
        Verdict::Replayed { fresh_at } => Err(Refusal::Replayed { fresh_at, next }.into()),
        Verdict::Wrong | Verdict::Cloned => Err(Refusal::Wrong { next, hint: None }.into()),
    }
}
