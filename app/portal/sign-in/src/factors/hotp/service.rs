//! Adapts the generic [`OathService`] to HOTP, and adds resynchronisation.

use postern_core::engine::Result;
use postern_core::factor::Submission;
use postern_core::factor::hotp::{KIND, Setting, State};
use postern_core::factor::otpauth::{Provisioning, default_issuer};
use postern_core::model::{Code, FactorKind, FactorState, Refusal, Secret, SessionContext};
use postern_identity::Passed;

use crate::factors::oath::{CodeFormat, Enrolment, OathService, OathSetting, Status};

/// Enrols, verifies, resynchronises and removes HOTP tokens (RFC 4226).
pub type HotpService = OathService<Setting>;
/// An HOTP secret that the user has not yet confirmed with a code.
pub type HotpEnrolment = Enrolment<Setting>;
/// The state of a user's HOTP token: not enrolled, awaiting confirmation, or confirmed.
pub type HotpStatus = Status<Setting>;

impl OathSetting for Setting {
    const KIND: FactorKind = KIND;
    const MAX_FACTORS: usize = 1;

    fn default_name() -> String {
        t!("hotp-label-name")
    }

    fn format(self) -> CodeFormat {
        CodeFormat { algorithm: self.algorithm, digits: self.digits, period: None }
    }

    fn new_state(self, secret: Secret<Vec<u8>>, account: String) -> FactorState {
        State::new(self, secret, account).write()
    }

    fn read(state: &FactorState, portal: &str) -> Result<(Self, Provisioning)> {
        let state = State::read(state)?;
        let issuer = default_issuer(portal, &state.account);
        Ok((state.setting(), Provisioning::for_hotp(&state, &issuer)))
    }
}

impl HotpService {
    /// Resynchronizes a token with two consecutive codes (RFC 4226 §7.4). Counts as one attempt.
    ///
    /// # Errors
    ///
    /// Fails like [`verify`](Self::verify).
    pub async fn resync(&self, context: &SessionContext, code: &Code, next: &Code) -> Result<Passed> {
        self.identity.verifier.verify(context.into(), &KIND, &Submission::Pair(code, next)).await
    }

    /// Returns the HOTP counter value that the server expects for the next code.
    ///
    /// # Errors
    ///
    /// [`Refusal::NotEnrolled`] if there is no token.
    pub async fn counter(&self, context: &SessionContext) -> Result<u64> {
        let state = self.identity.sessions.load_state(context).await?;
        let record = state.factor_by_kind(&KIND).ok_or(Refusal::NotEnrolled)?;
        Ok(State::read(&record.state)?.counter)
    }
}
