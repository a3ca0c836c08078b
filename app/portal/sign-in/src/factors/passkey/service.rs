//! Registers, verifies and manages passkeys. Each WebAuthn registration or authentication (a "ceremony") takes two
//! requests, and its state is stored with the session in between.

use data_encoding::BASE64URL_NOPAD;
use http::HeaderMap;
use postern_core::assurance::{self, OwnerAction};
use postern_core::engine::ceremony::{self, CeremonyKind};
use postern_core::engine::{self, InternalError, Result, UseCaseError};
use postern_core::factor::Submission;
use postern_core::factor::passkey::{
    self, AuthenticationCeremony, AuthenticationResponse, AuthenticatorSelection, CreationChallengeResponse, KIND,
    RegistrationCeremony, RegistrationResponse, RelyingParty, RequestChallengeResponse, Requirement, State, UserEntity,
    WrappedVaultId, all_credentials,
};
use postern_core::model::{
    FactorId, FactorRecord, PasskeyError, Proof, Refusal, SessionContext, Timestamp, User, UserId,
};
use postern_core::rules::limits;
use postern_identity::accounts::{AuthEvent, FoundAccount, checked_name, log_result};
use postern_identity::email::{AccountChange, FactorSummary};
use postern_identity::sessions::{CompletedSignIn, SessionState};
use postern_identity::{IdentityServices, Passed, VerificationRequest};
use postern_web::session::SessionControl;
use serde::{Deserialize, Serialize};

use super::ceremony_cookie::CeremonyCookie;
use crate::factors::naming::unused_name;

/// A registered passkey with its decoded state.
#[derive(Clone, Debug)]
pub struct EnrolledPasskey {
    /// The data that all factor kinds have, such as the ID, the name and the time of last use.
    pub record: FactorRecord,
    /// The WebAuthn credential, including its public key and signature counter.
    pub state: State,
}

/// The result of registering a passkey.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyAdded {
    /// The new factor's ID, which is not the WebAuthn credential ID.
    pub id: FactorId,
    /// The name that the user chose, or else the [default name](default_name).
    pub name: String,
}

/// A pending registration, and the name that the user has chosen for the passkey.
#[derive(Serialize, Deserialize)]
struct NamedRegistration {
    ceremony: RegistrationCeremony,
    name: Option<String>,
}

/// The data that password managers need to sync their passkeys with an account (WebAuthn Level 3, 5.1.10).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PasskeyDetails {
    /// The account's WebAuthn user handle, in unpadded base64url.
    pub user: String,
    /// The user name shown in password managers: the account's email address.
    pub name: String,
    /// The credential IDs of the account's most recently removed passkeys, in unpadded base64url.
    pub removed: Vec<String>,
}

/// Registers and verifies security keys and passkeys.
#[derive(Clone)]
pub struct PasskeyService {
    pub(super) identity: IdentityServices,
    ignores_browser_origin: bool,
}

impl PasskeyService {
    /// Creates the service from the shared identity services.
    pub fn new(identity: &IdentityServices) -> Self {
        Self { identity: identity.clone(), ignores_browser_origin: false }
    }

    /// Makes this service always use the configured origin as the WebAuthn relying party. By default, a demo server
    /// uses whichever origin the browser has requested.
    #[must_use]
    pub fn at_configured_origin(self) -> Self {
        Self { ignores_browser_origin: true, ..self }
    }

    /// Starts registering a passkey, and returns the options for the browser (WebAuthn Level 3 §7.1, step 1). `name` is
    /// the name for the new passkey.
    ///
    /// # Errors
    /// Fails if the name is invalid, a step-up is needed, or there are too many security keys or challenges.
    pub async fn begin_registration(
        &self,
        context: &SessionContext,
        name: Option<&str>,
    ) -> Result<CreationChallengeResponse> {
        let name = name.map(checked_name).transpose()?;
        let state = self.identity.sessions.load_state(context).await?;
        self.identity.policy.authorize_enrolment(context, state.user(), state.now)?;

        // Tell the browser about all existing passkeys, even suspended ones, so that the authenticator does not
        // overwrite one with the new passkey.
        let keys = all_credentials(state.user())?;
        if keys.len() >= limits::max_keys(context.is_signed_in()) {
            return Err(Refusal::TooManyCredentials.into());
        }

        let user_name = state.address()?.map_or_else(|| "visitor".to_owned(), |address| address.to_string());
        let entity = UserEntity {
            handle: self.user_handle(context.session.user),
            name: user_name.clone(),
            display_name: user_name,
        };
        // If the portal has no mail server, require the account's first passkey to be one that can sign in without an
        // email code. The user would otherwise have to ask the operator for an email code at every sign-in.
        let must_sign_in_alone =
            self.identity.backend.settings.holds_emails && context.is_signed_in() && !state.has_second_factor();
        let selection =
            if must_sign_in_alone { AuthenticatorSelection::PASSKEY } else { AuthenticatorSelection::default() };
        let (ceremony, options) = RegistrationCeremony::begin(self.relying_party(), entity, &keys, selection)?;

        let hash = ceremony.challenge_hash();
        let registration = NamedRegistration { ceremony, name };
        let scope = (&*context.session.handle.to_string(), CeremonyKind::Registration);
        ceremony::store(&self.identity.backend.records, scope, &hash, &registration, state.now).await?;
        Ok(options)
    }

    /// Verifies the browser's registration response and stores the new passkey. `name` overrides the name that was
    /// passed to [`Self::begin_registration`].
    ///
    /// A registration does not prove that the user has the passkey's private key, so an anonymous visitor must verify
    /// the passkey afterwards.
    ///
    /// For a signed-in user, the registration also counts as a verification. Without that, adding a first passkey would
    /// lock the session out, because the account would now require a second factor that the session has never verified.
    /// Counting it is safe: anyone who is allowed to submit a forged passkey could just as well register a real one.
    ///
    /// # Errors
    /// Fails if the response or name is invalid, a step-up is needed, or the key is a duplicate or over the limit.
    pub async fn finish_registration(
        &self,
        context: &SessionContext,
        response: &RegistrationResponse,
        name: Option<&str>,
    ) -> Result<KeyAdded> {
        let outcome = self.register(context, response, name).await;
        log_result(context, &KIND, AuthEvent::Enrolled, outcome)
    }

    async fn register(
        &self,
        context: &SessionContext,
        response: &RegistrationResponse,
        name: Option<&str>,
    ) -> Result<KeyAdded> {
        // Validate the name first. If it is invalid, the challenge stays unused, and the user can retry without
        // touching the security key again.
        let name = name.map(checked_name).transpose()?;
        let now = self.identity.now();
        let hash = response.challenge_hash().map_err(Refusal::BadRegistration)?;
        let scope = (&*context.session.handle.to_string(), CeremonyKind::Registration);
        let stored = ceremony::take(&self.identity.backend.records, scope, &hash, now).await?;
        let NamedRegistration { ceremony, name: initial_name } =
            stored.ok_or(Refusal::BadRegistration(PasskeyError::NoCeremony))?;
        let state = passkey::verify_registration(&ceremony, response)
            .map_err(|error| UseCaseError::from_passkey_error(error, Refusal::BadRegistration))?;

        let id = self.identity.backend.entropy.id::<FactorId>();
        let name = name.or(initial_name);

        let added = self.identity.editor.update(context, |user, effects| {
            let authorized_by = self.identity.policy.authorize(OwnerAction::AddFactor, context, user, effects.now)?;
            let name = check_new_passkey(user, &state, name.as_deref())?;

            let handle = context.session.handle;
            let key = FactorRecord::confirmed(id, KIND, name.clone(), state.write(), effects.now)
                .with_browser(&context.browser);
            let change = AccountChange::enrolment(user, &key, state.provider(), effects.now);
            let needs_level_3 = self.identity.policy.needs_level_3(context.session.user, user);
            let level = assurance::add_passkey(user, key, authorized_by, needs_level_3, handle, effects.now);
            if user.account.is_some() {
                user.record_proof(handle, Proof::new(id, level, effects.now));
            }

            effects.record(user, context, &KIND, &change)?;
            Ok(KeyAdded { id, name })
        });
        added.await
    }

    /// Starts an authentication with any of the user's passkeys (WebAuthn §7.2, step 1).
    ///
    /// # Errors
    /// [`Refusal::NotEnrolled`] if the user has no usable passkey, or [`Refusal::TooManyChallenges`] if the session has
    /// requested too many challenges.
    pub async fn begin_authentication(&self, context: &SessionContext) -> Result<RequestChallengeResponse> {
        let state = self.identity.sessions.load_state(context).await?;
        self.create_challenge(context, &passkey::usable_credentials(state.user())?).await
    }

    /// Starts a passkey authentication as the second step of the session's pending sign-in.
    ///
    /// # Errors
    /// [`Refusal::NoSignIn`] if no sign-in is pending. Otherwise fails like [`Self::begin_authentication`].
    pub async fn begin_sign_in_authentication(&self, context: &SessionContext) -> Result<RequestChallengeResponse> {
        let (user, _) = self.identity.sessions.account_of_pending_sign_in(context).await?;
        self.create_challenge(context, &passkey::usable_credentials(&user)?).await
    }

    /// Creates a challenge for finding out which of the account's passkeys the user holds. Even a suspended passkey may
    /// answer it. Pass the response to [`Self::identify`].
    ///
    /// # Errors
    /// Fails like [`Self::begin_authentication`].
    pub async fn begin_identification(&self, context: &SessionContext) -> Result<RequestChallengeResponse> {
        let state = self.identity.sessions.load_state(context).await?;
        self.create_challenge(context, &all_credentials(state.user())?).await
    }

    /// Finds out which of the account's passkeys signed `response`, and returns its factor ID.
    ///
    /// An active passkey also authenticates the session, as usual. For a suspended passkey, only the signature is
    /// checked: the session gains no access and the account is not changed.
    ///
    /// # Errors
    /// Fails like [`Self::finish_authentication`].
    pub async fn identify(&self, context: &SessionContext, response: &AuthenticationResponse) -> Result<FactorId> {
        let state = self.identity.sessions.load_state(context).await?;
        let suspended = decode_keys(state.suspended())?;
        let Some(key) = suspended.iter().find(|key| key.state.credential_id == response.credential_id()) else {
            return Ok(self.finish_authentication(context, response).await?.factor);
        };

        let hash = response.challenge_hash().map_err(Refusal::BadAssertion)?;
        let scope = (&*context.session.handle.to_string(), CeremonyKind::Authentication);
        let ceremony = ceremony::take(&self.identity.backend.records, scope, &hash, state.now).await?;
        let ceremony: AuthenticationCeremony = ceremony.ok_or(Refusal::BadAssertion(PasskeyError::NoCeremony))?;

        passkey::verify_assertion(&ceremony, &key.state, response)
            .map_err(|error| UseCaseError::from_passkey_error(error, Refusal::BadAssertion))?;
        Ok(key.record.id)
    }

    async fn create_challenge(&self, context: &SessionContext, keys: &[State]) -> Result<RequestChallengeResponse> {
        if keys.is_empty() {
            return Err(Refusal::NotEnrolled.into());
        }
        let (ceremony, options) = AuthenticationCeremony::begin(self.relying_party(), keys, Requirement::Preferred)?;
        self.store_authentication(context, &ceremony).await?;
        Ok(options)
    }

    async fn store_authentication(&self, context: &SessionContext, ceremony: &AuthenticationCeremony) -> Result<()> {
        let scope = (&*context.session.handle.to_string(), CeremonyKind::Authentication);
        ceremony::store(
            &self.identity.backend.records,
            scope,
            &ceremony.challenge_hash(),
            ceremony,
            self.identity.now(),
        )
        .await
    }

    /// Verifies the assertion, and marks its challenge as used (WebAuthn §7.2). For an anonymous visitor, failures
    /// count towards a lockout. For a signed-in account, they do not.
    ///
    /// # Errors
    /// Fails if the assertion is invalid, the key appears cloned, or a backoff or lockout is active.
    pub async fn finish_authentication(
        &self,
        context: &SessionContext,
        response: &AuthenticationResponse,
    ) -> Result<Passed> {
        self.verify_key(context.into(), response).await
    }

    pub(super) async fn verify_key(
        &self,
        request: VerificationRequest<'_>,
        response: &AuthenticationResponse,
    ) -> Result<Passed> {
        let outcome = self.authenticate(request, CeremonyKind::Authentication, response).await;
        self.identity.verifier.log_verification(request.context, &KIND, outcome)
    }

    pub(super) async fn authenticate(
        &self,
        request: VerificationRequest<'_>,
        kind: CeremonyKind,
        response: &AuthenticationResponse,
    ) -> Result<Passed> {
        let context = request.context;
        let now = self.identity.now();
        let hash = response.challenge_hash().map_err(Refusal::BadAssertion)?;
        let scope = (&*context.session.handle.to_string(), kind);

        let verification = self.identity.verifier.verification(request);
        // Do not limit attempts for a signed-in account: signatures cannot be guessed, and an attacker could fail on
        // purpose to lock the owner out. Only anonymous visitors have a limit.
        let loaded = if context.is_signed_in() {
            engine::load_uncounted(&verification, now).await?
        } else {
            engine::count_attempt(&verification, &KIND, now).await?
        };

        let key_attempt = ceremony::begin_passkey_attempt(&verification, loaded, scope, &hash, |_| true, now).await?;
        let (assertion, _) = key_attempt.verify_assertion(response)?;
        self.identity
            .verifier
            .verify_attempt(request, &KIND, &Submission::Assertion(&assertion), key_attempt.attempt, now)
            .await
    }

    /// Starts a usernameless passkey sign-in (WebAuthn §7.2, step 1).
    ///
    /// # Errors
    /// [`Refusal::TooManyChallenges`] if the session has reached its limit.
    pub async fn begin_passkey_sign_in(&self, context: &SessionContext) -> Result<RequestChallengeResponse> {
        let (ceremony, options) = AuthenticationCeremony::begin_with_passkey(self.relying_party())?;
        self.store_authentication(context, &ceremony).await?;
        Ok(options)
    }

    /// Starts a passkey sign-in for a browser that has no session. The challenge is kept in an encrypted cookie.
    pub(crate) fn begin_passkey_sign_in_by_cookie(&self, control: &SessionControl) -> Result<RequestChallengeResponse> {
        let (ceremony, options) = AuthenticationCeremony::begin_with_passkey(self.relying_party())?;
        CeremonyCookie(ceremony).set(&self.identity.backend, control)?;
        Ok(options)
    }

    /// Returns the request's challenge cookie, provided that `response` answers the challenge in it. Only a browser
    /// without a session has such a cookie.
    pub(crate) fn ceremony_cookie(
        &self,
        headers: &HeaderMap,
        response: &AuthenticationResponse,
    ) -> Option<CeremonyCookie> {
        let cookie = CeremonyCookie::read(&self.identity.backend, headers)?;
        (cookie.0.challenge_hash() == response.challenge_hash().ok()?).then_some(cookie)
    }

    /// Verifies a passkey assertion and signs the user in. Also returns the passkey's factor ID.
    ///
    /// The expected challenge is normally in the session. A browser without a session sends it in `cookie`.
    ///
    /// # Errors
    /// Fails if the assertion is invalid or lacks user verification, or the passkey is unknown, removed, suspended or
    /// cloned.
    pub async fn sign_in_with_passkey(
        &self,
        context: &SessionContext,
        response: &AuthenticationResponse,
        cookie: Option<&CeremonyCookie>,
    ) -> Result<(FactorId, CompletedSignIn)> {
        let outcome = self.verify_passkey(context, response, cookie).await;
        if matches!(outcome, Err(UseCaseError::Refused(_))) {
            let holder = self.identity.repository.last_holder(response.credential_id(), self.identity.now()).await?;
            self.identity.verifier.audit_failure(context, holder, &KIND, &outcome);
        }

        match outcome {
            Ok((account_context, factor, signed_in)) => {
                log_result(&account_context, &KIND, AuthEvent::Verified, Ok((factor, signed_in)))
            }
            Err(error) => log_result(context, &KIND, AuthEvent::Verified, Err(error)),
        }
    }

    /// Verifies a passkey assertion and opens a session. The request is unauthenticated, so nothing is written to the
    /// account until the signature is verified.
    async fn verify_passkey(
        &self,
        context: &SessionContext,
        response: &AuthenticationResponse,
        cookie: Option<&CeremonyCookie>,
    ) -> Result<(SessionContext, FactorId, CompletedSignIn)> {
        let bad_assertion = Refusal::BadAssertion;
        let now = self.identity.now();
        let hash = response.challenge_hash().map_err(bad_assertion)?;
        let (found, key) = self.find_passkey(response, now).await?;

        let scope = (&*context.session.handle.to_string(), CeremonyKind::Authentication);
        let ceremony = match cookie {
            Some(cookie) => Some(cookie.0.clone()),
            None => ceremony::take(&self.identity.backend.records, scope, &hash, now).await?,
        };
        let assertion =
            passkey::verify_assertion(&ceremony.ok_or(bad_assertion(PasskeyError::NoCeremony))?, &key.state, response)
                .map_err(|error| UseCaseError::from_passkey_error(error, bad_assertion))?;
        if let Some(cookie) = cookie {
            cookie.consume(&self.identity.backend, key.record.id).await?;
        }

        if found.user.factor(key.record.id).is_none() {
            return Err(Refusal::Suspended.into());
        }
        if !assertion.verified || !assurance::allows_passkey_sign_in(&key.record)? {
            return Err(bad_assertion(PasskeyError::UserNotVerified).into());
        }

        let (account_context, new_session) =
            self.identity.sessions.prepare_passkey_session(context, &found, now).await?;
        let request = VerificationRequest::for_sign_in(&account_context, &new_session);
        let loaded = engine::load_uncounted(&self.identity.verifier.verification(request), now).await?;
        let passed = self
            .identity
            .verifier
            .verify_attempt(request, &KIND, &Submission::Assertion(&assertion), loaded, now)
            .await?;
        let signed_in =
            self.identity.sessions.complete_sign_in(context, &account_context, new_session.device, now).await;
        Ok((account_context, passed.factor, signed_in))
    }

    /// Looks up an assertion's credential and account, and checks the user handle (WebAuthn §7.2, step 6).
    async fn find_passkey(
        &self,
        response: &AuthenticationResponse,
        now: Timestamp,
    ) -> Result<(FoundAccount, EnrolledPasskey)> {
        let bad_assertion = Refusal::BadAssertion;
        let id = response.credential_id();
        let user_handle = response.user_handle().ok_or(bad_assertion(PasskeyError::NoUser))?;
        let Some(found) = self.identity.repository.find_by_credential(id, now).await? else {
            let is_removed = self.identity.repository.is_removed(id, now).await?;
            let error = if is_removed { PasskeyError::RemovedKey } else { PasskeyError::UnknownKey };
            return Err(bad_assertion(error).into());
        };
        let mut keys = decode_keys(found.user.all_factors())?.into_iter();
        let key = keys.find(|key| key.state.credential_id == id && key.state.user_handle == user_handle);
        Ok((found, key.ok_or(bad_assertion(PasskeyError::UserHandleMismatch))?))
    }

    /// Returns the account's passkeys, which the user can link to a vault. Empty for an anonymous visitor, whose
    /// passkeys are deleted when the session ends.
    pub(super) async fn vault_keys(&self, context: &SessionContext) -> Result<Vec<EnrolledPasskey>> {
        if !context.is_signed_in() {
            return Ok(Vec::new());
        }
        Ok(decode_keys(&self.identity.sessions.load_state(context).await?.user().factors)?)
    }

    /// Lets a passkey unlock a vault, by storing the vault's encrypted ID with the passkey. Only that passkey can
    /// decrypt the ID, through the WebAuthn PRF extension (§10.1.4).
    ///
    /// Overwriting an ID can lock the user out of the previous vault. The user must therefore re-authenticate as if
    /// removing the passkey.
    ///
    /// # Errors
    /// [`Refusal::NotEnrolled`] if the passkey does not belong to the signed-in account, or
    /// [`Refusal::AlreadyEnrolled`] if the passkey already has a vault ID that differs from `replaces`.
    pub async fn store_vault_id(
        &self,
        context: &SessionContext,
        credential_id: &[u8],
        wrapped: WrappedVaultId,
        replaces: Option<&[u8]>,
    ) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, effects| {
                let key = find_account_passkey(user, credential_id)?;
                let action = match key.state.wrapped_vault_id {
                    None => OwnerAction::Manage,
                    Some(stored) if stored == wrapped => return Ok(()),
                    Some(stored) if replaces == Some(&stored[..]) => OwnerAction::RemoveFactor(key.record.id),
                    Some(_) => return Err(Refusal::AlreadyEnrolled.into()),
                };
                self.identity.policy.authorize(action, context, user, effects.now)?;

                let summary = set_vault_id(user, key, Some(wrapped))?;
                effects.record(user, context, &KIND, &AccountChange::VaultLinked(summary))
            })
            .await
    }

    /// Stops a passkey from unlocking its vault, if it unlocks one. This can lock the user out of that vault, so the
    /// user must re-authenticate as if removing the passkey.
    ///
    /// # Errors
    /// [`Refusal::NotEnrolled`] if the passkey does not belong to the signed-in account.
    pub(super) async fn remove_vault_id(&self, context: &SessionContext, credential_id: &[u8]) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, effects| {
                let key = find_account_passkey(user, credential_id)?;
                if key.state.wrapped_vault_id.is_none() {
                    return Ok(());
                }
                self.identity.policy.authorize(OwnerAction::RemoveFactor(key.record.id), context, user, effects.now)?;

                let summary = set_vault_id(user, key, None)?;
                effects.record(user, context, &KIND, &AccountChange::VaultUnlinked(summary))
            })
            .await
    }

    /// Renames a passkey and returns the normalised name.
    ///
    /// # Errors
    /// Fails if the passkey is unknown, the name is invalid, or a step-up is needed.
    pub async fn rename(&self, context: &SessionContext, id: FactorId, name: &str) -> Result<String> {
        let state = self.identity.sessions.load_state(context).await?;
        // Some factor kinds cannot be renamed. Report that first, because `ensure_key_exists` would report such a
        // factor as missing.
        if state.factors().any(|factor| factor.id == id && !self.identity.factor_editor.is_renamable(&factor.kind)) {
            return Err(Refusal::FixedName.into());
        }
        ensure_key_exists(&state, id)?;
        self.identity.factor_editor.rename_factor(context, id, name).await
    }

    /// Removes a passkey.
    ///
    /// # Errors
    /// Fails if the passkey is unknown or a step-up is needed.
    pub async fn remove(&self, context: &SessionContext, id: FactorId) -> Result<()> {
        ensure_key_exists(&self.identity.sessions.load_state(context).await?, id)?;
        self.identity.factor_editor.remove_factor(context, id).await
    }

    /// Returns the user's passkeys, oldest first.
    ///
    /// # Errors
    /// Fails if a stored key is corrupt.
    pub fn list(&self, state: &SessionState) -> Result<Vec<EnrolledPasskey>> {
        Ok(decode_keys(state.factors())?)
    }

    /// Returns the WebAuthn relying party: the site that passkeys are bound to. Uses the origin that the browser
    /// requested if WebAuthn works there, and otherwise the configured origin.
    pub fn relying_party(&self) -> RelyingParty {
        let backend = &self.identity.backend;
        let follows_browser = backend.allows_webauthn() && !self.ignores_browser_origin;
        let origin = if follows_browser { backend.origin() } else { backend.settings.origin.clone() };
        RelyingParty::from_origin(backend.name(), &origin)
    }

    /// Returns the data that password managers need to update the account's passkeys. Returns `None` if the session is
    /// not signed in.
    ///
    /// # Errors
    /// Fails if a stored factor is corrupt.
    pub fn passkey_details(&self, state: &SessionState) -> Result<Option<PasskeyDetails>, InternalError> {
        let Some(account) = state.account() else { return Ok(None) };
        let Some(address) = state.address()? else { return Ok(None) };
        Ok(Some(PasskeyDetails {
            user: BASE64URL_NOPAD.encode(&self.user_handle(state.session.user)),
            name: address.to_string(),
            removed: account.removed_credentials().map(|id| BASE64URL_NOPAD.encode(id)).collect(),
        }))
    }

    /// Returns the WebAuthn user handle: a stable, opaque keyed hash of the user ID.
    pub fn user_handle(&self, user: UserId) -> Vec<u8> {
        self.identity.backend.lookup.hash("user handle", &[user.as_bytes()]).to_vec()
    }
}

/// Fails with [`Refusal::NotEnrolled`] if the factor does not exist or is not a passkey.
fn ensure_key_exists(state: &SessionState, id: FactorId) -> Result<(), Refusal> {
    let exists = state.factors().any(|factor| factor.id == id && factor.kind == KIND);
    if exists { Ok(()) } else { Err(Refusal::NotEnrolled) }
}

/// Returns the passkeys among `factors`, with their decoded state.
fn decode_keys<'f>(factors: impl IntoIterator<Item = &'f FactorRecord>) -> Result<Vec<EnrolledPasskey>, InternalError> {
    let keys = factors.into_iter().filter(|factor| factor.kind == KIND);
    keys.map(|record| Ok(EnrolledPasskey { state: State::read(&record.state)?, record: record.clone() })).collect()
}

/// Returns the account's passkey with this credential ID. Always fails for an anonymous visitor, whose passkeys are
/// deleted when the session ends and so must not be linked to a vault.
fn find_account_passkey(user: &User, credential_id: &[u8]) -> Result<EnrolledPasskey> {
    let mut keys = decode_keys(&user.factors)?.into_iter();
    Ok(keys
        .find(|key| user.account.is_some() && key.state.credential_id == credential_id)
        .ok_or(Refusal::NotEnrolled)?)
}

/// Stores or deletes the encrypted ID of the vault that a passkey opens. Returns a summary of the passkey, for the
/// email that notifies the owner of this change.
fn set_vault_id(user: &mut User, key: EnrolledPasskey, wrapped: Option<WrappedVaultId>) -> Result<FactorSummary> {
    let factor = user.factors.iter_mut().find(|factor| factor.id == key.record.id).ok_or(Refusal::NotEnrolled)?;
    factor.state = State { wrapped_vault_id: wrapped, ..key.state }.write();
    Ok(FactorSummary::new(user, &key.record))
}

/// Checks that the user can add the passkey `new`, and returns the name to give it. Fails if the user already has this
/// passkey, or has too many.
///
/// If another account has the same passkey, the store rejects it later.
fn check_new_passkey(user: &User, new: &State, name: Option<&str>) -> Result<String> {
    let keys = decode_keys(user.all_factors())?;
    if keys.iter().any(|key| key.state.credential_id == new.credential_id) {
        return Err(Refusal::AlreadyEnrolled.into());
    }
    if keys.len() >= limits::max_keys(user.account.is_some()) {
        return Err(Refusal::TooManyCredentials.into());
    }
    Ok(name.map_or_else(|| default_name(&keys, new), str::to_owned))
}

/// Returns the default name for a new passkey: the name of its provider, such as a password manager. If the provider is
/// unknown, uses "Passkey" or "Security key". Appends a number if the name is taken.
pub fn default_name(keys: &[EnrolledPasskey], new: &State) -> String {
    let base = match new.provider() {
        Some(provider) => provider.to_owned(),
        None if new.is_hardware_key() => t!("webauthn-default-name"),
        None => t!("webauthn-default-name", "passkey"),
    };
    unused_name(&base, |name| keys.iter().any(|key| key.record.name == name))
}

/// Parses a factor ID from a URL or a form field.
///
/// # Errors
/// [`Refusal::NotEnrolled`] if the ID is malformed, so that malformed and unknown IDs get the same response.
pub fn parse_id(id: &str) -> Result<FactorId, Refusal> {
    id.parse().map_err(|_| Refusal::NotEnrolled)
}
