//! Reads the rest of a request body that a handler or layer refused without reading it. Otherwise the connection of a
//! client that is still sending would be reset, and the client would not receive the response. The rest is discarded
//! within limits; beyond them, the response announces that the connection closes (RFC 9112 §9.6).

use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use futures::StreamExt as _;
use http::{HeaderValue, StatusCode, header};
use http_body::{Frame, SizeHint};

use crate::connections::Activity;

/// The maximum number of bytes that are discarded, and the maximum time for it.
const PATIENCE: (u64, Duration) = (8 << 20, Duration::from_secs(10));

/// Has to run outside of every layer that may refuse a request.
pub async fn layer(request: Request, next: Next) -> Response {
    let (mut parts, body) = request.into_parts();
    if body.is_end_stream() {
        return next.run(Request::from_parts(parts, body)).await;
    }
    let activity = parts.extensions.remove::<Arc<Activity>>();
    // A client with `Expect: 100-continue` sends nothing until the body is read (RFC 9110 §10.1.1).
    let waits_to_send = parts.headers.contains_key(header::EXPECT);
    let left = UnreadSlot::default();
    let body = Body::new(RecoverableBody { body: Some(body), is_read: false, left: left.clone() });
    let mut response = next.run(Request::from_parts(parts, body)).await;
    // After an error in the body it is unknown where the next request begins.
    if left.is_damaged() {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    let Some(rest) = left.take() else { return response };
    let is_over = if waits_to_send && !rest.is_read || response.status() == StatusCode::REQUEST_TIMEOUT {
        false
    } else {
        tokio::time::timeout(PATIENCE.1, drain(rest.body)).await.unwrap_or(false)
    };
    if !is_over {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
        if let Some(activity) = activity {
            activity.request_linger();
        }
    }
    response
}

/// Discards a body. Returns whether its end was reached.
async fn drain(body: Body) -> bool {
    if body.size_hint().lower() > PATIENCE.0 {
        return false;
    }
    let mut left = PATIENCE.0;
    let mut stream = body.into_data_stream();
    while let Some(chunk) = stream.next().await {
        let Ok(chunk) = chunk else { return false };
        match left.checked_sub(chunk.len() as u64) {
            Some(rest) => left = rest,
            None => return false,
        }
    }
    true
}

/// Receives a body that was dropped before its end, and records whether reading it failed.
#[derive(Clone, Default)]
struct UnreadSlot(Arc<Mutex<Option<UnreadBody>>>, Arc<AtomicBool>);

struct UnreadBody {
    body: Body,
    is_read: bool,
}

impl UnreadSlot {
    fn put(&self, rest: UnreadBody) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(rest);
    }

    fn damage(&self) {
        self.1.store(true, Ordering::Relaxed);
    }

    fn is_damaged(&self) -> bool {
        self.1.load(Ordering::Relaxed)
    }

    fn take(&self) -> Option<UnreadBody> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

/// A body that moves to `left` if it is dropped before its end.
struct RecoverableBody {
    /// `None` after its end or an error.
    body: Option<Body>,
    /// Whether reading it has begun.
    is_read: bool,
    left: UnreadSlot,
}

impl HttpBody for RecoverableBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Self::Data>, Self::Error>>> {
        self.is_read = true;
        let Some(body) = &mut self.body else { return Poll::Ready(None) };
        let frame = Pin::new(body).poll_frame(cx);
        match frame {
            Poll::Ready(None) => self.body = None,
            Poll::Ready(Some(Err(_))) => {
                self.body = None;
                self.left.damage();
            }
            Poll::Ready(Some(Ok(_))) | Poll::Pending => {}
        }
        frame
    }

    fn is_end_stream(&self) -> bool {
        self.body.as_ref().is_none_or(HttpBody::is_end_stream)
    }

    fn size_hint(&self) -> SizeHint {
        self.body.as_ref().map(HttpBody::size_hint).unwrap_or_default()
    }
}

impl Drop for RecoverableBody {
    fn drop(&mut self) {
        if let Some(body) = self.body.take().filter(|body| !body.is_end_stream()) {
            self.left.put(UnreadBody { body, is_read: self.is_read });
        }
    }
}
