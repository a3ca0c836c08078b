//! Redis Cluster support: keeps the table of shards up to date, and parses redirects.
//!
//! Postern does not use the cluster client of fred (10.1), for two reasons. After an `ASK` redirect, that client takes
//! the next reply from a shared connection, even if it belongs to another command, and sends the command to the old
//! node again. And while it reconnects to one node, it delays the commands for all other nodes.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use fred::interfaces::ClusterInterface as _;
use fred::prelude::{Config, Error, FredResult, Server, Value};
use fred::types::cluster::{ClusterRouting, SlotRange};
use futures::FutureExt as _;
use futures::future::{select_all, select_ok};
use tokio::sync::{Notify, watch};
use tokio::time::{sleep, timeout};

use super::client::Client;
use super::connections::{Connections, POOL_SIZE, Pool};
use super::errors::{describe, failure, outage};
use super::pool::{Connector, RETRY_INTERVAL, SupervisedPool};
use super::shard::{Shard, Shards};

/// How often the table of hash slots is read. A failover causes no redirect, so only this polling notices it.
const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

pub(super) struct Cluster {
    pub config: Config,
    /// Notified after a `MOVED` redirect, so that the table of hash slots is read again before the next regular
    /// refresh.
    pub slot_moved: Notify,
}

impl Cluster {
    /// Reads the table of hash slots, and keeps it up to date in the background until all receivers are dropped.
    pub async fn discover(self: Arc<Self>) -> FredResult<watch::Receiver<Shards>> {
        let seeds = self.config.server.hosts();
        let (slots, _) = select_ok(seeds.iter().map(|seed| Box::pin(self.ask_seed(seed)))).await?;
        let (sender, shards) = watch::channel(self.shards(&slots, &[]));
        tokio::spawn(async move {
            tokio::select! {
                () = self.refresh(slots, &sender) => {}
                () = sender.closed() => {}
            }
        });
        Ok(shards)
    }

    async fn refresh(&self, mut slots: Vec<SlotRange>, shards: &watch::Sender<Shards>) {
        loop {
            sleep(RETRY_INTERVAL).await;
            let _ = timeout(REFRESH_INTERVAL, self.slot_moved.notified()).await;
            let known = shards.borrow().clone();
            let current = self.wait_for_slots(&known).await;
            if current != slots {
                slots = current;
                shards.send_replace(self.shards(&slots, &known));
            }
        }
    }

    /// Asks the known primaries for the table of hash slots until one of them returns it. If that takes long, also asks
    /// the nodes in the URL. Each node is retried independently, so that an unresponsive node cannot delay the others.
    async fn wait_for_slots(&self, known: &[Shard]) -> Vec<SlotRange> {
        let seeds = self.config.server.hosts();
        let mut queries = Vec::new();
        for shard in known {
            queries.push(retry(RETRY_INTERVAL, move || ask_primary(shard)).boxed());
        }
        for seed in &seeds {
            let query = retry(REFRESH_INTERVAL, move || self.ask_seed(seed));
            queries.push(sleep(REFRESH_INTERVAL).then(|()| query).boxed());
        }
        select_all(queries).await.0
    }

    /// Reads the slot table from a node in the URL, over a new connection.
    async fn ask_seed(&self, server: &Server) -> FredResult<Vec<SlotRange>> {
        let connection = Connections::open(&self.config, server, 1).await?;
        slots_according_to(server, &connection.pool).await
    }

    /// Groups the slots by primary. Keeps the connections to primaries that are already `known`.
    fn shards(&self, slots: &[SlotRange], known: &[Shard]) -> Shards {
        let mut shards: Vec<Shard> = Vec::new();
        for SlotRange { start, end, primary, .. } in slots {
            if let Some(shard) = shards.iter_mut().find(|shard| shard.server == *primary) {
                shard.slots.push(*start..=*end);
                continue;
            }
            let pool = match known.iter().find(|shard| shard.server == *primary) {
                Some(shard) => shard.pool.clone(),
                None => SupervisedPool::spawn(ClusterNode { config: self.config.clone(), server: primary.clone() }),
            };
            shards.push(Shard { server: primary.clone(), slots: vec![RangeInclusive::new(*start, *end)], pool });
        }
        shards.into()
    }
}

/// Repeats a query until it succeeds, with a pause after each failure.
async fn retry<F>(pause: Duration, query: impl Fn() -> F) -> Vec<SlotRange>
where
    F: Future<Output = FredResult<Vec<SlotRange>>>,
{
    loop {
        match query().await {
            Ok(slots) => return slots,
            Err(error) => tracing::debug!(reason = %describe(&error), "the slots of the cluster cannot be read"),
        }
        sleep(pause).await;
    }
}

async fn ask_primary(shard: &Shard) -> FredResult<Vec<SlotRange>> {
    slots_according_to(&shard.server, &shard.pool.get()?).await
}

async fn slots_according_to(server: &Server, pool: &Pool) -> FredResult<Vec<SlotRange>> {
    let client = pool.next();
    let (info, slots) = tokio::try_join!(client.cluster_info::<String>(), client.cluster_slots::<Value>())?;
    // A node that is cut off from the majority has an outdated table.
    if !info.contains("cluster_state:ok") {
        return Err(outage("the cluster is down"));
    }
    Ok(ClusterRouting::from_cluster_slots(slots, server.host.clone())?.slots().to_vec())
}

/// Connects to one node. Its role is not checked, because a demoted node redirects commands by itself.
struct ClusterNode {
    config: Config,
    server: Server,
}

#[async_trait]
impl Connector for ClusterNode {
    async fn connect(&mut self) -> FredResult<Connections> {
        Connections::open(&self.config, &self.server, POOL_SIZE).await
    }
}

/// The hash slots of a cluster node, as that node itself reports them. It has to be asked directly, because no other
/// node knows which of its slots are being migrated.
#[derive(Default)]
pub(super) struct NodeSlots {
    owned: Vec<RangeInclusive<u16>>,
    /// The slots that this node is migrating or importing.
    moving: Vec<u16>,
}

impl NodeSlots {
    pub async fn read(client: &Client) -> FredResult<Self> {
        let nodes: String = client.cluster_nodes().await?;
        Self::parse(&nodes).ok_or_else(|| failure("unexpected reply to CLUSTER NODES"))
    }

    fn parse(nodes: &str) -> Option<Self> {
        const FIELDS_BEFORE_SLOTS: usize = 8;

        let own_line = nodes.lines().find(|line| line.split([' ', ',']).any(|flag| flag == "myself"))?;
        let mut slots = Self::default();
        for field in own_line.split_whitespace().skip(FIELDS_BEFORE_SLOTS) {
            let (first, last) = field.split_once('-').unwrap_or((field, field));
            match first.strip_prefix('[') {
                Some(slot) => slots.moving.push(slot.parse().ok()?),
                None => slots.owned.push(first.parse().ok()?..=last.parse().ok()?),
            }
        }
        Some(slots)
    }

    /// Returns whether `slot` is being migrated to or from this node, or has changed its owner. `shard` says which
    /// slots the node had earlier.
    pub fn has_moved(&self, slot: u16, shard: &Shard) -> bool {
        let is_owned = self.owned.iter().any(|range| range.contains(&slot));
        self.moving.contains(&slot) || is_owned != shard.has_slot(slot)
    }
}

/// A cluster node's reply that it has not run a command, and that the client should try again or ask another node. See
/// the Redis Cluster specification, "Redirection and resharding".
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Redirect {
    /// The slot now belongs to the given node.
    Moved(Server),
    /// The slot is being migrated to the given node, which serves the keys after an `ASKING` command.
    Ask(Server),
    /// The slot is being migrated, and no node has all of the keys.
    TryAgain,
}

impl Redirect {
    /// Parses an error reply that the node `from` has sent. Returns `None` if the error is not a redirect.
    pub fn parse(error: &Error, from: &Server) -> Option<Self> {
        let mut words = error.details().split(' ');
        let redirect = match words.next()? {
            "MOVED" => Self::Moved,
            "ASK" => Self::Ask,
            "TRYAGAIN" => return Some(Self::TryAgain),
            _ => return None,
        };
        let (host, port) = words.nth(1)?.rsplit_once(':')?;
        Some(redirect(Server::new(if host.is_empty() { &*from.host } else { host }, port.parse().ok()?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirects_may_have_an_ipv6_address_or_no_host() {
        let parse = |reply: &str| Redirect::parse(&outage(reply), &Server::new("node-1", 6379));
        assert_eq!(parse("MOVED 3999 2001:db8::2:6381"), Some(Redirect::Moved(Server::new("2001:db8::2", 6381))));
        assert_eq!(parse("ASK 3999 :6380"), Some(Redirect::Ask(Server::new("node-1", 6380))));
        assert_eq!(parse("ERR 3999 node-2:6380"), None);
    }
}
