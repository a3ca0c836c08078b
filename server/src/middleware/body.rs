//! Buffers request bodies before any other work, within limits of size and time, so that a slow sender occupies only
//! its own connection.
//!
//! Requests and responses with a whole vault also count against memory quotas: a request with the bytes received so
//! far, a response until it has been sent.

use std::sync::Arc;

use axum::Extension;
use axum::body::{Body, Bytes, HttpBody as _, to_bytes};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures::StreamExt as _;
use http::{Method, StatusCode};
use postern_app::api::{Problem, problem_kind};
use postern_core::model::Network;
use postern_core::rules::quota::{Permit, Quota};
use tokio::sync::Semaphore;

use crate::config::ConnectionLimits;

/// Memory quotas in bytes, as (total, per network). A network can upload two full vaults and download ten at once.
const REQUEST_QUOTA: (usize, usize) = (32 << 20, 9 << 20);
const RESPONSE_QUOTA: (usize, usize) = (128 << 20, 48 << 20);
/// Maximum number of concurrent vault requests, each of which may load an entire vault. Excess requests wait.
const MAX_LARGE_REQUESTS: usize = 8;

/// The maximum size of a body, in bytes.
#[derive(Clone, Copy, Debug)]
pub struct BodyLimit(pub usize);

pub async fn layer(State(limit): State<BodyLimit>, request: Request, next: Next) -> Result<Response, Response> {
    Ok(next.run(buffer(request, limit, |_| true).await?).await)
}

/// Reads the body into memory, without trusting `Content-Length`. `reserve` is called with the new length before each
/// chunk is stored, and can reject it.
async fn buffer(
    request: Request,
    BodyLimit(limit): BodyLimit,
    mut reserve: impl FnMut(usize) -> bool,
) -> Result<Request, Response> {
    if request.body().is_end_stream() {
        return Ok(request);
    }
    let (parts, body) = request.into_parts();
    if body.size_hint().lower() > limit as u64 {
        return Err(StatusCode::PAYLOAD_TOO_LARGE.into_response());
    }
    let timeout = parts.extensions.get::<ConnectionLimits>().copied().unwrap_or_default().body;
    let read = async {
        let (mut stream, mut bytes) = (body.into_data_stream(), Vec::new());
        while let Some(chunk) = stream.next().await {
            let chunk = chunk.map_err(|_| StatusCode::BAD_REQUEST.into_response())?;
            let length = bytes.len() + chunk.len();
            if length > limit {
                return Err(StatusCode::PAYLOAD_TOO_LARGE.into_response());
            }
            if !reserve(length) {
                return Err(busy_response());
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(Request::from_parts(parts, Body::from(bytes)))
    };
    tokio::time::timeout(timeout, read).await.map_err(|_| StatusCode::REQUEST_TIMEOUT.into_response())?
}

#[derive(Clone, Debug)]
pub struct LargeBodyLimiter {
    /// Body limit for requests that add or delete vault entries; also bounds the response size.
    large_limit: BodyLimit,
    /// Body limit for all other requests. Bodies up to this size do not count against the quotas.
    small_limit: BodyLimit,
    requests: Quota,
    responses: Quota,
    in_flight: Arc<Semaphore>,
}

impl LargeBodyLimiter {
    pub fn new(large_limit: BodyLimit, small_limit: BodyLimit) -> Self {
        let [requests, responses] =
            [REQUEST_QUOTA, RESPONSE_QUOTA].map(|(total, per_network)| Quota::new(total, per_network));
        Self { large_limit, small_limit, requests, responses, in_flight: Arc::new(Semaphore::new(MAX_LARGE_REQUESTS)) }
    }

    fn cost(&self, length: usize) -> usize {
        if length > self.small_limit.0 { length } else { 0 }
    }
}

/// Replaces [`layer`] for the vault API.
pub async fn large_layer(
    State(limiter): State<LargeBodyLimiter>,
    Extension(network): Extension<Network>,
    request: Request,
    next: Next,
) -> Result<Response, Response> {
    let limit = if matches!(*request.method(), Method::POST | Method::DELETE) {
        limiter.large_limit
    } else {
        limiter.small_limit
    };
    let mut request_permit = limiter.requests.permit(network);
    let request = buffer(request, limit, |length| request_permit.resize(limiter.cost(length)).is_ok()).await?;
    let _slot = limiter.in_flight.acquire().await;
    let mut permit = limiter.responses.permit(network);
    // `POST` returns the whole vault. Its quota is reserved in advance, because a committed change must not be
    // rejected.
    if request.method() == Method::POST {
        permit.resize(limiter.large_limit.0).map_err(|_| busy_response())?;
    }
    let (parts, body) = next.run(request).await.into_parts();
    let bytes = to_bytes(body, usize::MAX).await.map_err(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response())?;
    permit.resize(limiter.cost(bytes.len())).map_err(|_| busy_response())?;
    Ok(Response::from_parts(parts, Bytes::from_owner(CountedBytes { bytes, _permit: permit }).into()))
}

fn busy_response() -> Response {
    let detail = "Too many large transfers are in progress. Try again in a moment.";
    Problem::new(problem_kind::BUSY, detail).retry_after(1).into_response()
}

/// Response bytes that hold a memory quota permit until they have been written.
struct CountedBytes {
    bytes: Bytes,
    _permit: Permit,
}

impl AsRef<[u8]> for CountedBytes {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};
    use std::time::Duration;

    use axum::Router;
    use axum::middleware::from_fn_with_state;
    use axum::routing::post;
    use futures::future::join_all;
    use futures::stream;
    use tower::ServiceExt as _;

    use super::*;

    /// Allows one concurrent request, and two maximum-size requests and responses per network.
    fn test_limiter() -> LargeBodyLimiter {
        LargeBodyLimiter {
            large_limit: BodyLimit(10),
            small_limit: BodyLimit(5),
            requests: Quota::new(40, 20),
            responses: Quota::new(40, 20),
            in_flight: Arc::new(Semaphore::new(1)),
        }
    }

    fn network(last_octet: u8) -> Network {
        Network::from(std::net::IpAddr::from([192, 0, 2, last_octet]))
    }

    async fn send(router: &Router, last_octet: u8, body: Body) -> Response {
        let limits = ConnectionLimits { body: Duration::from_millis(10), ..ConnectionLimits::default() };
        let request =
            Request::post("/").extension(network(last_octet)).extension(limits).body(body).expect("a request");
        router.clone().oneshot(request).await.expect("a response")
    }

    async fn status(router: &Router, last_octet: u8, body: Body) -> StatusCode {
        send(router, last_octet, body).await.status()
    }

    fn body_of_len(length: usize) -> Body {
        Body::from(vec![b'a'; length])
    }

    /// A body that sends `prefix` and then stalls.
    fn stalled_body(prefix: &'static [u8]) -> Body {
        let prefix = stream::once(async move { Ok::<_, std::io::Error>(Bytes::from_static(prefix)) });
        Body::from_stream(prefix.chain(stream::pending()))
    }

    #[tokio::test]
    async fn slow_body_times_out_and_releases_quota() {
        let read = post(async |body: Bytes| body.len().to_string());
        let limiter = test_limiter();
        let router = Router::new().route("/", read).layer(from_fn_with_state(limiter.clone(), large_layer));
        assert_eq!(status(&router, 1, stalled_body(b"aaaaaaaa")).await, StatusCode::REQUEST_TIMEOUT);
        for (length, expected) in [(5, 200), (10, 200), (11, 413)] {
            assert_eq!(status(&router, 1, body_of_len(length)).await, expected, "{length}");
        }
        assert!(limiter.requests.permit(network(1)).resize(20).is_ok(), "quota is released");
    }

    #[tokio::test]
    async fn request_quota_counts_received_bytes_per_network() {
        let read = post(async |body: Bytes| body.len().to_string());
        let limiter = test_limiter();
        let router = Router::new().route("/", read).layer(from_fn_with_state(limiter.clone(), large_layer));
        let mut permit = limiter.requests.permit(network(1));
        assert!(permit.resize(11).is_ok());
        assert_eq!(status(&router, 1, body_of_len(10)).await, StatusCode::TOO_MANY_REQUESTS);
        assert_eq!(status(&router, 1, body_of_len(5)).await, StatusCode::OK, "small bodies use no quota");
        assert_eq!(
            status(&router, 1, stalled_body(b"a")).await,
            StatusCode::REQUEST_TIMEOUT,
            "only received bytes count"
        );
        assert_eq!(status(&router, 2, body_of_len(10)).await, StatusCode::OK, "quota is per network");
    }

    #[tokio::test]
    async fn only_large_responses_hold_quota_until_dropped() {
        let handler = post(async |body: Bytes| vec![b'b'; if body.len() > 1 { 10 } else { 5 }]);
        let limiter = test_limiter();
        let router = Router::new().route("/", handler).layer(from_fn_with_state(limiter.clone(), large_layer));
        let mut unread = vec![send(&router, 1, body_of_len(1)).await, send(&router, 1, body_of_len(1)).await];
        unread.extend([send(&router, 1, body_of_len(2)).await, send(&router, 1, body_of_len(2)).await]);
        assert!(unread.iter().all(|response| response.status() == StatusCode::OK));
        assert_eq!(status(&router, 1, body_of_len(2)).await, StatusCode::TOO_MANY_REQUESTS);
        assert_eq!(status(&router, 2, body_of_len(2)).await, StatusCode::OK);
        drop(unread);
        let read = to_bytes(send(&router, 1, body_of_len(2)).await.into_body(), 100).await.expect("a body");
        assert_eq!(read.len(), 10);
    }

    #[tokio::test]
    async fn requests_over_concurrency_limit_are_queued() {
        static IN_FLIGHT: AtomicUsize = AtomicUsize::new(0);
        let work = post(async || {
            let others = IN_FLIGHT.fetch_add(1, Ordering::SeqCst);
            tokio::task::yield_now().await;
            IN_FLIGHT.fetch_sub(1, Ordering::SeqCst);
            if others == 0 { StatusCode::OK } else { StatusCode::CONFLICT }
        });
        let router = Router::new().route("/", work).layer(from_fn_with_state(test_limiter(), large_layer));
        let statuses = join_all((0..20).map(|_| status(&router, 1, body_of_len(1)))).await;
        assert_eq!(statuses, [StatusCode::OK; 20]);
    }
}
