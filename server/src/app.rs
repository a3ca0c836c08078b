//! Assembles a portal from its services, routes and background tasks, and runs it.

use std::io::{self, IsTerminal as _};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use axum::Router;
use futures::FutureExt as _;
use postern_admin::status_api::{AdminState, Operators, Process};
use postern_admin::{AdminAuthenticator, StatusCredentials};
use postern_app::Services;
use postern_backup_files::{BackupHealth, BackupSchedule, BackupSource};
use postern_checks::{Checker, Serving};
use postern_config::{AdminCredentials, Config, Mail};
use postern_core::metrics::best_effort;
use postern_core::port::Store;
use postern_edge::health::{Health, StoreHealth};
use postern_identity::email::HeldEmails;
use postern_listener::{CertificateResolver, ConnectionCaps, Listener, TrustedProxies};
use postern_mail::{DueLanes, Hold, MailHealth, Outbox, Queue, QueueOptions, QueuedEmails, ReloadableTransport, Smtp};
use postern_maintenance::{Purpose, Timekeeper};
use postern_platform::telemetry::{Logger, metrics};
use postern_quorum::Streams;
use postern_store::OpenStore;
use postern_tasks::{Poller, Tasks, audit, clock, upkeep};
use postern_vault::{Vaults, sweep_vaults};
use postern_web::session::SessionLoader;
use tokio::net::TcpListener;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::listeners::{add_listener, set_up_tls};
use crate::open::{Platform, command_services, factor_modules, open_services};
use crate::organisation::{self, Listeners};
use crate::process::{RunningProcess, follow_log_filter};
use crate::router::{self, RouterConfig};

/// How long shutdown waits for requests in flight.
pub const SHUTDOWN_GRACE: Duration = Duration::from_secs(10);
const METRICS_CONNECTIONS: ConnectionCaps = ConnectionCaps { total: 32, per_network: 32 };

/// A portal that is ready to serve.
pub struct App {
    /// All routes, wrapped in the edge middleware. Requests can be passed to it directly, without a listener.
    pub router: Router,
    pub metrics_address: Option<SocketAddr>,
    pub organisation: Listeners,
    pub services: Arc<Services>,
    pub(crate) store: OpenStore,
    pub(crate) health: Health,
    pub(crate) mail: Arc<ReloadableTransport>,
    pub(crate) process: Arc<dyn Process>,
    pub(crate) backup: BackupSource,
    backup_health: Arc<BackupHealth>,
    backups: Option<Arc<BackupSchedule>>,
    listener: Listener,
    tasks: Tasks,
}

impl App {
    /// Opens the store, creating it if necessary, and assembles the portal.
    ///
    /// # Errors
    ///
    /// Fails if the store, the master key, the certificate or an auxiliary listener's address cannot be used.
    pub async fn open(config: &Config, platform: Platform) -> Result<Self> {
        if config.needs_data_dir() {
            config.make_data_dir()?;
        }
        let certificate =
            CertificateResolver::load(config.certificate_files(), config.public_origin.host(), &config.internal_hosts)?;

        let (mut store, is_upgraded) = Box::pin(postern_cli::open_at_start(config, platform.clock.now())).await?;
        // A demo or a portal on localhost runs on any Redis. `postern doctor` still gives its advice everywhere.
        if config.is_deployment() {
            store.require_persistence();
            store.log_risks().await;
        }
        if config.metrics_address.is_some() {
            metrics::install(platform.clock.now());
            store = store.with_metrics();
        }

        let due_lanes = Arc::new(DueLanes::default());
        // Without a master key, the inspection has admitted only an empty store, for which this generates one.
        let keys = config.master_keys(&*platform.entropy)?;
        let (services, backup) = open_services(config, &store, &platform, &keys, Arc::clone(&due_lanes)).await?;
        // A closed portal starts too, but admits nobody.
        store.check_loss().await?;
        backup.directory.iter().for_each(|directory| directory.comparison.look_for_instances());
        services.maintenance.claim_store(Purpose::Serve).await?;
        services.maintenance.record_settings().await;
        if is_upgraded {
            best_effort("rebuild", services.maintenance.rebuild_if_needed().await);
        }
        // Only the server writes the store ID file, because a command may run as another user or in another directory.
        if postern_store::read_marker(&config.data_dir)?.is_none() {
            postern_store::write_marker(&config.data_dir, services.maintenance.store_identity());
        }

        let mail = Arc::new(ReloadableTransport::new(match &config.mail {
            Mail::Demo => {
                Arc::new(Outbox { demo: services.demo.outbox.clone(), has_terminal: io::stderr().is_terminal() })
            }
            Mail::Held => Arc::new(Hold(HeldEmails::new(Arc::clone(&services.backend)))),
            Mail::Smtp(settings) => Arc::new(Smtp::new(settings)?),
        }));
        let clock = Arc::clone(&platform.clock);
        let emails = QueuedEmails {
            emails: services.emails.clone(),
            repository: services.repository.clone(),
            editor: services.identity.editor.clone(),
        };
        let queue = Queue::new(store.store(), mail.clone(), clock, emails, due_lanes.clone(), QueueOptions::default());

        let health = Health {
            store: Arc::new(StoreHealth::new(services.maintenance.clone()).with_shards_of(store.clone())),
            mail: queue.health(),
            draining: CancellationToken::new(),
        };

        let mut tasks = Tasks::default();
        let deliveries = queue.clone().run(tasks.shutdown_token());
        tasks.add_graceful(|_| deliveries);

        let backup_health = Arc::new(BackupHealth::default());
        let serving = Serving {
            health: health.clone(),
            backups: Arc::clone(&backup_health),
            certificate: config.tls.is_some().then(|| certificate.clone()),
        };
        let checker = Arc::new(command_services(&services, backup.clone()).into_checker(Some(serving)));
        tasks.add(Arc::clone(&checker).run_scrubs());

        let logger = platform.logger.clone().unwrap_or_else(|| Logger::detached(&config.log));
        let process =
            Arc::new(RunningProcess { checker: Arc::clone(&checker), store: store.clone(), mail: queue, logger });

        let listener = Listener {
            caps: ConnectionCaps::within_descriptor_limit(config.max_connections),
            limits: config.connections,
            proxies: TrustedProxies::new(&config.trusted_proxies),
            tls: set_up_tls(config, certificate, &services, &mut tasks).await?,
            is_main: true,
        };
        let router = Router::new();
        let mut app = Self {
            router,
            metrics_address: None,
            organisation: Listeners::default(),
            services,
            store,
            health,
            mail,
            process,
            backup,
            backup_health,
            backups: None,
            listener,
            tasks,
        };

        app.set_up_routes(config, &platform);
        app.set_up_store_tasks(&platform, due_lanes);
        if let Some(address) = config.metrics_address {
            app.set_up_metrics(address, checker, platform.logger).await?;
        }
        app.organisation = organisation::start_tasks(config, &app.services, &app.store, &mut app.tasks).await?;
        Ok(app)
    }

    /// Returns what this instance knows about its mail server.
    pub fn mail_health(&self) -> Arc<MailHealth> {
        Arc::clone(&self.health.mail)
    }

    fn set_up_routes(&mut self, config: &Config, platform: &Platform) {
        let operators = self.set_up_status_api(config, platform);

        let services = &self.services;
        let vaults = Vaults::new(services.backend.clone())
            .with_max_bytes(config.vault_max_bytes)
            .with_unused_ttl(config.vault_delete_unused_after);
        self.tasks.add(sweep_vaults(vaults.clone()));

        let streams = Streams::new(self.listener.caps.per_network);
        let open_streams = streams.clone();
        self.tasks.add_graceful(|shutdown| shutdown.map(move |()| open_streams.close()));

        self.router = router::router(RouterConfig {
            config,
            services,
            factors: factor_modules(config, platform),
            sessions: Arc::new(SessionLoader::new(services.backend.clone(), services.identity.sessions.clone())),
            vaults,
            streams,
            health: self.health.clone(),
            process: Arc::clone(&self.process),
            operators,
            requests_per_network: self.listener.caps.per_network,
        });
    }

    fn set_up_status_api(&mut self, config: &Config, platform: &Platform) -> Option<Operators> {
        let AdminCredentials { user, password } = config.admin.clone()?;
        if let Some(logger) = platform.logger.clone().filter(|_| config.store().is_shared()) {
            self.tasks.add(follow_log_filter(self.services.admin.log_filters(), logger, platform.clock.now()));
        }
        Some(Operators::new(AdminState {
            authenticator: AdminAuthenticator::new(self.services.backend.clone(), StatusCredentials { user, password }),
            process: Arc::clone(&self.process),
            log_filters: self.services.admin.log_filters(),
            clock: Arc::clone(&platform.clock),
            started_at: platform.clock.now(),
        }))
    }

    /// Starts the journal, and schedules backups. Call this after every other start-up step that can fail, so that a
    /// crash loop does not create new files at each start.
    ///
    /// # Errors
    ///
    /// Fails if the journal cannot be started.
    pub async fn start_backups(&mut self, config: &Config) -> Result<()> {
        let source = self.backup.clone();
        let health = Arc::clone(&self.backup_health);
        self.backups = Box::pin(BackupSchedule::start(config.backup.as_ref(), source, health)).await?.map(Arc::new);
        if let Some(backups) = self.backups.clone() {
            self.tasks.add(backups.run());
        }
        Ok(())
    }

    fn set_up_store_tasks(&mut self, platform: &Platform, due_lanes: Arc<DueLanes>) {
        let Self { services, store, tasks, .. } = self;
        audit::schedule(tasks, services.audit.clone(), store.clone());
        upkeep::schedule(tasks, services.upkeep.clone(), services.maintenance.clone());

        let poller = Poller {
            store: store.clone(),
            clock: Arc::clone(&platform.clock),
            registry: services.applications.clone(),
            audit: services.audit.clone(),
            editor: services.identity.editor.clone(),
            on_logout_due: organisation::on_logout_due(services),
            on_email_due: Box::new(move |lane| due_lanes.add(lane)),
        };
        tasks.add(poller.run());

        tasks.add(store.clone().run_garbage_collector(Arc::clone(&platform.clock)));
    }

    async fn set_up_metrics(
        &mut self,
        address: SocketAddr,
        checker: Arc<Checker>,
        logger: Option<Logger>,
    ) -> Result<()> {
        let mail = Arc::clone(&self.health.mail);
        let maintenance = self.services.maintenance.clone();
        let router = metrics::router(move || {
            metrics::set(metrics::MAIL_UP, mail.problem().is_none().into());
            ::metrics::counter!(metrics::DROPPED_LOG_LINES).absolute(logger.as_ref().map_or(0, Logger::dropped_lines));
            if let Some(time) = maintenance.store_emptied_at() {
                metrics::set(metrics::STORE_EMPTIED, time.unix_secs());
            }

            let checker = Arc::clone(&checker);
            async move { checker.update_gauges().await }
        });
        let address = add_listener(&mut self.tasks, "metrics.address", address, METRICS_CONNECTIONS, router).await?;
        self.metrics_address = Some(address);
        self.tasks.add(metrics::run_upkeep());
        Ok(())
    }

    /// Starts to maintain the *settled time*, which catches up with a jump of the clock only slowly. Old data is
    /// deleted by the settled time, so that a wrong clock cannot destroy it. If this is not called, the portal trusts
    /// its clock.
    pub(crate) async fn keep_settled_time(&mut self) {
        let timekeeper = Timekeeper::load(self.services.backend.clone(), &self.services.audit).await;
        clock::schedule(&mut self.tasks, timekeeper);
    }

    /// Returns the store that the portal has opened.
    pub fn store(&self) -> Arc<dyn Store> {
        self.store.store()
    }

    /// Returns the token that stops [`Self::run`].
    pub fn shutdown_token(&self) -> CancellationToken {
        self.tasks.shutdown_token()
    }

    /// Serves until shutdown, then waits for requests and emails in flight.
    ///
    /// # Errors
    ///
    /// Fails immediately if the store file disappears, the store is moved or upgraded, or a real portal takes it over from
    /// this demo.
    pub async fn run(self, socket: TcpListener) -> Result<()> {
        let shutdown = self.shutdown_token();
        let mut tasks = self.tasks.spawn();
        tokio::select! {
            () = self.listener.serve(socket, self.router, shutdown.clone()) => {}
            () = shutdown.cancelled().then(|()| sleep(SHUTDOWN_GRACE)) => tracing::warn!("stopping with requests in flight"),
            reason = self.store.clone().wait_for_fatal_error() => bail!("store data loss detected: {reason}"),
            reason = self.health.store.watch() => bail!("stopped, because {reason}"),
        }
        while tasks.join_next().await.is_some() {}
        upkeep::finish(&self.services.upkeep).await;
        audit::finish(&self.services.audit).await;
        self.store.flush().await;
        if let Some(backups) = &self.backups
            && let Err(error) = backups.finish().await
        {
            tracing::error!(%error, "the last changes could not be backed up");
        }
        Ok(())
    }
}
