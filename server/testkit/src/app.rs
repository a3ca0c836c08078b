//! An in-process test server with either store backend, a real SMTP server and a manual clock.

use std::fs::File;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use postern::app::App;
use postern::open::Platform;
use postern_app::Services;
use postern_config::{Config, ConfigSources, ConnectionLimits};
use postern_core::port::{Clock as _, Expect, Key, LoadedRecord, Store, Write};
use postern_core::seal::Sealer;
use postern_mail::MailHealth;
use postern_platform::SystemEntropy;
use postern_sign_in::factors::FactorModule;
use postern_testing::ManualClock;
use tempfile::TempDir;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::OnceCell;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::browser::Browser;
use crate::process::{MASTER_KEY, Process};
use crate::redis::RedisServer;
use crate::smtp::{SmtpBehavior, SmtpServer};
use crate::wait::until;

/// The store backend under test.
pub enum Backend {
    Embedded,
    Redis(RedisServer),
}

impl Backend {
    pub fn redis() -> Self {
        Self::Redis(RedisServer::start())
    }

    /// Returns the value of the setting `redis.url`, which is empty for the embedded store.
    pub fn redis_url(&self) -> String {
        match self {
            Self::Redis(server) => server.url(),
            Self::Embedded => String::new(),
        }
    }
}

/// Runs each test with each store. The test gets the [`Backend`] as its argument.
///
/// The store's conformance suite already shows that the stores behave alike, so the Redis variants go into a module
/// `redis_copy`, which only `make test-extended` runs. For tests that do depend on the store, such as races, begin the
/// macro's input with `mod redis;`. Their Redis variants then run in CI too.
#[macro_export]
macro_rules! on_each_store {
    (mod $redis:ident; $(async fn $name:ident($backend:ident: Backend) $body:block)*) => {
        $(async fn $name($backend: $crate::app::Backend) $body)*

        mod embedded {
            $(#[tokio::test(flavor = "multi_thread")]
            async fn $name() {
                super::$name($crate::app::Backend::Embedded).await;
            })*
        }

        mod $redis {
            $(#[tokio::test(flavor = "multi_thread")]
            async fn $name() {
                super::$name($crate::app::Backend::redis()).await;
            })*
        }
    };
    ($($tests:tt)*) => {
        $crate::on_each_store! { mod redis_copy; $($tests)* }
    };
}

/// A running portal, with its mail server, its store and its clock.
pub struct TestApp {
    /// The listen address of the first instance.
    pub address: SocketAddr,
    pub origin: String,
    /// The metrics address of the most recently started instance.
    pub metrics: Option<SocketAddr>,
    /// The RADIUS address of the most recently started instance.
    pub radius: Option<SocketAddr>,
    clock: Arc<ManualClock>,
    pub mail: SmtpServer,
    pub backend: Backend,
    settings: Vec<(String, String)>,
    /// Set to run as `postern demo`.
    demo_token: Option<String>,
    /// Overrides the configured connection limits.
    limits: Option<ConnectionLimits>,
    extra_factors: Vec<Arc<dyn FactorModule>>,
    data: TempDir,
    running: Vec<Running>,
    processes: Vec<Process>,
}

struct Running {
    router: Arc<Router>,
    services: Arc<Services>,
    store: Arc<dyn Store>,
    mail: Arc<MailHealth>,
    stop: CancellationToken,
    task: JoinHandle<()>,
}

impl TestApp {
    /// Starts a portal with a mail server.
    pub async fn open(backend: Backend) -> Self {
        Self::with(backend, &[]).await
    }

    /// Starts a portal in demo mode: on localhost, without SMTP.
    pub async fn demo(backend: Backend) -> Self {
        Self::with(backend, &[("POSTERN_SMTP_URL", ""), ("POSTERN_MAIL_FROM", "")]).await
    }

    /// Starts a portal that browsers reach through a TLS proxy.
    pub async fn https(backend: Backend) -> Self {
        let settings = [("POSTERN_PUBLIC_ORIGIN", "https://door.example.org"), ("POSTERN_MASTER_KEY", MASTER_KEY)];
        Self::with(backend, &settings).await
    }

    /// Starts a portal with additional settings, which override those of [`open`](Self::open).
    pub async fn with(backend: Backend, settings: &[(&str, &str)]) -> Self {
        // Boxed, because the future is nested too deeply for the compiler's recursion limit.
        Box::pin(Self::assemble(backend, settings, None, Vec::new())).await
    }

    /// Starts a portal with additional kinds of second factor.
    pub async fn with_factors(backend: Backend, factors: Vec<Arc<dyn FactorModule>>) -> Self {
        Box::pin(Self::assemble(backend, &[], None, factors)).await
    }

    /// Starts a portal with additional settings and custom connection limits.
    pub async fn with_limits(backend: Backend, settings: &[(&str, &str)], limits: ConnectionLimits) -> Self {
        Self::assemble(backend, settings, Some(limits), Vec::new()).await
    }

    async fn assemble(
        backend: Backend,
        settings: &[(&str, &str)],
        limits: Option<ConnectionLimits>,
        extra_factors: Vec<Arc<dyn FactorModule>>,
    ) -> Self {
        let mail = SmtpServer::start().await;
        // Let the mail server discard duplicates. A test may advance the clock after an email has arrived but before
        // the worker has removed its job. That ends the job's lease, and the email is delivered again. Different jobs
        // never have the same Message-ID.
        mail.set_behavior(SmtpBehavior::DiscardsDuplicates);
        // Keep the data in memory if possible, because every commit waits for the disk. The tests of the store and of
        // the commands use a real disk.
        let data = tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).expect("a directory");
        let mut variables = vec![
            ("POSTERN_ADDRESS".to_owned(), "127.0.0.1:0".to_owned()),
            ("POSTERN_DATA_DIR".to_owned(), data.path().to_string_lossy().into_owned()),
            ("POSTERN_SMTP_URL".to_owned(), mail.url()),
            ("POSTERN_MAIL_FROM".to_owned(), "Postern <mfa@example.org>".to_owned()),
            ("POSTERN_REDIS_URL".to_owned(), backend.redis_url()),
            ("POSTERN_ACCOUNTS_DOMAINS".to_owned(), "example.org".to_owned()),
            ("POSTERN_SIGN_UP".to_owned(), "open".to_owned()),
            ("POSTERN_PORTAL_FRONT".to_owned(), "walkthrough".to_owned()),
            // A backup would read and write the store while a test counts its calls.
            ("POSTERN_BACKUP_EVERY".to_owned(), "never".to_owned()),
        ];
        for (name, value) in settings {
            variables.retain(|(known, _)| known != name);
            variables.push(((*name).to_owned(), (*value).to_owned()));
        }
        let mut app = Self {
            address: SocketAddr::from(([127, 0, 0, 1], 0)),
            origin: String::new(),
            metrics: None,
            radius: None,
            clock: Arc::new(ManualClock::default()),
            mail,
            backend,
            settings: variables,
            demo_token: None,
            limits,
            extra_factors,
            data,
            running: Vec::new(),
            processes: Vec::new(),
        };
        app.address = app.start_instance().await;
        app
    }

    /// Returns the configuration that all processes of this portal share.
    pub fn config(&self) -> Config {
        let demo_token = self.demo_token.clone().map(Into::into);
        let sources = ConfigSources { variables: self.settings.clone(), demo_token, ..ConfigSources::default() };
        let mut config = Config::load(&sources).unwrap_or_else(|errors| panic!("{errors}"));
        if let Some(limits) = self.limits {
            config.connections = limits;
        }
        config
    }

    /// Starts the real binary as a second process with the same settings, Redis server and time. Returns its address.
    pub fn spawn_process(&mut self) -> SocketAddr {
        let mut process = Process::new(&[("POSTERN_PUBLIC_ORIGIN", &self.origin)]);
        for (name, value) in self.settings.iter().filter(|(name, _)| name != "POSTERN_ADDRESS") {
            process.set(name, value);
        }
        process.set_clock(self.unix_time());
        process.start_again();
        self.processes.push_mut(process).address
    }

    /// Starts a portal within the test's process. Returns its address.
    pub async fn start_instance(&mut self) -> SocketAddr {
        let config = self.config();
        config.public_origin.as_str().clone_into(&mut self.origin);
        if let Backend::Redis(server) = &mut self.backend
            && config.is_deployment()
        {
            server.enable_append_only_file();
        }
        let platform =
            Platform { clock: self.clock.clone(), extra_factors: self.extra_factors.clone(), ..Platform::default() };
        let mut app = App::open(&config, platform).await.expect("the portal opens");
        app.start_backups(&config).await.expect("the journal starts");
        self.metrics = app.metrics_address;
        self.radius = app.organisation.radius;
        let listener = TcpListener::bind(config.address).await.expect("a free port");
        let address = listener.local_addr().expect("bound");
        let stop = app.shutdown_token();
        let router = Arc::new(app.router.clone());
        let services = Arc::clone(&app.services);
        let store = app.store();
        let mail = app.mail_health();
        let task = tokio::spawn(async move { app.run(listener).await.expect("the program runs") });
        self.running.push(Running { router, services, store, mail, stop, task });
        address
    }

    /// Begins a graceful shutdown of the first instance, and returns when it has stopped listening.
    pub async fn begin_shutdown(&self) {
        self.running[0].stop.cancel();
        until("the listener is closed", async || TcpStream::connect(self.address).await.is_err()).await;
    }

    /// Stops every in-process instance and starts a new one with the same data.
    pub async fn restart(&mut self) {
        for Running { stop, task, .. } in self.running.drain(..) {
            stop.cancel();
            task.await.expect("the program exits");
        }
        self.wait_for_store_file().await;
        self.address = self.start_instance().await;
    }

    /// Like [`restart`](Self::restart), with one setting changed. An empty `value` unsets it.
    pub async fn restart_with(&mut self, name: &str, value: &str) {
        self.settings.retain(|(known, _)| known != name);
        self.settings.push((name.to_owned(), value.to_owned()));
        self.restart().await;
    }

    /// Waits until the embedded store's file is closed. A cancelled task may still be in a blocking read that keeps the
    /// file open. In production, the exit of the process would end that read.
    async fn wait_for_store_file(&self) {
        let Ok(file) = File::open(self.data.path().join("postern.redb")) else { return };
        let closed = tokio::task::spawn_blocking(move || file.lock().and_then(|()| file.unlock()));
        let closed =
            tokio::time::timeout(Duration::from_mins(1), closed).await.expect("the test has dropped the store");
        closed.expect("a thread").expect("a lock");
    }

    /// Restarts as `postern demo --public-origin ORIGIN`, with this token.
    pub async fn restart_as_shared_demo(&mut self, origin: &str, token: &str) {
        self.settings.push(("POSTERN_PUBLIC_ORIGIN".to_owned(), origin.to_owned()));
        self.demo_token = Some(token.to_owned());
        self.restart().await;
    }

    /// Restarts with only the built-in factor kinds, to simulate a downgrade.
    pub async fn restart_without_extra_factors(&mut self) {
        self.extra_factors.clear();
        self.restart().await;
    }

    /// Returns the use cases of the first instance, as the command line has them.
    pub fn services(&self) -> &Services {
        &self.running[0].services
    }

    /// Returns a browser that calls the router in process.
    pub fn browser(&self) -> Browser {
        self.browser_at(self.address).in_process(&self.running[0].router)
    }

    /// Returns a browser that connects to `address` over TCP.
    pub fn browser_at(&self, address: SocketAddr) -> Browser {
        Browser::new(address, &self.origin)
    }

    /// Returns a client that is not a browser: it keeps cookies, but sends no `Origin`, `Sec-Fetch-Site` or `Referer`.
    pub fn api_client(&self) -> Browser {
        Browser::api_client(self.address, &self.origin).in_process(&self.running[0].router)
    }

    pub fn advance(&self, secs: u64) {
        self.clock.advance(Duration::from_secs(secs));
        for process in &self.processes {
            process.set_clock(self.unix_time());
        }
    }

    /// Waits until the mail server has failed, and lets the minute pass after which the portal reports that.
    pub async fn wait_for_mail_outage(&self) {
        let mail = &self.running[0].mail;
        until("the mail server fails", async || mail.state().last_failure.is_some()).await;
        self.advance(60);

        // Wait for the next delivery attempt to fail. It computes its retry delay from the clock, so it must finish
        // before a test moves the clock again.
        let has_failed_now = || mail.state().last_failure.is_some_and(|(at, _)| at == self.clock.now());
        until("the outage is reported", async || has_failed_now() && !mail.is_up()).await;
    }

    pub fn unix_time(&self) -> u64 {
        self.clock.now().unix_secs()
    }

    pub fn redis(&mut self) -> &mut RedisServer {
        match &mut self.backend {
            Backend::Redis(server) => server,
            Backend::Embedded => panic!("this portal uses the embedded store"),
        }
    }

    /// Gives the portal the OpenID signing keys that all tests share, unless it has some. Generating an RSA key is slow.
    pub async fn preload_signing_keys(&self) {
        static KEYS: OnceCell<Vec<u8>> = OnceCell::const_new();

        let key = Key::new(Key::identity_slot("oidc"), "oidc-keys");
        let now = self.clock.now();
        let generate = async || {
            let other = Self::open(Backend::Embedded).await;
            other.services().organisation.management.applications().rotate_signing_keys(true).await.expect("new keys");
            let sealed = other.load_record(&key).await.expect("signing keys").value;
            other.sealer().open(&key, &sealed).expect("the master key").to_vec()
        };

        let sealed = self.sealer().seal(&key, KEYS.get_or_init(generate).await, &SystemEntropy);
        let write = Write::new(key, Expect::Absent, sealed, None);
        let _ = self.running[0].store.write(write, now).await.expect("the store responds");
    }

    fn sealer(&self) -> Sealer {
        let masters = self.config().required_master_keys().expect("a master key");
        Sealer::with_key(&masters[0])
    }

    /// Loads an encrypted record through the first instance.
    pub async fn load_record(&self, key: &Key) -> Option<LoadedRecord> {
        self.running[0].store.load(key, self.clock.now()).await.expect("the store responds")
    }

    /// Returns the store's raw contents, for checking that they contain no plaintext secrets.
    pub fn dump_store(&self) -> Vec<u8> {
        let Backend::Redis(server) = &self.backend else {
            let files =
                std::fs::read_dir(self.data.path()).expect("a directory").map(|file| file.expect("a file").path());
            return files.filter_map(|file| std::fs::read(file).ok()).flatten().collect();
        };
        server.dump()
    }

    /// Waits until `count` emails have arrived, and returns the code in the newest one.
    pub async fn wait_for_email_code(&self, count: usize) -> String {
        let emails = self.mail.wait_for(count).await;
        let subject = &emails.last().expect("an email").subject;
        subject.split_whitespace().find(|word| word.bytes().all(|b| b.is_ascii_digit())).expect("a code").to_owned()
    }
}

impl Drop for TestApp {
    fn drop(&mut self) {
        for Running { task, .. } in &self.running {
            task.abort();
        }
    }
}
