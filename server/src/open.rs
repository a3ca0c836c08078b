//! Opens the services on a store, for a portal or for a command.

use std::sync::Arc;

use anyhow::Result;
use postern_app::Services;
use postern_backup::BackupSealer;
use postern_backup_files::{BackupDirectory, BackupSource, Comparison};
use postern_cli::CommandServices;
use postern_config::Config;
use postern_core::metrics::best_effort;
use postern_core::port::{Clock, Entropy};
use postern_core::seal::MasterBytes;
use postern_identity::Adapters;
use postern_mail::DueLanes;
use postern_maintenance::{OpenError, Purpose, Timekeeper, class_of, current_stamp, version_key};
use postern_platform::telemetry::Logger;
use postern_platform::workers::Workers;
use postern_platform::{SystemClock, SystemEntropy};
use postern_sign_in::factors::{self, FactorModule};
use postern_store::OpenStore;
use postern_vault::VaultRepository;
use postern_web::ui::factor::FactorCatalog;

use crate::organisation;

/// The dependencies that tests replace.
#[derive(Clone)]
pub struct Platform {
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    /// `None` when another subscriber writes the logs.
    pub logger: Option<Logger>,
    /// Second factors to register in addition to the built-in kinds.
    pub extra_factors: Vec<Arc<dyn FactorModule>>,
}

impl Default for Platform {
    fn default() -> Self {
        Self { clock: Arc::new(SystemClock), entropy: Arc::new(SystemEntropy), logger: None, extra_factors: Vec::new() }
    }
}

/// Opens the services on a store that has passed its inspection. Also returns what its backups need.
pub(crate) async fn open_services(
    config: &Config,
    store: &OpenStore,
    platform: &Platform,
    keys: &[MasterBytes],
    due_lanes: Arc<DueLanes>,
) -> Result<(Arc<Services>, BackupSource)> {
    store.set_fence(&version_key(), current_stamp());
    store.set_classifier(class_of);

    let mut comparison = None;
    if let Some(settings) = config.backup.clone() {
        let sealer = BackupSealer::new(keys, Arc::clone(&platform.entropy)).ok_or(OpenError::NoMasterKey)?;
        comparison = Some(Arc::new(Box::pin(Comparison::start(settings, store.clone(), sealer)).await?));
    }

    let adapters = Adapters {
        store: store.store(),
        session_records: store.session_records(Arc::clone(&platform.clock)),
        clock: Arc::clone(&platform.clock),
        entropy: Arc::clone(&platform.entropy),
        blocking_pool: Arc::new(Workers::per_core()?),
        on_email_queued: Arc::new(move |lane| due_lanes.add(lane)),
    };
    let methods = factor_modules(config, platform).methods();
    let services = Services::open(adapters, keys, config.portal_settings(), methods).await?;
    organisation::configure(config, &services);

    let service = services.backups.clone();
    let directory = comparison.map(|comparison| BackupDirectory {
        path: comparison.settings.dir.clone(),
        service: service.clone(),
        comparison,
    });
    let backup = BackupSource { service, store: store.clone(), vault_pages: VaultRepository::page_keys, directory };
    Ok((Arc::new(services), backup))
}

/// Opens the services for a CLI command. Queued emails are left for the server to send.
///
/// # Errors
///
/// Fails if the store is unavailable or empty, or if the master key is missing or wrong.
pub async fn open_for_command(config: &Config) -> Result<(Arc<Services>, BackupSource)> {
    let keys = config.required_master_keys()?;
    let (services, backup) = open_on_store(config, &config.store().open().await?, &keys).await?;
    // Complete an upgrade or a restore that was interrupted. A failure is only logged, so that it cannot prevent a
    // backup.
    best_effort("rebuild", services.maintenance.rebuild_if_needed().await);
    Ok((services, backup))
}

/// Like [`open_for_command`], but uses an already open store.
pub(crate) async fn open_on_store(
    config: &Config,
    store: &OpenStore,
    keys: &[MasterBytes],
) -> Result<(Arc<Services>, BackupSource)> {
    postern_cli::inspect(config, store, Purpose::Command).await?;
    let (services, backup) = open_services(config, store, &Platform::default(), keys, Arc::default()).await?;
    // Load the settled time, which protects old data from a wrong clock. A command uses that time, but only a server
    // advances it.
    Timekeeper::load(services.backend.clone(), &services.audit).await;
    services.maintenance.claim_store(Purpose::Command).await?;
    Ok((services, backup))
}

/// Returns the services that commands use.
pub(crate) fn command_services(services: &Services, backup: BackupSource) -> CommandServices {
    CommandServices {
        backend: services.backend.clone(),
        admin: services.admin.clone(),
        mfa_api: services.mfa_api.clone(),
        maintenance: services.maintenance.clone(),
        organisation: organisation::command_services(services),
        upkeep: services.upkeep.clone(),
        backup,
    }
}

pub(crate) fn factor_modules(config: &Config, platform: &Platform) -> FactorCatalog {
    factors::built_in(config.totp_skew.into()).with(platform.extra_factors.iter().cloned())
}
