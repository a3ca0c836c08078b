//! Accepts connections, terminates TLS, and enforces connection limits and timeouts.

mod accept;
pub(crate) mod acme;
mod activity;
mod connection;
mod limits;
mod proxies;
mod stream;
mod tls;

pub(crate) use accept::{Listener, bind, bind_error};
pub(crate) use connection::InFlight;
pub(crate) use limits::{ConnectionCaps, IPV6_48_MULTIPLIER};
pub(crate) use proxies::{Client, FORWARD_AUTH_PATHS, FORWARDED_FOR, TrustedProxies, parse_hop};
pub(crate) use tls::{Certificate, CertificateResolver, TlsAcceptor};
