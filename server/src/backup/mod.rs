//! Backups: everything in the store, as one file that is the same for the embedded store and for Redis. Restoring it
//! into the other kind of store moves a portal.
//!
//! A journal records what changes in the embedded store between backups, for point-in-time recovery.

mod bucket;
mod export;
mod files;
mod format;
mod journal;
mod replay;
mod schedule;

pub(crate) use export::{Export, write_file};
pub(crate) use files::{BackupFile, backups_in, folder_of, newest_in};
pub(crate) use format::{Decoder, Header, read_header};
pub(crate) use replay::Replay;
pub(crate) use schedule::BackupSchedule;
