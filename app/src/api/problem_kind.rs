//! The problem types that the API responds with: stable type, status, title and meaning. Responses and the OpenAPI
//! document both use them.

use http::StatusCode;

/// A problem type (RFC 9457 §3.1.1). Its `type` is `urn:postern:` followed by `code`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    pub code: &'static str,
    pub status: StatusCode,
    pub title: &'static str,
    /// The description in the OpenAPI document. Responses describe the individual case in `detail`.
    pub meaning: &'static str,
    /// Whether a later retry can succeed. The response then has `Retry-After` (RFC 9110 §10.2.3).
    pub retryable: bool,
}

impl Kind {
    pub fn urn(self) -> String {
        format!("urn:postern:{}", self.code)
    }
}

/// `NAME: STATUS "code" "Title" "meaning";`, with `retryable` before the semicolon if a later retry can succeed.
macro_rules! kinds {
    ($($name:ident: $status:ident $code:literal $title:literal $meaning:literal $($retryable:ident)?;)*) => {
        $(pub const $name: &Kind = &Kind {
            code: $code,
            status: StatusCode::$status,
            title: $title,
            meaning: $meaning,
            retryable: kinds!(@ $($retryable)?),
        };)*

        pub const ALL: &[Kind] = &[$(*$name),*];
    };
    (@) => { false };
    (@ retryable) => { true };
}

kinds! {
    MALFORMED: BAD_REQUEST "malformed" "Malformed request"
        "The request can't be read. The body is not a JSON object, a member is missing, repeated or of the wrong type, or the path is not valid text.";
    MISSING: BAD_REQUEST "missing" "Missing value" "A required member is empty.";
    NOT_A_CODE: BAD_REQUEST "not-a-code" "Invalid code format"
        "A code has 6 or 8 digits. White space, dashes and invisible characters are ignored. This does not count as an attempt.";
    NOT_AN_ADDRESS: BAD_REQUEST "not-an-address" "Invalid email address" "The email address is not valid.";
    BAD_SETTING: BAD_REQUEST "bad-setting" "Invalid value"
        "A member or header has an invalid value, or a required header is missing. `detail` says what is expected.";
    NOT_A_SECRET: BAD_REQUEST "not-a-secret" "Invalid TOTP secret"
        "The secret is neither a base32 key nor an `otpauth://totp/` link that can be split. `detail` gives the reason.";
    NOT_A_RECIPIENT: BAD_REQUEST "not-a-recipient" "Invalid age key"
        "A recipient is not an age X25519 public key, or the number of recipients differs from the number of shares.";
    NOT_A_SHARE: BAD_REQUEST "not-a-share" "Invalid share"
        "The share is malformed or damaged, or the encrypted share is not an armored age file. `detail` gives the reason.";

    U2F_REFUSED: BAD_REQUEST "key-refused" "Invalid U2F response" "The response of the U2F key is not valid. `detail` gives the reason.";
    U2F_CLONED: BAD_REQUEST "key-cloned" "Possible cloned key"
        "The signature counter of the U2F key did not increase. The key may have been cloned.";

    NO_SESSION: UNAUTHORIZED "no-session" "Session ended" "The session cookie is missing or unknown, or its session has ended.";
    SIGN_IN_NEEDED: UNAUTHORIZED "sign-in-needed" "Sign-in needed"
        "The application needs a session of this portal, or one that has verified another factor. Sign in with a browser.";
    APP_PASSWORD: UNAUTHORIZED "app-password" "App password refused"
        "The app password is wrong, has expired or was removed, or is not for the host of the request.";
    WRONG_ADMIN_CREDENTIALS: UNAUTHORIZED "not-admitted" "Wrong credentials" "The operator's name or password is missing or wrong.";
    INVALID_TOKEN: UNAUTHORIZED "invalid-token" "Invalid admin token"
        "The bearer token is missing, wrong, expired or revoked, or its creator no longer has a role.";
    WRONG: UNAUTHORIZED "wrong" "Verification failed" "The value is wrong or was already used.";
    NOT_A_CODE_401: UNAUTHORIZED "not-a-code" "Invalid code format"
        "As with status 400, for clients that have chosen status 401 (`PUT /api/v1/mfa/options`).";
    THROTTLED_401: UNAUTHORIZED "throttled" "Too many failed attempts"
        "As with status 429, for clients that have chosen status 401 (`PUT /api/v1/mfa/options`)." retryable;
    INVALID_ASSERTION: UNAUTHORIZED "key-refused" "Invalid assertion"
        "The assertion of the security key is not valid (WebAuthn Level 3, 7.2). `detail` gives the reason.";
    KEY_CLONED: UNAUTHORIZED "key-cloned" "Possible cloned key"
        "The signature counter of the security key did not increase. The key may have been cloned (WebAuthn Level 3, 7.2).";

    NO_CLIENT: UNAUTHORIZED "no-client" "Invalid API credentials"
        "The API key or the API secret is wrong, or the key is not activated, disabled or replaced. The response does not tell which.";
    ALREADY_ACTIVATED: UNAUTHORIZED "already-activated" "API key already activated"
        "The API key is already activated. Its secret can't be shown again. Request another key.";

    GATE_CLOSED: FORBIDDEN "gate-closed" "Not allowed"
        "No rule of the gate allows the request, or not with this app password. Or the proxy's report of it can't be read, or its sender is not a trusted proxy.";
    GATEWAY: FORBIDDEN "gateway" "Gateway required" "API keys can only be requested and activated through a gateway, which sends `x-api-key`.";
    NOT_THE_OWNER: FORBIDDEN "not-the-owner" "Not the owner" "Verify the email address first, or sign in to its account.";
    ORIGIN: FORBIDDEN "origin" "Cross-origin request" "The request was sent by a page of another origin.";
    STEP_UP: FORBIDDEN "step-up" "Recent verification required"
        "This account session has not verified a strong enough factor within the last 10 minutes. Verify one of `factors`, then repeat the request.";
    SECOND_FACTOR_NEEDED: FORBIDDEN "second-factor-needed" "Second factor required"
        "The account needs a usable second factor. It has none, or would have none after the change.";
    APPROVED_KEY_NEEDED: FORBIDDEN "approved-key-needed" "Approved security key required"
        "The change needs an approved security key, and the account has no usable one.";
    SUSPENDED: FORBIDDEN "suspended" "Factor suspended"
        "A \"This wasn't me\" report suspended this factor, or the one that it would replace.";

    ACCOUNT_DISABLED: FORBIDDEN "account-disabled" "Account disabled" "An administrator has disabled the account.";
    ACCOUNT_REQUIRED: FORBIDDEN "account-required" "Account required"
        "This portal offers this only to people who are signed in. Send the session cookie of an account.";
    FORBIDDEN: FORBIDDEN "forbidden" "Permission denied"
        "The token's scopes or its creator's role do not allow this, or not for this account.";

    BLOCKED: FORBIDDEN "blocked" "Factor locked"
        "The factor is locked after 50 failed attempts in a row. Verify another factor, use a recovery code, or ask an operator to unlock it.";

    NOT_FOUND: NOT_FOUND "not-found" "Not found" "There is no resource at this path.";
    NO_CODE: NOT_FOUND "no-code" "No pending code"
        "This session has no pending code. None was requested, or it has expired or was used.";
    NOT_ENROLLED: NOT_FOUND "not-enrolled" "Factor not found" "The factor does not exist or belongs to someone else.";
    NO_API_KEY: NOT_FOUND "no-api-key" "API key not found"
        "This API key was not sent to this email address, or it was not activated within 24 hours.";
    NO_ADMIN_OBJECT: NOT_FOUND "no-such-object" "Not found" "There is no such account, invitation, group, application, hardware token or directory.";
    NO_VAULT: NOT_FOUND "no-vault" "Vault not found" "There is no vault for this user hash, or it is empty.";
    NO_QUORUM_SESSION: NOT_FOUND "no-quorum-session" "Quorum session not found" "There is no quorum session with this id.";
    NO_DRILL: NOT_FOUND "no-drill" "Drill not found" "There is no drill with this id, or nobody used it for 400 days.";
    METHOD: METHOD_NOT_ALLOWED "method" "Method not allowed" "This path does not support the method. `Allow` lists those that it supports.";

    ADMIN_CONFLICT: CONFLICT "conflict" "Conflict"
        "The change conflicts with the current state: a name or an address is taken, several accounts match, a group is in use, or it would remove the last administrator.";
    ALREADY_ENROLLED: CONFLICT "already-enrolled" "Factor already exists" "A confirmed factor of this kind already exists. Remove it first.";
    TOO_MANY_KEYS: CONFLICT "too-many-keys" "Too many security keys" "There are already 20 security keys.";
    ADDRESS_OF_ACCOUNT: CONFLICT "address-of-account" "Account email address"
        "This is an account session. The email address of an account can only be changed on its page.";
    FIXED_NAME: CONFLICT "fixed-name" "Name can't be changed"
        "This factor can't be renamed. An email factor has the name of its address.";
    ADDRESS_TAKEN: CONFLICT "address-taken" "Email address in use" "Another account uses this email address.";
    SIGNED_IN: CONFLICT "signed-in" "Already signed in" "This session is signed in to an account.";
    NOT_POSSIBLE: CONFLICT "not-possible" "Not supported by the API" "This can only be done on the pages of the portal.";

    TOO_MANY_API_KEYS: CONFLICT "too-many-api-keys" "Too many API keys" "This email address already has 50 API keys.";
    ROTATED_ELSEWHERE: CONFLICT "rotated-elsewhere" "Conflicting rotation"
        "One of the API keys is part of another rotation that is not finished, or both keys are the same. `detail` gives the reason.";

    ENTRY_GONE: CONFLICT "entry-gone" "Entry not found" "The entry to replace does not exist.";
    TOO_MANY_ENTRIES: CONFLICT "too-many-entries" "Too many entries" "A vault can have up to 1,000 entries.";

    OTHER_GROUP: CONFLICT "other-group" "Share of another group"
        "The share belongs to another group than the first share of this session.";
    DUPLICATE_SHARE: CONFLICT "share-twice" "Duplicate share" "A share with this number was already submitted.";
    SHARES_REPLACED: CONFLICT "shares-replaced" "Shares were replaced"
        "The custodians of this group have agreed to new shares. The old ones are no longer accepted.";
    TOO_MANY_ENCRYPTED_SHARES: CONFLICT "waiting-full" "Too many encrypted shares"
        "This session or network has too many pending encrypted shares. Plain shares are still accepted.";
    INCOMPLETE: CONFLICT "incomplete" "Not enough shares" "Not enough custodians have approved. `detail` gives the numbers.";
    FORGED: CONFLICT "forged" "Forged share"
        "The submitted share is forged, or the shares don't produce the original secret because some are forged. Submit more shares.";

    QUORUM_SESSION_ENDED: GONE "quorum-over" "Quorum session ended" "The quorum session ended less than a day ago.";

    BODY_TIMEOUT: REQUEST_TIMEOUT "too-slow" "Request timeout" "The body did not arrive within 30 seconds.";
    URL_TOO_LONG: URI_TOO_LONG "address-too-long" "URI too long" "Path and query together are longer than 8,000 bytes.";
    TOO_LARGE: PAYLOAD_TOO_LARGE "too-large" "Content too large" "The body is larger than this route allows.";
    MEDIA_TYPE: UNSUPPORTED_MEDIA_TYPE "media-type" "Unsupported media type"
        "The body must be `application/json`, or a form where the route supports forms.";
    HOST: MISDIRECTED_REQUEST "host" "Wrong host" "The Host header does not match the public origin of this portal.";
    INVALID_REGISTRATION: UNPROCESSABLE_ENTITY "key-refused" "Invalid registration"
        "The registration of the security key is not valid (WebAuthn Level 3, 7.1). `detail` gives the reason.";
    SHARE_PARAMETER_MISMATCH: UNPROCESSABLE_ENTITY "other-numbers" "Share parameter mismatch"
        "The group size or threshold in the request differs from the share's. `detail` gives the share's values.";

    THROTTLED: TOO_MANY_REQUESTS "throttled" "Too many failed attempts"
        "There were at least 5 failed attempts in a row. This one was not checked." retryable;
    CODE_VOID: TOO_MANY_REQUESTS "code-void" "Too many failed attempts"
        "The email code can no longer be used after 5 failed attempts. Request a new one after the wait." retryable;
    TOO_MANY_SENDS: TOO_MANY_REQUESTS "too-many-sends" "Too many emails"
        "Emails are limited to one every 30 seconds, and to a number per hour for each address and network." retryable;
    TOO_MANY_REFUSALS: TOO_MANY_REQUESTS "too-many-refusals" "Too many failed requests"
        "Too many requests with this key or from this network failed within 10 minutes. Valid credentials are still accepted." retryable;
    TOO_MANY_CHALLENGES: TOO_MANY_REQUESTS "too-many-challenges" "Too many challenges"
        "60 challenges were requested within 5 minutes." retryable;
    TOO_MANY_SESSIONS: TOO_MANY_REQUESTS "too-many-sessions" "Too many sessions"
        "120 sessions were started from this network within a minute." retryable;
    TOO_MANY_REQUESTS: TOO_MANY_REQUESTS "too-many-requests" "Too many requests"
        "Too many requests of this kind were sent from this network or for this session." retryable;

    TOO_MANY_VAULTS: TOO_MANY_REQUESTS "too-many-vaults" "Too many new vaults"
        "10 vaults were created from this network within an hour." retryable;
    VAULT_GROWTH: TOO_MANY_REQUESTS "vault-growth" "Vault upload limit reached"
        "16 MiB were added to vaults from this network within a day." retryable;
    TOO_MANY_UNKNOWN: TOO_MANY_REQUESTS "too-many-unknown" "Too many unknown vaults"
        "600 vaults that do not exist were requested from this network within an hour." retryable;
    BUSY: TOO_MANY_REQUESTS "busy" "Too many parallel requests"
        "Too many expensive requests are being processed at the same time, in total or for this caller." retryable;

    FAULT: INTERNAL_SERVER_ERROR "fault" "Internal server error"
        "An internal error occurred. `detail` has a reference that is also in the portal's log.";
    VAULTS_FULL: INSUFFICIENT_STORAGE "vaults-full" "Storage quota exceeded" "The storage for all vaults is full.";
    OVERLOADED: SERVICE_UNAVAILABLE "overloaded" "Service overloaded"
        "Too many requests are waiting. Nothing was changed or counted." retryable;
    STORE_UNAVAILABLE: SERVICE_UNAVAILABLE "store-away" "Service temporarily unavailable"
        "The database does not answer, or a record can't be read. Changes that were not confirmed may or may not have been saved." retryable;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn problem_codes_are_well_formed_and_unique_per_status() {
        for (n, kind) in ALL.iter().enumerate() {
            assert!(kind.code.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{}", kind.code);
            assert!(kind.status.is_client_error() || kind.status.is_server_error(), "{}", kind.code);
            assert!(kind.meaning.ends_with('.') && !kind.title.ends_with('.'), "{}", kind.code);
            let is_duplicate = |other: &&Kind| (other.code, other.status) == (kind.code, kind.status);
            assert_eq!(ALL.iter().position(|other| is_duplicate(&other)), Some(n), "{}", kind.code);
        }
    }
}
