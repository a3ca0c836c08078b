//! Decides how many replicas a write waits for, and refuses a Redis that would forget confirmed writes.
//!
//! Unless `redis.wait_replicas` is set, a write waits for one replica while any is online. That alone would stop
//! waiting just when it matters, because a primary that is cut off from its replicas sees none. The store therefore
//! *remembers* that it has replicas, in the field `replicas` of the commit counter, which no backup contains.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use fred::interfaces::HashesInterface as _;
use fred::prelude::Value;
use fred::util::redis_keyslot;
use parking_lot::Mutex;
use postern_core::model::Timestamp;

use super::client::Client;
use super::connections::Pool;
use super::errors::{is_temporary, to_store_error};
use super::keys::data_slot;
use super::node::NodeInfo;
use super::primaries::{Ack, Primaries};
use super::unusable;
use crate::error::{OpenError, Result};

/// How long a single replica must be online before it is remembered. One that leaves sooner may have been a tool that
/// copied the data. Two replicas are remembered at once.
const REMEMBER_AFTER: Duration = Duration::from_mins(10);

const FORGETS: &str = "it has neither an append-only file nor a replica, so a crash would make used codes and revoked \
    access work again; run `redis-cli config set appendonly yes`, and put `appendonly yes` into redis.conf";
const ONE_REPLICA: &str = "it has exactly one replica, so after a failover no replica would be left to confirm writes. \
    Add a second replica, or choose: with redis.wait_replicas = 1, nobody can sign in while either server is down; \
    with redis.wait_replicas = 0, a failover can lose confirmed changes, which closes the portal";
const NO_WAIT: &str = "it lacks the command WAIT, so Postern cannot wait for replicas. Allow that command, or set \
    redis.wait_replicas = 0, with which a failover can lose confirmed changes, which closes the portal";
const HIDDEN_REPLICAS: &str = "it does not report its replicas. Allow the command INFO, or set redis.wait_replicas: to \
    1 if it has replicas, and otherwise to 0";

/// What one process knows about the replicas of its Redis.
#[derive(Debug, Default)]
pub(super) struct Replicas {
    /// The value of `redis.wait_replicas`, which overrides everything else.
    configured: Option<u32>,
    lacks_wait: AtomicBool,
    is_remembered: AtomicBool,
    /// Whether a portal has served this store since Postern began to wait for replicas by default.
    has_served: AtomicBool,
    needs_persistence: AtomicBool,
    /// Since when the primary that holds the records has had a replica without interruption.
    online_since: Mutex<Option<Timestamp>>,
}

impl Replicas {
    pub fn new(configured: Option<u32>) -> Self {
        Self { configured, ..Self::default() }
    }

    /// Returns how many replicas must confirm a write to a primary that has replicas, or that has none.
    pub fn to_wait_for(&self, has_replicas: bool) -> u32 {
        self.configured.unwrap_or_else(|| u32::from(has_replicas && !self.lacks_wait.load(Ordering::Relaxed)))
    }

    pub fn is_remembered(&self) -> bool {
        self.is_remembered.load(Ordering::Relaxed)
    }

    pub fn remember_if(&self, condition: bool) {
        self.is_remembered.fetch_or(condition, Ordering::Relaxed);
    }

    /// Notes how many replicas are online at `now`, and remembers them if they are meant to stay.
    pub fn observe(&self, online: u32, now: Timestamp) {
        let mut since = self.online_since.lock();
        *since = (online > 0).then(|| since.map_or(now, |since| since.min(now)));
        self.remember_if(online > 1 || since.is_some_and(|since| since.until(now) >= REMEMBER_AFTER));
    }

    /// Fails if this process has [required persistence](Primaries::require_persistence), and a primary has none.
    pub fn check_persistence(&self, nodes: &[NodeInfo]) -> Result<(), &'static str> {
        let is_at_risk = self.needs_persistence.load(Ordering::Relaxed) && !self.is_remembered();
        if is_at_risk && nodes.iter().any(NodeInfo::has_only_copy_in_memory) { Err(FORGETS) } else { Ok(()) }
    }
}

impl Primaries {
    /// Returns how many replicas must confirm a write to `key` through `pool`.
    pub(super) fn wait_replicas(&self, pool: &Pool, key: &str) -> u32 {
        // Only the replicas of the records are remembered. The other primaries of a cluster may never have had any.
        let is_with_records = || !self.router.is_clustered() || redis_keyslot(key.as_bytes()) == data_slot();
        self.replicas.to_wait_for(pool.online_replicas() > 0 || (self.replicas.is_remembered() && is_with_records()))
    }

    /// Reads what the store remembers about its replicas, and finds out whether Redis can wait for them.
    pub(crate) async fn load_replicas(&self) -> Result<(), OpenError> {
        let Self { replicas, router, names } = self;
        let counter = &names.commit_counter();

        let read = |client: Client| async move { client.hget(counter, "replicas").await };
        let remembered: Option<Option<u8>> = unless_refused(self.send(counter, Ack::Primary, read).await)?;
        replicas.has_served.store(remembered.flatten().is_some(), Ordering::Relaxed);
        replicas.remember_if(remembered.flatten() == Some(1));
        replicas.remember_if(router.data_pool().is_some_and(|pool| pool.online_replicas() > 1));

        if replicas.configured.is_none() {
            let wait = |client: Client| async move { client.command("WAIT", vec![0.into(), 1.into()]).await };
            let reply: Option<Value> = unless_refused(self.send(counter, Ack::Primary, wait).await)?;
            replicas.lacks_wait.store(reply.is_none(), Ordering::Relaxed);
        }
        Ok(())
    }

    /// Fails if `redis.wait_replicas` is not set, although no default suits this Redis.
    pub(crate) async fn check_replica_setting(&self) -> Result<(), OpenError> {
        let replicas = &self.replicas;
        if replicas.configured.is_some() {
            return Ok(());
        }

        let nodes = self.nodes().await.map_err(|error| unusable(error.into_reason()))?;
        let any_has = |count| nodes.iter().any(|node| node.connected_replicas() == count);
        // Ask only at the first start. Later, one replica is what a failover leaves, and the portal must start then.
        let is_first_start = !replicas.has_served.load(Ordering::Relaxed);

        if replicas.lacks_wait.load(Ordering::Relaxed) {
            Err(unusable(NO_WAIT))
        } else if any_has(None) {
            Err(unusable(HIDDEN_REPLICAS))
        } else if is_first_start && any_has(Some(1)) {
            Err(unusable(ONE_REPLICA))
        } else {
            Ok(())
        }
    }

    /// Fails if Redis has neither an append-only file nor a replica. From now on, the health check fails then too.
    pub(crate) async fn require_persistence(&self) -> Result<(), OpenError> {
        self.replicas.needs_persistence.store(true, Ordering::Relaxed);
        let nodes = self.nodes().await.map_err(|error| unusable(error.into_reason()))?;
        self.replicas.check_persistence(&nodes).map_err(unusable)
    }
}

/// Returns `None` if Redis refuses a command for good, and fails if it cannot answer for now.
fn unless_refused<T>(reply: fred::prelude::FredResult<T>) -> Result<Option<T>, OpenError> {
    match reply.map_err(to_store_error) {
        Err(error) if is_temporary(&error) => Err(unusable(error.into_reason())),
        reply => Ok(reply.ok()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn single_replica_is_remembered_after_ten_minutes_without_interruption() {
        let replicas = Replicas::new(None);
        for (minute, online, is_remembered) in
            [(0, 1, false), (9, 0, false), (10, 1, false), (19, 1, false), (20, 1, true), (21, 0, true)]
        {
            replicas.observe(online, Timestamp::from_secs(minute * 60));
            assert_eq!(replicas.is_remembered(), is_remembered, "minute {minute}");
        }
    }
}
