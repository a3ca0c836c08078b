//! URL paths that are used only inside this crate.

use postern_core::model::{DrillId, QuorumId};
use postern_web::ui::path::Page;

postern_web::pages! {
    SPLIT = "/quorum/split";
    /// The page on which a custodian pastes a request's link. With `?id=`, it redirects to that request, which lets the
    /// sign-in page send the custodian back to the request afterwards.
    APPROVE = "/quorum/approve";
    /// The form for requesting new shares to replace the current ones.
    REDEAL = "/quorum/redeal";
}

/// Returns the path of a quorum session's page, which the requester and the custodians both use.
pub(crate) fn session(id: QuorumId) -> String {
    format!("{}/{id}", Page::QUORUM)
}

/// Returns the path of the form that removes a share from the page of a finished replacement.
pub(crate) fn remove_new_share(id: QuorumId) -> String {
    format!("{}/remove", session(id))
}

/// Returns the path of the form that deletes a drill.
pub(crate) fn delete_drill(id: DrillId) -> String {
    format!("{}/drills/{id}/delete", Page::QUORUM)
}
