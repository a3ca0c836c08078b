//! The problem types for hardware tokens.

use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    NO_HARDWARE_TOKEN: NOT_FOUND "no-hardware-token" "Hardware token not found"
        "No hardware token has this serial number.";
    HARDWARE_TOKEN_ASSIGNED: CONFLICT "hardware-token-assigned" "Hardware token assigned"
        "Somebody has the hardware token.";
    NOT_THE_ASSIGNEE: CONFLICT "not-the-assignee" "Not the assignee" "The account does not have the hardware token.";
    TOO_MANY_HARDWARE_TOKENS: CONFLICT "too-many-hardware-tokens" "Too many hardware tokens"
        "The account already has 5 hardware tokens.";
}

refusal_sets! {
    TokenLookup: NO_HARDWARE_TOKEN;
    TokenAssignment: NO_HARDWARE_TOKEN, TOO_MANY_HARDWARE_TOKENS;
}
