//! Determines the client's network. If a trusted proxy omits the client address, all its clients share one rate limit;
//! this is recorded in a metric and logged once a minute.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use axum::extract::{ConnectInfo, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::request::Parts;
use http::{HeaderName, header};
use ipnet::IpNet;
use metrics::counter;
use postern_app::gate::api::ProxyTrust;
use postern_core::model::Network;

use crate::health;
use crate::listener::{Client, FORWARDED_FOR, TrustedProxies};
use crate::telemetry::RateLimit;
use crate::telemetry::metrics::UNKNOWN_CLIENTS;

const REAL_IP: HeaderName = HeaderName::from_static("x-real-ip");

/// The trusted proxies, and rate limits for log lines about them.
#[derive(Clone, Debug)]
pub struct Proxies {
    trusted: TrustedProxies,
    logs: Arc<LogLimits>,
}

#[derive(Debug, Default)]
struct LogLimits {
    untrusted: RateLimit,
    header_error: RateLimit,
    gate_untrusted: RateLimit,
    gate_malformed: RateLimit,
}

impl Proxies {
    pub fn new(networks: &[IpNet]) -> Self {
        Self { trusted: TrustedProxies::new(networks), logs: Arc::default() }
    }

    pub fn trusted(&self) -> TrustedProxies {
        self.trusted.clone()
    }

    /// Logs and counts proxies that are misconfigured.
    fn report(&self, peer: IpAddr, client: Client, request: &Request) {
        let headers = request.headers();
        if !self.trusted.contains(peer)
            && headers.contains_key(FORWARDED_FOR)
            && let Some(suppressed) = self.logs.untrusted.permit()
        {
            tracing::warn!(%peer, suppressed, "ignored X-Forwarded-For: its sender is not in trusted_proxies");
        }
        // Health checks originate at the load balancer, so they have no `X-Forwarded-For`.
        let Some(header_error) = client.header_error.filter(|_| !health::PATHS.contains(&request.uri().path())) else {
            return;
        };
        counter!(UNKNOWN_CLIENTS, "reason" => header_error.name()).increment(1);
        if let Some(suppressed) = self.logs.header_error.permit() {
            let reason = header_error.name();
            let (real_ip, forwarded) = (headers.contains_key(REAL_IP), headers.contains_key(header::FORWARDED));
            tracing::warn!(
                proxy = %client.address, reason, has_x_real_ip = real_ip, has_forwarded = forwarded, suppressed,
                "a trusted proxy sent no client IP in X-Forwarded-For; its clients share one rate limit"
            );
        }
    }
}

pub async fn layer(
    State(proxies): State<Proxies>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    mut request: Request,
    next: Next,
) -> Response {
    let client = proxies.trusted.client(peer.ip(), request.headers());
    proxies.report(peer.ip(), client, &request);
    request.extensions_mut().insert(Network::from(client.address));
    next.run(request).await
}

impl ProxyTrust for Proxies {
    fn client_network(&self, request: &Parts) -> Option<Network> {
        let peer = request.extensions.get::<ConnectInfo<SocketAddr>>()?.ip().to_canonical();
        let is_trusted = self.trusted.contains(peer);
        if !is_trusted && let Some(suppressed) = self.logs.gate_untrusted.permit() {
            tracing::warn!(%peer, suppressed, "forward auth request from a peer that is not in trusted_proxies (403)");
        }
        is_trusted.then(|| self.trusted.client(peer, &request.headers).address.into())
    }

    fn report_malformed(&self, route: &str) {
        if let Some(suppressed) = self.logs.gate_malformed.permit() {
            tracing::warn!(route, suppressed, "forward auth request without a valid original URL or method (403)");
        }
    }
}
