//! Probes of the store and the mail server. They change nothing, and can run beside a running portal.

use anyhow::{Context as _, Result, anyhow};
use postern_config::{Config, Mail};
use postern_core::port::StoreError;
use postern_maintenance::{Facts, Purpose, StoreState};
use postern_platform::files::check_writable;

use super::commands::{Connection, Request};
use super::inspection::{decide, inspect};
use super::{scratch, upgrade};

/// Checks that the next start could open the store with this configuration. Returns the state of the store, and a
/// summary for the operator.
pub async fn probe_store(config: &Config) -> Result<(StoreState, String)> {
    let dir = config.data_dir.display();
    let is_embedded = !config.store().is_shared();
    // This process cannot open the embedded store while the portal has it open.
    if is_embedded && let Some(connection) = Connection::open(&config.data_dir).await? {
        let output = connection.send(&Request::Inspect, |_| Ok(())).await.context("the running portal")?;
        let state = decide(config, &serde_json::from_value(output.json)?, Purpose::Serve)?;
        return Ok((state, format!("the portal running in {dir} responds and has the same master key")));
    }

    // The first start creates the store and the master key in `data_dir`, so that directory must be writable.
    if !config.store().exists() || config.existing_master_keys()?.is_empty() {
        check_writable(&config.data_dir).with_context(|| format!("cannot create data_dir {dir}"))?;
    }
    if !config.store().exists() {
        let state = decide(config, &Facts::default(), Purpose::Serve)?;
        return Ok((state, format!("the store is not created yet; the first start creates it in {dir} (data_dir)")));
    }

    let store = match config.store().open().await {
        Err(error) if is_embedded && error.needs_upgrade() => {
            check_upgrade_folders(config)?;
            let summary = "the embedded store is too old to be checked, but the next start upgrades it";
            return Ok((StoreState::Outdated, summary.to_owned()));
        }
        result => result?,
    };
    let reason = |error: StoreError| anyhow!(error.into_reason());
    store.store().ping().await.map_err(reason)?;
    store.self_test().await.map_err(reason)?;
    let state = inspect(config, &store, Purpose::Serve).await?;

    let kind = if is_embedded { "the embedded store" } else { "Redis" };
    let version = store.status().await.version.map_or_default(|version| format!(" {version}"));
    let summary = match &state {
        StoreState::Empty => format!("{kind}{version} responds; it is empty, so it accepts any master key"),
        StoreState::Outdated => {
            check_upgrade_folders(config)?;
            "the master key opens the embedded store, and the next start upgrades it".to_owned()
        }
        StoreState::Current(id) => format!("{kind}{version} responds, and the master key opens it (store ID {id})"),
    };
    Ok((state, summary))
}

/// Checks that an upgrade could write its temporary file and its backup.
fn check_upgrade_folders(config: &Config) -> Result<()> {
    scratch::create(config, 0)?;
    let dir = upgrade::backup_dir(config);
    check_writable(&dir).with_context(|| format!("the upgrade cannot write its backup to {}", dir.display()))
}

/// Checks the mail server. Returns a summary.
pub async fn probe_mail(config: &Config) -> Result<String> {
    let settings = match &config.mail {
        Mail::Demo => return Ok("not configured; the demo shows emails at /outbox".to_owned()),
        Mail::Held => return Ok("emails are held for `postern mail show` (mail.hold)".to_owned()),
        Mail::Smtp(settings) => settings,
    };
    postern_mail::probe(config).await?;
    let server = &settings.server;
    let from = &settings.from.email;
    Ok(format!("{}:{} accepts emails from {from}", server.host, server.port))
}
