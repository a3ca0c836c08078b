//! The redo log: everything that an upgrade will change, kept in the store itself until it is applied.
//!
//! The steps cannot run on a store that is half changed. So the log is complete before the first value changes, and
//! whichever machine runs the upgrade next can finish it, without any file. The log is encrypted, so that machine must
//! have the master key with which the steps have encrypted their results.

use anyhow::{Context as _, Result};
use postern_core::model::Timestamp;
use postern_core::port::{
    Commit, Content, Expect, IndexRange, JobId, Key, Lane, LogEntry, MAX_COMMIT_SIZE, NewJob, Operation, Order,
    RecordChange, Revision, Store, StoreError, StoredValue, Tally, Write,
};
use serde::{Deserialize, Serialize};

use crate::data::{Context, Job, lane_number};

/// A page is applied by one commit, which also checks the stamp and deletes the page.
const PAGE_CHANGES: usize = MAX_COMMIT_SIZE / 2;
const PAGE_BYTES: usize = 512 << 10;

#[derive(Serialize, Deserialize)]
pub enum Change {
    Put(StoredValue),
    RemoveRecord(Key),
    RemoveAttempts(Key),
    RemoveLog(Key),
    RemoveSum(Key, u64),
    Queue(Job),
    Unqueue(#[serde(with = "lane_number")] Lane, u64),
}

impl Change {
    pub fn removal_of(StoredValue { key, content }: StoredValue) -> Self {
        match content {
            Content::Record(..) => Self::RemoveRecord(key),
            Content::Attempts(..) => Self::RemoveAttempts(key),
            Content::Log(..) => Self::RemoveLog(key),
            Content::Sum(sum) => Self::RemoveSum(key, sum),
        }
    }
}

/// The log in a store. Every write to it fails once the version stamp has changed, so that of two upgrades at once the
/// slower one stops.
pub struct RedoLog<'a> {
    pub store: &'a dyn Store,
    pub context: &'a Context,
    pub stamp: Revision,
    pub now: Timestamp,
}

fn pages(order: Order) -> IndexRange {
    IndexRange { slot: Key::unbacked_slot("upgrade"), index: "redo".to_owned(), order, after: None, limit: 1 }
}

impl RedoLog<'_> {
    /// Writes the log, which must be empty.
    pub async fn write(&self, changes: impl Iterator<Item = Result<Change>>) -> Result<()> {
        let mut changes = changes.peekable();
        let mut count = 0_u64;
        while changes.peek().is_some() {
            let mut page = Vec::new();
            for change in changes.by_ref().take(PAGE_CHANGES) {
                rmp_serde::encode::write(&mut page, &change?)?;
                if page.len() > PAGE_BYTES {
                    break;
                }
            }
            let key = pages(Order::Ascending).key(&format!("{count:016}"));
            let page = self.context.sealer.seal(&key, &page, &*self.context.entropy);
            self.commit(Write::new(key, Expect::Anything, page, None).into()).await?;
            count += 1;
        }
        Ok(())
    }

    /// Deletes the log without applying it. That works in a full Redis too.
    pub async fn discard(&self) -> Result<()> {
        while let Some((key, _)) = self.first_page().await? {
            self.commit(Commit { records: vec![deletion(key)], ..Commit::default() }).await?;
        }
        Ok(())
    }

    /// Applies and deletes one page after another. Calls `on_progress` with the pages done and their total.
    pub async fn apply(&self, on_progress: impl Fn(u64, u64)) -> Result<()> {
        let Some((last, _)) = self.store.range(&pages(Order::Descending), self.now).await?.pop() else { return Ok(()) };
        let total = last.parse::<u64>()? + 1;

        while let Some((key, page)) = self.first_page().await? {
            let done = key.index_position().map_or("", |(_, number)| number).parse::<u64>()? + 1;
            let page =
                self.context.sealer.open(&key, &page).context("cannot read what the upgrade has yet to change")?;
            let mut commit = Commit { records: vec![deletion(key)], ..Commit::default() };
            let mut imports = Vec::new();
            let mut unread = page.as_slice();
            while !unread.is_empty() {
                let change = rmp_serde::from_read(&mut unread)?;
                self.prepare(change, &mut commit, &mut imports).await?;
            }
            self.store.import(imports, self.now).await?;
            self.commit(commit).await?;
            on_progress(done, total);
        }
        Ok(())
    }

    /// Adds a change to `commit` or to `imports`, or else makes it. What is not in the commit can be repeated.
    async fn prepare(&self, change: Change, commit: &mut Commit, imports: &mut Vec<StoredValue>) -> Result<()> {
        match change {
            Change::Put(StoredValue { key, content: Content::Record(record, expires_at) }) => {
                commit.records.push(Write::new(key, Expect::Anything, record.value, expires_at).into());
            }
            Change::Put(value) => {
                // An import appends to a log, which may be the old one, or the work of an interrupted run.
                if matches!(value.content, Content::Log(..)) {
                    self.store.append(LogEntry::tombstone(value.key.clone()), self.now).await?;
                }
                imports.push(value);
            }
            Change::RemoveRecord(key) => commit.records.push(deletion(key)),
            Change::RemoveAttempts(key) => commit.resets.push(key),
            Change::RemoveLog(key) => commit.entries.push(LogEntry::tombstone(key)),
            Change::RemoveSum(key, sum) => {
                self.store.tally(&Tally { key, delta: 0_i64.saturating_sub_unsigned(sum), limit: u64::MAX }).await?;
            }
            Change::Queue(Job { lane, value, expires_at, due }) => {
                commit.jobs.push(NewJob { lane, value, due: due.unwrap_or(self.now), expires_at });
            }
            Change::Unqueue(lane, number) => self.store.finish(JobId { lane, number }).await?,
        }
        Ok(())
    }

    async fn first_page(&self) -> Result<Option<(Key, Vec<u8>)>> {
        let range = pages(Order::Ascending);
        let first = self.store.range(&range, self.now).await?.pop();
        Ok(first.map(|(position, page)| (range.key(&position), page.value)))
    }

    async fn commit(&self, mut commit: Commit) -> Result<(), StoreError> {
        let expect = Expect::Revision(self.stamp);
        commit.records.push(RecordChange {
            key: postern_maintenance::version_key(),
            expect,
            operation: Operation::Check,
        });
        if self.store.commit(commit, self.now).await?.is_done() { Ok(()) } else { Err(changed_meanwhile()) }
    }
}

const fn deletion(key: Key) -> RecordChange {
    RecordChange { key, expect: Expect::Anything, operation: Operation::Delete }
}

pub fn changed_meanwhile() -> StoreError {
    StoreError::WrongState(
        "it was changed during the upgrade: stop all other processes, and run `postern upgrade` again".to_owned(),
    )
}
