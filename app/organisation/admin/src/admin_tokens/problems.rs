//! The problem types for admin tokens.

use postern_web::api::problem_kinds;

problem_kinds! {
    NO_ADMIN_TOKEN: NOT_FOUND "no-admin-token" "Admin token not found" "The caller has no admin token with this id.";
    TOO_MANY_ADMIN_TOKENS: CONFLICT "too-many-admin-tokens" "Too many admin tokens"
        "The account already has 10 admin tokens.";
}
