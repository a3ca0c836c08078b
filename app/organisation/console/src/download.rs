//! Streams files, which a page loader cannot.

use axum::response::{IntoResponse, Redirect, Response};
use http::request::Parts;
use postern_admin::{AdminError, Administration, Authorizer, Result};
use postern_web::session::{ActiveSession, NoSession, StartSession};
use postern_web::ui::{Site, error_reply};

use super::authorize_session;

/// Responds to an admin with `file`. If that is refused, redirects to the URL `page`, which says why.
pub async fn download<F: Future<Output = Result<Response>>>(
    authorizer: &Authorizer,
    site: &Site,
    request: &Parts,
    page: &str,
    file: impl FnOnce(Administration) -> F,
) -> Response {
    let path = request.uri.path();
    let session = match ActiveSession::extract(request, StartSession::Never).await {
        Ok(session) => session,
        Err(NoSession::Missing | NoSession::SignedOut) => return Redirect::to(page).into_response(),
        Err(NoSession::Failed(error)) => return error_reply(&error, site, path).into_response(),
    };
    let response = match authorize_session(authorizer, &session.context, session.state.as_deref()).await {
        Ok(admin) => file(admin.for_request(request)).await,
        Err(error) => Err(error),
    };
    match response {
        Ok(response) => response,
        Err(AdminError::Refused(_)) => Redirect::to(page).into_response(),
        Err(AdminError::InternalError(error)) => error_reply(&error.into(), site, path).into_response(),
    }
}
