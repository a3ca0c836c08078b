//! The problem types for invitations.

use postern_web::api::problem_kind::ADDRESS_TAKEN;
use postern_web::api::{problem_kinds, refusal_sets};

use crate::email::TOO_MANY_EMAILS;
use crate::groups::{TOO_MANY_GROUPS, TOO_MANY_MEMBERSHIPS};
use crate::problems::{ADDRESS_RESERVED, NAME_FROM_DIRECTORY, TARGET_DISABLED};

problem_kinds! {
    NO_INVITATION: NOT_FOUND "no-invitation" "Invitation not found"
        "The address has no invitation, or it was accepted or revoked.";
    ADMINISTRATORS_INVITATION: FORBIDDEN "administrators-invitation" "Administrator's invitation"
        "Changing or revoking this invitation needs `accounts:manage`.";
    OUTSIDE_ADDRESS: FORBIDDEN "outside-address" "Address outside the organisation"
        "Inviting an address that is not at one of the organisation's domains needs `accounts:manage`.";
    USER_NAME_TAKEN: CONFLICT "user-name-taken" "User name in use" "Another account has or had this user name.";
}

refusal_sets! {
    InvitationSending: ADMINISTRATORS_INVITATION, ADDRESS_TAKEN, ADDRESS_RESERVED, USER_NAME_TAKEN, TARGET_DISABLED,
        OUTSIDE_ADDRESS, NAME_FROM_DIRECTORY, TOO_MANY_GROUPS, TOO_MANY_MEMBERSHIPS, TOO_MANY_EMAILS;
    InvitationRevocation: NO_INVITATION, ADMINISTRATORS_INVITATION, TARGET_DISABLED;
}
