//! Probes of the store and the mail server. They change nothing, and can run beside a running portal.

use std::io;
use std::path::Path;

use anyhow::{Context as _, Result};
use postern_backup::StoreState;
use postern_config::{Config, Mail};
use postern_core::port::Clock as _;
use postern_platform::{SystemClock, SystemEntropy};

use super::operator::{Connection, Request};

/// Checks the store. Returns a summary.
pub async fn probe_store(config: &Config) -> Result<String> {
    if !config.store().is_shared() {
        let dir = &config.data_dir;
        if let Some(summary) = check_running_portal(config).await? {
            return Ok(summary);
        }
        if !config.store().exists() {
            check_writable(dir).with_context(|| format!("cannot create data_dir {}", dir.display()))?;
            return Ok(format!("not created yet; the first start creates it in {} (data_dir)", dir.display()));
        }
    }

    let open_store = config.store().open().await?;
    open_store.store().ping().await?;
    open_store.probe_shards().await?;

    let master_keys = config.existing_master_keys()?.unwrap_or_default();
    let now = SystemClock.now();
    let expected = postern_store::read_marker(&config.data_dir)?;
    if config.is_demo() {
        postern_backup::check_not_portal(&*open_store.store(), now).await?;
    } else {
        postern_backup::check_not_demo(&*open_store.store(), now).await?;
    }
    let state = postern_backup::check(&*open_store.store(), &master_keys, expected.as_deref(), now).await?;

    let status = open_store.status().await;
    let kind = if status.is_shared { "Redis" } else { "the embedded store" };
    let version = status.version.map(|version| format!(" {version}")).unwrap_or_default();
    Ok(match state {
        StoreState::Initialized { identity, .. } if expected.is_some() => {
            format!("{kind}{version} responds, the master key opens it, and its ID is unchanged ({identity})")
        }
        StoreState::Initialized { .. } => format!("{kind}{version} responds, and the master key opens it"),
        StoreState::Empty => format!("{kind}{version} responds; it is empty, so it accepts any master key"),
    })
}

/// Lets the running portal check its store, since only one process can open the embedded store. Returns `None` if no
/// portal is running.
async fn check_running_portal(config: &Config) -> Result<Option<String>> {
    let master_keys = config.existing_master_keys()?.unwrap_or_default();
    let canary = postern_backup::seal_canary(&master_keys, &SystemEntropy);
    let Some(connection) = Connection::open(&config.data_dir).await? else { return Ok(None) };
    connection.send(&Request::CheckConfig { canary }, |_| Ok(())).await.context("the running portal")?;
    Ok(Some(format!("the portal running in {} responds and has the same master key", config.data_dir.display())))
}

/// Checks the mail server. Returns a summary.
pub async fn probe_mail(config: &Config) -> Result<String> {
    let Mail::Smtp(settings) = &config.mail else {
        return Ok("not configured; the demo shows emails at /outbox".to_owned());
    };
    postern_mail::probe(config).await?;
    let server = &settings.server;
    let from = &settings.from.email;
    Ok(format!("{}:{} accepts emails from {from}", server.host, server.port))
}

/// Checks that this user could create a store, by creating a file and deleting it at once.
pub(super) fn check_writable(dir: &Path) -> io::Result<()> {
    let existing = dir.ancestors().find(|path| path.exists()).unwrap_or_else(|| Path::new("."));
    let probe = existing.join(format!(".postern-check-{}", std::process::id()));
    std::fs::OpenOptions::new().write(true).create_new(true).open(&probe)?;
    std::fs::remove_file(probe)
}
