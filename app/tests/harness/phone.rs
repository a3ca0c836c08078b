//! A simulated authenticator app.

use std::time::Duration;

use data_encoding::BASE32_NOPAD;
use postern_core::factor::totp::{Setting, State};
use postern_core::model::{Secret, Timestamp};
use postern_sign_in::factors::totp::TotpEnrolment;

#[derive(Clone, Debug)]
pub struct Phone {
    pub secret: Vec<u8>,
    pub setting: Setting,
    pub uri: String,
}

impl Phone {
    pub fn scan(enrolment: &TotpEnrolment) -> Self {
        let provisioning = &enrolment.provisioning;
        let secret = BASE32_NOPAD.decode(provisioning.key.expose().as_bytes()).expect("base32");
        Self { secret, setting: enrolment.setting, uri: provisioning.uri.expose().clone() }
    }

    pub fn code(&self, at: Timestamp) -> String {
        State::new(self.setting, Secret::new(self.secret.clone()), String::new()).code_at(at).expose().clone()
    }

    pub fn code_steps_away(&self, steps: i32, at: Timestamp) -> String {
        let duration = Duration::from_secs(self.setting.period) * steps.unsigned_abs();
        self.code(if steps < 0 { at - duration } else { at + duration })
    }

    /// Returns a code that is invalid within three time steps of `at`.
    pub fn wrong_code(&self, at: Timestamp) -> String {
        let nearby_codes: Vec<_> = (-3..=3).map(|steps| self.code_steps_away(steps, at)).collect();
        let width = usize::from(self.setting.digits);
        (0..8)
            .map(|n| format!("{n:0width$}"))
            .find(|code| !nearby_codes.contains(code))
            .expect("seven steps have seven codes")
    }
}
