//! Upgrades a store in place. The version stamp says how far that has come, and no release opens the store meanwhile.
//!
//! | Stamp | The truth | What comes next, and can be repeated |
//! |---|---|---|
//! | `7` | the old values | a backup |
//! | `upgrading 7` | the old values | all steps run on a copy, and their changes are written to the redo log |
//! | `migrated 14` | the old values and the redo log | the log is applied |
//! | `14` | the new values | the portal rebuilds its derived records |

#[cfg(test)]
mod tests;

use std::sync::Arc;

use anyhow::{Context as _, Result};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_backup::{BackupSealer, OfflineBackup, Scratch, ValueKind, Values};
use postern_core::model::Timestamp;
use postern_core::port::{Cause, Checkpoint, Expect, Lane, NewJob, Scope, Store, StoreError, Write, WriteOutcome};
use postern_identity::long_job::JobProgress;
use postern_identity::people::tables::rebuild_marker;
use postern_maintenance::{OpenError, STORE_VERSION, Stamp, State, load_settled_time, version_key};
use postern_store::{OpenStore, RawRedis, check_no_instances};
use strum::IntoEnumIterator as _;

use crate::data::{Context, Job, Table, record};
use crate::layouts::FirstNames;
use crate::redo_log::{Change, RedoLog, changed_meanwhile};
use crate::versions;

/// Scans see the store from this time, at which nothing has expired. The clock may be wrong just after a boot.
const EPOCH: Timestamp = Timestamp::from_millis(0);

/// The value that an upgrade gives the [`rebuild_marker`]. A restore leaves that marker empty.
pub const REBUILD_AFTER_UPGRADE: &[u8] = b"upgrade";

const UNFINISHED: &str = "the upgrade is unfinished";

/// The context of an error after which the store is as it was found.
#[derive(Debug, thiserror::Error)]
#[error("the store was not upgraded")]
pub struct NotUpgraded;

/// The upgrade that a store needs.
pub struct Upgrade {
    /// The store in today's layout, to which the upgrade writes.
    store: Arc<dyn Store>,
    redis: Option<RawRedis>,
    first_names: Option<Arc<FirstNames>>,
    context: Context,
    /// The stamp as it was found.
    found: Stamp,
    /// The condition that holds as long as no other process has written the stamp.
    stamp: Expect,
}

impl Upgrade {
    /// Prepares the upgrade of a store that an inspection has found to be outdated. Nothing is written.
    ///
    /// # Errors
    ///
    /// Fails if no release has written the store's version.
    pub async fn find(store: &OpenStore, context: Context) -> Result<Self, OpenError> {
        let first_names = FirstNames::find(store).await?;
        Ok(Self { redis: store.raw_redis(), ..Self::find_in(store.store(), first_names, context).await? })
    }

    async fn find_in(
        store: Arc<dyn Store>,
        first_names: Option<Arc<FirstNames>>,
        context: Context,
    ) -> Result<Self, OpenError> {
        let now = context.now;
        let current = store.load(&version_key(), now).await?;
        let stamp = current.map_or(Expect::Absent, |stamp| Expect::Revision(stamp.revision));

        let source = first_names.as_deref().map_or(&*store, |names| names as &dyn Store);
        let is_unfinished = |found: &Stamp| *found != Stamp { version: STORE_VERSION, state: State::Open };
        let found = Stamp::load(source, now).await?.filter(is_unfinished).ok_or_else(changed_meanwhile)?;
        if !versions::is_known_version(found.version) {
            return Err(OpenError::UnsupportedVersion(found.version.to_string()));
        }

        load_settled_time(source, &context.sealer, now).await;
        Ok(Self { store, redis: None, first_names, context, found, stamp })
    }

    /// Returns the store version that was found.
    pub const fn version(&self) -> u32 {
        self.found.version
    }

    /// Returns whether an earlier run has closed the store, and so has already made the backup.
    pub fn has_begun(&self) -> bool {
        self.found.state != State::Open
    }

    /// Returns whether running instances of the old version leave a lease in the store.
    pub const fn sees_instances(&self) -> bool {
        self.found.version >= 5
    }

    /// Returns the store for reading, whatever its layout.
    pub fn source(&self) -> &dyn Store {
        self.first_names.as_deref().map_or(&*self.store, |names| names as &dyn Store)
    }

    /// Logs a checkpoint, and begins a backup of the old version.
    ///
    /// # Errors
    ///
    /// The pages end with an error if another upgrade has begun.
    pub async fn backup(&self, sealer: BackupSealer) -> Result<OfflineBackup<'_>, StoreError> {
        let Context { entropy, now, .. } = &self.context;
        // Up to version 12, Redis had no journal. One that is there belongs to an upgrade that somebody has taken back.
        if let Some(redis) = self.redis.as_ref().filter(|_| self.found.version <= 12) {
            self.check_stamp().await?;
            redis.delete("{identity}:journal-commits").await?;
            redis.delete("{identity}:journal").await?;
        }
        let last_commit = self.source().scan(Scope::Everything, *now).await?.position();
        self.source().append(Checkpoint::new(&**entropy, last_commit, Cause::Routine).log_entry(), *now).await?;

        let backup = OfflineBackup::begin(self.source(), sealer, *now).await?;
        let check = stream::once(self.check_stamp()).map_ok(|()| Vec::new());
        let release = versions::release_of(self.found.version).unwrap_or(backup.release);
        Ok(OfflineBackup { release, pages: backup.pages.chain(check).boxed(), ..backup })
    }

    /// Upgrades the store.
    ///
    /// # Errors
    ///
    /// Fails if another process writes to the store, the store is full, or a step fails. If no value has changed by
    /// then, the store is left as it was found.
    pub async fn run(mut self, scratch: &Scratch, on_progress: impl Fn(JobProgress)) -> Result<()> {
        // An earlier release has left this upgrade unfinished. Its log leads only to that release's version.
        if self.found.state == State::Migrated && self.found.version < STORE_VERSION {
            self.finish(self.found.version, &on_progress).await.context(UNFINISHED)?;
            (self.found.state, self.first_names) = (State::Open, None);
        }
        if self.found.state != State::Migrated
            && let Err(error) = self.prepare(scratch, &on_progress).await
        {
            let is_undone = !self.has_begun() && self.undo().await.is_ok();
            return Err(if is_undone { error.context(NotUpgraded) } else { error.context(UNFINISHED) });
        }
        self.finish(STORE_VERSION, on_progress).await.context(UNFINISHED)
    }

    /// Closes the store, and writes the redo log.
    async fn prepare(&mut self, scratch: &Scratch, on_progress: impl Fn(JobProgress)) -> Result<()> {
        let closed = Stamp { state: State::Upgrading, ..self.found };
        if let Some(names) = &self.first_names {
            self.check_stamp().await?;
            names.write_stamp(closed).await?;
        }
        self.write_stamp(closed).await?;
        self.redo_log()?.discard().await?;
        // An instance may have started during the backup.
        check_no_instances(self.source()).await?;

        let values = scratch.values();
        let mut scan = self.source().scan(Scope::Everything, EPOCH).await?;
        while let Some(page) = scan.next().await? {
            values.extend(&page)?;
            on_progress(JobProgress { done: values.count()?, total: None });
        }
        drop(scan);
        let (jobs, removals) = (Table::beside(&values), Table::beside(&values));
        self.load_jobs(&jobs, &removals).await?;

        versions::migrate_with_jobs(&values, &jobs, self.found.version, &self.context)?;
        if let Some(redis) = &self.redis {
            versions::v15::keep_rollback(redis, &values).await?;
        }
        values.insert(&rebuild_marker(), &record(REBUILD_AFTER_UPGRADE.to_vec(), None))?;

        self.keep_only_changes(&values, &removals).await?;
        let puts = values.select(|key| *key != version_key()).map(|value| Ok(Change::Put(value?)));
        let queued = jobs.entries().map(|job| Ok(Change::Queue(job?.1)));
        // Removals come first, because they make room.
        let changes = removals.entries().map(|change| Ok(change?.1)).chain(puts).chain(queued);
        self.redo_log()?.write(changes).await?;
        Ok(())
    }

    /// Copies the queued jobs to `jobs`, and notes their removal from the queue.
    async fn load_jobs(&self, jobs: &Table, removals: &Table) -> Result<()> {
        if let Some(names) = &self.first_names {
            names.load_jobs(jobs).await?;
        }

        for lane in Lane::iter() {
            for page in 0.. {
                let Some(page) = self.store.jobs(lane, page).await? else { break };
                for (id, NewJob { value, due, expires_at, .. }) in page {
                    let name = format!("job {:020}", id.number);
                    jobs.insert(&name, &Job { lane, value, expires_at, due: Some(due) })?;
                    removals.insert(&name, &Change::Unqueue(lane, id.number))?;
                }
            }
        }
        Ok(())
    }

    /// Takes those values out of `values` that the store already has, and notes the removal of those that it must lose.
    async fn keep_only_changes(&self, values: &Values, removals: &Table) -> Result<()> {
        let mut count = 0_u64;
        let mut scan = self.store.scan(Scope::Everything, EPOCH).await?;
        while let Some(page) = scan.next().await? {
            for stored in page.into_iter().filter(|stored| stored.key != version_key()) {
                let kind = ValueKind::of(&stored.content);
                match values.get(&stored.key, kind)? {
                    Some(content) if content == stored.content => values.remove(&stored.key, kind)?,
                    Some(_) => {}
                    None => {
                        count += 1;
                        removals.insert(&format!("value {count:020}"), &Change::removal_of(stored))?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Opens the store to its old release again.
    async fn undo(&mut self) -> Result<()> {
        self.check_stamp().await?;
        if Stamp::load(self.source(), self.context.now).await? == Some(self.found) {
            return Ok(());
        }
        if self.stamp != Expect::Absent {
            self.redo_log()?.discard().await?;
        }

        let Some(names) = &self.first_names else { return Ok(self.write_stamp(self.found).await?) };
        self.store.remove(&version_key(), self.context.now).await?;
        Ok(names.write_stamp(self.found).await?)
    }

    async fn finish(&mut self, version: u32, on_progress: impl Fn(JobProgress)) -> Result<()> {
        self.write_stamp(Stamp { version, state: State::Migrated }).await?;
        if let Some(names) = &self.first_names {
            names.make_room().await?;
        }
        self.redo_log()?.apply(|done, total| on_progress(JobProgress { done, total: Some(total) })).await?;
        if let Some(names) = &self.first_names {
            names.finish().await?;
        }
        if let Some(redis) = self.redis.as_ref().filter(|_| version == STORE_VERSION) {
            versions::v15::remove_counter(redis).await?;
        }
        Ok(self.write_stamp(Stamp { version, state: State::Open }).await?)
    }

    fn redo_log(&self) -> Result<RedoLog<'_>, StoreError> {
        let Expect::Revision(stamp) = self.stamp else { return Err(changed_meanwhile()) };
        // Redis deletes a value when its time to live is over, so that time must not count from a clock that is ahead.
        Ok(RedoLog {
            store: &*self.store,
            context: &self.context,
            stamp,
            now: self.store.time_bounds(self.context.now).earliest,
        })
    }

    async fn check_stamp(&self) -> Result<(), StoreError> {
        let found = self.store.load(&version_key(), self.context.now).await?;
        if self.stamp.is_met_by(found.map(|found| found.revision)) { Ok(()) } else { Err(changed_meanwhile()) }
    }

    async fn write_stamp(&mut self, stamp: Stamp) -> Result<(), StoreError> {
        let write = Write::new(version_key(), self.stamp, stamp.to_bytes(), None);
        let WriteOutcome::Done(revision) = self.store.write(write, self.context.now).await? else {
            return Err(changed_meanwhile());
        };
        self.stamp = Expect::Revision(revision);
        Ok(())
    }
}
