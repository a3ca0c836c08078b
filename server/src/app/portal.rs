//! Opens the portal on a store, for the serving process and for commands.

use std::sync::Arc;

use postern_app::Services;
use postern_app::backend::{Adapters, Settings};
use postern_app::factors::FactorModules;
use postern_app::maintenance::{Checked, OpenError};
use postern_core::seal::MasterBytes;

use super::{Platform, ServeError};
use crate::config::Config;
use crate::store::{self, OpenStore};
use crate::workers::Workers;

/// Returns the master keys. One is generated only for a store that was never sealed.
pub(super) async fn masters(
    config: &Config,
    opened: &OpenStore,
    platform: &Platform,
) -> Result<Vec<MasterBytes>, ServeError> {
    if let Some(masters) = config.known_master_keys()? {
        return Ok(masters);
    }
    match postern_app::maintenance::check(&*opened.store(), &[], None, platform.clock.now()).await {
        Ok(_) => Ok(config.master_keys(&*platform.entropy)?),
        Err(OpenError::NoMasterKey) => Err(config.no_master_keys().into()),
        Err(cannot) => Err(cannot.into()),
    }
}

/// Opens the portal on an open store.
pub(super) async fn over(
    config: &Config,
    opened: &OpenStore,
    platform: &Platform,
    masters: &[MasterBytes],
    factors: &FactorModules,
    on_email_queued: Arc<dyn Fn() + Send + Sync>,
) -> Result<Arc<Services>, ServeError> {
    let outside = Adapters {
        store: opened.store(),
        clock: Arc::clone(&platform.clock),
        entropy: Arc::clone(&platform.entropy),
        heavy: Arc::new(Workers::of_machine()?),
        on_email_queued,
    };
    let settings = Settings { expected_store: store::read_marker(&config.data_dir)?, ..settings(config) };
    let portal = Services::open(outside, masters, settings, factors.methods()).await.map_err(|why| match why {
        OpenError::StoreEmptied(_) | OpenError::OtherStore { .. } => {
            ServeError::OtherStore { why, marker: store::marker_path(&config.data_dir) }
        }
        why => ServeError::Portal(why),
    })?;
    Ok(Arc::new(portal))
}

/// Opens the portal for a command. Its emails are sent by the serving process, and only that one creates a
/// store.
pub async fn portal(config: &Config) -> Result<Arc<Services>, ServeError> {
    let platform = Platform::default();
    let masters = config.known_master_keys()?.ok_or_else(|| config.no_master_keys())?;
    let opened = store::open(config).await?;
    match postern_app::maintenance::check(&*opened.store(), &masters, None, platform.clock.now()).await? {
        Checked::Empty => return Err(anyhow::anyhow!("the store is empty: start the portal first").into()),
        Checked::Opens { .. } => {}
    }
    portal_on(config, &opened, &masters).await
}

/// Opens the portal for a command on a store that is already open.
pub async fn portal_on(
    config: &Config,
    opened: &OpenStore,
    masters: &[MasterBytes],
) -> Result<Arc<Services>, ServeError> {
    let platform = Platform::default();
    over(config, opened, &platform, masters, &factors(config, &platform), Arc::new(|| {})).await
}

/// Returns the kinds of second factor that this portal offers.
pub(super) fn factors(config: &Config, platform: &Platform) -> FactorModules {
    FactorModules::built_in(config.totp_skew.into()).with(platform.more_factors.iter().cloned())
}

fn settings(config: &Config) -> Settings {
    Settings {
        name: config.portal_name.clone(),
        origin: config.public_origin.as_str().to_owned(),
        support: config.support_contact.clone(),
        sign_up: config.sign_up.clone(),
        require_second_factor: config.require_second_factor,
        browser_trust: config.browser_trust,
        activity_lasts: config.activity_lasts,
        unused_lasts: config.unused_lasts,
        expected_store: None,
        emails_per_network: config.emails_per_network,
        emails_per_hour: config.emails_per_hour,
    }
}
