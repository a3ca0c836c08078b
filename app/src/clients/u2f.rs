//! Raw FIDO U2F for the users of clients. A key that is registered here also passes WebAuthn logins.

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, UseCaseError};
use super::keys::UserKind;
use super::webauthn::KeyPassed;
use postern_core::engine;
use postern_core::engine::ceremony::{self, CeremonyKind, KeyAttempt};
use postern_core::factor::Submission;
use postern_core::factor::security_key::keys_of;
use postern_core::factor::security_key::u2f::{self, AppId, Ceremony, RegisterAnswer, SignAnswer};
use postern_core::factor::security_key::{KIND, State};
use postern_core::model::{Holder, KeyFlaw, Refusal, SubjectId};

/// A challenge to register a key, which the client passes to its user's browser.
#[derive(Debug)]
pub struct U2fChallenge {
    pub id: SubjectId,
    pub app_id: AppId,
    /// Unpadded base64url.
    pub challenge: String,
}

/// A challenge to authenticate with a key, which the client passes to its user's browser.
#[derive(Debug)]
pub struct U2fSignChallenge {
    pub app_id: AppId,
    pub challenge: String,
    pub key_handle: Vec<u8>,
}

impl Clients {
    /// Begins the registration of a U2F key for a new user.
    pub async fn begin_u2f(&self, caller: &Caller, app_id: AppId) -> Answer<U2fChallenge> {
        let id: SubjectId = self.backend.entropy.id();
        let subject = self.new_subject(caller, UserKind::SecurityKeys, &id);
        self.add(&subject, &Holder::of_client(id), self.now()).await?;
        let challenge =
            self.ask_u2f(caller, subject.place.slot(), CeremonyKind::U2fRegistration, app_id.clone()).await?;
        Ok(U2fChallenge { id, app_id, challenge })
    }

    /// Verifies the answer of a registration and adds the key.
    pub async fn finish_u2f(&self, caller: &Caller, id: &SubjectId, answer: &RegisterAnswer) -> Answer<KeyPassed> {
        let outcome = self.register_u2f(caller, id, answer).await;
        self.noted(caller, &KIND, outcome).await
    }

    async fn register_u2f(&self, caller: &Caller, id: &SubjectId, answer: &RegisterAnswer) -> Answer<KeyPassed> {
        let refuse = Refusal::BadRegistration;
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let hash = answer.challenge_hash().map_err(refuse)?;
        let place = (subject.place.slot(), CeremonyKind::U2fRegistration);
        let asked = ceremony::take::<Ceremony>(&caller.keys.records, place, &hash, self.now()).await?;
        let asked = asked.ok_or(refuse(KeyFlaw::NoCeremony))?;
        let handle = caller.keys.user_handle(id);
        self.enrol(&subject, u2f::verify_registration(&asked, &handle, answer).map_err(refuse)?).await
    }

    /// Begins an authentication with a user's U2F key.
    pub async fn begin_u2f_sign(&self, caller: &Caller, id: &SubjectId) -> Answer<U2fSignChallenge> {
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let holder = self.find(&subject, self.now()).await?;
        let key = keys_of(&holder)?.into_iter().find_map(|key| Some((key.app_id?, key.credential_id)));
        let (app_id, key_handle) = key.ok_or(Refusal::NotEnrolled)?;
        let challenge =
            self.ask_u2f(caller, subject.place.slot(), CeremonyKind::U2fAuthentication, app_id.clone()).await?;
        Ok(U2fSignChallenge { app_id, challenge, key_handle })
    }

    /// Verifies the answer of an authentication. Counts the attempt and deletes the challenge before it examines the
    /// answer.
    pub async fn finish_u2f_sign(&self, caller: &Caller, id: &SubjectId, answer: &SignAnswer) -> Answer<()> {
        let outcome = self.sign_u2f(caller, id, answer).await;
        self.noted(caller, &KIND, outcome).await
    }

    async fn sign_u2f(&self, caller: &Caller, id: &SubjectId, answer: &SignAnswer) -> Answer<()> {
        let now = self.now();
        let refuse = Refusal::BadAssertion;
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let hash = answer.challenge_hash().map_err(refuse)?;
        let place = (subject.place.slot(), CeremonyKind::U2fAuthentication);
        let attempt = ceremony::begin_key_attempt(&subject, place, &hash, is_u2f, now).await?;
        let KeyAttempt::<Ceremony> { counted, keys, ceremony: asked } = attempt;
        let key = keys.first().ok_or(Refusal::NotEnrolled)?;
        let assertion =
            u2f::verify_sign(&asked, key, answer).map_err(|error| UseCaseError::of_key_answer(error, refuse))?;
        engine::judge(&subject, &KIND, &Submission::Assertion(&assertion), counted, now).await.map(drop)
    }

    /// Removes the user of a U2F key.
    pub async fn remove_u2f(&self, caller: &Caller, id: &SubjectId) -> Answer<()> {
        let holder = self.find(&self.subject(caller, UserKind::SecurityKeys, id).await?, self.now()).await?;
        if !keys_of(&holder)?.iter().any(is_u2f) {
            return Err(Refusal::NotEnrolled.into());
        }
        self.remove_keys(caller, id).await
    }

    /// Creates a challenge of 32 bytes and stores it until it is answered.
    async fn ask_u2f(&self, caller: &Caller, slot: &str, what: CeremonyKind, app_id: AppId) -> Answer<String> {
        let asked = Ceremony { challenge: self.challenge(), app_id };
        ceremony::store(&caller.keys.records, (slot, what), &asked.challenge_hash(), &asked, self.now()).await?;
        Ok(asked.challenge_text())
    }
}

fn is_u2f(key: &State) -> bool {
    key.app_id.is_some()
}
