//! The paths of the pages that no other crate links to.

postern_web::pages! {
    /// Asks before a sign-in as the sample company's employee ends a walkthrough or a session.
    SAMPLE_EMPLOYEE = "/sample-company/employee";
    SAMPLE_APPLICATION = "/sample-application";
}
