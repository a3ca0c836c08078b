//! URL paths that are used only inside this crate.

postern_web::pages! {
    /// The help page for users who receive no code or have lost a device.
    HELP = "/sign-in/help";
    ADD_TOKEN = "/account/add/token";
    /// The page that starts account recovery, with a link or a temporary access code from an admin.
    RECOVER = "/recover";
    SESSION_ENDED = "/session-ended";
}
