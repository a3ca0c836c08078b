//! Streams files to an admin.

use axum::response::{IntoResponse, Redirect, Response};

use crate::prelude::*;
use postern_management::Result;

/// Responds with the download that `file` produces. If the user is not an admin or the download is refused, redirects
/// to the URL `page`, which explains why.
pub async fn download(
    admin: UiResult<Management>,
    page: &str,
    file: impl AsyncFnOnce(Management) -> Result<Response>,
) -> UiResult<Response> {
    match async { Ok(file(admin?).await?) }.await {
        Err(UiError::Internal(error)) => Err(error.into()),
        response => Ok(response.unwrap_or_else(|_| Redirect::to(page).into_response())),
    }
}
