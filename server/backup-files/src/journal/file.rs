//! Lists journal files, and selects those that follow a backup.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};

use postern_backup::BackupSealer;
use postern_core::engine::{History, Point};
use postern_platform::files::{create_private_file, remove_if_exists};

use super::entry::{MAGIC, MARK_LEN, parse_sync_mark, sync_mark};
use super::reader::JournalReader;
use crate::files::{first_commit_in_name, is_same_lineage, list_journal_paths};
use crate::format::{Header, has_earlier_format};

/// What is known of a journal file before it is verified.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct JournalFile {
    pub path: PathBuf,
    /// The number of its first commit.
    pub first: u64,
    /// The state after its last commit. `None` if the file is unreadable.
    pub end: Option<Point>,
}

impl JournalFile {
    fn open(path: PathBuf, sealer: &BackupSealer) -> Option<Self> {
        let first = first_commit_in_name(path.file_name()?.to_str()?)?;
        let mark = last_sync_mark(&path);
        // A file that ends in a sync mark has the current format, even if its first line is damaged and names another.
        if mark.is_none() && has_earlier_format(&path, MAGIC) {
            return None;
        }

        // Without a final sync mark, find the end by reading the file. Verify each hash, because an entry that was only
        // partly written may still decode.
        let verify_hash = |hash: &[u8; 32], sealed: &[u8]| sealer.is_authentic(hash, sealed);
        let end = mark.or_else(|| JournalReader::read_history(&path, None, verify_hash)?.0.end());
        Some(Self { path, first, end })
    }

    /// Returns whether the file ends in a state that `history` contains. Also returns `true` if the file's end is
    /// unknown.
    pub fn fits(&self, history: &History) -> bool {
        self.end.is_none_or(|end| history.contains(end))
    }
}

fn last_sync_mark(path: &Path) -> Option<Point> {
    let file = File::open(path).ok()?;
    let mut mark = [0; MARK_LEN as usize];
    file.read_exact_at(&mut mark, file.metadata().ok()?.len().checked_sub(MARK_LEN.into())?).ok()?;
    parse_sync_mark(&mark)
}

/// Moves a file that contains changes from another history to `target`. A journal file may begin with commits that are
/// part of `history`, and the store still needs those. Such a file is copied to `target` instead, and the original is
/// truncated after those commits.
pub(crate) fn move_aside(path: &Path, target: &Path, history: &History) -> io::Result<()> {
    // If `target` is longer than this file, an earlier call has already copied the file and truncated it. That complete
    // copy must not be overwritten.
    let has_copy = target.metadata().map_or(0, |copy| copy.len()) > path.metadata()?.len();
    let Some((length, mark)) = shared_part(path, history) else {
        return if has_copy { std::fs::remove_file(path) } else { std::fs::rename(path, target) };
    };

    let mut file = File::options().read(true).write(true).open(path)?;
    if !has_copy {
        remove_if_exists(target)?;
        let mut copy = create_private_file(target)?;
        io::copy(&mut file, &mut copy)?;
        copy.sync_all()?;
    }

    file.set_len(length)?;
    file.write_all_at(&mark, length)
}

/// Finds the commits at the start of a journal file that are part of `history`. Returns the byte offset at which they
/// end and a sync mark for the last of them, or `None` if there are no such commits.
fn shared_part(path: &Path, history: &History) -> Option<(u64, Vec<u8>)> {
    let mut reader = JournalReader::open(path).ok()?;
    let mut shared = None;
    while let Ok(Some(entry)) = reader.next(|_, _| true)
        && let Some(end) = reader.history.end().filter(|end| history.contains(*end))
    {
        shared = Some((reader.offset(), sync_mark(end.checkpoint, entry.number)));
    }
    shared
}

/// Returns the journal files except those of an earlier format, sorted by their first commits.
pub(crate) fn list_journals(dir: &Path, sealer: &BackupSealer) -> io::Result<Vec<JournalFile>> {
    let mut journals: Vec<_> =
        list_journal_paths(dir)?.into_iter().filter_map(|path| JournalFile::open(path, sealer)).collect();
    journals.sort_by_key(|file| file.first);
    Ok(journals)
}

/// Returns the commit number at which the journal's last gap before `backup` ends. If there is no gap, returns the
/// number at which the journal starts. If the results for two backups differ, there is a gap between them, so the
/// journal cannot be replayed from one to the other.
pub(crate) fn last_gap(journals: &[JournalFile], backup: &Header) -> Option<u64> {
    let next = backup.position?.saturating_add(1);
    let file = journals.iter().rfind(|file| file.first <= next && is_same_lineage(file.first, next))?;
    Some(JournalReader::open(&file.path).ok()?.since)
}

/// Returns the journal files that may contain commits made after `backup`, whichever history they belong to.
pub(crate) fn journals_after<'a>(journals: &'a [JournalFile], backup: &Header) -> Vec<&'a JournalFile> {
    let Some(position) = backup.position else { return Vec::new() };

    let mut files: Vec<_> = journals.iter().filter(|file| is_same_lineage(file.first, position)).collect();

    // Include the last file that began before the backup, because later commits may still be appended to it.
    let start = files.iter().map(|file| file.first).rfind(|first| *first <= position).unwrap_or(0);
    files.retain(|file| file.first >= start || file.end.is_some_and(|end| end.position > backup.position));
    files
}
