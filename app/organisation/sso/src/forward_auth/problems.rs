//! The problem types of forward auth, and the sets of them that routes respond with.

use postern_web::api::problem_kind::{STORE_UNAVAILABLE, TOO_MANY_REFUSALS};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    SIGN_IN_NEEDED: UNAUTHORIZED "sign-in-needed" "Sign-in needed"
        "The application needs a session of this portal, or one that has verified another factor. Sign in with a browser.";
    APP_PASSWORD: UNAUTHORIZED "app-password" "App password refused"
        "The app password is wrong, has expired or was removed, or is not for the host of the request.";
    GATE_CLOSED: FORBIDDEN "gate-closed" "Not allowed"
        "No rule of forward auth allows the request, or not with this app password. Or the proxy's report of it can't be read, or its sender is not a trusted proxy.";
}

refusal_sets! {
    /// Routes for reverse proxies, which accept any `Host`.
    ForwardAuthRoute: STORE_UNAVAILABLE, SIGN_IN_NEEDED, APP_PASSWORD, GATE_CLOSED;
    /// Routes that rate limit wrong app passwords.
    AppPasswordRateLimit: TOO_MANY_REFUSALS;
}
