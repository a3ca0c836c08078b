//! The problem types for authorisation.

use postern_web::api::problem_kinds;

problem_kinds! {
    KEY_NOT_CONFIRMED: FORBIDDEN "key-not-confirmed" "Key not confirmed"
        "None of the operator's keys is confirmed for their role.";
}
