//! API key endpoints: request, activation, rotation and options.
//!
//! Some of these endpoints have two response formats. If a request has an API key in its headers, the response has the
//! format of serverless-mfa-api-go v3, so that services written for that project keep working.

use axum::extract::FromRequestParts;
use http::HeaderMap;
use http::request::Parts;
use postern_core::model::{ApiKeyOptions, Network, Rfc3339};
use postern_web::api::header::text;
use postern_web::api::prelude::*;
use serde_json::json;
use utoipa::openapi::schema::{Object, ObjectBuilder, SchemaType, Type};

use super::shared::{API_KEY, API_SECRET};
use crate::problems::{self, ApiKeyActivation, ApiKeyRequest, ApiKeyRotation, MfaApiRoute};
use crate::records::AuthenticatedKey;
use crate::rotation::Initiator;
use crate::service::{ApiCredentials, MfaApi};
use crate::transfer::Rotation;

const TAG: Tag = Tag {
    name: "API keys",
    description: "An MFA API key lets your service use Postern to verify the second factors of its own users. Send the \
        API key and the API secret with every request, in the headers `x-mfa-apikey` and `x-mfa-apisecret`. You need \
        no session or cookie. A wrong key, a wrong secret and a key that is not activated all get the same 401 \
        response. Failed requests are rate limited per key and per network, but this limit never blocks a request with \
        valid credentials.",
    group: TagGroup::MfaApi,
    position: 60,
};

pub fn routes() -> ApiRouter<MfaApi> {
    let routes = routes!(request_key)
        .merge(routes!(activate))
        .merge(routes!(rotate))
        .merge(routes!(status))
        .merge(routes!(options, change_options));
    ApiRouter::tagged(TAG, routes).problems(problems::ALL)
}

/// An extractor that checks that the request came through the operator's API gateway, which adds a shared secret in the
/// header `x-api-key`. If no such secret is configured, every request is accepted.
struct GatewayRequest;

impl FromRequestParts<MfaApi> for GatewayRequest {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, mfa_api: &MfaApi) -> Result<Self, Problem> {
        Ok(mfa_api.check_gateway_key(text(&parts.headers, "x-api-key")).map(|()| Self)?)
    }
}

/// A request for a new API key.
#[derive(Deserialize, ToSchema)]
struct AskApiKey {
    /// The owner's email address, to which the API key is sent.
    #[schema(format = "email", max_length = 254, example = "ops@shop.example")]
    email: String,
}

/// A new API key. Postern returns the key instead of emailing it if the request was authenticated with another API key
/// of the same owner.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct MadeApiKey {
    /// The owner's email address.
    #[schema(format = "email", example = "ops@shop.example")]
    email: String,
    /// The new API key. It must be activated before use.
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b")]
    api_key_value: String,
    /// Creation time.
    #[schema(value_type = String, format = DateTime, example = "2026-11-22T06:00:00Z")]
    created_at: Rfc3339,
}

/// Request an API key
///
/// Postern emails a new API key to the given address. The key expires unless you activate it within 24 hours. The
/// response does not reveal whether Postern knows the address.
///
/// These emails are rate limited. One address can receive 20 emails an hour, and one IP network can request 20 emails
/// an hour. One network can request at most 5 emails an hour for the same address, at least 30 seconds apart.
#[utoipa::path(
    post,
    path = "/api-key",
    operation_id = "askApiKey",
    security((), ("gateway" = [])),
    request_body(content = AskApiKey, description = "The email address that the key is sent to."),
    responses(
        (
            status = OK,
            description = "The new API key. You get the key in the response, instead of by email, if you authenticate \
                with an existing key that belongs to the same email address. A key that was transferred from another \
                owner cannot be used in this way.",
            body = MadeApiKey,
        ),
        (status = NO_CONTENT, description = "The new API key is being sent by email."),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, ApiKeyRequest)>,
    ),
)]
async fn request_key(
    State(mfa_api): State<MfaApi>,
    Extension(network): Extension<Network>,
    _: GatewayRequest,
    authenticated: Option<AuthenticatedKey>,
    creator: Creator,
    Json(AskApiKey { email }): Json<AskApiKey>,
) -> ApiResult<Response> {
    if let Some(authenticated) = authenticated
        && email.parse().is_ok_and(|address| authenticated.api_key.vouches_for(&address))
    {
        let api_key = mfa_api.create_key(network, &authenticated.api_key.address).await?;
        let api_key_value = api_key.key.to_string();
        let created_at = api_key.requested_at.rfc3339();
        return Ok(Json(MadeApiKey { email, api_key_value, created_at }).into_response());
    }
    creator.check_owner(mfa_api.identity.backend.settings.features.mfa_api, &email).await?;
    mfa_api.request_key(network, &email, None).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// A request to activate an API key that was sent by email.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ActivateApiKey {
    /// The email address that the API key was sent to. Case-insensitive.
    #[schema(format = "email", max_length = 254, example = "ops@shop.example")]
    email: String,
    /// The emailed API key: 20 bytes in hexadecimal, case-insensitive. Also accepted as `apiKeyValue`.
    #[serde(alias = "apiKeyValue")]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b")]
    api_key: String,
}

/// The response to an activation. It contains the API secret, which your service must send with every request from now
/// on.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ApiSecret)]
struct Activated {
    /// The API secret: 32 random bytes as base64 (RFC 4648 §4). Save it now, because it is shown only once. Postern
    /// stores only a hash of the secret, and cannot decrypt your users' records without it.
    #[schema(pattern = "^[A-Za-z0-9+/]{43}=$", example = "n4bQgYhMfWWaL+qgxVrQFaO/TxsrC4Is0V1sFbDwCgg=")]
    api_secret: String,
    /// Details of the activated API key. Included only if the request was authenticated with another API key.
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    #[schema(inline, required = false)]
    details: Option<AboutApiKey>,
}

/// Details of the activated API key.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct AboutApiKey {
    #[schema(required = false, example = "ops@shop.example")]
    email: String,
    #[schema(required = false, example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b")]
    api_key_value: String,
    #[schema(value_type = String, required = false, format = DateTime, example = "2026-11-22T07:00:00Z")]
    activated_at: Rfc3339,
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-11-22T06:00:00Z")]
    created_at: Option<Rfc3339>,
}

/// Activate an API key
///
/// Activates the API key that you received by email, and returns its API secret. A key can be activated only once. From
/// then on, send the key and the secret with every request.
#[utoipa::path(
    post,
    path = "/api-key/activate",
    operation_id = "activateApiKey",
    security((), ("gateway" = [])),
    request_body(content = ActivateApiKey, description = "The API key, and the address that it was sent to."),
    responses(
        (status = OK, description = "The key is activated.", body = Activated),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, ApiKeyActivation)>,
    ),
)]
async fn activate(
    State(mfa_api): State<MfaApi>,
    Extension(network): Extension<Network>,
    _: GatewayRequest,
    authenticated: Option<AuthenticatedKey>,
    Json(ActivateApiKey { email, api_key }): Json<ActivateApiKey>,
) -> ApiResult<Json<Activated>> {
    let secret = mfa_api.activate(network, &email, &api_key).await?;
    let details = match authenticated {
        Some(_) => {
            // The API key is already activated, and this response is the only chance to return its secret. So if the
            // key's record cannot be read here, leave out the creation time instead of failing.
            let record = mfa_api.slot(&api_key).get().await.ok().flatten();
            let created_at = record.map(|record| record.requested_at.rfc3339());
            let activated_at = mfa_api.identity.now().rfc3339();
            Some(AboutApiKey { email, api_key_value: api_key, activated_at, created_at })
        }
        None => None,
    };
    Ok(Json(Activated { api_secret: secret.to_text().expose().clone(), details }))
}

/// A request to replace an API key with a new one. Both keys must be activated, and both secrets are required.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct RotateApiKey {
    /// The API key being replaced. Optional if the old credentials are sent in `x-mfa-apikey` and `x-mfa-apisecret`.
    #[schema(required = true, value_type = String, example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b")]
    old_key_id: Option<String>,
    #[schema(required = true, value_type = String, example = "n4bQgYhMfWWaL+qgxVrQFaO/TxsrC4Is0V1sFbDwCgg=")]
    old_key_secret: Option<String>,
    /// The replacement API key.
    #[schema(example = "3a7bd3e2360a3d29eea436fcfb7e44c735d117c4")]
    new_key_id: String,
    #[schema(example = "OnvT4jYKPSnupDb8+35Ex104PR6AOV8FtqbqKkHUmjk=")]
    new_key_secret: String,
}

/// How many users this call moved to the new API key, and how many are left. The rotation is complete when no users are
/// left.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = RotatedApiKey)]
struct Rotated {
    #[schema(example = 1200)]
    totp_complete: u64,
    #[schema(example = 0)]
    totp_incomplete: u64,
    /// The number of WebAuthn and U2F users moved to the new API key.
    #[schema(example = 340)]
    webauthn_complete: u64,
    #[schema(example = 0)]
    webauthn_incomplete: u64,
}

/// The progress of an API key rotation, by type of factor. Returned if the request sent the old key in headers.
#[derive(Serialize, ToSchema)]
struct RotatedByKind {
    totp: Progress,
    webauthn: Progress,
}

/// How many users were moved to the new API key, and how many are left.
#[derive(Serialize, ToSchema)]
#[schema(as = RotationProgress)]
struct Progress {
    #[schema(example = 1200)]
    complete: u64,
    #[schema(example = 0)]
    incomplete: u64,
}

/// The progress of an API key rotation. If you sent the old key in the headers, the counts are nested by type of
/// factor. If you sent it in the body, they are all at the top level.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
enum RotationCounts {
    Flat(Rotated),
    ByKind(RotatedByKind),
}

/// Move all records to another API key
///
/// Rotates an API key: Postern moves the users of the old key to a new key, and re-encrypts their records with the new
/// API secret. The users keep their UUIDs. Request and activate the new key before you call this route.
///
/// After the first call, the new key works for all users, including those who have not been moved yet. The old key then
/// gets status 401 on every route except this one.
///
/// One call works for at most 50 seconds, so repeat the call until no users are left to move. Until then, an attempt to
/// rotate the new key gets status 409. If the new key is disabled before the rotation is complete, rotate the old key
/// to a third key, which then receives all the users.
///
/// Postern notifies the owners of both keys by email. After the rotation, ask the operator to back up Postern. The
/// records in older backups are still encrypted with the old secret, so keep that secret for as long as those backups
/// exist.
#[utoipa::path(
    post,
    path = "/api-key/rotate",
    operation_id = "rotateApiKey",
    security(()),
    request_body(content = RotateApiKey, description = "The old and the new API key with their secrets."),
    responses(
        (status = OK, description = "How many records have moved to the new key, and how many are still left to \
            move.", body = RotationCounts),
        ErrorResponses<(ApiRoute, StateChange, JsonBody, ApiKeyRotation)>,
    ),
)]
async fn rotate(
    State(mfa_api): State<MfaApi>,
    Extension(network): Extension<Network>,
    headers: HeaderMap,
    Json(body): Json<RotateApiKey>,
) -> ApiResult<Json<RotationCounts>> {
    let in_headers = body.old_key_id.is_none() && body.old_key_secret.is_none() && headers.contains_key(API_KEY);
    let missing = |name: &str| Problem::about("member", name, "is missing");
    let old = if in_headers {
        ApiCredentials { key: text(&headers, API_KEY), secret: text(&headers, API_SECRET) }
    } else {
        let key = body.old_key_id.as_deref().ok_or_else(|| missing("oldKeyId"))?;
        ApiCredentials { key, secret: body.old_key_secret.as_deref().ok_or_else(|| missing("oldKeySecret"))? }
    };
    let new = ApiCredentials { key: &body.new_key_id, secret: &body.new_key_secret };

    let rotation = mfa_api.rotate(Initiator::Anonymous(network), old, new).await?;
    let Rotation { totp_complete, totp_incomplete, keys_complete, keys_incomplete } = rotation;
    Ok(Json(if in_headers {
        RotationCounts::ByKind(RotatedByKind {
            totp: Progress { complete: totp_complete, incomplete: totp_incomplete },
            webauthn: Progress { complete: keys_complete, incomplete: keys_incomplete },
        })
    } else {
        RotationCounts::Flat(Rotated {
            totp_complete,
            totp_incomplete,
            webauthn_complete: keys_complete,
            webauthn_incomplete: keys_incomplete,
        })
    }))
}

/// Check whether the service is available
#[utoipa::path(
    get,
    path = "/status",
    operation_id = "clientStatus",
    security(()),
    responses((status = NO_CONTENT, description = "The service is available."), ErrorResponses<AnyRoute>),
)]
async fn status() -> StatusCode {
    StatusCode::NO_CONTENT
}

/// The options of an API key.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ClientOptions)]
struct Options {
    /// The HTTP status that Postern returns when an attempt to verify a TOTP code is rate limited: 429 or 401. Choose
    /// 401 if that is the only error status that your service handles. Malformed codes then also get 401, instead
    /// of 400.
    #[schema(minimum = 401, maximum = 429, example = 429)]
    throttled_status: u16,
    /// How many hours a new user has to finish enrolling a factor. Postern deletes users who have not finished by then.
    #[schema(minimum = 24, maximum = 168, example = 24)]
    enrolment_hours: u16,
}

impl From<ApiKeyOptions> for Options {
    fn from(options: ApiKeyOptions) -> Self {
        let throttled = if options.refuses_with_401 { StatusCode::UNAUTHORIZED } else { StatusCode::TOO_MANY_REQUESTS };
        Self { throttled_status: throttled.as_u16(), enrolment_hours: options.enrolment_hours }
    }
}

/// The options to change. Omitted options keep their values.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ChangeOptions {
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(schema_with = throttled_status_schema)]
    #[serde(alias = "throttled_status")]
    throttled_status: Option<u16>,
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(minimum = 24, maximum = 168, example = 72)]
    #[serde(alias = "enrolment_hours")]
    enrolment_hours: Option<u16>,
}

fn throttled_status_schema() -> Object {
    ObjectBuilder::new()
        .schema_type(SchemaType::from_iter([Type::Integer, Type::Null]))
        .enum_values(Some([json!(401), json!(429), json!(null)]))
        .description(Some("401 or 429."))
        .build()
}

/// Get the options of an API key
#[utoipa::path(
    get,
    path = "/options",
    operation_id = "clientOptions",
    responses((status = OK, description = "The options of the API key.", body = Options), ErrorResponses<MfaApiRoute>),
)]
async fn options(authenticated: AuthenticatedKey) -> Json<Options> {
    Json(authenticated.api_key.options.into())
}

/// Change the options of an API key
///
/// If you later rotate the API key, the new key takes over these options.
#[utoipa::path(
    put,
    path = "/options",
    operation_id = "changeClientOptions",
    request_body(content = ChangeOptions, description = "The options to change."),
    responses(
        (status = OK, description = "All options of the API key, after the change.", body = Options),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput)>,
    ),
)]
async fn change_options(
    State(mfa_api): State<MfaApi>,
    authenticated: AuthenticatedKey,
    Json(ChangeOptions { throttled_status, enrolment_hours }): Json<ChangeOptions>,
) -> ApiResult<Json<Options>> {
    if throttled_status.is_some_and(|status| !matches!(status, 401 | 429)) {
        return Err(Problem::invalid("throttledStatus", "401 or 429"));
    }
    if enrolment_hours.is_some_and(|hours| !(24..=168).contains(&hours)) {
        return Err(Problem::invalid("enrolmentHours", "24 to 168"));
    }
    let change = |options: &mut ApiKeyOptions| {
        options.refuses_with_401 = throttled_status.map_or(options.refuses_with_401, |status| status == 401);
        options.enrolment_hours = enrolment_hours.unwrap_or(options.enrolment_hours);
    };
    let options = mfa_api.change_options(&authenticated.api_key.key, change).await?;
    Ok(Json(options.into()))
}
