//! The paths of the pages that no other crate links to.

postern_web::pages! {
    QUORUM_REQUEST = "/quorum/ask";
    /// Asks the custodians of a group to approve a new set of shares.
    REDEAL = "/quorum/redeal";
}
