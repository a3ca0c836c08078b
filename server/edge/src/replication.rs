//! Decides which answers have to wait for the replicas of Redis.
//!
//! An answer must not report a change that a failover could undo. Its handler may have written nothing itself, because
//! it found the change already made, the object already deleted, or the session ended. The edge therefore tracks what
//! each request reads, and holds such an answer back until the replicas have that data too.

use std::sync::LazyLock;

use axum::response::Response;
use http::{Method, StatusCode};
use postern_web::protocols::oidc_path::LOGOUT;
use postern_web::session::ReportsChange;
use postern_web::ui::pages_above_forms;
use postern_web::ui::path::Page;

/// The routes of the pages that report a change although they are loaded with `GET`. Two of them confirm a sign-out.
/// The others are where "Try again" leads after a form without a session has failed.
static REPORTING_PAGES: LazyLock<Vec<&str>> =
    LazyLock::new(|| pages_above_forms().chain([Page::SIGN_OUT.path(), LOGOUT]).collect());

/// Returns whether `response` tells the client that a change has been made. `route` is the template of the request's
/// path.
pub fn reports_change(method: &Method, route: &str, response: &Response) -> bool {
    if response.status().is_server_error() || response.status() == StatusCode::TOO_MANY_REQUESTS {
        return false;
    }

    !method.is_safe() || response.extensions().get::<ReportsChange>().is_some() || REPORTING_PAGES.contains(&route)
}
