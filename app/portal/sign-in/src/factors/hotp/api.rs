//! `/api/v1/hotp`: hardware tokens (HOTP).

use postern_core::engine::Result;
use postern_core::factor::hotp::Setting;
use postern_core::model::SessionContext;
use postern_identity::Passed;
use postern_web::api::prelude::*;

use super::service::HotpService;
use crate::factors::oath::api::{Algorithm, EnrolmentResponse, Otp, is_correct};

const TAG: Tag = Tag {
    name: "Hardware token",
    description: "Counter-based one-time codes (RFC 4226).",
    group: TagGroup::Sessions,
    position: 40,
};

pub fn routes() -> ApiRouter<HotpService> {
    let routes = routes!(begin, remove).merge(routes!(verify)).merge(routes!(resync));
    ApiRouter::tagged(TAG, routes)
}

/// The settings for a new HOTP token (RFC 4226). Some authenticator apps ignore all these settings except the initial
/// counter value.
#[derive(Deserialize, ToSchema)]
struct BeginHotp {
    /// The hash function of the HMAC. The default is SHA1.
    #[schema(value_type = Option<Algorithm>)]
    algorithm: Option<String>,
    /// The code length, 6 or 8 digits. The default is 6.
    #[schema(minimum = 6, maximum = 8, multiple_of = 2, example = 6)]
    #[serde(default, deserialize_with = "optional_integer")]
    digits: Option<u8>,
    /// The initial counter value. The default is 0.
    #[schema(minimum = 0, maximum = 9_223_372_036_854_775_807_i64, example = 0)]
    #[serde(default, deserialize_with = "optional_integer")]
    initial_count: Option<u64>,
    /// How far the token's counter may run ahead of the server's, for example because its button was pressed without
    /// the code being used (RFC 4226 §7.4). The default is 10.
    #[schema(minimum = 5, maximum = 10, example = 5)]
    #[serde(default, deserialize_with = "optional_integer")]
    resync_threshold: Option<u64>,
    /// The account name that the app shows: 1 to 128 characters, without control characters or bidirectional overrides.
    /// The default is the verified email address, plus random characters that keep the name unique.
    #[schema(
        pattern = r"^\s*[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]([^:\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]{0,126}[^:\s\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069])?\s*$",
        example = "ada@example.org"
    )]
    account: Option<String>,
}

/// A pending HOTP enrolment and its initial counter value.
#[derive(Serialize, ToSchema)]
#[schema(as = HotpEnrolment)]
struct HotpEnrolmentResponse {
    #[serde(flatten)]
    enrolment: EnrolmentResponse,
    /// The counter value from which the token must compute its first code.
    #[schema(minimum = 0, example = 0)]
    counter: u64,
}

/// Set up a hardware token
///
/// Creates a new HOTP secret. To finish the enrolment, verify a code from the token in the same session within 60
/// minutes. If an earlier secret is still unconfirmed, the new secret replaces it.
#[utoipa::path(
    post,
    path = "/api/v1/hotp",
    operation_id = "beginHotp",
    request_body(
        content = BeginHotp,
        description = "Optional HOTP settings. Postern generates the secret, and rejects a request that contains \
            `secret`.",
    ),
    responses(
        (status = CREATED, description = "The secret, to scan or type into an app.", body = HotpEnrolmentResponse),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, BoundedInput, FactorCreation, UniqueFactor)>,
    ),
)]
async fn begin(
    State(service): State<HotpService>,
    ActiveSession { context, control, .. }: ActiveSession,
    Json(request): Json<BeginHotp>,
) -> ApiResult<impl IntoResponse> {
    let BeginHotp { algorithm, digits, initial_count, resync_threshold, account } = request;
    let setting = Setting::validate(algorithm.as_deref(), digits, initial_count, resync_threshold)?;
    let enrolment = service.begin_in_browser(&context, &control, setting, account.as_deref(), None).await?;

    let body = HotpEnrolmentResponse {
        enrolment: EnrolmentResponse::from(&enrolment.provisioning),
        counter: enrolment.setting.initial_count,
    };
    Ok((StatusCode::CREATED, Json(body)))
}

/// Verify a code of the hardware token
///
/// The first correct code completes the enrolment. Once a code has been accepted, neither that code nor any earlier one
/// works again. If the code raises the session's assurance level, the response sets a new session cookie.
#[utoipa::path(
    post,
    path = "/api/v1/hotp/verify",
    operation_id = "verifyHotp",
    request_body(content = Otp, description = "The code that the token shows."),
    responses(
        (status = OK, description = "Whether the code was correct, and the next counter.", body = Status,
            headers(("Set-Cookie" = String, description = "A new session cookie, which is set if this request raised \
                the session's level."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, CodeInput, FactorCreation, FactorAttempt, EnrolledFactor)>,
    ),
)]
async fn verify(
    State(service): State<HotpService>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
    Json(otp): Json<Otp>,
) -> HotpResult {
    respond(service.verify(&context, &otp.code()?).await, &service, &context).await
}

/// Two consecutive codes.
#[derive(Deserialize, ToSchema)]
struct TwoOtps {
    /// The first of the two codes, with 6 or 8 digits. Spaces and dashes are ignored.
    #[schema(max_length = 64, pattern = r"^[\s-]*([0-9][\s-]*){6}(([0-9][\s-]*){2})?$", example = "755 224")]
    otp: String,
    /// The code that the token shows after `otp`.
    #[schema(max_length = 64, pattern = r"^[\s-]*([0-9][\s-]*){6}(([0-9][\s-]*){2})?$", example = "287 082")]
    next_otp: String,
}

/// Synchronise a hardware token
///
/// Use this if the token's counter has run ahead of the server's, for example because its button was pressed many
/// times. Send two consecutive codes from the token, and the server looks for them among the next 100 codes (RFC 4226
/// §7.4). The request counts as one verification attempt, which succeeds if the server finds the codes.
#[utoipa::path(
    post,
    path = "/api/v1/hotp/resync",
    operation_id = "resyncHotp",
    request_body(content = TwoOtps, description = "Two consecutive codes."),
    responses(
        (status = OK, description = "Whether the codes were correct, and the next counter.", body = Status,
            headers(("Set-Cookie" = String, description = "A new session cookie, which is set if this request raised \
                the session's level."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, CodeInput, FactorCreation, FactorAttempt, EnrolledFactor)>,
    ),
)]
async fn resync(
    State(service): State<HotpService>,
    ActiveSession { context, .. }: ActiveSession,
    Json(TwoOtps { otp, next_otp }): Json<TwoOtps>,
) -> HotpResult {
    respond(service.resync(&context, &otp.parse()?, &next_otp.parse()?).await, &service, &context).await
}

/// Whether an HOTP code was accepted, and the counter value that the server expects next.
#[derive(Serialize, ToSchema)]
#[schema(as = HotpStatus)]
struct Status {
    /// Whether the code was correct and was not used before.
    #[schema(example = true)]
    status: bool,
    /// The HOTP counter value that the server expects for the next code.
    #[schema(minimum = 0, example = 1)]
    counter: u64,
}

type HotpResult = ApiResult<Json<Status>>;

/// Builds the response: whether the code was correct, and the next HOTP counter. A wrong code also gets HTTP 200.
async fn respond(verified: Result<Passed>, service: &HotpService, context: &SessionContext) -> HotpResult {
    let status = is_correct(verified)?;
    Ok(Json(Status { status, counter: service.counter(context).await? }))
}

/// Remove the hardware token
///
/// Removes the HOTP token, even if its enrolment is still pending.
#[utoipa::path(
    delete,
    path = "/api/v1/hotp",
    operation_id = "removeHotp",
    responses((status = NO_CONTENT, description = "The factor was removed."), ErrorResponses<(SessionRoute, StateChange, FactorChange, EnrolledFactor)>),
)]
async fn remove(
    State(service): State<HotpService>,
    ActiveSession { context, .. }: ActiveSession,
) -> ApiResult<StatusCode> {
    service.remove(&context).await?;
    Ok(StatusCode::NO_CONTENT)
}
