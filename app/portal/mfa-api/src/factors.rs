//! TOTP, WebAuthn and FIDO U2F operations on an API key's users. WebAuthn authentication is in the `login` module.

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::ceremony::{self, CeremonyKind, PasskeyAttempt};
use postern_core::factor::otpauth::{Provisioning, checked_label_name, default_account, default_issuer};
use postern_core::factor::passkey::u2f::{self, AppId, RawRegisterResponse, RawSignResponse};
use postern_core::factor::passkey::{
    self, AuthenticatorSelection, CreationChallengeResponse, RegistrationCeremony, RegistrationResponse, RelyingParty,
    State, UserEntity, usable_credentials,
};
use postern_core::factor::{Submission, totp};
use postern_core::model::Refusal::{BadAssertion, BadRegistration};
use postern_core::model::{
    Code, FactorRecord, NextAttempt, PasskeyError, Refusal, RequestField, SubjectId, Timestamp, User,
};
use postern_core::rules::limits;
use postern_core::rules::throttle::ThrottleState;
use postern_core::{engine, metrics};
use sha2::{Digest, Sha256};

use super::error::{Result, UseCaseError, shared_refusal};
use super::records::AuthenticatedKey;
use super::tables::UserKind::{Passkeys, Totp};
use super::user::ApiKeyUser;

/// A new user with an unconfirmed TOTP secret.
#[derive(Debug)]
pub struct TotpEnrolment {
    /// The new user's random UUID, which the service must store.
    pub id: SubjectId,
    /// The secret for the authenticator app, as base32 and as an `otpauth:` URI.
    pub provisioning: Provisioning,
}

/// Caller-supplied parameters for a WebAuthn registration.
#[derive(Clone, Debug)]
pub struct CeremonyParams {
    /// The relying party that the new credential is bound to.
    pub rp: RelyingParty,
    /// The account name that authenticators show, such as an email address (`user.name`, WebAuthn Level 3 §5.4.1).
    pub name: String,
    /// The person's name (`user.displayName`, WebAuthn Level 3 §5.4.3).
    pub display_name: String,
    /// Whether to ask for a discoverable credential and for user verification (WebAuthn Level 3 §5.4.4).
    pub selection: AuthenticatorSelection,
}

/// The raw bytes of a WebAuthn credential ID or a U2F key handle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CredentialId(pub Vec<u8>);

impl CredentialId {
    /// Returns the API's `key_handle_hash`: the SHA-256 of the credential ID, as unpadded base64url.
    pub fn hash(&self) -> String {
        BASE64URL_NOPAD.encode(&Sha256::digest(&self.0))
    }
}

/// A user's security key, with the times of its registration and last use.
#[derive(Debug)]
pub struct RegisteredPasskey {
    pub(super) key: State,
    pub(super) added_at: Timestamp,
    pub(super) last_used_at: Option<Timestamp>,
}

impl AuthenticatedKey {
    /// Creates a user with a pending TOTP enrolment, which expires unless confirmed.
    ///
    /// # Errors
    ///
    /// `BadSetting` if `issuer` or `label` is not valid in an `otpauth:` link.
    pub async fn begin_totp(
        &self,
        setting: totp::Setting,
        issuer: Option<&str>,
        label: Option<&str>,
    ) -> Result<TotpEnrolment> {
        let issuer = issuer.map(|issuer| checked_label_name(RequestField::Issuer, issuer)).transpose()?;
        let label = label.map(|label| checked_label_name(RequestField::Label, label)).transpose()?;

        let entropy = &self.records.entropy;
        let label = label.unwrap_or_else(|| default_account("user", entropy.as_ref()));
        let issuer = issuer.unwrap_or_else(|| default_issuer(self.backend().name(), &label));

        let state = totp::State::new(setting, setting.algorithm.new_secret(|bytes| entropy.fill(bytes)), label);
        let id = entropy.id();
        let factor = FactorRecord::unconfirmed(entropy.id(), totp::KIND, String::new(), state.write(), self.now());
        ApiKeyUser::new(self, Totp, &id).create(&User { factors: vec![factor], ..User::new_subject(id) }).await?;
        let provisioning = Provisioning::for_totp(&state, &issuer);
        Ok(TotpEnrolment { id, provisioning })
    }

    /// Verifies a TOTP code. The first success confirms the enrolment.
    ///
    /// # Errors
    ///
    /// `Wrong`, `Replayed` or `Throttled`; `NotEnrolled` if there is no such user.
    pub async fn verify_totp(&self, id: &SubjectId, code: &Code) -> Result<()> {
        let now = self.now();
        self.log_refusal(&totp::KIND, Some(id), self.backend().check_restore_replay_window(now).map_err(Into::into))?;

        let user = self.user(Totp, id).await?;
        let result = engine::count_and_verify(&user, &totp::KIND, &Submission::Code(code), now).await;
        if let Some(Refusal::Wrong { next, .. } | Refusal::Replayed { next, .. }) = shared_refusal(&result)
            && matches!(next, NextAttempt::At(until) if *until > now + limits::SUBJECT.max_wait)
        {
            metrics::best_effort("log throttled user", self.slot.log_throttled(&user.key).await);
        }
        if self.record_attempt(&totp::KIND, Some(id), result).await?.confirmed_now {
            self.slot.record_usage(Totp.counter(), 1).await;
        }
        Ok(())
    }

    /// Deletes a TOTP user.
    ///
    /// # Errors
    ///
    /// `NotEnrolled` if there is no such user.
    pub async fn remove_totp(&self, id: &SubjectId) -> Result<()> {
        self.user(Totp, id).await?.remove().await
    }

    /// Resets a user's count of wrong TOTP codes, which ends any backoff.
    ///
    /// # Errors
    ///
    /// `NotEnrolled` if there is no such user.
    pub async fn unlock_totp(&self, id: &SubjectId) -> Result<()> {
        let user = self.user(Totp, id).await?;
        user.load(&mut user.update()).await?;
        user.attempts().reset().await?;
        self.log(&totp::KIND, Some(id), "unblocked", None);
        Ok(())
    }

    /// Returns up to 100 users who are throttled after 50 wrong codes or more.
    pub(super) async fn throttled_users(&self) -> Result<Vec<(SubjectId, ThrottleState)>> {
        let mut users = Vec::new();
        for (slot, state) in self.slot.throttled().await? {
            let user_record = ApiKeyUser::in_slot(self, Totp, &slot).update().load().await?;
            users.extend(user_record.and_then(|user_record| user_record.subject).map(|subject| (subject.id, state)));
        }
        Ok(users)
    }

    /// Begins a WebAuthn registration, creating the user if `id` is `None` or unknown.
    ///
    /// # Errors
    ///
    /// `TooManyCredentials` or `TooManyChallenges` for this user.
    pub async fn begin_registration(
        &self,
        params: &CeremonyParams,
        id: Option<SubjectId>,
    ) -> Result<(SubjectId, CreationChallengeResponse)> {
        let id = id.unwrap_or_else(|| self.records.entropy.id());
        let user = self.user(Passkeys, &id).await?;
        let mut keys = user.keys_or_create(id).await?;
        if keys.len() >= limits::MAX_PASSKEYS {
            return Err(Refusal::TooManyCredentials.into());
        }

        let CeremonyParams { rp, name, display_name, selection } = params.clone();
        keys.retain(|key| is_usable_for(key, &rp));
        // Reuse the user handle of existing passkeys, because password managers group passkeys by handle. Deriving the
        // handle again would give a different value after an API key rotation.
        let stored_handle = keys.iter().map(|key| &key.user_handle).find(|handle| !handle.is_empty());
        let handle = stored_handle.cloned().unwrap_or_else(|| self.user_handle(&id));
        let entity = UserEntity { handle, name, display_name };
        let (state, options) = RegistrationCeremony::begin(rp, entity, &keys, selection)?;

        let slot = (user.key.slot(), CeremonyKind::Registration);
        ceremony::store(&self.records, slot, &state.challenge_hash(), &state, self.now()).await?;
        Ok((id, options))
    }

    /// Verifies a WebAuthn attestation and stores the credential.
    ///
    /// # Errors
    ///
    /// `BadRegistration`, `TooManyCredentials`, or `AlreadyEnrolled` if any user of the API key has the security key.
    pub async fn finish_registration(
        &self,
        rp: &RelyingParty,
        id: &SubjectId,
        response: &RegistrationResponse,
    ) -> Result<CredentialId> {
        let attempt = async {
            let user = self.user(Passkeys, id).await?;
            let hash = response.challenge_hash().map_err(BadRegistration)?;
            let slot = (user.key.slot(), CeremonyKind::Registration);
            let state = ceremony::take::<RegistrationCeremony>(&self.records, slot, &hash, self.now()).await?;
            let state = state.ok_or(BadRegistration(PasskeyError::NoCeremony))?;
            check_relying_party(&state.rp, rp).map_err(BadRegistration)?;
            let key = passkey::verify_registration(&state, response);
            self.add_key(&user, key.map_err(|error| UseCaseError::from_passkey_error(error, BadRegistration))?).await
        };
        self.record_attempt(&passkey::KIND, Some(id), attempt.await).await
    }

    /// Returns a user's WebAuthn and U2F keys for all relying parties, oldest first.
    ///
    /// # Errors
    ///
    /// `NotEnrolled` if there is no such user.
    pub async fn list_keys(&self, id: &SubjectId) -> Result<Vec<RegisteredPasskey>> {
        let user = self.user(Passkeys, id).await?;
        let user_record = user.load(&mut user.update()).await?;
        let read = |&FactorRecord { ref state, added_at, last_used_at, .. }: &FactorRecord| {
            State::read(state).map(|key| RegisteredPasskey { key, added_at, last_used_at })
        };
        Ok(user_record.factors.iter().map(read).collect::<Result<_, _>>()?)
    }

    /// Deletes a user and all their security keys.
    ///
    /// # Errors
    ///
    /// `NotEnrolled` if there is no such user.
    pub async fn remove_keys(&self, id: &SubjectId) -> Result<()> {
        self.user(Passkeys, id).await?.remove().await
    }

    /// Deletes a user and all their security keys. Unlike [`remove_keys`](Self::remove_keys), succeeds if the user does
    /// not exist.
    ///
    /// # Errors
    ///
    /// `InvalidCredentials` if a rotation is moving the user to another API key.
    pub async fn remove_user(&self, id: &SubjectId) -> Result<()> {
        let removed = self.remove_keys(id).await;
        if shared_refusal(&removed) == Some(&Refusal::NotEnrolled) { Ok(()) } else { removed }
    }

    /// Removes the credential with this [hash](CredentialId::hash), or all U2F credentials if `hash` is `u2f`. Removing
    /// the last credential also deletes the user.
    ///
    /// # Errors
    ///
    /// `NotEnrolled` if the user has no such key.
    pub async fn remove_credential(&self, id: &SubjectId, hash: &str) -> Result<()> {
        let matches = |key: &State| match hash {
            "u2f" => is_u2f(key),
            _ => CredentialId(key.credential_id.clone()).hash() == hash,
        };

        let user = self.user(Passkeys, id).await?;
        let mut update = user.update();
        loop {
            let mut user_record = user.load(&mut update).await?;
            let (removed, others): (Vec<_>, Vec<_>) = usable_credentials(&user_record)?.into_iter().partition(matches);
            if removed.is_empty() {
                return Err(Refusal::NotEnrolled.into());
            }

            if !others.is_empty() {
                user_record.factors.retain(|factor| !State::read(&factor.state).is_ok_and(|key| matches(&key)));
                if user.save(&update, &user_record).await?.is_done() {
                    self.log(&passkey::KIND, Some(id), "removed", None);
                    user.release_credentials(&removed).await;
                    return Ok(());
                }
            } else if user.try_remove(&update, &user_record).await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Adds a user and begins the registration of a U2F key.
    ///
    /// # Errors
    ///
    /// `InvalidCredentials` if the API key was disabled or rotated after it authenticated this request.
    pub async fn begin_u2f(&self, app_id: AppId) -> Result<(SubjectId, u2f::Ceremony)> {
        let id = self.records.entropy.id();
        let user = ApiKeyUser::new(self, Passkeys, &id);
        user.create(&User::new_subject(id)).await?;
        Ok((id, self.u2f_ceremony(&user, CeremonyKind::U2fRegistration, app_id).await?))
    }

    /// Verifies a U2F registration and adds the key.
    ///
    /// # Errors
    ///
    /// Same as [`finish_registration`](Self::finish_registration).
    pub async fn finish_u2f(&self, id: &SubjectId, response: &RawRegisterResponse) -> Result<CredentialId> {
        let attempt = async {
            let user = self.user(Passkeys, id).await?;
            let hash = response.challenge_hash().map_err(BadRegistration)?;
            let slot = (user.key.slot(), CeremonyKind::U2fRegistration);
            let state = ceremony::take(&self.records, slot, &hash, self.now()).await?;
            let state = state.ok_or(BadRegistration(PasskeyError::NoCeremony))?;
            let key = u2f::verify_registration(&state, &self.user_handle(id), response).map_err(BadRegistration)?;
            self.add_key(&user, key).await
        };
        self.record_attempt(&passkey::KIND, Some(id), attempt.await).await
    }

    /// Begins a U2F authentication. Returns the key handle and the challenge.
    ///
    /// # Errors
    ///
    /// `TooManyChallenges`, or `NotEnrolled` if the user has no U2F key.
    pub async fn begin_u2f_sign(&self, id: &SubjectId) -> Result<(CredentialId, u2f::Ceremony)> {
        let user = self.user(Passkeys, id).await?;
        let key = user.passkeys().await?.into_iter().find_map(|key| Some((key.app_id?, key.credential_id)));
        let (app_id, handle) = key.ok_or(Refusal::NotEnrolled)?;
        Ok((CredentialId(handle), self.u2f_ceremony(&user, CeremonyKind::U2fAuthentication, app_id).await?))
    }

    /// Verifies a U2F signature, after consuming the challenge.
    ///
    /// # Errors
    ///
    /// Same as [`finish_login`](Self::finish_login).
    pub async fn finish_u2f_sign(&self, id: &SubjectId, response: &RawSignResponse) -> Result<()> {
        let attempt = async {
            let now = self.now();
            let user = self.user(Passkeys, id).await?;
            let hash = response.challenge_hash().map_err(BadAssertion)?;
            let slot = (user.key.slot(), CeremonyKind::U2fAuthentication);
            let loaded = engine::load_uncounted(&user, now).await?;
            let PasskeyAttempt { attempt, keys, ceremony } =
                ceremony::begin_passkey_attempt(&user, loaded, slot, &hash, is_u2f, now).await?;
            let assertion = u2f::verify_sign(&ceremony, keys.first().ok_or(Refusal::NotEnrolled)?, response)
                .map_err(|error| UseCaseError::from_passkey_error(error, BadAssertion))?;
            engine::verify(&user, &passkey::KIND, &Submission::Assertion(&assertion), attempt, now).await
        };
        self.record_attempt(&passkey::KIND, Some(id), attempt.await).await.map(drop)
    }

    /// Deletes a U2F user.
    ///
    /// # Errors
    ///
    /// `NotEnrolled` if there is no such user, or all their keys were registered through WebAuthn.
    pub async fn remove_u2f(&self, id: &SubjectId) -> Result<()> {
        let user = self.user(Passkeys, id).await?;
        let keys = user.passkeys().await?;
        if keys.is_empty() || keys.iter().any(is_u2f) { user.remove().await } else { Err(Refusal::NotEnrolled.into()) }
    }

    async fn u2f_ceremony(&self, user: &ApiKeyUser<'_>, kind: CeremonyKind, app_id: AppId) -> Result<u2f::Ceremony> {
        let mut state = u2f::Ceremony { challenge: vec![0; 32], app_id };
        self.records.entropy.fill(&mut state.challenge);
        ceremony::store(&self.records, (user.key.slot(), kind), &state.challenge_hash(), &state, self.now()).await?;
        Ok(state)
    }

    async fn add_key(&self, user: &ApiKeyUser<'_>, key: State) -> Result<CredentialId> {
        let id = self.records.entropy.id();
        let factor = FactorRecord::confirmed(id, passkey::KIND, String::new(), key.write(), self.now());

        user.reserve_credential(&key).await?;
        let is_first = user.change(|user_record| {
            let keys = usable_credentials(user_record)?;
            if keys.iter().any(|other| other.credential_id == key.credential_id) {
                return Err(Refusal::AlreadyEnrolled.into());
            }
            if keys.len() >= limits::MAX_PASSKEYS {
                return Err(Refusal::TooManyCredentials.into());
            }

            user_record.factors.push(factor.clone());
            Ok(keys.is_empty())
        });

        if is_first.await? {
            self.slot.record_usage(Passkeys.counter(), 1).await;
        }
        Ok(CredentialId(key.credential_id))
    }

    /// Returns the WebAuthn `user.id`: a keyed hash of the user's UUID, so that authenticators do not learn the UUID.
    fn user_handle(&self, id: &SubjectId) -> Vec<u8> {
        self.index.hash("user handle", &[id.as_bytes()]).to_vec()
    }
}

fn is_u2f(key: &State) -> bool {
    key.app_id.is_some()
}

/// Returns whether the credential matches the RP ID. Always true for U2F, where the browser checks the AppID.
pub(super) fn is_usable_for(key: &State, rp: &RelyingParty) -> bool {
    is_u2f(key) || key.rp_id == rp.id
}

fn check_relying_party(expected: &RelyingParty, actual: &RelyingParty) -> Result<(), PasskeyError> {
    if expected.id == actual.id && expected.origin == actual.origin { Ok(()) } else { Err(PasskeyError::RpIdMismatch) }
}
