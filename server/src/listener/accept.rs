//! Accepts and serves connections until the process stops.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use http::HeaderMap;
use postern_core::model::Network;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::acceptor::{Acceptor, Handshake};
use super::activity::Activity;
use super::protocol::{Protocol, serve};
use super::proxies::TrustedProxies;
use super::registry::{Admission, Bounds, Registry};
use super::requests::RequestQuota;
use crate::config::ConnectionLimits;
use crate::figures::ConnectionCounters;
use crate::telemetry::RateLimit;

/// The pause after `accept` failed, for example because no file descriptors are left.
const PAUSE: Duration = Duration::from_millis(100);

/// The response to a connection that is refused, sent in one non-blocking write.
const REFUSED: &[u8] = b"HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\nretry-after: 5\r\n\
    cache-control: no-store\r\nx-content-type-options: nosniff\r\ncontent-type: text/plain; charset=utf-8\r\n\
    content-length: 60\r\n\r\nToo many connections are open. Try again in a few seconds.\r\n";

/// Limits and trusted proxies of a listener.
#[derive(Clone, Debug)]
pub struct Peers {
    pub bounds: Bounds,
    /// Proxies that the limit per network does not apply to, since each of them forwards many clients. The requests of these
    /// clients are limited instead.
    pub proxies: TrustedProxies,
}

/// A bound socket with the rules for its connections.
pub struct Listener {
    socket: TcpListener,
    registry: Registry,
    requests: RequestQuota,
    proxies: TrustedProxies,
    limits: ConnectionLimits,
    counters: ConnectionCounters,
    headers: Arc<HeaderMap>,
    tls: Option<Acceptor>,
    near_bound: RateLimit,
    refused: RateLimit,
    failed: RateLimit,
}

/// What the stream of a connection needs from its listener.
#[derive(Clone)]
pub(super) struct Exchange {
    pub limits: ConnectionLimits,
    pub counters: ConnectionCounters,
    pub network: Network,
    /// The headers that every response has.
    pub headers: Arc<HeaderMap>,
    pub proxies: TrustedProxies,
    pub requests: RequestQuota,
}

impl Listener {
    pub fn new(socket: TcpListener, peers: Peers, limits: ConnectionLimits) -> Self {
        let Peers { bounds, proxies } = peers;
        Self {
            socket,
            registry: Registry::new(bounds),
            requests: RequestQuota::new(bounds.per_network),
            proxies,
            limits,
            counters: ConnectionCounters::default(),
            headers: Arc::default(),
            tls: None,
            near_bound: RateLimit::default(),
            refused: RateLimit::default(),
            failed: RateLimit::default(),
        }
    }

    /// Adds headers to the responses that the listener makes itself.
    #[must_use]
    pub fn with_headers(self, headers: HeaderMap) -> Self {
        Self { headers: Arc::new(headers), ..self }
    }

    #[must_use]
    pub fn counted_by(self, counters: ConnectionCounters) -> Self {
        Self { counters, ..self }
    }

    #[must_use]
    pub fn encrypted_by(self, tls: Option<Acceptor>) -> Self {
        Self { tls, ..self }
    }

    /// Serves until `stop` is ready, then waits for requests in progress.
    pub async fn serve(self, router: Router, stop: impl Future<Output = ()>) {
        let mut stop = pin!(stop);
        let (stopping, stopped) = watch::channel(false);
        let mut connections = JoinSet::new();
        loop {
            tokio::select! {
                () = &mut stop => break,
                Some(_) = connections.join_next() => self.count_open(),
                accepted = self.socket.accept() => match accepted {
                    Ok((stream, peer)) => {
                        if let Some(connection) = self.admit(stream, peer, &router, &stopped) {
                            connections.spawn(connection);
                            self.count_open();
                        }
                    }
                    Err(error) if is_of_the_peer(&error) => {}
                    Err(error) => {
                        if let Some(suppressed) = self.failed.permit() {
                            tracing::error!(%error, suppressed, "connections cannot be accepted");
                        }
                        tokio::select! {
                            () = &mut stop => break,
                            () = tokio::time::sleep(PAUSE) => {}
                        }
                    }
                },
            }
        }
        drop(self.socket);
        // Sending fails only if no connection is left.
        let _ = stopping.send(true);
        while connections.join_next().await.is_some() {}
    }

    fn count_open(&self) {
        #[expect(clippy::cast_precision_loss, reason = "a few thousand")]
        self.counters.open.set(self.registry.count() as f64);
    }

    /// Returns the task that serves a new connection, if there is room for it.
    fn admit(
        &self,
        stream: TcpStream,
        peer: SocketAddr,
        router: &Router,
        stopped: &watch::Receiver<bool>,
    ) -> Option<impl Future<Output = ()> + Send + use<>> {
        let network = Network::from(peer.ip());
        let activity = Arc::new(Activity::new());
        let share_of = (!self.proxies.contains(peer.ip())).then_some(network);
        let place = match self.registry.admit(share_of, &activity) {
            Admission::Admitted(place) => place,
            Admission::Replaced(place) => {
                self.counters.replaced.increment(1);
                place
            }
            Admission::Refused => {
                self.refuse(&stream, network);
                return None;
            }
        };
        if self.registry.is_near_bound()
            && let Some(suppressed) = self.near_bound.permit()
        {
            let (open, limit) = (self.registry.count(), self.registry.bounds().total);
            tracing::warn!(open, limit, suppressed, "connections are near their limit (limits.connections)");
        }
        let exchange = Exchange {
            limits: self.limits,
            counters: self.counters.clone(),
            network,
            headers: Arc::clone(&self.headers),
            proxies: self.proxies.clone(),
            requests: self.requests.clone(),
        };
        // Without this, small packets, such as events of a stream, would wait for the peer's acknowledgement.
        let _ = stream.set_nodelay(true);
        let (tls, router, mut stopped) = (self.tls.clone(), router.clone(), stopped.clone());
        Some(async move {
            let _place = place;
            let Some(tls) = tls else {
                return serve(stream, Protocol::Http1, peer, activity, exchange, router, stopped).await;
            };
            let shaken = tokio::select! {
                shaken = timeout(exchange.limits.header, tls.accept(stream)) => shaken,
                _ = stopped.wait_for(|stopped| *stopped) => return,
                // Another connection gets its place.
                _ = activity.closed() => return,
            };
            match shaken {
                Ok(Ok(Handshake::Complete(stream, protocol))) => {
                    serve(*stream, protocol, peer, activity, exchange, router, stopped).await;
                }
                Ok(Ok(Handshake::Challenge)) => {}
                // The peer wants another host or protocol, or is too slow.
                _ => exchange.counters.no_handshake.increment(1),
            }
        })
    }

    fn refuse(&self, stream: &TcpStream, network: Network) {
        self.counters.refused.increment(1);
        if self.tls.is_none() {
            // Non-blocking: a refused peer that does not read gets no response.
            let _ = stream.try_write(REFUSED);
        }
        if let Some(suppressed) = self.refused.permit() {
            let open = self.registry.count();
            let Bounds { total, per_network } = self.registry.bounds();
            tracing::warn!(%network, open, limit = total, per_network, suppressed, "connection refused: too many are open");
        }
    }
}

/// Whether an error concerns only the connecting peer.
fn is_of_the_peer(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::ConnectionRefused | ErrorKind::ConnectionAborted | ErrorKind::ConnectionReset)
}
