//! Connects to the Redis primary, either directly or via Sentinel discovery, and verifies its role.

use std::net::IpAddr;
use std::time::Duration;

use fred::prelude::{ClientLike as _, Config, Error, ErrorKind, FredResult, Pool, ReconnectPolicy, ServerConfig};
use fred::types::ConnectHandle;
use fred::types::config::{ClusterDiscoveryPolicy, Server};
use futures::future::{select_all, try_join_all};

use super::client::{await_connected, builder};
use super::sentinels::{Primary, Sentinels};
use super::{dns, node};

const DNS_POLL_INTERVAL: Duration = Duration::from_secs(2);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Number of pooled connections. Each connection is multiplexed.
const POOL_SIZE: usize = 4;

/// Error returned when connecting to Redis fails.
#[derive(Debug)]
pub(super) enum ConnectError {
    /// No primary is reachable. Retryable.
    Unavailable(String),
    /// Redis rejected the credentials or configuration.
    Rejected(String),
}

impl From<Error> for ConnectError {
    fn from(error: Error) -> Self {
        let fatal_prefixes = ["WRONGPASS", "NOAUTH", "NOPERM", "ERR AUTH", "ERR invalid password", "ERR DB index"];
        let is_fatal = matches!(error.kind(), ErrorKind::Auth | ErrorKind::Config | ErrorKind::Url)
            || fatal_prefixes.iter().any(|prefix| error.details().starts_with(prefix));
        if is_fatal { Self::Rejected(error.to_string()) } else { Self::Unavailable(error_message(&error)) }
    }
}

/// Extracts a readable message, because fred formats I/O errors with `Debug`.
fn error_message(error: &Error) -> String {
    let message = error.details().rsplit_once(": \"").and_then(|(_, message)| message.strip_suffix("\" }"));
    message.map_or_else(|| error.to_string(), str::to_owned)
}

/// A factory for Redis connection pools.
pub(super) struct Connector {
    config: Config,
    sentinels: Option<Sentinels>,
}

impl Connector {
    pub(super) fn new(mut config: Config) -> FredResult<Self> {
        if let ServerConfig::Clustered { policy, .. } = &mut config.server {
            // The nodes in the URL may be unavailable, so other known nodes are tried too.
            *policy = ClusterDiscoveryPolicy::UseCache;
        }
        let sentinels = Sentinels::from_config(&config)?;
        Ok(Self { config, sentinels })
    }

    /// Connects to the primary, or to a cluster.
    pub(super) async fn connect(&self) -> Result<ConnectedPool, ConnectError> {
        let connecting = tokio::time::timeout(CONNECT_TIMEOUT, self.try_connect());
        let timed_out = |_| ConnectError::Unavailable(format!("timed out after {} s", CONNECT_TIMEOUT.as_secs()));
        connecting.await.map_err(timed_out)?
    }

    async fn try_connect(&self) -> Result<ConnectedPool, ConnectError> {
        let mut config = self.config.clone();
        if let Some(sentinels) = &self.sentinels {
            let server = match sentinels.primary().await {
                Primary::At(server) => server,
                Primary::FailingOver => return Err(ConnectError::Unavailable("a failover is in progress".to_owned())),
                Primary::Unknown(reason) => return Err(ConnectError::Unavailable(reason)),
            };
            sentinels.add_reported_sentinels().await;
            config.server = ServerConfig::Centralized { server };
        }
        let mut connected = ConnectedPool::start(&config).await?;
        connected.wait().await?;
        if !connected.pool.is_clustered() {
            node::check_roles(&connected.pool).await.map_err(ConnectError::Unavailable)?;
        }
        Ok(connected)
    }

    /// Waits until a connection closes, or Sentinel or DNS reports a new primary. Returns the reason.
    pub(super) async fn wait_for_disconnect(&self, connected: &mut ConnectedPool) -> String {
        let wait_for_move = async {
            match &self.sentinels {
                Some(sentinels) => sentinels.wait_for_move(&connected.server).await,
                None => {
                    dns::wait_for_move(&connected.addresses, DNS_POLL_INTERVAL, || dns::resolve(&connected.server))
                        .await
                }
            }
        };
        tokio::select! {
            reason = wait_for_move => reason,
            error = wait_for_close(&mut connected.tasks) => error.to_string(),
        }
    }
}

/// A pool of connections. Dropping it closes them and aborts all commands in progress.
pub(super) struct ConnectedPool {
    pub pool: Pool,
    /// The server, or any node of a cluster.
    pub server: Server,
    /// The server's resolved IP addresses at connection time.
    addresses: Vec<IpAddr>,
    tasks: Vec<ConnectHandle>,
}

impl ConnectedPool {
    async fn start(config: &Config) -> FredResult<Self> {
        let mut builder = builder(config.clone());
        if config.server.is_clustered() {
            // Cluster clients reconnect to individual nodes automatically.
            builder.set_policy(ReconnectPolicy::new_exponential(0, 100, 1_000, 2));
        }
        let pool = builder.build_pool(POOL_SIZE)?;
        let server = config.server.hosts().into_iter().next();
        let server = server.ok_or_else(|| Error::new(ErrorKind::Config, "the URL has no host"))?;
        let addresses = dns::resolve(&server).await;
        let tasks = pool.connect_pool();
        Ok(Self { pool, server, addresses, tasks })
    }

    /// Waits until every connection is open or one has failed.
    async fn wait(&mut self) -> FredResult<()> {
        let connected = try_join_all(self.pool.clients().iter().map(await_connected));
        tokio::select! {
            connected = connected => connected.map(drop),
            error = wait_for_close(&mut self.tasks) => Err(error),
        }
    }
}

/// Waits until one of the connections closes.
async fn wait_for_close(tasks: &mut [ConnectHandle]) -> Error {
    match select_all(tasks).await.0 {
        Ok(Err(error)) => error,
        _ => Error::new(ErrorKind::IO, "connection closed"),
    }
}

impl Drop for ConnectedPool {
    fn drop(&mut self) {
        for task in &self.tasks {
            task.abort();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn io_errors_are_formatted_without_debug_syntax() {
        for (error, message) in [
            (io::Error::from_raw_os_error(111), "Connection refused"),
            (io::Error::other("failed to lookup address information"), "failed to lookup address information"),
        ] {
            assert_eq!(error_message(&Error::from(error)), message);
        }
        assert_eq!(
            error_message(&Error::new(ErrorKind::Timeout, "Request timed out.")),
            "Timeout Error: Request timed out."
        );
    }

    #[tokio::test]
    async fn wait_returns_error_if_connection_already_failed() {
        let config = Config::from_url("redis://127.0.0.1:1").expect("a URL");
        let mut connected = ConnectedPool::start(&config).await.expect("a pool");
        while !connected.tasks.iter().all(ConnectHandle::is_finished) {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        let result = tokio::time::timeout(Duration::from_mins(1), connected.wait()).await;
        assert!(result.expect("no timeout").is_err());
    }
}
