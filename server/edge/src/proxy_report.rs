//! Tells `postern doctor --from-proxy` how its request arrived through the proxies. The route responds with 404 unless
//! the request proves that its sender has the master key.

use std::net::{IpAddr, SocketAddr};

use axum::extract::{ConnectInfo, State};
use axum::{Extension, Json};
use data_encoding::BASE64URL_NOPAD;
use http::{HeaderMap, HeaderName, StatusCode};
use postern_core::model::Network;
use postern_listener::{FORWARDED_FOR, TrustedProxies};
use postern_maintenance::Maintenance;
use serde::{Deserialize, Serialize};

pub const PATH: &str = "/.well-known/postern-doctor";

/// Header carrying a base64url token that proves possession of the master key.
pub const PROOF_HEADER: HeaderName = HeaderName::from_static("x-postern-doctor");

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProxyReport {
    /// The address that the connection came from.
    pub peer: IpAddr,
    /// Whether `peer` is in `trusted_proxies`.
    pub is_trusted: bool,
    /// The network that rate limits apply to.
    pub client: String,
    /// The lines of `X-Forwarded-For`.
    pub forwarded_for: Vec<String>,
}

/// Responds with the addresses and forwarding headers that Postern sees for this request.
///
/// # Errors
///
/// Fails if the request has no valid proof, with status 404.
#[allow(clippy::unused_async, reason = "an axum handler")]
pub async fn handler(
    State((maintenance, trusted)): State<(Maintenance, TrustedProxies)>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    Extension(client): Extension<Network>,
    headers: HeaderMap,
) -> Result<Json<ProxyReport>, StatusCode> {
    let proof = headers.get(PROOF_HEADER).and_then(|proof| BASE64URL_NOPAD.decode(proof.as_bytes()).ok());
    if !proof.is_some_and(|proof| maintenance.verify_canary(&proof)) {
        return Err(StatusCode::NOT_FOUND);
    }
    let lines = headers.get_all(FORWARDED_FOR).iter();
    Ok(Json(ProxyReport {
        peer: peer.ip().to_canonical(),
        is_trusted: trusted.contains(peer.ip()),
        client: client.to_string(),
        forwarded_for: lines.map(|line| String::from_utf8_lossy(line.as_bytes()).into_owned()).collect(),
    }))
}
