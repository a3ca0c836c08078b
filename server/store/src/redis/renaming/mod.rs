//! Upgrades a store from its [legacy key names](super::keys). Values, revisions and TTLs stay as they are.
//!
//! A store has the names under which its version stamp is found. After a crash, these steps are simply repeated:
//!
//! 1. A marker records that the renaming is unfinished, and stops any earlier run.
//! 2. The portal's own records are copied, and the stamp last. So the next run can always check the master key.
//! 3. Each key is copied, and deleted once the replicas have the copy.
//! 4. The marker is removed.
//!
//! A stamp stays under the legacy name for good, because Postern 0.5.0 goes on writing to a store that has none.

use std::sync::LazyLock;

use fred::interfaces::KeysInterface as _;
use fred::prelude::Value;
use fred::types::scripts::Script;
use futures::future::try_join_all;
use postern_core::model::Timestamp;
use postern_core::port::{Key, PORTAL_SLOT, Revision, StoreError, StoreMemory};

use super::client::Client;
use super::codec::{self, arg};
use super::errors::to_store_error;
use super::key_scan::{ALL_SLOTS, KeyScan};
use super::keys::data_slot;
use super::primaries::{Ack, Primaries};
use super::random;
use super::replication::Reads;
use crate::error::Result;

static READ: LazyLock<Script> = LazyLock::new(|| Script::from_lua(include_str!("read.lua")));
static WRITE: LazyLock<Script> = LazyLock::new(|| Script::from_lua(include_str!("write.lua")));

/// The stamps under the legacy name during and after the renaming. Every earlier release refuses both.
const STAMP_WHILE_RENAMING: &[u8] = b"upgrading 10";
const STAMP_AFTER_RENAMING: &[u8] = b"11";

/// How many keys are moved at a time, and so exist twice.
const BATCH_SIZE: usize = 32;
/// How many members of a sorted set are copied at a time.
const MEMBERS_PER_CALL: usize = 1_000;
/// An allowance for each key's longer name and its place in the hash tables, in bytes.
const OVERHEAD_PER_KEY: u64 = 64;
const MIB: u64 = 1 << 20;

/// A key and its two names.
struct Rename {
    key: Key,
    from: String,
    to: String,
}

impl Primaries {
    /// Makes this process use the names that the store has.
    pub(super) async fn detect_key_names(&self) -> Result<()> {
        let Rename { from, to, .. } = self.stamp_names();

        let is_legacy = match self.read_stamp(&from).await?.as_deref() {
            None | Some(STAMP_AFTER_RENAMING) => false,
            // An interrupted downgrade has deleted only some of the current names.
            Some(stamp) if stamp.starts_with(b"restoring") => true,
            Some(_) => self.read_stamp(&to).await?.is_none(),
        };
        self.names.set_legacy(is_legacy);
        Ok(())
    }

    /// Fails if the renamed keys would not fit on their primary. Writes nothing.
    pub(crate) async fn check_room_for_renaming(&self) -> Result<()> {
        if !self.needs_renaming().await? {
            return Ok(());
        }
        let Some(StoreMemory { used, max }) = self.identity_memory().await? else { return Ok(()) };

        let mut growth = 0;
        let mut scan = self.scan_all_primaries();
        while let Some(names) = scan.next().await? {
            let renames = self.renames_among(names);
            let sizes = try_join_all(renames.iter().map(|rename| self.growth_by(rename))).await?;
            growth += sizes.iter().sum::<u64>();
        }

        // The margin is for buffers, and for the rest of the upgrade.
        let needed = used + growth + growth / 4 + MIB;
        if needed > max {
            return Err(StoreError::Full(format!(
                "the Redis primary of hash slot {} must hold all data except sessions; raise its maxmemory, and that \
                 of its replicas, from {} MiB to at least {} MiB",
                data_slot(),
                max / MIB,
                // The memory in use varies a little until the next attempt.
                needed.div_ceil(MIB) + 1,
            )));
        }
        Ok(())
    }

    /// Gives all keys their current names, unless that is done. No instance may be running.
    pub(crate) async fn rename_keys(&self) -> Result<()> {
        if !self.needs_renaming().await? {
            return Ok(());
        }

        let marker = self.names.renaming_marker();
        let run_id = random()?;
        self.set(&marker, arg(run_id)).await?;
        // An earlier run may have advanced since this process opened the store.
        self.detect_key_names().await?;

        let stamp = self.stamp_names();
        if self.names.is_legacy() {
            self.copy_portal_records(run_id).await?;
            self.copy_batch(std::slice::from_ref(&stamp), run_id).await?;
            self.names.set_legacy(false);
        }

        self.set(&stamp.from, codec::encode_record(Revision(random()?), None, STAMP_WHILE_RENAMING)).await?;
        self.move_keys(run_id).await?;
        self.set(&stamp.from, codec::encode_record(Revision(random()?), None, STAMP_AFTER_RENAMING)).await?;

        self.delete(&marker, Ack::Replicas).await
    }

    async fn needs_renaming(&self) -> Result<bool> {
        Ok(self.names.is_legacy() || self.get(&self.names.renaming_marker()).await?.is_some())
    }

    async fn copy_portal_records(&self, run_id: u64) -> Result<()> {
        let mut scan = self.scan_all_primaries();
        while let Some(names) = scan.next().await? {
            let mut renames = self.renames_among(names);
            renames.retain(|rename| rename.key.slot() == PORTAL_SLOT);
            self.copy_batch(&renames, run_id).await?;
        }
        Ok(())
    }

    async fn move_keys(&self, run_id: u64) -> Result<()> {
        let mut scan = self.scan_all_primaries();
        while let Some(names) = scan.next().await? {
            for batch in self.renames_among(names).chunks(BATCH_SIZE) {
                self.copy_batch(batch, run_id).await?;
                try_join_all(batch.iter().map(|rename| self.delete(&rename.from, Ack::Primary))).await?;
            }
        }
        Ok(())
    }

    /// Returns once `redis.wait_replicas` replicas have the copies.
    async fn copy_batch(&self, batch: &[Rename], run_id: u64) -> Result<()> {
        let copies = try_join_all(batch.iter().map(|rename| self.copy(rename, run_id)));
        let (result, reads) = Reads::track(copies).await;
        result?;
        reads.confirm().await
    }

    async fn copy(&self, Rename { from, to, .. }: &Rename, run_id: u64) -> Result<()> {
        let mut first_rank = 0;
        loop {
            let ranks = vec![arg(first_rank), arg(first_rank + MEMBERS_PER_CALL - 1)];
            let (kind, ttl, items): (String, i64, Value) = self.run(&READ, vec![from.clone()], ranks).await?;
            let items = items.into_array();
            if items.is_empty() {
                return Ok(());
            }

            let mut args = vec![arg(run_id), arg(&kind), arg(ttl)];
            args.extend(items);
            self.run::<i64>(&WRITE, vec![to.clone(), self.names.renaming_marker()], args).await?;

            if kind != "zset" {
                return Ok(());
            }
            first_rank += MEMBERS_PER_CALL;
        }
    }

    /// Returns how many bytes a rename adds to the primary of the current names.
    async fn growth_by(&self, Rename { from, to, .. }: &Rename) -> Result<u64> {
        if self.router.shards().iter().any(|shard| shard.owns(from.as_bytes()) && shard.owns(to.as_bytes())) {
            return Ok(OVERHEAD_PER_KEY);
        }

        let usage = |client: Client| async move { client.command("MEMORY", vec![arg("USAGE"), arg(from)]).await };
        let bytes: Option<u64> = self.send(from, Ack::Primary, usage).await.map_err(to_store_error)?;
        Ok(bytes.unwrap_or(0) + OVERHEAD_PER_KEY)
    }

    fn scan_all_primaries(&self) -> KeyScan {
        KeyScan::begin(&self.router, self.names.pattern(), ALL_SLOTS)
    }

    /// Selects the legacy names, except for that of the stamp.
    fn renames_among(&self, names: Vec<String>) -> Vec<Rename> {
        let stamp = self.stamp_names();
        let to_rename = |from: String| {
            let (kind, key) = self.names.parse_legacy(&from)?;
            Some(Rename { to: self.names.current_name(kind, &key), from, key })
        };
        names.into_iter().filter(|name| *name != stamp.from).filter_map(to_rename).collect()
    }

    fn stamp_names(&self) -> Rename {
        let key = Key::new(PORTAL_SLOT, "version");
        Rename { from: self.names.legacy_name('r', &key), to: self.names.current_name('r', &key), key }
    }

    /// Returns a damaged stamp as an empty one, so that a restore can still open the store.
    async fn read_stamp(&self, name: &str) -> Result<Option<Vec<u8>>> {
        match self.get(name).await.and_then(|reply| codec::decode_record(reply, Timestamp::from_millis(0))) {
            Err(StoreError::Corrupt(_)) => Ok(Some(Vec::new())),
            record => Ok(record?.map(|record| record.value)),
        }
    }

    async fn set(&self, name: &str, value: Value) -> Result<()> {
        let value = &value;
        let set = |client: Client| async move { client.set(name, value.clone(), None, None, false).await };
        self.send(name, Ack::Replicas, set).await.map_err(to_store_error)
    }

    async fn delete(&self, name: &str, ack: Ack) -> Result<()> {
        self.send(name, ack, |client| async move { client.del(name).await }).await.map_err(to_store_error)
    }
}
