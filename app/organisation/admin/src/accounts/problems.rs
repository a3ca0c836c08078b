//! The problem types for changes to accounts.

use postern_web::api::problem_kind::{ADDRESS_TAKEN, ALREADY_ENROLLED};
use postern_web::api::{problem_kinds, refusal_sets};

use crate::email::TOO_MANY_EMAILS;
use crate::problems::{
    ADDRESS_NOT_RESERVED, ADDRESS_RESERVED, NAME_FROM_DIRECTORY, NOT_WITH_TOKEN, OWN_ACCOUNT, TARGET_DISABLED,
};

problem_kinds! {
    LAST_ADMINISTRATOR: CONFLICT "last-administrator" "Last administrator"
        "The change would leave the portal without an administrator.";
    DISABLED_BY_DIRECTORY: CONFLICT "disabled-by-directory" "Disabled by the directory"
        "The account can't be enabled while its entry in the directory is disabled or missing.";
    END_DATE_PASSED: CONFLICT "end-date-passed" "End date passed"
        "The account can't be enabled until its end date is moved or removed.";
    STILL_IN_DIRECTORY: CONFLICT "still-in-directory" "Still in the directory"
        "The account can't be deleted while its entry in the directory is enabled.";
    TOO_MANY_UNLOCKS: TOO_MANY_REQUESTS "too-many-unlocks" "Too many unlocks"
        "Unlocking an account more than three times within 24 hours needs `accounts:manage`." retryable;
}

refusal_sets! {
    AccountUpdate: NOT_WITH_TOKEN, OWN_ACCOUNT, LAST_ADMINISTRATOR, TARGET_DISABLED, ADDRESS_TAKEN, ADDRESS_RESERVED,
        ALREADY_ENROLLED, NAME_FROM_DIRECTORY, DISABLED_BY_DIRECTORY, STILL_IN_DIRECTORY, TOO_MANY_EMAILS,
        TOO_MANY_UNLOCKS, END_DATE_PASSED;
    AddressRelease: ADDRESS_NOT_RESERVED, OWN_ACCOUNT;
}
