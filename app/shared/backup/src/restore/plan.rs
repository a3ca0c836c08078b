//! Writes a restored store, in an order that lets an interrupted restore be repeated.

use std::pin::pin;

use futures::TryStreamExt as _;
use futures::future::try_join_all;
use postern_core::engine::{InternalError, Result};
use postern_core::model::{Timestamp, UserId};
use postern_core::port::{
    Commit, Content, Expect, Key, LogEntry, Operation, RecordChange, Scope, Store, StoreError, StoredValue, Tally,
    checkpoints_key,
};
use postern_core::rules::limits::CEREMONY_LIFETIME;
use postern_identity::accounts::tables::{self, USER};
use postern_identity::audit::{AuditDifference, AuditEvent, is_audit_key};
use postern_identity::people::tables::rebuild_marker;
use postern_identity::{CODE_REPLAY_WINDOW, MAX_CONCURRENT_WRITES};

use super::report::RestoreReport;
use crate::backup::{BackupSealer, Backups};
use crate::queued_jobs;
use crate::scratch::{ValueKind, Values};
use postern_maintenance::restored_key;
use postern_maintenance::tables::{demo_marker, organisation_marker};
use postern_maintenance::{State, version_key, write_version};

/// The contents of a restored store.
pub struct RestorePlan {
    /// The values from the backup, and the values from the newer store. No value is in both.
    pub(super) parts: [Values; 2],
    pub report: RestoreReport,
    pub(super) now: Timestamp,
}

impl RestorePlan {
    /// Returns whether the restored data comes from a demo. A real portal refuses to open such a store.
    pub fn is_of_demo(&self) -> Result<bool, StoreError> {
        Ok(self.get(&demo_marker(), ValueKind::Record)?.is_some())
    }

    /// Returns whether the restored data comes from a build with the feature `organisation`. A build without that
    /// feature refuses to open such a store.
    pub fn is_of_organisation(&self) -> Result<bool, StoreError> {
        Ok(self.get(&organisation_marker(), ValueKind::Record)?.is_some())
    }

    /// Returns the revocations and other lasting changes that the restore would undo. They come from the audit log of
    /// the `replaced` store, and from that of the `latest` state in the backups if the restore stops earlier.
    pub async fn undone_changes(
        &self,
        replaced: Option<&dyn Store>,
        latest: Option<&Values>,
        sealer: &BackupSealer,
    ) -> Result<AuditDifference, StoreError> {
        let mut changes = AuditDifference::default();
        let mut add = |value: &StoredValue| changes.add(value, &sealer.sealer, AuditEvent::is_lasting_change);
        if let Some(store) = replaced {
            let mut scan = store.scan(Scope::Everything, self.now).await?;
            while let Some(values) = scan.next().await? {
                values.iter().for_each(&mut add);
            }
        }
        for value in latest.into_iter().flat_map(|latest| latest.select(is_audit_key)) {
            add(&value?);
        }

        for value in self.parts.iter().flat_map(|part| part.select(is_audit_key)) {
            changes.subtract(&value?, &sealer.sealer);
        }
        Ok(changes)
    }

    /// Adds the jobs that are queued in `store`, such as emails. Call this if the plan will be written to another
    /// store, which then replaces `store`.
    pub async fn keep_queued_jobs(&self, store: &dyn Store, sealer: &BackupSealer) -> Result<(), StoreError> {
        let [_, newer] = &self.parts;
        let mut pages = pin!(queued_jobs::pages(store, sealer.clone()));
        while let Some(page) = pages.try_next().await? {
            newer.extend(&page)?;
        }
        Ok(())
    }

    /// Writes the planned values to `store`, and removes everything else from it. Call
    /// [`Backups::complete_restore`] afterwards.
    ///
    /// `store` must be empty, or be the store that the plan was merged with. Records that the plan keeps from that
    /// store are never deleted, so an interrupted restore can be retried. The store cannot be opened until the final
    /// write.
    ///
    /// `on_progress` is called after each batch with the number of values done and the total, which grows while the
    /// store is scanned.
    pub async fn write(self, store: &dyn Store, on_progress: impl Fn(u64, u64)) -> Result<RestoreReport, StoreError> {
        let now = self.now;
        if !self.report.used_newer_store {
            // Erase the store's history first, so that a retry after an interruption does not mistake the partly
            // overwritten store for a newer one.
            store.append(LogEntry::tombstone(checkpoints_key()), now).await?;
        }
        write_version(store, State::Restoring, now).await?;

        let [backup, newer] = &self.parts;
        let planned = backup.count()? + newer.count()?;
        let mut scanned = 0;
        let on_page = |length: usize| {
            scanned += length as u64;
            on_progress(scanned, scanned + planned);
        };
        let missing_entries = self.remove_unplanned(store, on_page).await?;

        // The order of the stages matters if the restore is interrupted and retried. Accounts are written after the
        // other records, so missing accounts show that the import is incomplete. Checkpoints are written last, so they
        // show that it is complete.
        let stages: [fn(&Key) -> bool; 3] = [
            |key| key.name() != USER && *key != checkpoints_key(),
            |key| key.name() == USER,
            |key| *key == checkpoints_key(),
        ];
        let mut done = scanned;
        for stage in stages {
            for page in newer.pages(stage).chain(backup.pages(stage)) {
                let mut page = page?;
                for value in &mut page {
                    if let Some(entries) = missing_entries.get(&value.key, ValueKind::of(&value.content))? {
                        value.content = entries;
                    }
                }
                done += page.len() as u64;
                store.import(page, now).await?;
                on_progress(done, scanned + planned);
            }
        }

        if !self.report.is_move {
            let at = now.as_millis().to_string().into_bytes();
            // The marker tells instances about the restore. It must last for as long as a code or challenge from before
            // the restore could be replayed.
            store.put(restored_key(), at, Some(now + CODE_REPLAY_WINDOW.max(CEREMONY_LIFETIME)), now).await?;
        }
        store.put(rebuild_marker(), Vec::new(), None, now).await?;
        write_version(store, State::Open, now).await?;
        Ok(self.report)
    }

    fn get(&self, key: &Key, kind: ValueKind) -> Result<Option<Content>, StoreError> {
        let [backup, newer] = &self.parts;
        Ok(backup.get(key, kind)?.or(newer.get(key, kind)?))
    }

    /// Removes the existing values that are not part of the plan. Importing a log appends to the existing log, so for
    /// each log that stays, this returns the entries that still have to be appended.
    async fn remove_unplanned(&self, store: &dyn Store, mut on_page: impl FnMut(usize)) -> Result<Values, StoreError> {
        let missing_entries = self.parts[0].scratch.values();
        let mut scan = store.scan(Scope::Everything, self.now).await?;
        while let Some(mut page) = scan.next().await? {
            on_page(page.len());
            page.retain(|value| value.key != version_key());
            try_join_all(page.into_iter().map(|value| self.reconcile(store, value, &missing_entries))).await?;
        }

        for key in scan.damaged_keys() {
            // Delete a damaged record only if the plan has no replacement for it. A replacement will simply overwrite
            // it. If the record were deleted first and the restore were interrupted, the retry would assume that it had
            // been deleted on purpose, and drop the replacement too.
            if self.get(&key, ValueKind::Record)?.is_none() {
                let deletion = RecordChange { key, expect: Expect::Anything, operation: Operation::Delete };
                // This cannot conflict, because the deletion is unconditional.
                store
                    .commit(Commit { records: vec![deletion], ..Commit::default() }, self.now)
                    .await?
                    .ignore_conflict();
            }
        }
        Ok(missing_entries)
    }

    /// Prepares one existing value of the store for the import, by removing it unless the plan keeps or overwrites it.
    async fn reconcile(
        &self,
        store: &dyn Store,
        existing: StoredValue,
        missing_entries: &Values,
    ) -> Result<(), StoreError> {
        let StoredValue { key, content } = existing;
        let planned = self.get(&key, ValueKind::of(&content))?;
        match (content, planned) {
            (Content::Log(existing, _), Some(Content::Log(mut planned, expires_at)))
                if planned.ends_with(&existing) =>
            {
                planned.truncate(planned.len() - existing.len());
                missing_entries.insert(&key, &Content::Log(planned, expires_at)).map(drop)
            }
            (Content::Log(..), _) => store.append(LogEntry::tombstone(key), self.now).await,
            (_, Some(_)) => Ok(()),
            (Content::Record(..), None) => store.remove(&key, self.now).await.map(drop),
            (Content::Attempts(..), None) => store.reset_attempts(&key).await,
            (Content::Sum(sum), None) => {
                store.tally(&Tally { key, delta: 0_i64.saturating_sub_unsigned(sum), limit: u64::MAX }).await.map(drop)
            }
        }
    }
}

impl Backups {
    /// Finishes a restore. This rebuilds the derived records, and queues the jobs that were taken along from the old
    /// store. An ordinary backup has no jobs, so it also queues again those that follow a change to an account. Unless
    /// the restore is a move to another store, it queues a notice to every account, which is sent if the account is
    /// still enabled by then.
    ///
    /// `as_of` is the time of the snapshot. `on_progress` is called with the number of steps done and the total.
    pub async fn complete_restore(
        &self,
        report: &RestoreReport,
        as_of: Timestamp,
        on_progress: impl Fn(u64, u64),
    ) -> Result<()> {
        let ids = self.maintenance.user_ids().await?;
        let accounts = ids.len() as u64;
        self.maintenance.rebuild_accounts(&ids, |done| on_progress(done, 2 * accounts)).await?;

        let now = self.identity.now();
        queued_jobs::requeue(&*self.identity.backend.store, &self.backup_sealer(), now).await?;

        let mut done = accounts;
        for batch in ids.chunks(MAX_CONCURRENT_WRITES) {
            try_join_all(batch.iter().map(|id| self.queue_jobs(*id, report, as_of, now))).await?;
            done += batch.len() as u64;
            on_progress(done, 2 * accounts);
        }
        Ok(())
    }

    async fn queue_jobs(&self, id: UserId, report: &RestoreReport, as_of: Timestamp, now: Timestamp) -> Result<()> {
        let key = tables::user(id);
        let found = InternalError::skip_unreadable(self.identity.backend.records.load(&key, now).await)?;
        let Some((user, _)) = found.filter(|(user, _)| user.account.is_some() && !user.is_invited()) else {
            return Ok(());
        };

        self.identity.editor.repeat_follow_up(id, &user, as_of).await?;
        if !report.is_move {
            self.identity.emails.enqueue_restore_notice(key.untyped(), as_of, now).await?;
        }
        Ok(())
    }
}
