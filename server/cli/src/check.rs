//! Probes of the store and the mail server. They change nothing, and can run beside a running portal.

use anyhow::{Context as _, Result, anyhow, bail};
use postern_backup::{OpenError, StoreState};
use postern_config::HAS_ORGANISATION;
use postern_config::{Config, Mail};
use postern_core::port::{Clock as _, StoreError};
use postern_platform::files::check_writable;
use postern_platform::{SystemClock, SystemEntropy};

use super::commands::{Connection, Request};
use super::loss::check_not_behind;
use super::start_conditions::StartConditions;
use super::{scratch, upgrade};

/// Checks that the next start could open the store with this configuration. Returns a summary for the operator.
pub async fn probe_store(config: &Config) -> Result<String> {
    let is_embedded = !config.store().is_shared();
    if is_embedded && let Some(summary) = check_running_portal(config).await? {
        return Ok(summary);
    }

    let dir = &config.data_dir;
    let master_keys = config.existing_master_keys()?;
    // The first start creates the store and the master key in `data_dir`, so that directory must be writable.
    if !config.store().exists() || master_keys.is_empty() {
        check_writable(dir).with_context(|| format!("cannot create data_dir {}", dir.display()))?;
    }

    let expected = postern_store::read_marker(dir)?;
    if !config.store().exists() {
        if let Some(identity) = expected {
            bail!(OpenError::StoreEmptied(identity));
        }
        return Ok(format!("the store is not created yet; the first start creates it in {} (data_dir)", dir.display()));
    }

    let open_store = match config.store().open().await {
        Err(error) if is_embedded && error.needs_upgrade() => {
            check_upgrade_folders(config)?;
            return Ok("the embedded store is too old to be checked, but the next start upgrades it".to_owned());
        }
        result => result?,
    };
    let store = &*open_store.store();
    let reason = |error: StoreError| anyhow!(error.into_reason());
    store.ping().await.map_err(reason)?;
    open_store.self_test().await.map_err(reason)?;
    if config.is_deployment() {
        open_store.require_durability().await?;
    }

    let now = SystemClock.now();
    postern_backup::check_build(store, HAS_ORGANISATION, now).await?;
    upgrade::check_owner(config, store, now).await?;
    if is_embedded && upgrade::find(config, &open_store, &master_keys, now).await?.is_some() {
        check_not_behind(config, store, &master_keys).await?;
        check_upgrade_folders(config)?;
        return Ok("the master key opens the embedded store, and the next start upgrades it".to_owned());
    }

    let state = postern_backup::check(store, &master_keys, expected.as_deref(), HAS_ORGANISATION, now).await?;
    if !open_store.has_lost_access_change().await? {
        check_not_behind(config, store, &master_keys).await?;
    }

    let status = open_store.status().await;
    let kind = if status.is_shared { "Redis" } else { "the embedded store" };
    let version = status.version.map_or_default(|version| format!(" {version}"));
    Ok(match state {
        StoreState::Initialized { identity, .. } if expected.is_some() => {
            format!("{kind}{version} responds, the master key opens it, and its ID is unchanged ({identity})")
        }
        StoreState::Initialized { .. } => format!("{kind}{version} responds, and the master key opens it"),
        StoreState::Empty => format!("{kind}{version} responds; it is empty, so it accepts any master key"),
    })
}

/// Checks that an upgrade could write its temporary file and its backup.
fn check_upgrade_folders(config: &Config) -> Result<()> {
    scratch::create(config, 0)?;
    let dir = upgrade::backup_dir(config);
    check_writable(&dir).with_context(|| format!("the upgrade cannot write its backup to {}", dir.display()))
}

/// Asks the running portal to check its store, because this process cannot open the embedded store while the portal has
/// it open. Returns a summary, or `None` if no portal is running.
async fn check_running_portal(config: &Config) -> Result<Option<String>> {
    let master_keys = config.existing_master_keys()?;
    let canary = postern_backup::seal_canary(&master_keys, &SystemEntropy);
    let Some(connection) = Connection::open(&config.data_dir).await? else { return Ok(None) };
    let output = connection.send(&Request::CheckConfig { canary }, |_| Ok(())).await.context("the running portal")?;

    let conditions: StartConditions = serde_json::from_value(output.json).context("the running portal")?;
    conditions.check(&master_keys, config.is_demo())?;
    Ok(Some(format!("the portal running in {} responds and has the same master key", config.data_dir.display())))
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
