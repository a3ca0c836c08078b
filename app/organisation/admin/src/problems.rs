//! The problem types that several areas share, and the sets of them that routes respond with.

use postern_web::api::problem_kind::{BAD_SETTING, BUSY, HOST, STORE_UNAVAILABLE, THROTTLED, TOO_MANY_REFUSALS};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    WRONG_ADMIN_CREDENTIALS: UNAUTHORIZED "not-admitted" "Wrong credentials" "The operator's name or password is missing or wrong.";
    INVALID_TOKEN: UNAUTHORIZED "invalid-token" "Invalid admin token"
        "The bearer token is missing, wrong, expired or revoked, or its creator no longer has a role.";
    FORBIDDEN: FORBIDDEN "forbidden" "Permission denied"
        "The token's scopes or its creator's role do not allow this, or not for this account.";
    NOT_WITH_TOKEN: FORBIDDEN "not-with-token" "Not allowed with a token"
        "A token can't grant a role, confirm a console passkey, or enable, link or unlink an account that has a role.";
    OWN_ACCOUNT: FORBIDDEN "own-account" "Own account"
        "A role can't be used to change one's own factors or address, or to extend or unlink one's own account.";
    NO_ACCOUNT: NOT_FOUND "no-account" "Account not found" "No account has this id, user name or address.";
    AMBIGUOUS_ACCOUNT: CONFLICT "ambiguous-account" "Several accounts match"
        "Several accounts have or had this address. Use an id or a user name.";
    FORMER_ADDRESS: NOT_FOUND "former-address" "Former address"
        "No account has this address now. A former address works only to show, disable or delete an account.";
    TARGET_DISABLED: CONFLICT "account-disabled" "Account disabled" "The account to change is disabled. Enable it first.";
    ADDRESS_RESERVED: CONFLICT "address-reserved" "Email address reserved"
        "The address is reserved for the account that had it. Release it first.";
    ADDRESS_NOT_RESERVED: CONFLICT "address-not-reserved" "Email address not reserved"
        "The address is free, or is the current address of an account.";
    NAME_FROM_DIRECTORY: CONFLICT "name-from-directory" "Name from the directory" "The directory sets the account's name.";
    CHANGED_SINCE_PREVIEW: CONFLICT "changed-since-preview" "Changed since the preview"
        "The change would no longer do what its preview has shown.";
}

refusal_sets! {
    /// Routes for operators. They respond even if the store is unavailable.
    AdminRoute: HOST, WRONG_ADMIN_CREDENTIALS, THROTTLED, BUSY;
    /// A route of the admin API that takes a bearer token.
    TokenRoute: BAD_SETTING, HOST, STORE_UNAVAILABLE, INVALID_TOKEN, FORBIDDEN, TOO_MANY_REFUSALS;
    /// The route names an account.
    NamedAccount: NO_ACCOUNT, AMBIGUOUS_ACCOUNT;
    /// The route names an account that it changes.
    TargetAccount: NO_ACCOUNT, AMBIGUOUS_ACCOUNT, FORMER_ADDRESS;
}
