//! TOTP endpoints of the MFA API.

use data_encoding::BASE64;
use postern_core::factor::totp::{KIND, Setting};
use postern_core::model::RequestField;
use postern_sign_in::factors::oath::api::Algorithm;
use postern_web::api::prelude::*;

use super::shared::{Code, UserPath, VALID, Valid, user_id};
use crate::problems::{self, CodeVerdict, MfaApiAttempt, MfaApiRoute};
use crate::records::AuthenticatedKey;
use crate::service::MfaApi;
use crate::totp::TotpEnrolment;

const TAG: Tag = Tag {
    name: "TOTP for services",
    description: "Time-based one-time codes (RFC 6238) for the users of your service. Postern returns a uuid for each \
        user that you enrol. Store the uuid, because you need it to verify that user's codes. Postern encrypts your \
        users' data with your API secret.",
    group: TagGroup::MfaApi,
    position: 70,
};

pub fn routes() -> ApiRouter<MfaApi> {
    let routes =
        routes!(begin).merge(routes!(validate)).merge(routes!(remove)).merge(routes!(unlock)).merge(routes!(waiting));
    ApiRouter::tagged(TAG, routes)
}

/// The TOTP parameters (RFC 6238) for a new user, and the labels that their authenticator app will show. Some apps
/// ignore the parameters and always use the defaults.
#[derive(Deserialize, ToSchema)]
struct BeginClientTotp {
    /// The service name that the authenticator app shows: 1 to 128 characters, without colons, control characters or
    /// bidirectional overrides. The default is the portal's name, which Postern may shorten so that it fits on a
    /// hardware key that stores TOTP secrets.
    #[schema(
        pattern = r"^\s*[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^:\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,126}[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "Shop"
    )]
    #[serde(alias = "Issuer")]
    issuer: Option<String>,
    /// The account name that the authenticator app shows: 1 to 128 characters, without colons, control characters or
    /// bidirectional overrides. Some apps overwrite an entry that has the same name, so the default has a random
    /// suffix, as in `user (3F9A)`.
    #[schema(
        pattern = r"^\s*[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^:\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,126}[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "ada@shop.example"
    )]
    #[serde(alias = "Label")]
    label: Option<String>,
    /// The hash function of the HMAC. The default is SHA1.
    #[schema(value_type = Option<Algorithm>)]
    #[serde(alias = "Algorithm")]
    algorithm: Option<String>,
    /// The code length: 6 (default) or 8 digits.
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(minimum = 6, maximum = 8, multiple_of = 2, example = 6)]
    #[serde(alias = "Digits")]
    digits: Option<u8>,
    /// The time step in seconds. The default is 30.
    #[serde(default, deserialize_with = "optional_integer")]
    #[schema(minimum = 30, maximum = 60, example = 30)]
    #[serde(alias = "Period")]
    period: Option<u64>,
}

/// A pending TOTP enrolment: the secret as base32, as an `otpauth:` URI and as a QR code.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientTotp {
    /// The UUID of the new user. Store it, because it identifies the user in all further requests.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    /// The TOTP secret as unpadded base32 (RFC 4648 §6). It has 20 random bytes for SHA1, 32 for SHA256 and 64 for
    /// SHA512.
    #[schema(pattern = "^[A-Z2-7]+$", example = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")]
    totp_key: String,
    /// A QR code of the `otpauth:` URI, as a PNG `data:` URL.
    #[schema(pattern = "^data:image/png;base64,", example = "data:image/png;base64,iVBORw0KGgo…")]
    image_url: String,
    /// The `otpauth:` provisioning URI for authenticator apps.
    #[schema(
        format = "uri",
        example = "otpauth://totp/Shop:ada%40shop.example?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=Shop"
    )]
    otp_auth_url: String,
}

/// Create a TOTP secret for a user
///
/// Creates a new user with a new TOTP secret. Show the secret to the user now, because you cannot request it again. To
/// confirm the enrolment, verify a code from the user's authenticator app within 24 hours.
#[utoipa::path(
    post,
    path = "/totp",
    operation_id = "beginClientTotp",
    request_body(
        content = BeginClientTotp,
        description = "The TOTP settings, which are all optional. Postern generates the secret, and rejects a request \
            that contains `secret`.",
    ),
    responses(
        (status = OK, description = "The secret, for the user to scan or type.", body = ClientTotp),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput)>,
    ),
)]
async fn begin(
    authenticated: AuthenticatedKey,
    Json(BeginClientTotp { issuer, label, algorithm, digits, period }): Json<BeginClientTotp>,
) -> ApiResult<Json<ClientTotp>> {
    let setting = Setting::validate_with(algorithm.as_deref(), digits, (RequestField::Period, period))?;
    let TotpEnrolment { id, provisioning } =
        authenticated.totp().begin(setting, issuer.as_deref(), label.as_deref()).await?;
    let png = BASE64.encode(provisioning.qr_png().expose());
    Ok(Json(ClientTotp {
        uuid: id.to_string(),
        totp_key: provisioning.key.expose().clone(),
        image_url: format!("data:image/png;base64,{png}"),
        otp_auth_url: provisioning.uri.expose().clone(),
    }))
}

/// Verify a user's TOTP code
///
/// The user's first correct code also confirms their enrolment. Each code works only once. To allow for clock drift,
/// Postern by default also accepts the code of the previous and of the next time step (RFC 6238 §5.2).
///
/// After 5 wrong codes in a row, the user has to wait 30 seconds before the next attempt. The wait doubles with each
/// further wrong code, up to 15 minutes. After 50 wrong codes, it can grow to 24 hours. A correct code resets the
/// count, and so does `POST /totp/{uuid}/unblock`.
#[utoipa::path(
    post,
    path = "/totp/{uuid}/validate",
    operation_id = "validateClientTotp",
    params(UserPath),
    request_body(content = Code, description = "The code that the user's app shows."),
    responses(
        (status = OK, description = "The code was correct.", body = Valid),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, CodeInput, CodeVerdict, EnrolledFactor, MfaApiAttempt)>,
    ),
)]
async fn validate(
    authenticated: AuthenticatedKey,
    Path(path): Path<UserPath>,
    Json(body): Json<Code>,
) -> ApiResult<Json<Valid>> {
    let id = user_id(&path.uuid)?;
    let verified = async { authenticated.totp().verify(&id, &body.parse(&authenticated, &KIND, &id)?).await };
    verified.await.map_err(Problem::from).map_err(|problem| {
        if authenticated.api_key.options.refuses_with_401 { problems::as_unauthorized(problem) } else { problem }
    })?;
    Ok(Json(VALID))
}

/// The users who have to wait before their next attempt, because they have entered many wrong codes.
#[derive(Serialize, ToSchema)]
struct Waiting {
    #[schema(max_items = 100)]
    users: Vec<ClientWait>,
}

/// A user who has to wait before their next attempt.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientWait {
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    /// The number of consecutive failed attempts.
    #[schema(minimum = 50, example = 52)]
    wrong_codes: u32,
    /// When the user may try again. Until then, every code is rejected.
    #[schema(value_type = String, format = "date-time", example = "2026-12-24T18:30:00.000Z")]
    waits_until: postern_core::model::Rfc3339,
}

/// List throttled users
///
/// Returns up to 100 users who currently have to wait because they have had 50 or more failed attempts in a row. So
/// many failures may mean that somebody is trying to guess their codes. To end a user's wait, call
/// `POST /totp/{uuid}/unblock`.
#[utoipa::path(
    get,
    path = "/totp/waiting",
    operation_id = "waitingClientTotps",
    responses(
        (status = OK, description = "The users who have to wait before they can try another code.", body = Waiting),
        ErrorResponses<MfaApiRoute>,
    ),
)]
async fn waiting(authenticated: AuthenticatedKey) -> ApiResult<Json<Waiting>> {
    let users = authenticated.totp().throttled_users().await?.into_iter().map(|(id, state)| ClientWait {
        uuid: id.to_string(),
        wrong_codes: state.count,
        waits_until: state.not_before.rfc3339(),
    });
    Ok(Json(Waiting { users: users.collect() }))
}

/// Reset a user's failed attempts
///
/// Sets the user's count of wrong codes to zero, so that they can try again without waiting. Before you call this
/// route, confirm in some other way that it is really the user who is asking. Repeating the request does no harm.
#[utoipa::path(
    post,
    path = "/totp/{uuid}/unblock",
    operation_id = "unblockClientTotp",
    params(UserPath),
    responses((status = NO_CONTENT, description = "The user's count of wrong codes is now \
        zero."), ErrorResponses<(MfaApiRoute, StateChange, EnrolledFactor)>),
)]
async fn unlock(authenticated: AuthenticatedKey, Path(path): Path<UserPath>) -> ApiResult<StatusCode> {
    authenticated.totp().unlock(&user_id(&path.uuid)?).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Remove a user's TOTP secret
///
/// Removes the secret whether or not its enrolment is confirmed.
#[utoipa::path(
    delete,
    path = "/totp/{uuid}",
    operation_id = "removeClientTotp",
    params(UserPath),
    responses((status = NO_CONTENT, description = "The secret was removed."), ErrorResponses<(MfaApiRoute, StateChange, EnrolledFactor)>),
)]
async fn remove(authenticated: AuthenticatedKey, Path(path): Path<UserPath>) -> ApiResult<StatusCode> {
    authenticated.totp().remove(&user_id(&path.uuid)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
