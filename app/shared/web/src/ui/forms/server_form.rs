//! Forms as Leptos server functions: their protocol, their state and their extractors.

use std::fmt::Display;
use std::future::ready;
use std::marker::PhantomData;

use axum::body::{Bytes, to_bytes};
use axum::extract::{FromRequestParts, Request, State};
use axum::response::{IntoResponse as _, Response};
use http::Method;
use leptos::prelude::{FromServerFnError as _, provide_context, use_context};
use leptos::server_fn::axum::{AxumServerFnBackend, server_fn_paths};
use leptos::server_fn::client::Client;
use leptos::server_fn::{Protocol, ServerFn};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::input::decode;
use crate::ui::reply::{Reply, UiResult};
use crate::ui::request::request_parts;
use crate::ui::result::UiError;

/// The protocol of a `#[server]` function that an HTML form posts to. `S` is the router state that the function needs.
pub struct HtmlForm<S = ()>(PhantomData<S>);

impl<F, S, C> Protocol<F, Reply, C, AxumServerFnBackend, UiError> for HtmlForm<S>
where
    F: DeserializeOwned + Send,
    C: Client<UiError>,
{
    const METHOD: Method = Method::POST;

    async fn run_server<Run, Fut>(request: Request, run: Run) -> UiResult<Response>
    where
        Run: Fn(F) -> Fut + Send,
        Fut: Future<Output = UiResult> + Send,
    {
        // The form's route has already read the body and checked its size.
        let body = to_bytes(request.into_body(), usize::MAX).await.ok();
        let result = match body.and_then(|body| decode(&body)) {
            Some(form) => run(form).await,
            None => Err(UiError::BadRequest),
        };

        // Turn an error into a response here, because Leptos would otherwise encode it as JSON for its WebAssembly
        // client.
        Ok(result.into_response())
    }

    /// Postern has no client in Rust: the browser submits the form itself.
    fn run_client(_: &str, _: F) -> impl Future<Output = UiResult> + Send {
        ready(Err(UiError::BadRequest))
    }
}

/// The struct that `#[server]` generates from the parameters of a function with the protocol [`HtmlForm`].
pub trait ServerForm: ServerFn + Serialize + DeserializeOwned + 'static {
    /// The `S` of `HtmlForm<S>`. A form can only be added to a router that has this state.
    type State: Clone + Send + Sync + 'static;

    /// Returns the state of the router that serves this form. It takes the place of axum's `State` extractor.
    ///
    /// # Panics
    /// Panics if it is called from the function of another form, whose state has a different type.
    fn state() -> Self::State {
        let State(state) = use_context().expect("the route of the form provides its state");
        state
    }

    /// Like [`extract`], for an extractor that needs the [state](Self::state) of the form.
    fn extract<T: FromRequestParts<Self::State, Rejection: Into<UiError>>>() -> impl Future<Output = UiResult<T>> + Send
    {
        async { extract_with_state(&Self::state()).await }
    }
}

impl<F, S> ServerForm for F
where
    F: ServerFn<Protocol = HtmlForm<S>> + Serialize + DeserializeOwned + 'static,
    S: Clone + Send + Sync + 'static,
{
    type State = S;
}

/// Runs an axum extractor in a server function. Unlike `leptos_axum::extract`, it keeps the rejection, which may be a
/// redirect to the sign-in page.
///
/// # Errors
/// Returns the extractor's rejection.
pub async fn extract<T: FromRequestParts<(), Rejection: Into<UiError>>>() -> UiResult<T> {
    extract_with_state(&()).await
}

async fn extract_with_state<T, S>(state: &S) -> UiResult<T>
where
    T: FromRequestParts<S, Rejection: Into<UiError>>,
    S: Send + Sync,
{
    let extracted = leptos_axum::extract_with_state::<Result<T, T::Rejection>, S>(state).await;
    extracted.map_err(UiError::from_server_fn_error)?.map_err(Into::into)
}

/// Returns the path of a form with `value` in place of its `{parameter}`.
pub fn action<F: ServerFn>(value: impl Display) -> String {
    match F::PATH.split_once('{').zip(F::PATH.split_once('}')) {
        Some(((before, _), (_, after))) => format!("{before}{value}{after}"),
        None => F::PATH.to_owned(),
    }
}

/// Returns the path templates of the pages that show one object, such as `/quorum/{id}`. They are derived from the
/// paths of forms: a form at `/quorum/{id}/end` implies that page.
pub fn pages_above_forms() -> impl Iterator<Item = &'static str> {
    let parents = server_fn_paths().filter_map(|(path, _)| Some(path.rsplit_once('/')?.0));
    parents.filter(|parent| parent.contains('{') && !parent.starts_with("/forms/"))
}

/// Runs the server function that was declared with `path`, and passes `body` to it. `path` is the declared template, so
/// it may contain a `{parameter}`.
pub(in crate::ui) async fn call_server_fn(path: &'static str, body: Bytes) -> Response {
    // Pass Leptos a request without headers. If it saw that the request accepts HTML, it would answer with a redirect
    // to the `Referer`.
    let request = Request::post(path).body(body.into()).expect("a declared path is valid");

    // The function's extractors still need the real request.
    let parts = request_parts();
    leptos_axum::handle_server_fns_with_context(move || provide_context(parts.clone()), request).await.into_response()
}
