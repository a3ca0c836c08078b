//! Single-file backups. The embedded store and Redis share the format, so a backup can migrate data between them.
//!
//! A journal records what changes in the embedded store between backups, for point-in-time recovery.

mod bucket;
mod export;
mod files;
mod format;
mod journal;
mod replay;
mod schedule;

pub(crate) use export::{BackupSource, Contents, Export, VaultReader, write_file};
pub(crate) use files::{BackupFile, list_backups, newest_backup, parent_dir};
pub(crate) use format::{Decoder, Encoder, Header, read_header};
pub(crate) use replay::Replay;
pub(crate) use schedule::BackupSchedule;
