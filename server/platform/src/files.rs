//! Creates files and directories that only their owner can open, and has other helpers for the file system.

use std::fs::{self, DirBuilder, File};
use std::io::{self, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::Path;

use tempfile::NamedTempFile;

/// Creates a file for reading and writing, with mode 600.
///
/// # Errors
///
/// Fails if the path exists, even as a symbolic link, or cannot be created.
pub fn create_private_file(path: &Path) -> io::Result<File> {
    File::options().read(true).write(true).create_new(true).mode(0o600).open(path)
}

/// Writes and syncs a file with mode 600 in `dir`. It is removed again unless the caller gives it its name.
///
/// # Errors
///
/// Fails if the file cannot be written.
pub fn write_temporary(dir: &Path, bytes: &[u8]) -> io::Result<NamedTempFile> {
    let mut file = NamedTempFile::new_in(dir)?;
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    Ok(file)
}

/// Creates a directory and its missing parents, with mode 700. An existing directory keeps its mode.
///
/// # Errors
///
/// Fails if one of the directories cannot be created.
pub fn create_private_dir(path: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(path)
}

/// Removes a file.
///
/// # Errors
///
/// Fails if the file exists and cannot be removed.
pub fn remove_if_exists(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

/// Checks that this process can create files in `dir`, or can create `dir` itself. Leaves nothing behind.
///
/// # Errors
///
/// Fails if it cannot.
pub fn check_writable(dir: &Path) -> io::Result<()> {
    // Find the nearest path that exists, without following symbolic links. A dangling link, such as one to an unmounted
    // volume, then makes the check fail instead of being skipped.
    let existing = dir.ancestors().find(|path| path.symlink_metadata().is_ok()).unwrap_or_else(|| Path::new("."));
    let probe = existing.join(format!(".postern-check-{}", std::process::id()));
    File::options().write(true).create_new(true).open(&probe)?;
    fs::remove_file(probe)
}

/// The size of a file system in bytes.
#[derive(Clone, Copy, Debug)]
pub struct DiskSpace {
    /// How many more bytes an ordinary user can write.
    pub free: u64,
    pub total: u64,
}

/// Returns the size of the file system that holds `file`.
///
/// # Errors
///
/// Fails if the file system does not report its size.
#[cfg_attr(target_os = "linux", expect(clippy::useless_conversion, reason = "macOS counts blocks in 32 bits"))]
pub fn disk_space(file: &File) -> io::Result<DiskSpace> {
    let disk = nix::sys::statvfs::fstatvfs(file)?;
    let bytes = |blocks| u64::from(blocks).saturating_mul(disk.fragment_size());
    Ok(DiskSpace { free: bytes(disk.blocks_available()), total: bytes(disk.blocks()) })
}

/// Asks Linux to drop a synced file from the page cache, so that the next read comes from the disk. A file system may
/// ignore the request.
#[cfg_attr(not(target_os = "linux"), expect(unused_variables))]
pub fn evict_from_page_cache(file: &File) {
    #[cfg(target_os = "linux")]
    let _ = nix::fcntl::posix_fadvise(file, 0, 0, nix::fcntl::PosixFadviseAdvice::POSIX_FADV_DONTNEED);
}
