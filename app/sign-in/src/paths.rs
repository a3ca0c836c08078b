//! The paths of the pages that no other crate links to.

postern_web::pages! {
    /// What to do if a code does not arrive or a device is lost.
    HELP = "/sign-in/help";
    ADD_TOKEN = "/account/add/token";
    /// Redeems a recovery link or its access code.
    RECOVER = "/recover";
    SESSION_ENDED = "/session-ended";
}
