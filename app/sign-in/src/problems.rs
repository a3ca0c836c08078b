//! The problem types of passkeys, and the sets of them that routes respond with.

use postern_web::api::problem_kind::{ACCOUNT_DISABLED, NOT_ENROLLED, SUSPENDED};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    VAULT_LINKED: CONFLICT "vault-linked" "Passkey already linked" "The passkey opens a vault that `replaces` does not name.";
    SIGNED_IN: CONFLICT "signed-in" "Already signed in" "This session is signed in to an account.";
}

refusal_sets! {
    VaultLink: NOT_ENROLLED, VAULT_LINKED;
    /// Routes restricted to anonymous sessions.
    VisitorOnly: SIGNED_IN;
    PasskeySignIn: SUSPENDED, ACCOUNT_DISABLED;
}
