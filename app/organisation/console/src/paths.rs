//! The URL paths of console pages. Only pages that no other crate links to are defined here.

use postern_web::ui::prelude::Page;

postern_web::pages! {
    HARDWARE_TOKENS = "/admin/hardware-tokens";
    APPLICATIONS = "/admin/applications";
    APPLICATION = "/admin/applications/application";
    AUDIT = "/admin/audit";
    PEOPLE = "/admin/people";
    PERSON = "/admin/people/person";
    PERSON_CONFIRM = "/admin/people/person/confirm";
    PERSON_RECOVERY = "/admin/people/person/recovery-link";
    PERSON_DETAILS = "/admin/people/person/edit";
    PERSON_GROUPS = "/admin/people/person/groups";
    PERSON_END_DATE = "/admin/people/person/end-date";
    PERSON_ROLE = "/admin/people/person/role";
    PERSON_KEY = "/admin/people/person/approve-key";
    INVITE = "/admin/people/invite";
    IMPORT = "/admin/people/import";
    IMPORT_PROGRESS = "/admin/people/import/progress";
    /// Confirms an action on several people.
    BULK_ACTION = "/admin/people/change";
    BULK_RESULT = "/admin/people/changed";
    RELEASE_ADDRESS = "/admin/people/release";
    GROUPS = "/admin/groups";
    GROUP = "/admin/groups/group";
    NEW_GROUP = "/admin/groups/new";
    EDIT_GROUP = "/admin/groups/edit";
    ADD_MEMBERS = "/admin/groups/add-people";
    DELETE_GROUP = "/admin/groups/delete";
    NEW_APPLICATION = "/admin/applications/new";
    NEW_RECIPE_APPLICATION = "/admin/applications/new/recipe";
    NEW_PROXY_APPLICATION = "/admin/applications/new/reverse-proxy";
    NEW_OPENID_APPLICATION = "/admin/applications/new/openid-connect";
    NEW_RADIUS_APPLICATION = "/admin/applications/new/radius";
    NEW_SHARED_ACCOUNT = "/admin/applications/new/shared-account";
    APPLICATION_ICON = "/admin/applications/icon";
    APPLICATION_SETTINGS = "/admin/applications/settings";
    CHECK_ACCESS = "/admin/applications/check";
    DELETE_APPLICATION = "/admin/applications/delete";
    PATH_RULE = "/admin/applications/rule";
    /// Shows whom a change to the access rules of an application affects.
    REVIEW_ACCESS = "/admin/applications/review";
    ASSIGN_TOKEN = "/admin/hardware-tokens/assign";
    IMPORT_TOKENS = "/admin/hardware-tokens/import";
    IMPORT_TOKENS_PROGRESS = "/admin/hardware-tokens/import/progress";
    NEW_TOKEN = "/admin/hardware-tokens/new";
    TAKE_BACK_TOKEN = "/admin/hardware-tokens/take-back";
    DELETE_TOKEN = "/admin/hardware-tokens/delete";
    API_KEYS = "/admin/api-keys";
    HAND_OVER_API_KEY = "/admin/api-keys/hand-over";
    API_KEY_EMAIL_CODES = "/admin/api-keys/email-codes";
    SETTINGS = "/admin/settings";
    GUIDES = "/admin/guides";
    NEW_ADMIN_TOKEN = "/admin/tokens/new";
    REVOKE_ADMIN_TOKEN = "/admin/tokens/revoke";
    DIRECTORY = "/admin/directory";
    LINK_ENTRY = "/admin/directory/link";
}

/// The path of the form that replaces an application's secret. The tabs that show its button use this constant rather
/// than the form's type, because the form's response is built from those tabs and importing it would be circular.
pub const REPLACE_SECRET: &str = "/forms/admin/applications/replace-secret";

/// Maps each console page to the guide that it links to. A guide is given as its path in `docs/`, with an optional
/// anchor.
pub(crate) const GUIDE_OF_PAGE: &[(Page, &str)] = &[
    (PEOPLE, "administer/people"),
    (PERSON, "administer/help-desk"),
    (PERSON_RECOVERY, "administer/help-desk#issue-a-recovery-link"),
    (PERSON_DETAILS, "administer/people#change-an-email-address"),
    (PERSON_END_DATE, "administer/people#set-an-end-date"),
    (PERSON_ROLE, "administer/roles#grant-a-role"),
    (INVITE, "administer/people#invite-people"),
    (IMPORT, "administer/people#import-people-from-a-file"),
    (GROUPS, "administer/people#groups"),
    (APPLICATIONS, "administer/applications"),
    (APPLICATION, "administer/access"),
    (NEW_PROXY_APPLICATION, "administer/forward-auth"),
    (NEW_OPENID_APPLICATION, "administer/openid-connect"),
    (NEW_RADIUS_APPLICATION, "administer/radius"),
    (NEW_SHARED_ACCOUNT, "administer/applications#shared-accounts"),
    (PATH_RULE, "administer/access#add-a-path-rule"),
    (APPLICATION_ICON, "administer/applications"),
    (AUDIT, "administer/audit-log"),
    (DIRECTORY, "administer/directory"),
    (HARDWARE_TOKENS, "administer/people#hand-out-hardware-tokens"),
    (API_KEYS, "use/mfa-api#suspend-or-resume-a-key"),
    (API_KEY_EMAIL_CODES, "use/mfa-api#allow-email-codes"),
    (SETTINGS, "operate/install#change-a-setting"),
    (Page::ADMIN_TOKENS, "reference/command-line#admin-api"),
];
