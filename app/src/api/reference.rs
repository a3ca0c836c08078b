//! Serves the OpenAPI document at `/api/openapi.json`, and as a page at `/api/docs`.

mod schema;
mod view;

use std::sync::{Arc, LazyLock, OnceLock};

use crate::pages::reference::{DOCS, Reference};
use crate::web::context::AppState;
use axum::Router;
use axum::body::Bytes;
use axum::extract::{Extension, State};
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use http::header;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::refusals::{ApiRoute, ErrorResponses};
use super::{Description, tag};

/// The OpenAPI document as JSON, and the content of its page. Each is built when it is first requested, because that
/// takes longer than the rest of the startup.
struct ApiReference {
    json: LazyLock<Bytes, Box<dyn FnOnce() -> Bytes + Send>>,
    page: OnceLock<Reference>,
}

type SharedApiReference = Arc<ApiReference>;

/// Returns the routes of the OpenAPI document and its page. The document covers the routes described so far and its
/// own.
pub fn routes(mut description: Description) -> Router<AppState> {
    let own: Router<AppState> = description.of(OpenApiRouter::new().routes(routes!(openapi)));
    let serialize = move || description.finish().to_json().unwrap_or_default().into();
    let reference = Arc::new(ApiReference { json: LazyLock::new(Box::new(serialize)), page: OnceLock::new() });
    own.route(DOCS, get(page)).layer(Extension(reference))
}

async fn page(State(app): State<AppState>, Extension(reference): Extension<SharedApiReference>) -> Html<String> {
    let build = || Reference::new(view::of_document(&serde_json::from_slice(&reference.json).unwrap_or_default()));
    Html(reference.page.get_or_init(build).page(&app).expose().clone())
}

/// Get the OpenAPI document
///
/// This document describes every route of the API (OpenAPI 3.1).
#[utoipa::path(
    get,
    path = "/api/openapi.json",
    operation_id = "showDescription",
    tag = tag::REFERENCE,
    security(()),
    responses((status = OK, description = "An OpenAPI document.", body = Object), ErrorResponses<(ApiRoute,)>),
)]
async fn openapi(Extension(reference): Extension<SharedApiReference>) -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], reference.json.clone())
}
