//! Chooses and names the store that a restore writes to: the portal's own, or a copy in another folder.

use std::fs;
use std::path::{Path, PathBuf, absolute};

use anyhow::{Context as _, Result, ensure};
use postern_config::{COPY_MARKER, Config, ConfigSources, MasterKeys};
use postern_identity::settings::Source;
use postern_platform::files::create_private_dir;
use url::{Position, Url};

/// The settings that show that the configuration describes a portal.
const PORTAL_SETTINGS: [&str; 6] = ["data_dir", "redis.url", "smtp.url", "mail.hold", "backup.dir", "backup.bucket"];

const MARKER_TEXT: &str = "This folder holds a copy of a Postern portal, made with `postern restore --copy-to`.\n\
    This file keeps the copy from sending emails and logouts, and from using the portal's Redis and backups.\n";

/// Returns how messages refer to the configured store, such as "the embedded store in /var/lib/postern". The name has
/// no credentials.
pub(super) fn name(config: &Config) -> String {
    let Some(url) = &config.redis_url else {
        let kind = if config.is_copy { "copy" } else { "embedded store" };
        return format!("the {kind} in {}", resolve(&config.data_dir).display());
    };
    let address =
        Url::parse(url.expose()).map(|url| format!(" at {}", &url[Position::BeforeHost..Position::AfterPath]));
    format!("the Redis store{} (prefix {})", address.unwrap_or_default(), config.redis.prefix)
}

/// Fails if `--data-dir` seems to ask for a copy: it names a folder that no portal has used, while the configuration
/// file or the environment describes a portal elsewhere. The restore would otherwise write to that portal's Redis, or
/// make a store that emails its users and mixes with its backups.
pub(super) fn check_data_dir_flag(config: &Config, sources: &ConfigSources) -> Result<()> {
    let dir = &config.data_dir;
    if config.is_copy || postern_store::read_marker(dir)?.is_some() {
        return Ok(());
    }

    let configured = Config::raw_values(&ConfigSources { flags: Vec::new(), ..sources.clone() });
    let is_same_dir = configured.get("data_dir").is_some_and(|(own, _)| is_same(Path::new(own.expose().trim()), dir));
    let is_set = |name: &&str| configured.get(*name).is_some_and(|(_, source)| *source != Source::Default);
    ensure!(
        is_same_dir || !PORTAL_SETTINGS.iter().any(is_set),
        "--data-dir does not make a separate copy, because the portal's other settings still apply. Nothing was \
         changed. For a copy, use `--copy-to {0}` instead. If the portal itself is moving to {0}, set data_dir in the \
         configuration file or in POSTERN_DATA_DIR",
        dir.display()
    );
    Ok(())
}

/// Marks `dir` as the data directory of a copy, and returns the copy's configuration.
///
/// # Errors
///
/// Fails if `dir` is the portal's data directory, or has any files but those that a failed attempt has left.
pub(super) fn prepare_copy(portal: &Config, sources: &ConfigSources, dir: &Path) -> Result<Config> {
    // Check this before anything is written.
    portal.required_master_keys()?;
    ensure!(!is_same(dir, &portal.data_dir), "this is the portal's own data_dir; choose a new folder");

    create_private_dir(dir)?;
    let marker = dir.join(COPY_MARKER);
    let is_unfinished_copy = marker.exists() && !postern_store::EmbeddedStore::path_in(dir).exists();
    ensure!(is_unfinished_copy || fs::read_dir(dir)?.next().is_none(), "the folder is not empty; choose a new folder");
    fs::write(&marker, MARKER_TEXT)?;

    let mut sources = sources.clone();
    sources.flags.retain(|(name, _)| *name != "data_dir");
    sources.flags.push(("data_dir", dir.to_str().context("the path is not UTF-8")?.to_owned()));
    let copy = Config::load(&sources)?;
    ensure!(copy.is_copy, "this path cannot be used as a data_dir; choose a new folder");

    if matches!(portal.master_keys, MasterKeys::Generated) {
        fs::copy(portal.master_key_path(), copy.master_key_path())?;
    }
    Ok(copy)
}

fn is_same(first: &Path, second: &Path) -> bool {
    let canonical = |path: &Path| path.canonicalize().unwrap_or_else(|_| resolve(path));
    canonical(first) == canonical(second)
}

fn resolve(path: &Path) -> PathBuf {
    absolute(path).unwrap_or_else(|_| path.to_owned())
}
