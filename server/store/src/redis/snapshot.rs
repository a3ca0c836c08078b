//! Reads the records of Redis as they were at one moment, while other processes keep writing.
//!
//! A scan returns each record as it is when the scan reaches it. So writers also journal what they overwrite, and for a
//! record that has changed since the start, the snapshot returns that former value instead.

use std::collections::HashSet;

use async_trait::async_trait;
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, Scan, Scope, StoredValue};

use super::journal::JournalFeed;
use super::keys::Kind;
use super::scan::RedisScan;
use super::{RedisStore, codec};
use crate::embedded::Change;
use crate::error::{Result, unavailable};

/// The most commits that one call reads. They can be large, because they have two values of each record.
const PAGE_SIZE: usize = 250;

pub(super) struct Snapshot {
    scan: RedisScan,
    feed: JournalFeed,
    now: Timestamp,
    /// The number of the last commit that was read from `feed`.
    last_read: Option<u64>,
    /// The records that have changed since the start. Their former values have been returned.
    changed: HashSet<Key>,
    is_finished: bool,
}

impl Snapshot {
    pub async fn begin(store: &RedisStore, now: Timestamp) -> Result<Self> {
        let feed = JournalFeed::with_former_records(store).await?;
        let position = feed.read(None, 0).await?.map(|page| page.last);
        let scan = RedisScan::begin(store, Scope::Everything, position, now);
        Ok(Self { scan, feed, now, last_read: position, changed: HashSet::new(), is_finished: false })
    }

    /// Reads the commits up to this moment, and returns the former values of the records that they are the first to
    /// change.
    async fn catch_up(&mut self) -> Result<Vec<StoredValue>> {
        let missed = || unavailable("Redis did not keep all changes that were made during the backup; try again");
        let mut values = Vec::new();
        let mut end = None;

        while end.is_none() || self.last_read < end {
            let Some(page) = self.feed.read(self.last_read, PAGE_SIZE).await? else { break };
            if self.last_read != Some(page.after) {
                return Err(missed());
            }
            self.last_read = Some(page.after + page.commits.len() as u64);
            end = Some(end.map_or(page.last, |end: u64| end.min(page.last)));

            for commit in page.commits {
                let records = commit
                    .changes
                    .iter()
                    .filter(|change| matches!(change, Change::Written { .. } | Change::Deleted(_)));
                if records.count() != commit.former_records.len() {
                    return Err(missed());
                }
                for (key, bytes) in commit.former_records {
                    // An empty value, which stands for a new record, does not decode.
                    if self.changed.insert(key.clone())
                        && let Ok(Some(content)) = codec::decode(Kind::Record, Some(bytes), self.now)
                    {
                        values.push(StoredValue { key, content });
                    }
                }
            }
        }
        Ok(values)
    }
}

#[async_trait]
impl Scan for Snapshot {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>> {
        if self.is_finished {
            return Ok(None);
        }
        let page = self.scan.next().await?;
        self.is_finished = page.is_none();

        // Read the journal after the page, so that every change that the page can show is known.
        let mut values = self.catch_up().await?;
        let is_unchanged =
            |value: &StoredValue| !matches!(value.content, Content::Record(..)) || !self.changed.contains(&value.key);
        values.extend(page.into_iter().flatten().filter(is_unchanged));
        Ok(Some(values))
    }

    fn position(&self) -> Option<u64> {
        self.scan.position()
    }

    fn damaged_keys(&self) -> Vec<Key> {
        self.scan.damaged_keys()
    }
}
