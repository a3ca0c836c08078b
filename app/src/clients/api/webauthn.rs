//! WebAuthn endpoints of the client API. The caller specifies the relying party in request headers.

use axum::extract::FromRequestParts;
use data_encoding::BASE64URL_NOPAD;
use http::HeaderMap;
use http::request::Parts;
use postern_core::factor::security_key::{
    AuthenticationResponse, RegistrationResponse, RelyingParty, RelyingPartyError,
};
use postern_core::model::typed_text::{NameError, display_name};
use postern_core::model::{Refusal, SubjectId};

use super::shared::user_id;
use crate::api::prelude::*;
use crate::clients::factors::{CeremonyParams, Preference};
use crate::clients::records::Caller;
use crate::clients::service::Clients;
use crate::factors::webauthn::schemas::{
    AuthenticationResponseJSON, PublicKeyCredentialCreationOptionsJSON, RegistrationResponseJSON, RequestOptions,
};

/// Maximum length of a header value, in characters.
const MAX_HEADER_CHARS: usize = 255;

const USER_HEADER: &str = "x-mfa-UserUUID";

pub fn routes() -> OpenApiRouter<Clients> {
    OpenApiRouter::new()
        .routes(routes!(begin_registration, finish_registration))
        .routes(routes!(begin_login, finish_login))
        .routes(routes!(remove_user))
        .routes(routes!(remove_credential))
}

#[derive(Serialize)]
struct WithUuid<O> {
    uuid: SubjectId,
    #[serde(flatten)]
    options: O,
}

/// Begin security key registration
///
/// Creates a user if `x-mfa-UserUUID` is missing or unknown; that user is deleted unless a key is registered within 24
/// hours. Existing credentials for this relying party are excluded. The challenge is single-use, expires after 5
/// minutes and is bound to `x-mfa-RPID` and `x-mfa-RPOrigin`. A user can have up to 20 security keys.
#[utoipa::path(
    post,
    path = "/webauthn/register",
    operation_id = "beginClientRegistration",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(CeremonyHeaders, OptionalUserHeader, ResidentKeyHeader, UserVerificationHeader),
    responses(
        (status = OK, description = "The options for the browser.", body = ClientCreationOptions),
        ErrorResponses<(ClientRoute, StateChange, BoundedInput, KeyCapacity, ChallengeRequest)>,
    ),
)]
async fn begin_registration(caller: Caller, headers: HeaderMap) -> ApiResult<Json<impl Serialize>> {
    let id = header(&headers, USER_HEADER)?.map(|id| id.parse().map_err(|_| invalid(USER_HEADER))).transpose()?;
    let (uuid, options) = caller.begin_registration(&ceremony_params(&headers)?, id).await?;
    Ok(Json(WithUuid { uuid, options }))
}

/// The registered security key.
#[derive(Serialize, ToSchema)]
struct ClientKey {
    /// Identifies the security key: SHA-256 of its credential id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    key_handle_hash: String,
}

/// Register a security key
///
/// Applies every check of WebAuthn Level 3 §7.1, with the relying party of the challenge.
#[utoipa::path(
    put,
    path = "/webauthn/register",
    operation_id = "finishClientRegistration",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(CeremonyHeaders, UserHeader),
    request_body(content((RegistrationResponseJSON = "application/json"), (RegistrationResponseJSON = "text/plain")), description = "The answer of the browser."),
    responses(
        (status = OK, description = "The key is registered.", body = ClientKey),
        ErrorResponses<(ClientRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor, KeyRegistration)>,
    ),
)]
async fn finish_registration(
    caller: Caller,
    Ceremony(params, id): Ceremony,
    JsonOrText(response): JsonOrText<RegistrationResponse>,
) -> ApiResult<Json<ClientKey>> {
    let key = caller.finish_registration(&params.rp, &id, &response).await?;
    Ok(Json(ClientKey { key_handle_hash: key.hash() }))
}

/// Begin WebAuthn authentication
///
/// Accepts any of the user's keys for this relying party. U2F keys are requested with the `appid` extension (WebAuthn
/// Level 3 §10.1.1), if all of them have the same application id. The challenge is valid once, for 5 minutes.
#[utoipa::path(
    post,
    path = "/webauthn/login",
    operation_id = "beginClientLogin",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(CeremonyHeaders, UserHeader, UserVerificationHeader),
    responses(
        (status = OK, description = "The options for the browser.", body = RequestOptions),
        ErrorResponses<(ClientRoute, StateChange, BoundedInput, EnrolledFactor, ChallengeRequest)>,
    ),
)]
async fn begin_login(caller: Caller, Ceremony(params, id): Ceremony) -> ApiResult<impl IntoResponse> {
    Ok(Json(caller.begin_login(&params, &id).await?))
}

/// The security key that signed the assertion.
#[derive(Serialize, ToSchema)]
struct ClientKeyPassed {
    /// The credential id as unpadded base64url, at most 1023 bytes.
    #[serde(rename = "credentialId")]
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 1364, example = "Y3JlZGVudGlhbA")]
    credential_id: String,
    /// Identifies the security key: SHA-256 of its credential id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    key_handle_hash: String,
}

/// Verify a WebAuthn assertion
///
/// Applies every check in WebAuthn Level 3 §7.2. After 5 consecutive failures for a user, a 30-second backoff applies.
/// It doubles with each failure, up to 15 minutes (24 hours after 50 failures).
#[utoipa::path(
    put,
    path = "/webauthn/login",
    operation_id = "finishClientLogin",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(CeremonyHeaders, UserHeader),
    request_body(content((AuthenticationResponseJSON = "application/json"), (AuthenticationResponseJSON = "text/plain")), description = "The answer of the browser."),
    responses(
        (status = OK, description = "The answer was right.", body = ClientKeyPassed),
        ErrorResponses<(ClientRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor, ClientAttempt, KeyAssertion)>,
    ),
)]
async fn finish_login(
    caller: Caller,
    Ceremony(params, id): Ceremony,
    JsonOrText(response): JsonOrText<AuthenticationResponse>,
) -> ApiResult<Json<ClientKeyPassed>> {
    let key = caller.finish_login(&params.rp, &id, &response).await?;
    let (credential_id, key_handle_hash) = (BASE64URL_NOPAD.encode(&key.0), key.hash());
    Ok(Json(ClientKeyPassed { credential_id, key_handle_hash }))
}

/// Remove a user
///
/// Removes the user with all keys of all relying parties. The response is the same if the user does not exist.
#[utoipa::path(
    delete,
    path = "/webauthn/user",
    operation_id = "removeClientUser",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(AnyUserHeader),
    responses((status = NO_CONTENT, description = "The user does not exist any more."), ErrorResponses<(ClientRoute, StateChange, BoundedInput)>),
)]
async fn remove_user(caller: Caller, headers: HeaderMap) -> ApiResult<StatusCode> {
    if let Ok(id) = user_header(&headers)?.parse() {
        caller.remove_user(&id).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Remove a user's security key
///
/// Removing the last key also removes the user. Pass `u2f` instead of a hash to remove all the user's U2F keys.
#[utoipa::path(
    delete,
    path = "/webauthn/credential/{key_handle_hash}",
    operation_id = "removeClientKey",
    tag = tag::CLIENT_KEYS,
    security(("apiKey" = [], "apiSecret" = [])),
    params(
        UserHeader,
        ("key_handle_hash" = String, Path, description = "Identifies the key.",
            example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg"),
    ),
    responses((status = NO_CONTENT, description = "The key was removed."), ErrorResponses<(ClientRoute, StateChange, BoundedInput, EnrolledFactor)>),
)]
async fn remove_credential(caller: Caller, headers: HeaderMap, Path(hash): Path<String>) -> ApiResult<StatusCode> {
    caller.remove_credential(&user_id(&user_header(&headers)?)?, &hash).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Extracts the WebAuthn parameters and user ID from the headers, before the body is read.
struct Ceremony(CeremonyParams, SubjectId);

impl<S: Sync> FromRequestParts<S> for Ceremony {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> ApiResult<Self> {
        Ok(Self(ceremony_params(&parts.headers)?, user_id(&required(&parts.headers, USER_HEADER)?)?))
    }
}

fn ceremony_params(headers: &HeaderMap) -> Result<CeremonyParams, Refusal> {
    let preference = |name| match header(headers, name)?.as_deref() {
        None | Some("preferred") => Ok(Preference::Preferred),
        Some("discouraged") => Ok(Preference::Discouraged),
        Some(_) => Err(invalid(name)),
    };
    let name = required(headers, "x-mfa-RPDisplayName")?;
    let rp = RelyingParty::new(&name, &required(headers, "x-mfa-RPID")?, &required(headers, "x-mfa-RPOrigin")?);
    Ok(CeremonyParams {
        rp: rp.map_err(|error| match error {
            RelyingPartyError::Id => invalid("x-mfa-RPID"),
            RelyingPartyError::Origin => invalid("x-mfa-RPOrigin"),
        })?,
        name: required(headers, "x-mfa-Username")?,
        display_name: required(headers, "x-mfa-UserDisplayName")?,
        resident_key: preference("x-mfa-ResidentKey")?,
        user_verification: preference("x-mfa-UserVerification")?,
    })
}

/// Returns `x-mfa-UserUUID`, checking for printable ASCII before [`header`] trims Unicode white space.
fn user_header(headers: &HeaderMap) -> Result<String, Refusal> {
    let raw = headers.get(USER_HEADER).map(|value| value.as_bytes().trim_ascii()).unwrap_or_default();
    if raw.iter().all(u8::is_ascii_graphic) { required(headers, USER_HEADER) } else { Err(invalid(USER_HEADER)) }
}

fn required(headers: &HeaderMap, name: &str) -> Result<String, Refusal> {
    header(headers, name)?.ok_or_else(|| invalid(name))
}

/// Returns the text of a header, or `None` if it is missing or empty. Fails with the name of the header if it is
/// repeated, too long, not UTF-8 or has control characters.
fn header(headers: &HeaderMap, name: &str) -> Result<Option<String>, Refusal> {
    let mut values = headers.get_all(name).iter();
    let Some(value) = values.next() else { return Ok(None) };
    if values.next().is_some() {
        return Err(invalid(name));
    }
    let text = std::str::from_utf8(value.as_bytes()).map_err(|_| invalid(name))?;
    match display_name(text, MAX_HEADER_CHARS) {
        Ok(text) => Ok(Some(text)),
        Err(NameError::Empty) => Ok(None),
        Err(NameError::TooLong | NameError::Control) => Err(invalid(name)),
    }
}

fn invalid(name: impl Into<String>) -> Refusal {
    Refusal::BadSetting(name.into())
}

/// OpenAPI parameters for the relying party and its user. Headers are UTF-8 and are not repeated.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct CeremonyHeaders {
    /// The name of the relying party: 1 to 255 characters, none of them a control character or a bidirectional
    /// override.
    #[param(
        rename = "x-mfa-RPDisplayName",
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "Shop"
    )]
    rp_display_name: String,
    /// The RP ID: a lower-case domain without scheme or port (WebAuthn Level 3 §5.4.2).
    #[param(
        rename = "x-mfa-RPID",
        pattern = r"^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.){0,3}[a-z]([a-z0-9-]{0,61}[a-z0-9])?$",
        example = "shop.example"
    )]
    rp_id: String,
    /// The calling page's origin: `https://host[:port]` or `http://localhost[:port]`. The host must be the RP ID or a
    /// subdomain of it. Android apps use `android:apk-key-hash:` followed by their certificate hash.
    #[param(
        rename = "x-mfa-RPOrigin",
        pattern = r"^((https://[a-z0-9.-]{1,200}|http://localhost)(:[0-9]{1,5})?|android:apk-key-hash:[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048])$",
        example = "https://login.shop.example"
    )]
    rp_origin: String,
    /// The user name: 1 to 255 characters, without control characters or bidirectional overrides.
    #[param(
        rename = "x-mfa-Username",
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "ada@shop.example"
    )]
    username: String,
    /// The display name of the user: 1 to 255 characters, without control characters or bidirectional overrides.
    #[param(
        rename = "x-mfa-UserDisplayName",
        pattern = r"^[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,253}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?$",
        example = "Ada"
    )]
    user_display_name: String,
    /// Ignored. Accepted for compatibility with older clients.
    #[param(rename = "x-mfa-RPIcon", required = false)]
    rp_icon: String,
    /// Ignored. Accepted for compatibility with older clients.
    #[param(rename = "x-mfa-UserIcon", required = false)]
    user_icon: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct OptionalUserHeader {
    /// The user's UUID. An unknown user is created. If omitted, a UUID is generated.
    #[param(
        rename = "x-mfa-UserUUID",
        required = false,
        pattern = "^([0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})?$",
        example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70"
    )]
    user_uuid: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct ResidentKeyHeader {
    /// Whether to create a discoverable credential (`residentKey`, WebAuthn Level 3 §5.4.6). Defaults to `preferred`.
    #[param(
        rename = "x-mfa-ResidentKey",
        required = false,
        pattern = "^(preferred|discouraged)?$",
        example = "preferred"
    )]
    resident_key: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct UserVerificationHeader {
    /// Whether the key asks for its PIN or for biometrics: `userVerification` of WebAuthn Level 3 §5.8.6. The default
    /// is `preferred`.
    #[param(
        rename = "x-mfa-UserVerification",
        required = false,
        pattern = "^(preferred|discouraged)?$",
        example = "preferred"
    )]
    user_verification: String,
}

/// Like `UserHeader`, but also accepts values that are not UUIDs.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct AnyUserHeader {
    /// The user's UUID, as returned by WebAuthn or U2F registration.
    #[param(rename = "x-mfa-UserUUID", pattern = r"^[!-~]{1,255}$", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    user_uuid: String,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "schema only")]
struct UserHeader {
    /// The user's UUID, as returned by WebAuthn or U2F registration.
    #[param(rename = "x-mfa-UserUUID", format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    user_uuid: String,
}

/// For `navigator.credentials.create()`: hand `publicKey` to `PublicKeyCredential.parseCreationOptionsFromJSON()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
#[expect(dead_code, reason = "schema only")]
struct ClientCreationOptions {
    /// The uuid of the user, for `x-mfa-UserUUID` in all further requests.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    public_key: PublicKeyCredentialCreationOptionsJSON,
}
