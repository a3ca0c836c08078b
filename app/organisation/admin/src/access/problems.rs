//! The problem types for authorisation.

use postern_web::api::problem_kinds;

problem_kinds! {
    KEY_NOT_CONFIRMED: FORBIDDEN "key-not-confirmed" "Console passkey required"
        "The account has a role, but no console passkey.";
}
