//! Copies of the backups and the journal in a bucket of an S3-compatible service. Nothing is deleted there: a lifecycle
//! rule of the bucket decides how long they are kept.

use std::collections::HashMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures::TryStreamExt as _;
use object_store::aws::{AmazonS3, AmazonS3Builder, AmazonS3ConfigKey};
use object_store::buffered::BufWriter;
use object_store::path::Path as ObjectPath;
use object_store::{ClientConfigKey, ObjectMeta, ObjectStore as _};
use tokio::io::AsyncWriteExt as _;
use url::Url;

use super::files;

/// The timeout of a request, which sends up to 10 MiB.
const TIMEOUT: &str = "10 minutes";

/// The variable with the path of a file that has the content of `AWS_SECRET_ACCESS_KEY`.
const SECRET_KEY_FILE: &str = "AWS_SECRET_ACCESS_KEY_FILE";

/// A folder in a bucket.
pub struct Bucket {
    store: Arc<AmazonS3>,
    folder: ObjectPath,
}

/// Error returned when the bucket cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum BucketError {
    #[error(transparent)]
    Store(#[from] object_store::Error),
    #[error(transparent)]
    File(#[from] io::Error),
}

impl Bucket {
    /// Opens `s3://bucket/folder`. Region, address and credentials are taken from the variables of AWS (`AWS_REGION`,
    /// `AWS_ENDPOINT_URL`, `AWS_ACCESS_KEY_ID`, …), or from the role of the machine or the container. The secret key
    /// can also be in a file.
    pub fn open(url: &Url) -> Result<Self, BucketError> {
        let mut store = AmazonS3Builder::from_env().with_bucket_name(url.host_str().unwrap_or_default());
        if let Some(path) = std::env::var_os(SECRET_KEY_FILE).map(PathBuf::from) {
            let add_file_name = |error| with_file_name(&format!("{SECRET_KEY_FILE} {}", path.display()), &error);
            store = store.with_secret_access_key(std::fs::read_to_string(&path).map_err(add_file_name)?.trim());
        }
        let store = store.with_config(AmazonS3ConfigKey::Client(ClientConfigKey::Timeout), TIMEOUT).build()?;
        let folder = ObjectPath::from_url_path(url.path()).map_err(object_store::Error::from)?;
        Ok(Self { store: Arc::new(store), folder })
    }

    /// Uploads the backups and journals of a folder that the bucket does not have, or has with another size. Returns
    /// the number of uploads. An unreadable file does not stop the others.
    pub async fn copy(&self, folder: &Path) -> Result<usize, BucketError> {
        let remote_sizes = self.sizes().await?;
        let (mut copied, mut last_error) = (0, None);
        let journals = files::journals_in(folder)?.into_iter().map(|(_, path)| path);
        for path in files::backups_in(folder)?.into_iter().chain(journals) {
            match self.copy_file(&path, &remote_sizes).await {
                Ok(is_new) => copied += usize::from(is_new),
                Err(error) => last_error = Some(error),
            }
        }
        last_error.map_or(Ok(copied), Err)
    }

    /// Returns `false` if the bucket has the file already.
    async fn copy_file(&self, path: &Path, remote_sizes: &HashMap<ObjectPath, u64>) -> Result<bool, BucketError> {
        let add_file_name = |error| with_file_name(&path.display().to_string(), &error);
        let mut file = tokio::fs::File::open(path).await.map_err(add_file_name)?;
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let target = self.folder.clone().join(name.as_ref());
        if remote_sizes.get(&target) == Some(&file.metadata().await?.len()) {
            return Ok(false);
        }
        let mut upload = BufWriter::new(Arc::clone(&self.store) as _, target).with_max_concurrency(1);
        if let Err(error) = tokio::io::copy(&mut file, &mut upload).await {
            // Otherwise the parts stay in the bucket.
            let _ = upload.abort().await;
            return Err(error.into());
        }
        // The writer must not be used after `shutdown`, even if that fails.
        upload.shutdown().await?;
        Ok(true)
    }

    async fn sizes(&self) -> Result<HashMap<ObjectPath, u64>, BucketError> {
        let list = self.store.list(Some(&self.folder));
        Ok(list.map_ok(|ObjectMeta { location, size, .. }| (location, size)).try_collect().await?)
    }
}

/// Prefixes an error with the file name.
fn with_file_name(file: &str, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{file}: {error}"))
}
