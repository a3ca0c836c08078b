//! Finds the commits that follow a backup of store version 3 to 8.
//!
//! If a store was replaced with an earlier copy, its journal has some commit numbers twice, and no checkpoints tell the
//! two histories apart. The commits from before the backup are therefore recognised as the old releases did: version 8
//! put the number of the latest backup in the name of each file, and earlier versions went by the time of a commit.

use std::io;
use std::path::{Path, PathBuf};

use postern_backup_files::{
    Commits, Entry, FormatError, Header, HistoryCommits, ReplayError, first_commit_in_name, is_same_lineage,
    list_journal_paths, number_in_name,
};
use postern_core::port::StoreError;

use super::journal_file::{Reader, is_old_journal};

/// The first store version whose journal has today's format.
const FIRST_VERSION_WITH_CHECKPOINTS: u32 = 9;

/// The commits in the journal files of every format.
pub struct AllCommits<'a> {
    pub dir: &'a Path,
    /// The commits in the files of today's format.
    pub current: HistoryCommits<'a>,
}

struct JournalFile {
    path: PathBuf,
    /// The number of its first commit.
    first: u64,
    /// The number of the latest backup when the file was written, if its name has one.
    backup: Option<u64>,
}

impl Commits for AllCommits<'_> {
    fn for_each(
        &self,
        backup: &Header,
        last: Option<u64>,
        visit: &mut dyn FnMut(Entry) -> Result<(), StoreError>,
    ) -> Result<u64, ReplayError> {
        if backup.store_version >= FIRST_VERSION_WITH_CHECKPOINTS {
            return self.current.for_each(backup, last, visit);
        }
        let Some(start) = backup.position.filter(|start| last != Some(*start)) else { return Ok(0) };
        let file_error = |path: &Path, error: FormatError| ReplayError::File(path.display().to_string(), error);

        let mut position = start;
        let mut time = backup.created_at;
        let mut torn_bytes = 0;
        for file in files_after(self.dir, start, backup.number).map_err(|error| file_error(self.dir, error.into()))? {
            let file_error = |error| file_error(&file.path, error);
            let mut reader = Reader::open(&file.path).map_err(file_error)?;

            while let Some(entry) = reader.next(self.current.verify_hash).map_err(file_error)? {
                match entry.number {
                    number if number <= start || (file.backup.is_none() && entry.at < backup.created_at) => continue,
                    number if number <= position => return Err(ReplayError::Fork(entry.at)),
                    number if number > position + 1 => return Err(ReplayError::Gap(time, entry.at)),
                    number => position = number,
                }

                time = entry.at;
                visit(entry)?;
                if last == Some(position) {
                    return Ok(0);
                }
            }
            torn_bytes = reader.torn_bytes;
        }

        // If the portal was upgraded later, this reports the gap that the upgrade has left in the journal.
        let reached = Header { position: Some(position), created_at: time, ..backup.clone() };
        Ok(torn_bytes.max(self.current.for_each(&reached, last, visit)?))
    }
}

/// Returns the old files that may have commits after the backup with this `position` and `number`, in their order.
fn files_after(dir: &Path, position: u64, number: u64) -> io::Result<Vec<JournalFile>> {
    let parse = |path: PathBuf| {
        let name = path.file_name()?.to_str()?;
        Some(JournalFile { first: first_commit_in_name(name)?, backup: number_in_name(name), path })
    };
    let mut files: Vec<_> = list_journal_paths(dir)?.into_iter().filter_map(parse).collect();
    files.retain(|file| {
        is_same_lineage(file.first, position)
            && file.backup.is_none_or(|backup| backup >= number)
            && is_old_journal(&file.path)
    });

    // Begin with the file that was being written during the backup. Names begin with the time.
    let start = files.iter().map(|file| file.first).rfind(|first| *first <= position).unwrap_or(0);
    files.retain(|file| file.first >= start);
    files.sort_by_key(|file| file.first);
    Ok(files)
}
