//! The paths of the pages that no other crate links to.

postern_web::pages! {
    /// Target of the set-up link, and the first step towards the first administrator.
    SETUP = "/setup";
}
