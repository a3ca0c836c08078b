//! `postern health`: asks the portal with this configuration whether it is alive, for containers without other programs.

use std::error::Error;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use rustls::AlertDescription;

use crate::config::Config;
use crate::health::PATHS;
use crate::telemetry::with_causes;

const TIMEOUT: Duration = Duration::from_secs(5);

/// Error returned when the portal is not alive.
#[derive(Debug, thiserror::Error)]
#[error("the portal at {address} does not answer: {why}")]
pub struct NotAlive {
    address: SocketAddr,
    why: String,
}

/// Asks the portal whether it is alive.
pub async fn check(config: &Config) -> Result<(), NotAlive> {
    let address = reachable(config.address);
    match ask(config, address).await {
        Err(error) if !has_no_certificate(&error) => Err(NotAlive { address, why: with_causes(&error) }),
        _ => Ok(()),
    }
}

/// Whether the portal is alive, but nobody can connect, since it has no certificate yet.
pub async fn waits_for_certificate(config: &Config) -> bool {
    ask(config, reachable(config.address)).await.is_err_and(|error| has_no_certificate(&error))
}

async fn ask(config: &Config, address: SocketAddr) -> reqwest::Result<()> {
    let scheme = if config.tls.is_some() { "https" } else { "http" };
    // Its certificate is for the public origin, and this request never leaves the machine.
    let client =
        reqwest::Client::builder().no_proxy().timeout(TIMEOUT).tls_danger_accept_invalid_certs(true).build()?;
    let [alive, _] = PATHS;
    client.get(format!("{scheme}://{address}{alive}")).send().await?.error_for_status().map(drop)
}

/// Whether the portal refused the handshake since it has no certificate yet. It is alive then, and orders one; a restart would
/// only interrupt that.
fn has_no_certificate(error: &reqwest::Error) -> bool {
    let mut cause = error.source();
    while let Some(found) = cause {
        if matches!(error_of_tls(found), Some(rustls::Error::AlertReceived(AlertDescription::AccessDenied))) {
            return true;
        }
        cause = found.source();
    }
    false
}

/// Returns the error of TLS in an error, which may be wrapped in several of I/O.
fn error_of_tls<'a>(error: &'a (dyn Error + 'static)) -> Option<&'a rustls::Error> {
    match error.downcast_ref::<io::Error>() {
        Some(wrapped) => error_of_tls(wrapped.get_ref()?),
        None => error.downcast_ref(),
    }
}

/// Returns the address at which this machine reaches a listener.
fn reachable(address: SocketAddr) -> SocketAddr {
    let ip = match address.ip() {
        IpAddr::V4(Ipv4Addr::UNSPECIFIED) => Ipv4Addr::LOCALHOST.into(),
        IpAddr::V6(Ipv6Addr::UNSPECIFIED) => Ipv6Addr::LOCALHOST.into(),
        ip => ip,
    };
    SocketAddr::new(ip, address.port())
}
