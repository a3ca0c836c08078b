//! Chooses the adapters and connects everything. No other module decides which adapter is used.

mod error;
mod portal;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::middleware::from_fn_with_state;
use postern_app::Services;
use postern_app::admin::Admission;
use postern_app::admin::api::{AdminState, Operators, Process, StoreStatus};
use postern_app::factors::{FactorModule, FactorModules};
use postern_app::gate::Gate;
use postern_app::quorum::Quorum;
use postern_app::session::Sessions;
use postern_app::vault::Vaults;
use postern_app::web::context::AppServices;
use postern_core::model::{Language, MailAddress};
use postern_core::port::{Clock, Entropy, Store};
use tokio::net::TcpListener;
use tokio::sync::{Notify, watch};
use tokio::task::JoinSet;

use crate::assets;
use crate::backup::BackupSchedule;
use crate::config::{CertificateSource, Config, ConnectionLimits, FrontPage, Mail};
use crate::connections::{BindError, Bounds, ChallengeSource, Listener, Peers, Tls};
use crate::figures::{ConnectionCounters, PortalMetrics};
use crate::health::{Health, StoreHealth};
use crate::http;
use crate::http::network::Proxies;
use crate::http::shared::shared;
use crate::listener::acme::{CertificateOrders, HandshakeChallenges};
use crate::listener::metrics::{MetricsListener, Watched};
use crate::mail::{self, Carrier, Outbox, PortalLetters, Queue, ReplaceableCarrier, Smtp};
use crate::platform::{SystemClock, SystemEntropy};
use crate::quorum::Streams;
use crate::router::{self, RouterConfig};
use crate::signals::{Draining, stopped};
use crate::store::{self, OpenStore};
use crate::telemetry::shared_log_filter;
use crate::telemetry::{RateLimit, Telemetry, TelemetryError};
use crate::vault_sweep::sweep_vaults;

pub use error::ServeError;
pub use portal::{portal, portal_on};

/// How long requests in progress may continue after the process was told to stop.
pub const GRACE: Duration = Duration::from_secs(10);

/// What the machine provides. Tests replace the clock.
#[derive(Clone)]
pub struct Platform {
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    /// `None` when another subscriber writes the logs.
    pub telemetry: Option<Telemetry>,
    /// Kinds of second factor in addition to the built-in ones.
    pub more_factors: Vec<Arc<dyn FactorModule>>,
}

impl Default for Platform {
    fn default() -> Self {
        Self {
            clock: Arc::new(SystemClock),
            entropy: Arc::new(SystemEntropy),
            telemetry: None,
            more_factors: Vec::new(),
        }
    }
}

/// A portal with its adapters, ready to serve.
pub struct App {
    router: Router,
    queue: Queue,
    opened: OpenStore,
    health: Arc<StoreHealth>,
    measured: Option<(MetricsListener, PortalMetrics)>,
    streams: Streams,
    peers: Peers,
    limits: ConnectionLimits,
    shares_log_filter: bool,
    https: bool,
    draining: Draining,
    mail: Arc<ReplaceableCarrier>,
    platform: Platform,
    vaults: Vaults,
    gate: Gate,
    backups: BackupSchedule,
    tls: Option<Tls>,
    orders: Option<CertificateOrders>,
    portal: Arc<Services>,
}

impl App {
    pub async fn open(config: &Config, platform: Platform) -> Result<Self, ServeError> {
        if config.needs_data_dir() {
            config.make_data_dir()?;
        }
        let (host, client_hosts) = (config.public_origin.host(), &config.client_hosts);
        let tls = config.tls.as_ref().map(|tls| Tls::load(&tls.certificate, host, client_hosts)).transpose()?;
        let measured = measured(config, &platform).await?;
        let figures = measured.as_ref().map(|(_, figures)| figures);
        let mut opened = store::await_open(config).await?;
        if let Some(figures) = figures {
            opened = opened.measured(figures);
        }
        let wake = Arc::new(Notify::new());
        let woken = Arc::clone(&wake);
        let on_email_queued = Arc::new(move || woken.notify_one());
        let masters = portal::masters(config, &opened, &platform).await?;
        let factors = portal::factors(config, &platform);
        let portal = portal::over(config, &opened, &platform, &masters, &factors, on_email_queued).await?;
        // Only the serving process writes the marker: a command may run as another user or in another folder.
        if store::read_marker(&config.data_dir)?.is_none() {
            store::keep_marker(&config.data_dir, portal.maintenance.store_identity());
        }
        let mail = Arc::new(ReplaceableCarrier::new(carrier(config, &portal)?));
        let carrier: Arc<dyn Carrier> = Arc::<ReplaceableCarrier>::clone(&mail);
        let queue = queue(&opened, &carrier, &platform, &portal, wake);
        let queue = queue.counted_by(figures.map(PortalMetrics::letters).unwrap_or_default());
        let bounds = Bounds::within_descriptors(config.max_connections);
        let streams = Streams::new(bounds.per_network);
        let proxies = Proxies::new(&config.trusted_proxies);
        let draining = Draining::default();
        let health = Health {
            store: Arc::new(StoreHealth::new(Arc::clone(&portal))),
            mail: queue.health(),
            draining: draining.clone(),
        };
        let store_health = Arc::clone(&health.store);
        let vaults = Vaults::new(portal.backend.clone());
        let vaults = vaults.within(config.vault_max_bytes).unused_for(config.vault_unused_lasts);
        let gate = Gate::new(portal.holders.clone(), config.gate.clone());
        let process_state = ProcessState {
            health,
            streams: streams.clone(),
            proxies: proxies.clone(),
            vaults: vaults.clone(),
            gate: gate.clone(),
        };
        let router = router(config, &opened, &platform, &portal, factors, process_state)?;
        let router = match figures {
            Some(figures) => router.layer(shared(from_fn_with_state(figures.clone(), http::figures::layer))),
            None => router,
        };
        let peers = Peers { bounds, proxies: proxies.trusted() };
        let (https, health) = (config.public_origin.is_https(), store_health);
        let backups = BackupSchedule::new(config.backup.clone(), &opened, Arc::clone(&portal), figures.cloned())?;
        // After the journal has started, so that it contains the checkpoint.
        if let last_commit @ Some(_) = opened.last_commit() {
            portal.maintenance.add_checkpoint(last_commit).await;
        }
        let orders = config.tls.as_ref().zip(tls.as_ref()).and_then(|(settings, tls)| match &settings.certificate {
            CertificateSource::Files(_) => None,
            CertificateSource::Acme(settings) => {
                let (settings, current) = (settings.clone(), tls.current());
                let (portal, waiting) = (Arc::clone(&portal), RateLimit::default());
                Some(CertificateOrders { settings, portal, current, suggestion: None, waiting })
            }
        });
        Ok(Self {
            router,
            queue,
            opened,
            health,
            measured,
            streams,
            peers,
            limits: config.connections,
            shares_log_filter: config.admin.is_some() && store::is_shared(config),
            https,
            draining,
            mail,
            platform,
            vaults,
            gate,
            backups,
            tls,
            orders,
            portal,
        })
    }

    pub fn portal(&self) -> Arc<Services> {
        Arc::clone(&self.portal)
    }

    pub fn store(&self) -> Arc<dyn Store> {
        self.opened.store()
    }

    /// Returns the routes with all middleware, to be called without a listener.
    pub fn router(&self) -> Router {
        self.router.clone()
    }

    /// Returns the switch that makes `/readyz` answer 503.
    pub fn draining(&self) -> Draining {
        self.draining.clone()
    }

    /// Returns the mail carrier, to be replaced when its settings are read again.
    pub fn mail(&self) -> Arc<ReplaceableCarrier> {
        Arc::clone(&self.mail)
    }

    /// Returns the gate, whose settings are replaced on reload.
    pub fn gate(&self) -> Gate {
        self.gate.clone()
    }

    /// Returns the address of the metrics listener, if there is one.
    pub fn metrics_address(&self) -> Option<SocketAddr> {
        self.measured.as_ref().map(|(listener, _)| listener.address())
    }

    /// Serves until `stop` changes, then lets requests and emails in progress finish.
    pub async fn run(self, listener: TcpListener, stop: watch::Receiver<bool>) -> Result<(), ServeError> {
        let Self { router, queue, opened, health, measured, streams, peers, .. } = self;
        let Self { limits, shares_log_filter, https, platform, vaults, backups, tls, orders, portal, .. } = self;
        let mut work = JoinSet::new();
        let mut counters = ConnectionCounters::default();
        let challenges = orders.as_ref().map(|orders| {
            let host = orders.current.host().to_owned();
            Arc::new(HandshakeChallenges { portal: Arc::clone(&portal), host }) as Arc<dyn ChallengeSource>
        });
        let acceptor = tls.as_ref().map(|tls| tls.acceptor(challenges));
        if let Some(orders) = orders {
            work.spawn(orders.run(stopped(stop.clone())));
        }
        if let Some(tls) = tls {
            work.spawn(tls.watch(measured.as_ref().map(|(_, figures)| figures.clone()), stopped(stop.clone())));
        }
        if let Some(telemetry) = platform.telemetry.clone().filter(|_| shares_log_filter) {
            work.spawn(shared_log_filter::follow(Arc::clone(&portal), telemetry, stopped(stop.clone())));
        }
        if let Some((listener, figures)) = measured {
            counters = figures.connections();
            let watched =
                Watched { mail: queue.health(), portal: Arc::clone(&portal), telemetry: platform.telemetry.clone() };
            work.spawn(listener.serve(figures, watched, stopped(stop.clone())));
        }
        work.spawn(queue.run(stopped(stop.clone())));
        let (lost, moved) = (opened.clone().lost(), Arc::clone(&health));
        work.spawn(opened.run_garbage_collector(platform.clock, stopped(stop.clone())));
        work.spawn(health.watch(stopped(stop.clone())));
        work.spawn(sweep_vaults(vaults, stopped(stop.clone())));
        work.spawn(backups.run(stopped(stop.clone())));
        let told = stopped(stop.clone());
        work.spawn(async move {
            told.await;
            streams.close();
        });
        let listener = Listener::new(listener, peers, limits)
            .with_headers(http::headers::common(https))
            .counted_by(counters)
            .encrypted_by(acceptor);
        let serving = listener.serve(router, stopped(stop.clone()));
        let bounded = async {
            stopped(stop).await;
            tokio::time::sleep(GRACE).await;
        };
        tokio::select! {
            () = serving => {}
            () = bounded => tracing::warn!("stopping with requests in flight"),
            // Further changes would not be saved.
            why = lost => return Err(ServeError::StoreLost(why)),
            why = moved.moved() => return Err(ServeError::StoreLost(why)),
        }
        while work.join_next().await.is_some() {}
        Ok(())
    }
}

/// Returns metrics and their listener, if configured. Binding comes first, so that a used address stops the start.
async fn measured(config: &Config, platform: &Platform) -> Result<Option<(MetricsListener, PortalMetrics)>, BindError> {
    let Some(address) = config.metrics_address else { return Ok(None) };
    let listener = MetricsListener::bind(address).await?;
    Ok(Some((listener, PortalMetrics::new(platform.clock.now()))))
}

/// Sends an email without store and queue, to test the mail server.
pub async fn send_test_email(config: &Config, to: MailAddress, language: Language) -> Result<(), ServeError> {
    let Platform { clock, entropy, .. } = Platform::default();
    mail::send_test_email(config, to.clone(), language, clock.now(), &*entropy).await?;
    println!("The mail server accepted an email to {to}.");
    Ok(())
}

fn carrier(config: &Config, portal: &Arc<Services>) -> Result<Arc<dyn Carrier>, ServeError> {
    Ok(match &config.mail {
        Mail::Demo => Arc::new(Outbox::new(Arc::clone(portal))),
        Mail::Smtp(settings) => Arc::new(Smtp::new(settings)?),
    })
}

fn queue(
    opened: &OpenStore,
    carrier: &Arc<dyn Carrier>,
    platform: &Platform,
    portal: &Arc<Services>,
    wake: Arc<Notify>,
) -> Queue {
    let letters = PortalLetters(Arc::clone(portal));
    Queue::new(opened.store(), Arc::clone(carrier), Arc::clone(&platform.clock), letters).woken_by(wake)
}

/// State that the router shares with the rest of the process.
struct ProcessState {
    health: Health,
    streams: Streams,
    proxies: Proxies,
    vaults: Vaults,
    gate: Gate,
}

fn router(
    config: &Config,
    opened: &OpenStore,
    platform: &Platform,
    portal: &Arc<Services>,
    factors: FactorModules,
    process_state: ProcessState,
) -> Result<Router, TelemetryError> {
    let ProcessState { health, streams, proxies, vaults, gate } = process_state;
    let (files, assets) = assets::routes();
    let app = AppServices {
        portal: Arc::clone(portal),
        clients: portal.clients.clone().behind(config.gateway_key.clone()),
        vaults,
        quorum: Quorum::new(portal.backend.clone()).with_max_shares(config.quorum_max_shares),
        gate,
        factors: factors.catalog(),
        assets,
        origin: config.public_origin.as_str().to_owned(),
        support: config.support_contact.clone(),
        demo: config.is_demo(),
        begins_with_walkthrough: config.is_demo() || config.front == FrontPage::Walkthrough,
    };
    let wiring = RouterConfig {
        app: app.into(),
        assets: files,
        origin: Arc::new(config.public_origin.clone()),
        client_hosts: config.client_hosts.clone().into(),
        sessions: Arc::new(Sessions::new(
            opened.sessions(portal.backend.clone(), &platform.clock),
            portal.holders.clone(),
            config.public_origin.is_https(),
        )),
        proxies,
        health,
        streams,
        operators: operators(config, opened, platform, portal)?,
        factors,
    };
    Ok(router::router(wiring))
}

/// Returns the state of the operator routes, if they are configured.
fn operators(
    config: &Config,
    opened: &OpenStore,
    platform: &Platform,
    portal: &Arc<Services>,
) -> Result<Option<Operators>, TelemetryError> {
    let Some(admin) = &config.admin else { return Ok(None) };
    let telemetry = platform.telemetry.clone().map_or_else(|| Telemetry::apart(&config.log), Ok)?;
    let reach = AdminState {
        admission: Admission::new(portal.backend.clone(), admin.clone()),
        process: Box::new(RunningProcess { store: opened.clone(), telemetry }),
        portal: Arc::clone(portal),
        clock: Arc::clone(&platform.clock),
        started: platform.clock.now(),
    };
    Ok(Some(Operators(Arc::new(reach))))
}

struct RunningProcess {
    store: OpenStore,
    telemetry: Telemetry,
}

#[async_trait::async_trait]
impl Process for RunningProcess {
    async fn store_status(&self) -> StoreStatus {
        let store::About { is_shared, version, is_up } = self.store.about().await;
        StoreStatus { is_shared, version, is_up }
    }

    fn log_filter(&self) -> String {
        self.telemetry.filter()
    }

    fn set_log_filter(&self, filter: &str) -> Result<String, String> {
        let filter = crate::config::log_filter(filter).map_err(|error| error.right)?;
        self.telemetry.set_filter(&filter).map_err(|error| error.to_string())?;
        Ok(filter)
    }
}
