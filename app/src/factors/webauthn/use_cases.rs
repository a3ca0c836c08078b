//! Use cases of security keys: register, verify, rename, remove. A ceremony is stored under the handle of its session.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use crate::email::AccountChange;
use crate::holders::{
    AuthEvent, Holders, Passed, Privileges, UniqueKey, VerificationRequest, VisitState, checked_name, logged,
};
use postern_core::assurance::{self, AccountAction};
use postern_core::engine::ceremony::{self, CeremonyKind, KeyAttempt};
use postern_core::engine::{Answer, InternalError, UseCaseError};
use postern_core::factor::Submission;
use postern_core::factor::security_key::{
    self, AssertionAnswer, AuthenticationCeremony, CreationChallengeResponse, KIND, KeyForm, RegistrationAnswer,
    RegistrationCeremony, RelyingParty, RequestChallengeResponse, State, UserEntity, all_keys_of,
};
use postern_core::model::{
    EventKind, FactorId, FactorRecord, Holder, HolderId, KeyFlaw, Proof, Refusal, SessionHandle, Timestamp, Visit,
};
use postern_core::port::SideEffects;
use postern_core::rules::limits;

/// A security key of a holder, with its decoded state.
#[derive(Clone, Debug)]
pub struct Key {
    pub record: FactorRecord,
    pub state: State,
}

/// A key that was registered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyAdded {
    pub id: FactorId,
    pub name: String,
    /// Whether the level of the session rose, so that the session needs a new id.
    pub rose: bool,
}

/// A registration ceremony, and the name that was given when it began.
#[derive(Serialize, Deserialize)]
struct NamedRegistration {
    ceremony: RegistrationCeremony,
    name: Option<String>,
}

/// What password managers need to know to keep their passkeys in step with an account (WebAuthn Level 3, 5.1.10).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PasskeyDetails {
    /// The `user.id` of all keys of the account, in unpadded base64url.
    pub user: String,
    /// The name under which the passkeys are listed: the account's address.
    pub name: String,
    /// The credential ids of all keys, in unpadded base64url.
    pub credentials: Vec<String>,
}

/// Registers and verifies security keys and passkeys.
#[derive(Clone)]
pub struct SecurityKeys {
    pub(super) backend: Arc<Backend>,
    pub(super) holders: Holders,
}

impl SecurityKeys {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders }
    }

    /// Begins the registration of a key (WebAuthn Level 3 §7.1, step 1). `name` is stored with the ceremony.
    pub async fn begin_registration(&self, visit: &Visit, name: Option<&str>) -> Answer<CreationChallengeResponse> {
        let name = name.map(checked_name).transpose()?;
        let state = self.holders.load_visit_state(visit).await?;
        self.holders.authorize(AccountAction::AddFactor, visit, state.holder(), state.now)?;
        // Registering again would overwrite a suspended passkey on its authenticator, so those are excluded too.
        let keys = keys_of(state.holder().all_factors())?;
        if keys.len() >= limits::max_keys(visit.is_signed_in()) {
            return Err(Refusal::TooManyKeys.into());
        }
        let shown = state.address()?.map_or_else(|| "visitor".to_owned(), |address| address.to_string());
        let person =
            UserEntity { handle: self.user_handle(visit.session.holder), name: shown.clone(), display_name: shown };
        let others: Vec<State> = keys.into_iter().map(|key| key.state).collect();
        let (ceremony, options) = RegistrationCeremony::begin(self.relying_party(), person, &others)?;
        let hash = ceremony.challenge_hash();
        let named = NamedRegistration { ceremony, name };
        self.keep_ceremony(visit.session.handle, CeremonyKind::Registration, &hash, &named, state.now).await?;
        Ok(options)
    }

    /// Registers the key that answered. `name` replaces the name that the ceremony began with; without either, a name
    /// is generated.
    ///
    /// In the session of an account, the registration counts as passing the key. Otherwise the first key would lock out
    /// the session that adds it. A forged answer gains nothing by that, as its author could also register a key of
    /// their own. For a visitor it does not count, because nothing proves without attestation that a key signed.
    pub async fn finish_registration(
        &self,
        visit: &Visit,
        answer: &RegistrationAnswer,
        name: Option<&str>,
    ) -> Answer<KeyAdded> {
        let outcome = self.register(visit, answer, name).await;
        logged(visit, &KIND, AuthEvent::Enrolled, outcome)
    }

    async fn register(&self, visit: &Visit, answer: &RegistrationAnswer, name: Option<&str>) -> Answer<KeyAdded> {
        // Checked before the ceremony is used up: a name can be corrected, but a new ceremony needs another touch.
        let name = name.map(checked_name).transpose()?;
        let now = self.backend.now();
        let hash = answer.challenge_hash().map_err(Refusal::BadRegistration)?;
        let begun = self.take_ceremony(visit, CeremonyKind::Registration, &hash, now).await?;
        let NamedRegistration { ceremony, name: asked_name } =
            begun.ok_or(Refusal::BadRegistration(KeyFlaw::NoCeremony))?;
        let state = security_key::verify_registration(&ceremony, answer)
            .map_err(|error| UseCaseError::of_key_answer(error, Refusal::BadRegistration))?;
        if visit.is_signed_in() {
            self.holders.index.reserve(UniqueKey::Credential(&state.credential_id), visit.session.holder, now).await?;
        }
        let (id, name) = (self.backend.entropy.id::<FactorId>(), name.or(asked_name));
        let added = self.holders.update_and_notify(visit, |holder, now| {
            let authorized_by = self.holders.authorize(AccountAction::AddFactor, visit, holder, now)?;
            let name = check_new_key(holder, &state, name.as_deref())?;
            let handle = visit.session.handle;
            let before = Privileges::of(holder, handle, now);
            let key = FactorRecord::confirmed(id, KIND, name.clone(), state.write(), now);
            let grade = assurance::add_factor(holder, key, authorized_by, handle, now);
            if holder.account.is_some() {
                holder.record_proof(handle, Proof::new(id, grade, now));
            }
            let rose = Privileges::of(holder, handle, now).exceed(before);
            let event = Some(self.holders.activity.event(visit, EventKind::Enrolled, &KIND, now)?);
            let told = self.holders.notifier.prepare(holder, visit, &AccountChange::FactorAdded(name.clone()), now)?;
            Ok((KeyAdded { id, name, rose }, SideEffects::event(event), told))
        });
        let added = added.await?;
        self.holders.index.protect_addresses(visit).await;
        Ok(added)
    }

    /// Begins an authentication with any key of the session's holder (WebAuthn Level 3 §7.2, step 1).
    pub async fn begin_authentication(&self, visit: &Visit) -> Answer<RequestChallengeResponse> {
        let state = self.holders.load_visit_state(visit).await?;
        self.request_assertion(visit, state.factors(), state.now).await
    }

    /// Begins an authentication with any key of the account of the pending sign-in.
    pub async fn begin_sign_in_authentication(&self, visit: &Visit) -> Answer<RequestChallengeResponse> {
        let (holder, now) = self.holders.account_of_pending_sign_in(visit).await?;
        self.request_assertion(visit, holder.factors.iter(), now).await
    }

    async fn request_assertion(
        &self,
        visit: &Visit,
        factors: impl Iterator<Item = &FactorRecord>,
        now: Timestamp,
    ) -> Answer<RequestChallengeResponse> {
        let keys: Vec<State> = keys_of(factors)?.into_iter().map(|key| key.state).collect();
        if keys.is_empty() {
            return Err(Refusal::NotEnrolled.into());
        }
        let (ceremony, options) = AuthenticationCeremony::begin(self.relying_party(), &keys)?;
        self.keep_authentication(visit, &ceremony, now).await?;
        Ok(options)
    }

    pub(super) async fn keep_authentication(
        &self,
        visit: &Visit,
        ceremony: &AuthenticationCeremony,
        now: Timestamp,
    ) -> Answer<()> {
        let hash = ceremony.challenge_hash();
        self.keep_ceremony(visit.session.handle, CeremonyKind::Authentication, &hash, ceremony, now).await
    }

    /// Verifies an assertion: counts the attempt, takes the ceremony, judges the answer and burns it.
    pub async fn finish_authentication(&self, visit: &Visit, answer: &AssertionAnswer) -> Answer<Passed> {
        self.verify_key(visit.into(), answer).await
    }

    pub(super) async fn verify_key(
        &self,
        request: VerificationRequest<'_>,
        answer: &AssertionAnswer,
    ) -> Answer<Passed> {
        let outcome = self.authenticate(request, answer).await;
        logged(request.visit, &KIND, AuthEvent::Verified, outcome)
    }

    async fn authenticate(&self, request: VerificationRequest<'_>, answer: &AssertionAnswer) -> Answer<Passed> {
        let (visit, now) = (request.visit, self.backend.now());
        let refuse = Refusal::BadAssertion;
        let hash = answer.challenge_hash().map_err(refuse)?;
        let place = (&*visit.session.handle.to_string(), CeremonyKind::Authentication);
        let attempt =
            ceremony::begin_key_attempt(&self.holders.verification(request), place, &hash, |_| true, now).await?;
        let KeyAttempt::<AuthenticationCeremony> { counted, keys, ceremony } = attempt;
        let named = keys.iter().find(|key| key.credential_id == answer.credential_id());
        let key = named.ok_or(refuse(KeyFlaw::UnknownKey))?;
        let assertion = security_key::verify_assertion(&ceremony, key, answer)
            .map_err(|error| UseCaseError::of_key_answer(error, refuse))?;
        self.holders.verify_counted(request, &KIND, &Submission::Assertion(&assertion), counted, now).await
    }

    /// Renames a key and returns the name as it is stored.
    pub async fn rename(&self, visit: &Visit, id: FactorId, name: &str) -> Answer<String> {
        let state = self.holders.load_visit_state(visit).await?;
        // Checked first, so that a factor with a fixed name is refused for that reason, even if it is not a key.
        if state.factors().any(|factor| factor.id == id && !self.holders.has_own_name(&factor.kind)) {
            return Err(Refusal::FixedName.into());
        }
        check_holds_key(&state, id)?;
        self.holders.rename_factor(visit, id, name).await
    }

    pub async fn remove(&self, visit: &Visit, id: FactorId) -> Answer<()> {
        check_holds_key(&self.holders.load_visit_state(visit).await?, id)?;
        self.holders.remove_factor(visit, id).await
    }

    /// Returns the keys of a visit, oldest first.
    pub fn list(&self, state: &VisitState) -> Answer<Vec<Key>> {
        Ok(keys_of(state.factors())?)
    }

    /// Returns the portal as a relying party, at its own origin.
    pub(super) fn relying_party(&self) -> RelyingParty {
        RelyingParty::of_origin(self.backend.name(), &self.backend.settings.origin)
    }

    async fn keep_ceremony(
        &self,
        handle: SessionHandle,
        what: CeremonyKind,
        challenge_hash: &str,
        kept: &impl Serialize,
        now: Timestamp,
    ) -> Answer<()> {
        ceremony::store(&self.backend.records, (&handle.to_string(), what), challenge_hash, kept, now).await
    }

    /// Takes a ceremony out of the store. Only one caller ever receives it.
    pub(super) async fn take_ceremony<T: DeserializeOwned>(
        &self,
        visit: &Visit,
        what: CeremonyKind,
        challenge_hash: &str,
        now: Timestamp,
    ) -> Result<Option<T>, InternalError> {
        ceremony::take(&self.backend.records, (&visit.session.handle.to_string(), what), challenge_hash, now).await
    }

    /// Returns the details of an account's passkeys; `None` for a visitor.
    pub fn passkey_details(&self, state: &VisitState) -> Result<Option<PasskeyDetails>, InternalError> {
        let Some(address) = state.address()?.filter(|_| state.account().is_some()) else { return Ok(None) };
        // Password managers delete the passkeys that are not listed, but a suspended one may still be kept.
        let keys = all_keys_of(state.holder())?;
        Ok(Some(PasskeyDetails {
            user: BASE64URL_NOPAD.encode(&self.user_handle(state.session.holder)),
            name: address.to_string(),
            credentials: keys.iter().map(|key| BASE64URL_NOPAD.encode(&key.credential_id)).collect(),
        }))
    }

    /// Returns the `user.id` of all keys of a holder: a keyed hash of the holder's random id, which reveals nothing and
    /// is the same in every tab.
    pub(crate) fn user_handle(&self, holder: HolderId) -> Vec<u8> {
        self.backend.lookup.hash("user handle", &[holder.as_bytes()]).to_vec()
    }
}

/// Fails with [`Refusal::NotEnrolled`] if the factor does not exist or is not a security key.
fn check_holds_key(state: &VisitState, id: FactorId) -> Result<(), Refusal> {
    let held = state.factors().any(|factor| factor.id == id && factor.kind == KIND);
    if held { Ok(()) } else { Err(Refusal::NotEnrolled) }
}

/// Returns the security keys among `factors`.
pub(super) fn keys_of<'f>(factors: impl IntoIterator<Item = &'f FactorRecord>) -> Result<Vec<Key>, InternalError> {
    let keys = factors.into_iter().filter(|factor| factor.kind == KIND);
    keys.map(|record| Ok(Key { state: State::read(&record.state)?, record: record.clone() })).collect()
}

/// Returns the name of a new key, or fails if the holder already has the key or too many keys. The reservation of the
/// credential id ensures that no other account has the key. Visitors' keys are not compared with each other, as they
/// expire within an hour.
fn check_new_key(holder: &Holder, new: &State, name: Option<&str>) -> Answer<String> {
    let keys = keys_of(holder.all_factors())?;
    if keys.iter().any(|key| key.state.credential_id == new.credential_id) {
        return Err(Refusal::AlreadyEnrolled.into());
    }
    if keys.len() >= limits::max_keys(holder.account.is_some()) {
        return Err(Refusal::TooManyKeys.into());
    }
    Ok(name.map_or_else(|| free_name(&keys, new.form()), str::to_owned))
}

/// Returns the first unused name of the form `Security key 2`.
fn free_name(keys: &[Key], form: KeyForm) -> String {
    let kind = match form {
        KeyForm::Token => "Security key",
        KeyForm::BuiltIn => "This device",
        KeyForm::Phone => "Phone",
    };
    let taken = |name: &String| keys.iter().any(|key| key.record.name == *name);
    (1..=keys.len() + 1).map(|n| format!("{kind} {n}")).find(|name| !taken(name)).unwrap_or_default()
}
