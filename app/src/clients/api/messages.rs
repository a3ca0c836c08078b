//! OpenAPI schemas of the JSON in clients' ceremonies: WebAuthn options with their user, and FIDO U2F. The factors read
//! and write this JSON with types of their own.
#![expect(dead_code, reason = "for the description only: the factor has types of its own")]

use crate::api::prelude::*;
use crate::factors::webauthn::schemas::PublicKeyCredentialCreationOptionsJSON;

/// For `navigator.credentials.create()`: hand `publicKey` to `PublicKeyCredential.parseCreationOptionsFromJSON()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct ClientCreationOptions {
    /// The uuid of the user, for `x-mfa-UserUUID` in all further requests.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    public_key: PublicKeyCredentialCreationOptionsJSON,
}

/// The answer of a registration.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct U2fRegistration {
    sign_result: RegisterResponse,
}

/// RegisterResponse of the FIDO U2F JavaScript API: websafe base64, with padding or without. Other members are ignored.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct RegisterResponse {
    /// The key's registration response (FIDO U2F Raw Message Formats, 4.3).
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "BQQ")]
    registration_data: String,
    /// The client data in JSON (7): `typ`, `challenge`, `origin`.
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "e30")]
    client_data: String,
}

/// The answer of an authentication.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct U2fSignature {
    sign_result: SignResponse,
}

/// SignResponse of the FIDO U2F JavaScript API: websafe base64, with padding or without. Other members are ignored.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
pub struct SignResponse {
    /// The key's authentication response: presence, count and signature (FIDO U2F Raw Message Formats, 5.4).
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "AQAAAAE")]
    signature_data: String,
    /// The client data in JSON (7): `typ`, `challenge`, `origin`.
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "e30")]
    client_data: String,
    /// The key handle of the request. It may be left out.
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "a2V5")]
    key_handle: Option<String>,
}
