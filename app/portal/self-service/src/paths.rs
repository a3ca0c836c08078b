//! The paths of the pages that no other crate links to.

postern_web::pages! {
    /// Target of the link in an invitation.
    INVITATION = "/invitation";
    RENAME_FACTOR = "/account/rename";
    END_SESSIONS = "/account/sessions";
    RELEASE_ADDRESS = "/account/release-address";
    DELETE_ACCOUNT = "/account/delete";
    /// Confirms a hardware token that an admin has assigned.
    CONFIRM_TOKEN = "/account/hardware-token";
    /// Target of the "This wasn't me" link in notifications.
    REPORT_CHANGE = "/not-me";
}
