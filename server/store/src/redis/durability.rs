//! The rule that says whether a Redis keeps confirmed writes through a crash or a failover, and its advice.
//!
//! Every primary needs an append-only file. Replicas do not replace it, because they copy whatever a restarted primary
//! has left. They only allow the file to be synced later.

use std::sync::atomic::Ordering;

use super::errors::{to_store_error, unless_refused};
use super::node::NodeInfo;
use super::primaries::Primaries;
use super::shard::Shard;
use crate::error::Result;

/// The only advice on the append-only file. Its order matters.
pub(super) const CURE: &str = "Run `redis-cli config set appendonly yes` and `redis-cli config set appendfsync always`, \
    wait until `redis-cli info persistence` shows no rewrite in progress or scheduled, and then run `redis-cli config \
    rewrite`. If Redis has no configuration file, add both settings to the command that starts it instead of that last \
    step. Do that on every node. Editing redis.conf and restarting first would empty Redis. But if Redis has come up \
    empty beside an earlier append-only file, only restart it with `--appendonly yes`. If your provider \
    forbids these commands and keeps the data in another way, set redis.durable = true";

pub(super) const NO_FILE: &str =
    "it has no append-only file, so a crash would make used codes and revoked access work again";
const LATE_SYNC: &str =
    "it has no replica and its appendfsync is not always, so a power cut would lose confirmed changes";
const HIDDEN_SYNC: &str = "it has no replica and hides its appendfsync, so a power cut may lose confirmed changes";

const ONE_REPLICA: &str = "it has exactly one replica, so after a failover no replica would be left to confirm writes. \
    Add a second replica, or choose: with redis.wait_replicas = 1, nobody can sign in while either server is down; \
    with redis.wait_replicas = 0, a failover can lose confirmed changes, which closes the portal";
const NO_WAIT: &str = "it lacks the command WAIT, so Postern cannot wait for replicas. Allow that command, or set \
    redis.wait_replicas = 0, with which a failover can lose confirmed changes, which closes the portal";
const HIDDEN_REPLICAS: &str = "it does not report its replicas. Allow the command INFO, or set redis.wait_replicas: to \
    1 if it has replicas, and otherwise to 0";

impl Primaries {
    /// Returns why Redis would forget confirmed writes, or why no default of `redis.wait_replicas` suits it.
    pub(crate) async fn durability_fault(&self) -> Result<Option<String>> {
        let nodes = self.nodes().await?;
        let risk = self.file_risks(&nodes).await?.into_iter().find(|risk| *risk != HIDDEN_SYNC);
        let fault = risk.map(|risk| format!("{risk}. {CURE}"));
        Ok(fault.or_else(|| self.replica_fault(&nodes).map(str::to_owned)))
    }

    /// Returns what is wrong with the append-only file of each primary. `nodes` has their `INFO`, in order.
    pub(super) async fn file_risks(&self, nodes: &[NodeInfo]) -> Result<Vec<&'static str>> {
        let mut risks = Vec::new();
        for (shard, node) in self.router.shards().iter().zip(nodes).filter(|_| !self.is_durable) {
            let has_replica = node.online_replicas() > Some(0) || self.replicas.is_remembered();
            if node.get("aof_enabled") == Some("0") {
                risks.push(NO_FILE);
            } else if !has_replica {
                match read_sync_policy(shard).await?.as_deref() {
                    Some("always") => {}
                    Some(_) => risks.push(LATE_SYNC),
                    None => risks.push(HIDDEN_SYNC),
                }
            }
        }
        Ok(risks)
    }

    fn replica_fault(&self, nodes: &[NodeInfo]) -> Option<&'static str> {
        let replicas = &self.replicas;
        let any_has = |count| nodes.iter().any(|node| node.connected_replicas() == count);
        // Ask only at the first start. Later, one replica is what a failover leaves, and the portal must start then.
        let is_first_start = !replicas.has_served.load(Ordering::Relaxed);

        if replicas.configured.is_some() {
            None
        } else if replicas.lacks_wait.load(Ordering::Relaxed) {
            Some(NO_WAIT)
        } else if any_has(None) {
            Some(HIDDEN_REPLICAS)
        } else {
            (is_first_start && any_has(Some(1))).then_some(ONE_REPLICA)
        }
    }

    /// Makes the health check fail from now on whenever a primary has its data only in memory.
    pub(crate) fn require_persistence(&self) {
        self.replicas.needs_persistence.store(!self.is_durable, Ordering::Relaxed);
    }

    /// Returns whether a primary has failed to write or to rewrite its append-only file.
    pub(crate) async fn has_failed_file(&self) -> Result<bool> {
        let has_failed = |node: &NodeInfo| {
            ["aof_last_write_status", "aof_last_bgrewrite_status"].iter().any(|field| node.get(field) == Some("err"))
        };
        Ok(self.nodes().await?.iter().any(|node| node.get("aof_enabled") == Some("1") && has_failed(node)))
    }
}

/// Returns the value of `appendfsync`, or `None` if Redis does not tell it.
async fn read_sync_policy(shard: &Shard) -> Result<Option<String>> {
    let pool = shard.pool.get().map_err(to_store_error)?;
    let reply = pool.next().command::<Vec<String>>("CONFIG", vec!["GET".into(), "appendfsync".into()]).await;
    Ok(unless_refused(reply)?.and_then(|mut pair| pair.pop()))
}
