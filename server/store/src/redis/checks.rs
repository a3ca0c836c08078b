//! Checks of all primaries, for startup, readiness and `postern doctor`.

use std::time::{Duration, Instant};

use fred::interfaces::KeysInterface as _;
use fred::prelude::{FredResult, Value};
use futures::future::try_join_all;
use postern_core::model::Timestamp;
use postern_core::port::{Key, StoreError, StoreMemory};

use super::client::Client;
use super::durability::CURE;
use super::errors::{is_outage, is_temporary, to_store_error};
use super::keys::Kind;
use super::node::NodeInfo;
use super::primaries::{Ack, Primaries};
use super::{RedisStore, codec, scripts, unexpected_reply, unusable};
use crate::error::{NEEDS_UPGRADE, OpenError, Result};

/// Thresholds above which `postern doctor` warns about Redis latency and clock skew.
const MAX_LATENCY: Duration = Duration::from_millis(20);
const MAX_CLOCK_SKEW_SECS: u64 = 5;
/// The length of a session's key.
const SESSION_KEY_LEN: usize = 22;
/// How many key names are tried to find one that belongs to a given shard.
const MAX_PROBE_CANDIDATES: u32 = 1_000_000;
/// Substrings of the error replies that Redis 6.2 and later send when an ACL denies a command. The wording depends on
/// whether the command ran inside a script.
const ACL_ERRORS: [&str; 3] = ["NOPERM", "The user executing the script", "ACL failure"];

impl RedisStore {
    /// Checks that every primary can run and replicate the commands that requests need, for both records and sessions.
    /// Leaves no key behind. Unlike the [self-test](Self::self_test), this is cheap enough for `/readyz`.
    ///
    /// # Errors
    ///
    /// Fails with the reason why such a request would fail.
    pub async fn probe(&self) -> Result<()> {
        self.primaries.probe_commands(Ack::Replicas).await
    }

    /// Fails if the store's keys have other names than this binary uses, because it would otherwise look empty. If Redis
    /// refuses the lookup, this runs the self-test to get a more helpful error.
    pub(crate) async fn check_key_names(&self) -> Result<(), OpenError> {
        match self.primaries.has_other_key_names().await {
            Ok(false) => Ok(()),
            Ok(true) => Err(OpenError(format!("the store {NEEDS_UPGRADE}"))),
            Err(error) if is_temporary(&error) => Err(unusable(error.into_reason())),
            Err(error) => Err(unusable(self.self_test().await.err().unwrap_or(error).into_reason())),
        }
    }

    /// Runs the self-test, and fails if it finds a problem with the configuration of Redis. A temporary failure is only
    /// logged.
    pub(crate) async fn check_setup(&self) -> Result<(), OpenError> {
        match self.self_test().await {
            Ok(()) => {}
            Err(error) if is_temporary(&error) => {
                tracing::warn!(%error, "the self-test of Redis did not finish; run `postern doctor` once it has recovered");
            }
            Err(error) => return Err(unusable(error.into_reason())),
        }
        Ok(())
    }
}

impl Primaries {
    /// Returns whether the [layout marker](super::keys::KeyNames::layout_marker) says that the keys have other names.
    async fn has_other_key_names(&self) -> Result<bool> {
        let reply = self.get(&self.names.layout_marker()).await?;
        // Treat a damaged marker as missing, so that a restore can still open the store.
        let marker = codec::decode_record(reply, Timestamp::from_millis(0)).unwrap_or_default();

        Ok(marker.is_some_and(|marker| marker.value != b"11"))
    }

    /// Returns the `INFO` of every primary.
    pub(super) async fn nodes(&self) -> Result<Vec<NodeInfo>> {
        let mut reads = Vec::new();
        for shard in &*self.router.shards() {
            let pool = shard.pool.get().map_err(to_store_error)?;
            reads.push(async move { pool.read_info().await });
        }
        try_join_all(reads).await.map_err(to_store_error)
    }

    /// Returns the memory use and the memory limit of the primary that holds the records, or `None` if it reports no
    /// limit.
    pub(crate) async fn identity_memory(&self) -> Result<Option<StoreMemory>> {
        let name = self.probe_record();
        let read = |client: Client| async move { NodeInfo::read(&client).await };
        Ok(self.send(&name, Ack::Primary, read).await.map_err(to_store_error)?.memory())
    }

    pub(crate) async fn version(&self) -> Result<String> {
        let nodes = self.nodes().await?;
        nodes.first().and_then(|node| node.get("redis_version")).map(str::to_owned).ok_or_else(unexpected_reply)
    }

    /// Fails if a primary cannot serve reads for now, for example because it is still loading its data. It accepts
    /// connections and logins even then. A lasting refusal is left to the later checks, which explain it better.
    pub(super) async fn check_serving(&self) -> FredResult<()> {
        for key in &self.probe_keys() {
            match self.send(key, Ack::Primary, |client| async move { client.get::<Value, _>(key).await }).await {
                Err(error) if is_outage(&error) => return Err(error),
                _ => {}
            }
        }
        Ok(())
    }

    pub(super) async fn probe_commands(&self, ack: Ack) -> Result<()> {
        let mut probes = Vec::new();
        for key in self.probe_keys() {
            probes.push(async move {
                self.eval::<i64>(&scripts::PROBE, std::slice::from_ref(&key), &[], ack).await?;
                // Also write outside a script, as sessions do. Redis 6.2 applies `min-replicas-to-write` only there.
                let key = key.as_str();
                self.send(key, Ack::Primary, |client| async move { client.del::<i64, _>(key).await }).await
            });
        }

        try_join_all(probes).await.map(drop).map_err(|error| {
            let details = error.details();
            if !ACL_ERRORS.iter().any(|part| details.contains(part)) {
                return to_store_error(error);
            }

            let records = self.names.prefix();
            let sessions = "?".repeat(SESSION_KEY_LEN);
            StoreError::Unusable(format!(
                "Redis replies \"{details}\"; the user in redis.url needs the keys ~{records}* for records and \
                 ~{sessions} for sessions, and the commands +@all -@dangerous +info +role"
            ))
        })
    }

    fn probe_record(&self) -> String {
        self.names.name(Kind::Record, &Key::new(Key::identity_slot("probe"), "probe"))
    }

    /// Returns keys that a probe can use without touching real data: one record key, and one session key for each
    /// shard.
    pub(super) fn probe_keys(&self) -> Vec<String> {
        let session = |number: u32| format!("{number:0SESSION_KEY_LEN$}");
        let mut keys = vec![self.probe_record()];
        for shard in &*self.router.shards() {
            keys.extend((0..MAX_PROBE_CANDIDATES).map(session).find(|key| shard.owns(key.as_bytes())));
        }
        keys
    }

    /// Returns the ways in which this Redis differs from the recommended setup in `deploy/redis`, without duplicates.
    pub(crate) async fn risks(&self) -> Result<Vec<String>> {
        let nodes = self.nodes().await?;
        let mut risks = Vec::new();
        for node in &nodes {
            let has_replicas = node.connected_replicas() > Some(0);
            risks.extend(node.advice(self.replicas.to_wait_for(has_replicas || self.replicas.is_remembered())));
            if has_replicas && self.router.is_clustered() {
                risks.push(
                    "Redis Cluster may promote a replica that lacks confirmed changes, which closes the portal; use \
                     Sentinel",
                );
            }
        }
        risks.sort_unstable();
        risks.dedup();

        let file = self.file_risks(&nodes).await?.first().map(|risk| format!("Redis is not durable: {risk}. {CURE}"));
        Ok(file.into_iter().chain(risks.into_iter().map(str::to_owned)).collect())
    }

    /// Returns Redis configuration recommendations for `postern doctor`.
    pub(crate) async fn advice(&self, now: Timestamp) -> Result<Vec<String>> {
        let time = |client: Client| async move { client.command("TIME", Vec::new()).await };
        let start = Instant::now();
        let (secs, _): (u64, u64) = self.send("", Ack::Primary, time).await.map_err(to_store_error)?;
        let latency = start.elapsed();
        let skew = secs.abs_diff(now.unix_secs());

        let mut advice = Vec::new();
        if latency > MAX_LATENCY {
            advice.push(format!("Redis has a latency of {} ms; move it closer to the portal", latency.as_millis()));
        }
        if skew > MAX_CLOCK_SKEW_SECS {
            advice.push(format!("the clocks of Redis and this machine differ by {skew} s; synchronise both"));
        }
        advice.extend(self.risks().await?);
        Ok(advice)
    }
}
