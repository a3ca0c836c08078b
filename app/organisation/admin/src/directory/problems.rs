//! The problem types for the directory.

use postern_web::api::{problem_kinds, refusal_sets};

use crate::problems::{NOT_WITH_TOKEN, OWN_ACCOUNT};

problem_kinds! {
    NO_DIRECTORY: NOT_FOUND "no-directory" "No directory" "`ldap.url` is not set.";
    DIRECTORY_BUSY: CONFLICT "directory-busy" "Directory run in progress" "Another directory run is in progress.";
    NOT_LINKED: CONFLICT "not-linked" "Account not linked" "The account does not follow the directory.";
}

refusal_sets! {
    DirectoryLookup: NO_DIRECTORY;
    RunStart: NO_DIRECTORY, DIRECTORY_BUSY, NOT_WITH_TOKEN;
    LinkRemoval: NOT_LINKED, NOT_WITH_TOKEN, OWN_ACCOUNT;
}
