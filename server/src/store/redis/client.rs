//! Timeouts and options shared by all Redis clients.

use std::time::Duration;

use fred::prelude::{Builder, Client, ClientLike, Config, FredResult, TcpConfig};
use fred::socket2::TcpKeepalive;
use fred::types::config::{Options, Server};

/// Redis command timeout, chosen so that requests fail with 503 within two seconds.
const COMMAND_TIMEOUT: Duration = Duration::from_millis(1_500);
const CONNECT_POLL_INTERVAL: Duration = Duration::from_millis(100);
/// TCP keep-alive: the idle time before the first probe, and the time between probes.
const KEEP_ALIVE: Duration = Duration::from_secs(5);

pub(super) fn builder(config: Config) -> Builder {
    let mut builder = Builder::from_config(config);
    builder
        .with_performance_config(|performance| performance.default_command_timeout = COMMAND_TIMEOUT)
        .with_connection_config(|connection| {
            connection.connection_timeout = Duration::from_secs(1);
            connection.internal_command_timeout = Duration::from_secs(1);
            connection.max_command_attempts = 1;
            connection.unresponsive.max_timeout = Some(COMMAND_TIMEOUT);
            connection.unresponsive.interval = Duration::from_millis(250);
            let keep_alive = TcpKeepalive::new().with_time(KEEP_ALIVE).with_interval(KEEP_ALIVE);
            connection.tcp = TcpConfig { keepalive: Some(keep_alive), nodelay: Some(true), ..TcpConfig::default() };
        });
    builder
}

/// Returns the default command options. Commands are never retried, because a lost reply does not mean that they did
/// not run. `max_attempts` only allows for cluster redirects.
pub(super) fn options() -> Options {
    Options { max_attempts: Some(3), timeout: Some(COMMAND_TIMEOUT), fail_fast: true, ..Options::default() }
}

/// Returns the options for a health probe, optionally pinned to a cluster node.
pub(super) fn probe_options(cluster_node: Option<Server>) -> Options {
    Options { cluster_node, max_attempts: None, ..options() }
}

/// Waits until the client is connected. Polls, because fred's `wait_for_connect` has a race condition that can miss the
/// notification.
pub(super) async fn await_connected(client: &Client) -> FredResult<()> {
    loop {
        if let Ok(connected) = tokio::time::timeout(CONNECT_POLL_INTERVAL, client.wait_for_connect()).await {
            return connected;
        }
    }
}
