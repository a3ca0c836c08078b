//! URL paths that are used only inside this crate.

postern_web::pages! {
    /// The results page, which follows the last step of the walkthrough.
    RESULTS = "/try/results";
}

// The "next step" button posts to these form actions to start a TOTP or HOTP enrolment.
pub const BEGIN_TOTP: &str = "/forms/totp/begin";
pub const BEGIN_HOTP: &str = "/forms/hotp/begin";
