//! Drains a request body that was rejected without being read. Otherwise the connection of a client that is still
//! sending would be reset before it receives the response. If draining takes too long, the connection is closed (RFC
//! 9112 §9.6).

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use futures::StreamExt as _;
use http::{HeaderValue, StatusCode, header};
use http_body::{Frame, SizeHint};
use tokio::sync::oneshot;
use tokio::time::timeout;

use crate::listener::Activity;

const MAX_DRAIN_BYTES: u64 = 8 << 20;
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);

/// Drains unread request bodies. Must wrap every layer that can reject a request.
pub async fn layer(mut request: Request, next: Next) -> Response {
    if request.body().is_end_stream() {
        return next.run(request).await;
    }
    let activity = request.extensions_mut().remove::<Arc<Activity>>();
    // With `Expect: 100-continue`, the client sends no body until we start reading it (RFC 9110 §10.1.1).
    let expects_continue = request.headers().contains_key(header::EXPECT);
    let (sender, mut dropped) = oneshot::channel();
    let request =
        request.map(|body| Body::new(RecoverableBody { body, state: ReadState::Unread, on_drop: Some(sender) }));
    let mut response = next.run(request).await;
    let Ok((body, state)) = dropped.try_recv() else { return response };
    let can_keep_alive = match state {
        ReadState::Complete => true,
        // After a read error, the start of the next request is unknown.
        ReadState::Failed => false,
        _ if body.is_end_stream() => true,
        ReadState::Unread if expects_continue => false,
        _ => response.status() != StatusCode::REQUEST_TIMEOUT && timeout(DRAIN_TIMEOUT, drain(body)).await == Ok(true),
    };
    if !can_keep_alive {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
        if let Some(activity) = activity {
            activity.request_linger();
        }
    }
    response
}

/// Discards a body. Returns whether its end was reached within the size limit.
async fn drain(body: Body) -> bool {
    let declared = body.size_hint().lower();
    let (mut stream, mut received) = (body.into_data_stream(), 0);
    while declared.max(received) <= MAX_DRAIN_BYTES {
        match stream.next().await {
            Some(Ok(chunk)) => received += chunk.len() as u64,
            Some(Err(_)) => break,
            None => return true,
        }
    }
    false
}

#[derive(Clone, Copy)]
enum ReadState {
    Unread,
    Partial,
    Complete,
    Failed,
}

/// A body that is sent back to the layer when it is dropped.
struct RecoverableBody {
    body: Body,
    state: ReadState,
    on_drop: Option<oneshot::Sender<(Body, ReadState)>>,
}

impl HttpBody for RecoverableBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Self::Data>, Self::Error>>> {
        if matches!(self.state, ReadState::Complete | ReadState::Failed) {
            return Poll::Ready(None);
        }
        self.state = ReadState::Partial;
        let frame = ready!(Pin::new(&mut self.body).poll_frame(cx));
        match frame {
            None => self.state = ReadState::Complete,
            Some(Err(_)) => self.state = ReadState::Failed,
            Some(Ok(_)) => {}
        }
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

impl Drop for RecoverableBody {
    fn drop(&mut self) {
        if let Some(sender) = self.on_drop.take() {
            let _ = sender.send((std::mem::take(&mut self.body), self.state));
        }
    }
}
