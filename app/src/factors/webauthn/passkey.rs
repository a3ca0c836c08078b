//! Signing in with a passkey alone. The key verifies its user, which counts as a second factor, so no email code is sent.

use super::use_cases::{Key, SecurityKeys, keys_of};
use crate::holders::{AuthEvent, FoundAccount, SignedIn, UniqueKey, VerificationRequest, logged};
use postern_core::assurance;
use postern_core::engine::ceremony::CeremonyKind;
use postern_core::engine::{self, Answer, UseCaseError};
use postern_core::factor::Submission;
use postern_core::factor::security_key::{
    AssertionAnswer, AuthenticationCeremony, KIND, RequestChallengeResponse, verify_assertion,
};
use postern_core::model::{FactorId, KeyFlaw, Refusal, Timestamp, Visit};

impl SecurityKeys {
    /// Begins a sign-in with any passkey (WebAuthn Level 3 §7.2, step 1). It is not known yet whose it is.
    pub async fn begin_passkey_sign_in(&self, visit: &Visit) -> Answer<RequestChallengeResponse> {
        let (ceremony, options) = AuthenticationCeremony::begin_with_passkey(self.relying_party())?;
        self.keep_authentication(visit, &ceremony, self.backend.now()).await?;
        Ok(options)
    }

    /// Verifies the answer of a passkey and signs in to its account. Also returns the id of the key.
    pub async fn sign_in_with_passkey(&self, visit: &Visit, answer: &AssertionAnswer) -> Answer<(FactorId, SignedIn)> {
        match self.verify_passkey(visit, answer).await {
            Ok((inside, factor, signed_in)) => logged(&inside, &KIND, AuthEvent::Verified, Ok((factor, signed_in))),
            Err(error) => logged(visit, &KIND, AuthEvent::Verified, Err(error)),
        }
    }

    /// Anybody can send an answer, so nothing is counted or written for the account before the signature is verified.
    async fn verify_passkey(&self, visit: &Visit, answer: &AssertionAnswer) -> Answer<(Visit, FactorId, SignedIn)> {
        let (refuse, now) = (Refusal::BadAssertion, self.backend.now());
        let hash = answer.challenge_hash().map_err(refuse)?;
        let (found, key) = self.find_passkey(answer, now).await?;
        let ceremony = self.take_ceremony(visit, CeremonyKind::Authentication, &hash, now).await?;
        let assertion = verify_assertion(&ceremony.ok_or(refuse(KeyFlaw::NoCeremony))?, &key.state, answer)
            .map_err(|error| UseCaseError::of_key_answer(error, refuse))?;
        if found.holder.factor(key.record.id).is_none() {
            return Err(Refusal::Suspended.into());
        }
        if !assertion.verified || !assurance::can_sign_in_alone(&key.record)? {
            return Err(refuse(KeyFlaw::Unverified).into());
        }
        let (inside, opening) = self.holders.prepare_passkey_session(visit, &found, now).await?;
        let request = VerificationRequest::opening(&inside, &opening);
        let loaded = engine::load_uncounted(&self.holders.verification(request), now).await?;
        let passed =
            self.holders.verify_counted(request, &KIND, &Submission::Assertion(&assertion), loaded, now).await?;
        let signed_in = self.holders.complete_sign_in(visit, &inside, opening.device, now).await;
        Ok((inside, passed.factor, signed_in))
    }

    /// Returns the credential of an answer and its account, which the user handle must name (7.2, step 6).
    async fn find_passkey(&self, answer: &AssertionAnswer, now: Timestamp) -> Answer<(FoundAccount, Key)> {
        let refuse = Refusal::BadAssertion;
        let (id, user) = (answer.credential_id(), answer.user_handle().ok_or(refuse(KeyFlaw::NoUser))?);
        let found =
            self.holders.index.find(UniqueKey::Credential(id), now).await?.ok_or(refuse(KeyFlaw::UnknownKey))?;
        let mut keys = keys_of(found.holder.all_factors())?.into_iter();
        let key = keys.find(|key| key.state.credential_id == id && key.state.user_handle == user);
        Ok((found, key.ok_or(refuse(KeyFlaw::OtherUser))?))
    }
}
