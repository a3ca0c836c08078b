//! The problem types of signing in with a passkey, and the sets of them that routes respond with.

use postern_web::api::problem_kind::{ACCOUNT_DISABLED, SUSPENDED};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    SIGNED_IN: CONFLICT "signed-in" "Already signed in" "This session is signed in to an account.";
}

refusal_sets! {
    /// Routes restricted to anonymous sessions.
    VisitorOnly: SIGNED_IN;
    PasskeySignIn: SUSPENDED, ACCOUNT_DISABLED;
}
