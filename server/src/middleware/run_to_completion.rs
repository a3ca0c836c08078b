//! Runs state-changing requests to completion after a client disconnect, so that auditing and notifications still run.

use std::panic::resume_unwind;

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::{Method, StatusCode};
use tracing::Instrument as _;

pub async fn layer(request: Request, next: Next) -> Response {
    if matches!(*request.method(), Method::GET | Method::HEAD | Method::OPTIONS) {
        return next.run(request).await;
    }
    match tokio::spawn(next.run(request).in_current_span()).await {
        Ok(response) => response,
        Err(error) => match error.try_into_panic() {
            Ok(panic) => resume_unwind(panic),
            Err(_) => StatusCode::SERVICE_UNAVAILABLE.into_response(),
        },
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use axum::Router;
    use axum::body::Body;
    use axum::middleware::from_fn;
    use axum::routing::post;
    use futures::poll;
    use tokio::sync::Notify;
    use tower::ServiceExt as _;

    use super::*;

    #[tokio::test]
    async fn post_completes_after_client_disconnects() {
        let (start, done) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
        let (handler_start, handler_done) = (Arc::clone(&start), Arc::clone(&done));
        let handler = move || async move {
            handler_start.notified().await;
            handler_done.notify_one();
        };
        let router = Router::new().route("/", post(handler)).layer(from_fn(layer));
        let request = Request::post("/").body(Body::empty()).expect("a request");
        let mut call = Box::pin(router.oneshot(request));
        assert!(poll!(&mut call).is_pending());
        drop(call);
        start.notify_one();
        done.notified().await;
    }
}
