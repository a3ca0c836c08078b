//! The API reference: the OpenAPI document at `/api/openapi.json`, and the pages below `/api/docs` that are generated
//! from it. They are in English, like the document, and need scripts only to copy and to send requests.

mod contents;
mod demo_key;
mod example;
mod first_calls;
mod frame;
mod language;
mod markup;
mod operation;
mod pages;
mod quick_start;
mod schema;
mod search;
mod trial;

use std::convert::Infallible;
use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::body::Bytes;
use axum::extract::{FromRequestParts, Query};
use axum::response::Html;
use axum::routing::get;
use http::request::Parts;
use http::{Uri, header};
use leptos::prelude::IntoAny as _;
use postern_identity::ApiKeys;

use self::contents::{Contents, ERRORS, OPENAPI, SEARCH};
pub use self::demo_key::DemoKey;
use self::example::Reader;
pub use self::first_calls::FirstCalls;
use self::frame::Frame;
use self::language::Language;
use crate::api::Description;
use crate::api::prelude::*;
use crate::session::DemoToken;
use crate::ui::Site;
use crate::ui::path::API_REFERENCE;

const TAG: Tag = Tag {
    name: "This reference",
    description: "Download the OpenAPI document from which this reference is generated.",
    group: TagGroup::Portal,
    position: 150,
};

/// A value that is built only when a request first needs it. Building the reference would otherwise take longer than
/// all the rest of the startup.
type Lazy<T> = Arc<LazyLock<T, Box<dyn FnOnce() -> T + Send>>>;

/// The OpenAPI document as JSON. The type has an alias because utoipa mistakes any handler argument that mentions
/// `Bytes` for the request body.
type SerializedDocument = Lazy<Bytes>;

fn lazy<T>(build: impl FnOnce() -> T + Send + 'static) -> Lazy<T> {
    let build: Box<dyn FnOnce() -> T + Send> = Box::new(build);
    Arc::new(LazyLock::new(build))
}

/// Returns the API reference routes. Call after registering all other routers with `description`.
pub fn routes(mut description: Description, api_keys: Arc<dyn ApiKeys>) -> Router<Site> {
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
        .layer((Extension(contents), Extension(api_keys)))
}

impl FromRequestParts<Site> for Reader {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, site: &Site) -> Result<Self, Infallible> {
        let key = DemoKey::read(&parts.headers, site.is_https()).filter(|_| site.demo);
        let demo_key = match key.zip(parts.extensions.get::<Arc<dyn ApiKeys>>()) {
            Some((key, api_keys)) if key.is_active(site, &**api_keys).await => Some(key),
            _ => None,
        };

        Ok(Self {
            origin: site.origin(),
            language: Language::from_uri(&parts.uri),
            is_demo: site.demo,
            demo_token: parts.extensions.get::<DemoToken>().cloned(),
            demo_key,
        })
    }
}

async fn show_overview(
    State(site): State<Site>,
    Extension(contents): Extension<Lazy<Contents>>,
    reader: Reader,
) -> Html<String> {
    let lede = "Add Postern’s sign-in methods to your own application, or automate this portal.";
    let frame =
        Frame { here: API_REFERENCE, title: "API reference", lede, language: reader.language, ..Frame::default() };
    frame.render(&site, &contents, || pages::overview(&contents, &reader))
}

async fn show_errors(
    State(site): State<Site>,
    Extension(contents): Extension<Lazy<Contents>>,
    uri: Uri,
) -> Html<String> {
    let lede = "Errors are problem documents (RFC 9457). Their `type` is one of these, and never changes.";
    let frame = Frame { here: ERRORS, title: "Errors", lede, language: Language::from_uri(&uri), ..Frame::default() };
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
    uri: Uri,
) -> Html<String> {
    let language = Language::from_uri(&uri);
    let frame = Frame { title: "Search results", language, query: &query, ..Frame::default() };
    frame.render(&site, &contents, || search::results(&contents, &query, language))
}

async fn show_area(
    State(site): State<Site>,
    Extension(contents): Extension<Lazy<Contents>>,
    reader: Reader,
    Path(slug): Path<String>,
) -> (StatusCode, Html<String>) {
    let Some(area) = contents.areas.iter().find(|area| area.slug == slug) else {
        let lede = "The API of this portal has no such area. Choose one from the contents, or search.";
        let frame = Frame { title: "Page not found", lede, language: reader.language, ..Frame::default() };
        return (StatusCode::NOT_FOUND, frame.render(&site, &contents, || ().into_any()));
    };

    let Tag { name, description, group, .. } = area.tag;
    let (group, language) = (Some(group.name()), reader.language);
    let frame = Frame { here: &area.url, group, title: name, lede: description, language, query: "" };
    (StatusCode::OK, frame.render(&site, &contents, || pages::area(&contents, area, &reader)))
}

/// Get the OpenAPI document
///
/// This document describes every route of the API (OpenAPI 3.1).
#[utoipa::path(
    get,
    path = OPENAPI,
    operation_id = "showDescription",
    responses((status = OK, description = "An OpenAPI document.", body = Object), ErrorResponses<(ApiRoute,)>),
)]
async fn openapi(Extension(json): Extension<SerializedDocument>) -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], Bytes::clone(&json))
}
