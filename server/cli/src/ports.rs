//! Binds the portal's port, and suggests a free one if the port or the store is taken.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

use anyhow::{Result, anyhow};
use postern_config::Config;
use postern_listener::{bind, bind_error};
use postern_store::OpenError;

use crate::launch;

/// Binds the portal's address.
///
/// # Errors
///
/// Fails if the address is taken or unavailable. For a demo or a local portal, the error names a free one.
pub async fn listen(config: &Config) -> Result<tokio::net::TcpListener> {
    let socket = match shadowing_address(config, config.address) {
        Some(address) => Err(bind_error("address", address, &ErrorKind::AddrInUse.into())),
        None => bind("address", config.address).await,
    };
    socket.map_err(|error| match free_address(config) {
        Some(address) if config.is_demo() => {
            let demo = launch::command_without(&["--address", "--public-origin"], "demo");
            anyhow!("{error}. For example, run `{demo} --address {address}`")
        }
        // Suggest only the variable and the flag. A complete command line would have to include the mail server's
        // password.
        Some(address) if config.public_origin.is_loopback() => {
            anyhow!("{error}. For example, start it with POSTERN_ADDRESS={address} or --port {}", address.port())
        }
        _ => error,
    })
}

/// Detects another program that listens on the same port at `[::1]`, and returns that address. Browsers try IPv6 first
/// for `localhost`, so they would reach that program instead of Postern.
pub(super) fn shadowing_address(config: &Config, address: SocketAddr) -> Option<SocketAddr> {
    let ipv6 = SocketAddr::from((Ipv6Addr::LOCALHOST, address.port()));
    if !config.public_origin.is_loopback() || address.is_ipv6() {
        return None;
    }

    // Test by connecting and not by binding, because on macOS binding succeeds even while another program listens on
    // all addresses.
    let stream = TcpStream::connect_timeout(&ipv6, Duration::from_secs(1)).ok()?;
    // A socket can connect to itself if the system happens to pick the target port as its source port. Do not mistake
    // that for another program.
    (stream.local_addr().ok()? != ipv6).then_some(ipv6)
}

/// If a demo cannot start because its store is in use, extends the error with a command that starts a second demo, on a
/// free port and in another directory. Other errors are returned unchanged.
pub fn explain_open_error(config: &Config, error: anyhow::Error) -> anyhow::Error {
    if !config.is_demo() || !error.downcast_ref::<OpenError>().is_some_and(OpenError::is_in_use) {
        return error;
    }

    let Some(address) = free_address(config) else { return error };
    let demo = launch::command_without(&["--address", "--public-origin", "--data-dir"], "demo");
    anyhow!("{error}, or run `{demo} --address {address} --data-dir demo-data-{}`", address.port())
}

/// Finds a free port from 3000 to 3099, to suggest when the configured one is taken. The IP address is loopback if the
/// configured address is, and otherwise `0.0.0.0`.
fn free_address(config: &Config) -> Option<SocketAddr> {
    let ip = if config.address.ip().is_loopback() { Ipv4Addr::LOCALHOST } else { Ipv4Addr::UNSPECIFIED };
    (3000..3100_u16)
        .map(|port| SocketAddr::from((ip, port)))
        .find(|address| shadowing_address(config, *address).is_none() && TcpListener::bind(address).is_ok())
}

#[cfg(test)]
mod tests {
    use postern_config::ConfigSources;

    use super::*;

    #[test]
    fn second_demo_on_a_store_names_a_command_with_another_directory() {
        let config = Config::load(&ConfigSources::default()).expect("valid settings");
        let explain = |cause: &str| explain_open_error(&config, OpenError(cause.to_owned()).into()).to_string();

        let error = explain("another process has it open. Stop that process first");
        assert!(error.contains("`postern demo --address 127.0.0.1:") && error.contains(" --data-dir "), "{error}");
        assert_eq!(explain("the disk is full"), "the disk is full");
    }
}
