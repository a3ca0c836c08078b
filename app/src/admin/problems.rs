//! The problem types of the admin API, and the sets of them that routes respond with.

use crate::api::problem_kind::{
    BAD_SETTING, BODY_TIMEOUT, BUSY, HOST, MALFORMED, OVERLOADED, STORE_UNAVAILABLE, THROTTLED, TOO_LARGE,
    TOO_MANY_REFUSALS, URL_TOO_LONG,
};
use crate::api::{problem_kinds, refusal_sets};

problem_kinds! {
    WRONG_ADMIN_CREDENTIALS: UNAUTHORIZED "not-admitted" "Wrong credentials" "The operator's name or password is missing or wrong.";
    INVALID_TOKEN: UNAUTHORIZED "invalid-token" "Invalid admin token"
        "The bearer token is missing, wrong, expired or revoked, or its creator no longer has a role.";
    FORBIDDEN: FORBIDDEN "forbidden" "Permission denied"
        "The token's scopes or its creator's role do not allow this, or not for this account.";
    NO_ADMIN_OBJECT: NOT_FOUND "no-such-object" "Not found" "There is no such account, invitation, group, application, hardware token or directory.";
    ADMIN_CONFLICT: CONFLICT "conflict" "Conflict"
        "The change conflicts with the current state: a name or an address is taken, several accounts match, a group is in use, or it would remove the last administrator.";
}

refusal_sets! {
    /// Routes for operators. They respond even if the store is unavailable.
    AdminRoute: MALFORMED, BODY_TIMEOUT, TOO_LARGE, URL_TOO_LONG, HOST, WRONG_ADMIN_CREDENTIALS, THROTTLED, BUSY, OVERLOADED;
    /// A route of the admin API that takes a bearer token.
    TokenRoute: MALFORMED, BAD_SETTING, BODY_TIMEOUT, TOO_LARGE, URL_TOO_LONG, HOST, STORE_UNAVAILABLE, INVALID_TOKEN, FORBIDDEN, TOO_MANY_REFUSALS;
    /// The route names an account, an invitation, a hardware token, an application or a group.
    AdminObject: NO_ADMIN_OBJECT, ADMIN_CONFLICT;
    /// The route reads a file on the work queue.
    FileImport: OVERLOADED;
}
