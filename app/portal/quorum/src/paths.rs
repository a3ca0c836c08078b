//! URL paths that are used only inside this crate.

use postern_core::model::QuorumId;
use postern_web::ui::path::Page;

postern_web::pages! {
    SPLIT = "/quorum/split";
    /// The field for a request's link. With `?id=`, it leads to that request, so that a sign-in can return there.
    APPROVE = "/quorum/approve";
    /// The form for requesting new shares to replace the current ones.
    REDEAL = "/quorum/redeal";
}

/// Returns the path of a quorum session's page, which the requester and the custodians both use.
pub(crate) fn session(id: QuorumId) -> String {
    format!("{}/{id}", Page::QUORUM)
}
