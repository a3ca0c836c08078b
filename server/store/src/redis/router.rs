//! Sends each command to the primary that has its key. Without Redis Cluster, one primary has all keys.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use fred::prelude::{Config, FredResult, Server, ServerConfig, Value};
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep, timeout};

use super::client::COMMAND_TIMEOUT;
use super::cluster::{Cluster, Redirect};
use super::connections::{Connections, Pool};
use super::errors::{failure, outage};
use super::keys::data_slot;
use super::pool::SupervisedPool;
use super::sentinels::Sentinels;
use super::shard::{Shard, Shards};
use super::standalone::Standalone;

/// The pause before a command is sent again while its slot is being migrated.
const MIGRATION_PAUSE: Duration = Duration::from_millis(10);
const MIGRATING: &str = "the hash slot is being migrated to another Redis node";

/// A handle to all connections. Dropping the last one disconnects.
#[derive(Clone)]
pub(super) struct Router {
    shards: watch::Receiver<Shards>,
    cluster: Option<Arc<Cluster>>,
}

impl Router {
    /// Makes one attempt to connect to every primary. If it succeeds, lost connections are replaced from then on.
    pub async fn connect(config: Config) -> FredResult<Self> {
        let server = config.server.hosts().into_iter().next().ok_or_else(|| failure("redis.url has no host"))?;
        let single = |pool| {
            let shard = Shard { server: server.clone(), slots: vec![RangeInclusive::new(0, u16::MAX)], pool };
            Self { shards: watch::channel(Shards::from([shard])).1, cluster: None }
        };

        let router = match config.server.clone() {
            ServerConfig::Centralized { server } => single(SupervisedPool::spawn(Standalone::new(config, server))),
            ServerConfig::Sentinel { service_name, username, password, .. } => {
                single(SupervisedPool::spawn(Sentinels::new(config, service_name, username, password)))
            }
            ServerConfig::Clustered { .. } => {
                let cluster = Arc::new(Cluster { config, slot_moved: Notify::new() });
                Self { shards: Arc::clone(&cluster).discover().await?, cluster: Some(cluster) }
            }
        };

        for shard in &*router.shards() {
            shard.pool.connected().await?;
        }
        Ok(router)
    }

    pub fn is_clustered(&self) -> bool {
        self.cluster.is_some()
    }

    pub fn shards(&self) -> Shards {
        self.shards.borrow().clone()
    }

    /// Returns the connections to the primary that holds the records, unless that primary is unreachable.
    pub fn data_pool(&self) -> Option<Pool> {
        self.shards.borrow().iter().find(|shard| shard.has_slot(data_slot()))?.pool.get().ok()
    }

    /// Runs `command` with the connections to the primary that has `key`. If a cluster node responds with a redirect,
    /// `command` is run again as the redirect asks.
    ///
    /// If `command` sends several Redis commands, only the first may have keys, because a redirect applies to a single
    /// command.
    pub async fn send<T, F>(&self, key: &[u8], command: impl Fn(Pool) -> F) -> FredResult<T>
    where
        F: Future<Output = FredResult<T>>,
    {
        let deadline = Instant::now() + COMMAND_TIMEOUT;
        let mut redirect = None;

        loop {
            let target = match self.connected_owner(key).filter(|_| redirect.is_none()) {
                Some(target) => target,
                // Box this future, so that the future of every store call need not be large enough for a whole
                // handshake.
                None => Box::pin(self.target(key, redirect.as_ref())).await?,
            };
            let error = match command(target.pool.clone()).await {
                Ok(reply) => return Ok(reply),
                Err(error) => error,
            };

            let Some(next) = Redirect::parse(&error, &target.server).filter(|_| self.is_clustered()) else {
                return Err(error);
            };
            if Instant::now() >= deadline {
                return Err(outage(MIGRATING));
            }
            if redirect.replace(next).is_some() {
                sleep(MIGRATION_PAUSE).await;
            }
        }
    }

    fn connected_owner(&self, key: &[u8]) -> Option<Target> {
        let shards = self.shards.borrow();
        let shard = shards.iter().find(|shard| shard.owns(key))?;
        Some(Target { server: shard.server.clone(), pool: shard.pool.get().ok()?, _connection: None })
    }

    async fn target(&self, key: &[u8], redirect: Option<&Redirect>) -> FredResult<Target> {
        let shards = self.shards();
        let (Some(cluster), Some(Redirect::Moved(server) | Redirect::Ask(server))) = (&self.cluster, redirect) else {
            let owner = shards.iter().find(|shard| shard.owns(key));
            return Target::pooled(owner.ok_or_else(|| outage("no Redis node serves the hash slot"))?).await;
        };

        let is_asking = matches!(redirect, Some(Redirect::Ask(_)));
        if !is_asking {
            cluster.slot_moved.notify_one();
            if let Some(shard) = shards.iter().find(|shard| shard.server == *server) {
                return Target::pooled(shard).await;
            }
        }

        // `ASKING` applies to the next command on its connection, so that connection cannot be shared.
        let connecting = timeout(COMMAND_TIMEOUT, Connections::open(&cluster.config, server, 1));
        let connection = connecting.await.map_err(|_| outage(MIGRATING))??;
        if is_asking {
            connection.pool.next().command::<Value>("ASKING", Vec::new()).await?;
        }

        Ok(Target { server: server.clone(), pool: connection.pool.clone(), _connection: Some(connection) })
    }
}

/// Omits the client configuration, which contains the password.
impl std::fmt::Debug for Router {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Router").finish_non_exhaustive()
    }
}

/// Where one command is sent.
struct Target {
    server: Server,
    pool: Pool,
    /// A connection that was opened only for this command. It is held here so that it stays open until the command has
    /// finished.
    _connection: Option<Connections>,
}

impl Target {
    /// Targets the pooled connections of a shard. If the shard has just joined the cluster, this waits until they are
    /// open.
    async fn pooled(shard: &Shard) -> FredResult<Self> {
        let pool = match shard.pool.get() {
            Ok(pool) => pool,
            Err(error) => timeout(COMMAND_TIMEOUT, shard.pool.connected()).await.unwrap_or(Err(error))?,
        };
        Ok(Self { server: shard.server.clone(), pool, _connection: None })
    }
}
