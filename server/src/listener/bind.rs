//! Opens the sockets of listeners.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;

use tokio::net::TcpListener;

/// Error returned when a listener cannot have its address.
#[derive(Debug, thiserror::Error)]
#[error("{setting} {address}: {error}{}", advice(error))]
pub struct BindError {
    setting: &'static str,
    address: SocketAddr,
    error: io::Error,
}

/// Opens a socket at the address that a setting names.
pub async fn bind(setting: &'static str, address: SocketAddr) -> Result<TcpListener, BindError> {
    TcpListener::bind(address).await.map_err(|error| BindError { setting, address, error })
}

fn advice(error: &io::Error) -> &'static str {
    match error.kind() {
        ErrorKind::AddrInUse => ". Stop the program that uses this port, or choose another one",
        ErrorKind::PermissionDenied => ". Ports below 1024 need root or the capability CAP_NET_BIND_SERVICE",
        ErrorKind::AddrNotAvailable => ". This machine does not have this address; 0.0.0.0 stands for all that it has",
        _ => "",
    }
}
