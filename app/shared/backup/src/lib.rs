//! Decides what a backup contains, and restores one without undoing revocations. `postern-backup-files` has the files.
//!
//! Every function that uses the store or the scratch database fails if that database fails. The `# Errors` sections do
//! not repeat this.
//!
//! This crate may depend on `postern-core`, `postern-identity` and `postern-maintenance`.
//!
//! Tests are in `app/tests/integration/backup` and `server/tests/integration/cli`.

#![expect(clippy::disallowed_fields, reason = "handles stored values without decoding them")]

mod alert;
mod backup;
mod changes;
mod lost_pages;
mod offline_backup;
mod queued_jobs;
mod restore;
mod scratch;

pub use backup::{BackupSealer, Backups, is_unique_key, undo_move};
pub use changes::LostChanges;
pub use lost_pages::LostPages;
pub use offline_backup::OfflineBackup;
pub use postern_identity::email::BackupStep;
pub use restore::{RestorePlan, RestoreReport, Restorer, Snapshot, VaultPages};
pub use scratch::{Scratch, ValueKind, Values};
