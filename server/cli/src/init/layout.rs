//! Where the files of an installation are, and which user reads them.

use std::path::{self, Path, PathBuf};
use std::{env, fs};

use anyhow::{Context as _, Result, ensure};
use nix::unistd::{Uid, User};
use postern_config::{ConfigSources, DEFAULT_FILE};
use postern_identity::settings::VARIABLE_PREFIX;
use postern_platform::files::check_writable;
use postern_platform::process::can_read;

use super::draft::{Draft, flag, names_file, path_text};
use crate::service::{self, SERVICE_DIR};

// These values must match those in deploy/postern.service.
const SERVICE_DATA_DIR: &str = "/var/lib/postern";
const SERVICE_USER: &str = "postern";
const SERVICE_ENVIRONMENT_FILE: &str = "secrets";
/// The directories that the systemd service cannot see, because of `ProtectHome=` and `PrivateTmp=`.
const HIDDEN_FROM_SERVICE: [&str; 5] = ["/home", "/root", "/run/user", "/tmp", "/var/tmp"];

pub(super) struct Layout {
    /// The absolute directory of the configuration and the secrets.
    pub dir: PathBuf,
    /// The user of the systemd service. `None` if the current user will run Postern.
    pub service_user: Option<User>,
}

impl Layout {
    /// Chooses the directory for the configuration: `--dir`, or else the directory of `--config`. Without either, it is
    /// the service's directory if the systemd service is installed, and otherwise the working directory.
    pub fn choose(dir: Option<&Path>, sources: &ConfigSources) -> Result<Self> {
        let file = sources.explicit_file().map(|(file, _)| path::absolute(file)).transpose().context("--config")?;
        let dir = match dir.or_else(|| file.as_deref()?.parent()) {
            Some(dir) => path::absolute(dir).context("--dir")?,
            None if service::is_installed() => SERVICE_DIR.into(),
            None => env::current_dir()?,
        };
        let is_service = dir == Path::new(SERVICE_DIR) && Uid::effective().is_root();
        let layout = Self { dir, service_user: is_service.then(service_user).transpose()? };
        ensure!(
            file.is_none_or(|file| file == layout.config_path()),
            "--config or POSTERN_CONFIG names another file than {}, which this command would write; choose the \
             folder with --dir instead",
            layout.config_path().display()
        );
        Ok(layout)
    }

    pub fn config_path(&self) -> PathBuf {
        self.dir.join(DEFAULT_FILE)
    }

    pub fn master_key_path(&self) -> PathBuf {
        self.dir.join("master.key")
    }

    /// Fails if the directory is not writable, or if Postern is already configured there.
    pub fn check_unconfigured(&self) -> Result<()> {
        let config = self.config_path();
        ensure!(
            config.symlink_metadata().is_err(),
            "{} already exists; edit it, or move it away to start again with the same master key",
            config.display()
        );
        check_writable(&self.dir).with_context(|| explain_unwritable(&self.dir))?;
        self.check_environment_file()
    }

    /// Fails if the service's environment file sets any of Postern's variables. They would override the new files, and
    /// they probably include the master key of an earlier installation.
    fn check_environment_file(&self) -> Result<()> {
        let path = self.dir.join(SERVICE_ENVIRONMENT_FILE);
        if !path.is_file() {
            return Ok(());
        }
        let text = fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        ensure!(
            !text.lines().any(|line| !line.trim_start().starts_with('#') && line.contains(VARIABLE_PREFIX)),
            "{} has the secrets of an earlier installation; save its master key as {}, and move the file away",
            path.display(),
            self.master_key_path().display()
        );
        Ok(())
    }

    /// Sets the directories of the store and of its backups, unless they were given.
    pub fn set_directories(&self, draft: &mut Draft) -> Result<()> {
        let default = if self.service_user.is_some() { SERVICE_DATA_DIR.into() } else { self.dir.join("data") };
        let data_dir = draft.get("data_dir").map_or(default, PathBuf::from);
        ensure!(
            self.service_user.is_none() || data_dir == Path::new(SERVICE_DATA_DIR),
            "--data-dir: the service always keeps its store in {SERVICE_DATA_DIR}; to use another disk, mount it \
             there"
        );
        draft.set("data_dir", path_text(&data_dir)?);
        draft.set_default("backup.dir", path_text(&data_dir.join("backups"))?);
        Ok(())
    }

    /// Returns whether systemd's sandbox keeps the service from writing to `dir`.
    pub fn is_read_only(&self, dir: &Path) -> bool {
        self.service_user.is_some() && !dir.starts_with(SERVICE_DATA_DIR)
    }

    /// Fails if the service could not read a file that a setting names.
    pub fn check_files_are_readable(&self, draft: &Draft) -> Result<()> {
        for (setting, path) in draft.iter().filter(|(setting, _)| names_file(&setting.name)) {
            self.check_readable(Path::new(path)).with_context(|| flag(&setting.name))?;
        }
        Ok(())
    }

    /// Fails if the service's user could not read `path`. This process runs as root, so being able to read the file
    /// here proves nothing.
    pub fn check_readable(&self, path: &Path) -> Result<()> {
        let Some(user) = &self.service_user else { return Ok(()) };
        let target = path.canonicalize()?;
        let is_hidden = HIDDEN_FROM_SERVICE.iter().any(|dir| path.starts_with(dir) || target.starts_with(dir));
        ensure!(
            !is_hidden && can_read(user, path).context("cannot run setpriv")?,
            "the service cannot read {0}; copy it with `sudo install -o {SERVICE_USER} -m 600 {0} {SERVICE_DIR}/`",
            path.display()
        );
        Ok(())
    }
}

fn explain_unwritable(dir: &Path) -> String {
    let advice = if service::is_container() {
        let user = Uid::effective();
        format!("on the host, run `sudo chown {user} FOLDER`, or set `user:` in compose.yaml to the folder's owner")
    } else {
        "use sudo, or another --dir".to_owned()
    };
    format!("cannot write to {} ({advice})", dir.display())
}

fn service_user() -> Result<User> {
    User::from_name(SERVICE_USER)?.with_context(|| {
        format!("the service's user does not exist; create it with `sudo useradd --system --user-group {SERVICE_USER}`")
    })
}
