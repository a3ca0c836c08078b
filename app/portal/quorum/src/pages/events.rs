//! Sends the live progress of a quorum session as server-sent events (WHATWG HTML §9.2). Each stream polls the store
//! once a second, because a share may be submitted to another server instance.

use std::convert::Infallible;
use std::time::Duration;

use axum::Extension;
use axum::extract::{Path, State};
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use futures::{Stream, StreamExt as _, stream};
use http::{StatusCode, header};
use leptos::view;
use postern_core::model::{Network, QuorumId};
use postern_core::rules::quota::{Permit, Quota};
use postern_web::api::ApiRouter;
use postern_web::ui::{Site, error_reply, render_document};
use tokio_util::sync::CancellationToken;

use super::components::{Missing, MissingPage};
use crate::error::UseCaseError;
use crate::service::Quorum;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const MAX_STREAMS: usize = 512;
const MAX_STREAMS_PER_NETWORK: usize = 32;
const RETRY_AFTER_SECS: u64 = 30;

/// Limits the open event streams, and closes them on shutdown.
#[derive(Clone)]
pub struct Streams {
    quota: Quota,
    shutdown: CancellationToken,
}

impl Streams {
    /// Sets the limits on open event streams. One IP network may have `max_requests` requests in progress, and at most
    /// half of those may be streams.
    pub fn new(max_requests: usize) -> Self {
        let quota = Quota::new(MAX_STREAMS, MAX_STREAMS_PER_NETWORK.min(max_requests / 2));
        Self { quota, shutdown: CancellationToken::new() }
    }

    /// Ends all event streams for shutdown. A stream that is opened afterwards ends at once.
    pub fn close(&self) {
        self.shutdown.cancel();
    }
}

pub fn routes(quorum: Quorum, streams: Streams) -> ApiRouter<Site> {
    ApiRouter::new().route("/quorum/{id}/events", get(subscribe).layer(Extension((quorum, streams))))
}

async fn subscribe(
    State(site): State<Site>,
    Extension((quorum, streams)): Extension<(Quorum, Streams)>,
    Extension(network): Extension<Network>,
    Path(id): Path<String>,
) -> Response {
    let missing_page = |missing: Missing| {
        let html = render_document(&site, "", missing.message().title, &[], || view! { <MissingPage missing /> });
        (missing.status(), Html(html)).into_response()
    };

    let Ok(id) = id.parse() else { return missing_page(Missing::UnknownSession) };
    let progress = match quorum.progress(&id).await {
        Ok(progress) => progress.to_json(),
        Err(UseCaseError::Refused(refusal)) => return missing_page(Missing::session(&refusal)),
        Err(UseCaseError::InternalError(error)) => {
            return error_reply(&error.into(), &site, &format!("/quorum/{id}")).into_response();
        }
    };
    let Ok(permit) = streams.quota.acquire(network) else {
        return (StatusCode::TOO_MANY_REQUESTS, [(header::RETRY_AFTER, RETRY_AFTER_SECS)]).into_response();
    };

    let events = Subscription { quorum, id, progress, _permit: permit }.into_events();
    let events = events.take_until(streams.shutdown.cancelled_owned()).map(Ok::<_, Infallible>);
    // Tell proxies not to cache or buffer the response, because that would delay the events.
    let headers = [("cache-control", "no-store"), ("x-accel-buffering", "no")];
    (headers, Sse::new(events).keep_alive(KeepAlive::default())).into_response()
}

struct Subscription {
    quorum: Quorum,
    id: QuorumId,
    /// The approval counts that were last sent to the browser, as JSON.
    progress: String,
    _permit: Permit,
}

impl Subscription {
    fn into_events(self) -> impl Stream<Item = Event> {
        stream::iter([self.progress.clone()])
            .chain(stream::unfold(self, Self::next_change))
            .map(|progress| Event::default().event("progress").data(progress))
            .chain(stream::iter([Event::default().event("over").data("over")]))
    }

    /// Waits for the progress to change. Returns `None` when the session has ended.
    #[expect(clippy::disallowed_methods, reason = "the interval between polls")]
    async fn next_change(self) -> Option<(String, Self)> {
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            match self.quorum.progress(&self.id).await.map(|progress| progress.to_json()) {
                Ok(progress) if progress != self.progress => {
                    return Some((progress.clone(), Self { progress, ..self }));
                }
                Err(UseCaseError::Refused(_)) => return None,
                // No change, or a transient store error: keep polling.
                Ok(_) | Err(UseCaseError::InternalError(_)) => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    fn open_all(streams: &Streams, host: u8) -> Vec<Permit> {
        std::iter::from_fn(|| streams.quota.acquire(Network::from(IpAddr::from([192, 0, 2, host]))).ok()).collect()
    }

    #[test]
    fn open_event_streams_are_limited_per_ip_network_and_in_total() {
        assert_eq!(open_all(&Streams::new(6), 0).len(), 3);

        let streams = Streams::new(256);
        assert_eq!(open_all(&streams, 0).len(), MAX_STREAMS_PER_NETWORK);

        let mut permits: Vec<_> = (0..=255).flat_map(|host| open_all(&streams, host)).collect();
        assert_eq!(permits.len(), MAX_STREAMS);

        permits.remove(0);
        assert_eq!(open_all(&streams, 0).len(), 1);
    }
}
