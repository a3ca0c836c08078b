//! Names and writes the files in the backup directory. A backup is written to a `.part` file, and gets its final name
//! only after it has been read back successfully.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, BufReader, Seek as _, Write as _};
use std::os::unix::fs::{FileTypeExt as _, MetadataExt as _, OpenOptionsExt as _, fchown, lchown};
use std::path::{Path, PathBuf};
use std::time::Duration;

use postern_core::engine::{History, MAX_COMMIT_DISTANCE};
use postern_core::model::Timestamp;
use postern_core::port::Entropy as _;
use postern_platform::SystemEntropy;
use postern_platform::files::{create_private_dir, create_private_file};
use sha2::{Digest as _, Sha256};
use tempfile::TempPath;

use super::format::{Decoder, FormatError, Header};

/// The prefix of every file name. A timestamp follows it, but only for people to read: Postern does not use it to
/// decide which backup is newest.
pub(super) const PREFIX: &str = "postern-";
const BACKUP_SUFFIX: &str = ".backup";
pub(super) const PARTIAL_SUFFIX: &str = ".backup.part";
const JOURNAL_SUFFIX: &str = ".journal";

/// Age after which an unfinished backup file is deleted.
const PARTIAL_FILE_TTL: Duration = Duration::from_hours(24);

/// A backup that is being written. Dropping it before it is finished removes the file.
pub struct BackupFile {
    file: File,
    path: PathBuf,
    partial_path: TempPath,
    /// Whether `finish` adds the backup's number to the file name. It does so only if Postern chose the name, and not
    /// the operator.
    is_numbered: bool,
    is_scheduled: bool,
    written: Sha256,
}

impl BackupFile {
    /// Creates the file, with a timestamped name if `target` is a directory. Never replaces an existing file.
    ///
    /// # Errors
    ///
    /// Fails if the file exists or cannot be created.
    pub fn create(target: &Path, now: Timestamp) -> io::Result<Self> {
        let is_numbered = target.is_dir();
        let path = if is_numbered { target.join(unique_name(now) + BACKUP_SUFFIX) } else { target.to_owned() };
        if path.exists() {
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, format!("{} exists", path.display())));
        }
        let mut partial_path = path.clone().into_os_string();
        partial_path.push(".part");
        let partial_path = PathBuf::from(partial_path);
        if partial_path.exists() {
            let problem = format!(
                "{} is an unfinished backup: delete it, unless that backup is still running",
                partial_path.display()
            );
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, problem));
        }

        let file = create_private_file(&partial_path);
        let file =
            file.map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", partial_path.display())))?;
        let partial_path = TempPath::try_from_path(partial_path)?;
        Ok(Self { file, path, partial_path, is_numbered, is_scheduled: false, written: Sha256::new() })
    }

    /// Creates the file for a scheduled backup in `dir`. Its final name has no `-keep` label, so retention may delete
    /// it.
    pub(super) fn create_scheduled(dir: &Path, now: Timestamp) -> io::Result<Self> {
        let mut file = Self::create(dir, now)?;
        chown_for_service(&file.file, dir)?;
        file.is_scheduled = true;
        Ok(file)
    }

    /// Appends the next bytes of the backup to the file.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be written.
    pub fn append(&mut self, chunk: &[u8]) -> io::Result<()> {
        self.written.update(chunk);
        self.file.write_all(chunk)
    }

    /// When run as root and if the file is in `dir`, gives it the same owner as `dir`.
    ///
    /// # Errors
    ///
    /// Fails if a directory cannot be inspected, or the owner cannot be changed.
    pub fn chown_if_in(&self, dir: &Path) -> io::Result<()> {
        let Ok(owner) = std::fs::metadata(dir) else { return Ok(()) };
        let parent = std::fs::metadata(parent_dir(&self.path))?;
        if (parent.dev(), parent.ino()) == (owner.dev(), owner.ino()) {
            chown_for_service(&self.file, dir)?;
        }
        Ok(())
    }

    /// Syncs the file, checks it by reading it back, and renames it. Returns its final path.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be synced or renamed, or is not the complete backup that was written.
    pub fn finish(mut self) -> io::Result<PathBuf> {
        self.file.sync_all()?;
        let header = self.read_back();
        let header = header.map_err(|error| io::Error::other(format!("the backup cannot be read back: {error}")))?;

        if self.is_numbered {
            let now = header.created_at;
            let stem = header.checkpoint.map_or_else(|| unique_name(now), |checkpoint| tagged_name(now, checkpoint));
            let label = if self.is_scheduled { "" } else { "-keep" };
            self.path = self.path.with_file_name(format!("{stem}{label}-n{}{BACKUP_SUFFIX}", header.number));
        }
        self.partial_path.persist(&self.path)?;
        File::open(parent_dir(&self.path))?.sync_all()?;
        Ok(self.path)
    }

    fn read_back(&mut self) -> Result<Header, FormatError> {
        postern_platform::files::evict_from_page_cache(&self.file);
        self.file.rewind()?;

        let (mut decoder, header) = Decoder::begin(BufReader::new(&self.file))?;
        while decoder.next_values()?.is_some() {}
        if decoder.file_hash()? == <[u8; 32]>::from(self.written.clone().finalize()) {
            Ok(header)
        } else {
            Err(FormatError::Corrupt)
        }
    }
}

/// Returns a file name that consists of a timestamp and a random suffix. The suffix prevents collisions when several
/// instances or copies of a portal write to the same directory.
fn unique_name(now: Timestamp) -> String {
    let mut random = [0; 16];
    SystemEntropy.fill(&mut random);
    tagged_name(now, u128::from_be_bytes(random))
}

/// Returns a timestamped name that ends in a *tag*: the first 32 bits of `id`.
fn tagged_name(now: Timestamp, id: u128) -> String {
    let seconds = now.to_string().replace([':', 'Z'], "");
    format!("{PREFIX}{seconds}.{:03}Z-{:08x}", now.as_millis().rem_euclid(1_000), id >> 96)
}

/// Returns whether the tag in a backup's file name (see `tagged_name`) matches a checkpoint in `history`.
pub(super) fn is_named_after(name: &str, history: &History) -> bool {
    let tag = name.split_once("Z-").and_then(|(_, rest)| u128::from_str_radix(rest.get(..8)?, 16).ok());
    history.checkpoints.iter().any(|checkpoint| tag == Some(checkpoint.id >> 96))
}

/// Returns the number of the first commit, if this is the name of a journal file.
pub fn first_commit_in_name(name: &str) -> Option<u64> {
    u64::from_str_radix(name.strip_suffix(JOURNAL_SUFFIX)?.rsplit_once('-')?.1, 16).ok()
}

/// Returns the backup number in a file name, such as 12 for a name that ends in `-n12.backup`.
pub fn number_in_name(name: &str) -> Option<u64> {
    name.strip_prefix(PREFIX)?.split(['-', '.']).find_map(|part| part.strip_prefix('n')?.parse().ok())
}

/// Returns whether a backup still has the name that the schedule gave it.
pub(super) fn is_scheduled(path: &Path) -> bool {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let Some((time, rest)) = stem.trim_start_matches(PREFIX).split_once("Z-") else { return false };
    let Some((tag, number)) = rest.split_once("-n") else { return false };

    let is_time = time.len() == "2027-01-15T080000.000".len();
    is_time && tag.len() == 8 && u32::from_str_radix(tag, 16).is_ok() && number.parse::<u64>().is_ok()
}

/// Creates a journal file that starts at commit `first`. It is locked while it is open.
pub(super) fn new_journal(dir: &Path, now: Timestamp, first: u64) -> io::Result<(PathBuf, File)> {
    let path = dir.join(format!("{}-{first:016x}{JOURNAL_SUFFIX}", unique_name(now)));
    let file = OpenOptions::new().append(true).create_new(true).mode(0o600).open(&path)?;
    chown_for_service(&file, dir)?;
    // Ignore a failure to lock. Some file systems do not support locks, and the journal must be written anyway.
    let _ = file.try_lock();
    Ok((path, file))
}

/// Returns whether a process still writes to this journal file.
pub(super) fn is_locked(path: &Path) -> bool {
    File::open(path).is_ok_and(|file| matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock)))
}

/// When run as root, gives a file the owner of its directory `dir`, so that the service's user can read it.
pub(super) fn chown_for_service(file: &File, dir: &Path) -> io::Result<()> {
    if !is_root() {
        return Ok(());
    }
    let owner = dir.metadata()?;
    // Change the owner through the open file and not through its path, because the directory's owner could replace the
    // path with a symlink.
    fchown(file, Some(owner.uid()), Some(owner.gid()))
}

/// Creates a private directory and any missing parents. When run as root, this gives each new directory the same owner
/// as its parent, so that the service's user can still write backups there.
pub(super) fn create_dir_for_service(dir: &Path) -> io::Result<()> {
    if dir.is_dir() {
        return Ok(());
    }

    let parent = parent_dir(dir);
    create_dir_for_service(parent)?;
    create_private_dir(dir)?;
    File::open(parent)?.sync_all()?;

    if is_root() {
        let owner = parent.metadata()?;
        lchown(dir, Some(owner.uid()), Some(owner.gid()))?;
    }
    Ok(())
}

fn is_root() -> bool {
    nix::unistd::Uid::effective().is_root()
}

/// Returns the parent directory, or `.` for a bare file name.
pub fn parent_dir(path: &Path) -> &Path {
    path.parent().filter(|dir| !dir.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Returns the time since a file was last modified, or `None` if the file is missing or its modification time is in the
/// future.
fn age(path: &Path) -> Option<Duration> {
    std::fs::metadata(path).ok()?.modified().ok()?.elapsed().ok()
}

/// Returns the unfinished backups in a directory, including those that an operator has named.
pub(super) fn list_partial_files(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in std::fs::read_dir(dir)? {
        let path = entry?.path();
        if path.to_string_lossy().ends_with(PARTIAL_SUFFIX) {
            paths.push(path);
        }
    }
    Ok(paths)
}

/// Removes the unfinished backups that are too old to be still in progress.
pub(super) fn remove_old_partial_files(dir: &Path) -> io::Result<()> {
    let paths = list_partial_files(dir)?.into_iter();
    paths.filter(|path| age(path).is_some_and(|age| age > PARTIAL_FILE_TTL)).try_for_each(std::fs::remove_file)
}

/// Returns the backup files in a directory, sorted by name. To order them from newest to oldest, use
/// [`BackupCatalog`](crate::BackupCatalog).
///
/// # Errors
///
/// Fails if the directory cannot be read.
pub fn list_backups(dir: &Path) -> io::Result<Vec<PathBuf>> {
    list_files(dir, BACKUP_SUFFIX)
}

/// Returns whether `path` has the suffix of a journal file. A file with any other name is treated as a backup.
pub fn is_journal(path: &Path) -> bool {
    path.to_string_lossy().ends_with(JOURNAL_SUFFIX)
}

/// Returns whether two commit numbers belong to the same *lineage*, which is the sequence of commits of one store. Each
/// store starts counting at a random number, and does so again after a restore.
pub const fn is_same_lineage(commit: u64, other: u64) -> bool {
    commit.abs_diff(other) < MAX_COMMIT_DISTANCE
}

/// Returns the journal files in a directory, sorted by name, whatever their format.
///
/// # Errors
///
/// Fails if the directory cannot be read.
pub fn list_journal_paths(dir: &Path) -> io::Result<Vec<PathBuf>> {
    list_files(dir, JOURNAL_SUFFIX)
}

fn list_files(dir: &Path, suffix: &str) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in std::fs::read_dir(dir)? {
        let name = entry?.file_name();
        if name.to_str().is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(suffix)) {
            paths.push(dir.join(name));
        }
    }
    // Skip FIFOs, because opening one would block and keep the server from starting.
    paths.retain(|path| !path.metadata().is_ok_and(|metadata| metadata.file_type().is_fifo()));
    paths.sort_unstable();
    Ok(paths)
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::FileExt as _;

    use super::*;
    use crate::format::Encoder;

    fn backup() -> Vec<u8> {
        let (encoder, header) = Encoder::begin(&Header::sample(12, None, 0));
        [header, encoder.end(|hash| hash.to_vec())].concat()
    }

    fn write(dir: &Path, bytes: &[u8]) -> BackupFile {
        let mut file = BackupFile::create(dir, Timestamp::from_secs(0)).expect("a file");
        file.append(bytes).expect("append succeeds");
        file
    }

    #[test]
    fn backup_file_is_renamed_on_finish_and_removed_on_drop() {
        let dir = tempfile::tempdir().expect("a directory");
        let files = || std::fs::read_dir(dir.path()).expect("a directory").count();
        let file = write(dir.path(), b"half");
        assert_eq!((files(), list_backups(dir.path()).expect("a directory").len()), (1, 0));
        drop(file);
        assert_eq!(files(), 0);

        let path = write(dir.path(), &backup()).finish().expect("a file");
        let name = path.file_name().and_then(|name| name.to_str()).expect("a name");
        assert!(name.starts_with("postern-1970-01-01T000000.000Z-") && number_in_name(name) == Some(12), "{name}");
        assert!(BackupFile::create(&path, Timestamp::from_secs(0)).is_err(), "no backup is replaced");
        assert_eq!(files(), 1);
    }

    #[test]
    fn backup_that_is_incomplete_or_reads_back_changed_does_not_count() {
        let dir = tempfile::tempdir().expect("a directory");
        let bytes = backup();
        let last = bytes.len() - 1;
        write(dir.path(), &bytes[..last]).finish().expect_err("it is incomplete");

        let file = write(dir.path(), &bytes);
        file.file.write_all_at(&[bytes[last] ^ 1], last as u64).expect("a file");
        file.finish().expect_err("the disk has changed it");
        assert_eq!(std::fs::read_dir(dir.path()).expect("a directory").count(), 0);
    }

    #[test]
    fn partial_file_in_the_way_is_explained() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("x.backup");
        let _unfinished = write(&path, b"half");

        let error = BackupFile::create(&path, Timestamp::from_secs(0)).err().expect("the name is taken");
        assert!(error.to_string().contains("x.backup.part is an unfinished backup: delete it"), "{error}");
    }

    #[test]
    fn only_abandoned_partial_files_are_removed() {
        let dir = tempfile::tempdir().expect("a directory");
        let [abandoned, current] = [b"a", b"b"].map(|bytes| write(dir.path(), bytes));
        abandoned.file.set_modified(std::time::UNIX_EPOCH).expect("a time");

        remove_old_partial_files(dir.path()).expect("a directory");
        assert_eq!((abandoned.partial_path.exists(), current.partial_path.exists()), (false, true));
    }
}
