//! Fixtures for the sample pages of TOTP and HOTP.

use std::time::Duration;

use postern_core::model::{Hint, NextAttempt, Refusal, Secret, Timestamp};
use postern_web::ui::flash::FlashMessage;
use postern_web::ui::samples::at;

use super::service::{Enrolment, OathSetting};

/// Returns a fixed sample time plus `secs` seconds. `after(0)` is 17 seconds before the end of a TOTP time step.
pub fn after(secs: u64) -> Timestamp {
    at() - Duration::from_secs(7) + Duration::from_secs(secs)
}

/// Returns the flash message for an incorrect code. `hint` is the likely cause, such as clock drift.
pub fn wrong(attempts_left: u32, hint: Option<Hint>) -> FlashMessage {
    Refusal::Wrong { next: NextAttempt::Left(attempts_left), hint }.into()
}

/// Returns an enrolment with a fixed secret.
pub fn enrolment<S: OathSetting>(setting: S) -> Enrolment<S> {
    let state = setting.new_state(Secret::new(b"Hello!\xde\xad\xbe\xef".repeat(2)), "ada@example.org".to_owned());
    let (_, provisioning) = S::read(&state, "Postern").expect("a valid state");
    Enrolment { id: [1; 16].into(), setting, provisioning, expires_at: after(9 * 60) }
}
