//! Writes the files of a new installation: first the secrets, and then `postern.toml`.
//!
//! The command can safely be repeated after a crash. Each file appears either completely or not at all, and a directory
//! counts as set up only once it has `postern.toml`.

use std::fs::{File, Permissions};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::fs::{PermissionsExt as _, fchown};
use std::path::PathBuf;

use anyhow::{Context as _, Result};
use postern_config::{Config, ConfigSources, SETTINGS, Secrecy};
use postern_core::model::Secret;
use postern_platform::files::{create_private_dir, remove_if_exists};
use tempfile::NamedTempFile;

use super::draft::{Draft, path_text};
use super::layout::Layout;
use super::master_key;
use super::render::render;

const TEMPORARY_FILE: &str = ".postern-init";

/// The owner and the mode of a file. `None` keeps the current user or group.
#[derive(Clone, Copy)]
struct Access {
    user: Option<u32>,
    group: Option<u32>,
    mode: u32,
}

impl Access {
    const PRIVATE: Self = Self { user: None, group: None, mode: 0o600 };

    fn of_secrets(layout: &Layout) -> Self {
        let Some(user) = &layout.service_user else { return Self::PRIVATE };
        Self { user: Some(user.uid.as_raw()), group: Some(user.gid.as_raw()), mode: 0o600 }
    }

    /// Returns the owner and mode for `postern.toml`. For a service, root owns the file and the service can only read
    /// it, because `postern-admin` runs as root and does what the file says.
    fn of_config(layout: &Layout) -> Self {
        let Some(user) = &layout.service_user else { return Self::PRIVATE };
        Self { user: None, group: Some(user.gid.as_raw()), mode: 0o640 }
    }

    fn apply(self, file: &File) -> io::Result<()> {
        fchown(file, self.user, self.group)?;
        file.set_permissions(Permissions::from_mode(self.mode))
    }
}

pub(super) fn write(draft: &Draft, layout: &Layout) -> Result<()> {
    let context = || format!("cannot set up {}", layout.dir.display());
    let directory = open_directory(layout).with_context(context)?;
    // Check again under the lock, because another `postern init` may have finished while this one was asking its
    // questions.
    layout.check_unconfigured()?;
    let public = write_secrets(draft, layout).with_context(context)?;
    directory.sync_all().with_context(context)?;
    write_config(&public, layout).with_context(context)?;
    directory.sync_all().with_context(context)
}

/// Creates the directory, and locks it until the result is dropped.
fn open_directory(layout: &Layout) -> io::Result<File> {
    let is_new = !layout.dir.exists();
    create_private_dir(&layout.dir)?;
    let directory = File::open(&layout.dir)?;
    if is_new && layout.service_user.is_some() {
        directory.set_permissions(Permissions::from_mode(0o755))?;
    }
    directory.lock()?;
    Ok(directory)
}

/// Writes each secret setting to its own file. Returns the settings for `postern.toml`, in which each secret is
/// replaced by the path of its file.
fn write_secrets(draft: &Draft, layout: &Layout) -> Result<Draft> {
    let mut public = Draft::default();
    for (setting, text) in draft.iter().filter(|(setting, _)| setting.secrecy == Secrecy::Public) {
        public.set(&setting.name, text);
    }

    for setting in SETTINGS.iter() {
        let Some(name) = &setting.file_for else { continue };
        let Some(secret) = draft.get(name) else { continue };
        let path = if name == master_key::SETTING {
            write_master_key(secret, layout)?
        } else {
            let path = layout.dir.join(secret_file_name(name));
            write_temporary(layout, secret, Access::of_secrets(layout))?.persist(&path)?;
            path
        };

        public.set(&setting.name, path_text(&path)?);
    }
    Ok(public)
}

fn secret_file_name(setting: &str) -> String {
    setting.replace(['.', '_'], "-")
}

/// Writes the master key to its file, and returns the path. If the file already holds this key, only its owner and mode
/// are corrected.
fn write_master_key(keys: &str, layout: &Layout) -> Result<PathBuf> {
    let path = layout.master_key_path();
    let access = Access::of_secrets(layout);
    match write_temporary(layout, keys, access)?.persist_noclobber(&path).map_err(io::Error::from) {
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            master_key::check_stored(&path, keys)?;
            if path.is_symlink() {
                layout.check_readable(&path)?;
            } else {
                access.apply(&File::open(&path)?)?;
            }
        }
        result => drop(result?),
    }
    Ok(path)
}

fn write_config(public: &Draft, layout: &Layout) -> Result<()> {
    let file = write_temporary(layout, &render(public), Access::of_config(layout))?;
    Config::load(&ConfigSources { file: Some(file.path().to_owned()), ..ConfigSources::default() })?;
    file.persist_noclobber(layout.config_path()).map_err(io::Error::from)?;
    Ok(())
}

/// Writes `text` and a line break to a temporary file. The caller must hold the lock on the directory. The name is
/// always the same, so that a secret that a crash has left behind is removed by the next run.
fn write_temporary(layout: &Layout, text: &str, access: Access) -> io::Result<NamedTempFile> {
    remove_if_exists(&layout.dir.join(TEMPORARY_FILE))?;
    let mut file = tempfile::Builder::new().prefix(TEMPORARY_FILE).rand_bytes(0).tempfile_in(&layout.dir)?;
    file.write_all(Secret::new(format!("{text}\n")).expose().as_bytes())?;
    access.apply(file.as_file())?;
    file.as_file().sync_all()?;
    Ok(file)
}
