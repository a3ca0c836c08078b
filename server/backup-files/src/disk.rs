//! Keeps backups and journal files from filling the disk that the store needs.

use std::fs::File;
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::PathBuf;

use postern_config::BackupSettings;
use postern_platform::files::{DiskSpace, disk_space};
use postern_store::EmbeddedStore;

use super::files::create_dir_for_service;

/// The room that stays free on any disk, because Redis or a log may be there too. A small disk keeps a tenth free.
const RESERVE_BYTES: u64 = 256 << 20;

/// The backup directory, and the file of the embedded store, which may be on the same disk.
#[derive(Clone)]
pub(crate) struct BackupDisk {
    pub dir: PathBuf,
    pub store_file: PathBuf,
}

impl BackupDisk {
    pub fn new(settings: &BackupSettings) -> Self {
        Self { dir: settings.dir.clone(), store_file: EmbeddedStore::path_in(&settings.data_dir) }
    }

    /// Creates the directory, and checks that more may be written to it.
    ///
    /// # Errors
    ///
    /// Fails if the disk has less room than the reserve, plus the size of the store's file if that is on the same disk.
    /// The embedded store grows by doubling its file.
    pub fn check_room(&self) -> io::Result<()> {
        create_dir_for_service(&self.dir)?;
        let DiskSpace { free, total } = disk_space(&File::open(&self.dir)?)?;

        let device = self.dir.metadata()?.dev();
        let store = self.store_file.metadata().ok().filter(|file| file.dev() == device);
        let needed = RESERVE_BYTES.min(total / 10) + store.map_or(0, |file| file.len());
        if free >= needed {
            return Ok(());
        }

        let problem = format!(
            "the disk of {} has {} MB free, and {} MB must stay free for the store. Make room there, or move \
             backup.dir to another disk",
            self.dir.display(),
            free / 1_000_000,
            needed.div_ceil(1_000_000)
        );
        Err(io::Error::new(io::ErrorKind::StorageFull, problem))
    }
}
