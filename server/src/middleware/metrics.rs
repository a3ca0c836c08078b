//! Records request counts and latency, labelled by route template to bound cardinality.

use std::time::Instant;

use axum::extract::{MatchedPath, Request};
use axum::middleware::Next;
use axum::response::Response;
use http::Method;
use metrics::{counter, histogram};

use crate::telemetry::metrics::{REQUEST_DURATION, REQUESTS};

/// The label of requests that match no route.
const NO_ROUTE: &str = "none";

pub async fn layer(request: Request, next: Next) -> Response {
    let (start, method, route) = (Instant::now(), method_label(request.method()), route_label(&request));
    let response = next.run(request).await;
    let status = response.status().as_str().to_owned();
    counter!(REQUESTS, "method" => method, "route" => route.clone(), "status" => status).increment(1);
    histogram!(REQUEST_DURATION, "route" => route).record(start.elapsed());
    response
}

/// Returns the template of the route that matches the request.
pub fn route_label(request: &Request) -> String {
    request.extensions().get::<MatchedPath>().map_or(NO_ROUTE, MatchedPath::as_str).to_owned()
}

/// Returns the method's metric label. Non-standard methods map to `other` to bound cardinality.
pub fn method_label(method: &Method) -> &'static str {
    let known = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];
    known.into_iter().find(|name| *name == method.as_str()).unwrap_or("other")
}
