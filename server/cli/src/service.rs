//! How Postern is installed: in a container, or as a systemd service, whose settings `postern-admin` passes to the
//! commands.

use std::env;
use std::os::unix::process::parent_id;
use std::path::Path;

use postern_config::{ConfigSources, DEFAULT_FILE};

pub(super) const SERVICE_DIR: &str = "/etc/postern";

/// `postern-admin` is installed beside the binary together with the unit. A build or a container has none.
pub(super) fn is_installed() -> bool {
    env::current_exe().is_ok_and(|binary| binary.with_file_name("postern-admin").exists())
}

/// The parent of a container's first process, and of one from `docker exec`, is outside the container.
pub(super) fn is_container() -> bool {
    parent_id() == 0
}

/// Returns whether these are the settings that `postern-admin` passes.
pub(super) fn is_configured_by(sources: &ConfigSources) -> bool {
    is_installed() && sources.file().is_some_and(|(path, _)| path == Path::new(SERVICE_DIR).join(DEFAULT_FILE))
}

/// Without a configuration file, a command acts on a demo in the working directory, which is rarely what is meant.
pub(super) fn warn_if_settings_are_unused(sources: &ConfigSources) {
    if is_installed() && sources.file().is_none() {
        eprintln!("postern: warning: not using the settings of the service; run the command with `sudo postern-admin`");
    }
}
