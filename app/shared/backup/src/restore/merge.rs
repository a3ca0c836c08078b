//! Merges a snapshot (the contents of a backup) with the existing store that it is restored into.
//!
//! If the store's history continues from the snapshot, the store is newer. Its readable values then take precedence,
//! and the backup only fills the gaps. Any other store, such as a standby copy or a wiped Redis, must not be
//! overwritten if it may hold user data that the snapshot lacks.

use std::collections::BTreeSet;
use std::time::Duration;

use postern_core::engine::{History, Loss, records};
use postern_core::model::{Timestamp, User};
use postern_core::port::{
    Cause, Checkpoint, Class, Content, Key, Scope, Store, StoreError, StoredValue, checkpoints_key,
};
use postern_identity::accounts::tables::{self, DELETIONS_LIMITS, USER};
use postern_identity::audit::is_audit_key;
use postern_identity::people::tables::is_derived;

use super::keys::{SHARED_VAULT_SLOT, VAULT, is_carried_over, is_vault_data, record_kind, vault_of};
use super::plan::RestorePlan;
use super::report::RestoreReport;
use super::restorer::Restorer;
use super::snapshot::{Snapshot, trim_audit_log};
use crate::scratch::{ValueKind, Values};
use postern_maintenance::damage::placeholders;
use postern_maintenance::master_keys;
use postern_maintenance::{Stamp, State, version_key};

/// For how long a backup that was made to move the store counts as a move. An older one has probably been restored
/// already, so it is treated as a regular backup.
const MAX_MIGRATION_AGE: Duration = Duration::from_hours(24);

const LACKS_LOST_ACCESS: &str = "that store has lost changes to accounts, credentials or applications, and this backup \
    lacks them too, so access that they revoked would work again. `postern doctor` names the best file, if there is one";

impl Restorer {
    /// Plans a restore by merging a snapshot with the store that it replaces, if there is one. Nothing is written to
    /// that store. Failures to read it are listed as problems in the report.
    #[expect(clippy::disallowed_methods, reason = "handles the keys of all features")]
    pub async fn plan(&self, snapshot: Snapshot, replaced: Option<&dyn Store>) -> Result<RestorePlan, StoreError> {
        let backup = snapshot.values;
        let age = snapshot.as_of.until(self.now);
        let keys = backup.get(&master_keys::list_key(), ValueKind::Record)?;
        let advice = if master_keys::has_keys_for(keys, &self.sealer, snapshot.as_of) {
            "No earlier backup in the same directory has an intact copy"
        } else {
            "Add all previous master keys to master_key"
        };

        // These records describe the old store, so they are dropped. Without `unused-began`, the period after which
        // unused vaults expire starts again at the restore.
        let obsolete =
            [version_key(), master_keys::list_key(), Loss::key(), Key::new(SHARED_VAULT_SLOT, "unused-began")];
        backup.remove_if(|key| obsolete.contains(key) || is_derived(key), |_| Ok(true))?;

        let mut merge = Merge {
            restorer: self,
            deleted_accounts: read_log(&backup, &tables::deletions())?,
            history: History::from_log(&read_log(&backup, &checkpoints_key())?, snapshot.position),
            newer: backup.scratch.values(),
            backup,
            report: RestoreReport { is_move: snapshot.is_move && age < MAX_MIGRATION_AGE, ..RestoreReport::default() },
        };
        if let Some(replaced) = replaced
            && let Err(error) = merge.carry_over(replaced).await
        {
            merge.report.is_move = false;
            merge.report.problems.insert(format!("cannot read all of the existing store: {error}"));
        }
        if let Some(replaced) = replaced
            && let Ok(Some(loss)) = Loss::load(replaced, self.now).await
            && loss.is_closed
            && loss.lost.iter().any(|lost| lost.class == Class::Access && !merge.history.contains(lost.point))
        {
            merge.report.add_problem(LACKS_LOST_ACCESS.to_owned());
        }
        // Restoring the backup of a move twice needs no warning. The old store was closed to writes when the backup was
        // made, so the first restore cannot have lost any revocations.
        merge.report.repeats_restore &= !snapshot.is_move;
        merge.drop_deleted_accounts()?;
        merge.prepare_backup(age, advice)?;

        let Merge { backup, newer, deleted_accounts, mut history, report, .. } = merge;
        let cause = if report.used_newer_store { Cause::Recovery } else { Cause::Copy };
        history.checkpoints.insert(0, Checkpoint::new(&*self.entropy, history.position, cause));
        backup.extend(&[history.to_log()])?;
        backup.insert(&tables::deletions(), &Content::Log(deleted_accounts, Some(self.now + DELETIONS_LIMITS.0)))?;
        Ok(RestorePlan { parts: [backup, newer], report, now: self.now })
    }
}

struct Merge<'a> {
    restorer: &'a Restorer,
    /// The values from the snapshot that the newer store has neither replaced nor deleted.
    backup: Values,
    /// The values that are kept from the newer store.
    newer: Values,
    deleted_accounts: Vec<Vec<u8>>,
    /// The history of the snapshot, or that of the existing store if the store is newer.
    history: History,
    report: RestoreReport,
}

impl Merge<'_> {
    async fn carry_over(&mut self, store: &dyn Store) -> Result<(), StoreError> {
        let now = self.restorer.now;
        // Read the log of deletions even if it seems to have expired, because the clock may be ahead.
        let mut deleted = store.recent(&tables::deletions(), DELETIONS_LIMITS.1, Timestamp::from_secs(0)).await?;
        prepend_missing(&mut deleted, std::mem::take(&mut self.deleted_accounts));
        self.deleted_accounts = deleted;
        self.drop_deleted_accounts()?;

        let stamp = Stamp::load(store, now).await?;
        let is_closed = stamp.is_some_and(|stamp| matches!(stamp.state, State::Moved | State::Restoring));
        self.report.is_move &= is_closed;

        let history = History::load(store, now).await?;
        if !history.descends_from(&self.history) {
            return self.check_divergence(store, &history, is_closed).await;
        }
        if stamp.is_some_and(Stamp::is_newer) {
            // This version cannot read the records of a later one, so it cannot keep them.
            return self.look_for_user_data(store).await;
        }

        let later = self.history.end().and_then(|end| history.checkpoints_after(end.checkpoint)).unwrap_or_default();
        self.report.repeats_restore = later.iter().any(|checkpoint| checkpoint.cause == Cause::Copy);
        self.history = history;
        self.report.used_newer_store = true;
        if let Err(error) = master_keys::check_keys(store, &self.restorer.sealer, now).await {
            self.report.add_problem(error.to_string());
        }

        // Sort out the vaults before returning an error from the scan. A failed scan may have copied only half of a
        // vault, which must not be kept.
        let copied = self.copy_newer(store).await;
        self.choose_vaults()?;
        copied?;

        trim_audit_log(&self.backup, &self.newer, &self.restorer.backup_sealer())?;
        if !self.has_lost_account(store).await? {
            self.drop_deleted(store).await?;
        }
        Ok(())
    }

    /// Checks whether overwriting the store could destroy user data that the snapshot lacks, and notes the answer in
    /// the report. This is called only if the store is not newer than the snapshot.
    async fn check_divergence(
        &mut self,
        store: &dyn Store,
        history: &History,
        is_closed: bool,
    ) -> Result<(), StoreError> {
        // A store marked as moved or restoring has no changes after its last checkpoint.
        if is_closed && history.checkpoints.first().is_none_or(|last| self.history.checkpoints.contains(last)) {
            return Ok(());
        }

        let is_newer_version = Stamp::load(store, self.restorer.now).await?.is_some_and(Stamp::is_newer);
        let has_only_gone_back = history.position.is_some()
            && history.parting_from(&self.history).1.is_some()
            && !history.supersedes(&self.history)
            && !self.history.supersedes(history);
        if has_only_gone_back && !is_newer_version {
            // No restore keeps waiting codes, so their use is nothing to lose.
            self.report.has_diverged = self.history.lacks(history).iter().any(|own| own.class > Class::Code);
            return Ok(());
        }
        self.look_for_user_data(store).await
    }

    /// Notes in the report whether a store that the restore would overwrite has any user data.
    async fn look_for_user_data(&mut self, store: &dyn Store) -> Result<(), StoreError> {
        let mut scan = store.scan(Scope::Everything, self.restorer.now).await?;
        while !self.report.has_diverged
            && let Some(values) = scan.next().await?
        {
            self.report.has_diverged = values.iter().any(|value| self.restorer.is_user_data(value));
        }
        Ok(())
    }

    async fn copy_newer(&mut self, store: &dyn Store) -> Result<(), StoreError> {
        let mut scan = store.scan(Scope::Everything, self.restorer.now).await?;
        while let Some(values) = scan.next().await? {
            for value in values {
                if is_carried_over(&value.key) {
                    self.keep_newer(value)?;
                } else if is_vault_data(&value.key) {
                    self.newer.insert(&value.key, &value.content)?;
                }
            }
        }

        let mut damaged = placeholders(&*scan).into_iter().filter(|value| is_carried_over(&value.key));
        damaged.try_for_each(|value| self.keep_newer(value))
    }

    fn keep_newer(&mut self, value: StoredValue) -> Result<(), StoreError> {
        let is_long_lived = value.is_long_lived(self.restorer.now);
        let StoredValue { key, mut content } = value;
        let kind = ValueKind::of(&content);
        let is_in_backup = self.backup.get(&key, kind)?.is_some();

        self.report.dropped_log_entries += self.restorer.drop_unreadable_entries(&key, &mut content);
        match self.restorer.prepare(&key, &mut content, false) {
            Ok(address) if is_long_lived || is_in_backup || address.is_some() => {
                self.backup.remove(&key, kind)?;
                let is_new = self.newer.insert(&key, &content)?;
                self.report.accounts_from_newer_store += usize::from(is_new && address.is_some());
            }
            Err(error) if is_long_lived && !is_in_backup => {
                self.report.add_problem(format!("{key}: {error}, and the backup has no copy of it"));
            }
            _ => {}
        }
        Ok(())
    }

    /// Chooses which version of each vault to keep: the newer store's if it is fully readable, and otherwise the
    /// backup's.
    fn choose_vaults(&mut self) -> Result<(), StoreError> {
        for root in self.newer.select(|key| key.name() == VAULT) {
            let root = root?;
            if self.restorer.is_intact_vault(&root, &self.newer)? {
                self.report.vaults_from_newer_store += 1;
                continue;
            }
            self.newer.remove(&root.key, ValueKind::Record)?;
            if !self.backup.has_record(&root.key)? {
                self.report.add_problem("a vault is corrupt, and the backup has no copy of it".to_owned());
            }
        }

        let has_shared_data = self.newer.select(|key| key.slot() == SHARED_VAULT_SLOT).next().transpose()?.is_some();
        self.backup.remove_if(is_vault_data, |value| match vault_of(&value.key) {
            Some(root) => self.newer.has_record(&root),
            None => Ok(has_shared_data),
        })?;
        self.newer.remove_if(is_vault_data, |value| match vault_of(&value.key) {
            Some(root) => Ok(!self.newer.has_record(&root)?),
            // Of the data that all vaults share, only their total size is kept. The next sweep recounts it.
            None => Ok(!matches!(value.content, Content::Sum(_))),
        })?;
        Ok(())
    }

    /// Returns whether an account in the backup is missing from the newer store without a record of its deletion. The
    /// store has then lost data, so a value that is missing from it cannot be assumed to have been deleted on purpose.
    async fn has_lost_account(&self, store: &dyn Store) -> Result<bool, StoreError> {
        for value in self.backup.select(|key| key.name() == USER) {
            let StoredValue { key, content: Content::Record(record, expires_at) } = value? else { continue };
            // A visitor expires without a record of its deletion. A missing invitation does not count either, because
            // it is too little evidence to bring back values that may have been revoked.
            if expires_at.is_none_or(|expires_at| expires_at > self.restorer.now)
                && !records::open::<User>(&self.restorer.sealer, &key, &record.value)
                    .is_ok_and(|user| user.is_invited())
                && self.is_absent(store, &key).await
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Drops the backup's values that were deleted in the newer store, or expired there.
    async fn drop_deleted(&mut self, store: &dyn Store) -> Result<(), StoreError> {
        let is_merged = |key: &Key| is_carried_over(key) || record_kind(key) == VAULT;

        for value in self.backup.select(|key| is_merged(key) && !is_audit_key(key)) {
            let StoredValue { key, content } = value?;
            let kind = ValueKind::of(&content);
            let is_deleted = match kind {
                // A vault's pages count as deleted only if the vault's root record was deleted.
                ValueKind::Record => self.is_absent(store, vault_of(&key).as_ref().unwrap_or(&key)).await,
                ValueKind::Attempts | ValueKind::Sum => true,
                ValueKind::Log => false,
            };
            if is_deleted {
                self.backup.remove(&key, kind)?;
                self.report.deleted_records += usize::from(kind == ValueKind::Record);
            }
        }
        Ok(())
    }

    /// Returns whether the store has no record at `key`. A damaged record counts as present. That is why the record is
    /// loaded directly: a scan would skip a damaged record as if it were missing.
    async fn is_absent(&self, store: &dyn Store, key: &Key) -> bool {
        matches!(store.load(key, self.restorer.now).await, Ok(None))
    }

    fn drop_deleted_accounts(&mut self) -> Result<(), StoreError> {
        let ids: BTreeSet<_> = self.deleted_accounts.iter().map(Vec::as_slice).collect();
        let is_deleted = |key: &Key| key.identity_owner().is_some_and(|owner| ids.contains(owner.as_bytes()));
        for values in [&self.backup, &self.newer] {
            self.report.deleted_records += values.remove_if(is_deleted, |_| Ok(true))?;
        }
        Ok(())
    }

    /// Checks and prepares the values that are taken from the backup. `age` is the age of the backup, and `advice` is
    /// added to the report of each unreadable value.
    fn prepare_backup(&mut self, age: Duration, advice: &str) -> Result<(), StoreError> {
        let Self { restorer, backup, report, .. } = self;
        let mut damaged_vaults = BTreeSet::new();
        for value in backup.select(|_| true) {
            let StoredValue { key, content: original } = value?;
            let kind = ValueKind::of(&original);
            let mut content = original.clone();

            report.dropped_log_entries += restorer.drop_unreadable_entries(&key, &mut content);
            match restorer.prepare(&key, &mut content, !report.is_move) {
                Ok(Some(address)) => report.add_account_from_backup(address),
                Ok(None) if kind == ValueKind::Record && is_carried_over(&key) => {
                    *report.records_from_backup.entry(record_kind(&key).to_owned()).or_default() += 1;
                }
                Ok(None) => report.vaults_from_backup += usize::from(key.name() == VAULT),
                Err(error) => {
                    report.add_problem(format!("{key}: {error}. {advice}"));
                    damaged_vaults.extend(vault_of(&key));
                    backup.remove(&key, kind)?;
                    continue;
                }
            }

            // Extend the TTL by the backup's age, since later activity may have renewed the record.
            if let Content::Record(_, Some(expires_at)) = &mut content {
                *expires_at = *expires_at + age;
            }
            if content != original {
                backup.insert(&key, &content)?;
            }
        }

        // Drop the whole of each damaged vault, because a vault that lacks a page cannot be opened.
        backup.remove_if(|key| vault_of(key).is_some_and(|vault| damaged_vaults.contains(&vault)), |_| Ok(true))?;
        Ok(())
    }
}

fn read_log(values: &Values, key: &Key) -> Result<Vec<Vec<u8>>, StoreError> {
    match values.get(key, ValueKind::Log)? {
        Some(Content::Log(entries, _)) => Ok(entries),
        _ => Ok(Vec::new()),
    }
}

/// Adds `entries` to the front of `log`, skipping those that the log already has.
fn prepend_missing(log: &mut Vec<Vec<u8>>, entries: impl IntoIterator<Item = Vec<u8>>) {
    let mut known: BTreeSet<_> = log.iter().cloned().collect();
    log.splice(..0, entries.into_iter().filter(|entry| known.insert(entry.clone())));
}
