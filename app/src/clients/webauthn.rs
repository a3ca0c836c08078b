//! WebAuthn for the users of clients. The client names the relying party, which can be any; each key belongs to one.

use data_encoding::BASE64URL_NOPAD;
use sha2::{Digest, Sha256};

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal, UseCaseError};
use super::keys::{Credential, UserKind};
use super::subject::{Subject, existing};
use super::usage::Counter;
use postern_core::engine::ceremony::{self, CeremonyKind, KeyAttempt};
use postern_core::engine::{self, VerificationContext as _};
use postern_core::factor::Submission;
use postern_core::factor::security_key::keys_of;
use postern_core::factor::security_key::{
    self, AssertionAnswer, AuthenticationCeremony, CreationChallengeResponse, KIND, RegistrationAnswer,
    RegistrationCeremony, RelyingParty, RequestChallengeResponse, State, UserEntity,
};
use postern_core::model::{FactorRecord, Holder, KeyFlaw, Refusal, SubjectId, Timestamp};
use postern_core::port::SideEffects;
use postern_core::rules::limits;

/// The relying party and the user of a ceremony, as the client names them.
#[derive(Clone, Debug)]
pub struct RelyingUser {
    pub rp: RelyingParty,
    pub name: String,
    pub display_name: String,
    /// Whether a new key should be discoverable (WebAuthn Level 3, 5.4.6). Security keys have room for few discoverable
    /// credentials, and list the users of those.
    pub resident_key: Wish,
    pub user_verification: Wish,
}

/// What is requested of a key, which can refuse it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Wish {
    #[default]
    Preferred,
    Discouraged,
}

/// Stands for the U2F keys of a user where the hash of a credential id is expected.
const U2F: &str = "u2f";

/// The key that was registered or used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyPassed {
    pub credential_id: Vec<u8>,
}

impl KeyPassed {
    /// Returns the name of the key for clients: SHA-256 of its credential id, as unpadded base64url.
    pub fn hash(&self) -> String {
        hash_of(&self.credential_id)
    }
}

fn hash_of(credential_id: &[u8]) -> String {
    BASE64URL_NOPAD.encode(&Sha256::digest(credential_id))
}

impl Clients {
    /// Begins the registration of a key, for an existing user or a new one (WebAuthn Level 3, 7.1.1).
    pub async fn begin_registration(
        &self,
        caller: &Caller,
        user: &RelyingUser,
        id: Option<SubjectId>,
    ) -> Answer<(SubjectId, CreationChallengeResponse)> {
        let now = self.now();
        let (id, subject, keys) = if let Some(id) = id {
            let subject = self.subject(caller, UserKind::SecurityKeys, &id).await?;
            let keys = match self.keys_before_registration(&subject, now).await {
                // The client may choose the ids of its users.
                Err(UseCaseError::Refused(ClientRefusal::Shared(Refusal::NotEnrolled))) => {
                    self.add(&subject, &Holder::of_client(id), now).await?;
                    Vec::new()
                }
                keys => keys?,
            };
            (id, subject, keys)
        } else {
            let id = self.backend.entropy.id();
            let subject = self.new_subject(caller, UserKind::SecurityKeys, &id);
            self.add(&subject, &Holder::of_client(id), now).await?;
            (id, subject, Vec::new())
        };
        if keys.len() >= limits::MAX_KEYS {
            return Err(Refusal::TooManyKeys.into());
        }
        let handle = caller.keys.user_handle(&id);
        let RelyingUser { rp, name, display_name, .. } = user.clone();
        let person = UserEntity { handle, name, display_name };
        let others: Vec<State> = keys.into_iter().filter(|key| is_for(key, &user.rp)).collect();
        let (registration, mut options) = RegistrationCeremony::begin(rp, person, &others)?;
        if user.resident_key == Wish::Discouraged {
            options.discourage_resident_key();
        }
        if user.user_verification == Wish::Discouraged {
            options.discourage_user_verification();
        }
        let (slot, hash) = (subject.place.slot(), registration.challenge_hash());
        ceremony::store(&caller.keys.records, (slot, CeremonyKind::Registration), &hash, &registration, now).await?;
        Ok((id, options))
    }

    /// Returns the keys that a user has before another one is registered. A user without keys gets another 24 hours to
    /// register one.
    async fn keys_before_registration(&self, subject: &Subject<'_>, now: Timestamp) -> Answer<Vec<State>> {
        let holder = self.find(subject, now).await?;
        match keys_of(&holder)? {
            keys if keys.is_empty() => self.change_subject(subject, |holder, _| Ok(keys_of(holder)?)).await,
            keys => Ok(keys),
        }
    }

    /// Verifies the answer of a registration and adds the key.
    pub async fn finish_registration(
        &self,
        caller: &Caller,
        rp: &RelyingParty,
        id: &SubjectId,
        answer: &RegistrationAnswer,
    ) -> Answer<KeyPassed> {
        let outcome = self.register(caller, rp, id, answer).await;
        self.noted(caller, &KIND, outcome).await
    }

    async fn register(
        &self,
        caller: &Caller,
        rp: &RelyingParty,
        id: &SubjectId,
        answer: &RegistrationAnswer,
    ) -> Answer<KeyPassed> {
        let now = self.now();
        let refuse = Refusal::BadRegistration;
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let hash = answer.challenge_hash().map_err(refuse)?;
        let place = (subject.place.slot(), CeremonyKind::Registration);
        let begun = ceremony::take::<RegistrationCeremony>(&caller.keys.records, place, &hash, now).await?;
        let begun = begun.ok_or(refuse(KeyFlaw::NoCeremony))?;
        if !is_same(&begun.rp, rp) {
            return Err(refuse(KeyFlaw::OtherSite).into());
        }
        let key = security_key::verify_registration(&begun, answer)
            .map_err(|error| UseCaseError::of_key_answer(error, refuse))?;
        self.enrol(&subject, key).await
    }

    /// Adds a verified key to its user. Refuses one that another user of the client has.
    pub(super) async fn enrol(&self, subject: &Subject<'_>, key: State) -> Answer<KeyPassed> {
        let (caller, now) = (subject.caller, self.now());
        let factor = self.backend.entropy.id();
        self.reserve(caller, &subject.place, &Credential::of(&key), now).await?;
        let is_first = self
            .change_subject(subject, |holder, now| {
                let keys = keys_of(holder)?;
                if keys.iter().any(|other| other.credential_id == key.credential_id) {
                    return Err(Refusal::AlreadyEnrolled.into());
                }
                if keys.len() >= limits::MAX_KEYS {
                    return Err(Refusal::TooManyKeys.into());
                }
                holder.factors.push(FactorRecord::confirmed(factor, KIND, String::new(), key.write(), now));
                Ok(keys.is_empty())
            })
            .await?;
        if is_first {
            self.note_usage(&caller.place, Counter::Users(UserKind::SecurityKeys), 1).await;
        }
        Ok(KeyPassed { credential_id: key.credential_id })
    }

    /// Begins an authentication with any of a user's keys for a relying party. The `appid` extension includes U2F keys.
    pub async fn begin_login(
        &self,
        caller: &Caller,
        rp: &RelyingParty,
        user_verification: Wish,
        id: &SubjectId,
    ) -> Answer<RequestChallengeResponse> {
        let now = self.now();
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let holder = self.find(&subject, now).await?;
        let keys: Vec<State> = keys_of(&holder)?.into_iter().filter(|key| is_for(key, rp)).collect();
        if keys.is_empty() {
            return Err(Refusal::NotEnrolled.into());
        }
        let (begun, mut options) = AuthenticationCeremony::begin(rp.clone(), &keys)?;
        if user_verification == Wish::Discouraged {
            security_key::discourage_user_verification(&mut options);
        }
        let hash = begun.challenge_hash();
        ceremony::store(&caller.keys.records, (subject.place.slot(), CeremonyKind::Authentication), &hash, &begun, now)
            .await?;
        Ok(options)
    }

    /// Verifies the answer of an authentication. Counts the attempt and deletes the challenge before it examines the
    /// answer.
    pub async fn finish_login(
        &self,
        caller: &Caller,
        rp: &RelyingParty,
        id: &SubjectId,
        answer: &AssertionAnswer,
    ) -> Answer<KeyPassed> {
        let outcome = self.login(caller, rp, id, answer).await;
        self.noted(caller, &KIND, outcome).await
    }

    async fn login(
        &self,
        caller: &Caller,
        rp: &RelyingParty,
        id: &SubjectId,
        answer: &AssertionAnswer,
    ) -> Answer<KeyPassed> {
        let now = self.now();
        let refuse = Refusal::BadAssertion;
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let hash = answer.challenge_hash().map_err(refuse)?;
        let place = (subject.place.slot(), CeremonyKind::Authentication);
        let attempt = ceremony::begin_key_attempt(&subject, place, &hash, |_| true, now).await?;
        let KeyAttempt::<AuthenticationCeremony> { counted, keys, ceremony: begun } = attempt;
        if !is_same(&begun.rp, rp) {
            return Err(refuse(KeyFlaw::OtherSite).into());
        }
        let named = keys.iter().find(|key| key.credential_id == answer.credential_id());
        let key = named.ok_or(refuse(KeyFlaw::UnknownKey))?;
        let assertion = security_key::verify_assertion(&begun, key, answer)
            .map_err(|error| UseCaseError::of_key_answer(error, refuse))?;
        engine::judge(&subject, &KIND, &Submission::Assertion(&assertion), counted, now).await?;
        Ok(KeyPassed { credential_id: assertion.credential_id })
    }

    /// Removes a user with all keys. Succeeds if there is no such user.
    pub async fn remove_user(&self, caller: &Caller, id: &SubjectId) -> Answer<()> {
        match self.remove_keys(caller, id).await {
            Err(UseCaseError::Refused(ClientRefusal::Shared(Refusal::NotEnrolled))) => Ok(()),
            outcome => outcome,
        }
    }

    /// Removes a user with all keys.
    pub async fn remove_keys(&self, caller: &Caller, id: &SubjectId) -> Answer<()> {
        let subject = self.subject(caller, UserKind::SecurityKeys, id).await?;
        let keys = keys_of(&self.remove(&subject, &KIND).await?)?;
        self.release_user(caller, &subject, &keys).await;
        Ok(())
    }

    /// Releases the keys of a removed user, and counts one user less.
    async fn release_user(&self, caller: &Caller, subject: &Subject<'_>, keys: &[State]) {
        for key in keys {
            self.release(caller, &subject.place, &Credential::of(key), self.now()).await;
        }
        if !keys.is_empty() {
            self.note_usage(&caller.place, Counter::Users(UserKind::SecurityKeys), -1).await;
        }
    }

    /// Removes a key of a user, by the hash of its credential id, or all U2F keys. The last key is removed with the user.
    pub async fn remove_credential(&self, caller: &Caller, id: &SubjectId, hash: &str) -> Answer<()> {
        let (now, subject) = (self.now(), self.subject(caller, UserKind::SecurityKeys, id).await?);
        let mut update = caller.keys.records.update(&subject.place, now);
        loop {
            let mut holder = existing(update.load().await?)?;
            let keys = keys_of(&holder)?;
            let is_meant =
                |key: &State| if hash == U2F { key.app_id.is_some() } else { hash_of(&key.credential_id) == hash };
            let (removed, others): (Vec<State>, Vec<State>) = keys.into_iter().partition(is_meant);
            if removed.is_empty() {
                return Err(Refusal::NotEnrolled.into());
            }
            if others.is_empty() {
                if self.remove_loaded(&subject, &KIND, &holder, &update).await? {
                    self.release_user(caller, &subject, &removed).await;
                    return Ok(());
                }
                continue;
            }
            holder.factors.retain(|factor| !removed.iter().any(|key| is_of(factor, key)));
            if update.write(&holder, subject.ends(&holder, now), SideEffects::default()).await?.is_some() {
                for key in &removed {
                    self.release(caller, &subject.place, &Credential::of(key), now).await;
                }
                return Ok(());
            }
        }
    }

    /// Returns a challenge of 32 random bytes.
    pub(super) fn challenge(&self) -> Vec<u8> {
        let mut challenge = vec![0; 32];
        self.backend.entropy.fill(&mut challenge);
        challenge
    }
}

/// Returns whether a key can answer for a relying party. For a U2F key, the browser decides that.
fn is_for(key: &State, rp: &RelyingParty) -> bool {
    key.app_id.is_some() || key.rp_id == rp.id
}

/// Returns whether the caller names the relying party that the ceremony was begun for.
fn is_same(asked: &RelyingParty, named: &RelyingParty) -> bool {
    asked.id == named.id && asked.origin == named.origin
}

fn is_of(factor: &FactorRecord, key: &State) -> bool {
    State::read(&factor.state).is_ok_and(|state| state.credential_id == key.credential_id)
}
