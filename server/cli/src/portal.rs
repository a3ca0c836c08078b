//! The interface through which commands start a portal or open its services. The binary implements it, because only
//! that crate knows all features.

use std::sync::Arc;

use anyhow::Result;
use async_trait::async_trait;
use postern_admin::Admin;
use postern_admin::upkeep::Upkeep;
use postern_backup::Restorer;
use postern_backup_files::BackupSource;
use postern_checks::{Checker, Serving, Sources};
use postern_config::{Config, ConfigSources};
use postern_core::model::Timestamp;
use postern_core::seal::MasterBytes;
use postern_identity::Backend;
use postern_maintenance::Maintenance;
use postern_mfa_api::MfaApi;
use postern_platform::telemetry::Logger;
use postern_store::OpenStore;

use crate::organisation::{self, OrganisationServices};

/// Assembles the portal for a command. A command runs on the main thread, so its future need not be `Send`.
#[async_trait(?Send)]
pub trait Portal {
    /// Serves until a signal stops the process. `sources` are read again on `SIGHUP`.
    ///
    /// # Errors
    ///
    /// Fails if the portal cannot start, or loses its store.
    async fn serve(&self, config: &Config, sources: ConfigSources, logger: Logger) -> Result<()>;

    /// Opens the portal's services for a command, without starting the server. Emails are only queued, and the server
    /// sends them later.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or empty, or if the master key is missing or wrong.
    async fn open(&self, config: &Config) -> Result<CommandServices>;

    /// Like [`open`](Self::open), but uses a store that is already open.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable, or cannot be decrypted with `keys`.
    async fn open_on_store(&self, config: &Config, store: &OpenStore, keys: &[MasterBytes]) -> Result<CommandServices>;

    /// Returns a restorer for the records of all features, or `None` if `keys` is empty.
    fn restorer(&self, config: &Config, keys: &[MasterBytes], now: Timestamp) -> Option<Restorer>;
}

/// The services that commands use.
pub struct CommandServices {
    pub backend: Arc<Backend>,
    pub admin: Admin,
    pub mfa_api: MfaApi,
    pub maintenance: Maintenance,
    pub upkeep: Upkeep,
    pub backup: BackupSource,
    pub organisation: OrganisationServices,
}

impl CommandServices {
    /// Returns a checker that runs the monitored checks on these services. `serving` is `None` unless this process is
    /// the running portal.
    pub fn into_checker(self, serving: Option<Serving>) -> Checker {
        let further_checks = organisation::monitored_checks(&self.organisation);
        let Self { backend, admin, maintenance, backup: BackupSource { store, directory, .. }, .. } = self;
        Checker::new(Sources { backend, admin, maintenance, store, directory, serving, further_checks })
    }
}
