//! Where the backups go that are made before an upgrade or a restore. Each kind has a folder of its own, in
//! `backup.dir` and in the bucket, which `backup.keep`, `restore DIR` and `doctor` ignore.

use anyhow::Result;
use postern_backup_files::Bucket;
use postern_config::Config;

pub(crate) const BEFORE_RESTORE: &str = "before-restore";
pub(crate) const BEFORE_UPGRADE: &str = "before-upgrade";

/// Uploads the backups in one of these folders, because the command may run in a container whose files disappear when
/// it exits. Returns the URL of the folder in the bucket, or `None` if there is no bucket.
///
/// # Errors
///
/// Fails if a backup cannot be uploaded.
pub(crate) async fn upload(config: &Config, folder: &str) -> Result<Option<String>> {
    let Some(url) = config.backup.as_ref().and_then(|backup| backup.bucket.as_ref()) else { return Ok(None) };
    Bucket::open(url)?.subfolder(folder).copy(&config.safety_copy_dir().join(folder)).await?;
    Ok(Some(format!("{}/{folder}", url.as_str().trim_end_matches('/'))))
}
