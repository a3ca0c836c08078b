//! The folder with backups and their journal. A backup has a temporary name until it is complete.

use std::collections::BTreeSet;
use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, OpenOptionsExt as _, fchown};
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::HEXLOWER;
use postern_core::model::Timestamp;
use postern_core::port::{Clock as _, Entropy as _};

use super::format::read_header;
use crate::config::Retention;
use crate::platform::{SystemClock, SystemEntropy};

/// The time follows this prefix, so that file names sort chronologically.
const PREFIX: &str = "postern-";
const BACKUP_SUFFIX: &str = ".backup";
const JOURNAL_SUFFIX: &str = ".journal";

/// The tolerated clock skew between machines that share the folder.
const MAX_CLOCK_SKEW: Duration = Duration::from_hours(1);

/// An unfinished backup of this age counts as abandoned.
const PARTIAL_FILE_TTL: Duration = Duration::from_hours(24);

/// A backup that is being written. Dropping it before it is finished removes the file.
pub struct BackupFile {
    file: File,
    path: PathBuf,
    partial: PathBuf,
}

impl BackupFile {
    /// Creates the file, with a timestamped name if `target` is a folder. Never replaces an existing file.
    pub fn create(target: &Path, now: Timestamp) -> io::Result<Self> {
        let path = if target.is_dir() { target.join(backup_file_name(now)) } else { target.to_owned() };
        if path.exists() {
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, format!("{} exists", path.display())));
        }
        let mut partial = path.clone().into_os_string();
        partial.push(".part");
        let partial = PathBuf::from(partial);
        let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&partial);
        let file = file.map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", partial.display())))?;
        Ok(Self { file, path, partial })
    }

    pub fn append(&mut self, chunk: &[u8]) -> io::Result<()> {
        self.file.write_all(chunk)
    }

    /// Changes the file's owner to that of `folder`, if the file is in that folder.
    pub fn chown_if_in(&self, folder: &Path) -> io::Result<()> {
        let Ok(owner) = std::fs::metadata(folder) else { return Ok(()) };
        let parent = std::fs::metadata(folder_of(&self.path))?;
        if (parent.dev(), parent.ino()) == (owner.dev(), owner.ino()) {
            // Uses the descriptor, because the folder's owner could replace the path with a symlink.
            fchown(&self.file, Some(owner.uid()), Some(owner.gid()))?;
        }
        Ok(())
    }

    /// Syncs and renames the file. Returns its final path.
    pub fn finish(self) -> io::Result<PathBuf> {
        self.file.sync_all()?;
        std::fs::rename(&self.partial, &self.path)?;
        File::open(folder_of(&self.path))?.sync_all()?;
        Ok(self.path.clone())
    }
}

impl Drop for BackupFile {
    fn drop(&mut self) {
        // A finished file has already been renamed.
        let _ = std::fs::remove_file(&self.partial);
    }
}

/// The name has a random suffix, because several instances can share a folder.
fn backup_file_name(now: Timestamp) -> String {
    let mut random = [0; 4];
    SystemEntropy.fill(&mut random);
    format!("{}-{}{BACKUP_SUFFIX}", timestamp_prefix(now), HEXLOWER.encode(&random))
}

fn timestamp_prefix(now: Timestamp) -> String {
    let seconds = Timestamp::from_secs(now.as_millis() / 1_000);
    format!("{PREFIX}{}", seconds.rfc3339().replace(':', ""))
}

/// Creates the folder, accessible to its owner only.
pub(super) fn create_folder(folder: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(folder)
}

/// Creates a file of the journal. `number` is that of its first entry.
pub(super) fn new_journal(folder: &Path, now: Timestamp, number: u64) -> io::Result<(PathBuf, File)> {
    let path = folder.join(format!("{}-{number:016x}{JOURNAL_SUFFIX}", timestamp_prefix(now)));
    let file = OpenOptions::new().append(true).create_new(true).mode(0o600).open(&path)?;
    Ok((path, file))
}

/// Returns the parent folder, or `.` for a bare file name.
pub fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Returns the age of a file; `None` if it is missing or from the future.
fn age(path: &Path) -> Option<Duration> {
    std::fs::metadata(path).ok()?.modified().ok()?.elapsed().ok()
}

/// Applies the retention policy, always keeping the backup just `created`. Backups dated in the future count as the
/// oldest. Also removes abandoned partial files, and journal files that the newest backups do not need.
pub fn prune(folder: &Path, retention: Retention, created: &Path) -> io::Result<()> {
    let mut newest_first = vec![created.to_owned()];
    let (mut others, future_dated): (Vec<_>, Vec<_>) =
        backups_in(folder)?.into_iter().partition(|path| age(path).is_some());
    others.retain(|path| path != created);
    newest_first.extend(others.into_iter().rev());
    newest_first.extend(future_dated.into_iter().filter(|path| path != created));
    let created = newest_first.iter().map(|path| age(path).map(|age| SystemClock.now() - age));
    let retained = retained(&created.collect::<Vec<_>>(), retention);
    let surplus = (0..).zip(&newest_first).filter(|(number, _)| !retained.contains(number));
    surplus.map(|(_, path)| path).try_for_each(std::fs::remove_file)?;
    let oldest = newest_first.iter().take(retention.newest).next_back();
    if let Some(Ok(oldest)) = oldest.map(|path| read_header(path)) {
        remove_journals_before(folder, oldest.created_at)?;
    }
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        let is_partial = path.to_str().is_some_and(|path| path.ends_with(".backup.part"));
        if is_partial && age(&path).is_some_and(|age| age > PARTIAL_FILE_TTL) {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Returns which backups are kept: the newest ones, and the last one of each of the newest weeks and months that have
/// one. `created` is when each was made, newest first; `None`: unknown.
fn retained(created: &[Option<Timestamp>], retention: Retention) -> BTreeSet<usize> {
    let mut retained: BTreeSet<_> = (0..retention.newest.min(created.len())).collect();
    let (mut weeks, mut months) = (Vec::new(), Vec::new());
    for (number, created) in created.iter().enumerate().filter_map(|(number, created)| Some((number, (*created)?))) {
        // Weeks begin on Monday, and 1 January 1970 was a Thursday.
        let (week, month) = ((created.unix_secs() / 86_400 + 3) / 7, created.rfc3339()[..7].to_owned());
        if weeks.len() < retention.weeks && !weeks.contains(&week) {
            weeks.push(week);
            retained.insert(number);
        }
        if months.len() < retention.months && !months.contains(&month) {
            months.push(month);
            retained.insert(number);
        }
    }
    retained
}

/// Removes the files of the journal that were not written since this time.
fn remove_journals_before(folder: &Path, time: Timestamp) -> io::Result<()> {
    let max_age = time.until(SystemClock.now());
    for (_, path) in journals_in(folder)? {
        // The folder may be on a file server with a different clock.
        if age(&path).is_some_and(|age| age > max_age + MAX_CLOCK_SKEW) {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Returns the newest backup in a folder, and its age. Ignores files dated in the future.
pub fn newest_in(folder: &Path) -> Option<(PathBuf, Duration)> {
    let backups = backups_in(folder).ok()?.into_iter();
    backups.filter_map(|path| age(&path).map(|age| (path, age))).min_by_key(|(_, age)| *age)
}

/// Returns the backups in a folder, oldest first.
pub fn backups_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    files_in(folder, BACKUP_SUFFIX)
}

/// Returns the first commit number and the path of each journal file, sorted by number.
pub(super) fn journals_in(folder: &Path) -> io::Result<Vec<(u64, PathBuf)>> {
    let number = |path: &Path| u64::from_str_radix(path.file_stem()?.to_str()?.rsplit_once('-')?.1, 16).ok();
    let files = files_in(folder, JOURNAL_SUFFIX)?.into_iter();
    let mut journals: Vec<_> = files.filter_map(|path| Some((number(&path)?, path))).collect();
    journals.sort_unstable();
    Ok(journals)
}

fn files_in(folder: &Path, suffix: &str) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let name = entry?.file_name();
        if name.to_str().is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(suffix)) {
            paths.push(folder.join(name));
        }
    }
    paths.sort_unstable();
    Ok(paths)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backup_file_is_renamed_on_finish_and_removed_on_drop() {
        let folder = tempfile::tempdir().expect("a folder");
        let files = || std::fs::read_dir(folder.path()).expect("a folder").count();
        let mut file = BackupFile::create(folder.path(), Timestamp::from_secs(0)).expect("a file");
        file.append(b"half").expect("append succeeds");
        assert_eq!((files(), backups_in(folder.path()).expect("a folder").len()), (1, 0));
        drop(file);
        assert_eq!(files(), 0);
        let file = BackupFile::create(folder.path(), Timestamp::from_secs(0)).expect("a file");
        let path = file.finish().expect("a file");
        assert!(path.to_str().is_some_and(|path| path.contains("/postern-1970-01-01T000000Z-")), "{}", path.display());
        assert!(BackupFile::create(&path, Timestamp::from_secs(0)).is_err(), "no backup is replaced");
        assert_eq!(files(), 1);
    }

    #[test]
    fn newest_backups_are_kept_and_other_files_are_left_alone() {
        let folder = tempfile::tempdir().expect("a folder");
        let write = |name: &str| {
            let path = folder.path().join(name);
            std::fs::write(&path, "").expect("a file");
            path
        };
        for name in ["postern-1-a.backup", "postern-3-a.backup", "postern-2-a.backup", "postern-0.txt", "mine.backup"] {
            write(name);
        }
        let future_dated = File::open(write("postern-9-a.backup")).expect("a file");
        let now = future_dated.metadata().and_then(|item| item.modified()).expect("a time");
        future_dated.set_modified(now + PARTIAL_FILE_TTL).expect("a time");
        let created = write("postern-4-a.backup");
        File::open(write("postern-0.backup.part"))
            .expect("a file")
            .set_modified(now - PARTIAL_FILE_TTL * 2)
            .expect("a time");
        prune(folder.path(), Retention { newest: 2, weeks: 0, months: 0 }, &created).expect("a folder");
        let remaining =
            std::fs::read_dir(folder.path()).expect("a folder").map(|item| item.expect("a file").file_name());
        let mut remaining: Vec<_> = remaining.collect();
        remaining.sort();
        assert_eq!(remaining, ["mine.backup", "postern-0.txt", "postern-3-a.backup", "postern-4-a.backup"]);
    }

    #[test]
    fn journal_files_older_than_cutoff_are_removed() {
        let folder = tempfile::tempdir().expect("a folder");
        let now = SystemClock.now();
        for (hours, number) in [(0, 3), (5, 2), (9, 1)] {
            let (_, file) = new_journal(folder.path(), now, number).expect("a file");
            let modified = file.metadata().and_then(|item| item.modified()).expect("a time");
            file.set_modified(modified - Duration::from_hours(hours)).expect("a time");
        }
        remove_journals_before(folder.path(), now - Duration::from_hours(6)).expect("a folder");
        let remaining = journals_in(folder.path()).expect("a folder");
        assert_eq!(remaining.iter().map(|(number, _)| *number).collect::<Vec<_>>(), [2, 3]);
    }

    #[test]
    fn last_backup_of_each_week_and_month_is_kept_longer() {
        // One a day, back from Wednesday, 23 December 2026.
        let newest: Timestamp = "2026-12-23T03:00:00Z".parse().expect("a time");
        let created: Vec<_> = (0..100).map(|days| Some(newest - Duration::from_hours(24 * days))).collect();
        let retained = retained(&created, Retention { newest: 3, weeks: 4, months: 3 });
        // Three Sundays, and the last days of November and October.
        assert_eq!(retained.into_iter().collect::<Vec<_>>(), [0, 1, 2, 3, 10, 17, 23, 53]);
    }
}
