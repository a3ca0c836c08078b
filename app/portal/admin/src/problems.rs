//! The problem types of the admin API.

use postern_web::api::problem_kind::{BUSY, HOST, THROTTLED};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    WRONG_ADMIN_CREDENTIALS: UNAUTHORIZED "not-admitted" "Wrong credentials"
        "The operator's name or password is missing or wrong.";
    FORBIDDEN: FORBIDDEN "forbidden" "Permission denied"
        "The admin token may not do this, or may not do it to this account. Check the token's scopes and the role of \
         the person who created the token.";
    NOT_WITH_TOKEN: FORBIDDEN "not-with-token" "Not allowed with a token"
        "An admin token cannot grant a role. If an account has a role, the only change that a token can make to that \
         account is to disable it.";
    OWN_ACCOUNT: FORBIDDEN "own-account" "Own account"
        "You can't use your role to change your own factors or email address, to extend your own access, or to unlink \
         your own account from the directory. Ask another administrator.";
    NO_ACCOUNT: NOT_FOUND "no-account" "Account not found" "No account has this id, user name or address.";
    AMBIGUOUS_ACCOUNT: CONFLICT "ambiguous-account" "Several accounts match"
        "Several accounts have or had this address. Use an id or a user name.";
    FORMER_ADDRESS: NOT_FOUND "former-address" "Former address"
        "An account used to have this address, but no longer does. You can identify an account by a former address \
         only when you view, disable or delete the account.";
    TARGET_DISABLED: CONFLICT "account-disabled" "Account disabled"
        "The account to change is disabled. Enable it first.";
    ADDRESS_RESERVED: CONFLICT "address-reserved" "Email address reserved"
        "The address is reserved for the account that used to have it. Release the address first.";
    ADDRESS_NOT_RESERVED: CONFLICT "address-not-reserved" "Email address not reserved"
        "There is no reservation to release. The address is either free already, or is the current address of an \
         account.";
    NAME_FROM_DIRECTORY: CONFLICT "name-from-directory" "Name from the directory"
        "The account's name comes from the LDAP directory. Change the name there.";
    CHANGED_SINCE_PREVIEW: CONFLICT "changed-since-preview" "Changed since the preview"
        "Something has changed since the preview, so the result would differ from what you saw. Preview the change \
         again.";

    // Accounts
    LAST_ADMINISTRATOR: CONFLICT "last-administrator" "Last administrator"
        "The change would leave the portal without an administrator.";
    DISABLED_BY_DIRECTORY: CONFLICT "disabled-by-directory" "Disabled by the directory"
        "The account can't be enabled while its entry in the directory is disabled or missing.";
    END_DATE_PASSED: CONFLICT "end-date-passed" "End date passed"
        "The account's end date has passed. Move or remove the end date before you enable the account.";
    STILL_IN_DIRECTORY: CONFLICT "still-in-directory" "Still in the directory"
        "The account can't be deleted while its entry in the directory is enabled.";
    TOO_MANY_UNLOCKS: TOO_MANY_REQUESTS "too-many-unlocks" "Too many unlocks"
        "Unlocking an account more than three times within 24 hours needs the scope `accounts:manage`." retryable;

    // MFA API keys
    UNKNOWN_API_KEY: NOT_FOUND "unknown-api-key" "Unknown API key"
        "No activated API key matches the one that you named.";
    API_KEY_ENDED: CONFLICT "api-key-ended" "API key ended" "The API key was disabled or replaced.";
    API_KEY_ROTATING: CONFLICT "api-key-rotating" "API key in rotation"
        "The API key is being rotated. Finish the rotation before you hand the key over to a new owner.";
    UNSUITABLE_OWNER: CONFLICT "unsuitable-owner" "Unsuitable owner"
        "This account can't become the owner of the API key. The account is not active, has not verified its address, \
         owns the API key already, or has too many API keys.";

    // Email
    TOO_MANY_EMAILS: TOO_MANY_REQUESTS "too-many-emails" "Too many emails"
        "Too many invitations and reminders were sent to this address. Try again later." retryable;

    // Groups
    GROUP_NAME_TAKEN: CONFLICT "group-name-taken" "Group name in use" "Another group has this name.";
    TOO_MANY_GROUPS: CONFLICT "too-many-groups" "Too many groups" "There are already 5,000 groups.";
    TOO_MANY_MEMBERSHIPS: CONFLICT "too-many-memberships" "Too many memberships"
        "An account can be in up to 32 groups.";

    // Invitations
    NO_INVITATION: NOT_FOUND "no-invitation" "Invitation not found"
        "This email address was not invited, or its invitation was already accepted or revoked.";
    ADMINISTRATORS_INVITATION: FORBIDDEN "administrators-invitation" "Administrator's invitation"
        "Changing or revoking this invitation needs the scope `accounts:manage`.";
    OUTSIDE_ADDRESS: FORBIDDEN "outside-address" "Address outside the organisation"
        "Inviting an address that is not at one of the organisation's domains needs the scope `accounts:manage`.";
    USER_NAME_TAKEN: CONFLICT "user-name-taken" "User name in use"
        "Another account has this user name, or used to have it.";
}

refusal_sets! {
    /// Routes for operators. They respond even if the store is unavailable.
    AdminRoute: HOST, WRONG_ADMIN_CREDENTIALS, THROTTLED, BUSY;
}
