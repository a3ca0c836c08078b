//! Legacy FIDO U2F endpoints of the MFA API.

use data_encoding::BASE64URL_NOPAD;
use postern_core::factor::passkey::u2f::{AppId, RawRegisterResponse, RawSignResponse, VERSION};
use postern_core::model::{PasskeyError, Refusal};
use postern_web::api::prelude::*;

use super::shared::{UserPath, VALID, Valid, user_id};
use crate::error::{MfaApiRefusal, UseCaseError};
use crate::problems::{self, MfaApiRoute, U2fKeyAssertion, U2fKeyRegistration};
use crate::records::AuthenticatedKey;
use crate::service::MfaApi;

const TAG: Tag = Tag {
    name: "U2F for services",
    description: "FIDO U2F 1.2 for services that still use it. Keys that are registered here can also be used for WebAuthn logins, with \
         the same user uuid.",
    group: TagGroup::MfaApi,
    position: 90,
};

pub fn routes() -> ApiRouter<MfaApi> {
    let routes = routes!(begin).merge(routes!(finish, remove)).merge(routes!(begin_auth, finish_auth));
    ApiRouter::tagged(TAG, routes)
}

/// A request to begin the registration of a U2F key.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct BeginU2f {
    /// The U2F AppID: an `https:` URL or `http://localhost`, of at most 512 ASCII characters. It must match the origin
    /// of the calling page. Lists of further origins ("trusted facets", FIDO AppID and Facet Specification §3.1) are
    /// not supported.
    #[schema(
        pattern = "^(https://([A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?\\.){0,4}[A-Za-z]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?|http://localhost)\
            (:([0-9]{1,4}|[1-5][0-9]{4}|6[0-4][0-9]{3}))?(/[!-~]{0,150})?$",
        example = "https://shop.example"
    )]
    app_id: String,
}

/// A U2F registration challenge and the new user's UUID.
#[derive(Serialize, ToSchema)]
struct U2fChallenge {
    /// The uuid of the new user.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    challenge: RegisterRequest,
}

/// A FIDO U2F JavaScript API `RegisterRequest`, plus the AppID.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct RegisterRequest {
    #[schema(pattern = "^U2F_V2$", example = "U2F_V2")]
    version: &'static str,
    #[schema(example = "https://shop.example")]
    app_id: String,
    /// 32 random bytes, as unpadded websafe base64. Single-use; expires after 5 minutes.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "3q2-796tvu_erb7v3q2-796tvu_erb7v3q2-796tvu8")]
    challenge: String,
}

/// Begin the registration of a U2F key
///
/// Creates a new user and returns a challenge for their security key. Postern deletes the user unless they register a
/// key within 24 hours.
#[utoipa::path(
    post,
    path = "/u2f",
    operation_id = "beginU2f",
    request_body(content = BeginU2f, description = "The U2F app ID that the key will be registered for."),
    responses(
        (status = OK, description = "The challenge to pass to the user's browser.", body = U2fChallenge),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput)>,
    ),
)]
async fn begin(
    authenticated: AuthenticatedKey,
    Json(BeginU2f { app_id }): Json<BeginU2f>,
) -> ApiResult<Json<U2fChallenge>> {
    let app_id =
        app_id.parse::<AppId>().map_err(|error| Problem::new(problem_kind::BAD_SETTING, format!("{error}.")))?;
    let (id, ceremony) = authenticated.u2f().begin_registration(app_id).await?;
    let challenge = RegisterRequest {
        version: VERSION,
        app_id: ceremony.app_id.as_str().to_owned(),
        challenge: ceremony.challenge_text(),
    };
    Ok(Json(U2fChallenge { uuid: id.to_string(), challenge }))
}

/// Register the U2F key
///
/// Verifies the client data (type, challenge and origin), the P-256 public key and the attestation signature (FIDO U2F
/// Raw Message Formats §4.3 and §7). Does not check who issued the attestation certificate.
#[utoipa::path(
    put,
    path = "/u2f/{uuid}",
    operation_id = "finishU2f",
    params(UserPath),
    request_body(content = U2fRegistration, description = "The response that the user's browser returned."),
    responses(
        (status = NO_CONTENT, description = "The key is registered."),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, EnrolledFactor, U2fKeyRegistration)>,
    ),
)]
async fn finish(
    authenticated: AuthenticatedKey,
    Path(path): Path<UserPath>,
    BrowserJson(U2fRegistration { sign_result }): BrowserJson<U2fRegistration>,
) -> ApiResult<StatusCode> {
    authenticated.u2f().finish_registration(&user_id(&path.uuid)?, &sign_result).await.map_err(u2f_problem)?;
    Ok(StatusCode::NO_CONTENT)
}

/// A FIDO U2F JavaScript API `SignRequest`, plus the user's UUID.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct SignRequest {
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    #[schema(pattern = "^U2F_V2$", example = "U2F_V2")]
    version: &'static str,
    #[schema(example = "https://shop.example")]
    app_id: String,
    /// 32 random bytes, as unpadded websafe base64. Single-use; expires after 5 minutes.
    #[schema(pattern = "^[A-Za-z0-9_-]{43}$", example = "3q2-796tvu_erb7v3q2-796tvu_erb7v3q2-796tvu8")]
    challenge: String,
    /// The key handle: 1 to 255 bytes, as unpadded websafe base64.
    #[schema(pattern = "^[A-Za-z0-9_-]{2,340}$", example = "a2V5IGhhbmRsZQ")]
    key_handle: String,
}

/// Begin U2F authentication
#[utoipa::path(
    post,
    path = "/u2f/{uuid}/auth",
    operation_id = "beginU2fSigning",
    params(UserPath),
    responses(
        (status = OK, description = "The challenge to pass to the user's browser.", body = SignRequest),
        ErrorResponses<(MfaApiRoute, StateChange, EnrolledFactor, ChallengeRequest)>,
    ),
)]
async fn begin_auth(authenticated: AuthenticatedKey, Path(path): Path<UserPath>) -> ApiResult<Json<SignRequest>> {
    let id = user_id(&path.uuid)?;
    let (key_handle, ceremony) = authenticated.u2f().begin_sign(&id).await?;
    Ok(Json(SignRequest {
        uuid: id.to_string(),
        version: VERSION,
        app_id: ceremony.app_id.as_str().to_owned(),
        challenge: ceremony.challenge_text(),
        key_handle: BASE64URL_NOPAD.encode(&key_handle.0),
    }))
}

/// Verify a U2F assertion
///
/// Checks user presence, signature and counter (FIDO U2F Raw Message Formats §5.4 and §7).
#[utoipa::path(
    put,
    path = "/u2f/{uuid}/auth",
    operation_id = "finishU2fSigning",
    params(UserPath),
    request_body(content = U2fSignature, description = "The response that the user's browser returned."),
    responses(
        (status = OK, description = "The key's signature is valid.", body = Valid),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, EnrolledFactor, U2fKeyAssertion)>,
    ),
)]
async fn finish_auth(
    authenticated: AuthenticatedKey,
    Path(path): Path<UserPath>,
    BrowserJson(U2fSignature { sign_result }): BrowserJson<U2fSignature>,
) -> ApiResult<Json<Valid>> {
    authenticated.u2f().finish_sign(&user_id(&path.uuid)?, &sign_result).await.map_err(u2f_problem)?;
    Ok(Json(VALID))
}

/// Remove a U2F user
///
/// Removes the user and all their security keys.
#[utoipa::path(
    delete,
    path = "/u2f/{uuid}",
    operation_id = "removeU2f",
    params(UserPath),
    responses((status = NO_CONTENT, description = "The user was removed."), ErrorResponses<(MfaApiRoute, StateChange, EnrolledFactor)>),
)]
async fn remove(authenticated: AuthenticatedKey, Path(path): Path<UserPath>) -> ApiResult<StatusCode> {
    authenticated.u2f().remove(&user_id(&path.uuid)?).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Converts an error to a problem response. If the browser's U2F response is invalid, the status is 400, because older
/// services expect that status.
fn u2f_problem(error: UseCaseError) -> Problem {
    let UseCaseError::Refused(MfaApiRefusal::Shared(refusal)) = &error else { return error.into() };
    let kind = match refusal {
        Refusal::BadRegistration(reason) | Refusal::BadAssertion(reason) if *reason != PasskeyError::Malformed => {
            problems::U2F_REFUSED
        }
        Refusal::Cloned { .. } => problems::U2F_CLONED,
        _ => return error.into(),
    };
    Problem::new(kind, error.to_problem().detail)
}

/// The browser's registration response.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct U2fRegistration {
    #[schema(value_type = RegisterResponse)]
    sign_result: RawRegisterResponse,
}

/// A `RegisterResponse` of the FIDO U2F JavaScript API. Values are base64url, with optional padding. Unknown fields are
/// ignored.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
#[expect(dead_code, reason = "schema only")]
struct RegisterResponse {
    /// The key's registration response (FIDO U2F Raw Message Formats §4.3).
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "BQQ")]
    registration_data: String,
    /// The client data JSON (FIDO U2F Raw Message Formats §7): `typ`, `challenge`, `origin`.
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "e30")]
    client_data: String,
}

/// The browser's authentication response.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct U2fSignature {
    #[schema(value_type = SignResponse)]
    sign_result: RawSignResponse,
}

/// A `SignResponse` of the FIDO U2F JavaScript API. Values are base64url, with optional padding. Unknown fields are
/// ignored.
#[derive(ToSchema)]
#[schema(rename_all = "camelCase")]
#[expect(dead_code, reason = "schema only")]
struct SignResponse {
    /// The key's authentication response: presence, count and signature (FIDO U2F Raw Message Formats §5.4).
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "AQAAAAE")]
    signature_data: String,
    /// The client data JSON (FIDO U2F Raw Message Formats §7): `typ`, `challenge`, `origin`.
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "e30")]
    client_data: String,
    /// The key handle from the `SignRequest`. Optional.
    #[schema(pattern = "^[A-Za-z0-9_-]*={0,2}$", example = "a2V5")]
    key_handle: Option<String>,
}
