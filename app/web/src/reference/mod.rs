//! The API reference: the OpenAPI document at `/api/openapi.json`, and a page that is generated from it at `/api/docs`.

mod curl;
mod page;
mod schema;

use std::sync::{Arc, LazyLock, OnceLock};

use axum::Router;
use axum::body::Bytes;
use axum::response::Html;
use axum::routing::get;
use http::header;
use leptos::prelude::*;

use crate::api::Description;
use crate::api::prelude::*;
use crate::ui::components::{Heading, SingleColumn};
use crate::ui::path::API_REFERENCE;
use crate::ui::{Site, render_document};

const OPENAPI: &str = "/api/openapi.json";

/// The JSON and HTML versions are built lazily, because that takes longer than the rest of the startup.
struct Reference {
    json: LazyLock<Bytes, Box<dyn FnOnce() -> Bytes + Send>>,
    html: OnceLock<String>,
    problems: Vec<problem_kind::Kind>,
}

const TAG: Tag =
    Tag { name: "This reference", description: "The document that this reference is made from.", position: 150 };

/// Returns the API reference routes. Call after registering all other routers with `description`.
pub fn routes(mut description: Description) -> Router<Site> {
    let router = description.register(ApiRouter::tagged(TAG).merge(routes!(openapi)));
    let problems = description.problems();
    let serialize = move || description.finish().to_json().unwrap_or_default().into();
    let reference = Reference { json: LazyLock::new(Box::new(serialize)), html: OnceLock::new(), problems };
    router.route(API_REFERENCE, get(docs)).layer(Extension(Arc::new(reference)))
}

async fn docs(State(site): State<Site>, Extension(reference): Extension<Arc<Reference>>) -> Html<String> {
    Html(render_document(&site, API_REFERENCE, t!("api-reference-title"), &["reference.js"], || {
        let render = || {
            page::reference(&serde_json::from_slice(&reference.json).unwrap_or_default(), &reference.problems).to_html()
        };
        let html = reference.html.get_or_init(render).clone();
        view! {
            <SingleColumn class="api-reference">
                <Heading title=t!("api-reference-title") lede=t!("api-reference-intro") />
                <p><a href=OPENAPI>{t!("api-reference-document")}</a></p>
                <div lang="en" class="reference-text" inner_html=html></div>
            </SingleColumn>
        }
    }))
}

/// Get the OpenAPI document
///
/// This document describes every route of the API (OpenAPI 3.1).
#[utoipa::path(
    get,
    path = OPENAPI,
    operation_id = "showDescription",
    tag = TAG.name,
    security(()),
    responses((status = OK, description = "An OpenAPI document.", body = Object), ErrorResponses<(ApiRoute,)>),
)]
async fn openapi(Extension(reference): Extension<Arc<Reference>>) -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], reference.json.clone())
}
