//! Email code endpoints of the MFA API.

use axum::extract::Query;
use axum::extract::rejection::QueryRejection;
use postern_core::factor::email_code::{KIND, PendingEmailCode};
use postern_core::model::{AddressError, Language, Refusal, Rfc3339, SubjectId};
use postern_identity::email::{DeliveryStatus, ServiceDelivery};
use postern_web::api::prelude::*;
use postern_web::api::problem_kind::{NOT_AN_ADDRESS, NOT_FOUND};

use super::shared::{Code, VALID, Valid, client_network, uuid};
use crate::email_codes::{Recipient, ReturnedCode};
use crate::error::MfaApiRefusal;
use crate::problems::{EmailCodeRequest, EmailCodeVerdict, EmailDeliveryQuery, MfaApiRoute, OutboxQuery};
use crate::records::AuthenticatedKey;
use crate::service::MfaApi;

const TAG: Tag = Tag {
    name: "Email codes for services",
    description: "Email one-time codes to the users of your service, and verify the codes that they enter. Unless \
        Postern is running as a demo, an administrator must first allow email codes for your API key.",
    group: TagGroup::MfaApi,
    position: 65,
};

pub fn routes() -> ApiRouter<MfaApi> {
    ApiRouter::tagged(TAG, routes!(send).merge(routes!(validate)).merge(routes!(delivery)).merge(routes!(outbox)))
}

/// A request to email a code to a user.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct SendClientEmailCode {
    #[schema(format = "email", max_length = 254, example = "ada@example.org")]
    email: String,
    /// The ID of this sign-in. Choose a random UUID, or pass the `uuid` of an earlier response to resend that code. If
    /// you leave the field out, Postern generates a UUID. You must leave it out if `deliver` is `false`.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: Option<String>,
    /// The language of the email, as a language tag or an `Accept-Language` value. Emails exist in English (`en`), German
    /// (`de`) and French (`fr`), and any other language gets English. The response says which one was used.
    #[schema(example = "en")]
    language: Option<String>,
    /// The user's IP address. Postern uses it to limit how many emails one IP network can request. If you leave it out,
    /// that limit does not apply.
    #[schema(format = "ip-address", example = "192.0.2.7")]
    #[serde(alias = "client_ip", alias = "clientIP")]
    client_ip: Option<String>,
    /// Whether the user's browser has signed in to your service with this email address before. Emails for such
    /// browsers count towards a separate rate limit.
    #[schema(example = false)]
    #[serde(alias = "known_browser")]
    known_browser: Option<bool>,
    /// Set this to `false` if you want to send the email yourself, in your own design and language. Postern then sends
    /// nothing, and returns the code in the response. Outside the demo, an administrator must first allow this for your
    /// API key.
    #[schema(example = true)]
    deliver: Option<bool>,
}

/// An email code that is waiting to be verified.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientEmailCode {
    /// Identifies the code. Keep this UUID in the user's session, because you need it to verify the code.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    /// The length of the code. It is normally 6 digits, and 8 digits if many wrong codes have been entered for this
    /// email address.
    #[schema(example = 6)]
    digits: u8,
    #[schema(value_type = String, format = DateTime, example = "2026-12-24T18:30:00Z")]
    expires_at: Rfc3339,
    /// The language in which Postern has written the email. It is absent if `deliver` was `false`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "en")]
    language: Option<&'static str>,
    /// The code itself, which is included only if `deliver` was `false`. Postern returns it only once. Send it to the
    /// user by email, and never pass it to their browser.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "482913")]
    code: Option<String>,
}

impl ClientEmailCode {
    fn new(id: SubjectId, pending: &PendingEmailCode) -> Self {
        let expires_at = pending.expires_at.rfc3339();
        Self { uuid: id.to_string(), digits: pending.digits, expires_at, language: None, code: None }
    }
}

/// Email a code to a user
///
/// The code is valid for 5 minutes. Codes that you requested earlier with another `uuid` stay valid.
///
/// To resend a code, repeat the request with the same `uuid`. Postern then emails the same code again and extends its
/// lifetime, to at most 10 minutes in total. Resending does not reset the count of failed attempts. If the code is no
/// longer valid, or would have less than 2 minutes left, Postern sends a new code instead.
///
/// If you repeat the request within 30 seconds of the last email, you get the same response, but Postern sends nothing.
/// Every email that is sent counts towards the rate limits, even if it repeats a code.
///
/// To send the email yourself, pass `"deliver": false` and no `uuid`. The response then has the `code`. Postern shows
/// each code only once, so ask for a new code when the user wants another email. Such a code has no delivery status,
/// and a request to email it gets status 409. It counts towards your API key's limits, but not towards the hourly limit
/// that all keys share, and you can get it while the mail server is down.
///
/// Entering a returned code does not reset the address's count of wrong guesses, because a thief with your API secret
/// could then reset that count at will. A user who often mistypes therefore gets codes of 8 digits.
#[utoipa::path(
    post,
    path = "/email-code",
    operation_id = "sendClientEmailCode",
    request_body(content = SendClientEmailCode, description = "The recipient."),
    responses(
        (status = OK, description = "The email is queued. If `deliver` is false, no email is sent and the response \
            contains the code instead.", body = ClientEmailCode),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput, EmailCodeRequest)>,
    ),
)]
async fn send(
    State(mfa_api): State<MfaApi>,
    authenticated: AuthenticatedKey,
    Json(body): Json<SendClientEmailCode>,
) -> ApiResult<Json<ClientEmailCode>> {
    let is_emailed = body.deliver.unwrap_or(true);
    let id = match &body.uuid {
        Some(_) if !is_emailed => return Err(Problem::invalid("uuid", "left out if deliver is false")),
        Some(text) => uuid("uuid", text)?,
        None => mfa_api.identity.backend.entropy.id(),
    };
    let address = body.email.parse().map_err(|error| {
        authenticated.log(&KIND, Some(&id), "refused", Some(&Refusal::NotAnAddress(error).into()));
        not_an_address(error)
    })?;
    let recipient = Recipient {
        address,
        language: body.language.as_deref().and_then(Language::negotiate).unwrap_or_default(),
        network: client_network(body.client_ip.as_deref())?,
        is_known_browser: body.known_browser.unwrap_or_default(),
    };

    let codes = mfa_api.email_codes(&authenticated);
    if is_emailed {
        let pending = codes.send(&id, &recipient).await?;
        Ok(Json(ClientEmailCode { language: Some(recipient.language.tag()), ..ClientEmailCode::new(id, &pending) }))
    } else {
        let ReturnedCode { id, code, pending } = codes.create(&recipient).await?;
        Ok(Json(ClientEmailCode { code: Some(code.expose().clone()), ..ClientEmailCode::new(id, &pending) }))
    }
}

fn not_an_address(error: AddressError) -> Problem {
    Problem::new(NOT_AN_ADDRESS, format!("email must be valid: {error}"))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
struct CodePath {
    /// The `uuid` that was returned when the code was sent.
    #[param(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
}

/// The response when an email code is correct.
#[derive(Serialize, ToSchema)]
struct ValidEmailCode {
    #[schema(example = "Valid")]
    message: &'static str,
    #[schema(example = 200)]
    status: u16,
    /// The verified address, with its domain in lower-case ASCII. Sign in the user who has this address.
    #[schema(format = "email", example = "ada@example.org")]
    email: String,
}

/// Verify a user's email code
///
/// A code is accepted only once. After 5 failed attempts, the code stops working and the user needs a new code.
#[utoipa::path(
    post,
    path = "/email-code/{uuid}/validate",
    operation_id = "validateClientEmailCode",
    params(CodePath),
    request_body(content = Code, description = "The code from the email."),
    responses(
        (status = OK, description = "The code was correct.", body = ValidEmailCode),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, CodeInput, EmailCodeVerdict)>,
    ),
)]
async fn validate(
    State(mfa_api): State<MfaApi>,
    authenticated: AuthenticatedKey,
    Path(path): Path<CodePath>,
    Json(body): Json<Code>,
) -> ApiResult<Json<ValidEmailCode>> {
    let id = path.uuid.parse().map_err(|_| MfaApiRefusal::UnknownCode)?;
    let address = mfa_api.email_codes(&authenticated).validate(&id, &body.parse(&authenticated, &KIND, &id)?).await?;

    let Valid { message, status } = VALID;
    Ok(Json(ValidEmailCode { message, status, email: address.to_punycode() }))
}

/// The status of an email.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientEmailDelivery {
    /// The delivery status, which starts as `queued`. It becomes `sent` if the mail server accepts the email,
    /// `rejected` if the mail server refuses it permanently, or `expired` if the code expires before the email could be
    /// sent. Even an email that is `sent` can still bounce later.
    #[schema(value_type = String, pattern = "^(queued|sent|rejected|expired)$", example = "rejected")]
    delivery: DeliveryStatus,
    /// The SMTP reply code (RFC 5321 §4.2), if the mail server refused the last attempt.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = 550)]
    smtp_status: Option<u16>,
}

/// Get the delivery status of an email code
///
/// Returns the status of the last email for this `uuid`. The status is kept for 24 hours.
#[utoipa::path(
    get,
    path = "/email-code/{uuid}",
    operation_id = "getClientEmailDelivery",
    params(CodePath),
    responses(
        (status = OK, description = "The delivery status of the email.", body = ClientEmailDelivery),
        ErrorResponses<(MfaApiRoute, EmailDeliveryQuery)>,
    ),
)]
async fn delivery(
    State(mfa_api): State<MfaApi>,
    authenticated: AuthenticatedKey,
    Path(path): Path<CodePath>,
) -> ApiResult<Json<ClientEmailDelivery>> {
    let id = path.uuid.parse().map_err(|_| MfaApiRefusal::UnknownEmail)?;
    let ServiceDelivery { status, smtp_status, .. } = mfa_api.email_codes(&authenticated).delivery(&id).await?;
    Ok(Json(ClientEmailDelivery { delivery: status, smtp_status }))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct OutboxParams {
    /// The recipient.
    #[param(format = "email", max_length = 254, example = "ada@example.org")]
    email: String,
}

/// The emails that the demo has kept for one recipient, instead of sending them.
#[derive(Serialize, ToSchema)]
struct ClientOutbox {
    /// The emails in the outbox, newest first.
    #[schema(max_items = 100)]
    emails: Vec<ClientOutboxEmail>,
}

/// An email that the demo has kept instead of sending it.
#[derive(Serialize, ToSchema)]
struct ClientOutboxEmail {
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    #[schema(example = "482913")]
    code: String,
}

/// Read the demo's email codes
///
/// A demo keeps emails in an outbox instead of sending them. Your tests can use this route to read the codes that your
/// API key has requested for an email address, which must match exactly. New codes appear immediately, and the list
/// expires 10 minutes after the last code. If Postern is not running as a demo, the status is 404.
#[utoipa::path(
    get,
    path = "/outbox",
    operation_id = "listClientOutbox",
    params(OutboxParams),
    responses(
        (status = OK, description = "The emails in the demo's outbox for this address.", body = ClientOutbox),
        ErrorResponses<(MfaApiRoute, BoundedInput, OutboxQuery)>,
    ),
)]
async fn outbox(
    authenticated: AuthenticatedKey,
    query: Result<Query<OutboxParams>, QueryRejection>,
) -> ApiResult<Json<ClientOutbox>> {
    let Query(OutboxParams { email }) = query.map_err(|_| Problem::invalid("email", "in the query exactly once"))?;
    // A `+` that the caller did not percent-encode, as in `ada+test@example.org`, arrives as a space.
    let address = email.replace(' ', "+").parse().map_err(not_an_address)?;

    let entries =
        authenticated.outbox(&address).await?.ok_or_else(|| Problem::new(NOT_FOUND, "Only a demo has an outbox."))?;
    let emails =
        entries.iter().map(|it| ClientOutboxEmail { uuid: it.uuid.to_string(), code: it.code.expose().clone() });
    Ok(Json(ClientOutbox { emails: emails.collect() }))
}
