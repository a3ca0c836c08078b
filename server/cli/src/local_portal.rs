//! Finds the running portal for a command that was not told which store to use.
//!
//! In a checkout, `cargo run` uses the default data directory, while `make run-redis` uses a folder inside that
//! directory. If a command always used the default, it could change the store of the portal that is not running, and
//! still report success.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use nix::unistd::Uid;
use postern_config::{COPY_MARKER, Config, ConfigSources};
use postern_identity::settings::Source;

use crate::Command;
use crate::commands::{is_world_writable, socket_path};

/// If the operator has not said which store to use, looks for a portal that is running in a subfolder of the default
/// data directory, and points the command at it.
///
/// # Errors
///
/// Fails if several portals run, or if the command cannot go through the portal's socket.
pub(super) fn select(command: &Command, sources: &mut ConfigSources) -> Result<()> {
    let Some(access) = StoreAccess::of(command) else { return Ok(()) };
    let Some(default) = default_data_dir(sources) else { return Ok(()) };

    match (running_portals(&default).as_slice(), access) {
        ([], _) => {}
        ([dir], _) if Path::new(dir) == default => {}
        ([dir], StoreAccess::Socket) => {
            eprintln!("postern: using the portal that runs in {dir}");
            sources.flags.push(("data_dir", dir.clone()));
        }
        ([dir], StoreAccess::Direct) => bail!(
            "a portal runs in {dir}, but this command would use {}; choose the store with --data-dir and, if it is \
             Redis, also with --redis-url-file",
            default.display()
        ),
        (dirs, _) => bail!("several portals run in {}; choose one with --data-dir", dirs.join(" and ")),
    }
    Ok(())
}

/// How a command reaches the store of a running portal.
enum StoreAccess {
    /// The command sends a request through the portal's socket, and the portal executes it with its own settings.
    Socket,
    /// The command opens the store, and so needs the portal's settings.
    Direct,
}

impl StoreAccess {
    /// Returns how `command` reaches the store. Returns `None` if it starts a portal itself, or needs no store.
    const fn of(command: &Command) -> Option<Self> {
        match command {
            Command::Organisation(_)
            | Command::Accounts(_)
            | Command::Invitations(_)
            | Command::Mail(_)
            | Command::Audit(_)
            | Command::ApiKeys(_)
            | Command::Backup { moves: false, .. }
            | Command::AcceptLoss
            | Command::AcceptClock { .. }
            | Command::RotateKeys { .. } => Some(Self::Socket),
            Command::CheckConfig { connect: true }
            | Command::Doctor(_)
            | Command::Backup { moves: true, .. }
            | Command::Restore(_)
            | Command::Upgrade { .. } => Some(Self::Direct),
            Command::Serve(_)
            | Command::Demo(_)
            | Command::CheckConfig { connect: false }
            | Command::SendTestEmail { .. }
            | Command::Init(_)
            | Command::Quorum(_)
            | Command::Health
            | Command::HashPassword
            | Command::DevCert(_)
            | Command::Man { .. }
            | Command::Completions { .. } => None,
        }
    }
}

/// Returns the default data directory. Returns `None` if the operator has chosen a portal, by giving a configuration
/// file, a data directory or a Redis URL.
fn default_data_dir(sources: &ConfigSources) -> Option<PathBuf> {
    if sources.file().is_some() {
        return None;
    }

    let values = Config::raw_values(sources);
    let (dir, source) = values.get("data_dir")?;
    let names_redis = values.contains_key("redis.url") || values.contains_key("redis.url_file");
    (matches!(source, Source::Default) && !names_redis).then(|| PathBuf::from(dir.expose()))
}

/// Returns the data directories of the portals that are running in `parent` or in one of its folders.
///
/// Directories that another user could have created are skipped, because the request of a command can contain secrets.
fn running_portals(parent: &Path) -> Vec<String> {
    if is_world_writable(parent).unwrap_or(true) {
        return Vec::new();
    }
    let Ok(entries) = fs::read_dir(parent) else { return Vec::new() };

    // Skip symbolic links, which could lead to an unrelated portal of this user. `file_type` does not follow them.
    let folders = entries.flatten().filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
    let mut dirs: Vec<_> = folders.map(|entry| entry.path()).collect();
    // A copy is used only if the operator names it, because a revocation in it would leave the portal unchanged.
    dirs.retain(|dir| !dir.join(COPY_MARKER).exists());
    dirs.push(parent.to_owned());
    dirs.retain(|dir| is_own(dir) && UnixStream::connect(socket_path(dir)).is_ok());
    dirs.sort();
    dirs.iter().map(|dir| dir.display().to_string()).collect()
}

fn is_own(dir: &Path) -> bool {
    fs::metadata(dir).is_ok_and(|metadata| metadata.uid() == Uid::effective().as_raw())
}
