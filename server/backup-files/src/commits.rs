//! Walks through the commits that follow a backup, from one journal file to the next.

use std::collections::BTreeMap;

use postern_core::engine::History;
use postern_core::port::StoreError;

use super::catalog::BackupCatalog;
use super::format::Header;
use super::journal::{Entry, JournalReader, journals_after};
use super::replay::{Commits, ReplayError};

/// A function that receives a computed hash and the encrypted hash from a file, and returns whether they match.
pub type VerifyHash<'a> = &'a dyn Fn(&[u8; 32], &[u8]) -> bool;

/// The commits of one `history`, in a directory that may have journal files of several.
pub struct HistoryCommits<'a> {
    pub catalog: &'a BackupCatalog,
    pub history: &'a History,
    pub verify_hash: VerifyHash<'a>,
}

impl Commits for HistoryCommits<'_> {
    fn for_each(
        &self,
        backup: &Header,
        last: Option<u64>,
        visit: &mut dyn FnMut(Entry) -> Result<(), StoreError>,
    ) -> Result<u64, ReplayError> {
        let Some(start) = backup.position.filter(|start| last != Some(*start)) else { return Ok(0) };
        let mut position = start;
        let mut time = backup.created_at;
        let mut torn_bytes = 0;
        // Each instance on Redis copies all commits, so files can overlap. A commit that was already replayed is
        // recognised by its time.
        let mut replayed = BTreeMap::new();

        for file in journals_after(&self.catalog.journals, backup) {
            replayed = replayed.split_off(&file.first);
            let file_error = |error| ReplayError::File(file.path.display().to_string(), error);
            let mut reader = JournalReader::open(&file.path).map_err(file_error)?;
            let is_ancestor = file.fits(self.history);

            while let Some(entry) = reader.next(self.verify_hash).map_err(file_error)? {
                // Stop reading where the file leaves the chosen history, which can happen in the middle of a file.
                if !is_ancestor && !self.history.descends_from(&reader.history) {
                    break;
                }
                match entry.number {
                    number if number <= start || replayed.get(&number) == Some(&entry.at) => continue,
                    // Each instance merges empty entries in its own way.
                    number if number <= position && entry.is_empty() => continue,
                    number if number <= position => return Err(ReplayError::Fork(entry.at)),
                    _ if entry.first() > position + 1 => return Err(ReplayError::Gap(time, entry.at)),
                    number => position = number,
                }

                time = entry.at;
                replayed.insert(position, time);
                visit(entry)?;
                if last == Some(position) {
                    return Ok(0);
                }
            }
            if is_ancestor {
                torn_bytes = reader.torn_bytes;
            }
        }
        Ok(torn_bytes)
    }
}
