//! Finds out whether this configuration may use its store. Every start and every command asks here, and
//! [`Facts::decide`] has the rules.

use anyhow::{Result, anyhow};
use postern_config::{Config, HAS_ORGANISATION};
use postern_core::port::Clock as _;
use postern_core::seal::Sealer;
use postern_maintenance::{Facts, OpenError, Opener, Purpose, StoreState};
use postern_platform::SystemClock;
use postern_store::{OpenStore, has_instances, marker_path, read_marker};

/// Reads the facts of `store`, whatever its layout, and decides whether it may be used for `purpose`. Writes nothing.
///
/// # Errors
///
/// Fails with the reason against it, or if the store is unavailable.
pub async fn inspect(config: &Config, store: &OpenStore, purpose: Purpose) -> Result<StoreState> {
    let readable = postern_migrations::readable(store).await?;
    let mut facts = Facts::read(&*readable, SystemClock.now()).await?;

    facts.redis_fault = store.durability_fault().await;
    if store.is_shared() && facts.depends_on_instances(Sealer::new(&config.existing_master_keys()?).as_ref()) {
        facts.has_instances = has_instances(&*readable).await?;
    }
    decide(config, &facts, purpose)
}

/// Like [`inspect`], for facts that are already known. Errors name the files of this installation.
pub(crate) fn decide(config: &Config, facts: &Facts, purpose: Purpose) -> Result<StoreState> {
    let sealer = Sealer::new(&config.existing_master_keys()?);
    let expected_store = read_marker(&config.data_dir)?;
    let opener = Opener {
        sealer: sealer.as_ref(),
        expected_store: expected_store.as_deref(),
        is_demo: config.is_demo(),
        is_deployment: config.is_deployment(),
        has_organisation: HAS_ORGANISATION,
        is_shared: config.store().is_shared(),
    };

    facts.decide(opener, purpose).map_err(|error| match error {
        OpenError::NoMasterKey => config.missing_master_key_error().into(),
        OpenError::StoreEmptied(_) | OpenError::OtherStore { .. } => {
            anyhow!("{error}. To start with an empty store, remove {}", marker_path(&config.data_dir).display())
        }
        error => error.into(),
    })
}
