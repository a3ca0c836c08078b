//! Redis Sentinel support: primary discovery and early failover detection.
//!
//! In a planned failover, the old primary keeps accepting writes for a few seconds after a replica is promoted, and
//! those writes are lost. Connections are therefore closed as soon as a sentinel announces a failover, and are not
//! reopened until it completes.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use fred::interfaces::{EventInterface as _, PubsubInterface as _};
use fred::prelude::{ClientLike as _, Config, Error, ErrorKind, FredResult, FromValue, Server};
use fred::types::{ClusterHash, CustomCommand, RespVersion};
use futures::future::{join_all, select_ok};
use tokio::sync::Notify;
use tokio::sync::broadcast::error::RecvError;

use super::client::{Client, Pool};
use super::connections::{Connections, POOL_SIZE};
use super::errors::{describe, failure, is_permanent};
use super::node;
use super::pool::{Connector, SupervisedPool};

/// How often sentinels are polled in case an event was missed, and how often an unreachable one is tried.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Sentinel pub/sub channels for failover events.
const FAILOVER_CHANNELS: [&str; 5] =
    ["+try-failover", "+elected-leader", "+failover-state-*", "+promoted-slave", "+switch-master"];
/// Maximum number of sentinel connections, both configured and discovered.
const MAX_SENTINELS: usize = 16;
const FAILING_OVER: &str = "a failover is in progress";

/// What a sentinel reports about one node.
type Report = HashMap<String, String>;

/// Connects to the primary of a service, as reported by its sentinels.
pub(super) struct Sentinels {
    /// Connection settings for the primary.
    config: Config,
    service: Arc<Service>,
    known: Vec<(Server, SupervisedPool)>,
}

struct Service {
    name: String,
    /// Connection settings for the sentinels.
    config: Config,
    failover_announced: Notify,
}

impl Sentinels {
    /// Starts connecting to the sentinels in the URL. `username` and `password` are theirs, not the primary's.
    pub fn new(config: Config, name: String, username: Option<String>, password: Option<String>) -> Self {
        // With RESP3, a connection can subscribe to events and still send commands.
        let own = Config { username, password, database: None, version: RespVersion::RESP3, ..config.clone() };
        let service = Arc::new(Service { name, config: own, failover_announced: Notify::new() });
        let hosts = config.server.hosts();
        let mut sentinels = Self { config, service, known: Vec::new() };
        for host in hosts {
            sentinels.add(host);
        }
        sentinels
    }

    fn add(&mut self, server: Server) {
        if self.known.len() < MAX_SENTINELS && self.known.iter().all(|(address, _)| *address != server) {
            let pool = SupervisedPool::spawn(Sentinel { server: server.clone(), service: Arc::clone(&self.service) });
            self.known.push((server, pool));
        }
    }

    /// Sends a `SENTINEL` subcommand to every connected sentinel. Fails if none of them answers it.
    async fn query<R: FromValue + Send>(&self, subcommand: &'static str) -> FredResult<Vec<R>> {
        let mut queries = Vec::new();
        for pool in self.known.iter().filter_map(|(_, sentinel)| sentinel.get().ok()) {
            let command = CustomCommand::new_static("SENTINEL", ClusterHash::Random, false);
            let args = vec![subcommand.to_owned(), self.service.name.clone()];
            queries.push(async move { pool.next().custom::<R, String>(command, args).await });
        }
        let (replies, errors): (Vec<_>, Vec<_>) = join_all(queries).await.into_iter().partition(Result::is_ok);
        let results = if replies.is_empty() { errors } else { replies };
        results.into_iter().collect()
    }

    /// Returns the primary according to the sentinel with the highest configuration epoch, or `None` during a failover.
    async fn primary(&self) -> FredResult<Option<Server>> {
        let unknown = |reason: &str| {
            failure(format!("the sentinels report no primary for the sentinelServiceName in redis.url: {reason}"))
        };
        let reports: Vec<Report> = self.query("MASTER").await.map_err(|error| unknown(&describe(&error)))?;
        if reports.iter().any(|report| report.get("flags").is_some_and(|flags| flags.contains("failover_in_progress")))
        {
            return Ok(None);
        }
        let epoch = |report: &&Report| report.get("config-epoch").and_then(|epoch| epoch.parse::<u64>().ok());
        reports.iter().max_by_key(epoch).and_then(address).map(Some).ok_or_else(|| unknown("none responds"))
    }

    /// Waits until `from` is not the primary any more or a failover has begun, and returns the reason. Sentinels that
    /// do not respond are ignored.
    async fn wait_for_move(&self, from: &Server) -> Error {
        loop {
            match self.primary().await {
                Ok(Some(server)) if server == *from => {}
                Ok(Some(_)) => return failure("Sentinel reports a new primary"),
                Ok(None) => return failure(FAILING_OVER),
                Err(error) => tracing::debug!(reason = %describe(&error), "no sentinel reports the primary"),
            }
            // Continues after an event or after the polling interval.
            let _ = tokio::time::timeout(POLL_INTERVAL, self.service.failover_announced.notified()).await;
        }
    }
}

#[async_trait]
impl Connector for Sentinels {
    async fn connect(&mut self) -> FredResult<Connections> {
        let attempts: Vec<_> = self.known.iter().map(|(_, sentinel)| Box::pin(sentinel.connected())).collect();
        select_ok(attempts).await.map(drop).map_err(|error| {
            let message = if *error.kind() == ErrorKind::Auth {
                "the sentinels reject the credentials; check sentinelUsername and sentinelPassword in redis.url"
                    .to_owned()
            } else {
                format!("no sentinel can be used: {}", describe(&error))
            };
            if is_permanent(&error) { Error::new(ErrorKind::Config, message) } else { failure(message) }
        })?;
        let server = self.primary().await?.ok_or_else(|| failure(FAILING_OVER))?;
        // All sentinels are needed, because only the leader announces a failover early enough.
        let others: Vec<Vec<Report>> = self.query("SENTINELS").await.unwrap_or_default();
        for other in others.iter().flatten().filter_map(address) {
            self.add(other);
        }
        tokio::select! {
            connections = Connections::open(&self.config, &server, POOL_SIZE) => connections,
            error = self.wait_for_move(&server) => Err(error),
        }
    }

    async fn heartbeat(&self, client: &Client) -> FredResult<()> {
        node::check_role(client).await
    }

    async fn watch(&self, server: &Server, _pool: &Pool) -> Error {
        self.wait_for_move(server).await
    }
}

fn address(report: &Report) -> Option<Server> {
    Some(Server::new(report.get("ip")?.as_str(), report.get("port")?.parse().ok()?))
}

/// Connects to one sentinel, and passes on its announcements.
struct Sentinel {
    server: Server,
    service: Arc<Service>,
}

#[async_trait]
impl Connector for Sentinel {
    fn retry_interval(&self) -> Duration {
        POLL_INTERVAL
    }

    async fn connect(&mut self) -> FredResult<Connections> {
        Connections::open(&self.service.config, &self.server, 1).await
    }

    async fn watch(&self, _server: &Server, pool: &Pool) -> Error {
        let client = pool.next();
        let mut messages = client.message_rx();
        if let Err(error) = client.psubscribe(FAILOVER_CHANNELS.to_vec()).await {
            return error;
        }
        loop {
            let text = match messages.recv().await {
                Ok(message) => message.value.as_string().unwrap_or_default(),
                Err(RecvError::Lagged(_)) => continue,
                Err(RecvError::Closed) => return failure("the subscription has ended"),
            };
            // `+switch-master` begins with the service's name, other events with `master` and the name.
            if text.split(' ').take(2).any(|word| word == self.service.name) {
                self.service.failover_announced.notify_one();
            }
        }
    }
}
