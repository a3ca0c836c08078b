//! Connects to a name with several addresses, so that a silent one does not hold up the next (RFC 8305 §5).
//!
//! Tokio, lettre, ldap3 and fred try one address after the other. So does hyper, within each address family.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use itertools::Itertools as _;
use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use tokio::net::{TcpStream, ToSocketAddrs, lookup_host};
use tokio::time::sleep;

/// The head start of each attempt (RFC 8305 §5).
const ATTEMPT_DELAY: Duration = Duration::from_millis(250);

/// Starts an attempt for each address in turn, while the earlier ones continue. Returns the first success, or else the
/// last error. The caller sets the timeout.
pub async fn race<T, E, F>(server: impl ToSocketAddrs, attempt: impl Fn(SocketAddr) -> F) -> Result<T, E>
where
    E: From<io::Error>,
    F: Future<Output = Result<T, E>>,
{
    let mut addresses = interleave_families(lookup_host(server).await?.collect()).into_iter();
    let mut attempts = FuturesUnordered::new();
    let mut last_error = E::from(io::Error::other("the host has no address"));

    loop {
        attempts.extend(addresses.next().map(&attempt));
        tokio::select! {
            result = attempts.next() => match result {
                Some(Ok(winner)) => return Ok(winner),
                Some(Err(error)) => last_error = error,
                None => return Err(last_error),
            },
            () = sleep(ATTEMPT_DELAY) => {}
        }
    }
}

/// Alternates between IPv6 and IPv4, beginning with the system's first choice (RFC 8305 §4).
fn interleave_families(addresses: Vec<SocketAddr>) -> Vec<SocketAddr> {
    let prefers_ipv6 = addresses.first().is_some_and(SocketAddr::is_ipv6);
    let (preferred, others): (Vec<_>, Vec<_>) = addresses.into_iter().partition(|it| it.is_ipv6() == prefers_ipv6);
    preferred.into_iter().interleave(others).collect()
}

/// Returns the first TCP connection that is accepted.
pub async fn connect(server: impl ToSocketAddrs) -> io::Result<TcpStream> {
    race(server, TcpStream::connect).await
}

/// Chooses an address for a library that opens its own sockets. If there are several, this costs a connection.
pub async fn choose_address(server: impl ToSocketAddrs) -> io::Result<SocketAddr> {
    let addresses: Vec<SocketAddr> = lookup_host(server).await?.collect();
    match addresses.as_slice() {
        [only] => Ok(*only),
        several => connect(several).await?.peer_addr(),
    }
}

/// Chooses the address of one server for an HTTP client. Other names, such as that of a proxy, are only looked up,
/// because a resolver is not told their port.
#[derive(Clone, Debug)]
pub struct Resolver(Option<Url>);

impl Resolver {
    /// An invalid URL is left for the HTTP client to report.
    pub fn for_url(url: &str) -> Self {
        Self(url.parse().ok())
    }

    pub async fn lookup(self, name: String) -> io::Result<Vec<SocketAddr>> {
        let server = self.0.filter(|url| url.host_str() == Some(name.as_str()));
        if let Some(port) = server.and_then(|url| url.port_or_known_default()) {
            Ok(vec![choose_address((name, port)).await?])
        } else {
            Ok(lookup_host((name, 0)).await?.collect())
        }
    }
}

impl Resolve for Resolver {
    fn resolve(&self, name: Name) -> Resolving {
        let lookup = self.clone().lookup(name.as_str().to_owned());
        Box::pin(async move { Ok(Box::new(lookup.await?.into_iter()) as Addrs) })
    }
}
