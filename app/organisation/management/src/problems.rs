//! The errors (problem types) that only an organisation has, and named sets of those that each route can return.

#[allow(clippy::wildcard_imports, reason = "the sets name most of the types")]
use postern_admin::problems::*;
use postern_web::api::problem_kind::{
    ADDRESS_TAKEN, ALREADY_ENROLLED, BAD_SETTING, HOST, STORE_UNAVAILABLE, TOO_MANY_REFUSALS,
};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    KEY_NOT_CONFIRMED: FORBIDDEN "key-not-confirmed" "Console passkey required"
        "The account has a role, but none of its passkeys has been confirmed for opening the admin console.";
    INVALID_TOKEN: UNAUTHORIZED "invalid-token" "Invalid admin token"
        "The bearer token is missing, wrong, expired or revoked, or its creator no longer has a role.";
    NO_ADMIN_TOKEN: NOT_FOUND "no-admin-token" "Admin token not found" "The caller has no admin token with this id.";
    TOO_MANY_ADMIN_TOKENS: CONFLICT "too-many-admin-tokens" "Too many admin tokens"
        "The account already has 10 admin tokens.";
    NO_APPLICATION: NOT_FOUND "no-application" "Application not found" "No application has this id or name.";
    APPLICATION_READ_ONLY: CONFLICT "application-read-only" "Read-only application"
        "The application is defined in a configuration file, so it can only be changed in that file.";
    APPLICATION_NAME_TAKEN: CONFLICT "application-name-taken" "Application name in use"
        "Another application has this name.";
    TOO_MANY_APPLICATIONS: CONFLICT "too-many-applications" "Too many applications"
        "There are already 1,000 applications.";
    HTTPS_REQUIRED: CONFLICT "https-required" "HTTPS required"
        "Postern can protect an application behind a reverse proxy only if its own `public_origin` uses HTTPS.";
    NO_SECRET: CONFLICT "no-secret" "Application has no secret"
        "The application has no secret, because it is a public OpenID Connect client or is behind a reverse proxy.";
    PREVIOUS_SECRET_EXISTS: CONFLICT "previous-secret-exists" "Previous secret exists"
        "An application has at most two secrets. Remove the previous one first.";
    NO_PREVIOUS_SECRET: NOT_FOUND "no-previous-secret" "Previous secret not found"
        "The application has only its current secret, so there is no previous secret to remove.";
    APPLICATION_CHANGED: CONFLICT "application-changed" "Application has changed"
        "The application has changed since you read its settings. Read them again, and then repeat your change.";
    AUDIT_LOG_MODIFIED: CONFLICT "audit-log-modified" "Audit log modified"
        "The audit log failed its integrity check, so events may have been changed or removed.";
    NO_DIRECTORY: NOT_FOUND "no-directory" "No directory"
        "No LDAP directory is configured, because `ldap.url` is not set.";
    DIRECTORY_BUSY: CONFLICT "directory-busy" "Directory run in progress"
        "Postern is already synchronising with the directory. Try again when that run has finished.";
    NOT_LINKED: CONFLICT "not-linked" "Account not linked"
        "The account is not linked to an entry in the LDAP directory.";
    TOO_MANY_TEST_EMAILS: TOO_MANY_REQUESTS "too-many-test-emails" "Too many test emails"
        "The caller has sent 10 test emails within 10 minutes." retryable;
    TEST_EMAIL_FAILED: CONFLICT "test-email-failed" "Test email failed"
        "The mail server did not accept the test email.";
    NEVER_SIGNED_IN: CONFLICT "never-signed-in" "Never signed in"
        "This person has never signed in, so they can't be sent a reminder. Resend their invitation instead.";
    NO_REMINDER_NEEDED: CONFLICT "no-reminder-needed" "No reminder needed"
        "The person already has the factor that the reminder would ask for.";
    NO_GROUP: NOT_FOUND "no-group" "Group not found" "There is no such group.";
    GROUP_IN_USE: CONFLICT "group-in-use" "Group in use"
        "An application still uses this group to decide who may sign in. Remove the group from the application first.";
    GROUP_IN_FILE: CONFLICT "group-in-file" "Group named in a file"
        "A configuration file refers to this group by its name. Remove the group from that file first.";
    GROUP_FROM_DIRECTORY: CONFLICT "group-from-directory" "Group from the directory"
        "The account's membership of this group comes from the LDAP directory. Change the membership there.";
    NO_HARDWARE_TOKEN: NOT_FOUND "no-hardware-token" "Hardware token not found"
        "No hardware token has this serial number.";
    HARDWARE_TOKEN_ASSIGNED: CONFLICT "hardware-token-assigned" "Hardware token assigned"
        "The hardware token is already assigned to somebody.";
    NOT_THE_ASSIGNEE: CONFLICT "not-the-assignee" "Not the assignee"
        "The hardware token is not assigned to this account.";
    TOO_MANY_HARDWARE_TOKENS: CONFLICT "too-many-hardware-tokens" "Too many hardware tokens"
        "The account already has 5 hardware tokens, or as many factors of this token's kind as it can use.";
}

refusal_sets! {
    /// The errors that any admin API route with a bearer token can return.
    TokenRoute: BAD_SETTING, HOST, STORE_UNAVAILABLE, INVALID_TOKEN, FORBIDDEN, TOO_MANY_REFUSALS;
    /// The errors of a route that looks up an account.
    NamedAccount: NO_ACCOUNT, AMBIGUOUS_ACCOUNT;
    /// The errors of a route that looks up an account in order to change it.
    TargetAccount: NO_ACCOUNT, AMBIGUOUS_ACCOUNT, FORMER_ADDRESS;

    AccountUpdate: NOT_WITH_TOKEN, OWN_ACCOUNT, LAST_ADMINISTRATOR, TARGET_DISABLED, ADDRESS_TAKEN, ADDRESS_RESERVED,
        ALREADY_ENROLLED, NAME_FROM_DIRECTORY, DISABLED_BY_DIRECTORY, STILL_IN_DIRECTORY, TOO_MANY_EMAILS,
        TOO_MANY_UNLOCKS, END_DATE_PASSED;
    AddressRelease: ADDRESS_NOT_RESERVED, OWN_ACCOUNT;

    ApplicationLookup: NO_APPLICATION;
    StoredApplication: NO_APPLICATION, APPLICATION_READ_ONLY;
    ApplicationCreation: APPLICATION_NAME_TAKEN, TOO_MANY_APPLICATIONS, HTTPS_REQUIRED;
    ApplicationUpdate: APPLICATION_NAME_TAKEN;
    SecretCreation: NO_SECRET, PREVIOUS_SECRET_EXISTS;
    SecretRemoval: NO_SECRET, NO_PREVIOUS_SECRET;

    DirectoryLookup: NO_DIRECTORY;
    RunStart: NO_DIRECTORY, DIRECTORY_BUSY, NOT_WITH_TOKEN;
    LinkRemoval: NOT_LINKED, NOT_WITH_TOKEN, OWN_ACCOUNT;

    GroupCreation: GROUP_NAME_TAKEN, TOO_MANY_GROUPS;
    GroupUpdate: NO_GROUP, GROUP_NAME_TAKEN, GROUP_IN_FILE;
    GroupDeletion: NO_GROUP, GROUP_IN_USE, GROUP_IN_FILE;
    MembershipUpdate: NO_GROUP, GROUP_FROM_DIRECTORY, TOO_MANY_MEMBERSHIPS;

    TokenLookup: NO_HARDWARE_TOKEN;
    TokenAssignment: NO_HARDWARE_TOKEN, TOO_MANY_HARDWARE_TOKENS;

    InvitationSending: ADMINISTRATORS_INVITATION, ADDRESS_TAKEN, ADDRESS_RESERVED, USER_NAME_TAKEN, TARGET_DISABLED,
        OUTSIDE_ADDRESS, NAME_FROM_DIRECTORY, TOO_MANY_GROUPS, TOO_MANY_MEMBERSHIPS, TOO_MANY_EMAILS;
    InvitationRevocation: NO_INVITATION, ADMINISTRATORS_INVITATION, TARGET_DISABLED;
}
