//! Serves the requests of one connection, by HTTP/1.1 or HTTP/2.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::ConnectInfo;
use axum::response::{IntoResponse as _, Response};
use http::{HeaderMap, HeaderValue, Request, StatusCode, header};
use http_body::{Body as HttpBody, Frame, SizeHint};
use hyper::body::Incoming;
use hyper::server::conn::{http1, http2};
use hyper::service::{Service as _, service_fn};
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::graceful::GracefulConnection;
use hyper_util::service::TowerToHyperService;
use postern_core::rules::quota::Permit;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::accept::Exchange;
use super::activity::Activity;
use super::stream::{GuardedStream, PROGRESS};

/// The maximum size of a request header including the request line, in bytes.
const LONGEST_HEADER: usize = 32 * 1024;

/// The size of the parts in which a response is passed on by HTTP/2, in bytes. The library keeps what the peer does not take,
/// and asks for the next part only when it does.
const PART: usize = 16 * 1024;

/// How long a connection may last after its last request was accepted.
const LAST: Duration = Duration::from_mins(10);

/// The protocol that client and server have agreed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protocol {
    Http1,
    Http2,
}

/// Serves requests until the connection ends.
pub(super) async fn serve<S: AsyncRead + AsyncWrite + Send + Unpin + 'static>(
    stream: S,
    protocol: Protocol,
    peer: SocketAddr,
    activity: Arc<Activity>,
    exchange: Exchange,
    router: Router,
    stopped: watch::Receiver<bool>,
) {
    let (limits, requests, common) = (exchange.limits, exchange.requests.clone(), Arc::clone(&exchange.headers));
    let proxies = exchange.proxies.clone();
    let stream = TokioIo::new(GuardedStream::new(stream, Arc::clone(&activity), exchange));
    let (answering, served) = (Arc::clone(&activity), AtomicUsize::new(0));
    let router = TowerToHyperService::new(router);
    let service = service_fn(move |request: Request<Incoming>| {
        let place = requests.begin(proxies.limited(peer.ip(), &request));
        let progress = InProgress::begin(&answering, served.fetch_add(1, Ordering::Relaxed) + 1, place);
        let is_last = progress.number == limits.requests;
        if is_last {
            answering.close(LAST);
        }
        let mut request = request.map(Body::new);
        if protocol == Protocol::Http2 {
            join_cookies(request.headers_mut());
        }
        request.extensions_mut().insert(ConnectInfo(peer));
        request.extensions_mut().insert(limits);
        request.extensions_mut().insert(Arc::clone(&answering));
        let answer = progress.place.is_some().then(|| router.call(request));
        let common = Arc::clone(&common);
        async move {
            let mut answer = match answer {
                Some(answer) => answer.await?,
                None => refusal(&common),
            };
            if is_last && protocol == Protocol::Http1 {
                answer.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
            }
            let transfer = (protocol == Protocol::Http2).then(Transfer::default);
            Ok::<_, Infallible>(answer.map(|body| Answer { body, progress, transfer }))
        }
    });
    match protocol {
        Protocol::Http1 => {
            let mut http = http1::Builder::new();
            // A client may close its sending side after a request. The request is still processed.
            http.half_close(true);
            // The stream enforces the time limits, since the library has only one limit for both headers and idle connections.
            http.max_header_size(LONGEST_HEADER).max_buf_size(2 * LONGEST_HEADER).header_read_timeout(None);
            run(http.serve_connection(stream, service), &activity, stopped).await;
        }
        Protocol::Http2 => {
            activity.multiplex();
            let mut http = http2::Builder::new(TokioExecutor::new());
            http.max_header_list_size(u32::try_from(LONGEST_HEADER).unwrap_or(u32::MAX));
            http.max_concurrent_streams(limits.streams).max_pending_accept_reset_streams(limits.resets);
            run(http.serve_connection(stream, service), &activity, stopped).await;
        }
    }
}

/// Runs a connection until it ends. It ends gracefully when it has to make room, and when the process stops. By HTTP/2 this
/// needs an answer of the peer, which could otherwise go on for ever, so that there is a time limit.
async fn run(connection: impl GracefulConnection, activity: &Activity, mut stopped: watch::Receiver<bool>) {
    let mut connection = pin!(connection);
    let mut end = pin!(sleep(Duration::MAX));
    let mut is_ending = false;
    loop {
        tokio::select! {
            // Errors are caused by the peer, or the stream has counted them.
            _ = connection.as_mut() => break,
            () = end.as_mut() => break,
            patience = activity.closed() => {
                if !is_ending {
                    connection.as_mut().graceful_shutdown();
                    is_ending = true;
                }
                let at_the_latest = (Instant::now() + patience).min(end.deadline());
                end.as_mut().reset(at_the_latest);
            }
            _ = stopped.wait_for(|stopped| *stopped), if !is_ending => {
                connection.as_mut().graceful_shutdown();
                is_ending = true;
            }
        }
    }
}

/// Returns the response to a request of a network that has too many in progress.
fn refusal(common: &HeaderMap) -> Response {
    let words = "Too many requests from your network are in progress. Try again in a few seconds.\n";
    let mut response = (StatusCode::SERVICE_UNAVAILABLE, [(header::RETRY_AFTER, "5")], words).into_response();
    response.headers_mut().extend(common.clone());
    response
}

/// Joins the lines into which HTTP/2 may split cookies (RFC 9113 8.2.3).
fn join_cookies(headers: &mut HeaderMap) {
    if headers.get_all(header::COOKIE).iter().nth(1).is_none() {
        return;
    }
    let lines: Vec<_> = headers.get_all(header::COOKIE).iter().map(HeaderValue::as_bytes).collect();
    if let Ok(cookies) = HeaderValue::from_bytes(&lines.join(&b"; "[..])) {
        headers.insert(header::COOKIE, cookies);
    }
}

/// A request that is being answered. It is dropped when the response was passed on completely, or when the client cancels the
/// request, which by HTTP/2 does not end the connection.
struct InProgress {
    activity: Arc<Activity>,
    /// Counts the requests of the connection, from 1.
    number: usize,
    /// `None`: its network has too many in progress, and this one is refused.
    place: Option<Permit>,
}

impl InProgress {
    fn begin(activity: &Arc<Activity>, number: usize, place: Option<Permit>) -> Self {
        activity.begin_answer();
        Self { activity: Arc::clone(activity), number, place }
    }
}

impl Drop for InProgress {
    fn drop(&mut self) {
        self.activity.end_answer(self.number);
    }
}

/// A response body.
struct Answer {
    body: Body,
    progress: InProgress,
    /// By HTTP/2.
    transfer: Option<Transfer>,
}

/// The progress of a response by HTTP/2. Several share a connection, so its stream cannot tell which one the peer does not
/// receive.
#[derive(Default)]
struct Transfer {
    /// The number of bytes that were taken since the time limit began.
    taken: usize,
    /// What is left of a frame of the body.
    rest: Bytes,
}

impl Transfer {
    fn poll_part(
        &mut self,
        body: &mut Body,
        InProgress { activity, number, .. }: &InProgress,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        if self.rest.is_empty() {
            let Poll::Ready(frame) = HttpBody::poll_frame(Pin::new(&mut *body), cx) else {
                // The peer has everything, and waits for more.
                self.taken = 0;
                activity.end_transfer(*number);
                return Poll::Pending;
            };
            match frame.map(|frame| frame.map(Frame::into_data)) {
                Some(Ok(Ok(data))) => self.rest = data,
                Some(Ok(Err(other))) => return Poll::Ready(Some(Ok(other))),
                Some(Err(error)) => return Poll::Ready(Some(Err(error))),
                None => return Poll::Ready(None),
            }
        }
        if self.taken == 0 || self.taken >= PROGRESS {
            self.taken = 0;
            activity.begin_transfer(*number);
        }
        let part = self.rest.split_to(self.rest.len().min(PART));
        self.taken += part.len();
        Poll::Ready(Some(Ok(Frame::data(part))))
    }
}

impl HttpBody for Answer {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Self::Data>, Self::Error>>> {
        let Self { body, progress, transfer } = &mut *self;
        match transfer {
            Some(transfer) => transfer.poll_part(body, progress, cx),
            None => HttpBody::poll_frame(Pin::new(body), cx),
        }
    }

    fn is_end_stream(&self) -> bool {
        self.transfer.as_ref().is_none_or(|transfer| transfer.rest.is_empty()) && self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}
