//! Email code endpoints of the MFA API.

use std::net::IpAddr;

use postern_core::model::{EmailAddress, Language, Network};
use postern_web::api::prelude::*;
use postern_web::api::problem_kind::NOT_AN_ADDRESS;

use super::shared::{Code, VALID, Valid};
use crate::email_codes::Recipient;
use crate::error::MfaApiRefusal;
use crate::problems::{EmailCodeRequest, EmailCodeVerdict, MfaApiRoute};
use crate::records::Caller;
use crate::service::MfaApi;

const TAG: Tag = Tag {
    name: "Email codes for services",
    description: "Sign-in codes for the users of a service. Outside the demo, an administrator must allow them for the key.",
    group: TagGroup::MfaApi,
    position: 65,
};

pub fn routes() -> ApiRouter<MfaApi> {
    ApiRouter::tagged(TAG, routes!(send).merge(routes!(validate)))
}

/// The user who asks for a code.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct SendClientEmailCode {
    #[schema(format = "email", max_length = 254, example = "ada@example.org")]
    email: String,
    /// A language tag, or the user's `Accept-Language` header. The email is in English unless a language matches.
    #[schema(example = "en")]
    language: Option<String>,
    /// The user's IP address. Without it, the rate limits for networks do not apply.
    #[schema(format = "ip-address", example = "192.0.2.7")]
    client_ip: Option<String>,
    /// Whether this browser has signed in to the service with this address before. It then has its own rate limit.
    #[schema(example = false)]
    known_browser: Option<bool>,
}

/// A pending email code.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct ClientEmailCode {
    /// Keep it in the user's session.
    #[schema(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
    /// 6, or 8 after many wrong codes for the address.
    #[schema(example = 6)]
    digits: u8,
    #[schema(format = DateTime, example = "2026-12-24T18:30:00Z")]
    expires_at: String,
}

/// Email a code to a user
///
/// The code is valid for 5 minutes. Earlier codes stay valid.
#[utoipa::path(
    post,
    path = "/email-code",
    operation_id = "sendClientEmailCode",
    security(("apiKey" = [], "apiSecret" = [])),
    request_body(content = SendClientEmailCode, description = "The recipient."),
    responses(
        (status = OK, description = "The email is queued.", body = ClientEmailCode),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, BoundedInput, EmailCodeRequest)>,
    ),
)]
async fn send(
    State(mfa_api): State<MfaApi>,
    caller: Caller,
    Json(body): Json<SendClientEmailCode>,
) -> ApiResult<Json<ClientEmailCode>> {
    let client_ip = body.client_ip.as_deref().map(str::parse::<IpAddr>).transpose();
    let recipient = Recipient {
        address: parse_address(&body.email)?,
        language: body.language.as_deref().and_then(Language::negotiate).unwrap_or_default(),
        network: client_ip.map_err(|_| Problem::invalid("clientIp", "an IP address"))?.map(Network::from),
        is_known_browser: body.known_browser.unwrap_or_default(),
    };

    let (id, pending) = mfa_api.send_email_code(&caller, &recipient).await?;
    Ok(Json(ClientEmailCode { uuid: id.to_string(), digits: pending.digits, expires_at: pending.expires_at.rfc3339() }))
}

fn parse_address(text: &str) -> ApiResult<EmailAddress> {
    text.parse().map_err(|error| Problem::new(NOT_AN_ADDRESS, format!("email must be valid: {error}")))
}

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
struct CodePath {
    /// The code's uuid.
    #[param(format = "uuid", example = "0f8b6c1e-5d0a-4b7e-9f3c-2a6d8e4b1c70")]
    uuid: String,
}

/// A correct email code.
#[derive(Serialize, ToSchema)]
struct ValidEmailCode {
    #[schema(example = "Valid")]
    message: &'static str,
    #[schema(example = 200)]
    status: u16,
    /// The address that was emailed, with its domain in lower-case ASCII. Sign in this address.
    #[schema(format = "email", example = "ada@example.org")]
    email: String,
}

/// Verify a user's email code
///
/// A code is accepted once, and is void after 5 failures.
#[utoipa::path(
    post,
    path = "/email-code/{uuid}/validate",
    operation_id = "validateClientEmailCode",
    security(("apiKey" = [], "apiSecret" = [])),
    params(CodePath),
    request_body(content = Code, description = "The code from the email."),
    responses(
        (status = OK, description = "The code was correct.", body = ValidEmailCode),
        ErrorResponses<(MfaApiRoute, StateChange, JsonBody, CodeInput, EmailCodeVerdict)>,
    ),
)]
async fn validate(
    caller: Caller,
    Path(path): Path<CodePath>,
    Json(body): Json<Code>,
) -> ApiResult<Json<ValidEmailCode>> {
    let id = path.uuid.parse().map_err(|_| MfaApiRefusal::UnknownCode)?;
    let address = caller.validate_email_code(&id, &body.code.parse()?).await?;

    let Valid { message, status } = VALID;
    Ok(Json(ValidEmailCode { message, status, email: address.to_punycode() }))
}
