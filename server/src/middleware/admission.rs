//! Admission control: limits the requests in flight per network, and sheds load when the CPU cannot keep up.

use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::response::{IntoResponse as _, Response};
use http::{StatusCode, header};
use postern_app::api::{InternalErrorKind, Problem, problem_kind};
use postern_core::model::Network;
use postern_core::rules::quota::{Permit, Quota};

use super::errors::ErrorFormat;
use crate::listener::IPV6_48_MULTIPLIER;
use crate::telemetry::RateLimit;

/// The process is overloaded if this many handlers are running, and tasks wait this long for a CPU.
const OVERLOAD: Overload = Overload { handlers: 256, delay: Duration::from_millis(2) };

struct Overload {
    handlers: usize,
    delay: Duration,
}

/// Why a request is not admitted.
#[derive(Debug, PartialEq, Eq)]
pub enum Rejection {
    NetworkLimit,
    Overload,
}

pub struct Admission {
    /// Connection limits do not limit requests: HTTP/2 multiplexes them, and a proxy's clients share its connections.
    quota: Quota,
    per_network: usize,
    overload: Overload,
    /// Cloned for every running handler, in order to count them.
    handlers: Arc<()>,
    limit_log: RateLimit,
    overload_log: RateLimit,
}

impl Admission {
    pub fn new(per_network: usize) -> Self {
        Self {
            quota: Quota::new(usize::MAX, per_network).with_site_factor(IPV6_48_MULTIPLIER),
            per_network,
            overload: OVERLOAD,
            handlers: Arc::default(),
            limit_log: RateLimit::default(),
            overload_log: RateLimit::default(),
        }
    }

    /// Returns a permit, to be held until the response is sent. Requests without a network have no per-network limit.
    pub async fn admit(&self, network: Option<Network>, may_shed: bool) -> Result<Permit, Rejection> {
        if may_shed && self.is_overloaded().await {
            if let Some(suppressed) = self.overload_log.permit() {
                tracing::warn!(suppressed, "request rejected: the process is overloaded");
            }
            return Err(Rejection::Overload);
        }
        self.quota.acquire(network).map_err(|_| {
            if let Some((network, suppressed)) = network.zip(self.limit_log.permit()) {
                let limit = self.per_network;
                tracing::warn!(%network, limit, suppressed, "request rejected: network has too many in flight");
            }
            Rejection::NetworkLimit
        })
    }

    /// Counts a handler as running until the result is dropped.
    pub fn begin_handler(&self) -> Arc<()> {
        Arc::clone(&self.handlers)
    }

    /// The number of handlers alone does not decide, because they may only be waiting. Otherwise a few networks could
    /// lock out all others with slow requests.
    async fn is_overloaded(&self) -> bool {
        if Arc::strong_count(&self.handlers) <= self.overload.handlers {
            return false;
        }
        let queued_at = Instant::now();
        tokio::task::yield_now().await;
        queued_at.elapsed() >= self.overload.delay
    }
}

impl Rejection {
    /// Returns a 503 response. It is never a rendered page, because rejecting has to cost less than serving.
    pub fn into_response(self, format: ErrorFormat) -> Response {
        let text = match self {
            Self::NetworkLimit => "Too many requests from your network are in progress. Try again in a few seconds.",
            Self::Overload => "The portal is overloaded. Try again in a few seconds.",
        };
        let secs = InternalErrorKind::RETRY_AFTER;
        match format {
            ErrorFormat::Problem => Problem::new(problem_kind::OVERLOADED, text).retry_after(secs).into_response(),
            ErrorFormat::Page => (StatusCode::SERVICE_UNAVAILABLE, [(header::RETRY_AFTER, secs)], text).into_response(),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use futures::FutureExt as _;

    use super::*;

    fn admit(admission: &Admission, network: Option<Network>) -> Option<Permit> {
        admission.admit(network, true).now_or_never().expect("no handler is running").ok()
    }

    #[test]
    fn request_without_client_network_is_exempt_from_quota() {
        let admission = Admission::new(2);
        let begin = || admit(&admission, Some(Network::LOCAL));
        let permits = [begin(), begin()];
        assert!(permits.iter().all(Option::is_some) && begin().is_none());
        assert!(admit(&admission, None).is_some());
        drop(permits);
        assert!(begin().is_some());
    }

    #[test]
    fn ipv6_48_prefix_has_shared_request_quota() {
        let admission = Admission::new(2);
        let begin =
            |site, number| admit(&admission, Some(IpAddr::from([0x2001, 0xdb8, site, number, 0, 0, 0, 1]).into()));
        let permits: Vec<_> = (0..8).map(|number| begin(1, number)).collect();
        assert!(permits.iter().all(Option::is_some) && begin(1, 8).is_none() && begin(2, 1).is_some());
        drop(permits);
        assert!(begin(1, 8).is_some());
    }

    #[tokio::test]
    async fn load_is_shed_only_if_many_handlers_run_and_tasks_are_delayed() {
        let with_delay = |delay| Admission { overload: Overload { handlers: 2, delay }, ..Admission::new(8) };
        let delayed = with_delay(Duration::ZERO);
        let first = delayed.begin_handler();
        assert!(delayed.admit(None, true).await.is_ok());
        let _second = delayed.begin_handler();
        assert_eq!(delayed.admit(None, true).await.err(), Some(Rejection::Overload));
        assert!(delayed.admit(None, false).await.is_ok(), "probes are exempt");
        drop(first);
        assert!(delayed.admit(None, true).await.is_ok());

        let idle = with_delay(Duration::MAX);
        let _waiting = [idle.begin_handler(), idle.begin_handler(), idle.begin_handler()];
        assert!(idle.admit(None, true).await.is_ok());
    }
}
