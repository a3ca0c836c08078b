//! The API reference: the OpenAPI document at `/api/openapi.json`, and the pages below `/api/docs` that are generated
//! from it. They are in English, like the document, and need scripts only to copy and to send requests.

mod contents;
mod curl;
mod first_calls;
mod frame;
mod markup;
mod operation;
mod pages;
mod schema;
mod search;
mod trial;

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::body::Bytes;
use axum::extract::Query;
use axum::response::Html;
use axum::routing::get;
use http::header;
use leptos::prelude::IntoAny as _;

use self::contents::{Contents, ERRORS, OPENAPI, SEARCH};
use self::curl::Server;
pub use self::first_calls::FirstCalls;
use self::frame::Frame;
use crate::api::Description;
use crate::api::prelude::*;
use crate::session::DemoToken;
use crate::ui::Site;
use crate::ui::path::API_REFERENCE;

const TAG: Tag = Tag {
    name: "This reference",
    description: "The document that this reference is made from.",
    group: TagGroup::Portal,
    position: 150,
};

/// A value that is built for the first request that needs it, because that takes longer than the rest of the startup.
type Lazy<T> = Arc<LazyLock<T, Box<dyn FnOnce() -> T + Send>>>;

/// An alias, because utoipa takes any argument that mentions `Bytes` for the request body.
type SerializedDocument = Lazy<Bytes>;

fn lazy<T>(build: impl FnOnce() -> T + Send + 'static) -> Lazy<T> {
    let build: Box<dyn FnOnce() -> T + Send> = Box::new(build);
    Arc::new(LazyLock::new(build))
}

/// Returns the API reference routes. Call after registering all other routers with `description`.
pub fn routes(mut description: Description) -> Router<Site> {
    let router: Router<Site> = description.register(ApiRouter::tagged(TAG, routes!(openapi)));
    let tags = description.tags();
    let paths = description.paths().to_vec();
    let problems = description.problems();

    let json = lazy(move || Bytes::from(description.finish().to_json().unwrap_or_default()));
    let router = router.layer(Extension(Arc::clone(&json)));
    let contents =
        lazy(move || Contents::new(serde_json::from_slice(&json).unwrap_or_default(), &tags, &paths, problems));

    router
        .route(API_REFERENCE, get(show_overview))
        .route(ERRORS, get(show_errors))
        .route(SEARCH, get(show_results))
        .route(&format!("{API_REFERENCE}/{{area}}"), get(show_area))
        .layer(Extension(contents))
}

async fn show_overview(
    State(site): State<Site>,
    Extension(contents): Extension<Lazy<Contents>>,
    demo_token: Option<Extension<DemoToken>>,
) -> Html<String> {
    let server = Server { origin: site.origin(), demo_token: demo_token.map(|Extension(token)| token) };
    let lede = "Use this portal from your own programs.";
    let frame = Frame { here: API_REFERENCE, title: "API reference", lede, ..Frame::default() };
    frame.render(&site, &contents, || pages::overview(&contents, &server))
}

async fn show_errors(State(site): State<Site>, Extension(contents): Extension<Lazy<Contents>>) -> Html<String> {
    let lede = "Errors are problem documents (RFC 9457). Their `type` is one of these, and never changes.";
    let frame = Frame { here: ERRORS, title: "Errors", lede, ..Frame::default() };
    frame.render(&site, &contents, || pages::errors(&contents))
}

#[derive(Deserialize)]
struct Search {
    #[serde(default, rename = "q")]
    query: String,
}

async fn show_results(
    State(site): State<Site>,
    Extension(contents): Extension<Lazy<Contents>>,
    Query(Search { query }): Query<Search>,
) -> Html<String> {
    let frame = Frame { title: "Search results", query: &query, ..Frame::default() };
    frame.render(&site, &contents, || search::results(&contents, &query))
}

async fn show_area(
    State(site): State<Site>,
    Extension(contents): Extension<Lazy<Contents>>,
    demo_token: Option<Extension<DemoToken>>,
    Path(slug): Path<String>,
) -> (StatusCode, Html<String>) {
    let Some(area) = contents.areas.iter().find(|area| area.slug == slug) else {
        let lede = "The API of this portal has no such area. Choose one from the contents, or search.";
        let frame = Frame { title: "Page not found", lede, ..Frame::default() };
        return (StatusCode::NOT_FOUND, frame.render(&site, &contents, || ().into_any()));
    };

    let server = Server { origin: site.origin(), demo_token: demo_token.map(|Extension(token)| token) };
    let Tag { name, description, group, .. } = area.tag;
    let frame = Frame { here: &area.url, group: Some(group.name()), title: name, lede: description, query: "" };
    (StatusCode::OK, frame.render(&site, &contents, || pages::area(&contents, area, &server)))
}

/// Get the OpenAPI document
///
/// This document describes every route of the API (OpenAPI 3.1).
#[utoipa::path(
    get,
    path = OPENAPI,
    operation_id = "showDescription",
    security(()),
    responses((status = OK, description = "An OpenAPI document.", body = Object), ErrorResponses<(ApiRoute,)>),
)]
async fn openapi(Extension(json): Extension<SerializedDocument>) -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], Bytes::clone(&json))
}
