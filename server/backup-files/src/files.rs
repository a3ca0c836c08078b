//! Manages the backup directory. Backups are written under a temporary name and renamed when complete.

use std::collections::BTreeSet;
use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, OpenOptionsExt as _, fchown};
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::HEXLOWER;
use postern_config::Retention;
use postern_core::model::Timestamp;
use postern_core::port::{Clock as _, Entropy as _};
use postern_platform::{SystemClock, SystemEntropy};

use super::format::read_header;

/// File name prefix. A timestamp follows it, so that names sort chronologically.
const PREFIX: &str = "postern-";
const BACKUP_SUFFIX: &str = ".backup";
const JOURNAL_SUFFIX: &str = ".journal";

/// The tolerated clock skew between machines that share the directory.
const MAX_CLOCK_SKEW: Duration = Duration::from_hours(1);

/// Age after which an unfinished backup file is deleted.
const PARTIAL_FILE_TTL: Duration = Duration::from_hours(24);

/// A backup that is being written. Dropping it before it is finished removes the file.
pub struct BackupFile {
    file: File,
    path: PathBuf,
    partial_path: PathBuf,
}

impl BackupFile {
    /// Creates the file, with a timestamped name if `target` is a directory. Never replaces an existing file.
    ///
    /// # Errors
    ///
    /// Fails if the file exists or cannot be created.
    pub fn create(target: &Path, now: Timestamp) -> io::Result<Self> {
        let path = if target.is_dir() { target.join(backup_file_name(now)) } else { target.to_owned() };
        if path.exists() {
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, format!("{} exists", path.display())));
        }
        let mut partial_path = path.clone().into_os_string();
        partial_path.push(".part");
        let partial_path = PathBuf::from(partial_path);
        let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&partial_path);
        let file =
            file.map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", partial_path.display())))?;
        Ok(Self { file, path, partial_path })
    }

    /// # Errors
    ///
    /// Fails if the file cannot be written.
    pub fn append(&mut self, chunk: &[u8]) -> io::Result<()> {
        self.file.write_all(chunk)
    }

    /// If the file is in `dir`, gives it the same owner as `dir`.
    ///
    /// # Errors
    ///
    /// Fails if a directory cannot be inspected, or the owner cannot be changed.
    pub fn chown_if_in(&self, dir: &Path) -> io::Result<()> {
        let Ok(owner) = std::fs::metadata(dir) else { return Ok(()) };
        let parent = std::fs::metadata(parent_dir(&self.path))?;
        if (parent.dev(), parent.ino()) == (owner.dev(), owner.ino()) {
            // Uses the descriptor, because the directory's owner could replace the path with a symlink.
            fchown(&self.file, Some(owner.uid()), Some(owner.gid()))?;
        }
        Ok(())
    }

    /// Syncs and renames the file. Returns its final path.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be synced or given its name.
    pub fn finish(self) -> io::Result<PathBuf> {
        self.file.sync_all()?;
        std::fs::rename(&self.partial_path, &self.path)?;
        File::open(parent_dir(&self.path))?.sync_all()?;
        Ok(self.path.clone())
    }
}

impl Drop for BackupFile {
    fn drop(&mut self) {
        // A finished file has already been renamed.
        let _ = std::fs::remove_file(&self.partial_path);
    }
}

/// Returns a timestamped name with a random suffix, because instances can share a directory.
fn backup_file_name(now: Timestamp) -> String {
    let mut random = [0; 4];
    SystemEntropy.fill(&mut random);
    format!("{}-{}{BACKUP_SUFFIX}", timestamp_prefix(now), HEXLOWER.encode(&random))
}

/// Includes milliseconds, so that backups made within one second sort in the order in which they were begun.
fn timestamp_prefix(now: Timestamp) -> String {
    let seconds = now.rfc3339().replace([':', 'Z'], "");
    format!("{PREFIX}{seconds}.{:03}Z", now.as_millis().rem_euclid(1_000))
}

/// Creates the directory, accessible to its owner only.
pub(super) fn create_private_dir(dir: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(dir)
}

/// Creates a journal file that starts at commit `number`.
pub(super) fn new_journal(dir: &Path, now: Timestamp, number: u64) -> io::Result<(PathBuf, File)> {
    let path = dir.join(format!("{}-{number:016x}{JOURNAL_SUFFIX}", timestamp_prefix(now)));
    let file = OpenOptions::new().append(true).create_new(true).mode(0o600).open(&path)?;
    Ok((path, file))
}

/// Returns the parent directory, or `.` for a bare file name.
pub fn parent_dir(path: &Path) -> &Path {
    path.parent().filter(|dir| !dir.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Returns the age of a file; `None` if it is missing or from the future.
fn age(path: &Path) -> Option<Duration> {
    std::fs::metadata(path).ok()?.modified().ok()?.elapsed().ok()
}

/// Applies the retention policy, always keeping the backup just `created`. Backups dated in the future count as the
/// oldest. Also removes abandoned partial files, and journal files that the newest backups do not need.
pub fn prune(dir: &Path, retention: Retention, created: &Path) -> io::Result<()> {
    let mut newest_first = vec![created.to_owned()];
    let (mut others, future_dated): (Vec<_>, Vec<_>) =
        list_backups(dir)?.into_iter().partition(|path| age(path).is_some());
    others.retain(|path| path != created);
    newest_first.extend(others.into_iter().rev());
    newest_first.extend(future_dated.into_iter().filter(|path| path != created));

    let created = newest_first.iter().map(|path| age(path).map(|age| SystemClock.now() - age));
    let retained = retained(&created.collect::<Vec<_>>(), retention);
    let prunable = (0..).zip(&newest_first).filter(|(number, _)| !retained.contains(number));
    prunable.map(|(_, path)| path).try_for_each(std::fs::remove_file)?;

    let oldest = newest_first.iter().take(retention.newest).next_back();
    if let Some(Ok(oldest)) = oldest.map(|path| read_header(path)) {
        remove_journals_before(dir, oldest.created_at)?;
    }

    for entry in std::fs::read_dir(dir)? {
        let path = entry?.path();
        let is_partial = path.to_str().is_some_and(|path| path.ends_with(".backup.part"));
        if is_partial && age(&path).is_some_and(|age| age > PARTIAL_FILE_TTL) {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Returns the indices of the backups to retain: the newest, plus weekly and monthly backups. `created` lists the
/// creation times, newest first, with `None` if unknown.
fn retained(created: &[Option<Timestamp>], retention: Retention) -> BTreeSet<usize> {
    let mut retained: BTreeSet<_> = (0..retention.newest.min(created.len())).collect();
    let mut weeks = Vec::new();
    let mut months = Vec::new();
    for (number, created) in created.iter().enumerate().filter_map(|(number, created)| Some((number, (*created)?))) {
        // Weeks begin on Monday, and 1 January 1970 was a Thursday.
        let week = (created.unix_secs() / 86_400 + 3) / 7;
        let month = created.rfc3339()[..7].to_owned();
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

/// Removes journal files last modified before `time`.
fn remove_journals_before(dir: &Path, time: Timestamp) -> io::Result<()> {
    let max_age = time.until(SystemClock.now());
    for (_, path) in list_journals(dir)? {
        // The directory may be on a file server with a different clock.
        if age(&path).is_some_and(|age| age > max_age + MAX_CLOCK_SKEW) {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Returns the newest backup in a directory, and its age. Ignores files dated in the future.
pub fn newest_backup(dir: &Path) -> Option<(PathBuf, Duration)> {
    let backups = list_backups(dir).ok()?.into_iter();
    let dated = backups.filter_map(|path| Some((std::fs::metadata(&path).ok()?.modified().ok()?, age(&path)?, path)));
    // Modification times can be coarse. Among equal ones, this picks the last name.
    dated.max_by_key(|(modified, ..)| *modified).map(|(_, age, path)| (path, age))
}

/// Returns the backups in a directory, oldest first.
///
/// # Errors
///
/// Fails if the directory cannot be read.
pub fn list_backups(dir: &Path) -> io::Result<Vec<PathBuf>> {
    list_files(dir, BACKUP_SUFFIX)
}

/// Returns the first commit number and the path of each journal file, sorted by number.
pub(super) fn list_journals(dir: &Path) -> io::Result<Vec<(u64, PathBuf)>> {
    let number = |path: &Path| u64::from_str_radix(path.file_stem()?.to_str()?.rsplit_once('-')?.1, 16).ok();
    let files = list_files(dir, JOURNAL_SUFFIX)?.into_iter();
    let mut journals: Vec<_> = files.filter_map(|path| Some((number(&path)?, path))).collect();
    journals.sort_unstable();
    Ok(journals)
}

fn list_files(dir: &Path, suffix: &str) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in std::fs::read_dir(dir)? {
        let name = entry?.file_name();
        if name.to_str().is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(suffix)) {
            paths.push(dir.join(name));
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
        let dir = tempfile::tempdir().expect("a directory");
        let files = || std::fs::read_dir(dir.path()).expect("a directory").count();
        let mut file = BackupFile::create(dir.path(), Timestamp::from_secs(0)).expect("a file");
        file.append(b"half").expect("append succeeds");
        assert_eq!((files(), list_backups(dir.path()).expect("a directory").len()), (1, 0));
        drop(file);
        assert_eq!(files(), 0);
        let file = BackupFile::create(dir.path(), Timestamp::from_secs(0)).expect("a file");
        let path = file.finish().expect("a file");
        assert!(
            path.to_str().is_some_and(|path| path.contains("/postern-1970-01-01T000000.000Z-")),
            "{}",
            path.display()
        );
        assert!(BackupFile::create(&path, Timestamp::from_secs(0)).is_err(), "no backup is replaced");
        assert_eq!(files(), 1);
    }

    #[test]
    fn backups_of_one_second_are_ordered_by_creation() {
        let dir = tempfile::tempdir().expect("a directory");
        let create = |millis| {
            let file = BackupFile::create(dir.path(), Timestamp::from_millis(millis)).expect("a file");
            file.file.set_modified(std::time::UNIX_EPOCH).expect("a time");
            file.finish().expect("a file")
        };
        let created = [0, 1, 2, 9, 10, 11, 99, 100, 500, 998, 999].map(create);
        assert_eq!(list_backups(dir.path()).expect("a directory"), created);
        assert_eq!(newest_backup(dir.path()).map(|(path, _)| path).as_ref(), created.last());
    }

    #[test]
    fn prune_keeps_newest_backups_and_unrelated_files() {
        let dir = tempfile::tempdir().expect("a directory");
        let write = |name: &str| {
            let path = dir.path().join(name);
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
        prune(dir.path(), Retention { newest: 2, weeks: 0, months: 0 }, &created).expect("a directory");
        let remaining =
            std::fs::read_dir(dir.path()).expect("a directory").map(|item| item.expect("a file").file_name());
        let mut remaining: Vec<_> = remaining.collect();
        remaining.sort();
        assert_eq!(remaining, ["mine.backup", "postern-0.txt", "postern-3-a.backup", "postern-4-a.backup"]);
    }

    #[test]
    fn journal_files_older_than_cutoff_are_removed() {
        let dir = tempfile::tempdir().expect("a directory");
        let now = SystemClock.now();
        for (hours, number) in [(0, 3), (5, 2), (9, 1)] {
            let (_, file) = new_journal(dir.path(), now, number).expect("a file");
            let modified = file.metadata().and_then(|item| item.modified()).expect("a time");
            file.set_modified(modified - Duration::from_hours(hours)).expect("a time");
        }
        remove_journals_before(dir.path(), now - Duration::from_hours(6)).expect("a directory");
        let remaining = list_journals(dir.path()).expect("a directory");
        assert_eq!(remaining.iter().map(|(number, _)| *number).collect::<Vec<_>>(), [2, 3]);
    }

    #[test]
    fn retention_keeps_weekly_and_monthly_backups() {
        // Daily backups, ending on Wednesday, 23 December 2026.
        let newest: Timestamp = "2026-12-23T03:00:00Z".parse().expect("a time");
        let created: Vec<_> = (0..100).map(|days| Some(newest - Duration::from_hours(24 * days))).collect();
        let retained = retained(&created, Retention { newest: 3, weeks: 4, months: 3 });
        // Three Sundays, and the last days of November and October.
        assert_eq!(retained.into_iter().collect::<Vec<_>>(), [0, 1, 2, 3, 10, 17, 23, 53]);
    }
}
