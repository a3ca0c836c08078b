//! What a restore tells the operator.

use std::collections::{BTreeMap, BTreeSet};

use postern_core::model::EmailAddress;

/// The maximum number of entries in each list of a report.
const MAX_LISTED: usize = 1_000;

/// Describes where the restored data comes from.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate finding")]
pub struct RestoreReport {
    /// Whether the restore completes a move to another store, in which case nothing is lost or invalidated.
    pub is_move: bool,
    /// Whether the target store was newer than the snapshot, so its values were kept.
    pub used_newer_store: bool,
    /// Whether the target store only looks newer than the snapshot, because it was itself restored from a backup
    /// without any newer data to merge. It may then lack revocations.
    pub repeats_restore: bool,
    /// Whether the target store holds user data that the restore would destroy, because the store has diverged from the
    /// snapshot, or because a later version of Postern has written it.
    pub has_diverged: bool,
    pub accounts_from_newer_store: usize,
    /// The number of accounts that are taken from the backup. Any changes made to them after the snapshot are lost.
    pub accounts_from_backup: usize,
    /// The addresses of the first 1,000 accounts that are taken from the backup.
    pub addresses_from_backup: Vec<EmailAddress>,
    pub vaults_from_newer_store: usize,
    pub vaults_from_backup: usize,
    /// The number of records that are taken from the backup, by kind, apart from accounts and vaults. Any changes made
    /// to them after the snapshot are lost.
    pub records_from_backup: BTreeMap<String, usize>,
    /// The number of records that are left out because they were deleted or expired after the snapshot.
    pub deleted_records: usize,
    /// The number of unreadable entries that are left out of activity logs.
    pub dropped_log_entries: usize,
    /// Descriptions of unreadable data, whose loss the operator must accept.
    pub problems: BTreeSet<String>,
    pub unlisted_problems: usize,
}

impl RestoreReport {
    pub(super) fn add_account_from_backup(&mut self, address: EmailAddress) {
        self.accounts_from_backup += 1;
        if self.addresses_from_backup.len() < MAX_LISTED {
            self.addresses_from_backup.push(address);
        }
    }

    pub(super) fn add_problem(&mut self, problem: String) {
        if self.problems.len() < MAX_LISTED {
            self.problems.insert(problem);
        } else {
            self.unlisted_problems += 1;
        }
    }
}
