//! Persists the store ID in a marker file, so that a flushed Redis or deleted database is not mistaken for a first
//! start.

use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::error::OpenError;
use postern_platform::files::{create_private_dir, write_temporary};

const FILE_NAME: &str = "store-id";

pub fn marker_path(dir: &Path) -> PathBuf {
    dir.join(FILE_NAME)
}

/// Reads the store ID from the marker file, if there is one.
///
/// # Errors
///
/// Fails if the file exists but cannot be read.
pub fn read_marker(dir: &Path) -> Result<Option<String>, OpenError> {
    let path = marker_path(dir);
    match std::fs::read_to_string(&path) {
        Ok(text) => Ok(Some(text.trim().to_owned()).filter(|text| !text.is_empty())),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(OpenError(format!("{} cannot be read: {error}", path.display()))),
    }
}

/// Writes the store ID to the marker file. Failures are logged but not fatal.
pub fn write_marker(dir: &Path, identity: &str) {
    let path = marker_path(dir);
    if let Err(error) = write_atomically(dir, &path, identity) {
        tracing::warn!(
            path = %path.display(),
            %error,
            "cannot save the store ID: a later start may mistake a wiped store for a new one"
        );
    }
}

fn write_atomically(dir: &Path, path: &Path, identity: &str) -> std::io::Result<()> {
    create_private_dir(dir)?;
    write_temporary(dir, format!("{identity}\n").as_bytes())?.persist(path)?;
    File::open(dir)?.sync_all()
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn marker_write_does_not_follow_symlinks() {
        let dir = tempfile::tempdir().expect("a directory");
        let other = dir.path().join("other");
        std::fs::write(&other, "precious").expect("a file");
        symlink(&other, marker_path(dir.path())).expect("a link");
        write_marker(dir.path(), "1");
        assert_eq!(std::fs::read_to_string(&other).expect("a file"), "precious");
        assert_eq!(read_marker(dir.path()).expect("a file").as_deref(), Some("1"));
    }
}
