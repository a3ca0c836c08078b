//! WebAuthn endpoints of the MFA API. The calling service names its relying party (the site that the passkeys belong
//! to) in each request.

use data_encoding::BASE64URL_NOPAD;
use http::HeaderMap;
use postern_core::model::{Rfc3339, SubjectId, Timestamp};
use postern_sign_in::factors::passkey::schemas::{PublicKeyCredentialCreationOptionsJSON, RequestOptions};
use postern_web::api::prelude::*;

use super::shared::user_id;
use super::webauthn_params::{
    BeginRegistration, CeremonyHeaders, CeremonyUserHeader, ClientLoginParams, ClientLoginResponse,
    ClientRegistrationParams, ClientRegistrationResponse, FinishLogin, FinishRegistration, OptionalUserHeader,
    ResidentKeyHeader, UserHeader, UserVerificationHeader, user_header,
};
use crate::login::LoginParams;
use crate::passkeys::{CredentialId, RegisteredPasskey};
use crate::problems::MfaApiRoute;
use crate::records::AuthenticatedKey;
use crate::service::MfaApi;

const TAG: Tag = Tag {
    name: "WebAuthn for services",
    description: "Passkeys (WebAuthn Level 3) for the users of your service, for any relying party. Your service \
        requests WebAuthn options from Postern, passes them to the user's browser on its own page, and sends the \
        browser's response back to Postern.\n\nName the relying party and the user in the JSON body. Services written \
        for serverless-mfa-api can use `x-mfa-` headers instead, encoded as UTF-8. If you send any of these headers, \
        Postern reads no parameters from the body, so you must send all of `RPDisplayName`, `RPID`, `RPOrigin`, \
        `Username`, `UserDisplayName` and `UserUUID`. You may leave out `UserUUID` only when you begin a \
        registration.\n\nA member or an `x-mfa-` header that Postern does not know gets status 400, so that a misspelt \
        requirement is never ignored. Only the browser's response may have unknown members.",
    group: TagGroup::MfaApi,
    position: 80,
};

pub fn routes() -> ApiRouter<MfaApi> {
    let routes = routes!(begin_registration, finish_registration)
        .merge(routes!(begin_login, finish_login))
        .merge(routes!(list_credentials))
        .merge(routes!(remove_user))
        .merge(routes!(remove_credential));
    ApiRouter::tagged(TAG, routes)
}

#[derive(Serialize)]
struct WithUuid<O> {
    uuid: SubjectId,
    #[serde(flatten)]
    options: O,
}

/// Begin passkey registration
///
/// Returns the options that your page passes to `navigator.credentials.create()`. If `userUuid` is missing or unknown,
/// Postern creates a new user, and deletes that user again unless they register a passkey within 24 hours. A user can
/// have up to 20 passkeys.
///
/// The challenge works once, expires after 5 minutes, and is valid only for this relying party ID (RP ID) and this
/// origin. `excludeCredentials` lists the passkeys that the user already has for this relying party.
#[utoipa::path(
    post,
    path = "/webauthn/register",
    operation_id = "beginClientRegistration",
    params(CeremonyHeaders, OptionalUserHeader, ResidentKeyHeader, UserVerificationHeader),
    request_body(content = ClientRegistrationParams, description = "The relying party and the user. Leave the body out if you send them as headers."),
    responses(
        (
            status = OK,
            description = "The options to pass to `navigator.credentials.create()`.",
            body = ClientCreationOptions,
        ),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput, KeyCapacity, ChallengeRequest)>,
    ),
)]
async fn begin_registration(
    authenticated: AuthenticatedKey,
    BeginRegistration(params, id): BeginRegistration,
) -> ApiResult<Json<impl Serialize>> {
    let (uuid, options) = authenticated.passkeys().begin_registration(&params, id).await?;
    Ok(Json(WithUuid { uuid, options }))
}

/// The registered passkey.
#[derive(Serialize, ToSchema)]
struct ClientKey {
    /// Identifies the passkey: SHA-256 of its credential id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    key_handle_hash: String,
}

/// Register a passkey
///
/// Applies every check of WebAuthn Level 3 §7.1. Send the same RP ID and origin as when you began the registration.
#[utoipa::path(
    put,
    path = "/webauthn/register",
    operation_id = "finishClientRegistration",
    params(CeremonyHeaders, CeremonyUserHeader, ResidentKeyHeader, UserVerificationHeader),
    request_body(content = ClientRegistrationResponse, description = "The browser's response, together with the \
        relying party and the user. If you name those two in headers instead, the body is the value of `credential` \
        alone, as JSON or plain text."),
    responses(
        (status = OK, description = "The passkey is registered.", body = ClientKey),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor, KeyRegistration)>,
    ),
)]
async fn finish_registration(
    authenticated: AuthenticatedKey,
    FinishRegistration { rp, user, selection, credential }: FinishRegistration,
) -> ApiResult<Json<ClientKey>> {
    let key = authenticated.passkeys().finish_registration(&rp, &user, selection, &credential).await?;
    Ok(Json(ClientKey { key_handle_hash: key.hash() }))
}

/// Begin WebAuthn authentication
///
/// Returns a challenge that any of the user's passkeys for this relying party can sign. The challenge works once and
/// expires after 5 minutes. This request has no rate limit, because Postern stores nothing when it issues a challenge.
///
/// The user's U2F keys can sign the challenge too, provided that they were all registered with the same AppID (`appid`
/// extension, WebAuthn Level 3 §10.1.1).
///
/// To let a user sign in without entering a user name, for example with passkey autofill, set `discoverable`. The
/// response then lists no credentials.
#[utoipa::path(
    post,
    path = "/webauthn/login",
    operation_id = "beginClientLogin",
    params(CeremonyHeaders, CeremonyUserHeader, UserVerificationHeader),
    request_body(content = ClientLoginParams, description = "The relying party and the user. Leave the body out if you send them as headers."),
    responses(
        (status = OK, description = "The options to pass to `navigator.credentials.get()`.", body = RequestOptions),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor)>,
    ),
)]
async fn begin_login(authenticated: AuthenticatedKey, params: LoginParams) -> ApiResult<impl IntoResponse> {
    Ok(Json(authenticated.passkeys().begin_login(&params).await?))
}

/// The passkey that signed the assertion.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientKeyPassed {
    /// The UUID of the user who owns the passkey.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    user_uuid: String,
    /// Whether the passkey has checked a PIN or biometrics.
    #[schema(example = true)]
    user_verified: bool,
    /// The credential id, of at most 1023 bytes, encoded as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 1364, example = "Y3JlZGVudGlhbA")]
    credential_id: String,
    /// Identifies the passkey: SHA-256 of its credential id, as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    #[serde(rename = "key_handle_hash")]
    key_handle_hash: String,
}

/// Verify a WebAuthn assertion
///
/// Applies every check in WebAuthn Level 3 §7.2. Failed attempts do not make the user wait before the next attempt. One
/// passkey can sign in at most 600 times in 5 minutes.
#[utoipa::path(
    put,
    path = "/webauthn/login",
    operation_id = "finishClientLogin",
    params(CeremonyHeaders, CeremonyUserHeader, UserVerificationHeader),
    request_body(content = ClientLoginResponse, description = "The browser's response, together with the relying party \
        and the user. If you name those two in headers instead, the body is the value of `credential` alone, as JSON \
        or plain text."),
    responses(
        (status = OK, description = "The assertion is valid.", body = ClientKeyPassed),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput, EnrolledFactor, KeyAssertion, ChallengeRequest)>,
    ),
)]
async fn finish_login(
    authenticated: AuthenticatedKey,
    FinishLogin { rp, kind, user_verification, credential }: FinishLogin,
) -> ApiResult<Json<ClientKeyPassed>> {
    let login = authenticated.passkeys().finish_login(&rp, &kind, user_verification, &credential).await?;

    Ok(Json(ClientKeyPassed {
        user_uuid: login.user.to_string(),
        user_verified: login.is_user_verified,
        credential_id: BASE64URL_NOPAD.encode(&login.credential.0),
        key_handle_hash: login.credential.hash(),
    }))
}

/// A user's passkeys.
#[derive(Serialize, ToSchema)]
struct ClientCredentials {
    /// The user's passkeys for all relying parties, oldest first.
    credentials: Vec<ClientCredential>,
}

/// A registered passkey.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientCredential {
    /// Identifies the passkey: SHA-256 of its credential id, as unpadded base64url.
    #[serde(rename = "key_handle_hash")]
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    key_handle_hash: String,
    /// The credential id as unpadded base64url.
    #[schema(pattern = "^[A-Za-z0-9_-]+$", max_length = 1364, example = "Y3JlZGVudGlhbA")]
    credential_id: String,
    /// The RP ID. Null for a passkey that was registered through U2F.
    #[schema(required = true, example = "shop.example")]
    rp_id: Option<String>,
    /// The AAGUID, which identifies the passkey provider or the model of a security key. Null if it was not reported.
    #[schema(required = true, format = "uuid", example = "bada5566-a7aa-401f-bd96-45619a55120d")]
    aaguid: Option<String>,
    /// The name of the passkey provider. Null if Postern does not know the AAGUID. Use it only as a label, because any
    /// authenticator can claim any AAGUID.
    #[schema(required = true, example = "1Password")]
    provider: Option<&'static str>,
    /// The transports that the browser reported (WebAuthn Level 3 §5.8.4).
    #[schema(example = json!(["usb"]))]
    transports: Vec<String>,
    /// Whether the credential can be synced between devices.
    backup_eligible: bool,
    /// Whether the passkey checked a PIN or biometrics when it was registered. If it did not, it cannot be used for a
    /// sign-in without a user name.
    user_verified: bool,
    /// When the passkey was registered or imported.
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    created_at: Rfc3339,
    /// When the user last authenticated with the passkey. Null if they have never used it.
    #[schema(value_type = Option<String>, required = true, format = DateTime, example = "2026-11-23T08:00:00Z")]
    last_used_at: Option<Rfc3339>,
}

impl From<RegisteredPasskey> for ClientCredential {
    fn from(RegisteredPasskey { key, added_at, last_used_at }: RegisteredPasskey) -> Self {
        Self {
            aaguid: key.model().map(|aaguid| aaguid.to_string()),
            provider: key.provider(),
            credential_id: BASE64URL_NOPAD.encode(&key.credential_id),
            key_handle_hash: CredentialId(key.credential_id).hash(),
            rp_id: key.app_id.is_none().then_some(key.rp_id),
            transports: key.transports,
            backup_eligible: key.backup_eligible,
            user_verified: key.verified_at_registration,
            created_at: added_at.rfc3339(),
            last_used_at: last_used_at.map(Timestamp::rfc3339),
        }
    }
}

/// List a user's passkeys
///
/// The list includes U2F keys. It is empty until the user has completed their first registration. If you remove a
/// user's last passkey, Postern removes the user too, and this route then returns 404.
#[utoipa::path(
    get,
    path = "/webauthn/credentials",
    operation_id = "listClientKeys",
    params(UserHeader),
    responses(
        (status = OK, description = "The user's passkeys.", body = ClientCredentials),
        ErrorResponses<(MfaApiRoute, BoundedInput, EnrolledFactor)>,
    ),
)]
async fn list_credentials(authenticated: AuthenticatedKey, headers: HeaderMap) -> ApiResult<Json<ClientCredentials>> {
    let keys = authenticated.passkeys().list(&user_id(&user_header(&headers)?)?).await?;
    Ok(Json(ClientCredentials { credentials: keys.into_iter().map(Into::into).collect() }))
}

/// Remove a user
///
/// Removes the user and all their passkeys, for every relying party. The request also succeeds if the user does not
/// exist.
#[utoipa::path(
    delete,
    path = "/webauthn/user",
    operation_id = "removeClientUser",
    params(UserHeader),
    responses(
        (status = NO_CONTENT, description = "The user no longer exists."),
        ErrorResponses<(MfaApiRoute, StateChange, BoundedInput)>,
    ),
)]
async fn remove_user(authenticated: AuthenticatedKey, headers: HeaderMap) -> ApiResult<StatusCode> {
    if let Ok(id) = user_header(&headers)?.parse() {
        authenticated.passkeys().remove_user(&id).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Remove a user's passkey
///
/// Removing the last passkey also removes the user. Pass `u2f` instead of a hash to remove all the user's U2F keys.
#[utoipa::path(
    delete,
    path = "/webauthn/credential/{key_handle_hash}",
    operation_id = "removeClientKey",
    params(
        UserHeader,
        ("key_handle_hash" = String, Path, description = "Identifies the passkey.",
            example = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg"),
    ),
    responses((status = NO_CONTENT, description = "The passkey was removed."), ErrorResponses<(MfaApiRoute, StateChange, BoundedInput, EnrolledFactor)>),
)]
async fn remove_credential(
    authenticated: AuthenticatedKey,
    headers: HeaderMap,
    Path(hash): Path<String>,
) -> ApiResult<StatusCode> {
    authenticated.passkeys().remove_credential(&user_id(&user_header(&headers)?)?, &hash).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The options for `navigator.credentials.create()`. In the browser, decode `publicKey` with
/// `PublicKeyCredential.parseCreationOptionsFromJSON()`.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
#[expect(dead_code, reason = "schema only")]
struct ClientCreationOptions {
    /// The user's UUID. Send it as `userUuid` or `x-mfa-UserUUID` in all further requests for this user.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    public_key: PublicKeyCredentialCreationOptionsJSON,
}
