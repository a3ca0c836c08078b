//! Shared fixtures: an application with a manual clock and captured emails, and simulated browsers.

pub mod accounts;
mod answer;
mod concurrency;
mod directory;
mod healthy_process;
mod interleaved;
mod log;
pub mod oidc;
pub mod operator;
mod pages;
mod phone;
pub mod restore;
mod token;
mod visitor;

use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use postern_app::applications::{Declarations, GateSettings};
use postern_app::backend::{Adapters, Settings};
use postern_app::maintenance::OpenError;
use postern_app::{Services, factors};
use postern_core::model::{Email, Secret, Timestamp};
use postern_core::port::{Clock, Lane, Store};
use postern_core::rules::sign_up::AllowListEntry;
use postern_core::seal::MasterBytes;
use postern_testing::{InlinePool, ManualClock, MemoryStore, SeededEntropy};

pub use answer::ResultExt;
pub use concurrency::{after, concurrently};
pub use directory::FakeDirectory;
pub use interleaved::Interleaved;
pub use log::Log;
pub use pages::{CookieJar, Page, Pages};
pub use phone::Phone;
pub use token::Token;
pub use visitor::{ADA, Visitor, code};

pub const ORIGIN: &str = "https://door.example.org";

/// One application instance. Clones share its state.
#[derive(Clone)]
pub struct TestApp {
    pub store: Arc<MemoryStore>,
    pub clock: Arc<ManualClock>,
    pub portal: Arc<Services>,
    settings: Settings,
    entropy: Arc<SeededEntropy>,
    emails: Arc<Mutex<Vec<Email>>>,
    networks: Arc<AtomicU32>,
}

/// Builds one master key per byte by repeating it. The first key is the newest.
pub fn masters(keys: &[u8]) -> Vec<MasterBytes> {
    keys.iter().map(|byte| Secret::new([*byte; 32])).collect()
}

impl TestApp {
    pub async fn open() -> Self {
        Self::with_skew(1).await
    }

    pub async fn with_skew(skew: u64) -> Self {
        let settings =
            Settings { domains: vec![AllowListEntry::parse("example.org").expect("a domain")], ..Settings::default() };
        Self::start_with(Arc::default(), Arc::default(), &[1], 1, (skew, settings)).await.expect("a portal")
    }

    /// Starts an instance with `settings`, overriding the origin with [`ORIGIN`].
    pub async fn with(settings: Settings) -> Self {
        Self::start_with(Arc::default(), Arc::default(), &[1], 1, (1, settings)).await.expect("startup")
    }

    /// Starts an instance on an existing, possibly shared, store.
    pub async fn over(
        store: Arc<MemoryStore>,
        clock: Arc<ManualClock>,
        keys: &[u8],
        seed: u64,
        totp_skew: u64,
    ) -> Result<Self, OpenError> {
        Self::start_with(store, clock, keys, seed, (totp_skew, Settings::default())).await
    }

    pub async fn try_start(store: Arc<MemoryStore>, settings: Settings) -> Result<Self, OpenError> {
        Self::start_with(store, Arc::default(), &[1], 3, (1, settings)).await
    }

    async fn start_with(
        store: Arc<MemoryStore>,
        clock: Arc<ManualClock>,
        keys: &[u8],
        seed: u64,
        (totp_skew, settings): (u64, Settings),
    ) -> Result<Self, OpenError> {
        let entropy = Arc::new(SeededEntropy::new(seed));
        let adapters = Adapters {
            store: Arc::new(Interleaved::new(store.clone(), seed)),
            clock: clock.clone(),
            entropy: entropy.clone(),
            blocking_pool: Arc::new(InlinePool),
            on_email_queued: Arc::new(|| {}),
        };
        let settings = Settings { origin: ORIGIN.to_owned(), ..settings };
        let methods = factors::built_in(totp_skew).methods();
        let portal = Arc::new(Services::open(adapters, &masters(keys), settings.clone(), methods).await?);
        Ok(Self { store, clock, portal, settings, entropy, emails: Arc::default(), networks: Arc::default() })
    }

    /// Starts a second instance on the same store.
    pub async fn second_instance(&self) -> Self {
        self.restarted(self.settings.clone()).await
    }

    /// Starts an instance with other settings on the same store.
    pub async fn restarted(&self, settings: Settings) -> Self {
        let store = self.store.clone();
        let clock = self.clock.clone();
        let other = Self::start_with(store, clock, &[1], 2, (1, settings)).await.expect("startup");
        Self { emails: self.emails.clone(), networks: self.networks.clone(), ..other }
    }

    /// Declares the rules of the gate, as `gate.rules_file` does.
    pub fn declare_rules(&self, gate: GateSettings) {
        let applications = self.portal.applications.last_known().declarations().applications.clone();
        self.portal.applications.declare(Declarations { gate, applications });
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub fn advance(&self, duration: Duration) {
        self.clock.advance(duration);
    }

    /// Starts a session from a new IP address.
    pub async fn visitor(&self) -> Visitor {
        let number = self.networks.fetch_add(1, Ordering::Relaxed);
        self.visitor_from(IpAddr::V4(Ipv4Addr::from(0xc633_6401 + number))).await
    }

    pub async fn visitor_from(&self, address: IpAddr) -> Visitor {
        let network = address.into();
        let session = self.portal.users.begin_session(network).await.expect("a session");
        Visitor::new(self.clone(), session, network)
    }

    /// Starts a 30-day session, since the total backoff for 50 wrong codes exceeds the default session lifetime.
    pub async fn long_lived_visitor(&self) -> Visitor {
        let mut visitor = self.visitor().await;
        visitor.context.session.expires_at = self.now() + Duration::from_hours(30 * 24);
        visitor
    }

    /// Delivers queued emails and returns all emails so far, oldest first.
    pub async fn emails(&self) -> Vec<Email> {
        let until = self.now() + Duration::from_mins(1);
        let now = self.now();
        for lane in [Lane::Urgent, Lane::Bulk, Lane::Mass] {
            while let Some(job) = self.store.lease(lane, until, now).await.expect("a store") {
                let email = self.portal.emails.open_job(&job).await.expect("a readable email");
                // Drops expired emails, as the worker does.
                self.emails.lock().expect("no panic").extend(email.filter(|email| email.expires_at > now));
                self.store.finish(job.id).await.expect("a store");
            }
        }
        self.emails.lock().expect("no panic").clone()
    }

    pub fn random_bytes(&self) -> [u8; 16] {
        let mut bytes = [0; 16];
        postern_core::port::Entropy::fill(&*self.entropy, &mut bytes);
        bytes
    }
}
