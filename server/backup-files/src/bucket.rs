//! Uploads backups and journal files to an S3-compatible bucket. Retention is left to the bucket's lifecycle rules.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use futures::TryStreamExt as _;
use object_store::aws::{AmazonS3, AmazonS3Builder, AmazonS3ConfigKey, Checksum};
use object_store::buffered::BufWriter;
use object_store::path::Path as ObjectPath;
use object_store::{ClientConfigKey, GetOptions, ObjectStore as _, ObjectStoreExt as _};
use postern_core::engine::History;
use postern_platform::process::USER_AGENT;
use postern_platform::telemetry::format_error_chain;
use tempfile::NamedTempFile;
use tokio::fs::File;
use tokio::io::{AsyncSeekExt as _, AsyncWriteExt as _};
use tokio::time::timeout;
use url::Url;

use super::files;
use super::journal::{MARK_LEN, parse_sync_mark};

/// Timeout per S3 request, each of which uploads at most 10 MiB.
const TIMEOUT: &str = "10 minutes";

/// How long a backup or `postern doctor` waits for the list of the files.
const LIST_TIMEOUT: Duration = Duration::from_secs(30);

/// How many of the newest backups are compared with the store, and at least how many journal files.
const MAX_COMPARED: usize = 30;

/// Environment variable naming a file that contains the AWS secret access key.
const SECRET_KEY_FILE: &str = "AWS_SECRET_ACCESS_KEY_FILE";

/// The size in bytes of each of Postern's files in a bucket, by name.
pub type Listing = BTreeMap<String, u64>;

/// An S3 bucket and key prefix.
pub struct Bucket {
    /// Sends a checksum with each upload, which a bucket with Object Lock demands.
    store: Arc<AmazonS3>,
    /// The same settings without the checksum, which some other providers refuse.
    without_checksum: AmazonS3Builder,
    dir: ObjectPath,
}

#[derive(Debug, thiserror::Error)]
pub enum BucketError {
    #[error(transparent)]
    Store(#[from] object_store::Error),
    #[error("{0} must first be compared with the store to check for lost data, but its download (s3:GetObject) failed")]
    Download(String, #[source] object_store::Error),
    #[error(transparent)]
    File(#[from] io::Error),
}

impl Bucket {
    /// Opens `s3://bucket/folder`. Region, endpoint and credentials are taken from the environment (`AWS_REGION`,
    /// `AWS_ENDPOINT_URL`, `AWS_ACCESS_KEY_ID`, …), or from the instance or task role. The secret key can also be in a
    /// file.
    pub fn open(url: &Url) -> Result<Self, BucketError> {
        let mut store = AmazonS3Builder::from_env().with_bucket_name(url.host_str().unwrap_or_default());
        if let Some(path) = std::env::var_os(SECRET_KEY_FILE).map(PathBuf::from) {
            let add_file_name = |error| with_file_name(&format!("{SECRET_KEY_FILE} {}", path.display()), &error);
            store = store.with_secret_access_key(std::fs::read_to_string(&path).map_err(add_file_name)?.trim());
        }
        let without_checksum = store
            .with_config(AmazonS3ConfigKey::Client(ClientConfigKey::Timeout), TIMEOUT)
            .with_config(AmazonS3ConfigKey::Client(ClientConfigKey::UserAgent), USER_AGENT);
        let store = without_checksum.clone().with_checksum_algorithm(Checksum::SHA256).build()?;
        let dir = ObjectPath::from_url_path(url.path()).map_err(object_store::Error::from)?;
        Ok(Self { store: Arc::new(store), without_checksum, dir })
    }

    #[must_use]
    pub fn subfolder(self, name: &str) -> Self {
        Self { dir: self.dir.join(name), ..self }
    }

    /// Uploads the backups in `dir` that the bucket lacks. Returns how many files were uploaded. If an upload fails, the
    /// remaining files are still tried, and the last error is returned.
    pub async fn copy(&self, dir: &Path) -> Result<usize, BucketError> {
        self.upload(files::list_backups(dir)?).await
    }

    /// Like [`Self::copy`], for the journal files that the bucket lacks or that have grown since their last upload.
    pub(super) async fn copy_journal(&self, dir: &Path) -> Result<usize, BucketError> {
        self.upload(files::list_journal_paths(dir)?).await
    }

    async fn upload(&self, paths: Vec<PathBuf>) -> Result<usize, BucketError> {
        let remote_sizes = self.list().await?;
        let mut upload_count = 0;
        let mut last_error = None;
        for path in paths {
            match self.upload_file(&path, &remote_sizes).await {
                Ok(is_new) => upload_count += usize::from(is_new),
                Err(error) => last_error = Some(error),
            }
        }
        last_error.map_or(Ok(upload_count), Err)
    }

    /// Returns the newest journal files and backups that may have commits which `history` lacks. Leaves out those that
    /// `is_wanted` does not select, and those of which `dir` has a complete copy.
    pub(super) async fn files_outside<'a>(
        &self,
        remote: &'a Listing,
        history: &History,
        dir: &Path,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Result<Vec<&'a String>, BucketError> {
        let (journals, mut backups): (Vec<_>, Vec<_>) =
            remote.keys().rev().partition(|name| files::is_journal(Path::new(name)));
        backups.sort_by_key(|name| Reverse(files::number_in_name(name)));
        backups.truncate(MAX_COMPARED);
        let is_needed =
            |name: &str| is_wanted(name) && dir.join(name).metadata().map_or(0, |it| it.len()) < remote[name];

        let mut names = Vec::new();
        let mut is_outside = false;
        for (index, name) in journals.into_iter().enumerate().filter(|(_, name)| is_needed(name)) {
            // A lost change can be followed by any number of files with nothing but bookkeeping.
            if index >= MAX_COMPARED && !is_outside {
                break;
            }
            let end = remote[name].saturating_sub(MARK_LEN.into())..remote[name];
            let mark = self.store.get_range(&self.dir.clone().join(name.as_str()), end).await;
            let mark = mark.map_err(|error| BucketError::Download(name.clone(), error))?;
            is_outside = parse_sync_mark(&mark).is_none_or(|end| !history.contains(end));
            names.extend(is_outside.then_some(name));
        }
        // A backup's name has the start of its checkpoint's id.
        names.extend(backups.into_iter().filter(|name| is_needed(name) && !files::is_named_after(name, history)));
        Ok(names)
    }

    /// Downloads a file, or its first `length` bytes, to a temporary file in `dir`. The file is named like an
    /// unfinished backup, so that it is cleaned up later if the process is killed.
    pub(super) async fn download(
        &self,
        name: &str,
        length: Option<u64>,
        dir: &Path,
    ) -> Result<NamedTempFile, BucketError> {
        let options = GetOptions::new().with_range(length.map(|length| 0..length));
        let object = self.store.get_opts(&self.dir.clone().join(name), options).await;
        let mut chunks = object.map_err(|error| BucketError::Download(name.to_owned(), error))?.into_stream();

        files::create_dir_for_service(dir)?;
        let mut file = NamedTempFile::with_suffix_in(files::PARTIAL_SUFFIX, dir)?;
        while let Some(chunk) = chunks.try_next().await? {
            io::Write::write_all(&mut file, &chunk)?;
        }
        Ok(file)
    }

    /// Uploads a file. Returns `false` if it was already up to date.
    async fn upload_file(&self, path: &Path, remote_sizes: &Listing) -> Result<bool, BucketError> {
        let add_file_name = |error| with_file_name(&path.display().to_string(), &error);
        let mut file = File::open(path).await.map_err(add_file_name)?;
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let target = self.dir.clone().join(name.as_ref());

        let size = file.metadata().await?.len();
        // Upload only a file that is larger than its copy in the bucket. A file that has shrunk is damaged, and must
        // not replace the copy.
        if remote_sizes.get(&*name).is_some_and(|remote_size| *remote_size >= size) {
            return Ok(false);
        }

        match put(Arc::clone(&self.store), target.clone(), &mut file).await {
            Err(error) if may_refuse_checksum(&error) => {
                file.rewind().await?;
                put(Arc::new(self.without_checksum.clone().build()?), target, &mut file).await?;
            }
            result => result?,
        }
        Ok(true)
    }

    pub(super) async fn list_in_time(&self) -> Result<Listing, BucketError> {
        timeout(LIST_TIMEOUT, self.list()).await.map_err(io::Error::from)?
    }

    /// Lists Postern's files in the bucket's folder, without those in subfolders.
    async fn list(&self) -> Result<Listing, BucketError> {
        let objects = self.store.list_with_delimiter(Some(&self.dir)).await?.objects;
        let sizes = objects.iter().filter_map(|object| Some((object.location.filename()?.to_owned(), object.size)));
        Ok(sizes.filter(|(name, _)| name.starts_with(files::PREFIX)).collect())
    }
}

/// Uploads the rest of `file`, in several parts if it is large.
async fn put(store: Arc<AmazonS3>, target: ObjectPath, file: &mut File) -> io::Result<()> {
    let mut upload = BufWriter::new(store, target).with_max_concurrency(1);
    if let Err(error) = tokio::io::copy(file, &mut upload).await {
        // Abort the multipart upload, so that no orphaned parts remain.
        let _ = upload.abort().await;
        return Err(error);
    }
    // Do not abort the upload if `shutdown` fails, because the writer must not be used after that call.
    upload.shutdown().await
}

/// Returns whether the bucket has answered with status 400 or 501. The library tells the status only in its text.
fn may_refuse_checksum(error: &io::Error) -> bool {
    let text = format_error_chain(error);
    ["400 Bad Request", "501 Not Implemented"].iter().any(|status| text.contains(status))
}

/// Prefixes an error with the file name.
fn with_file_name(file: &str, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{file}: {error}"))
}
