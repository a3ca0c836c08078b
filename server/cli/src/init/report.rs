//! The result of the command: what it wrote, what may not work yet, and what to do next.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;

use postern_config::HAS_ORGANISATION;
use postern_config::{Config, ConfigSources, Mail, SETTINGS, Secrecy, Setting};
use postern_core::rules::Availability;
use postern_listener::bind;
use postern_platform::shell;
use serde::Serialize;
use tokio::net::lookup_host;

use super::layout::Layout;
use super::tls::Termination;
use crate::output::outln;
use crate::{launch, service};

#[derive(Serialize)]
pub(super) struct Report {
    config_file: PathBuf,
    master_key_file: PathBuf,
    is_master_key_new: bool,
    public_origin: String,
    address: SocketAddr,
    tls: Termination,
    /// The URL that the reverse proxy must forward to, if one is needed.
    proxy_target: Option<String>,
    is_walkthrough_off: bool,
    holds_emails: bool,
    warnings: Vec<String>,
    /// The two commands to run next. The first starts Postern, and the second creates the first account.
    next_commands: [String; 2],
    /// The command that restores a backup. Only somebody who already had a master key can have one.
    restore_command: Option<String>,
}

impl Report {
    pub fn new(
        config: &Config,
        layout: &Layout,
        tls: Termination,
        is_master_key_new: bool,
        warnings: Vec<String>,
    ) -> Self {
        let mut target = config.address;
        if target.ip().is_unspecified() {
            target.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        let [restore, start, first_account] = commands(layout);
        Self {
            config_file: layout.config_path(),
            master_key_file: layout.master_key_path(),
            is_master_key_new,
            public_origin: config.public_origin.to_string(),
            address: config.address,
            tls,
            proxy_target: needs_proxy(config).then(|| format!("http://{target}")),
            is_walkthrough_off: config.settings.features.walkthrough == Availability::Off,
            holds_emails: matches!(config.mail, Mail::Held),
            warnings,
            next_commands: [start, first_account],
            restore_command: (!is_master_key_new).then_some(restore),
        }
    }

    pub fn print(&self) {
        for warning in &self.warnings {
            eprintln!("postern: warning: {warning}");
        }
        outln!("\nWrote {}.\n", self.config_file.display());
        let age = if self.is_master_key_new { "new" } else { "existing" };
        outln!("The {age} master key is in {}.", self.master_key_file.display());
        outln!("Keep a copy in a safe place, separately from your backups. Without it, all data is lost.\n");
        if self.is_walkthrough_off {
            outln!("The walkthrough is turned off. To offer it at {}/try,", self.public_origin);
            outln!("change features.walkthrough to \"accounts\" or \"everyone\" in postern.toml.\n");
        }
        if self.holds_emails {
            outln!("Postern sends no emails, so nobody is told about changes to their account, and nobody can");
            outln!(
                "report a change that they did not make. To read the emails that Postern holds for somebody,\n\
                 use the command `mail show ADDRESS`.\n"
            );
        }
        if let Some(target) = &self.proxy_target {
            outln!("Your reverse proxy must forward {} to {target},", self.public_origin);
            outln!("keep the Host header, and set X-Forwarded-For.\n");
        }
        let [start, first_account] = &self.next_commands;
        let purpose =
            if HAS_ORGANISATION { "get the link that creates the first administrator" } else { "invite yourself" };
        if let Some(restore) = &self.restore_command {
            outln!("If you have a backup, restore it before you start Postern. Your accounts come back with it:\n");
            outln!("  {restore}\n  {start}\n");
            outln!("Otherwise, start Postern. If it has no accounts yet, {purpose}:\n");
        } else {
            outln!("Next, start Postern. While it runs, {purpose}:\n");
        }
        outln!("  {start}\n  {first_account}");
    }
}

fn needs_proxy(config: &Config) -> bool {
    config.public_origin.is_https() && config.tls.is_none()
}

/// Returns the commands that restore a backup, start Postern and create the first account.
fn commands(layout: &Layout) -> [String; 3] {
    let restore = "restore BACKUP";
    let first_account = if HAS_ORGANISATION { "setup-link" } else { "accounts invite ADDRESS" };

    if layout.service_user.is_some() {
        [
            format!("sudo postern-admin {restore}"),
            "sudo systemctl start postern".to_owned(),
            format!("sudo postern-admin {first_account}"),
        ]
    } else if service::is_container() {
        [
            format!("docker compose run --rm postern {restore}"),
            "docker compose up --detach --wait".to_owned(),
            format!("docker compose exec postern postern {first_account}"),
        ]
    } else {
        let file = shell::quote(&layout.config_path().display().to_string());
        [restore, "serve", first_account].map(|command| format!("{} --config {file} {command}", launch::program()))
    }
}

/// Returns warnings about things that do not work yet, but that the operator can fix later without changing any answer,
/// such as a missing DNS record.
pub(super) async fn warnings(config: &Config, layout: &Layout, sources: &ConfigSources) -> Vec<String> {
    let mut warnings = network_warnings(config).await;
    if let Some(backup) = config.backup.as_ref().filter(|backup| layout.is_read_only(&backup.dir)) {
        let dir = backup.dir.display();
        warnings.push(format!(
            "the service cannot write backups to {dir} yet; make the user postern its owner, and add \
             ReadWritePaths={dir} to the service"
        ));
    }
    for variable in SETTINGS.iter().filter(|setting| setting.secrecy != Secrecy::Public).map(Setting::variable) {
        if sources.variables.iter().any(|(name, value)| *name == variable && !value.trim().is_empty()) {
            warnings.push(format!(
                "the secret in {variable} is now in a file; unset the variable, because Postern refuses to have both"
            ));
        }
    }
    warnings
}

async fn network_warnings(config: &Config) -> Vec<String> {
    let mut warnings = Vec::new();
    let origin = &config.public_origin;
    if !origin.is_loopback() && lookup_host((origin.host(), origin.port())).await.is_err() {
        warnings.push(format!("{} does not resolve; add a DNS record for it", origin.host()));
    }

    let redirect = config.tls.as_ref().and_then(|tls| tls.redirect);
    for (setting, address) in [("address", Some(config.address)), ("tls.redirect_address", redirect)] {
        if let Some(address) = address
            && let Err(error) = bind(setting, address).await
        {
            warnings.push(error.to_string());
        }
    }

    let trusts_only_this_machine = config.trusted_proxies.iter().all(|network| network.addr().is_loopback());
    if needs_proxy(config) && !config.address.ip().is_loopback() && trusts_only_this_machine {
        warnings.push(
            "if your reverse proxy does not connect from 127.0.0.1 or ::1, add its address to trusted_proxies"
                .to_owned(),
        );
    }
    warnings
}
