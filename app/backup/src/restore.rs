//! Restores a backup without undoing revocations.
//!
//! If the target store contains the backup's checkpoint, it is newer: its readable values take precedence and the
//! backup fills the gaps. A target without the checkpoint, such as a standby copy or a wiped Redis, must not be
//! overwritten if it holds user data.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, RecordKey, Result, records};
use postern_core::factor::{Factor, Factors};
use postern_core::model::{EmailAddress, Timestamp, User, UserId};
use postern_core::port::{
    Commit, Content, Entropy, Expect, Key, LogEntry, Operation, PORTAL_SLOT, RecordChange, Scope, Store, StoreError,
    StoredValue, Tally,
};
use postern_core::seal::{MasterBytes, Sealer};
use postern_identity::accounts::address_of;
use postern_identity::accounts::tables::{self, DELETIONS_LIMITS, USER};
use postern_identity::audit;
use postern_identity::backend::{CODE_REPLAY_WINDOW, MAX_CONCURRENT_WRITES, portal_key};
use postern_identity::factor_method::FactorMethod;
use postern_identity::people::tables::{is_derived, rebuild_marker};

use super::backup::{BackupSealer, MAX_CHECKPOINTS, checkpoints, new_checkpoint, position_before};
use super::clock::ReachedTime;
use super::damage::{is_damaged, placeholders};
use super::master_keys;
use super::migrations::Migration;
use super::open::restored_key;
use super::service::Maintenance;
use super::tables::demo_marker;
use super::version::{Stamp, State, write_version};

/// Commit numbers further apart than this belong to different stores, since each store starts at a random number.
pub const MAX_COMMIT_DISTANCE: u64 = 1 << 40;

/// Age after which a migration backup is treated as a regular backup, since it has probably been restored already.
const MAX_MIGRATION_AGE: Duration = Duration::from_hours(24);

/// Number of values per import batch.
const IMPORT_BATCH: usize = 1_000;

/// Name of a vault's root record, and the store slot for data shared by all vaults.
const VAULT: &str = "vault";

const SHARED_VAULT_SLOT: &str = "vaults";

/// Returns the store keys of a vault's storage pages, or `None` if its root record is unreadable.
type VaultPages = fn(&Sealer, &Key, &[u8]) -> Option<Vec<Key>>;

/// The contents of a backup, with its journal applied.
#[derive(Clone, Debug)]
pub struct Snapshot {
    pub values: Vec<StoredValue>,
    /// The point in time that the snapshot represents.
    pub as_of: Timestamp,
    /// The last included commit number, if the store has commit numbers.
    pub position: Option<u64>,
    /// Whether the source store was frozen for migration, so that no later changes exist.
    pub is_move: bool,
    /// Whether the snapshot's vaults override newer versions in the target store.
    pub rolls_back_vaults: bool,
}

impl Snapshot {
    /// Replaces the vaults with those of an earlier snapshot. Vaults grant no access, so no revocation is undone.
    pub fn take_vaults_from(&mut self, earlier: Self) {
        self.rolls_back_vaults = true;
        self.values.retain(|value| !is_vault_data(&value.key));
        self.values.extend(earlier.values.into_iter().filter(|value| is_vault_data(&value.key)));
    }
}

/// Describes where the restored data comes from.
#[derive(Clone, Debug, Default)]
pub struct RestoreReport {
    /// Whether the restore completes a migration, in which case nothing is lost or invalidated.
    pub is_move: bool,
    /// Whether the target store was newer than the snapshot, so its values were kept.
    pub used_newer_store: bool,
    /// Whether the target store has diverged from the snapshot and holds user data that the restore would destroy.
    pub has_diverged: bool,
    pub accounts_from_newer_store: usize,
    /// The accounts whose changes after the snapshot are lost.
    pub accounts_from_backup: Vec<EmailAddress>,
    pub vaults_from_newer_store: usize,
    pub vaults_from_backup: usize,
    /// The number of other records whose changes after the snapshot are lost, by kind. Excludes vaults.
    pub records_from_backup: BTreeMap<String, usize>,
    /// The number of records that are left out because they were deleted or expired after the snapshot.
    pub deleted_records: usize,
    /// The number of unreadable entries that are left out of activity logs.
    pub dropped_log_entries: usize,
    /// Descriptions of unreadable data, whose loss the operator must accept.
    pub problems: BTreeSet<String>,
}

/// Disambiguates store values, since different value types can share a key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ValueKind {
    Record,
    Attempts,
    Log,
    Sum,
}

type Values = BTreeMap<(Key, ValueKind), Content>;

/// Working state for merging a snapshot with the target store.
struct Merge {
    /// The values of the snapshot that the newer store has neither replaced nor deleted.
    backup: Values,
    /// The values that are ready to be written.
    merged: Values,
    deleted_accounts: Vec<Vec<u8>>,
    checkpoints: Vec<Vec<u8>>,
    /// The snapshot's last commit number, or the target store's if that is newer.
    position: Option<u64>,
    report: RestoreReport,
}

impl Merge {
    /// Returns whether a store with these checkpoints and this last commit contains all changes of the snapshot.
    fn is_ancestor_of(&self, history: &[Vec<u8>], last_commit: Option<u64>) -> bool {
        let Some(index) = history.iter().position(|entry| Some(entry) == self.checkpoints.first()) else {
            return false;
        };
        // The journal extends a snapshot beyond its checkpoint, and the store may have branched off in between.
        let shared_position = history[..index].last().map_or(last_commit, |next| position_before(next));
        self.position.is_none_or(|position| {
            shared_position.is_some_and(|shared| shared.wrapping_sub(position) < MAX_COMMIT_DISTANCE)
        })
    }

    fn drop_deleted_accounts(&mut self) {
        let ids: BTreeSet<_> = self.deleted_accounts.iter().map(Vec::as_slice).collect();
        let is_deleted = |key: &Key| key.identity_owner().is_some_and(|owner| ids.contains(owner.as_bytes()));
        for values in [&mut self.backup, &mut self.merged] {
            let removed = values.extract_if(.., |(key, _), _| is_deleted(key));
            self.report.deleted_records += removed.filter(|((_, kind), _)| *kind == ValueKind::Record).count();
        }
    }
}

/// Plans a restore by merging a backup with the target store.
pub struct Restorer {
    sealer: Arc<Sealer>,
    entropy: Arc<dyn Entropy>,
    factors: Factors,
    vault_pages: VaultPages,
    now: Timestamp,
}

impl Restorer {
    /// Returns `None` if there is no master key.
    pub fn new(
        masters: &[MasterBytes],
        entropy: Arc<dyn Entropy>,
        methods: &[Arc<dyn FactorMethod>],
        vault_pages: VaultPages,
        now: Timestamp,
    ) -> Option<Self> {
        let factors = Factors::new(methods.iter().map(|method| -> Arc<dyn Factor> { Arc::clone(method) as _ }));
        Some(Self { sealer: Arc::new(Sealer::new(masters)?), entropy, factors, vault_pages, now })
    }

    pub fn backup_sealer(&self) -> BackupSealer {
        BackupSealer { sealer: Arc::clone(&self.sealer), entropy: Arc::clone(&self.entropy) }
    }

    /// Applies the [pending migrations](super::pending_migrations) to the values of a backup and its journal.
    ///
    /// # Errors
    ///
    /// Fails if a step of a migration fails.
    pub fn migrate(&self, values: &mut Vec<StoredValue>, pending: &[Migration]) -> Result<(), InternalError> {
        for migration in pending {
            let mut reached = ReachedTime::default();
            reached.observe(values, &self.sealer);
            let now = reached.correct(self.now);

            let records = migration.take_records(values);
            for (key, (record, expires_at)) in migration.apply(records, &self.sealer, &*self.entropy, now)? {
                values.push(StoredValue { key, content: Content::Record(record, expires_at) });
            }
        }
        Ok(())
    }

    /// Merges a snapshot with the store that it replaces, if there is one. Writes nothing.
    pub async fn plan(&self, snapshot: Snapshot, replaced: Option<&dyn Store>) -> RestorePlan {
        let age = snapshot.as_of.until(self.now);
        let advice = if master_keys::has_keys_for(&snapshot.values, &self.sealer, snapshot.as_of) {
            "No earlier backup in the same directory has an intact copy"
        } else {
            "Add all previous master keys to master_key"
        };
        let mut backup: Values = snapshot.values.into_iter().map(map_entry).collect();
        // These records are regenerated. The vault inactivity period restarts at the restore.
        let obsolete = [portal_key("version"), master_keys::list_key(), Key::new(SHARED_VAULT_SLOT, "unused-began")];
        backup.retain(|(key, _), _| !obsolete.contains(key) && !is_derived(key));

        let mut merge = Merge {
            deleted_accounts: take_log(&mut backup, tables::deletions()),
            checkpoints: take_log(&mut backup, checkpoints()),
            backup,
            merged: Values::new(),
            position: snapshot.position,
            report: RestoreReport { is_move: snapshot.is_move && age < MAX_MIGRATION_AGE, ..RestoreReport::default() },
        };
        if let Some(replaced) = replaced
            && let Err(error) = self.carry_over(&mut merge, replaced, !snapshot.rolls_back_vaults).await
        {
            merge.report.is_move = false;
            merge.report.problems.insert(format!("cannot read all of the existing store: {error}"));
        }
        merge.drop_deleted_accounts();

        let Merge { backup, mut merged, deleted_accounts, checkpoints: mut history, position, mut report } = merge;
        history.insert(0, new_checkpoint(&*self.entropy, position));

        let mut damaged_vaults = BTreeSet::new();
        for ((key, kind), mut content) in backup {
            report.dropped_log_entries += self.drop_unreadable_entries(&key, &mut content);
            match self.prepare(&key, &mut content, !report.is_move) {
                Ok(Some(address)) => report.accounts_from_backup.push(address),
                Ok(None) if kind == ValueKind::Record && is_carried_over(&key) => {
                    *report.records_from_backup.entry(record_kind(&key).to_owned()).or_default() += 1;
                }
                Ok(None) => report.vaults_from_backup += usize::from(key.name() == VAULT),
                Err(error) => {
                    report.problems.insert(format!("{key}: {error}. {advice}"));
                    damaged_vaults.extend(vault_of(&key));
                    continue;
                }
            }

            // Extend the TTL by the backup's age, since later activity may have renewed the record.
            if let Content::Record(_, Some(expires_at)) = &mut content {
                *expires_at = *expires_at + age;
            }
            merged.insert((key, kind), content);
        }

        // A vault that lacks a page could not be opened.
        merged.retain(|(key, _), _| vault_of(key).is_none_or(|vault| !damaged_vaults.contains(&vault)));

        merged.insert(
            (tables::deletions(), ValueKind::Log),
            Content::Log(deleted_accounts, Some(self.now + DELETIONS_LIMITS.0)),
        );
        merged.insert((checkpoints(), ValueKind::Log), Content::Log(history, None));
        RestorePlan { values: merged, report, now: self.now }
    }

    async fn carry_over(&self, merge: &mut Merge, store: &dyn Store, with_vaults: bool) -> Result<(), StoreError> {
        // Includes an expired log, because the clock may be ahead.
        let mut deleted = store.recent(&tables::deletions(), DELETIONS_LIMITS.1, Timestamp::from_secs(0)).await?;
        prepend_missing(&mut deleted, std::mem::take(&mut merge.deleted_accounts));
        merge.deleted_accounts = deleted;
        merge.drop_deleted_accounts();

        let stamp = Stamp::load(store, self.now).await?;
        let is_closed = stamp.is_some_and(|stamp| matches!(stamp.state, State::Moved | State::Restoring));
        merge.report.is_move &= is_closed;

        let mut scan = store.scan(Scope::Everything, self.now).await?;
        // Restores append without trimming the log.
        let history = store.recent(&checkpoints(), 2 * MAX_CHECKPOINTS, self.now).await?;
        if !merge.is_ancestor_of(&history, scan.position()) {
            // A store marked as moved or restoring has no changes after its last checkpoint.
            let is_superseded = is_closed && history.first().is_none_or(|last| merge.checkpoints.contains(last));
            while !is_superseded && let Some(values) = scan.next().await? {
                merge.report.has_diverged |= values.iter().any(|value| self.is_user_data(value));
            }
            return Ok(());
        }
        if stamp.is_some_and(Stamp::is_newer) {
            return Ok(());
        }

        merge.checkpoints = history;
        merge.position = scan.position();
        merge.report.used_newer_store = true;
        if let Err(error) = master_keys::check_keys(store, &self.sealer, self.now).await {
            merge.report.problems.insert(error.to_string());
        }

        let mut vaults = BTreeMap::<String, Values>::new();
        while let Some(values) = scan.next().await? {
            for value in values {
                if is_carried_over(&value.key) {
                    self.keep_newer(merge, value);
                } else if with_vaults && is_vault_data(&value.key) {
                    vaults.entry(value.key.slot().to_owned()).or_default().extend([map_entry(value)]);
                }
            }
        }
        for value in placeholders(&*scan).into_iter().filter(|value| is_carried_over(&value.key)) {
            self.keep_newer(merge, value);
        }
        self.keep_newer_vaults(merge, vaults);

        let audit_log = self.take_audit_log(merge);
        self.drop_deleted(merge, store, with_vaults).await;
        merge.backup.extend(audit_log.into_iter().map(map_entry));
        Ok(())
    }

    /// Removes the audit log from the backup, and returns the part of it that the newer store lacks.
    fn take_audit_log(&self, merge: &mut Merge) -> Vec<StoredValue> {
        let backup = merge.backup.extract_if(.., |(key, _), _| audit::is_audit_key(key));
        let backup = backup.map(|((key, _), content)| StoredValue { key, content }).collect();
        let newer = merge.merged.iter().map(|((key, _), content)| (key, content));
        audit::merge_after_restore(backup, newer, &self.sealer, &*self.entropy)
    }

    /// Keeps the newer store's version of each fully readable vault. `vaults` is keyed by store slot.
    fn keep_newer_vaults(&self, merge: &mut Merge, vaults: BTreeMap<String, Values>) {
        let mut kept_slots = BTreeSet::new();
        for (slot, mut values) in vaults {
            let id = (Key::new(&slot, VAULT), ValueKind::Record);
            if slot == SHARED_VAULT_SLOT {
                // Keep only the total size. Dropping the last-counted timestamp triggers a recount.
                values.retain(|(_, kind), _| *kind == ValueKind::Sum);
            } else if self.is_intact_vault(&id.0, &values) {
                merge.report.vaults_from_newer_store += 1;
            } else {
                if values.contains_key(&id) && !merge.backup.contains_key(&id) {
                    merge.report.problems.insert("a vault is corrupt, and the backup has no copy of it".to_owned());
                }
                continue;
            }

            merge.merged.extend(values);
            kept_slots.insert(slot);
        }

        merge.backup.retain(|(key, _), _| !(is_vault_data(key) && kept_slots.contains(key.slot())));
    }

    fn is_intact_vault(&self, vault: &Key, values: &Values) -> bool {
        let readable = |key: &Key| match values.get(&(key.clone(), ValueKind::Record)) {
            Some(Content::Record(record, _)) if self.sealer.open(key, &record.value).is_ok() => Some(record),
            _ => None,
        };
        let pages = readable(vault).and_then(|record| (self.vault_pages)(&self.sealer, vault, &record.value));
        pages.is_some_and(|pages| pages.iter().all(|page| readable(page).is_some()))
    }

    /// Returns whether a value is a vault, an API key or an account, even one that is encrypted with another master
    /// key.
    pub fn is_user_data(&self, StoredValue { key, content }: &StoredValue) -> bool {
        match content {
            Content::Record(record, _) if key.name() == USER => {
                !records::open::<User>(&self.sealer, key, &record.value).is_ok_and(|user| user.account.is_none())
            }
            _ => key.name() == VAULT || record_kind(key) == "client",
        }
    }

    fn keep_newer(&self, merge: &mut Merge, value: StoredValue) {
        let is_long_lived = value.is_long_lived(self.now);
        let (id, mut content) = map_entry(value);
        let is_in_backup = merge.backup.contains_key(&id);

        merge.report.dropped_log_entries += self.drop_unreadable_entries(&id.0, &mut content);
        match self.prepare(&id.0, &mut content, false) {
            Ok(address) if is_long_lived || is_in_backup || address.is_some() => {
                merge.backup.remove(&id);
                // A scan may return a value twice.
                let is_new = merge.merged.insert(id, content).is_none();
                merge.report.accounts_from_newer_store += usize::from(is_new && address.is_some());
            }
            Err(error) if is_long_lived && !is_in_backup => {
                merge.report.problems.insert(format!("{}: {error}, and the backup has no copy of it", id.0));
            }
            _ => {}
        }
    }

    /// Drops the backup's values that were deleted in the newer store, or expired there.
    ///
    /// Only accounts leave tombstones. An account missing without a tombstone indicates data loss, in which case no
    /// missing value is treated as deleted.
    async fn drop_deleted(&self, merge: &mut Merge, store: &dyn Store, with_vaults: bool) {
        let is_merged = |key: &Key| is_carried_over(key) || (with_vaults && record_kind(key) == VAULT);
        let mut absent = Vec::new();

        for (id @ (key, _), content) in merge.backup.iter().filter(|((key, _), _)| is_merged(key)) {
            match content {
                Content::Record(record, expires_at) => {
                    // Storage pages are dropped only together with their vault.
                    let owner = if is_vault_data(key) { Key::new(key.slot(), VAULT) } else { key.clone() };
                    // The scan skips damaged records, whereas loading one fails.
                    if !matches!(store.load(&owner, self.now).await, Ok(None)) {
                        continue;
                    }
                    // In version 0.1.0, accounts expired and invitations ended without a tombstone.
                    if key.name() == USER
                        && expires_at.is_none_or(|expires_at| expires_at > self.now)
                        && !records::open::<User>(&self.sealer, key, &record.value).is_ok_and(|user| user.is_invited())
                    {
                        return;
                    }
                    absent.push(id.clone());
                }
                Content::Attempts(..) | Content::Sum(_) => absent.push(id.clone()),
                Content::Log(..) => {}
            }
        }

        for id in &absent {
            merge.backup.remove(id);
            merge.report.deleted_records += usize::from(id.1 == ValueKind::Record);
        }
    }

    /// Removes the unreadable entries of a log, and returns their number. Encrypted logs are history, and grant nothing.
    fn drop_unreadable_entries(&self, key: &Key, content: &mut Content) -> usize {
        match content {
            Content::Log(entries, _) if master_keys::is_sealed_by_portal(key.name()) => {
                entries.extract_if(.., |entry| self.sealer.open(key, entry).is_err()).count()
            }
            _ => 0,
        }
    }

    /// Checks that a value is readable. If it is an account, ends its sessions and returns its address.
    fn prepare(&self, key: &Key, content: &mut Content, is_stale: bool) -> Result<Option<EmailAddress>, InternalError> {
        if let Content::Record(record, expires_at) = content
            && key.name() == USER
        {
            let mut user = records::open::<User>(&self.sealer, key, &record.value)?;

            // An account from a backup of version 0.1.0 may still have an expiry.
            *expires_at = expires_at.filter(|_| user.account.is_none());
            user.sessions.clear();
            if let Some(account) = &mut user.account {
                account.end_sign_ins_after_restore(self.now);
                account.last_accesses.mark_incomplete_before(self.now);
                // A notice may still have been in the queue, which is not restored.
                account.forget_expiry_notices();
            }
            if is_stale {
                self.invalidate_stale_credentials(&mut user)?;
            }

            let key = RecordKey::of(key.clone(), User::MAX_BYTES);
            record.value = records::seal(&self.sealer, &key, &user, &*self.entropy)?;
            return Ok(user.account.as_ref().and(address_of(&user)?));
        }

        if is_damaged(&self.sealer, key, content) {
            let reason = "no master key decrypts it".to_owned();
            return Err(InternalError::Unreadable { name: record_kind(key).to_owned(), reason });
        }
        Ok(None)
    }

    /// Invalidates credentials that may have been used or revoked since the backup.
    fn invalidate_stale_credentials(&self, user: &mut User) -> Result<(), InternalError> {
        if let Some(account) = &mut user.account {
            account.forget_devices();
            account.app_passwords.clear();
            account.role.iter_mut().for_each(|grant| grant.tokens.clear());
            account.recovery_link = None;
            if let Some(invitation) = &mut account.invitation {
                invitation.link_nonce = None;
            }
        }

        let suspended = user.account.iter_mut().flat_map(|account| &mut account.suspended);
        for record in user.factors.iter_mut().chain(suspended) {
            if let Some(factor) = self.factors.get(&record.kind) {
                record.state = factor.after_restore(&record.state, self.now)?;
            }
        }
        Ok(())
    }
}

/// The contents of a restored store.
pub struct RestorePlan {
    values: Values,
    pub report: RestoreReport,
    now: Timestamp,
}

impl RestorePlan {
    /// Returns whether only a demo could open the restored store.
    pub fn is_of_demo(&self) -> bool {
        self.values.contains_key(&(demo_marker().untyped(), ValueKind::Record))
    }

    /// Makes a store contain exactly the planned values. Call [`Maintenance::complete_restore`] afterwards.
    ///
    /// `store` must be empty or the store that was merged. Carried-over records are never deleted, so an interrupted
    /// restore can be retried. The store cannot be opened until the final write.
    ///
    /// `on_progress` is called after each batch with the number of values written and the total.
    pub async fn write(
        self,
        store: &dyn Store,
        on_progress: impl Fn(usize, usize),
    ) -> Result<RestoreReport, StoreError> {
        let Self { mut values, report, now } = self;
        let version = portal_key("version");
        if !report.used_newer_store {
            // A repeated restore must not mistake the partly overwritten store for a newer one.
            clear_log(store, checkpoints(), now).await?;
        }
        write_version(store, State::Restoring, now).await?;

        let mut scan = store.scan(Scope::Everything, now).await?;
        let mut seen = BTreeSet::new();
        while let Some(page) = scan.next().await? {
            for (id, existing) in page.into_iter().filter(|value| value.key != version).map(map_entry) {
                if seen.insert(id.clone()) {
                    reconcile(store, id.0.clone(), existing, values.get_mut(&id), now).await?;
                }
            }
        }

        for key in scan.damaged_keys() {
            // One that the plan has is overwritten below. Deleting it would make a repeated restore drop it.
            if !values.contains_key(&(key.clone(), ValueKind::Record)) {
                let deletion = RecordChange { key, expect: Expect::Anything, operation: Operation::Delete };
                // There is no condition that could fail.
                store.commit(Commit { records: vec![deletion], ..Commit::default() }, now).await?.ignore_conflict();
            }
        }
        drop(scan);

        // Order matters for retries: missing accounts signal an incomplete import, and checkpoints signal a complete
        // one.
        let mut written = 0;
        let total = values.len();
        let history: Values = values.extract_if(.., |(key, _), _| *key == checkpoints()).collect();
        let accounts: Values = values.extract_if(.., |(key, _), _| key.name() == USER).collect();
        for stage in [values, accounts, history] {
            let mut stage = stage.into_iter().map(|((key, _), content)| StoredValue { key, content });
            while stage.len() > 0 {
                written += stage.len().min(IMPORT_BATCH);
                store.import(stage.by_ref().take(IMPORT_BATCH).collect(), now).await?;
                on_progress(written, total);
            }
        }

        if !report.is_move {
            let at = now.as_millis().to_string().into_bytes();
            store.put(restored_key(), at, Some(now + CODE_REPLAY_WINDOW), now).await?;
        }
        store.put(rebuild_marker(), Vec::new(), None, now).await?;
        write_version(store, State::Open, now).await?;
        Ok(report)
    }
}

impl Maintenance {
    /// Rebuilds the derived records of a restored store, repeats follow-ups and, except after a migration, queues an
    /// email to every account that is enabled when the email is sent. `as_of` is the time of the snapshot.
    pub async fn complete_restore(&self, report: &RestoreReport, as_of: Timestamp) -> Result<()> {
        self.rebuild_if_needed().await?;

        let now = self.backend.now();
        let queued = stream::iter(self.user_ids().await?).map(|id| self.queue_jobs(id, report, as_of, now));
        queued.buffer_unordered(MAX_CONCURRENT_WRITES).try_collect().await
    }

    async fn queue_jobs(&self, id: UserId, report: &RestoreReport, as_of: Timestamp, now: Timestamp) -> Result<()> {
        let key = tables::user(id);
        let found = InternalError::skip_unreadable(self.backend.records.load(&key, now).await)?;
        let Some((user, _)) = found.filter(|(user, _)| user.account.is_some() && !user.is_invited()) else {
            return Ok(());
        };

        self.editor.repeat_follow_up(id, &user, as_of).await?;
        if !report.is_move {
            self.emails.enqueue_restore_notice(key.untyped(), as_of, now).await?;
        }
        Ok(())
    }
}

fn map_entry(StoredValue { key, content }: StoredValue) -> ((Key, ValueKind), Content) {
    let kind = match content {
        Content::Record(..) => ValueKind::Record,
        Content::Attempts(..) => ValueKind::Attempts,
        Content::Log(..) => ValueKind::Log,
        Content::Sum(_) => ValueKind::Sum,
    };
    ((key, kind), content)
}

fn record_kind(key: &Key) -> &str {
    key.name().split('/').next().unwrap_or_default()
}

/// Returns the key of the root record, if `key` is that of a vault or of one of its pages.
pub(super) fn vault_of(key: &Key) -> Option<Key> {
    (record_kind(key) == VAULT).then(|| Key::new(key.slot(), VAULT))
}

fn is_vault_data(key: &Key) -> bool {
    key.slot() == SHARED_VAULT_SLOT || record_kind(key) == VAULT
}

/// Returns whether the newer store's value replaces the backup's. New kinds of record are carried over by default.
/// Vaults are merged separately, each as a unit, as is the log of deletions, and derived records are rebuilt.
fn is_carried_over(key: &Key) -> bool {
    key.slot() != PORTAL_SLOT && *key != tables::deletions() && !is_vault_data(key) && !is_derived(key)
}

fn take_log(values: &mut Values, key: Key) -> Vec<Vec<u8>> {
    match values.remove(&(key, ValueKind::Log)) {
        Some(Content::Log(entries, _)) => entries,
        _ => Vec::new(),
    }
}

/// Prepends the entries that are not already in `log`.
fn prepend_missing(log: &mut Vec<Vec<u8>>, entries: impl IntoIterator<Item = Vec<u8>>) {
    let mut known: BTreeSet<_> = log.iter().cloned().collect();
    log.splice(..0, entries.into_iter().filter(|entry| known.insert(entry.clone())));
}

/// Removes an existing value unless importing the planned one overwrites it. Importing a log appends, so entries that
/// the store already has are removed from the plan.
async fn reconcile(
    store: &dyn Store,
    key: Key,
    existing: Content,
    planned: Option<&mut Content>,
    now: Timestamp,
) -> Result<(), StoreError> {
    match (existing, planned) {
        (Content::Log(existing, _), Some(Content::Log(planned, _))) if planned.ends_with(&existing) => {
            planned.truncate(planned.len() - existing.len());
            Ok(())
        }
        (Content::Log(..), _) => clear_log(store, key, now).await,
        (_, Some(_)) => Ok(()),
        (Content::Record(..), None) => store.remove(&key, now).await.map(drop),
        (Content::Attempts(..), None) => store.reset_attempts(&key).await,
        (Content::Sum(sum), None) => {
            store.tally(&Tally { key, delta: 0_i64.saturating_sub_unsigned(sum), limit: u64::MAX }).await.map(drop)
        }
    }
}

async fn clear_log(store: &dyn Store, log: Key, now: Timestamp) -> Result<(), StoreError> {
    store.append(LogEntry::tombstone(log), now).await
}
