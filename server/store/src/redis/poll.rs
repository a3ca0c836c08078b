//! Checks for due work and for lost commits (a *rollback*) in a single command, because some Redis providers charge for
//! each request.

use std::sync::Arc;

use postern_core::model::Timestamp;
use postern_core::port::{IndexRange, Key, Lane, MAX_POSTPONEMENT, Revision};
use strum::IntoEnumIterator as _;

use super::codec::{arg, decode_record, time_arg};
use super::keys::Kind;
use super::replication::Reads;
use super::rollback::{Position, Rollback};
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
    /// The latest loss of confirmed commits on Redis, unless an operator has dealt with it.
    pub rollback: Option<Rollback>,
}

/// The reply of `scripts/poll.lua`, which describes its fields.
type Reply = (u64, Option<String>, Option<i64>, Option<u8>, Option<u8>, Option<Vec<u8>>, u64, Vec<i64>, u64);

impl RedisStore {
    pub(crate) async fn poll(&self, record: &Key, index: &IndexRange, now: Timestamp) -> Result<Poll> {
        let names = &self.names;
        let mut keys =
            vec![names.commit_counter(), names.name(Kind::Record, record), names.index(&index.slot, &index.index)];
        keys.extend(names.journal().into_iter().take(1));
        keys.extend(Lane::iter().map(|lane| names.schedule(lane)));

        let pool = self.primaries.router.data_pool();
        let replicas = &self.primaries.replicas;
        if let Some(pool) = &pool {
            replicas.observe(pool.online_replicas(), now);
        }
        let mut args = self.bookmark.args();
        args.extend([
            time_arg(now),
            time_arg(now + MAX_POSTPONEMENT),
            replicas.news().map_or_else(|| arg(""), |news| arg(u8::from(news))),
        ]);

        let (reply, reads) = Reads::track(Box::pin(self.primaries.run::<Reply>(&scripts::POLL, keys, args))).await;
        let (count, last_access, rolled_back_at, access_lost, remembered, record, entries, due, journaled) =
            // A full Redis can refuse the poll, and still have commits for the journal.
            reply.inspect_err(|_| self.polled_journal_count.send_modify(|_| ()))?;
        self.polled_journal_count.send_if_modified(|known| std::mem::replace(known, journaled) != journaled);
        replicas.follow(remembered == Some(1));
        let rollback = self.bookmark.judge(pool, rolled_back_at, access_lost);

        let position = Position::parse(count, last_access.as_deref());
        if self.bookmark.is_behind(position) {
            // Confirm the new count in the background, so that a slow replica does not delay the workers.
            let bookmark = Arc::clone(&self.bookmark);
            tokio::spawn(async move { reads.confirm().await.map(|()| bookmark.confirm(position)) });
        }

        Ok(Poll {
            due_lanes: Lane::iter().zip(due).filter(|(_, due)| *due == 1).map(|(lane, _)| lane).collect(),
            revision: decode_record(record, now)?.map(|record| record.revision),
            has_entries: entries > 0,
            rollback,
        })
    }
}
