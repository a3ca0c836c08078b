//! Reads and writes the files of a fixture, which `README.md` describes.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::read::{GzDecoder, GzEncoder};

use super::manifest::Manifest;

pub const ORIGIN: &str = "https://mfa.example.org";
pub const REDIRECT_URI: &str = "https://wiki.example.org/callback";

/// The Unix time at which all fixtures are made. The clock is frozen, so they never expire.
pub const CREATED_AT: u64 = 1_800_000_000;

pub const DATABASE_FILE: &str = "postern.redb";
pub const STORE_ID_FILE: &str = "store-id";
pub const REDIS_FILE: &str = "dump.rdb";
pub const BACKUP_FILE: &str = "postern.backup";
pub const BACKUP_FOLDER: &str = "backups";
pub const MANIFEST_FILE: &str = "manifest.json";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreKind {
    Embedded,
    Redis,
    RedisCluster,
}

impl StoreKind {
    /// Returns the name of the subfolder in which each version has its fixture for this store.
    pub fn folder(self) -> &'static str {
        match self {
            Self::Embedded => "embedded",
            Self::Redis | Self::RedisCluster => "redis",
        }
    }
}

pub struct Fixture {
    folder: PathBuf,
    pub manifest: Manifest,
    /// The Unix time at which the store was last written.
    pub saved_at: u64,
    /// Whether sessions and refresh tokens outlast the upgrade. Those of 0.1.0 and earlier end.
    pub keeps_sessions: bool,
}

impl Fixture {
    pub fn of(version: u32, store: StoreKind) -> Self {
        Self { keeps_sessions: version > 5, ..Self::read(&path(&format!("v{version}")).join(store.folder())) }
    }

    /// Returns an embedded store that has been through several releases. Its records lack the fields that were added
    /// after 0.1.0, which wrote them. A day later, 0.2.0 converted the store, and 0.4.0 and 0.6.0 upgraded it. No
    /// portal has served it since. Its `old.backup` is from before the upgrade to 0.4.0.
    pub fn upgraded_by_0_6_0() -> Self {
        Self { saved_at: CREATED_AT + 24 * 60 * 60, ..Self::read(&path("0.6.0-upgraded")) }
    }

    pub fn read(folder: &Path) -> Self {
        let manifest = fs::read(folder.join(MANIFEST_FILE)).expect("a manifest");
        let manifest = serde_json::from_slice(&manifest).expect("a valid manifest");
        Self { folder: folder.to_owned(), manifest, saved_at: CREATED_AT, keeps_sessions: true }
    }

    pub fn has_file(&self, name: &str) -> bool {
        self.folder.join(format!("{name}.gz")).exists()
    }

    /// Copies a file or a folder to `target`, without its compression.
    pub fn unpack(&self, name: &str, target: &Path) {
        let Ok(files) = fs::read_dir(self.folder.join(name)) else {
            return decompress(&self.folder.join(format!("{name}.gz")), target);
        };
        fs::create_dir(target).expect("a writable directory");
        for file in files.map(|entry| entry.expect("an entry").path()) {
            decompress(&file, &target.join(file.file_stem().expect("a name")));
        }
    }
}

/// Returns the path of a folder of fixtures.
pub fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/integration/release_fixtures").join(name)
}

/// Saves `contents` as the file `name` of a new fixture.
pub fn pack(contents: &[u8], folder: &Path, name: &str) {
    let target = folder.join(format!("{name}.gz"));
    fs::create_dir_all(target.parent().expect("a folder")).expect("a writable directory");
    save(GzEncoder::new(contents, Compression::best()), &target);
}

fn decompress(file: &Path, target: &Path) {
    save(GzDecoder::new(File::open(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))), target);
}

fn save(mut contents: impl io::Read, path: &Path) {
    io::copy(&mut contents, &mut File::create_new(path).expect("a new file")).expect("readable contents");
}
