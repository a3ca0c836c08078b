//! Applies migrations to a store in place.
//!
//! Before the first record changes, the version stamp is set to a state in which no version of Postern opens the store.
//! The stamp also says which migration is under way, so that the upgrade can continue there after a crash. Every write
//! is conditional, so if two upgrades run at once, the slower one fails instead of overwriting anything.

use std::sync::Arc;
use std::time::Duration;

use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::InternalError;
use postern_core::model::Timestamp;
use postern_core::port::{
    Cause, Checkpoint, Commit, Content, Entropy, Expect, Key, LoadedRecord, Operation, RecordChange, Revision, Scope,
    Store, StoreError, StoredValue, Write, WriteOutcome,
};
use postern_core::seal::{MasterBytes, Sealer};
use postern_identity::MAX_CONCURRENT_WRITES;
use postern_identity::people::tables::rebuild_marker;

use super::backup::BackupSealer;
use super::history::last_commit;
use super::migrations::Migration;
use super::offline_backup::OfflineBackup;
use super::open::check_identity;
use super::scratch::{Scratch, ValueKind, Values};
use super::version::{OpenError, Stamp, State, check_layout, version_key};

/// The upgrade that a store needs.
pub struct Upgrade<'a> {
    store: &'a dyn Store,
    sealer: Arc<Sealer>,
    entropy: Arc<dyn Entropy>,
    now: Timestamp,
    /// The migrations that have yet to be applied. There is at least one.
    pending: &'a [Migration],
    stamp: Stamp,
    stamp_revision: Revision,
}

impl<'a> Upgrade<'a> {
    /// Returns the upgrade that the store needs, or `None` if the store is empty or has the current version. Nothing is
    /// written. `expected` is the previously seen store ID, if any.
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
        check_identity(store, Some(&*sealer), expected, now).await?;
        Ok(Some(Self { store, sealer, entropy, now, pending, stamp, stamp_revision: record.revision }))
    }

    /// Returns the next migration to apply. Its `from` is the current version of the store.
    pub fn next_migration(&self) -> &Migration {
        &self.pending[0]
    }

    /// Returns whether this upgrade has already closed the store. Records may have changed since, so it is too late to
    /// back up the old version.
    pub fn has_begun(&self) -> bool {
        self.stamp.state == State::Upgrading
    }

    /// Logs a checkpoint, and begins a backup that the previous version can restore.
    ///
    /// # Errors
    ///
    /// The pages end with an error if another upgrade has begun.
    pub async fn backup(&self) -> Result<OfflineBackup<'_>, StoreError> {
        let checkpoint = Checkpoint::new(&*self.entropy, last_commit(self.store, self.now).await?, Cause::Routine);
        self.store.append(checkpoint.log_entry(), self.now).await?;

        let sealer = BackupSealer { sealer: Arc::clone(&self.sealer), entropy: Arc::clone(&self.entropy) };
        let backup = OfflineBackup::begin(self.store, sealer, self.now).await?;
        let check = stream::once(self.check_stamp()).map_ok(|()| Vec::new());
        Ok(OfflineBackup { pages: backup.pages.chain(check).boxed(), ..backup })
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
    pub async fn finish(mut self, scratch: &Scratch) -> Result<(), InternalError> {
        for (index, migration) in self.pending.iter().enumerate() {
            let records = scratch.values();
            let originals = scratch.values();
            self.load(migration, &records, &originals).await?;
            migration.apply(&records, &self.sealer, &*self.entropy)?;

            // Derived records are rebuilt afterwards instead of being migrated.
            self.store.put(rebuild_marker(), Vec::new(), None, self.now).await?;
            self.save(&records, &originals).await?;

            let state = if index + 1 == self.pending.len() { State::Open } else { State::Upgrading };
            self.write_stamp(migration.from + 1, state).await?;
        }
        Ok(())
    }

    /// Copies the records that a migration uses to `records`, and their revisions to `originals`. Expired records are
    /// included, because the clock may be wrong just after a boot.
    async fn load(&self, migration: &Migration, records: &Values, originals: &Values) -> Result<(), StoreError> {
        let mut scan = self.store.scan(Scope::Everything, Timestamp::from_millis(0)).await?;
        while let Some(values) = scan.next().await? {
            for StoredValue { key, content } in values.iter().filter(|value| migration.uses(&value.key)) {
                let Content::Record(record, expires_at) = content else { continue };
                let original = LoadedRecord { value: Vec::new(), revision: record.revision };
                originals.insert(key, &Content::Record(original, *expires_at))?;
                records.insert(key, content)?;
            }
        }
        self.check_stamp().await
    }

    /// Writes the records that the migration has changed, and then deletes those that it has removed.
    async fn save(&self, records: &Values, originals: &Values) -> Result<(), StoreError> {
        let all: fn(&Key) -> bool = |_| true;
        let migrated = stream::iter(records.select(all));
        migrated.try_for_each_concurrent(MAX_CONCURRENT_WRITES, |value| self.put_if_changed(value, originals)).await?;

        for value in originals.select(all) {
            let StoredValue { key, content: Content::Record(original, expires_at) } = value? else { continue };
            if !records.has_record(&key)? {
                let expect = Expect::Revision(original.revision);
                self.commit(RecordChange { key, expect, operation: Operation::Delete }, expires_at).await?;
            }
        }
        Ok(())
    }

    async fn put_if_changed(&self, value: StoredValue, originals: &Values) -> Result<(), StoreError> {
        let StoredValue { key, content: Content::Record(record, expires_at) } = value else { return Ok(()) };
        let (expect, old_expiry) = match originals.get(&key, ValueKind::Record)? {
            Some(Content::Record(original, _)) if original.revision == record.revision => return Ok(()),
            Some(Content::Record(original, expiry)) => (Expect::Revision(original.revision), expiry),
            _ => (Expect::Absent, expires_at),
        };
        self.commit(Write::new(key, expect, record.value, expires_at).into(), old_expiry).await
    }

    async fn commit(&self, change: RecordChange, expires_at: Option<Timestamp>) -> Result<(), StoreError> {
        // An expired record counts as absent, so the check of its revision would fail. To change such a record, commit
        // with a time just before its expiry.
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
