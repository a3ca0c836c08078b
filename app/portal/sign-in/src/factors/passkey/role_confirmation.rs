//! Enables an admin's new passkey for the admin console. A new passkey does not open the console by default. The admin
//! must authorise it with a passkey that does.

use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::engine::ceremony::{self, CeremonyKind};
use postern_core::factor::passkey::{
    AuthenticationCeremony, AuthenticationResponse, KIND, RequestChallengeResponse, Requirement, State,
};
use postern_core::model::{FactorId, Refusal, SessionContext};
use postern_identity::email::{AccountChange, FactorSummary};

use super::service::PasskeyService;

impl PasskeyService {
    /// Starts enabling the passkey `key` for the admin console. The admin must authorise this with another passkey,
    /// which already opens the console. Returns the challenge for that passkey to sign.
    ///
    /// # Errors
    /// [`Refusal::NotEnrolled`] if [`assurance::can_become_console_passkey`] rejects `key`, or
    /// [`Refusal::TooManyChallenges`] if the session has requested too many challenges.
    pub async fn begin_role_confirmation(
        &self,
        context: &SessionContext,
        key: FactorId,
    ) -> Result<RequestChallengeResponse> {
        let state = self.identity.sessions.load_state(context).await?;
        if !assurance::can_become_console_passkey(state.user(), context.session.handle, key) {
            return Err(Refusal::NotEnrolled.into());
        }

        let signers: Vec<State> = assurance::console_passkeys(state.user()).filter_map(State::of).collect();
        let (ceremony, options) =
            AuthenticationCeremony::begin(self.relying_party(), &signers, Requirement::Preferred)?;
        let scope = (&*context.session.handle.to_string(), CeremonyKind::RoleConfirmation(key));
        ceremony::store(&self.identity.backend.records, scope, &ceremony.challenge_hash(), &ceremony, state.now)
            .await?;
        Ok(options)
    }

    /// Enables the passkey `key` for the admin console. `response` authorises the change, and must come from another
    /// passkey that already opens the console. It also re-authenticates the session.
    ///
    /// # Errors
    /// Fails if the assertion is invalid, its challenge was not issued for `key`, or
    /// [`assurance::make_console_passkey`] refuses.
    pub async fn finish_role_confirmation(
        &self,
        context: &SessionContext,
        key: FactorId,
        response: &AuthenticationResponse,
    ) -> Result<()> {
        let outcome = self.authenticate(context.into(), CeremonyKind::RoleConfirmation(key), response).await;
        let signer = self.identity.verifier.log_verification(context, &KIND, outcome)?.factor;

        self.identity
            .editor
            .update(context, |user, effects| {
                assurance::make_console_passkey(user, context.session.handle, key, signer, effects.now)?;

                let key = FactorSummary::new(user, user.factor(key).ok_or(Refusal::NotEnrolled)?);
                effects.record(user, context, &KIND, &AccountChange::ConsolePasskeyConfirmed(key))
            })
            .await
    }
}
