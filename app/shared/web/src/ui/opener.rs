//! Lets an application open the sign-in in a pop-up, and receive the result from it.

use axum::Extension;
use axum::response::{IntoResponse, Response};
use http::Uri;

use super::destination::Destination;
use super::return_address::ReturnAddress;
use super::site::site;

/// A response extension that asks the server not to separate the window from its opener.
#[derive(Clone, Copy, Debug)]
pub struct KeepOpener;

/// Middleware for `map_response` that keeps the opener on the way to an application that uses OpenID Connect.
///
/// It belongs on each page that is a step of a sign-in, step-up or enrolment. No other page may have it, because
/// anybody can get a return address that leads to an application.
pub async fn keep_opener(uri: Uri, response: Response) -> impl IntoResponse {
    let address = uri.query().and_then(|query| ReturnAddress::from_query(&site(), query));
    let is_for_application = address.is_some_and(|it| matches!(it.destination.last(), Destination::Authorization(_)));
    (is_for_application.then_some(Extension(KeepOpener)), response)
}
