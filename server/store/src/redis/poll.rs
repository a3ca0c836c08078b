//! Checks for due work and for lost commits in a single command, because some Redis providers charge for each request.

use std::sync::atomic::Ordering;

use postern_core::engine::Loss;
use postern_core::model::Timestamp;
use postern_core::port::{IndexRange, Key, Lane, MAX_POSTPONEMENT, Revision};
use strum::IntoEnumIterator as _;

use super::codec::{arg, decode_record, time_arg};
use super::journal::{checkpoint_id, last_commit_fields, parse_last_commits};
use super::keys::Kind;
use super::replication::Reads;
use super::watch::Polled;
use super::{RedisStore, scripts};
use crate::error::Result;

/// The result of [`OpenStore::poll`](crate::OpenStore::poll).
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Poll {
    /// The lanes that have a due job, in the order of [`Lane`].
    pub due_lanes: Vec<Lane>,
    /// The revision of the watched record, if it exists.
    pub revision: Option<Revision>,
    /// Whether the watched index has entries.
    pub has_entries: bool,
    /// The verdict, unless the store is fine.
    pub loss: Option<Loss>,
}

type Bytes = Option<Vec<u8>>;

/// The reply of `scripts/poll.lua`, which describes its fields.
type Reply = (Option<u8>, Bytes, u64, Vec<i64>, Bytes, Vec<Bytes>, Bytes);

impl RedisStore {
    pub(crate) async fn poll(&self, record: &Key, index: &IndexRange, now: Timestamp) -> Result<Poll> {
        let names = &self.names;
        let [journal, _, checkpoints] = names.journal();
        let mut keys =
            vec![names.replica_memory(), names.name(Kind::Record, record), names.index(&index.slot, &index.index)];
        keys.extend([names.name(Kind::Record, &Loss::key()), journal, checkpoints]);
        keys.extend(Lane::iter().map(|lane| names.schedule(lane)));

        let _turn = self.watch.turn.lock().await;
        let known = self.watch.last_commit.load(Ordering::Relaxed);
        let pool = self.primaries.router.data_pool();
        let replicas = &self.primaries.replicas;
        if let Some(pool) = &pool {
            replicas.observe(pool.online_replicas(), now);
        }
        let news = replicas.news().map_or_else(|| arg(""), |news| arg(u8::from(news)));
        let mut args = vec![time_arg(now), time_arg(now + MAX_POSTPONEMENT), news];
        args.extend(last_commit_fields().into_iter().map(arg));

        let (reply, reads) = Reads::track(Box::pin(self.primaries.run::<Reply>(&scripts::POLL, keys, args))).await;
        let (remembered, record, entries, due, verdict, fields, checkpoint) =
            // A full Redis can refuse the poll, and still have commits for the journal.
            reply.inspect_err(|_| self.polled_commit.send_modify(|_| ()))?;
        let last = parse_last_commits(&fields);
        self.polled_commit.send_if_modified(|known| std::mem::replace(known, last.any) != last.any);
        replicas.follow(remembered == Some(1));

        let checkpoint = checkpoint_id(checkpoint.as_deref());
        let loss = Loss::decode(decode_record(verdict, now)?.as_ref());
        Ok(Poll {
            loss: self.follow(Polled { pool, known, last, checkpoint, loss, reads }).await?,
            due_lanes: Lane::iter().zip(due).filter(|(_, due)| *due == 1).map(|(lane, _)| lane).collect(),
            revision: decode_record(record, now)?.map(|record| record.revision),
            has_entries: entries > 0,
        })
    }
}
