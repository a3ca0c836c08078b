//! Problem types, each with a stable code, a status, a title and a meaning. Responses and the OpenAPI document both use
//! them.
//!
//! This module has the types that any feature can respond with. A feature declares its own types with
//! [`problem_kinds!`](crate::problem_kinds), and registers them with
//! [`ApiRouter::problems`](super::ApiRouter::problems).

use http::StatusCode;

/// A problem type (RFC 9457 §3.1.1). Its `type` is `urn:postern:` followed by `code`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    /// A name in kebab case. Clients match on it, so it never changes.
    pub code: &'static str,
    /// The default status of the response (RFC 9457 §3.1.2).
    pub status: StatusCode,
    /// A summary that is the same for every occurrence (RFC 9457 §3.1.3).
    pub title: &'static str,
    /// The description in the OpenAPI document. Responses describe the individual case in `detail`.
    pub meaning: &'static str,
    /// Whether a later retry can succeed. The response then has `Retry-After` (RFC 9110 §10.2.3).
    pub retryable: bool,
}

impl Kind {
    /// Returns the `type` member, such as `urn:postern:malformed`.
    pub fn urn(self) -> String {
        format!("urn:postern:{}", self.code)
    }
}

/// Declares a constant for each problem type, and `ALL` with all of them. Each has the syntax
/// `NAME: STATUS "code" "Title" "meaning";`, with `retryable` before the semicolon if a later retry can succeed.
#[macro_export]
macro_rules! problem_kinds {
    ($($name:ident: $status:ident $code:literal $title:literal $meaning:literal $($retryable:ident)?;)*) => {
        $(#[doc = $meaning]
        pub const $name: &$crate::api::problem_kind::Kind = &$crate::api::problem_kind::Kind {
            code: $code,
            status: $crate::api::prelude::StatusCode::$status,
            title: $title,
            meaning: $meaning,
            retryable: $crate::problem_kinds!(@ $($retryable)?),
        };)*

        /// The problem types of this module, for the OpenAPI document.
        pub const ALL: &[$crate::api::problem_kind::Kind] = &[$(*$name),*];
    };
    (@) => { false };
    (@ retryable) => { true };
}

problem_kinds! {
    MALFORMED: BAD_REQUEST "malformed" "Malformed request"
        "The request can't be read. The body is not a JSON object, a member or parameter is unknown, missing, \
         repeated or of the wrong type, or the path is not valid text.";
    MISSING: BAD_REQUEST "missing" "Missing value" "A required field of the request is empty.";
    NOT_A_CODE: BAD_REQUEST "not-a-code" "Invalid code format"
        "The code must have 6 or 8 digits. White space, dashes and invisible characters are ignored. This request does \
         not count as a failed attempt.";
    NOT_AN_ADDRESS: BAD_REQUEST "not-an-address" "Invalid email address" "The email address is not valid.";
    BAD_SETTING: BAD_REQUEST "bad-setting" "Invalid value"
        "A member or header has an invalid value, or a required header is missing. `detail` says what is expected.";

    NO_SESSION: UNAUTHORIZED "no-session" "Session ended"
        "The session cookie is missing or unknown, or its session has ended.";
    WRONG: UNAUTHORIZED "wrong" "Verification failed"
        "The code or credential that you sent is wrong, or was already used.";
    INVALID_ASSERTION: UNAUTHORIZED "key-refused" "Invalid assertion"
        "The assertion of the passkey is not valid (WebAuthn Level 3, 7.2). `detail` gives the reason.";
    KEY_CLONED: UNAUTHORIZED "key-cloned" "Possible cloned passkey"
        "The passkey's signature counter did not increase, so the passkey may have been cloned (WebAuthn Level 3, \
         7.2).";

    ORIGIN: FORBIDDEN "origin" "Cross-origin request" "The request was sent by a page of another origin.";
    STEP_UP: FORBIDDEN "step-up" "Recent verification required"
        "The change needs a strong enough factor that was verified within the last 10 minutes. Verify one of the \
         factors that `factors` lists, then repeat the request.";
    SECOND_FACTOR_NEEDED: FORBIDDEN "second-factor-needed" "Second factor required"
        "The account needs a usable second factor. Either it has none, or this change would remove the last one.";
    APPROVED_KEY_NEEDED: FORBIDDEN "approved-key-needed" "Passkey required"
        "The change needs a passkey. The account has no usable passkey, or its passkey is still waiting for approval.";
    SUSPENDED: FORBIDDEN "suspended" "Factor suspended"
        "This factor, or the factor that the request would replace, is suspended because somebody reported suspicious \
         activity on the account with \"This wasn't me\".";

    ACCOUNT_DISABLED: FORBIDDEN "account-disabled" "Account disabled" "An administrator has disabled the account.";
    ACCOUNT_REQUIRED: FORBIDDEN "account-required" "Account required"
        "On this portal, this feature is only for people who are signed in. Send the session cookie of an account.";

    BLOCKED: FORBIDDEN "blocked" "Factor locked"
        "The factor is locked after 50 failed attempts in a row. Verify another factor, use a recovery code, or ask \
         the help desk to unlock it.";

    NOT_FOUND: NOT_FOUND "not-found" "Not found" "There is no resource at this path.";
    NO_CODE: NOT_FOUND "no-code" "No pending code"
        "No such code was requested, or the code has expired, was already used or was cancelled.";
    NOT_ENROLLED: NOT_FOUND "not-enrolled" "Factor not found" "The factor does not exist or belongs to someone else.";
    METHOD: METHOD_NOT_ALLOWED "method" "Method not allowed"
        "This path does not support the method. `Allow` lists those that it supports.";

    ALREADY_ENROLLED: CONFLICT "already-enrolled" "Factor already exists"
        "A confirmed factor of this kind already exists. Remove it first.";
    TOO_MANY_KEYS: CONFLICT "too-many-keys" "Too many passkeys" "You already have 20 passkeys, which is the limit.";
    ADDRESS_OF_ACCOUNT: CONFLICT "address-of-account" "Account email address"
        "This session is signed in to an account. The email address of an account can only be changed on the portal's \
         pages, not through this API.";
    FIXED_NAME: CONFLICT "fixed-name" "Name can't be changed"
        "This factor can't be renamed. An email factor is always named after its address.";
    ADDRESS_TAKEN: CONFLICT "address-taken" "Email address in use" "Another account uses this email address.";
    NOT_POSSIBLE: CONFLICT "not-possible" "Not supported by the API"
        "This can only be done on the pages of the portal.";

    BODY_TIMEOUT: REQUEST_TIMEOUT "too-slow" "Request timeout" "The body did not arrive within 30 seconds.";
    URL_TOO_LONG: URI_TOO_LONG "address-too-long" "URI too long" "Path and query together are longer than 8,000 bytes.";
    TOO_LARGE: PAYLOAD_TOO_LARGE "too-large" "Content too large" "The body is larger than this route allows.";
    MEDIA_TYPE: UNSUPPORTED_MEDIA_TYPE "media-type" "Unsupported media type"
        "The body must be `application/json`, or a form where the route supports forms.";
    HOST: MISDIRECTED_REQUEST "host" "Wrong host" "The Host header does not match the public origin of this portal.";
    INVALID_REGISTRATION: UNPROCESSABLE_ENTITY "key-refused" "Invalid registration"
        "The registration of the passkey is not valid (WebAuthn Level 3, 7.1). `detail` gives the reason.";

    THROTTLED: TOO_MANY_REQUESTS "throttled" "Too many failed attempts"
        "There were at least 5 failed attempts in a row, so this attempt was not checked. Wait, and then try \
         again." retryable;
    CODE_VOID: TOO_MANY_REQUESTS "code-void" "Too many failed attempts"
        "The email code was cancelled after 5 failed attempts. Wait for the time in `Retry-After`, and then request a \
         new code." retryable;
    TOO_MANY_SENDS: TOO_MANY_REQUESTS "too-many-sends" "Too many emails"
        "Emails are limited to one every 30 seconds. Each address and each network also has an hourly limit." retryable;
    TOO_MANY_REFUSALS: TOO_MANY_REQUESTS "too-many-refusals" "Too many failed requests"
        "Too many requests with this key or from this network failed within 10 minutes. Valid credentials are still \
         accepted." retryable;
    TOO_MANY_CHALLENGES: TOO_MANY_REQUESTS "too-many-challenges" "Too many challenges"
        "This session or user has requested too many challenges, or this passkey has signed too many \
         challenges." retryable;
    TOO_MANY_SESSIONS: TOO_MANY_REQUESTS "too-many-sessions" "Too many sessions"
        "This network has reached its limit of 120 new sessions a minute." retryable;
    TOO_MANY_REQUESTS: TOO_MANY_REQUESTS "too-many-requests" "Too many requests"
        "Too many requests of this kind were sent from this network or for this session." retryable;

    BUSY: TOO_MANY_REQUESTS "busy" "Too many parallel requests"
        "Too many expensive requests are being processed at the same time, in total or for this caller." retryable;

    FAULT: INTERNAL_SERVER_ERROR "fault" "Internal server error"
        "An internal error occurred. `detail` has a reference that is also in the portal's log.";
    OVERLOADED: SERVICE_UNAVAILABLE "overloaded" "Service overloaded"
        "The server is too busy. This request changed nothing, and does not count as an attempt. Try again in a few \
         seconds." retryable;
    STORE_UNAVAILABLE: SERVICE_UNAVAILABLE "store-away" "Service temporarily unavailable"
        "The database does not answer, or a record can't be read. Changes that were not confirmed may or may not have \
         been saved." retryable;
}
