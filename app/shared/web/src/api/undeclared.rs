//! Refuses the query parameters and bodies that a route's OpenAPI description does not declare. A caller who adds
//! `?dry_run=true` to a route without a dry run must get an error, and not a real change.

use std::sync::{Arc, LazyLock};

use axum::extract::Request;
use axum::middleware::map_request;
use axum::routing::MethodRouter;
use serde::Deserialize;
use url::form_urlencoded;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::{Operation, ParameterIn};

use super::input::{parse_json, read_body};
use super::problem::Problem;
use crate::protocols::{AUTH_REQUEST, FORWARD_AUTH};

/// The routes that ignore both. Proxies pass on the query and the body of the request that they ask about, and monitors
/// add a parameter to get past caches. `/status` is the health check of the MFA API, without the prefix of that API.
const EXEMPT_PATHS: [&str; 5] = [FORWARD_AUTH, AUTH_REQUEST, "/healthz", "/readyz", "/status"];

/// What a route declares.
struct Declared {
    parameters: Vec<String>,
    has_body: bool,
}

/// Adds the check to a route. `describe` runs once, when the route gets its first request.
pub(super) fn refuse<S: Clone + Send + Sync + 'static>(
    route: MethodRouter<S>,
    path: &str,
    describe: fn() -> Operation,
) -> MethodRouter<S> {
    if EXEMPT_PATHS.contains(&path) {
        return route;
    }
    let declared = Arc::new(LazyLock::new(move || Declared::new(describe())));
    route.route_layer(map_request(move |request: Request| {
        let declared = Arc::clone(&declared);
        async move { declared.check(request).await }
    }))
}

/// Returns whether a body says nothing. PHP's `json_encode` writes an empty object as `[]`, and the PHP client of
/// serverless-mfa-api sends that to every route without a body.
pub fn is_empty_body(body: &[u8]) -> bool {
    matches!(body.trim_ascii(), b"" | b"{}" | b"[]" | b"null")
}

#[derive(Deserialize)]
struct NoMembers {}

impl Declared {
    fn new(operation: Operation) -> Self {
        let parameters = operation.parameters.into_iter().flatten().filter_map(|parameter| match parameter {
            RefOr::T(parameter) if parameter.parameter_in == ParameterIn::Query => Some(parameter.name),
            _ => None,
        });
        Self { parameters: parameters.collect(), has_body: operation.request_body.is_some() }
    }

    async fn check(&self, request: Request) -> Result<Request, Problem> {
        let mut seen = Vec::new();
        for (name, _) in form_urlencoded::parse(request.uri().query().unwrap_or_default().as_bytes()) {
            if !self.parameters.iter().any(|known| *known == name) {
                return Err(Problem::about("parameter", &name, "is unknown"));
            }
            if seen.contains(&name) {
                return Err(Problem::about("parameter", &name, "is repeated"));
            }
            seen.push(name);
        }
        if self.has_body {
            return Ok(request);
        }

        let (parts, body) = request.into_parts();
        let body = read_body(Request::new(body)).await?;
        if !is_empty_body(&body)
            && let Err(mut problem) = parse_json::<NoMembers>(&body, true)
        {
            problem.detail += " This route takes no body.";
            return Err(problem);
        }
        Ok(Request::from_parts(parts, body.into()))
    }
}
