//! The paths that no other crate links to.

postern_web::pages! {
    /// The end of a visitor's walkthrough.
    RESULTS = "/try/results";
}

// The forms with which the button to the next step begins an enrolment.
pub const BEGIN_TOTP: &str = "/forms/totp/begin";
pub const BEGIN_HOTP: &str = "/forms/hotp/begin";
