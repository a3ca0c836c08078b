//! Redis Sentinel support: primary discovery and early failover detection.
//!
//! In a planned failover, the old primary keeps accepting writes for a few seconds after a replica is promoted, and
//! those writes are lost. Connections are therefore closed as soon as a sentinel announces a failover, and are not
//! reopened until it completes.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use fred::interfaces::{EventInterface, PubsubInterface};
use fred::prelude::{Client, ClientLike, Config, FredResult, ReconnectPolicy, ServerConfig};
use fred::types::config::{Options, Server};
use fred::types::{ClusterHash, CustomCommand, RespVersion};
use futures::future::{join_all, select_ok};
use tokio::sync::broadcast;
use tokio::task::AbortHandle;

use super::client::{await_connected, builder};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);
/// How often sentinels are polled in case an event was missed.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Sentinel pub/sub channels for failover events.
const FAILOVER_CHANNELS: [&str; 5] =
    ["+try-failover", "+elected-leader", "+failover-state-*", "+promoted-slave", "+switch-master"];
/// Maximum number of sentinel connections, both configured and discovered.
const MAX_SENTINELS: usize = 16;

/// The primary according to the sentinels.
pub(super) enum Primary {
    At(Server),
    /// A failover is in progress.
    FailingOver,
    /// The primary could not be determined; contains the error message.
    Unknown(String),
}

/// The sentinels of one Redis service.
pub(super) struct Sentinels {
    service: String,
    /// Connection settings shared by all sentinels.
    config: Config,
    nodes: Mutex<BTreeMap<(String, u16), Sentinel>>,
    events: broadcast::Sender<String>,
}

/// A connection to one sentinel. It reconnects automatically.
struct Sentinel {
    client: Client,
    tasks: [AbortHandle; 3],
}

impl Drop for Sentinel {
    fn drop(&mut self) {
        for task in &self.tasks {
            task.abort();
        }
    }
}

impl Sentinels {
    /// Returns `None` if the configuration does not use Sentinel.
    pub(super) fn from_config(config: &Config) -> FredResult<Option<Self>> {
        let ServerConfig::Sentinel { hosts, service_name, username, password } = &config.server else {
            return Ok(None);
        };
        let (username, password) = (username.clone(), password.clone());
        let config = Config {
            username,
            password,
            database: None,
            // With RESP3, a connection can subscribe to events and still send commands.
            version: RespVersion::RESP3,
            fail_fast: false,
            ..config.clone()
        };
        let (events, _) = broadcast::channel(64);
        let sentinels = Self { service: service_name.clone(), config, nodes: Mutex::default(), events };
        for host in hosts {
            sentinels.add(host)?;
        }
        Ok(Some(sentinels))
    }

    fn add(&self, server: &Server) -> FredResult<()> {
        let mut nodes = self.nodes.lock().unwrap_or_else(PoisonError::into_inner);
        let address = (server.host.to_string(), server.port);
        if nodes.len() < MAX_SENTINELS && !nodes.contains_key(&address) {
            nodes.insert(address, self.start(server)?);
        }
        Ok(())
    }

    fn start(&self, server: &Server) -> FredResult<Sentinel> {
        let config = Config { server: ServerConfig::Centralized { server: server.clone() }, ..self.config.clone() };
        let client = builder(config).set_policy(ReconnectPolicy::new_exponential(0, 100, 5_000, 2)).build()?;
        let subscriber = client.clone();
        let subscribe_task = client.on_reconnect(move |_| {
            let subscriber = subscriber.clone();
            async move {
                let _: FredResult<()> = subscriber.psubscribe(FAILOVER_CHANNELS.to_vec()).await;
                Ok(())
            }
        });
        let (events, service) = (self.events.clone(), self.service.clone());
        let message_task = client.on_message(move |message| {
            let text = message.value.as_string().unwrap_or_default();
            // `+switch-master` begins with the service's name, other events with `master` and the name.
            if text.split(' ').take(2).any(|word| word == service) {
                let _ = events.send(message.channel.to_string());
            }
            async { Ok(()) }
        });
        let connection = client.connect();
        let tasks = [subscribe_task.abort_handle(), message_task.abort_handle(), connection.abort_handle()];
        Ok(Sentinel { client, tasks })
    }

    fn clients(&self) -> Vec<Client> {
        let nodes = self.nodes.lock().unwrap_or_else(PoisonError::into_inner);
        nodes.values().map(|sentinel| sentinel.client.clone()).collect()
    }

    /// Returns the current primary, according to the sentinel with the highest configuration epoch.
    pub(super) async fn primary(&self) -> Primary {
        let clients = self.clients();
        let connections = clients.iter().map(|client| Box::pin(await_connected(client)));
        match tokio::time::timeout(REQUEST_TIMEOUT, select_ok(connections)).await {
            Ok(Ok(_)) => {}
            Ok(Err(error)) => return Primary::Unknown(format!("no sentinel responds: {error}")),
            Err(_) => return Primary::Unknown("no sentinel responds".to_owned()),
        }
        let queries = clients.iter().map(|client| self.query::<HashMap<String, String>>(client, "MASTER"));
        let (reports, errors): (Vec<_>, Vec<_>) = join_all(queries).await.into_iter().partition(Result::is_ok);
        let reports: Vec<_> = reports.into_iter().flatten().collect();
        if reports.iter().any(|master| master.get("flags").is_some_and(|flags| flags.contains("failover_in_progress")))
        {
            return Primary::FailingOver;
        }
        let epoch = |master: &&HashMap<String, String>| {
            master.get("config-epoch").and_then(|epoch| epoch.parse::<u64>().ok()).unwrap_or(0)
        };
        match (reports.iter().max_by_key(epoch).and_then(server), errors.into_iter().find_map(Result::err)) {
            (Some(server), _) => Primary::At(server),
            (None, Some(error)) => Primary::Unknown(format!("the sentinels report no primary: {error}")),
            (None, None) => Primary::Unknown("the sentinels report no primary".to_owned()),
        }
    }

    /// Discovers and connects to the remaining sentinels, because only the leader announces a failover early enough.
    pub(super) async fn add_reported_sentinels(&self) {
        for client in self.clients() {
            let Ok(others) = self.query::<Vec<HashMap<String, String>>>(&client, "SENTINELS").await else { continue };
            for other in others.iter().filter_map(server) {
                if let Err(error) = self.add(&other) {
                    tracing::debug!(%error, "a sentinel cannot be used");
                }
            }
            return;
        }
    }

    async fn query<R: fred::types::FromValue>(&self, client: &Client, subcommand: &str) -> FredResult<R> {
        let options = Options { timeout: Some(REQUEST_TIMEOUT), fail_fast: true, ..Options::default() };
        let sentinel = CustomCommand::new_static("SENTINEL", ClusterHash::Random, false);
        client.with_options(&options).custom(sentinel, vec![subcommand.to_owned(), self.service.clone()]).await
    }

    /// Waits until `from` is not the primary any more or a failover has begun, and returns the reason. Sentinels that
    /// do not respond are ignored.
    pub(super) async fn wait_for_move(&self, from: &Server) -> String {
        let mut events = self.events.subscribe();
        loop {
            match self.primary().await {
                Primary::At(server) if server == *from => {}
                Primary::At(server) => {
                    tracing::info!(%server, "Sentinel reports a new primary");
                    return "Sentinel reports a new primary".to_owned();
                }
                Primary::FailingOver => return "a failover is in progress".to_owned(),
                Primary::Unknown(reason) => tracing::debug!(reason = %reason, "no sentinel reports the primary"),
            }
            // Continues after an event or after the polling interval.
            let _ = tokio::time::timeout(POLL_INTERVAL, events.recv()).await;
        }
    }
}

fn server(node: &HashMap<String, String>) -> Option<Server> {
    Some(Server::new(node.get("ip")?.as_str(), node.get("port")?.parse().ok()?))
}
