//! Implements the `Portal` trait, through which the command-line interface starts the server and opens its services.

use anyhow::Result;
use async_trait::async_trait;
use postern_backup::Restorer;
use postern_cli::{CommandServices, Portal};
use postern_config::{Config, ConfigSources};
use postern_core::model::Timestamp;
use postern_core::seal::MasterBytes;
use postern_platform::telemetry::Logger;
use postern_store::OpenStore;
use postern_vault::VaultRepository;

use crate::open::{self, Platform};
use crate::serve;

/// The portal with all of its features, using the system's clock and random number generator.
pub struct Postern;

#[async_trait(?Send)]
impl Portal for Postern {
    async fn serve(&self, config: &Config, sources: ConfigSources, logger: Logger) -> Result<()> {
        serve::run(config, sources, logger).await
    }

    async fn open(&self, config: &Config) -> Result<CommandServices> {
        let (services, backup) = open::open_for_command(config).await?;
        Ok(open::command_services(&services, backup))
    }

    async fn open_on_store(&self, config: &Config, store: &OpenStore, keys: &[MasterBytes]) -> Result<CommandServices> {
        let (services, backup) = open::open_on_store(config, store, keys).await?;
        Ok(open::command_services(&services, backup))
    }

    fn restorer(&self, config: &Config, keys: &[MasterBytes], now: Timestamp) -> Option<Restorer> {
        let platform = Platform::default();
        let methods = open::factor_modules(config, &platform).methods();
        Restorer::new(keys, platform.entropy, &methods, VaultRepository::page_keys, now)
    }
}
