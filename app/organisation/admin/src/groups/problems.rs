//! The problem types for groups.

use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    NO_GROUP: NOT_FOUND "no-group" "Group not found" "There is no such group.";
    GROUP_NAME_TAKEN: CONFLICT "group-name-taken" "Group name in use" "Another group has this name.";
    GROUP_IN_USE: CONFLICT "group-in-use" "Group in use" "An application admits the group.";
    GROUP_IN_FILE: CONFLICT "group-in-file" "Group named in a file" "A configuration file names the group.";
    TOO_MANY_GROUPS: CONFLICT "too-many-groups" "Too many groups" "There are already 5,000 groups.";
    GROUP_FROM_DIRECTORY: CONFLICT "group-from-directory" "Group from the directory"
        "The directory gives the account this group.";
    TOO_MANY_MEMBERSHIPS: CONFLICT "too-many-memberships" "Too many memberships"
        "An account can be in up to 32 groups.";
}

refusal_sets! {
    GroupCreation: GROUP_NAME_TAKEN, TOO_MANY_GROUPS;
    GroupUpdate: NO_GROUP, GROUP_NAME_TAKEN, GROUP_IN_FILE;
    GroupDeletion: NO_GROUP, GROUP_IN_USE, GROUP_IN_FILE;
    MembershipUpdate: NO_GROUP, GROUP_FROM_DIRECTORY, TOO_MANY_MEMBERSHIPS;
}
