//! The connections to Redis. A supervisor task replaces all of them if one closes, times out or reaches a node that is
//! not the primary. This keeps commands from reaching a demoted node.

use std::sync::Arc;
use std::time::Duration;

use fred::clients::WithOptions;
use fred::prelude::{Client, ClientLike, Config, FredResult, Pool};
use postern_core::port::StoreError;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep, timeout};

use super::client::options;
use super::connector::{ConnectError, ConnectedPool, Connector};
use super::{codec, node};
use crate::store::error::{Result, store_error};

/// Together with the command timeout, this bounds failure detection to two seconds.
const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(500);
const RETRY_INTERVAL: Duration = Duration::from_millis(100);

/// The connection pool, or the last connection error.
type State = Result<Pool, String>;

/// A handle to the connection pool. Dropping the last handle stops the supervisor and disconnects.
#[derive(Clone)]
pub(super) struct SupervisedPool {
    state: watch::Receiver<State>,
    check_now: Arc<Notify>,
}

impl SupervisedPool {
    /// Connects, retrying for up to `start_wait`, and checks version and eviction policy of every primary.
    pub async fn connect(url: &str, start_wait: Duration) -> Result<Self, String> {
        let config = Config::from_url(url).or(Err("expected a redis, rediss, redis-sentinel or redis-cluster URL"))?;
        let servers = config.server.hosts().iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
        let connector = Connector::new(config).map_err(|error| error.details().to_owned())?;
        let connected = connect_at_startup(&connector, start_wait).await;
        let connected = connected.map_err(|reason| format!("{servers} (redis.url): {reason}"))?;
        for info in node::read_all(&connected.pool).await {
            info.unwrap_or_default().check_at_startup()?;
        }
        let (sender, state) = watch::channel(Ok(connected.pool.clone()));
        let pool = Self { state, check_now: Arc::default() };
        let check_now = Arc::clone(&pool.check_now);
        tokio::spawn(async move {
            tokio::select! {
                () = supervise(&connector, connected, &sender, &check_now) => {}
                () = sender.closed() => {}
            }
        });
        Ok(pool)
    }

    pub fn get(&self) -> Result<Pool> {
        self.state.borrow().clone().map_err(StoreError)
    }

    /// Returns the next connection, round-robin.
    pub fn client(&self) -> Result<WithOptions<Client>> {
        Ok(self.get()?.next_connected().with_options(&options()))
    }

    /// Returns the first connected client. Reads share it to benefit from pipelining.
    pub fn shared_client(&self) -> Result<WithOptions<Client>> {
        let pool = self.get()?;
        let open = pool.clients().iter().find(|client| client.is_connected());
        Ok(open.unwrap_or_else(|| pool.next()).with_options(&options()))
    }

    /// Converts a Redis error, and wakes the supervisor if the node was demoted or is not ready.
    pub fn check<T>(&self, reply: FredResult<T>) -> Result<T> {
        reply.map_err(|error| {
            if ["READONLY", "MASTERDOWN", "LOADING"].iter().any(|code| error.details().contains(code)) {
                self.check_now.notify_one();
            }
            if codec::is_corruption(&error) { codec::corrupt("value") } else { store_error(error) }
        })
    }
}

/// Omits the client configuration, which contains the password.
impl std::fmt::Debug for SupervisedPool {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SupervisedPool").finish_non_exhaustive()
    }
}

async fn connect_at_startup(connector: &Connector, wait: Duration) -> Result<ConnectedPool, String> {
    let (deadline, mut is_first_attempt) = (Instant::now() + wait, true);
    loop {
        match connector.connect().await {
            Ok(connected) => return Ok(connected),
            Err(ConnectError::Unavailable(reason)) if Instant::now() + RETRY_INTERVAL <= deadline => {
                if std::mem::take(&mut is_first_attempt) {
                    tracing::warn!(%reason, wait_seconds = wait.as_secs(), "Redis is not available; trying again");
                }
            }
            Err(ConnectError::Unavailable(reason) | ConnectError::Rejected(reason)) => return Err(reason),
        }
        sleep(RETRY_INTERVAL).await;
    }
}

async fn supervise(connector: &Connector, mut current: ConnectedPool, state: &watch::Sender<State>, wake: &Notify) {
    // Cluster clients reconnect automatically; the heartbeat only speeds up failure detection.
    while current.pool.is_clustered() {
        let reason = wait_for_heartbeat_failure(&current.pool, &Notify::new()).await;
        tracing::debug!(%reason, "Redis cluster node unavailable");
    }
    loop {
        let pool = current.pool.clone();
        let reason = tokio::select! {
            reason = connector.wait_for_disconnect(&mut current) => reason,
            reason = wait_for_heartbeat_failure(&pool, wake) => reason,
        };
        tracing::warn!(%reason, "Redis connections dropped");
        let _ = state.send(Err(reason));
        drop((pool, current));
        current = loop {
            match connector.connect().await {
                Ok(connected) => break connected,
                Err(ConnectError::Unavailable(reason) | ConnectError::Rejected(reason)) => _ = state.send(Err(reason)),
            }
            sleep(RETRY_INTERVAL).await;
        };
        tracing::info!(server = %current.server, "Redis reconnected");
        let _ = state.send(Ok(current.pool.clone()));
    }
}

/// Checks all connections periodically and when woken, until a check fails. Returns the reason.
async fn wait_for_heartbeat_failure(pool: &Pool, wake: &Notify) -> String {
    loop {
        let _ = timeout(HEARTBEAT_INTERVAL, wake.notified()).await;
        if let Err(reason) = node::check_roles(pool).await {
            return reason;
        }
    }
}
