//! Runs commands of the real binary against a seeded store, with or without a running server.

use std::fs;
use std::path::PathBuf;
use std::process::Output;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::{BASE32_NOPAD, BASE64};
use postern_app::Services;
use postern_core::factor::passkey::RegistrationResponse;
use postern_core::factor::totp::{Setting, State};
use postern_core::model::{Browser, BrowserName, Code, Network, Secret, SessionContext, Timestamp};
use postern_core::port::{Clock, Lane, Store};
use postern_core::rules::AllowListEntry;
use postern_identity::email::CodeForm;
use postern_identity::{Adapters, Settings};
use postern_platform::{SystemClock, SystemEntropy};
use postern_sign_in::{SignInOutcome, factors};
use postern_testing::{Authenticator, InlinePool};

use crate::Phone;
use crate::process::Process;
use crate::redis::RedisServer;

pub const ADA: &str = "Ada@example.org";
pub const MASTER: [u8; 32] = [7; 32];

pub struct Postern {
    pub process: Process,
    pub redis: Option<RedisServer>,
}

impl Postern {
    /// Creates an embedded store without accounts.
    pub async fn embedded() -> Self {
        let postern = Self::without_store();
        postern.services().await;
        postern
    }

    pub fn redis() -> Self {
        let mut postern = Self::without_store();
        let redis = RedisServer::start();
        postern.process.set("POSTERN_REDIS_URL", &redis.url());
        Self { redis: Some(redis), ..postern }
    }

    /// Uses a Redis Cluster, which the caller keeps running.
    pub fn on_cluster(nodes: &[RedisServer]) -> Self {
        let mut postern = Self::without_store();
        postern.process.set("POSTERN_REDIS_URL", &format!("redis-cluster://127.0.0.1:{}", nodes[0].port()));
        postern
    }

    /// Creates an empty data directory.
    pub fn without_store() -> Self {
        Self { process: Process::new(&[("POSTERN_MASTER_KEY", &BASE64.encode(&MASTER))]), redis: None }
    }

    pub fn socket(&self) -> PathBuf {
        self.process.data_dir().join("operator.sock")
    }

    /// Returns the number of keys in Redis.
    pub fn redis_keys(&self) -> String {
        self.redis.as_ref().expect("a portal over Redis").cli(&["dbsize"])
    }

    pub async fn services(&self) -> (Box<Services>, Arc<dyn Store>) {
        let store = self.process.store().await;
        let adapters = Adapters {
            store: Arc::clone(&store),
            session_records: None,
            clock: Arc::new(SystemClock),
            entropy: Arc::new(SystemEntropy),
            blocking_pool: Arc::new(InlinePool),
            on_email_queued: Arc::new(|_| {}),
        };
        let settings =
            Settings { domains: vec![AllowListEntry::parse("example.org").expect("a domain")], ..Settings::default() };
        let services = Services::open(adapters, &[Secret::new(MASTER)], settings, factors::built_in(1).methods())
            .await
            .expect("the services start");
        (Box::new(services), store)
    }

    /// Creates an account with a session and a TOTP factor that is throttled after wrong codes.
    pub async fn with_account(self) -> Self {
        let (services, store) = self.services().await;
        let now = SystemClock.now();
        let context = sign_up(&services, &*store).await;
        let enrolment = services.totp.begin_enrolment(&context, Setting::default(), None).await.expect("an enrolment");
        let secret = BASE32_NOPAD.decode(enrolment.provisioning.key.expose().as_bytes()).expect("base32");
        let app = State::new(Setting::default(), Secret::new(secret), String::new());
        let code = |digits: &str| digits.parse::<Code>().expect("a code");
        let valid_code = app.code_at(SystemClock.now());
        services.totp.verify(&context, &code(valid_code.expose())).await.expect("a valid code");
        let nearby_codes = (-120..=120).step_by(30).map(|secs: i64| {
            let at = Timestamp::from_millis(now.as_millis() + secs * 1_000);
            app.code_at(at).expose().clone()
        });
        let nearby_codes: Vec<_> = nearby_codes.collect();
        let wrong_code =
            (0..20).map(|n| format!("{n:06}")).find(|code| !nearby_codes.contains(code)).expect("a wrong code");
        for _ in 0..5 {
            services.totp.verify(&context, &code(&wrong_code)).await.expect_err("wrong");
        }
        services.upkeep.catch_up().await.expect("a store");
        drop((services, store));
        self
    }

    /// Creates an account with an authenticator app whose current code has already been used.
    pub async fn with_authenticator(self) -> (Self, Phone) {
        let (services, store) = self.services().await;
        let context = sign_up(&services, &*store).await;
        let enrolment = services.totp.begin_enrolment(&context, Setting::default(), None).await.expect("an enrolment");
        let phone = Phone::scan(enrolment.provisioning.uri.expose());
        let code: Code = phone.code_at(SystemClock.now().unix_secs()).parse().expect("a code");
        services.totp.verify(&context, &code).await.expect("a valid code");
        drop((services, store));
        (self, phone)
    }

    /// Creates an account with a security key for `localhost`, which opens a vault.
    pub async fn with_passkey(self) -> Self {
        let (services, store) = self.services().await;
        let context = sign_up(&services, &*store).await;
        let options = services.passkeys.begin_registration(&context, None).await.expect("a challenge");
        let mut key = Authenticator::new(1);
        let answer = key.create(&serde_json::json!(options), &services.backend.origin(), |_| {});
        let answer = RegistrationResponse::parse(&answer.to_string()).expect("a response");
        Box::pin(services.passkeys.finish_registration(&context, &answer, None)).await.expect("a new key");
        services.passkeys.store_vault_id(&context, &key.id, [0; 64], None).await.expect("a link");
        drop((services, store));
        self
    }

    /// Stops the clock of the server and of commands, so that a delay after wrong codes outlasts a slow test.
    #[must_use]
    pub fn with_frozen_clock(self) -> Self {
        // Rounded up, so that the time is not before anything in the store.
        self.process.set_clock(SystemClock.now().unix_secs() + 1);
        self
    }

    /// Creates an API key with one TOTP user. Also returns its value and secret.
    pub async fn with_api_key(self) -> (Self, String, String) {
        let (services, store) = self.services().await;
        let mfa_api = services.mfa_api.clone();
        mfa_api.request_key(Network::LOCAL, ADA, None).await.expect("an email");
        // Remove the queued email, which a demo would print in the middle of the test output.
        let now = SystemClock.now();
        let job = store.lease(Lane::Urgent, now + Duration::from_mins(1), now).await.expect("a store").expect("a job");
        store.finish(job.id).await.expect("a store");
        let key = mfa_api.list().await.expect("a list").remove(0).key;
        let secret = mfa_api.activate(Network::LOCAL, ADA, &key).await.expect("a secret").to_text().expose().clone();
        let authenticated = mfa_api.authenticate(Network::LOCAL, &key, &secret).await.expect("valid credentials");
        authenticated.totp().begin(Setting::default(), None, None).await.expect("a user");
        drop((mfa_api, store));
        (self, key, secret)
    }

    /// Returns whether an API key and secret are valid. With the embedded store, the server must be stopped.
    pub async fn accepts_credentials(&self, key: &str, secret: &str) -> bool {
        let (services, _store) = self.services().await;
        services.mfa_api.clone().authenticate(Network::LOCAL, key, secret).await.is_ok()
    }

    /// Runs a command with environment overrides. Returns its exit code and combined stdout and stderr.
    pub fn run(&self, args: &[&str], set: &[(&str, &str)], unset: &[&str]) -> (i32, String) {
        let mut command = self.process.command(args);
        command.envs(set.iter().copied());
        for variable in unset {
            command.env_remove(variable);
        }
        let Output { status, stdout, stderr } = command.output().expect("the binary is built");
        let output = format!("{}{}", String::from_utf8_lossy(&stdout), String::from_utf8_lossy(&stderr));
        (status.code().expect("an exit code"), output)
    }

    /// Starts the portal and waits until it is ready.
    pub fn running(mut self) -> Self {
        self.process.start_again();
        self
    }

    /// Runs `postern accounts …` and returns its output: `Err` if the exit code is 1.
    ///
    /// # Errors
    /// Returns standard error if the command fails.
    pub fn accounts(&self, args: &[&str]) -> Result<String, String> {
        self.try_run(&[&["accounts"], args].concat())
    }

    /// Like [`accounts`](Self::accounts), for `postern api-keys …`.
    ///
    /// # Errors
    /// Returns standard error if the command fails.
    pub fn api_keys(&self, args: &[&str]) -> Result<String, String> {
        self.try_run(&[&["api-keys"], args].concat())
    }

    fn try_run(&self, args: &[&str]) -> Result<String, String> {
        let Output { status, stdout, stderr } = self.process.command(args).output().expect("the binary is built");
        let [stdout, stderr] = [stdout, stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
        match status.code() {
            Some(0) => Ok(stdout),
            Some(1) => Err(stdout + &stderr),
            other => panic!("{other:?}: {stdout}{stderr}"),
        }
    }

    pub fn json(&self, args: &[&str]) -> serde_json::Value {
        let printed = self.accounts(&[args, &["--json"]].concat()).expect("it succeeds");
        serde_json::from_str(&printed).expect("JSON")
    }

    pub fn api_keys_json(&self, args: &[&str]) -> serde_json::Value {
        let printed = self.api_keys(&[args, &["--json"]].concat()).expect("it succeeds");
        serde_json::from_str(&printed).expect("JSON")
    }

    pub fn files(&self) -> Vec<String> {
        let entries = fs::read_dir(self.process.data_dir()).expect("a directory");
        let mut names: Vec<_> =
            entries.map(|entry| entry.expect("an entry").file_name().to_string_lossy().into_owned()).collect();
        names.sort();
        names
    }
}

/// Creates the account of [`ADA`] with an email code, and returns its session.
async fn sign_up(services: &Services, store: &dyn Store) -> SessionContext {
    let session = services.identity.sessions.begin(Network::LOCAL, &[]).await.expect("a session");
    let browser = Browser {
        name: BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) },
        ..Browser::default()
    };
    let mut context = SessionContext::new(session, Network::LOCAL, browser);
    services.email_codes.send(&context, CodeForm::SignIn, ADA).await.expect("an email");
    let until = SystemClock.now() + Duration::from_mins(1);
    let job = store.lease(Lane::Urgent, until, SystemClock.now()).await.expect("a store").expect("a job");
    store.finish(job.id).await.expect("a store");
    let email = services.emails.open_job(&job).await.expect("an email").expect("a rendered email");
    let code = email.text.expose().lines().find_map(|line| line.parse::<Code>().ok()).expect("a code");
    let SignInOutcome::SignedIn(signed_in) =
        services.sign_in.verify_email_code(&context, &code).await.expect("sign-in succeeds")
    else {
        panic!("unexpected second-factor step")
    };
    context.session = signed_in.session;
    context
}
