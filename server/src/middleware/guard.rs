//! Refuses requests that neither a page of ours nor a program would send: with a target that is too long, for another
//! host, or from another site.

use std::sync::Arc;

use axum::Extension;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, Uri};

use super::audience::Audience;
use super::host::Host;
use super::origin;
use crate::config::PublicOrigin;

/// The maximum length of path and query, in bytes (RFC 9110 §4.1 recommends to support 8,000).
const LONGEST: usize = 8_000;

#[derive(Clone, Debug)]
pub struct Guard {
    origin: Arc<PublicOrigin>,
    host: Host,
}

impl Guard {
    pub fn new(origin: Arc<PublicOrigin>, internal_hosts: Arc<[String]>) -> Self {
        Self { host: Host::new(Arc::clone(&origin), internal_hosts), origin }
    }

    /// Returns the response to a request that is refused.
    fn refusal(&self, request: &Request, audience: Audience) -> Option<Response> {
        if length(request.uri()) > LONGEST {
            return Some(StatusCode::URI_TOO_LONG.into_response());
        }
        self.host.refusal(request).or_else(|| {
            let is_accepted = origin::is_accepted(request, &self.origin, audience);
            (!is_accepted).then(|| StatusCode::FORBIDDEN.into_response())
        })
    }
}

pub async fn layer(
    State(guard): State<Guard>,
    Extension(audience): Extension<Audience>,
    request: Request,
    next: Next,
) -> Response {
    match guard.refusal(&request, audience) {
        Some(refusal) => refusal,
        None => next.run(request).await,
    }
}

fn length(uri: &Uri) -> usize {
    uri.path_and_query().map_or(0, |path| path.as_str().len())
}
