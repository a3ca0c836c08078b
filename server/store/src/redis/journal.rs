//! Numbers every change to long-lived values, and keeps the latest changes in Redis until the instances have copied
//! them to their journal files.
//!
//! The script that makes a change also journals it, so no change can be missed. Writers need no settings for that. A
//! [`JournalFeed`] tells them through Redis that somebody is reading, and how much to keep.

use std::sync::atomic::Ordering;
use std::time::Duration;

use fred::interfaces::{HashesInterface as _, KeysInterface as _};
use fred::prelude::{FromValue, Value};
use fred::types::scripts::Script;
use postern_core::engine::{Point, Witness};
use postern_core::model::Timestamp;
use postern_core::port::{
    Cause, Checkpoint, Class, Clock as _, Content, Durability, Entropy as _, Key, LastCommits, LogEntry,
    MAX_CHECKPOINTS,
};
use postern_platform::{SystemClock, SystemEntropy};
use strum::IntoEnumIterator as _;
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

/// The part of a commit's number that counts. The rest is the lineage.
const COUNT_MASK: u64 = (1 << 40) - 1;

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
    polled_commit: watch::Receiver<Option<u64>>,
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
    /// Runs a script that begins with `journal.lua`. Deferred changes stay out of the journal. A commit with a `class`
    /// becomes a witness.
    pub(super) async fn run_journaled<R: FromValue>(
        &self,
        script: &Script,
        (mut keys, mut args): (Vec<String>, Vec<Value>),
        durability: Durability,
        class: Option<Class>,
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
                arg(self.watch.last_commit.load(Ordering::Relaxed) & COUNT_MASK),
                class.map_or_else(|| "".into(), arg),
            ]);
        }

        let args_for = |client: &Client| {
            let server = if is_journaled { format!("server:{}", client.server_id()) } else { String::new() };
            args.iter().cloned().chain([server.into()]).collect()
        };
        let mut reply = self.primaries.eval_raw(script, &keys, &args_for, ack).await.map_err(to_store_error)?;
        if let (Some(class), Value::Array(_)) = (class, &reply) {
            let (own, number, checkpoint): (Value, Vec<u8>, Option<Vec<u8>>) =
                reply.convert().map_err(to_store_error)?;
            let number = parse_number(&number)?;
            self.watch.last_commit.store(number, Ordering::Relaxed);
            let point =
                checkpoint_id(checkpoint.as_deref()).map(|checkpoint| Point { checkpoint, position: Some(number) });
            self.watch.add(point.map(|point| Witness { class, point }));
            reply = own;
        }
        reply.convert().map_err(to_store_error)
    }

    pub(super) async fn read_last_commits(&self) -> Result<LastCommits> {
        let [hash, ..] = &self.names.journal();
        let read = |client: Client| async move { client.hmget(hash, last_commit_fields()).await };
        match self.primaries.send::<Vec<_>, _>(hash, Ack::Primary, read).await {
            Err(error) if codec::is_corruption(&error) => Ok(LastCommits::default()),
            fields => Ok(parse_last_commits(&fields.map_err(to_store_error)?)),
        }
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
        Ok(Self { store: store.clone(), lease, max_bytes, polled_commit: store.polled_commit.subscribe() })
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
        _ = timeout(self.lease.1 / 10, self.polled_commit.changed()).await;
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
            checkpoint: checkpoint_id(checkpoint.as_deref()),
            commits: readable,
        }))
    }
}

/// Returns the fields of the journal's hash that [`parse_last_commits`] reads.
pub(super) fn last_commit_fields() -> Vec<String> {
    ["lineage", "count"].map(str::to_owned).into_iter().chain(Class::iter().map(|it| format!("last-{it}"))).collect()
}

pub(super) fn parse_last_commits(fields: &[Option<Vec<u8>>]) -> LastCommits {
    let [Some(lineage), count, by_class @ ..] = fields else { return LastCommits::default() };
    let Ok(first) = parse_number(&[&lineage[..], &[0; 5]].concat()) else { return LastCommits::default() };
    let parse = |field: &Option<Vec<u8>>| str::from_utf8(field.as_ref()?).ok()?.parse::<u64>().ok();

    let count = parse(count).unwrap_or(0);
    let by_class = Class::iter().zip(by_class).filter_map(|(class, field)| {
        let count = parse(field).unwrap_or(if class == Class::Access { count } else { 0 });
        (count > 0).then_some((class, first + count))
    });
    LastCommits { any: Some(first + count), by_class: by_class.collect() }
}

/// Returns the id in an entry of the log of checkpoints.
pub(super) fn checkpoint_id(entry: Option<&[u8]>) -> Option<u128> {
    Some(Checkpoint::parse(entry?.get(8..)?)?.id)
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
        let (name, value) = (take_field(&mut rest)?, take_field(&mut rest)?);
        if *letter == b'c' {
            commit.changes.push(Change::Classed(str::from_utf8(value).ok()?.parse().ok()?));
            continue;
        }
        let (_, key) = names.parse(str::from_utf8(name).ok()?)?;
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
