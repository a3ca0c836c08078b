//! Numbers every change to long-lived values, and keeps the latest changes in Redis until the instances have copied
//! them to their journal files.
//!
//! The script that makes a change also journals it, so no change can be missed. Writers need no settings for that. A
//! [`JournalFeed`] tells them through Redis that somebody is reading, and how much to keep.

use std::time::Duration;

use fred::interfaces::{HashesInterface as _, KeysInterface as _};
use fred::prelude::{FromValue, Value};
use fred::types::scripts::Script;
use postern_core::model::Timestamp;
use postern_core::port::{
    Cause, Checkpoint, Clock as _, Content, Durability, Entropy as _, Key, LogEntry, MAX_CHECKPOINTS,
};
use postern_platform::{SystemClock, SystemEntropy};
use tokio::sync::watch;
use tokio::time::timeout;

use super::client::Client;
use super::codec::{self, arg, time_arg};
use super::errors::to_store_error;
use super::keys::{KeyNames, Kind};
use super::primaries::Ack;
use super::replication::Reads;
use super::{RedisStore, scripts, unexpected_reply};
use crate::embedded::Change;
use crate::error::Result;

/// The most that the journal keeps in Redis, in bytes.
const MAX_BYTES: u64 = 16 << 20;

/// The journal takes no more than one part in this many of `maxmemory`.
const MEMORY_PARTS: u64 = 32;

/// The most commits that one call reads.
const PAGE_SIZE: usize = 1_000;

/// For how long writers keep their commits after the last read of an instance or a command.
const FOLLOWED_FOR: Duration = Duration::from_mins(10);

/// For how long writers keep the former values of records after the last read of a backup.
const SNAPSHOT_FOR: Duration = Duration::from_mins(3);

/// Reads the commits that Redis has journaled.
pub struct JournalFeed {
    store: RedisStore,
    /// The field of the journal's hash that this reader renews, and for how long.
    lease: (&'static str, Duration),
    max_bytes: u64,
    polled_count: watch::Receiver<u64>,
}

/// Consecutive commits from the journal.
pub struct JournalPage {
    /// The number of the commit before the first of `commits`. It differs from the number that was asked for if Redis
    /// no longer has the commits that follow that number, or has gone back to an earlier one.
    pub after: u64,
    /// The number of the store's last commit.
    pub last: u64,
    /// The id of the store's newest checkpoint.
    pub checkpoint: Option<u128>,
    /// Oldest first.
    pub commits: Vec<JournaledCommit>,
}

pub struct JournaledCommit {
    /// By the clock of the process that made the commit.
    pub at: Timestamp,
    pub changes: Vec<Change>,
    /// While a backup runs, each changed record with the bytes that Redis had for it before. They are empty if the
    /// record is new.
    pub(super) former_records: Vec<(Key, Vec<u8>)>,
}

/// The reply of `scripts/read_journal.lua`, which describes its fields.
type Reply = (Vec<u8>, Vec<u8>, Option<Vec<u8>>, Vec<Vec<u8>>);

impl RedisStore {
    /// Runs a script that begins with `journal.lua`. Deferred changes stay out of the journal.
    pub(super) async fn run_journaled<R: FromValue>(
        &self,
        script: &Script,
        (mut keys, mut args): (Vec<String>, Vec<Value>),
        durability: Durability,
        ack: Ack,
    ) -> Result<R> {
        let is_journaled = durability == Durability::Immediate;
        if is_journaled {
            keys.extend(self.names.journal());
            let checkpoint = Checkpoint::new(&SystemEntropy, None, Cause::Routine).log_entry();
            args.extend([
                // A restore or an upgrade sets no fence. It logs its own checkpoint, and must not find another there.
                if self.fence.get().is_some() { arg(MAX_CHECKPOINTS - 1) } else { "".into() },
                codec::encode_entry(None, &checkpoint.value),
                self.names.unbacked().into(),
                time_arg(SystemClock.now()),
            ]);
        }

        let args_for = |client: &Client| {
            let server = if is_journaled { format!("server:{}", client.server_id()) } else { String::new() };
            args.iter().cloned().chain([server.into()]).collect()
        };
        let reply = self.primaries.eval_raw(script, &keys, &args_for, ack).await;
        reply.and_then(Value::convert).map_err(to_store_error)
    }

    /// Returns the number of the last journaled commit, or `None` if there has been none.
    pub(super) async fn last_commit(&self) -> Result<Option<u64>> {
        let [hash, ..] = &self.names.journal();
        let read = |client: Client| async move { client.hmget(hash, vec!["lineage", "count"]).await };
        let (lineage, count): (Option<Vec<u8>>, Option<u64>) = match self.primaries.send(hash, Ack::Primary, read).await
        {
            Err(error) if codec::is_corruption(&error) => return Ok(None),
            reply => reply.map_err(to_store_error)?,
        };
        let first = lineage.and_then(|lineage| parse_number(&[&lineage[..], &[0; 5]].concat()).ok());
        Ok(first.map(|first| first + count.unwrap_or(0)))
    }

    /// Makes the commit numbers start again at a random number, as they do in a new store.
    pub(super) async fn begin_lineage(&self) -> Result<()> {
        let [hash, list, _] = &self.names.journal();
        let delete = |client: Client| async move { client.del(vec![hash, list]).await };
        self.primaries.send(hash, Ack::Primary, delete).await.map_err(to_store_error)
    }
}

impl JournalFeed {
    /// Returns a feed for the journal files.
    pub(crate) async fn follow(store: &RedisStore) -> Result<Self> {
        Self::open(store, ("followed-until", FOLLOWED_FOR)).await
    }

    /// Returns a feed whose commits have their [former records](JournaledCommit::former_records).
    pub(super) async fn with_former_records(store: &RedisStore) -> Result<Self> {
        Self::open(store, ("snapshot-until", SNAPSHOT_FOR)).await
    }

    async fn open(store: &RedisStore, lease: (&'static str, Duration)) -> Result<Self> {
        let memory = store.primaries.identity_memory().await?;
        let max_bytes = memory.map_or(MAX_BYTES, |memory| MAX_BYTES.min(memory.max / MEMORY_PARTS));
        Ok(Self { store: store.clone(), lease, max_bytes, polled_count: store.polled_journal_count.subscribe() })
    }

    /// Returns the commits after the number `after`, or else the oldest commits that Redis still has. They are stored
    /// as safely as a confirmed write, so a failover cannot give their numbers to other commits.
    ///
    /// # Errors
    ///
    /// Fails if Redis or its replicas are unavailable.
    pub async fn read_confirmed(&self, after: Option<u64>) -> Result<JournalPage> {
        let (page, reads) = Reads::track(Box::pin(self.read(after, PAGE_SIZE))).await;
        let page = page?.ok_or_else(|| crate::error::unavailable("Redis refuses writes"))?;
        if !page.commits.is_empty() {
            reads.confirm().await?;
        }
        Ok(page)
    }

    /// Waits until the [poll](crate::OpenStore::poll) of this process sees a new commit, so that an idle portal sends
    /// Redis no further commands. Returns early when it is time to renew the lease by a read.
    pub async fn wait_for_commits(&mut self) {
        _ = timeout(self.lease.1 / 10, self.polled_count.changed()).await;
    }

    /// Returns `None` if no commit has a number yet, and Redis refuses writes.
    pub(super) async fn read(&self, after: Option<u64>, limit: usize) -> Result<Option<JournalPage>> {
        let RedisStore { primaries, names, .. } = &self.store;
        let mut lineage = [0; 3];
        SystemEntropy.fill(&mut lineage);
        let after = after.map_or_else(|| "".into(), |after| codec::bytes(&[&after.to_be_bytes()]));
        let (field, lease) = self.lease;
        let args =
            vec![field.into(), arg(lease.as_secs()), arg(self.max_bytes), codec::bytes(&[&lineage]), after, arg(limit)];

        let reply: Option<Reply> = primaries.run(&scripts::READ_JOURNAL, names.journal().into(), args).await?;
        let Some((after, last, checkpoint, commits)) = reply else { return Ok(None) };

        // A commit that cannot be decoded is skipped together with all before it, which leaves a gap.
        let mut readable: Vec<_> = commits.iter().map_while(|commit| decode_commit(names, commit)).collect();
        readable.reverse();
        Ok(Some(JournalPage {
            after: parse_number(&after)? + (commits.len() - readable.len()) as u64,
            last: parse_number(&last)?,
            checkpoint: checkpoint.and_then(|entry| Some(Checkpoint::parse(entry.get(8..)?)?.id)),
            commits: readable,
        }))
    }
}

fn parse_number(bytes: &[u8]) -> Result<u64> {
    bytes.try_into().map(u64::from_be_bytes).map_err(|_| unexpected_reply())
}

/// Decodes an item of the journal's list: the time by the clock of Redis and by that of the writer (8 bytes each), and
/// for each change a letter, the name of a key and a value. The name and the value begin with their length in 4 bytes.
fn decode_commit(names: &KeyNames, bytes: &[u8]) -> Option<JournaledCommit> {
    let (at, mut rest) = bytes.get(8..)?.split_first_chunk()?;
    let at = Timestamp::from_millis(i64::from_be_bytes(*at));
    let mut commit = JournaledCommit { at, changes: Vec::new(), former_records: Vec::new() };

    while let Some(letter) = rest.split_off_first() {
        let (_, key) = names.parse(str::from_utf8(take_field(&mut rest)?).ok()?)?;
        let value = take_field(&mut rest)?;
        match letter {
            b'b' => commit.former_records.push((key, value.to_vec())),
            b'd' => commit.changes.push(Change::Deleted(key)),
            b'w' => {
                let content = codec::decode(Kind::Record, Some(value.to_vec()), Timestamp::from_millis(i64::MIN));
                let Content::Record(record, expires_at) = content.ok()?? else { return None };
                commit.changes.push(Change::Written { key, value: record.value.into(), expires_at });
            }
            b'a' => {
                let (capacity, entry) = value.split_first_chunk()?;
                let mut value = entry.to_vec();
                let expires_at = codec::take_expiry(&mut value, "log").ok()?;
                let capacity = u32::from_be_bytes(*capacity) as usize;
                commit.changes.push(Change::Appended(LogEntry { log: key, value, capacity, expires_at }));
            }
            _ => return None,
        }
    }
    Some(commit)
}

fn take_field<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = u32::from_be_bytes(bytes.split_off(..4)?.try_into().ok()?);
    bytes.split_off(..length as usize)
}
