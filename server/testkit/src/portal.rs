//! A test server with an injectable store, and helpers for listing its routes.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use postern::router::{self, RouterConfig};
use postern_admin::status_api::HealthyProcess;
use postern_app::Services;
use postern_config::{Config, ConfigSources};
use postern_core::model::{ApiKey, Network, Secret};
use postern_core::port::{BlockingPool, Clock, Lane, Store};
use postern_edge::health::{Health, StoreHealth};
use postern_identity::{Adapters, Settings};
use postern_mail::MailHealth;
use postern_platform::SystemEntropy;
use postern_quorum::Streams;
use postern_sign_in::factors;
use postern_testing::{InlinePool, ManualClock, MemoryStore};
use postern_vault::Vaults;
use postern_web::session::SessionLoader;
use reqwest::Method;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::browser::Browser;

pub struct TestPortal {
    pub router: Router,
    pub clock: Arc<ManualClock>,
    store: Arc<dyn Store>,
    pub portal: Arc<Services>,
}

impl TestPortal {
    /// Builds a portal with default settings.
    pub async fn new(store: Arc<dyn Store>, demo: bool) -> Self {
        Self::with_pool(store, demo, Arc::new(InlinePool)).await
    }

    /// Like [`Self::new`], with a custom blocking pool.
    pub async fn with_pool(store: Arc<dyn Store>, demo: bool, blocking_pool: Arc<dyn BlockingPool>) -> Self {
        Self::assemble(store, Settings { is_demo: demo, ..Settings::default() }, blocking_pool).await
    }

    /// Builds a portal with custom settings.
    pub async fn with_settings(store: Arc<dyn Store>, settings: Settings) -> Self {
        Self::assemble(store, settings, Arc::new(InlinePool)).await
    }

    async fn assemble(store: Arc<dyn Store>, settings: Settings, blocking_pool: Arc<dyn BlockingPool>) -> Self {
        let config = Config::load(&ConfigSources::default()).unwrap_or_else(|errors| panic!("{errors}"));
        let clock = Arc::new(ManualClock::default());
        let adapters = Adapters {
            store: Arc::clone(&store),
            session_records: None,
            clock: clock.clone(),
            entropy: Arc::new(SystemEntropy),
            blocking_pool,
            on_email_queued: Arc::new(|_| ()),
        };
        let origin = config.public_origin.as_str();
        let settings = Settings { origin: origin.to_owned(), ..settings };
        let factors = factors::built_in(1);
        let portal = Services::open(adapters, &[Secret::new([7; 32])], settings, factors.methods()).await;
        let portal = Arc::new(portal.expect("the services start"));
        let sessions = Arc::new(SessionLoader::new(portal.backend.clone(), portal.identity.sessions.clone()));
        let shared_store = Arc::clone(&store);
        let shared_portal = Arc::clone(&portal);
        let router = router::router(RouterConfig {
            factors,
            config: &config,
            services: &portal,
            sessions,
            requests_per_network: 64,
            vaults: Vaults::new(portal.backend.clone()),
            process: Arc::new(HealthyProcess),
            health: Health {
                store: Arc::new(StoreHealth::new(shared_portal.maintenance.clone())),
                mail: Arc::new(MailHealth::default()),
                draining: CancellationToken::new(),
            },
            streams: Streams::new(64),
            operators: None,
        });
        Self { router, clock, store: shared_store, portal: shared_portal }
    }

    /// Returns the next emailed code straight from the job queue, because no mail worker is running.
    pub async fn next_code(&self) -> String {
        let now = self.clock.now();
        loop {
            let job = self
                .store
                .lease(Lane::Urgent, now + Duration::from_mins(1), now)
                .await
                .expect("a store")
                .expect("an email");
            self.store.finish(job.id).await.expect("a store");
            let email =
                self.portal.emails.open_job(&job).await.expect("the job decrypts").expect("the job has an email");
            let mut words = email.subject.expose().split_whitespace();
            if let Some(code) = words.find(|word| word.len() >= 6 && word.bytes().all(|b| b.is_ascii_digit())) {
                return code.to_owned();
            }
        }
    }

    /// Creates an API key and returns its value and secret.
    pub async fn api_key(&self) -> (String, String) {
        let mfa_api = self.portal.mfa_api.clone();
        let network = Network::LOCAL;
        let ada = "ada@example.org";
        mfa_api.request_key(network, ada, None).await.expect("an email");
        let now = self.clock.now();
        let job = self
            .store
            .lease(Lane::Urgent, now + Duration::from_mins(1), now)
            .await
            .expect("a store")
            .expect("an email");
        self.store.finish(job.id).await.expect("a store");
        let email =
            self.portal.emails.open_job(&job).await.expect("the job decrypts").expect("the job has an email").text;
        let key = email.expose().lines().find(|line| line.parse::<ApiKey>().is_ok()).expect("a key").to_owned();
        let secret = mfa_api.activate(network, ada, &key).await.expect("a secret");
        (key, secret.to_text().expose().clone())
    }

    pub fn now(&self) -> u64 {
        self.clock.now().unix_secs()
    }

    /// Serves the router until the test ends, and returns a browser for it.
    pub async fn browser(&self) -> Browser {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("bound");
        let service = self.router.clone().into_make_service_with_connect_info::<SocketAddr>();
        tokio::spawn(axum::serve(listener, service).into_future());
        Browser::new(address, "http://localhost:3000")
    }
}

/// A well-formed id that was never issued.
pub const UNKNOWN_ID: &str = "AAAAAAAAAAAAAAAAAAAAAA";

/// The OpenID Connect endpoints for programs, which use no cookies and report errors as OAuth does.
pub const OAUTH_ENDPOINTS: [&str; 6] = [
    "/.well-known/openid-configuration",
    "/oidc/jwks",
    "/oidc/token",
    "/oidc/userinfo",
    "/oidc/introspect",
    "/oidc/revoke",
];

/// The OpenID Connect endpoints for browsers, which turn a `POST` from any site into a `GET`.
pub const OIDC_PAGES: [&str; 2] = ["/oidc/authorize", "/oidc/logout"];

pub fn accepts_cross_site_requests(path: &str) -> bool {
    OAUTH_ENDPOINTS.contains(&path) || OIDC_PAGES.contains(&path)
}

pub fn needs_api_key(path: &str) -> bool {
    path.starts_with("/api/v1/mfa/") && !path.starts_with("/api/v1/mfa/api-key") && path != "/api/v1/mfa/status"
}

/// Returns whether the route takes credentials of its own, and checks them before it reads the body.
pub fn needs_credentials(path: &str) -> bool {
    needs_api_key(path) || path.starts_with("/api/v1/admin/")
}

/// Parses the route templates and their methods from the router's `Debug` output.
pub fn route_templates(router: &Router) -> BTreeMap<String, Vec<Method>> {
    let output_text = format!("{router:?}");
    // The first `Node` in the debug output lists the route paths. Later ones belong to the fallback router.
    let (routes, node) = output_text.split_once("node: Node { paths: {").expect("axum prints its table");
    let (node, _) = node.split_once("\"}").expect("a closing delimiter");
    let mut methods: BTreeMap<&str, Vec<Method>> = entries(routes)
        .filter_map(|(id, route)| Some((id, route.split_once("allow_header: Bytes(b\"")?.1.split('"').next()?)))
        .map(|(id, allowed)| (id, allowed.split(',').map(|name| name.parse().expect("a method")).collect()))
        .collect();
    let paths = entries(node).filter_map(|(id, path)| Some((id, path.strip_prefix('"')?.split('"').next()?)));
    let table: BTreeMap<_, _> =
        paths.map(|(id, path)| (path.to_owned(), methods.remove(id).expect("its methods"))).collect();
    assert!(table.len() >= 25 && methods.is_empty(), "axum prints its table in another way: {output_text}");
    table
}

/// Returns the portal's routes, with [`UNKNOWN_ID`] for path parameters.
pub async fn route_table(demo: bool) -> BTreeMap<String, Vec<Method>> {
    let portal = TestPortal::new(Arc::new(MemoryStore::default()), demo).await;
    route_templates(&portal.router).into_iter().map(|(path, methods)| (with_unknown_ids(&path), methods)).collect()
}

/// Returns the form actions that require a session, identified as the `/forms/` routes that also accept `GET`.
pub async fn session_forms() -> BTreeSet<String> {
    let routes = route_table(false).await.into_iter();
    routes
        .filter(|(path, methods)| path.starts_with("/forms/") && methods.contains(&Method::GET))
        .map(|(path, _)| path)
        .collect()
}

/// Replaces path parameters with [`UNKNOWN_ID`].
pub fn with_unknown_ids(template: &str) -> String {
    let parts = template.split('/').map(|part| if part.starts_with('{') { UNKNOWN_ID } else { part });
    parts.collect::<Vec<_>>().join("/")
}

fn entries(output_text: &str) -> impl Iterator<Item = (&str, &str)> {
    output_text.split("RouteId(").filter_map(|entry| entry.split_once("): "))
}
