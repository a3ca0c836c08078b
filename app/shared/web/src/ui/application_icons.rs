//! Serves the uploaded icons of applications.
//!
//! They need no session, because the sign-in page shows them. Their ids are random, so strangers cannot list them.

use axum::extract::{Path, State};
use axum::response::{IntoResponse as _, Response};
use axum::routing::get;
use http::{StatusCode, Uri, header};

use super::error_page::error_reply;
use super::site::{Assets, Site};
use crate::api::ApiRouter;

/// Returns the route of the icons. It needs no session, because their ids are random.
pub fn routes() -> ApiRouter<Site> {
    ApiRouter::new().route(&Assets::application_icon("{id}"), get(serve))
}

async fn serve(State(site): State<Site>, Path(id): Path<String>, uri: Uri) -> Response {
    match site.applications.load_icon(&id).await {
        Ok(Some(image)) => {
            let headers = [(header::CONTENT_TYPE, image.media_type()), (header::CACHE_CONTROL, Assets::CACHE_CONTROL)];
            (headers, image.into_content()).into_response()
        }
        Ok(None) => StatusCode::NOT_FOUND.into_response(),
        Err(error) => error_reply(&error.into(), &site, uri.path()).into_response(),
    }
}
