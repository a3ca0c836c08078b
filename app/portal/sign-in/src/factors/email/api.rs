//! `/api/v1/otp`: email codes.

use postern_core::engine::UseCaseError;
use postern_core::model::Refusal;
use postern_identity::email::CodeForm;
use postern_web::api::prelude::*;

use super::service::{EmailCodes, SendReceipt};
use crate::factors::oath::api::{Otp, Status, is_correct};

const TAG: Tag = Tag {
    name: "Email code",
    description: "Verify an email address with a one-time code.",
    group: TagGroup::Sessions,
    position: 20,
};

pub(super) fn routes() -> ApiRouter<EmailCodes> {
    ApiRouter::tagged(TAG, routes!(send).merge(routes!(verify)))
}

/// The email address to verify.
#[derive(Deserialize, ToSchema)]
struct SendOtp {
    /// An email address with an ASCII local part (RFC 5321, 4.1.2), without quoted strings.
    #[schema(format = Email, max_length = 254, example = "ada@example.org")]
    email: String,
}

/// The response after an email with a code has been queued for sending.
#[derive(Serialize, ToSchema)]
struct OtpSent {
    /// The address to which the code was sent. Only its first letter and its domain are shown.
    #[schema(example = "a…@example.org")]
    sent_to: String,
    /// Seconds until the code expires.
    #[schema(minimum = 0, maximum = 300, example = 300)]
    expires_in: u64,
    /// Seconds until another code can be requested.
    #[schema(minimum = 0, maximum = 30, example = 30)]
    retry_after: u64,
}

/// Send a code by email
///
/// The code has 6 digits, is valid for 5 minutes, and allows 5 attempts. It replaces any previous code of this session.
/// The response is the same whether or not the address has an account.
#[utoipa::path(
    post,
    path = "/api/v1/otp",
    operation_id = "sendEmailCode",
    request_body(content = SendOtp, description = "The email address."),
    responses(
        (status = ACCEPTED, description = "The email was queued.", body = OtpSent),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, EmailRequest)>,
    ),
)]
async fn send(
    State(codes): State<EmailCodes>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
    Json(SendOtp { email }): Json<SendOtp>,
) -> ApiResult<impl IntoResponse> {
    let sent = codes.send(&context, CodeForm::ConfirmAddress, &email).await?;
    let now = codes.identity.now();
    let SendReceipt { to, expires_at, resend_at, .. } = sent;
    let body = OtpSent {
        sent_to: to.masked(),
        expires_in: now.secs_until(expires_at),
        retry_after: now.secs_until(resend_at),
    };
    Ok((StatusCode::ACCEPTED, Json(body)))
}

/// Verify a code from an email
///
/// Each code works only once. If the code raises the session's assurance level, the response sets a new session cookie.
#[utoipa::path(
    post,
    path = "/api/v1/otp/verify",
    operation_id = "verifyEmailCode",
    request_body(content = Otp, description = "The code from the email."),
    responses(
        (status = OK, description = "Whether the code was correct.", body = Status,
            headers(("Set-Cookie" = String, description = "A new session cookie, which is set if this request raised \
                the session's level."))),
        ErrorResponses<(SessionRoute, StateChange, JsonBody, CodeInput, EmailCodeAttempt)>,
    ),
)]
async fn verify(
    State(codes): State<EmailCodes>,
    EvenIfRemembered(ActiveSession { context, .. }): EvenIfRemembered,
    Json(otp): Json<Otp>,
) -> ApiResult<Json<Status>> {
    let verified = codes.verify(&context, &otp.code()?).await;
    // After too many wrong attempts, the `CodeVoid` error tells the client to wait until `resend_at` before it requests
    // a new code. Once that time has passed, there is nothing to wait for, so return `NoPendingCode` instead.
    if matches!(verified, Err(UseCaseError::Refused(Refusal::CodeVoid { resend_at })) if resend_at <= codes.identity.now())
    {
        return Err(Refusal::NoPendingCode.into());
    }
    Ok(Json(Status { status: is_correct(verified)? }))
}
