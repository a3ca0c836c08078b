//! The use cases on an in-memory store, with a manual clock and captured emails.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use postern_app::Services;
use postern_applications::{Declarations, GateSettings};
use postern_core::model::{Email, Secret, Timestamp};
use postern_core::port::{BlockingPool, Clock, Lane, Store};
use postern_core::rules::AllowListEntry;
use postern_core::seal::MasterBytes;
use postern_identity::{Adapters, Settings};
use postern_maintenance::OpenError;
use postern_quorum::Quorum;
use postern_sign_in::factors;
use postern_testing::{InlinePool, ManualClock, MemoryStore, SeededEntropy};
use postern_vault::Vaults;

use super::interleaved::Interleaved;

pub const ORIGIN: &str = "https://door.example.org";

/// One application instance. Clones share its state.
#[derive(Clone)]
pub struct TestApp {
    pub store: Arc<MemoryStore>,
    pub clock: Arc<ManualClock>,
    pub portal: Arc<Services>,
    pub vaults: Vaults,
    pub quorum: Arc<Quorum>,
    settings: Arc<Settings>,
    entropy: Arc<SeededEntropy>,
    emails: Arc<Mutex<Vec<Email>>>,
    networks: Arc<AtomicU32>,
}

/// What an instance starts with.
pub struct Options {
    pub store: Arc<MemoryStore>,
    /// Wraps the store for the use cases. The second argument is the seed.
    pub decorate: fn(Arc<MemoryStore>, u64) -> Arc<dyn Store>,
    pub clock: Arc<ManualClock>,
    pub blocking_pool: Arc<dyn BlockingPool>,
    pub masters: Vec<MasterBytes>,
    /// Instances with the same seed generate the same ids.
    pub seed: u64,
    pub totp_skew: u64,
    /// Overrides the origin in `settings`.
    pub origin: &'static str,
    pub settings: Settings,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            store: Arc::default(),
            decorate: |store, seed| Arc::new(Interleaved::new(store, seed)),
            clock: Arc::default(),
            blocking_pool: Arc::new(InlinePool),
            masters: masters(&[1]),
            seed: 1,
            totp_skew: 1,
            origin: ORIGIN,
            settings: Settings::default(),
        }
    }
}

/// Builds one master key per byte by repeating it. The first key is the newest.
pub fn masters(keys: &[u8]) -> Vec<MasterBytes> {
    keys.iter().map(|byte| Secret::new([*byte; 32])).collect()
}

impl TestApp {
    /// Starts an instance for the organisation `example.org`.
    pub async fn open() -> Self {
        let domains = vec![AllowListEntry::parse("example.org").expect("a domain")];
        Self::with(Settings { domains, ..Settings::default() }).await
    }

    pub async fn with(settings: Settings) -> Self {
        Self::start(Options { settings, ..Options::default() }).await
    }

    /// Starts an instance in which `seed` decides the order in which concurrent requests reach the store.
    pub async fn with_seed(seed: u64) -> Self {
        Self::start(Options { seed, ..Options::default() }).await
    }

    pub async fn start(options: Options) -> Self {
        Self::try_start(options).await.expect("startup")
    }

    pub async fn try_start(options: Options) -> Result<Self, OpenError> {
        let Options { store, decorate, clock, blocking_pool, masters, seed, totp_skew, origin, settings } = options;
        let entropy = Arc::new(SeededEntropy::new(seed));
        let adapters = Adapters {
            store: decorate(store.clone(), seed),
            session_records: None,
            clock: clock.clone(),
            entropy: entropy.clone(),
            blocking_pool,
            on_email_queued: Arc::new(|_| {}),
        };
        let settings = Settings { origin: origin.to_owned(), ..settings };
        let methods = factors::built_in(totp_skew).methods();

        let portal = Arc::new(Box::pin(Services::open(adapters, &masters, settings.clone(), methods)).await?);
        let vaults = Vaults::new(portal.backend.clone());
        let quorum = Arc::new(Quorum::new(portal.backend.clone(), portal.audit.clone()));
        Ok(Self {
            store,
            clock,
            portal,
            vaults,
            quorum,
            settings: Arc::new(settings),
            entropy,
            emails: Arc::default(),
            networks: Arc::default(),
        })
    }

    /// Returns the options for a second instance that shares this instance's store and clock, and has default settings.
    pub fn peer(&self) -> Options {
        Options { store: self.store.clone(), clock: self.clock.clone(), seed: 2, ..Options::default() }
    }

    /// Starts a second instance on the same store.
    pub async fn second_instance(&self) -> Self {
        self.restarted(Settings::clone(&self.settings)).await
    }

    /// Starts an instance with other settings on the same store.
    pub async fn restarted(&self, settings: Settings) -> Self {
        let other = Self::start(Options { settings, ..self.peer() }).await;
        Self { emails: self.emails.clone(), networks: self.networks.clone(), ..other }
    }

    /// Starts an instance on a store that a backup was restored to.
    pub async fn over(&self, store: Arc<MemoryStore>) -> Self {
        Self::start(Options { store, seed: 5, ..self.peer() }).await
    }

    /// Declares the rules of forward auth, as `gate.rules_file` does.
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

    /// Returns an IP address that no instance has seen.
    pub fn new_ip_address(&self) -> IpAddr {
        Ipv4Addr::from(0xc633_6401 + self.networks.fetch_add(1, Ordering::Relaxed)).into()
    }

    /// Delivers queued emails and returns all emails so far, oldest first.
    pub async fn emails(&self) -> Vec<Email> {
        let until = self.now() + Duration::from_mins(1);
        let now = self.now();
        let sent = [Lane::Urgent, Lane::Notification, Lane::Service, Lane::Invitation];
        for &lane in if self.portal.emails.holds_emails() { &[Lane::Held][..] } else { &sent } {
            while let Some(job) = self.store.lease(lane, until, now).await.expect("a store") {
                let email = self.portal.emails.open_job(&job).await.expect("a readable email");
                // Drops expired emails, as the worker does.
                self.emails.lock().expect("no panic").extend(email.filter(|email| email.expires_at > now));
                self.store.finish(job.id).await.expect("a store");
            }
        }
        self.emails.lock().expect("no panic").clone()
    }

    /// Like [`emails`](Self::emails), but also removes the returned emails, so that later calls do not return them
    /// again.
    pub async fn take_emails(&self) -> Vec<Email> {
        self.emails().await;
        std::mem::take(&mut self.emails.lock().expect("no panic"))
    }

    /// Removes and returns the one email that has been sent. Panics unless there is exactly one.
    pub async fn take_email(&self) -> Email {
        let mut emails = self.take_emails().await;
        assert_eq!(emails.len(), 1, "emails");
        emails.remove(0)
    }

    pub fn random_bytes(&self) -> [u8; 16] {
        let mut bytes = [0; 16];
        postern_core::port::Entropy::fill(&*self.entropy, &mut bytes);
        bytes
    }
}
