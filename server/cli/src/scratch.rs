//! Creates the temporary file in which `restore` and `upgrade` keep their working data. The file has no name on disk,
//! so not even `kill -9` leaves it behind.

use std::env;
use std::fs::File;

use anyhow::{Context as _, Result, ensure};
use indicatif::HumanBytes;
use postern_backup::Scratch;
use postern_config::Config;
use postern_platform::files::disk_space;
use redb::backends::FileBackend;

/// Creates the temporary file. Fails if its disk has less than `needed_bytes` free.
pub(crate) fn create(config: &Config, needed_bytes: u64) -> Result<Scratch> {
    let file = create_file(config).context("cannot create a temporary file; set TMPDIR to a writable folder")?;

    ensure!(
        disk_space(&file)?.free >= needed_bytes,
        "the temporary file needs {}; set TMPDIR to a folder with that much free space",
        HumanBytes(needed_bytes)
    );
    Scratch::new(FileBackend::new(file))
        .context("cannot write a temporary file; set TMPDIR to a folder with free space")
}

/// Creates the file in `TMPDIR` if that is set. Otherwise prefers the disk that holds `data_dir`, because `/tmp` is
/// often kept in memory.
fn create_file(config: &Config) -> std::io::Result<File> {
    if env::var_os("TMPDIR").is_none()
        && let Some(dir) = std::path::absolute(&config.data_dir)?.ancestors().find(|dir| dir.exists())
        && let Ok(file) = tempfile::tempfile_in(dir)
    {
        return Ok(file);
    }
    tempfile::tempfile()
}
