//! OpenAPI schemas of the JSON that browsers receive and send (WebAuthn Level 3). The factors write and read this JSON
//! with types of their own.
#![expect(dead_code, reason = "these types only describe JSON and are never constructed")]

use utoipa::ToSchema;

/// For `navigator.credentials.create()`: hand `publicKey` to `PublicKeyCredential.parseCreationOptionsFromJSON()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct CreationOptions {
    public_key: PublicKeyCredentialCreationOptionsJSON,
}

/// WebAuthn Level 3, 5.1 and 5.4. Members that are not sent have the specification's defaults.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct PublicKeyCredentialCreationOptionsJSON {
    rp: PublicKeyCredentialRpEntity,
    user: PublicKeyCredentialUserEntityJSON,
    /// 32 random bytes in unpadded base64url, valid once within 5 minutes (13.4.3).
    #[schema(pattern = "^[A-Za-z0-9_-]+$", min_length = 22, example = "3q2-796tvu_erb7v3q2-796tvu_erb7v3q2-796tvu8")]
    challenge: String,
    /// The accepted algorithms, best first (5.3).
    #[schema(min_items = 1)]
    pub_key_cred_params: Vec<PublicKeyCredentialParameters>,
    /// Milliseconds.
    #[schema(nullable = false, minimum = 1, example = 300_000)]
    timeout: Option<u32>,
    /// Keys that are already registered.
    #[schema(nullable = false)]
    exclude_credentials: Option<Vec<PublicKeyCredentialDescriptorJSON>>,
    #[schema(nullable = false)]
    authenticator_selection: Option<AuthenticatorSelectionCriteria>,
    /// The attestation preference (5.4.7).
    #[schema(nullable = false, example = "none")]
    attestation: Option<String>,
    /// Extension inputs by name (9.3).
    #[schema(nullable = false, value_type = Option<Object>)]
    extensions: Option<serde_json::Map<String, serde_json::Value>>,
}

/// The relying party (5.4.2).
#[derive(ToSchema)]
pub struct PublicKeyCredentialRpEntity {
    /// The host of the origin, or a parent domain.
    #[schema(example = "mfa.example.org")]
    id: String,
    #[schema(example = "Postern")]
    name: String,
}

/// The user of the key (5.4.3).
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct PublicKeyCredentialUserEntityJSON {
    /// Up to 64 random bytes in unpadded base64url (14.6.1).
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 86)]
    id: String,
    #[schema(example = "ada@example.org")]
    name: String,
    #[schema(example = "ada@example.org")]
    display_name: String,
}

/// A credential type and algorithm (5.3).
#[derive(ToSchema)]
pub struct PublicKeyCredentialParameters {
    #[schema(rename = "type", example = "public-key")]
    kind: String,
    /// The COSE algorithm identifier (RFC 9053).
    #[schema(example = -7)]
    alg: i64,
}

/// Identifies a key (5.8.3).
#[derive(ToSchema)]
pub struct PublicKeyCredentialDescriptorJSON {
    #[schema(rename = "type", example = "public-key")]
    kind: String,
    /// The credential's id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 1364)]
    id: String,
    /// The transports of the key (5.8.4).
    #[schema(nullable = false, example = json!(["usb"]))]
    transports: Option<Vec<String>>,
}

/// Requirements for the key (5.4.4).
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct AuthenticatorSelectionCriteria {
    /// `discouraged`, `preferred` or `required` (5.4.6).
    #[schema(nullable = false, example = "preferred")]
    resident_key: Option<String>,
    #[schema(nullable = false)]
    require_resident_key: Option<bool>,
    /// `discouraged`, `preferred` or `required` (5.8.6).
    #[schema(nullable = false, example = "preferred")]
    user_verification: Option<String>,
}

/// For `navigator.credentials.get()`: hand `publicKey` to `PublicKeyCredential.parseRequestOptionsFromJSON()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct RequestOptions {
    public_key: PublicKeyCredentialRequestOptionsJSON,
}

/// WebAuthn Level 3, 5.1 and 5.5.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct PublicKeyCredentialRequestOptionsJSON {
    /// 32 random bytes in unpadded base64url, valid once within 5 minutes (13.4.3).
    #[schema(pattern = "^[A-Za-z0-9_-]+$", min_length = 22, example = "3q2-796tvu_erb7v3q2-796tvu_erb7v3q2-796tvu8")]
    challenge: String,
    /// Milliseconds.
    #[schema(nullable = false, minimum = 1, example = 300_000)]
    timeout: Option<u32>,
    #[schema(example = "mfa.example.org")]
    rp_id: String,
    /// The keys that can be used.
    allow_credentials: Vec<PublicKeyCredentialDescriptorJSON>,
    /// `discouraged`, `preferred` or `required` (5.8.6).
    #[schema(example = "preferred")]
    user_verification: String,
    /// Extension inputs by name (9.3).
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

/// The response of the key (5.2.1), in unpadded base64url.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct AuthenticatorAttestationResponseJSON {
    /// The client data as JSON (5.8.1).
    #[schema(rename = "clientDataJSON", pattern = "^[A-Za-z0-9_-]*$")]
    client_data_json: String,
    /// The attestation object as CBOR (6.5).
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    attestation_object: String,
    /// The transports of the key (5.8.4).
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

/// Extension outputs (5.1). Others are ignored.
#[derive(ToSchema)]
pub struct AuthenticationExtensionsClientOutputsJSON {
    /// Whether a U2F key signed with the app id of the request (10.1.1).
    #[schema(example = true)]
    appid: Option<bool>,
}

/// The response of the key (5.2.2), in unpadded base64url.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct AuthenticatorAssertionResponseJSON {
    /// The client data as JSON (5.8.1).
    #[schema(rename = "clientDataJSON", pattern = "^[A-Za-z0-9_-]*$")]
    client_data_json: String,
    /// The authenticator data (6.1).
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    authenticator_data: String,
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    signature: String,
    /// The `user.id` of the registration, if the key returns it.
    #[schema(pattern = "^[A-Za-z0-9_-]*$")]
    user_handle: Option<String>,
}
