//! OpenAPI schemas for WebAuthn Level 3 JSON. They are for documentation only; other types do the serialisation.
#![expect(dead_code, reason = "these types only describe JSON and are never constructed")]

use utoipa::ToSchema;

/// The options for creating a passkey. Parse `publicKey` with `PublicKeyCredential.parseCreationOptionsFromJSON()`,
/// then call `navigator.credentials.create()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub(crate) struct CreationOptions {
    public_key: PublicKeyCredentialCreationOptionsJSON,
}

/// Credential creation options (WebAuthn §5.4). Omitted fields take the specification's defaults.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct PublicKeyCredentialCreationOptionsJSON {
    rp: PublicKeyCredentialRpEntity,
    user: PublicKeyCredentialUserEntityJSON,
    /// A single-use challenge, valid for 5 minutes: 32 random bytes in unpadded base64url (WebAuthn §13.4.3).
    #[schema(pattern = "^[A-Za-z0-9_-]+$", min_length = 22, example = "3q2-796tvu_erb7v3q2-796tvu_erb7v3q2-796tvu8")]
    challenge: String,
    /// The accepted algorithms, best first (WebAuthn §5.3).
    #[schema(min_items = 1)]
    pub_key_cred_params: Vec<PublicKeyCredentialParameters>,
    /// The timeout in milliseconds.
    #[schema(nullable = false, minimum = 1, example = 300_000)]
    timeout: Option<u32>,
    /// Passkeys that are already registered.
    #[schema(nullable = false)]
    exclude_credentials: Option<Vec<PublicKeyCredentialDescriptorJSON>>,
    #[schema(nullable = false)]
    authenticator_selection: Option<AuthenticatorSelectionCriteria>,
    /// The attestation preference (WebAuthn §5.4.7).
    #[schema(nullable = false, example = "none")]
    attestation: Option<String>,
    /// Extension inputs by name (WebAuthn §9.3).
    #[schema(nullable = false, value_type = Option<Object>)]
    extensions: Option<serde_json::Map<String, serde_json::Value>>,
}

/// The relying party (WebAuthn §5.4.2).
#[derive(ToSchema)]
pub(crate) struct PublicKeyCredentialRpEntity {
    /// The RP ID: the origin's host or a parent domain.
    #[schema(example = "mfa.example.org")]
    id: String,
    #[schema(example = "Postern")]
    name: String,
}

/// The user account for the credential (WebAuthn §5.4.3).
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub(crate) struct PublicKeyCredentialUserEntityJSON {
    /// The user handle: up to 64 random bytes in unpadded base64url (WebAuthn §14.6.1).
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 86)]
    id: String,
    #[schema(example = "ada@example.org")]
    name: String,
    #[schema(example = "ada@example.org")]
    display_name: String,
}

/// A credential type and algorithm (WebAuthn §5.3).
#[derive(ToSchema)]
pub(crate) struct PublicKeyCredentialParameters {
    #[schema(rename = "type")]
    kind: PublicKeyCredentialType,
    /// The COSE algorithm identifier (RFC 9053).
    #[schema(example = -7)]
    alg: i64,
}

/// The type of a credential (WebAuthn §5.8.2).
#[derive(ToSchema)]
#[schema(rename_all = "kebab-case")]
pub(crate) enum PublicKeyCredentialType {
    PublicKey,
}

/// Whether an authenticator feature, such as user verification, is required (WebAuthn §5.4.6, §5.8.6).
#[derive(ToSchema)]
#[schema(rename_all = "kebab-case")]
pub(crate) enum AuthenticatorRequirement {
    Preferred,
    Discouraged,
    Required,
}

/// A credential descriptor (WebAuthn §5.8.3).
#[derive(ToSchema)]
pub(crate) struct PublicKeyCredentialDescriptorJSON {
    #[schema(rename = "type")]
    kind: PublicKeyCredentialType,
    /// The credential's id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 1364)]
    id: String,
    /// The authenticator transports (WebAuthn §5.8.4).
    #[schema(nullable = false, example = json!(["usb"]))]
    transports: Option<Vec<String>>,
}

/// Authenticator requirements (WebAuthn §5.4.4).
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub(crate) struct AuthenticatorSelectionCriteria {
    #[schema(required = false)]
    resident_key: AuthenticatorRequirement,
    #[schema(nullable = false)]
    require_resident_key: Option<bool>,
    #[schema(required = false)]
    user_verification: AuthenticatorRequirement,
}

/// The options for verifying a passkey. Parse `publicKey` with `PublicKeyCredential.parseRequestOptionsFromJSON()`,
/// then call `navigator.credentials.get()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct RequestOptions {
    public_key: PublicKeyCredentialRequestOptionsJSON,
}

/// Credential request options (WebAuthn §5.5).
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub(crate) struct PublicKeyCredentialRequestOptionsJSON {
    /// A single-use challenge, valid for 5 minutes: 32 unpredictable bytes in unpadded base64url (WebAuthn §13.4.3).
    #[schema(pattern = "^[A-Za-z0-9_-]+$", min_length = 22, example = "3q2-796tvu_erb7v3q2-796tvu_erb7v3q2-796tvu8")]
    challenge: String,
    /// The timeout in milliseconds.
    #[schema(nullable = false, minimum = 1, example = 300_000)]
    timeout: Option<u32>,
    #[schema(example = "mfa.example.org")]
    rp_id: String,
    /// The credentials allowed for this authentication.
    allow_credentials: Vec<PublicKeyCredentialDescriptorJSON>,
    user_verification: AuthenticatorRequirement,
    /// Extension inputs by name (WebAuthn §9.3).
    #[schema(nullable = false, value_type = Option<Object>)]
    extensions: Option<serde_json::Map<String, serde_json::Value>>,
}

/// The result of `PublicKeyCredential.toJSON()` after `create()` (WebAuthn Level 3, 5.1). Other members are ignored.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct RegistrationResponseJSON {
    /// The credential's id, as unpadded base64url; at most 1023 bytes.
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    id: String,
    /// The same value as `id`.
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    raw_id: String,
    #[schema(rename = "type", example = "public-key")]
    kind: String,
    response: AuthenticatorAttestationResponseJSON,
}

/// The attestation response (WebAuthn §5.2.1). Binary fields are unpadded base64url.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub(crate) struct AuthenticatorAttestationResponseJSON {
    /// The client data as JSON (WebAuthn §5.8.1).
    #[schema(rename = "clientDataJSON", pattern = "^[A-Za-z0-9_-]*$")]
    client_data_json: String,
    /// The attestation object as CBOR (WebAuthn §6.5).
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    attestation_object: String,
    /// The authenticator transports (WebAuthn §5.8.4).
    #[schema(example = json!(["usb", "nfc"]))]
    transports: Option<Vec<String>>,
}

/// The result of `PublicKeyCredential.toJSON()` after `get()` (WebAuthn Level 3, 5.1). Other members are ignored.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct AuthenticationResponseJSON {
    /// The credential's id, as unpadded base64url; at most 1023 bytes.
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    id: String,
    /// The same value as `id`.
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    raw_id: String,
    #[schema(rename = "type", example = "public-key")]
    kind: String,
    response: AuthenticatorAssertionResponseJSON,
    client_extension_results: Option<AuthenticationExtensionsClientOutputsJSON>,
}

/// Client extension outputs (WebAuthn §5.1). Unknown extensions are ignored.
#[derive(ToSchema)]
pub(crate) struct AuthenticationExtensionsClientOutputsJSON {
    /// Whether the browser used the legacy U2F AppID in place of the relying party ID (WebAuthn §10.1.1).
    #[schema(example = true)]
    appid: Option<bool>,
}

/// The assertion response (WebAuthn §5.2.2). Binary fields are unpadded base64url.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub(crate) struct AuthenticatorAssertionResponseJSON {
    /// The client data as JSON (WebAuthn §5.8.1).
    #[schema(rename = "clientDataJSON", pattern = "^[A-Za-z0-9_-]*$")]
    client_data_json: String,
    /// The authenticator data (WebAuthn §6.1).
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    authenticator_data: String,
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    signature: String,
    /// The WebAuthn user handle (`user.id`), if the passkey returns it.
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    user_handle: Option<String>,
}
