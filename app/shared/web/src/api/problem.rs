//! The error responses of the JSON API, which are problem documents (`application/problem+json`, RFC 9457). Clients can
//! rely on the member `type`, which never changes. The member `message` repeats `detail` for older clients.
#![warn(clippy::wildcard_enum_match_arm)]

use std::fmt::Display;

use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use postern_core::engine::{InternalError, UseCaseError};
use postern_core::model::{PasskeyError, Refusal, RequestField, SendLimit, Timestamp};
use serde::Serialize;
use utoipa::ToSchema;

use super::internal_error::{InternalErrorKind, InternalErrorReport};
use super::problem_kind::{self as kind, Kind};
use super::schemas::FactorKind;

/// The length up to which a problem repeats the name of a member or parameter.
const MAX_NAME_BYTES: usize = 64;

/// An error response of the JSON API (RFC 9457 §3).
#[derive(Debug)]
pub struct Problem {
    kind: &'static Kind,
    /// The status of the response. It defaults to `kind.status`.
    status: StatusCode,
    /// Explains to a developer what went wrong with this request, in English (RFC 9457 §3.1.4).
    pub detail: String,
    retry_after: Option<u64>,
    retry_at: Option<RetryAt>,
    /// The factor kinds that can be verified for a step-up.
    factors: Vec<String>,
}

/// An error (RFC 9457). `type` is stable and machine-readable; `detail` is human-readable.
#[derive(Serialize, ToSchema)]
#[schema(as = Problem)]
pub struct Body<'a> {
    /// Identifies the problem type.
    #[serde(rename = "type")]
    #[schema(format = "uri", pattern = "^urn:postern:[a-z-]+$", example = "urn:postern:not-enrolled")]
    type_: String,
    /// A short, human-readable summary of the problem type.
    #[schema(example = "Factor not found")]
    title: &'a str,
    /// The HTTP status.
    #[schema(minimum = 400, maximum = 599, example = 404)]
    status: u16,
    /// What went wrong with this request. The text never repeats a value from the request.
    #[schema(example = "The factor does not exist or belongs to someone else.")]
    detail: &'a str,
    /// The same text as `detail`, for older clients.
    #[schema(example = "The factor does not exist or belongs to someone else.")]
    message: &'a str,
    /// The same text as `detail`, for older clients.
    #[schema(example = "The factor does not exist or belongs to someone else.")]
    error: &'a str,
    /// Only present if `type` is `urn:postern:step-up`: the kinds of factor that you can verify before you repeat the
    /// request.
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    #[schema(required = false, value_type = Vec<FactorKind>, example = json!(["totp"]))]
    factors: &'a [String],
}

/// Conversion to a [`Problem`], which lets handlers use `?`.
pub trait ToProblem {
    /// Converts the error into the problem document that the client receives. The document must not reveal the cause of
    /// an internal error.
    fn to_problem(&self) -> Problem;
}

impl<E: ToProblem> From<E> for Problem {
    fn from(error: E) -> Self {
        error.to_problem()
    }
}

impl ToProblem for &'static Kind {
    /// Uses the problem type's generic description as `detail`.
    fn to_problem(&self) -> Problem {
        Problem::new(self, self.meaning)
    }
}

impl<R: ToProblem> ToProblem for UseCaseError<R> {
    fn to_problem(&self) -> Problem {
        match self {
            Self::Refused(refusal) => refusal.to_problem(),
            Self::InternalError(error) => error.to_problem(),
        }
    }
}

impl ToProblem for InternalError {
    /// Converts the error, and also logs it with a correlation ID.
    fn to_problem(&self) -> Problem {
        let InternalErrorReport { kind, reference } = InternalErrorReport::log(self);
        match kind {
            InternalErrorKind::Unavailable => Problem::unavailable(),
            InternalErrorKind::ShareExceeded => {
                Problem::new(kind::BUSY, "Too many of your requests are being processed at the same time.")
                    .retry_after(InternalErrorKind::RETRY_AFTER)
            }
            InternalErrorKind::Overloaded => {
                let detail = "The service is busy. Nothing was saved or counted. Try again in a few seconds.";
                Problem::new(kind::OVERLOADED, detail).retry_after(InternalErrorKind::RETRY_AFTER)
            }
            InternalErrorKind::Internal => Problem::internal_error(kind.status(), &reference),
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct RetryAt(Timestamp);

/// If the response is a problem with a [`Problem::retry_at`] time, adds a `Retry-After` header with the seconds until
/// that time (at least 1). The server's outermost middleware calls this for every response, so that handlers need no
/// clock.
pub fn set_retry_after(response: &mut Response, now: Timestamp) {
    if let Some(RetryAt(at)) = response.extensions_mut().remove() {
        response.headers_mut().insert(header::RETRY_AFTER, now.secs_until(at).max(1).into());
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let Self { kind, status, detail, retry_after, retry_at, factors } = self;
        let body = Body {
            type_: kind.urn(),
            title: kind.title,
            status: status.as_u16(),
            detail: &detail,
            message: &detail,
            error: &detail,
            factors: &factors,
        };

        let mut response = (status, axum::Json(body)).into_response();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        if let Some(secs) = retry_after {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(secs));
        }

        if let Some(at) = retry_at {
            response.extensions_mut().insert(at);
        }
        response
    }
}

impl Problem {
    /// Creates a problem with the status and title of `kind`.
    pub fn new(kind: &'static Kind, detail: impl Into<String>) -> Self {
        Self {
            kind,
            status: kind.status,
            detail: detail.into(),
            retry_after: None,
            retry_at: None,
            factors: Vec::new(),
        }
    }

    /// Creates a problem whose detail is the message of `error`, with a capital letter and a full stop added.
    pub fn from_error(kind: &'static Kind, error: &impl Display) -> Self {
        let mut detail = format!("{error}.");
        if let Some(first) = detail.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        Self::new(kind, detail)
    }

    /// Sets the `Retry-After` header, in seconds (RFC 9110 §10.2.3).
    #[must_use]
    pub fn retry_after(self, secs: u64) -> Self {
        Self { retry_after: Some(secs), ..self }
    }

    /// Sets the earliest retry time, which [`set_retry_after`] converts to `Retry-After`.
    #[must_use]
    pub fn retry_at(self, at: Timestamp) -> Self {
        Self { retry_at: Some(RetryAt(at)), ..self }
    }

    /// Changes the problem's type and status, and keeps its detail.
    #[must_use]
    pub fn with_kind(self, kind: &'static Kind) -> Self {
        Self { kind, status: kind.status, ..self }
    }

    /// Returns the problem type without its `urn:postern:` prefix.
    pub const fn code(&self) -> &'static str {
        self.kind.code
    }

    /// Returns the HTTP status of the response. It can differ from the default status of the problem type.
    pub const fn status(&self) -> StatusCode {
        self.status
    }

    /// Returns the 401 for a missing or ended session, which says how to start one.
    pub fn no_session() -> Self {
        let detail = "There is no session, or it has ended. To start one, send GET /api/v1/session without a cookie.";
        Self::new(kind::NO_SESSION, detail)
    }

    /// Returns the problem for a body that is not valid JSON, or has a member that is missing, repeated or of the wrong
    /// type. The detail names the member and its position, but never its value, which may be a code.
    pub fn malformed(path_error: &serde_path_to_error::Error<serde_json::Error>) -> Self {
        let error = path_error.inner();
        if error.classify() != serde_json::error::Category::Data {
            return Self::invalid_json(error);
        }

        let path = path_error.path().to_string();
        // serde's message may quote secret values, so extract only the field name.
        let message = error.to_string();

        let (member, fault) = match message.split_once(" field `").map(|(kind, rest)| (kind, rest.split('`').next())) {
            Some(("missing", Some(member))) => (member, "is missing"),
            Some(("duplicate", Some(member))) => (member, "is repeated"),
            Some(("unknown", Some(member))) => (member, "is unknown"),
            _ => (path.as_str(), "is of the wrong type"),
        };

        let fault = format!("{fault} (line {}, column {})", error.line(), error.column());
        if member == "." {
            return Self::new(kind::MALFORMED, format!("The body {fault}."));
        }
        Self::about("member", member, &fault)
    }

    /// Returns the 400 whose detail reads "The `part` `name` `fault`.", as in "The member ttl is unknown."
    ///
    /// The caller may have chosen `name`, so it is left out if it is long, is not plain text, or looks like a code or a
    /// key that was sent without a name.
    pub fn about(part: &str, name: &str, fault: &str) -> Self {
        let is_plain = name.chars().all(|c| c.is_alphanumeric() || "_-.[]".contains(c));
        let looks_secret = name.contains(char::is_numeric)
            && (!name.contains(char::is_lowercase) || name.split('.').any(|part| part.len() >= 32));
        let detail = if (1..=MAX_NAME_BYTES).contains(&name.len()) && is_plain && !looks_secret {
            format!("The {part} {name} {fault}.")
        } else {
            format!("A {part} with an unusual name {fault}.")
        };
        Self::new(kind::MALFORMED, detail)
    }

    /// Returns the 400 for a body that must be a JSON object, and is something else.
    pub fn not_an_object() -> Self {
        Self::new(kind::MALFORMED, "The body is not a JSON object.")
    }

    /// Returns the problem for a member or header with an unacceptable value. Its detail reads "`name` must be
    /// `expected`.", as in "digits must be 6 or 8."
    pub fn invalid(name: &str, expected: impl Display) -> Self {
        Self::new(kind::BAD_SETTING, format!("{name} must be {expected}."))
    }

    pub(crate) fn invalid_json(error: &serde_json::Error) -> Self {
        let detail = format!("The body is not valid JSON (line {}, column {}).", error.line(), error.column());
        Self::new(kind::MALFORMED, detail)
    }

    /// Returns the 400 for a body that is not UTF-8 (RFC 8259 §8.1).
    pub fn invalid_utf8() -> Self {
        Self::new(kind::MALFORMED, "The body is not UTF-8.")
    }

    /// Returns the standard problem for an HTTP status, such as 404 or 413. It is used for requests that are rejected
    /// before a handler can process them.
    pub fn from_status(status: StatusCode) -> Self {
        let (kind, detail) = match status {
            StatusCode::NOT_FOUND => (kind::NOT_FOUND, kind::NOT_FOUND.meaning),
            StatusCode::METHOD_NOT_ALLOWED => {
                (kind::METHOD, "This path does not support the method. See the Allow header.")
            }
            StatusCode::PAYLOAD_TOO_LARGE => (kind::TOO_LARGE, kind::TOO_LARGE.meaning),
            StatusCode::UNSUPPORTED_MEDIA_TYPE => (kind::MEDIA_TYPE, "Send application/json."),
            StatusCode::FORBIDDEN => (kind::ORIGIN, "Requests from pages of another origin are not allowed."),
            StatusCode::REQUEST_TIMEOUT => (kind::BODY_TIMEOUT, kind::BODY_TIMEOUT.meaning),
            StatusCode::URI_TOO_LONG => (kind::URL_TOO_LONG, "Path and query are longer than 8,000 bytes."),
            StatusCode::SERVICE_UNAVAILABLE => return Self::unavailable(),
            _ => (kind::MALFORMED, "The request could not be read."),
        };
        Self { status, ..Self::new(kind, detail) }
    }

    /// Returns the problem for an unexpected `Host` header.
    pub fn wrong_host(origin: &str) -> Self {
        Self::new(kind::HOST, format!("The address of this portal is {origin}."))
    }

    /// Returns the problem for an internal error. `reference` is the correlation ID under which the cause was logged.
    pub fn internal_error(status: StatusCode, reference: &str) -> Self {
        let detail = format!("An internal error occurred. Its reference is {reference}.");
        Self { status, ..Self::new(kind::FAULT, detail) }
    }

    fn unavailable() -> Self {
        let detail = "Service temporarily unavailable. The last change may have been saved.";
        Self::new(kind::STORE_UNAVAILABLE, detail).retry_after(InternalErrorKind::RETRY_AFTER)
    }
}

impl ToProblem for Refusal {
    fn to_problem(&self) -> Problem {
        let new = |kind, detail: &str| Problem::new(kind, detail);
        let wait = |kind, until: &Timestamp, detail| new(kind, detail).retry_at(*until);
        let invalid_key = |kind, reason: &PasskeyError| {
            let kind = if *reason == PasskeyError::Malformed { kind::MALFORMED } else { kind };
            Problem::new(kind, format!("The response of the passkey was refused: {reason}."))
        };

        match self {
            Self::NoSession => Problem::no_session(),
            Self::Missing => kind::MISSING.into(),
            Self::NotACode => new(kind::NOT_A_CODE, "A code has 6 or 8 digits."),
            Self::NotAnAddress(error) => new(kind::NOT_AN_ADDRESS, &error.to_string()),
            Self::BadSetting(field) => Problem::invalid(field.name(), expected_value(*field)),
            // The routes that use a browser session do not return this problem. They answer a wrong code with 200 and
            // `status: false`.
            Self::Wrong { .. } | Self::Replayed { .. } => kind::WRONG.into(),
            Self::Throttled { until } => wait(kind::THROTTLED, until, "Too many failed attempts in a row."),
            Self::Blocked => new(
                kind::BLOCKED,
                "This factor is locked after too many failed attempts. Verify another factor, use a recovery code, \
                 or ask the help desk to unlock it.",
            ),
            Self::CodeVoid { resend_at } => {
                let detail = "This code can no longer be used after too many failed attempts. Request a new one.";
                wait(kind::CODE_VOID, resend_at, detail)
            }
            Self::NoPendingCode => new(kind::NO_CODE, "This session has no pending code. Request one first."),
            Self::NotEnrolled => kind::NOT_ENROLLED.into(),
            Self::AlreadyEnrolled => new(kind::ALREADY_ENROLLED, "A confirmed factor already exists. Remove it first."),
            Self::BadRegistration(reason) => invalid_key(kind::INVALID_REGISTRATION, reason),
            Self::BadAssertion(reason) => invalid_key(kind::INVALID_ASSERTION, reason),
            Self::Cloned { .. } => {
                new(kind::KEY_CLONED, "The passkey's signature counter did not increase. It may have been cloned.")
            }
            // The text mentions only passkeys. App passwords have a limit too, but no JSON route creates them.
            Self::TooManyCredentials => new(kind::TOO_MANY_KEYS, "Too many passkeys. Remove one to register another."),
            Self::TooManyChallenges { until } => wait(
                kind::TOO_MANY_CHALLENGES,
                until,
                "Too many passkey challenges were requested or signed. Try again later.",
            ),
            Self::TooManyChanges { until } => {
                wait(kind::TOO_MANY_REQUESTS, until, "The action was repeated too often.")
            }
            Self::TooManySessions { until } => {
                wait(kind::TOO_MANY_SESSIONS, until, "Too many sessions were started from this network.")
            }
            Self::SendTooSoon { until } => wait(
                kind::TOO_MANY_SENDS,
                until,
                "An email was sent a moment ago. Wait before you request another one.",
            ),
            Self::TooManySends { until, limit } => wait(kind::TOO_MANY_SENDS, until, describe_limit(*limit)),
            Self::EnrolmentWindowClosed => new(
                kind::SECOND_FACTOR_NEEDED,
                "The time in which this account could add a \
                second factor has ended. Ask the help desk for a recovery link.",
            ),
            Self::ApprovedKeyNeeded => new(
                kind::APPROVED_KEY_NEEDED,
                "This change needs an approved passkey. Ask the help desk to approve a passkey.",
            ),
            Self::Suspended => new(
                kind::SUSPENDED,
                "A factor is suspended because of a security report. Review suspended factors on the Security page.",
            ),
            Self::LastUsableFactor => new(
                kind::SECOND_FACTOR_NEEDED,
                "Removing this factor would lock you out of the account. Add another factor first.",
            ),
            Self::SecondFactorNeeded => {
                new(kind::SECOND_FACTOR_NEEDED, "Every account of this portal needs a second factor. Add one first.")
            }
            Self::AddressOfAccount => new(
                kind::ADDRESS_OF_ACCOUNT,
                "The email address of an account can only be changed on the portal's pages, not through this API.",
            ),
            Self::FixedName => new(kind::FIXED_NAME, "Email factors and recovery codes can't be renamed."),
            Self::AddressTaken => kind::ADDRESS_TAKEN.into(),
            Self::StepUp { with } => Problem {
                factors: with.iter().map(ToString::to_string).collect(),
                ..new(kind::STEP_UP, "This change needs one of these factors, verified within the last 10 minutes.")
            },
            Self::AccountDisabled => kind::ACCOUNT_DISABLED.into(),
            Self::AccountRequired => kind::ACCOUNT_REQUIRED.into(),
            Self::SignUpClosed
            | Self::InvitationExpired
            | Self::AdminOnly
            | Self::NoSignIn
            | Self::LinkExpired
            | Self::LinkUsed
            | Self::AddressReplaced { .. }
            | Self::AddressReserved
            | Self::AddressNotReserved
            | Self::NotConfirmed => kind::NOT_POSSIBLE.into(),
        }
    }
}

/// Describes the valid values of a field that a use case rejects with [`Refusal::BadSetting`].
const fn expected_value(field: RequestField) -> &'static str {
    match field {
        RequestField::Algorithm => "SHA1, SHA256 or SHA512",
        RequestField::Digits => "6 or 8",
        RequestField::Interval | RequestField::Period => "30 to 60 seconds",
        RequestField::InitialCount => "less than 2^63",
        RequestField::ResyncThreshold => "5 to 10",
        RequestField::Issuer | RequestField::Label | RequestField::Account => {
            "1 to 128 characters long, without colons or control characters"
        }
        RequestField::Name | RequestField::BlankName => "1 to 40 characters long, without control characters",
        RequestField::UsedName => "different from the names of the user's other factors",
        RequestField::DisplayName
        | RequestField::Username
        | RequestField::Note
        | RequestField::ShownAddress
        | RequestField::Host
        | RequestField::Lifetime => "one of the values in the API reference",
    }
}

const fn describe_limit(limit: SendLimit) -> &'static str {
    match limit {
        SendLimit::Address => "Too many emails were sent to this address within an hour.",
        SendLimit::Network => "Too many emails were requested from this network within an hour.",
        SendLimit::Site => "Too many emails were requested from this network's IPv6 /48 within an hour.",
        SendLimit::AddressAndNetwork => {
            "Too many emails to this address were requested from this network within an hour."
        }
        SendLimit::AddressAndDevice => {
            "Too many emails to this address were requested from this browser within an hour."
        }
        SendLimit::Portal => "This portal has reached its hourly email rate limit.",
    }
}

#[cfg(test)]
mod tests;
