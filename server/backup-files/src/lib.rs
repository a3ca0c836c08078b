//! Writes, reads and prunes backups. A backup is a single file. The embedded store and Redis share the format, so a
//! backup can migrate data between them.
//!
//! A journal records what changes in either store between backups, for point-in-time recovery.
//!
//! Files of an earlier format are left alone: they are neither read nor pruned. `postern-migrations` reads them for a
//! restore.
//!
//! Every function that uses the store fails if the store is unavailable. The `# Errors` sections do not repeat this.
//!
//! This crate may depend on the configuration, the stores, and `postern-backup`, which decides what a backup contains.
//!
//! Tests are beside the code, and in `server/tests/integration/cli`.

mod backup;
mod bucket;
mod catalog;
mod commits;
mod comparison;
mod directory;
mod disk;
mod export;
mod files;
mod follower;
mod format;
mod health;
mod journal;
mod lost_changes;
mod offline;
mod recorder;
mod replay;
mod retention;
mod schedule;

pub use backup::Backup;
pub use bucket::{Bucket, BucketError};
pub use catalog::{BackupCatalog, Branch, highest_number};
pub use commits::{HistoryCommits, VerifyHash};
pub use comparison::{Comparison, OtherFiles};
pub use directory::BackupDirectory;
pub use export::{BackupSource, Contents, Export, write_backup};
pub use files::{
    BackupFile, first_commit_in_name, is_journal, is_same_lineage, list_backups, list_journal_paths, number_in_name,
    parent_dir,
};
pub use format::{Decoder, Encoder, FormatError, Header, frame, read_frame};
pub use health::{BackupFailures, BackupHealth};
pub use journal::Entry;
pub use offline::write_offline_backup;
pub use replay::{Commits, Replay, ReplayError, ReplayOutcome};
pub use schedule::BackupSchedule;
