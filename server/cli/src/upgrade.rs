//! `postern upgrade`: checks that this version can open the store. The layout has not changed since 0.2.0, so there is
//! nothing to migrate.

use anyhow::{Result, ensure};
use postern_config::Config;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use serde_json::json;

use crate::output::outln;

/// Reports that the store needs no upgrade. Changes nothing.
///
/// # Errors
///
/// Fails if the store is missing, unavailable, closed or of another version.
pub async fn run(config: &Config, prints_json: bool) -> Result<()> {
    ensure!(config.store().exists(), "there is no store in {}; check data_dir", config.data_dir.display());

    let store = config.store().open().await?;
    postern_backup::check_layout(&*store.store(), SystemClock.now()).await?;

    if prints_json {
        outln!("{}", json!({ "upgraded": false, "backup": null, "problems": [], "excluded": [] }));
    } else {
        outln!("The store needs no upgrade.");
    }
    Ok(())
}
