//! `/api/v1/totp`: authenticator apps.

use postern_core::factor::totp::Setting;
use postern_web::api::prelude::*;

use super::service::TotpService;
use crate::factors::oath::api::{Algorithm, EnrolmentResponse, Otp, Status, is_correct};

const TAG: Tag = Tag {
    name: "Authenticator app",
    description: "Time-based one-time codes (RFC 6238).",
    group: TagGroup::Sessions,
    position: 30,
};

pub fn routes() -> ApiRouter<TotpService> {
    ApiRouter::tagged(TAG, routes!(begin, remove).merge(routes!(verify)))
}

/// TOTP parameters (RFC 6238). Some authenticator apps ignore them and use the defaults.
#[derive(Deserialize, ToSchema)]
struct BeginTotp {
    /// The hash function of the HMAC. The default is SHA1.
    #[schema(value_type = Option<Algorithm>)]
    algorithm: Option<String>,
    /// The code length, 6 or 8 digits. The default is 6.
    #[schema(minimum = 6, maximum = 8, multiple_of = 2, example = 6)]
    #[serde(default, deserialize_with = "optional_integer")]
    digits: Option<u8>,
    /// The time step in seconds. The default is 30.
    #[schema(minimum = 30, maximum = 60, example = 30)]
    #[serde(default, deserialize_with = "optional_integer")]
    interval: Option<u64>,
    /// The account name that the app shows: 1 to 128 characters, without control characters or bidirectional overrides.
    /// The default is the verified email address plus a random suffix.
    #[schema(
        pattern = r"^\s*[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^:\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,126}[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "ada@example.org"
    )]
    account: Option<String>,
    /// A name for the authenticator app, 1 to 40 characters. An account can have up to 5 apps. If it already has one,
    /// you must give a name, or the request fails with status 409.
    #[schema(
        pattern = r"^\s*[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,38}[^\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "Spare phone"
    )]
    name: Option<String>,
}

/// Set up an authenticator app
///
/// Creates a new TOTP secret. To finish the enrolment, verify a code from the app in the same session within 60
/// minutes. If an earlier secret is still unconfirmed, the new secret replaces it.
#[utoipa::path(
    post,
    path = "/api/v1/totp",
    operation_id = "beginTotp",
    request_body(
        content = BeginTotp,
        description = "Optional TOTP settings. Postern generates the secret, and rejects a request that contains \
            `secret`.",
    ),
    responses(
        (status = CREATED, description = "The secret, to scan or type into an app.", body = EnrolmentResponse),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, BoundedInput, FactorCreation, UniqueFactor)>,
    ),
)]
async fn begin(
    State(service): State<TotpService>,
    ActiveSession { context, control, .. }: ActiveSession,
    Json(request): Json<BeginTotp>,
) -> ApiResult<impl IntoResponse> {
    let setting = Setting::validate(request.algorithm.as_deref(), request.digits, request.interval)?;
    let enrolment = service
        .begin_in_browser(&context, &control, setting, request.account.as_deref(), request.name.as_deref())
        .await?;

    Ok((StatusCode::CREATED, Json(EnrolmentResponse::from(&enrolment.provisioning))))
}

/// Verify a code of an authenticator app
///
/// The first correct code confirms the enrolment. Each code works only once, and one time step of clock drift is
/// allowed. If the code raises the session's assurance level, the response sets a new session cookie.
#[utoipa::path(
    post,
    path = "/api/v1/totp/verify",
    operation_id = "verifyTotp",
    request_body(content = Otp, description = "The code that the app shows."),
    responses(
        (status = OK, description = "Whether the code was correct.", body = Status,
            headers(("Set-Cookie" = String, description = "A new session cookie, which is set if this request raised \
                the session's level."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, CodeInput, FactorCreation, FactorAttempt, EnrolledFactor)>,
    ),
)]
async fn verify(
    State(service): State<TotpService>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
    Json(otp): Json<Otp>,
) -> ApiResult<Json<Status>> {
    let verified = service.verify(&context, &otp.code()?).await;
    Ok(Json(Status { status: is_correct(verified)? }))
}

/// Remove the authenticator app
///
/// Removes the most recently added authenticator app, even if its enrolment is still pending.
#[utoipa::path(
    delete,
    path = "/api/v1/totp",
    operation_id = "removeTotp",
    responses((status = NO_CONTENT, description = "The factor was removed."), ErrorResponses<(SessionRoute, StateChange, FactorChange, EnrolledFactor)>),
)]
async fn remove(
    State(service): State<TotpService>,
    ActiveSession { context, .. }: ActiveSession,
) -> ApiResult<StatusCode> {
    service.remove(&context).await?;
    Ok(StatusCode::NO_CONTENT)
}
