//! Applies migrations to a store in place.
//!
//! The version stamp closes the store to all versions before the first record changes, and names the migration that is
//! under way. After a crash, the upgrade continues with that migration. Every write is conditional, so the slower of
//! two concurrent upgrades fails instead of overwriting anything.

use std::sync::Arc;
use std::time::Duration;

use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, records};
use postern_core::model::{TimeBounds, Timestamp};
use postern_core::port::{
    Commit, Entropy, Expect, Operation, RecordChange, Revision, Scope, Store, StoreError, StoredValue, Write,
    WriteOutcome,
};
use postern_core::rules::settling::Settling;
use postern_core::seal::{MasterBytes, Sealer};
use postern_identity::accounts::tables;
use postern_identity::backend::MAX_CONCURRENT_WRITES;
use postern_identity::people::tables::rebuild_marker;

use super::backup::{BackupSealer, checkpoint_entry, is_backed_up};
use super::clock::ReachedTime;
use super::damage::placeholders;
use super::migrations::{Migration, SealedRecords};
use super::open::{StoreState, check_identity};
use super::tables::clock;
use super::version::{OpenError, Stamp, State, check_layout, version_key};

/// The upgrade that a store needs.
pub struct Upgrade<'a> {
    store: &'a dyn Store,
    sealer: Arc<Sealer>,
    entropy: Arc<dyn Entropy>,
    now: Timestamp,
    /// Never empty.
    pending: &'a [Migration],
    stamp: Stamp,
    stamp_revision: Revision,
    identity: String,
}

impl<'a> Upgrade<'a> {
    /// Returns `None` if the store is empty or has the current version. Writes nothing. `expected` is the previously
    /// seen store ID, if any.
    ///
    /// # Errors
    ///
    /// Fails if the store could not be [opened](super::check) even after an upgrade.
    pub async fn find(
        store: &'a dyn Store,
        migrations: &'a [Migration],
        masters: &[MasterBytes],
        expected: Option<&str>,
        entropy: Arc<dyn Entropy>,
        now: Timestamp,
    ) -> Result<Option<Self>, OpenError> {
        match check_layout(store, now).await {
            Err(OpenError::NeedsUpgrade) => {}
            result => return result.map(|()| None),
        }

        let record = store.load(&version_key(), now).await?.ok_or_else(changed_meanwhile)?;
        let stamp = Stamp::parse(&record.value).ok_or_else(changed_meanwhile)?;
        let first = migrations.iter().position(|migration| migration.from == stamp.version);
        let pending = &migrations[first.ok_or_else(changed_meanwhile)?..];

        let sealer = Arc::new(Sealer::new(masters).ok_or(OpenError::NoMasterKey)?);
        let identity = match check_identity(store, Some(&*sealer), expected, now).await? {
            StoreState::Initialized { identity } => identity,
            StoreState::Empty => String::new(),
        };
        Ok(Some(Self { store, sealer, entropy, now, pending, stamp, stamp_revision: record.revision, identity }))
    }

    /// Returns the next migration, which tells the version of the store.
    pub fn next_migration(&self) -> &Migration {
        &self.pending[0]
    }

    /// Returns the public store ID.
    pub fn store_identity(&self) -> &str {
        &self.identity
    }

    /// Returns whether the store is already closed for this upgrade. It is then too late for a backup.
    pub fn has_begun(&self) -> bool {
        self.stamp.state == State::Upgrading
    }

    pub fn backup_sealer(&self) -> BackupSealer {
        BackupSealer { sealer: Arc::clone(&self.sealer), entropy: Arc::clone(&self.entropy) }
    }

    /// Like [`Maintenance::backup`](super::Maintenance::backup), but decodes nothing, so it works on every layout. Nobody
    /// else may write meanwhile.
    ///
    /// # Errors
    ///
    /// The stream ends with an error if another upgrade has begun.
    pub async fn backup(
        &self,
    ) -> Result<(Option<u64>, impl Stream<Item = Result<Vec<StoredValue>, StoreError>>), StoreError> {
        let last_commit = self.store.scan(Scope::Everything, self.now).await?.position();
        let checkpoint = checkpoint_entry(&*self.entropy, last_commit);
        self.store.append(checkpoint, self.now).await?;

        let bounds = self.time_bounds().await;
        let scan = self.store.scan(Scope::Everything, bounds.earliest).await?;
        let position = scan.position();
        let pages = stream::try_unfold(Some(scan), move |scan| async move {
            let Some(mut scan) = scan else { return self.check_stamp().await.map(|()| None) };

            let page = scan.next().await?;
            let (mut values, scan) = match page {
                Some(values) => (values, Some(scan)),
                None => (placeholders(&*scan), None),
            };
            values.retain(|value| is_backed_up(value, bounds));
            Ok(Some((values, scan)))
        });
        Ok((position, pages))
    }

    /// Closes the store, so that no version can open it until the upgrade is finished.
    ///
    /// # Errors
    ///
    /// Fails if another upgrade has begun.
    pub async fn begin(&mut self) -> Result<(), StoreError> {
        self.write_stamp(self.stamp.version, State::Upgrading).await
    }

    /// Applies the migrations after [`Self::begin`], and opens the store to the new version.
    ///
    /// # Errors
    ///
    /// Fails if another process writes to the store, or a step fails.
    pub async fn finish(mut self) -> Result<(), InternalError> {
        for (index, migration) in self.pending.iter().enumerate() {
            let (before, reached) = self.load(migration).await?;
            let after = migration.apply(before.clone(), &self.sealer, &*self.entropy, reached.correct(self.now))?;
            self.save(before, after).await?;

            let state = if index + 1 == self.pending.len() { State::Open } else { State::Upgrading };
            self.write_stamp(migration.from + 1, state).await?;
        }
        Ok(())
    }

    /// Compares the clock with the settled time, if the store has a readable one. A store of 0.2.0 has none.
    async fn time_bounds(&self) -> TimeBounds {
        if let Ok(Some(record)) = self.store.load(&clock(), self.now).await
            && let Ok(settling) = records::open::<Settling>(&self.sealer, &clock(), &record.value)
        {
            self.store.settled_time().set(settling.time());
        }
        self.store.time_bounds(self.now)
    }

    /// Loads the records that a migration uses. Includes expired ones, because the clock may be wrong at boot.
    async fn load(&self, migration: &Migration) -> Result<(SealedRecords, ReachedTime), StoreError> {
        let mut reached = ReachedTime::default();
        let mut records = SealedRecords::new();
        let mut scan = self.store.scan(Scope::Everything, Timestamp::from_millis(0)).await?;
        while let Some(mut values) = scan.next().await? {
            reached.observe(&values, &self.sealer);
            records.extend(migration.take_records(&mut values));
        }

        self.check_stamp().await?;
        Ok((records, reached))
    }

    /// Writes the records that differ, and then deletes those that are gone.
    async fn save(&self, mut before: SealedRecords, after: SealedRecords) -> Result<(), StoreError> {
        let mut puts = Vec::new();
        for (key, (record, expires_at)) in after {
            let expect = match before.remove(&key) {
                Some((old, _)) if old == record => continue,
                Some((old, _)) => Expect::Revision(old.revision),
                None => Expect::Absent,
            };
            puts.push((RecordChange::from(Write::new(key, expect, record.value, expires_at)), expires_at));
        }

        let mut deletions = Vec::new();
        for (key, (old, expires_at)) in before {
            let expect = Expect::Revision(old.revision);
            deletions.push((RecordChange { key, expect, operation: Operation::Delete }, expires_at));
        }

        if puts.iter().any(|(change, _)| change.key.name() == tables::USER) {
            self.store.put(rebuild_marker(), Vec::new(), None, self.now).await?;
        }
        for changes in [puts, deletions] {
            let commits = stream::iter(changes).map(|(change, expires_at)| self.commit(change, expires_at));
            commits.buffer_unordered(MAX_CONCURRENT_WRITES).try_collect::<()>().await?;
        }
        Ok(())
    }

    async fn commit(&self, change: RecordChange, expires_at: Option<Timestamp>) -> Result<(), StoreError> {
        // A record has its revision only until it expires.
        let at = expires_at.map_or(self.now, |expires_at| self.now.min(expires_at - Duration::from_millis(1)));
        let outcome = self.store.commit(Commit { records: vec![change], ..Commit::default() }, at).await?;
        if outcome.is_done() { Ok(()) } else { Err(changed_meanwhile()) }
    }

    async fn check_stamp(&self) -> Result<(), StoreError> {
        let found = self.store.load(&version_key(), self.now).await?;
        if found.is_some_and(|found| found.revision == self.stamp_revision) { Ok(()) } else { Err(changed_meanwhile()) }
    }

    async fn write_stamp(&mut self, version: u32, state: State) -> Result<(), StoreError> {
        let stamp = Stamp { version, state };
        let write = Write::new(version_key(), Expect::Revision(self.stamp_revision), stamp.to_bytes(), None);
        let WriteOutcome::Done(revision) = self.store.write(write, self.now).await? else {
            return Err(changed_meanwhile());
        };

        self.stamp = stamp;
        self.stamp_revision = revision;
        Ok(())
    }
}

fn changed_meanwhile() -> StoreError {
    StoreError::WrongState(
        "it was changed during the upgrade: stop all other processes, and run `postern upgrade` again".to_owned(),
    )
}
