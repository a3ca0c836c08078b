//! WebAuthn registration and authentication ceremonies (WebAuthn §7.1, 7.2), built on the library `webauthn-rs`.
//!
//! `begin` returns the state to store and the options for the browser. The caller takes the state out of the store
//! before it verifies the response, so that a challenge is used at most once. Postern runs a few checks of its own
//! before it calls the library. `docs/develop/decisions.md#our-own-webauthn-policy` lists where Postern differs from
//! the library.

use data_encoding::BASE64URL_NOPAD;
use itertools::Itertools as _;
use serde::{Deserialize, Serialize};
use webauthn_rs::prelude::{
    AttestationFormat, AuthenticationState, Credential, DiscoverableAuthentication, ParsedAttestation,
    PublicKeyCredential, RegisterPublicKeyCredential, RequestChallengeResponse, SecurityKeyRegistration, Url, Uuid,
    Webauthn, WebauthnBuilder, WebauthnError, WebauthnResult,
};
use webauthn_rs_core::WebauthnCore;
use webauthn_rs_proto::{
    AllowCredentials, AuthenticationExtensionsClientOutputs, AuthenticatorAssertionResponseRaw,
    AuthenticatorAttestationResponseRaw, AuthenticatorTransport, PubKeyCredParams, PublicKeyCredentialCreationOptions,
    PublicKeyCredentialDescriptor, RegisteredExtensions, RegistrationExtensionsClientOutputs,
    RequestAuthenticationExtensions, ResidentKeyRequirement, UserVerificationPolicy,
};

use super::cose;
use super::credential::State;
use super::error::{LibraryError, VerificationError, ensure};
use super::relying_party::{AppId, RelyingParty};
use super::response::{
    AttestedCredential, AuthenticationResponse, AuthenticatorData, ClientData, RegistrationResponse, attested_data,
    hash_challenge, parse_json, with_public_key,
};
use crate::factor::verifier::Assertion;
use crate::model::PasskeyError;
use crate::rules::limits::CEREMONY_LIFETIME;

const PUBLIC_KEY: &str = "public-key";

/// The policy that neither requests nor enforces user verification.
const PRESENCE_ONLY: UserVerificationPolicy = UserVerificationPolicy::Discouraged_DO_NOT_USE;

/// The user account for a new credential (WebAuthn §5.4.3).
#[derive(Clone, Debug)]
pub struct UserEntity {
    /// The WebAuthn user handle: random, opaque and shared by all of a user's credentials (WebAuthn §14.6.1).
    pub handle: Vec<u8>,
    /// The account identifier, such as an email address.
    pub name: String,
    /// The name that the user chose.
    pub display_name: String,
}

/// The options of a registration, in JSON: `CredentialCreationOptions`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CreationChallengeResponse {
    public_key: CreationOptions,
}

/// The library's options, extended by `appidExclude`, which the library does not support.
#[derive(Clone, Debug, Serialize)]
struct CreationOptions {
    #[serde(flatten)]
    options: PublicKeyCredentialCreationOptions,
    #[serde(skip_serializing_if = "Option::is_none")]
    extensions: Option<CreationExtensions>,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct CreationExtensions {
    appid_exclude: AppId,
}

/// Whether a relying party wants a discoverable credential (WebAuthn §5.4.6) or user verification (WebAuthn §5.8.6).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Requirement {
    /// The browser should avoid the feature.
    Discouraged,
    /// The browser should provide the feature if it can.
    #[default]
    Preferred,
    /// A response without the feature is rejected.
    Required,
}

impl From<Requirement> for ResidentKeyRequirement {
    fn from(requirement: Requirement) -> Self {
        match requirement {
            Requirement::Discouraged => Self::Discouraged,
            Requirement::Preferred => Self::Preferred,
            Requirement::Required => Self::Required,
        }
    }
}

impl From<Requirement> for UserVerificationPolicy {
    fn from(requirement: Requirement) -> Self {
        match requirement {
            Requirement::Discouraged => PRESENCE_ONLY,
            Requirement::Preferred => Self::Preferred,
            Requirement::Required => Self::Required,
        }
    }
}

/// The requirements for a new credential (WebAuthn §5.4.4). With the default, every type of key works.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct AuthenticatorSelection {
    /// Whether the credential should be discoverable. Authenticators do not sign this property, so Postern has to rely
    /// on what the browser reports.
    pub resident_key: Requirement,
    /// Whether the authenticator asks for a PIN or biometrics.
    pub user_verification: Requirement,
}

impl AuthenticatorSelection {
    /// Requires a passkey that can sign in on its own: it must be discoverable, and ask for a PIN or biometrics.
    pub const PASSKEY: Self = Self { resident_key: Requirement::Required, user_verification: Requirement::Required };

    /// Checks a new credential against these requirements.
    ///
    /// # Errors
    /// Fails if the credential lacks a feature that is required.
    pub fn check(self, key: &State) -> Result<(), PasskeyError> {
        if self.user_verification == Requirement::Required && !key.verified_at_registration {
            return Err(PasskeyError::UserNotVerified);
        }
        if self.resident_key == Requirement::Required && key.discoverable == Some(false) {
            return Err(PasskeyError::NotDiscoverable);
        }
        Ok(())
    }
}

/// A pending WebAuthn registration.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RegistrationCeremony {
    /// The challenge in base64url. The library's `state` contains it too, but does not expose it.
    challenge: String,
    /// The relying party.
    pub rp: RelyingParty,
    #[serde(with = "serde_bytes")]
    user_handle: Vec<u8>,
    selection: AuthenticatorSelection,
    state: SecurityKeyRegistration,
}

impl RegistrationCeremony {
    /// Begins a registration for `user`, whose existing keys are `registered`.
    ///
    /// # Errors
    /// Fails if `rp` is invalid or a name of `user` is empty.
    pub fn begin(
        rp: RelyingParty,
        user: UserEntity,
        registered: &[State],
        selection: AuthenticatorSelection,
    ) -> Result<(Self, CreationChallengeResponse), LibraryError> {
        let (creation, state) = webauthn(&rp)
            .and_then(|webauthn| {
                webauthn.start_securitykey_registration(Uuid::nil(), &user.name, &user.display_name, None, None, None)
            })
            .map_err(|error| LibraryError::new("starting a registration", &error))?;

        // The options that are changed here only affect the browser, so the library's state stays valid. The library's
        // extensions are dropped, because they include a `credProtect` policy that would require user verification.
        let mut options = PublicKeyCredentialCreationOptions { hints: None, extensions: None, ..creation.public_key };
        options.user.id.clone_from(&user.handle);
        options.exclude_credentials = Some(registered.iter().map(exclude_descriptor).collect());
        options.pub_key_cred_params =
            cose::ALGORITHMS.map(|alg| PubKeyCredParams { type_: "public-key".to_owned(), alg: alg as i64 }).into();
        if let Some(criteria) = &mut options.authenticator_selection {
            criteria.resident_key = Some(selection.resident_key.into());
            criteria.require_resident_key = selection.resident_key == Requirement::Required;
            criteria.user_verification = selection.user_verification.into();
        }
        let extensions = shared_app_id(registered).map(|appid_exclude| CreationExtensions { appid_exclude });

        let challenge = BASE64URL_NOPAD.encode(&options.challenge);
        let ceremony = Self { challenge, rp, user_handle: user.handle, selection, state };
        Ok((ceremony, CreationChallengeResponse { public_key: CreationOptions { options, extensions } }))
    }

    /// Returns the challenge hash, which is the ceremony's lookup key.
    pub fn challenge_hash(&self) -> String {
        hash_challenge(&self.challenge)
    }
}

/// Verifies a registration (WebAuthn §7.1) and returns the new credential. The caller must check that the credential id
/// is not registered already (WebAuthn §7.1.26).
///
/// # Errors
/// Returns the first check that the response fails, or an internal error of the library.
pub fn verify_registration(
    ceremony: &RegistrationCeremony,
    input: &RegistrationResponse,
) -> Result<State, VerificationError> {
    let RegistrationCeremony { challenge, rp, user_handle, selection, state } = ceremony;
    let RegistrationResponse { id, raw_id, kind, response, .. } = input;
    ensure(kind == PUBLIC_KEY, PasskeyError::TypeMismatch)?;
    parse_json::<ClientData>(&response.client_data_json.0)?.check("webauthn.create", challenge, &rp.origin)?;

    let data = attested_data(&response.attestation_object)?;
    let AttestedCredential { aaguid, id: signed_id, public_key } =
        AuthenticatorData::read(&data)?.attested.ok_or(PasskeyError::Malformed)?;
    ensure(!signed_id.is_empty() && id.0 == signed_id && raw_id.0 == signed_id, PasskeyError::CredentialIdMismatch)?;

    let public_key = cose::canonicalize(public_key)?;
    // If the library cannot parse the RSA key, it is given a placeholder key, so that it still runs its other checks.
    // This discards the attestation, which a browser may do too (WebAuthn §5.4.7). Nothing is lost, because Postern
    // derives no trust from attestations.
    let attestation_object = match cose::placeholder_for(&public_key) {
        Some(placeholder) => with_public_key(&data, &placeholder)?,
        None => response.attestation_object.0.clone(),
    };

    let registration = RegisterPublicKeyCredential {
        id: String::new(),
        raw_id: raw_id.0.clone(),
        response: AuthenticatorAttestationResponseRaw {
            attestation_object,
            client_data_json: response.client_data_json.0.clone(),
            transports: None,
        },
        type_: kind.clone(),
        extensions: RegistrationExtensionsClientOutputs::default(),
    };

    let key = webauthn(rp).and_then(|webauthn| webauthn.finish_securitykey_registration(&registration, state));
    let credential = Credential::from(key.map_err(|error| classify(&error, Some(PasskeyError::InvalidAttestation)))?);

    let key = State {
        credential_id: signed_id.to_vec(),
        public_key,
        count: credential.counter,
        verified_at_registration: credential.user_verified,
        verified: credential.user_verified,
        backup_eligible: credential.backup_eligible,
        backed_up: credential.backup_state,
        transports: response.transports.clone(),
        user_handle: user_handle.clone(),
        rp_id: rp.id.clone(),
        origin: rp.origin.clone(),
        aaguid,
        discoverable: input.is_discoverable(),
        ..State::default()
    };
    selection.check(&key)?;
    Ok(key)
}

/// A pending WebAuthn authentication.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AuthenticationCeremony {
    /// The challenge in base64url. The library's `state` contains it too, but does not expose it.
    challenge: String,
    /// The relying party.
    pub rp: RelyingParty,
    /// The `appid` extension value for legacy U2F keys (WebAuthn §10.1.1).
    pub app_id: Option<AppId>,
    state: LibraryState,
}

/// The state that `webauthn-rs` keeps for an authentication ceremony. It never holds a credential, because an anonymous
/// visitor could otherwise fill the store with copies of public keys by requesting challenges.
#[derive(Clone, Debug, Serialize, Deserialize)]
enum LibraryState {
    SecurityKey {
        #[serde(rename = "ast")]
        state: AuthenticationState,
    },
    Discoverable(DiscoverableAuthentication),
}

impl AuthenticationCeremony {
    /// Begins an authentication in which any of `keys` may respond. Legacy U2F keys among them can respond only if they
    /// all have the same AppID.
    ///
    /// # Errors
    /// Fails if `rp` is invalid.
    pub fn begin(
        rp: RelyingParty,
        keys: &[State],
        user_verification: Requirement,
    ) -> Result<(Self, RequestChallengeResponse), LibraryError> {
        let app_id = shared_app_id(keys);
        let (mut options, state) = start_authentication(&rp, app_id.as_ref(), user_verification)
            .map_err(|error| LibraryError::new("starting an authentication", &error))?;
        options.public_key.allow_credentials = keys.iter().map(allow_descriptor).collect();

        let challenge = BASE64URL_NOPAD.encode(&options.public_key.challenge);
        Ok((Self { challenge, rp, app_id, state: LibraryState::SecurityKey { state } }, options))
    }

    /// Begins a sign-in with any discoverable credential. User verification is required.
    ///
    /// # Errors
    /// Fails if `rp` is invalid.
    pub fn begin_with_passkey(rp: RelyingParty) -> Result<(Self, RequestChallengeResponse), LibraryError> {
        let (mut options, state) = webauthn(&rp)
            .and_then(|webauthn| webauthn.start_discoverable_authentication())
            .map_err(|error| LibraryError::new("starting a passkey authentication", &error))?;
        options.mediation = None; // The page chooses between autofill and a dialog.
        options.public_key.extensions = None;
        let challenge = BASE64URL_NOPAD.encode(&options.public_key.challenge);
        Ok((Self { challenge, rp, app_id: None, state: LibraryState::Discoverable(state) }, options))
    }

    /// Replaces the ceremony's random challenge with `challenge`. This lets a caller rebuild a ceremony when its
    /// response arrives, instead of storing the ceremony. The caller must first check that it issued this challenge,
    /// and that the challenge has not expired.
    ///
    /// # Errors
    /// Fails if the library's state cannot be serialised.
    pub fn with_challenge(self, challenge: &[u8]) -> Result<Self, LibraryError> {
        let challenge = BASE64URL_NOPAD.encode(challenge);
        // The library has no way to set a challenge, but its serialised state contains the challenge as base64url.
        let state = serde_json::to_string(&self.state)
            .and_then(|state| serde_json::from_str(&state.replace(&self.challenge, &challenge)))
            .map_err(|error| LibraryError::new("setting a challenge", &error))?;
        Ok(Self { challenge, state, ..self })
    }

    /// Returns the challenge hash, which is the ceremony's lookup key.
    pub fn challenge_hash(&self) -> String {
        hash_challenge(&self.challenge)
    }
}

fn start_authentication(
    rp: &RelyingParty,
    app_id: Option<&AppId>,
    user_verification: Requirement,
) -> WebauthnResult<(RequestChallengeResponse, AuthenticationState)> {
    let extensions = app_id.map(|app_id| RequestAuthenticationExtensions {
        appid: Some(app_id.to_string()),
        uvm: None,
        hmac_get_secret: None,
    });

    let core = webauthn_core(rp)?;
    let builder = core.new_challenge_authenticate_builder(Vec::new(), Some(user_verification.into()))?;
    core.generate_challenge_authenticate(builder.extensions(extensions))
}

/// Verifies an authentication (WebAuthn §7.2) except for the signature counter, which the engine compares when it
/// updates the record. `key` is the stored credential that the response names.
///
/// # Errors
/// Returns the first check that the response fails, or an internal error if `key` is corrupt or the library fails.
pub fn verify_assertion(
    ceremony: &AuthenticationCeremony,
    key: &State,
    input: &AuthenticationResponse,
) -> Result<Assertion, VerificationError> {
    let data = check_assertion(ceremony, key, input)?;
    let credential = to_credential(key, data.backup_eligible)?;
    let assertion = PublicKeyCredential {
        id: String::new(),
        raw_id: credential.cred_id.clone(),
        response: AuthenticatorAssertionResponseRaw {
            authenticator_data: input.response.authenticator_data.0.clone(),
            client_data_json: input.response.client_data_json.0.clone(),
            signature: input.response.signature.0.clone(),
            user_handle: None,
        },
        extensions: AuthenticationExtensionsClientOutputs { appid: Some(key.app_id.is_some()), ..Default::default() },
        type_: input.kind.clone(),
    };

    let rp = &ceremony.rp;
    let finish = || match &ceremony.state {
        LibraryState::SecurityKey { state } => {
            webauthn_core(rp)?.authenticate_single_credential(&assertion, state, &credential)
        }
        LibraryState::Discoverable(state) => {
            webauthn(rp)?.finish_discoverable_authentication_v2(&assertion, state.clone(), &credential)
        }
    };
    let result = finish().map_err(|error| classify(&error, None))?;

    Ok(Assertion {
        credential_id: key.credential_id.clone(),
        count: result.counter(),
        verified: result.user_verified(),
        backup_eligible: result.backup_eligible(),
        backed_up: result.backup_state(),
    })
}

/// Runs the assertion checks (WebAuthn §7.2) that `webauthn-rs` omits or handles differently.
fn check_assertion<'a>(
    ceremony: &AuthenticationCeremony,
    key: &State,
    input: &'a AuthenticationResponse,
) -> Result<AuthenticatorData<'a>, PasskeyError> {
    let AuthenticationCeremony { challenge, rp, app_id, state } = ceremony;
    let AuthenticationResponse { id, raw_id, kind, response, client_extension_results: extensions } = input;
    ensure(kind == PUBLIC_KEY, PasskeyError::TypeMismatch)?;
    ensure(id == raw_id, PasskeyError::CredentialIdMismatch)?;
    let is_in_scope = if key.app_id.is_some() { key.app_id == *app_id } else { key.rp_id == rp.id };
    ensure(raw_id.0 == key.credential_id && is_in_scope, PasskeyError::UnknownKey)?;
    match input.user_handle() {
        Some(handle) => {
            ensure(key.user_handle.is_empty() || handle == key.user_handle, PasskeyError::UserHandleMismatch)?;
        }
        None => ensure(!matches!(state, LibraryState::Discoverable(_)), PasskeyError::NoUser)?,
    }
    parse_json::<ClientData>(&response.client_data_json.0)?.check("webauthn.get", challenge, &rp.origin)?;

    let data = AuthenticatorData::read(&response.authenticator_data.0)?;
    ensure(data.attested.is_none(), PasskeyError::TrailingBytes)?;
    ensure(data.backup_eligible || !data.backed_up, PasskeyError::InvalidBackupFlags)?;
    // A passkey may become backup eligible, which happens when a password manager starts to sync it. A passkey that
    // stops being backup eligible is rejected (WebAuthn §7.2.18).
    ensure(data.backup_eligible || !key.backup_eligible, PasskeyError::BackupWithdrawn)?;
    // A legacy U2F key must have signed its AppID. This is checked here, because the library would also accept a
    // signature over the RP ID. For other keys the `appid` output is ignored, because old browsers set it whenever a
    // U2F key is plugged in.
    if let Some(app_id) = &key.app_id {
        ensure(extensions.as_ref().is_some_and(|outputs| outputs.appid == Some(true)), PasskeyError::AppIdUnused)?;
        ensure(response.authenticator_data.0.starts_with(&app_id.hash()), PasskeyError::RpIdMismatch)?;
    }
    Ok(data)
}

fn webauthn(rp: &RelyingParty) -> WebauthnResult<Webauthn> {
    let origin = parse_origin(&rp.origin)?;
    // The builder insists on an origin within the RP ID's domain, so it is given one. That origin is not accepted in
    // responses, because `ClientData::check` accepts only `rp.origin`.
    let default_origin = parse_origin(&format!("https://{}", rp.id))?;
    WebauthnBuilder::new(&rp.id, &default_origin)?
        .append_allowed_origin(&origin)
        .rp_name(&rp.name)
        .timeout(CEREMONY_LIFETIME)
        .build()
}

/// Returns the library's low-level API, with the same settings as [`webauthn`]. Postern needs two things that only this
/// API offers: requesting the `appid` extension, and supplying the credential at the end of a second-factor ceremony
/// instead of at its start.
fn webauthn_core(rp: &RelyingParty) -> WebauthnResult<WebauthnCore> {
    let origins = webauthn(rp)?.get_allowed_origins().to_vec();
    let subdomains = Some(false);
    let any_port = Some(false);
    Ok(WebauthnCore::new_unsafe_experts_only(&rp.name, &rp.id, origins, CEREMONY_LIFETIME, subdomains, any_port))
}

fn parse_origin(origin: &str) -> WebauthnResult<Url> {
    Url::parse(origin).map_err(|_| WebauthnError::Configuration)
}

/// Converts a stored key into the library's type.
///
/// The counter is set to 0 so that the library accepts every counter, which the engine checks later. The registration
/// policy is chosen so that the library requires user verification only if the ceremony does.
///
/// `backup_eligible` must be the flag from the response, not the stored one, because the library rejects any change of
/// the flag. [`check_assertion`] applies Postern's own rule to it.
fn to_credential(key: &State, backup_eligible: bool) -> Result<Credential, LibraryError> {
    Ok(Credential {
        cred_id: key.credential_id.clone(),
        cred: cose::decode_stored(&key.public_key)?,
        counter: 0,
        transports: None,
        user_verified: key.verified_at_registration,
        backup_eligible,
        backup_state: key.backed_up,
        registration_policy: PRESENCE_ONLY,
        extensions: RegisteredExtensions::none(),
        attestation: ParsedAttestation::default(),
        attestation_format: AttestationFormat::None,
    })
}

/// Decides whether an error from the library means an invalid response or an internal failure. The errors that are not
/// listed below concern attestation. They become `fallback`, or an internal error if `fallback` is `None`.
fn classify(error: &WebauthnError, fallback: Option<PasskeyError>) -> VerificationError {
    use WebauthnError as E;
    let reason = match error {
        E::InvalidRPIDHash => Some(PasskeyError::RpIdMismatch),
        E::UserNotPresent => Some(PasskeyError::UserNotPresent),
        E::UserNotVerified => Some(PasskeyError::UserNotVerified),
        E::CredentialNotFound => Some(PasskeyError::UnknownKey),
        E::CredentialBackupEligibilityInconsistent | E::CredentialMayNotBeHardwareBound => {
            Some(PasskeyError::InvalidBackupFlags)
        }
        E::AuthenticationFailure | E::SignatureInvalid => Some(PasskeyError::Signature),
        E::ParseBase64Failure(_)
        | E::ParseCBORFailure(_)
        | E::ParseJSONFailure(_)
        | E::ParseNOMFailure
        | E::ParseInsufficientBytesAvailable
        | E::MissingAttestationCredentialData => Some(PasskeyError::Malformed),
        // These conditions were already checked, so a failure here is an internal error.
        E::Configuration
        | E::InvalidClientDataType
        | E::MismatchedChallenge
        | E::InvalidRPOrigin
        | E::CredentialCrossOrigin
        | E::CredentialAlteredAlgFromRequest => None,
        _ => fallback,
    };

    reason.map_or_else(|| LibraryError::new("verifying a response", error).into(), VerificationError::from)
}

/// Returns the AppID that all U2F keys among `keys` share. Returns `None` if their AppIDs differ, because a browser
/// accepts only one AppID in a request.
fn shared_app_id(keys: &[State]) -> Option<AppId> {
    keys.iter().filter_map(|key| key.app_id.as_ref()).all_equal_value().ok().cloned()
}

fn exclude_descriptor(key: &State) -> PublicKeyCredentialDescriptor {
    let AllowCredentials { type_, id, transports } = allow_descriptor(key);
    PublicKeyCredentialDescriptor { type_, id, transports }
}

fn allow_descriptor(key: &State) -> AllowCredentials {
    let known: Vec<AuthenticatorTransport> =
        key.transport_hints().iter().filter_map(|name| name.parse().ok()).collect();
    let transports = (!known.is_empty()).then_some(known);
    AllowCredentials { type_: PUBLIC_KEY.to_owned(), id: key.credential_id.clone(), transports }
}
