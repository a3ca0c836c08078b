//! The problem types for API keys.

use postern_web::api::problem_kinds;

problem_kinds! {
    UNKNOWN_API_KEY: NOT_FOUND "unknown-api-key" "Unknown API key" "No activated API key matches.";
    API_KEY_ENDED: CONFLICT "api-key-ended" "API key ended" "The API key was disabled or replaced.";
    API_KEY_ROTATING: CONFLICT "api-key-rotating" "API key in rotation"
        "An API key cannot be handed over during a rotation.";
    UNSUITABLE_OWNER: CONFLICT "unsuitable-owner" "Unsuitable owner"
        "The account is not active, has not verified its address, owns the API key already, or has too many API keys.";
}
