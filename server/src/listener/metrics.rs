//! Serves `/metrics` for Prometheus on a separate listener (`metrics.address`), without password, session or cookie.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use http::header::{CACHE_CONTROL, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS};
use postern_app::Services;
use tokio::net::TcpListener;

use crate::config::ConnectionLimits;
use crate::connections::{BindError, Bounds, Listener, Peers, TrustedProxies, bind};
use crate::figures::PortalMetrics;
use crate::http::headers;
use crate::mail::MailHealth;
use crate::telemetry::Telemetry;

/// The maximum number of connections. Prometheus needs only one.
const CONNECTIONS: usize = 32;

/// How often recorded samples are aggregated, even if nobody requests the metrics.
const SUM_UP: Duration = Duration::from_secs(5);

/// A bound socket that does not accept connections yet.
pub struct MetricsListener {
    socket: TcpListener,
    address: SocketAddr,
}

/// Sources of the values that are read for each request.
#[derive(Clone)]
pub struct Watched {
    pub mail: Arc<MailHealth>,
    pub portal: Arc<Services>,
    /// `None` when another subscriber writes the logs.
    pub telemetry: Option<Telemetry>,
}

#[derive(Clone)]
struct MetricsState {
    figures: PortalMetrics,
    watched: Watched,
}

impl MetricsListener {
    pub async fn bind(address: SocketAddr) -> Result<Self, BindError> {
        let socket = bind("metrics.address", address).await?;
        // It is known unless 0 was configured, which asks for any port.
        let address = socket.local_addr().unwrap_or(address);
        Ok(Self { socket, address })
    }

    /// Returns the bound address, with the actual port where 0 was configured.
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// Serves until `stop`. Responses in progress are aborted then.
    pub async fn serve(self, figures: PortalMetrics, watched: Watched, stop: impl Future<Output = ()> + Send) {
        let router =
            Router::new().route("/metrics", get(show)).with_state(MetricsState { figures: figures.clone(), watched });
        let peers = Peers {
            bounds: Bounds { total: CONNECTIONS, per_network: CONNECTIONS },
            proxies: TrustedProxies::new(&[]),
        };
        let listener =
            Listener::new(self.socket, peers, ConnectionLimits::default()).with_headers(headers::common(false));
        let serving = listener.serve(router, std::future::pending());
        let summing = async {
            let mut ticks = tokio::time::interval(SUM_UP);
            loop {
                ticks.tick().await;
                figures.sum_up();
            }
        };
        tokio::select! {
            () = serving => {}
            () = summing => {}
            () = stop => {}
        }
    }
}

async fn show(State(MetricsState { figures, watched }): State<MetricsState>) -> Response {
    let lost_lines = watched.telemetry.map_or(0, |telemetry| telemetry.lost_lines());
    figures.record(watched.mail.is_up(), lost_lines);
    if let Some(time) = watched.portal.maintenance.store_emptied_at() {
        figures.record_emptied_store(time);
    }
    let headers = [
        (CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8"),
        (CACHE_CONTROL, "no-store"),
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (headers, figures.text()).into_response()
}
