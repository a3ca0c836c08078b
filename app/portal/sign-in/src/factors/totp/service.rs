//! Adapts the generic [`OathService`] to TOTP.

use postern_core::engine::Result;
use postern_core::factor::otpauth::{Provisioning, default_issuer};
use postern_core::factor::totp::{KIND, Setting, State};
use postern_core::model::{FactorKind, FactorState, Secret};
use postern_core::rules::limits::MAX_APPS;

use crate::factors::oath::{CodeFormat, Enrolment, OathService, OathSetting, Status};

/// Enrols, verifies and removes authenticator apps (RFC 6238).
pub type TotpService = OathService<Setting>;
/// A TOTP secret that the user has not yet confirmed with a code.
pub type TotpEnrolment = Enrolment<Setting>;
/// Whether a user has no authenticator app, a pending enrolment or confirmed apps.
pub type TotpStatus = Status<Setting>;

impl OathSetting for Setting {
    const KIND: FactorKind = KIND;
    const MAX_FACTORS: usize = MAX_APPS;

    fn default_name() -> String {
        t!("totp-label-name")
    }

    fn format(self) -> CodeFormat {
        CodeFormat { algorithm: self.algorithm, digits: self.digits, period: Some(self.period) }
    }

    fn new_state(self, secret: Secret<Vec<u8>>, account: String) -> FactorState {
        State::new(self, secret, account).write()
    }

    fn read(state: &FactorState, portal: &str) -> Result<(Self, Provisioning)> {
        let state = State::read(state)?;
        let issuer = default_issuer(portal, &state.account);
        Ok((state.setting(), Provisioning::for_totp(&state, &issuer)))
    }
}
