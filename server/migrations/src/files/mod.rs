//! Reads the backups and journals of every store version, for `postern restore`. It decodes only the files: the values
//! in them still have to be [migrated](crate::migrate).
//!
//! | Store version | Backup | Journal |
//! |---|---|---|
//! | 3 | format 1 | format 1 |
//! | 5 to 8 | today's format, but with no checkpoint in the header, and before version 8 with no number | format 2 |
//! | 9 and later | today's format | today's format |
//!
//! All versions seal their hashes in the same way. Before version 9 the files do not say which history they belong to,
//! so the backups of a portal are ordered by their numbers and dates alone.

mod backup;
mod journal;
mod journal_file;

pub use backup::{open_backup, read_backup, read_catalog, rewrite_for_old_release};
pub use journal::AllCommits;
pub use journal_file::is_old_journal;

use std::fs::File;
use std::io::Read as _;
use std::path::Path;

fn begins_with(path: &Path, magic: &[u8]) -> bool {
    let mut line = vec![0; magic.len()];
    File::open(path).and_then(|mut file| file.read_exact(&mut line)).is_ok() && line == magic
}

#[cfg(test)]
mod tests;
