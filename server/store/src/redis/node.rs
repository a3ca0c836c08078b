//! Health and configuration checks for Redis nodes.

use std::sync::LazyLock;

use fred::prelude::{ClientLike as _, Error, FredResult, Value};
use fred::types::InfoKind;
use postern_core::port::{StoreError, StoreMemory};
use postern_platform::telemetry::RateLimit;

use super::client::Client;
use super::errors::{failure, is_reply};
use crate::error::unavailable;

/// The oldest supported version, which introduced `GETDEL`.
const MIN_VERSION: [u64; 2] = [6, 2];
/// The percentage of `maxmemory` at which a warning is logged.
const MEMORY_WARNING_PERCENT: u64 = 90;
/// Limits the memory warning to once per minute.
static MEMORY_WARNINGS: LazyLock<RateLimit> = LazyLock::new(RateLimit::default);

/// The response to `INFO`.
#[derive(Default)]
pub(super) struct NodeInfo(String);

/// Checks that the node answers. A refusal is an answer too: a node that cannot save its data refuses `PING`, but still
/// serves the reads of a backup.
pub(super) async fn ping(client: &Client) -> FredResult<()> {
    match client.ping::<Value>(None).await {
        Err(error) if !is_reply(&error) => Err(error),
        _ => Ok(()),
    }
}

/// Checks that the node answers and is a primary. If the node rejects the `ROLE` command, it is assumed to be a
/// primary.
pub(super) async fn check_role(client: &Client) -> FredResult<()> {
    match client.command("ROLE", Vec::new()).await {
        Ok(Value::Array(role)) => match role.first().and_then(Value::as_str).as_deref() {
            Some("master") | None => Ok(()),
            Some(other) => Err(failure(format!("the node that redis.url leads to is not a primary ({other})"))),
        },
        Err(error) if !is_command_rejected(&error) => Err(error),
        _ => Ok(()),
    }
}

fn is_command_rejected(error: &Error) -> bool {
    ["ERR unknown command", "NOPERM", "BUSY"].iter().any(|prefix| error.details().starts_with(prefix))
}

impl NodeInfo {
    /// Sends `INFO`. The result is empty if the node rejects that command.
    pub(super) async fn read(client: &Client) -> FredResult<Self> {
        match client.info(Some(InfoKind::Default)).await {
            Err(error) if is_command_rejected(&error) => Ok(Self::default()),
            info => info.map(Self),
        }
    }

    /// Returns the value of an `INFO` field.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.lines().find_map(|line| line.trim_end().strip_prefix(name)?.strip_prefix(':'))
    }

    fn number(&self, name: &str) -> Option<u64> {
        self.get(name)?.parse().ok()
    }

    /// Returns the number of replicas, including those that are still copying the data.
    pub(super) fn connected_replicas(&self) -> Option<u32> {
        self.get("connected_slaves")?.parse().ok()
    }

    /// Returns the number of replicas that can confirm a write. Some providers hide the state of each replica.
    pub(super) fn online_replicas(&self) -> Option<u32> {
        let is_online = |number: &u32| self.get(&format!("slave{number}")).is_none_or(|line| line.contains("=online"));
        Some((0..self.connected_replicas()?).filter(is_online).map(|_| 1).sum())
    }

    /// Returns whether the node reports that it has neither an append-only file nor a replica.
    pub(super) fn has_only_copy_in_memory(&self) -> bool {
        self.get("aof_enabled") == Some("0") && self.online_replicas() == Some(0)
    }

    /// Checks the Redis version and eviction policy. Unreported fields are skipped.
    pub(super) fn check_at_startup(&self) -> Result<(), String> {
        self.check_version()?;
        self.check_policy()
    }

    /// Returns a message for each way in which this primary differs from the recommended setup for durability and
    /// availability.
    pub(super) fn advice(&self, wait_replicas: u32) -> Vec<&'static str> {
        let has_value = |name, value| self.get(name) == Some(value);
        let save_failed = has_value("rdb_last_bgsave_status", "err");
        let replication = self.connected_replicas().and_then(|replicas| match (replicas, wait_replicas) {
            (0, 0) => Some(
                "Redis has no replica, so it is a single point of failure; for high availability, add two replicas",
            ),
            (_, 0) => Some(
                "writes wait for no replica, so a failover can lose confirmed changes, which closes the portal; run \
                 two replicas and remove the setting redis.wait_replicas",
            ),
            _ if replicas <= wait_replicas => Some(
                "nobody can sign in once a Redis node is lost, because too few replicas would be left to confirm \
                 writes; give each primary one replica more than writes wait for (redis.wait_replicas)",
            ),
            _ => None,
        });

        let advice = [
            save_failed.then_some("Redis failed to save its data; check its log and its free disk space"),
            replication,
            has_value("maxmemory", "0").then_some("Redis has no maxmemory, so the OOM killer may terminate it"),
        ];
        advice.into_iter().flatten().collect()
    }

    /// Returns an error if this node cannot serve requests now.
    pub(super) fn check(&self) -> Result<(), StoreError> {
        match self.get("role") {
            Some("master") | None => {}
            Some(_) => return Err(unavailable("Redis is a read-only replica")),
        }
        if self.get("maxmemory_policy").is_some() {
            self.check_policy().map_err(|reason| unavailable(format!("Redis: {reason}")))?;
        }
        self.check_memory()
    }

    fn check_version(&self) -> Result<(), String> {
        let Some(version) = self.get("redis_version") else { return Ok(()) };
        let mut numbers = version.split('.').map(|number| number.parse::<u64>().unwrap_or(0));
        let major_minor = [numbers.next().unwrap_or(0), numbers.next().unwrap_or(0)];
        if major_minor < MIN_VERSION {
            return Err(format!("its version is {version}, and Postern needs 6.2 or later"));
        }
        Ok(())
    }

    /// Requires `noeviction`, because other policies may evict accounts, attempt counters and used-code records.
    fn check_policy(&self) -> Result<(), String> {
        match self.get("maxmemory_policy") {
            Some("noeviction") => Ok(()),
            Some(other) => {
                Err(format!("its maxmemory-policy is {other}, which may evict records; set it to noeviction"))
            }
            None => {
                tracing::warn!("Redis does not report its maxmemory-policy; make sure that it is noeviction");
                Ok(())
            }
        }
    }

    /// Returns the node's memory use and its `maxmemory` limit, or `None` if it has no limit or does not report one.
    pub(super) fn memory(&self) -> Option<StoreMemory> {
        Some(StoreMemory { used: self.number("used_memory")?, max: self.number("maxmemory").filter(|max| *max > 0)? })
    }

    /// Returns an error if the memory is full, and logs a warning if it is nearly full.
    fn check_memory(&self) -> Result<(), StoreError> {
        let Some(StoreMemory { used, max }) = self.memory() else { return Ok(()) };
        if used >= max {
            return Err(StoreError::Full(format!("Redis is out of memory: {used} of {max} bytes used")));
        }
        if used / 100 * 100 >= max / 100 * MEMORY_WARNING_PERCENT && MEMORY_WARNINGS.permit().is_some() {
            tracing::warn!(used_bytes = used, max_bytes = max, "Redis is nearly out of memory");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(lines: &str) -> NodeInfo {
        NodeInfo(format!("# Server\r\n{}\r\n", lines.replace(' ', "\r\n")))
    }

    #[test]
    fn redis_older_than_6_2_is_rejected() {
        for (version, is_supported) in
            [("6.0.16", false), ("5.0.14", false), ("2.8", false), ("6.2.0", true), ("7.0.15", true), ("10.0.1", true)]
        {
            let info = node(&format!("redis_version:{version} maxmemory_policy:noeviction"));
            let result = info.check_at_startup();
            assert_eq!(result.is_ok(), is_supported, "{version}");
            assert!(result.err().is_none_or(|reason| reason.contains(version) && reason.contains("6.2")));
        }
    }

    #[test]
    fn replica_that_is_still_copying_is_not_online() {
        let info = node("connected_slaves:2 slave0:port=1,state=wait_bgsave,lag=0 slave1:port=2,state=online,lag=0");
        assert_eq!(info.online_replicas(), Some(1));
        assert_eq!(node("connected_slaves:2").online_replicas(), Some(2), "the states are hidden");
        assert_eq!(node("").online_replicas(), None);
    }

    #[test]
    fn memory_check_fails_only_when_maxmemory_is_reached() {
        assert!(node("maxmemory:100 used_memory:100").check_memory().is_err());
        for info in ["maxmemory:100 used_memory:99", "maxmemory:0 used_memory:5", "used_memory:5", ""] {
            assert!(node(info).check_memory().is_ok(), "{info}");
        }
    }

    #[test]
    fn only_misconfigured_redis_yields_recommendations() {
        let durable = "aof_enabled:1 aof_last_write_status:ok rdb_last_bgsave_status:ok connected_slaves:2 maxmemory:9";
        assert_eq!(node(durable).advice(1), [""; 0]);
        assert_eq!(node("").advice(0), [""; 0], "hidden properties are ignored");
        let misconfigured = "rdb_last_bgsave_status:err connected_slaves:0 maxmemory:0";
        assert_eq!(node(misconfigured).advice(0).len(), 3);
    }

    #[test]
    fn replication_needs_an_acknowledgement_and_a_spare_replica() {
        for (replicas, wait_replicas, risk) in [
            (0, 0, "single point of failure"),
            (2, 0, "closes the portal"),
            (0, 1, "nobody can sign in"),
            (1, 1, "nobody can sign in"),
            (2, 2, "nobody can sign in"),
        ] {
            let advice = node(&format!("connected_slaves:{replicas}")).advice(wait_replicas);
            assert!(matches!(advice[..], [text] if text.contains(risk)), "{replicas}, {wait_replicas}: {advice:?}");
        }
    }
}
