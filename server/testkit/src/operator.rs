//! The real binary over a store that has an account, running or not.

use std::fs;
use std::path::PathBuf;
use std::process::Output;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::{BASE32_NOPAD, BASE64};
use postern::platform::{SystemClock, SystemEntropy};
use postern_app::Services;
use postern_app::backend::{Adapters, Settings};
use postern_app::email::CodeForm;
use postern_app::factors;
use postern_app::sign_in::SignInOutcome;
use postern_core::factor::totp::{Setting, State};
use postern_core::model::{Browser, BrowserName, Code, Network, Secret, Timestamp, Visit};
use postern_core::port::{Clock, Lane, Store};
use postern_core::testing::InlinePool;

use crate::process::Process;
use crate::redis::RedisServer;

pub const ADA: &str = "Ada@example.org";
pub const MASTER: [u8; 32] = [7; 32];

pub struct Postern {
    pub process: Process,
    pub redis: Option<RedisServer>,
}

impl Postern {
    /// A store without accounts.
    pub async fn embedded() -> Self {
        let postern = Self::nowhere();
        postern.portal().await;
        postern
    }

    pub fn redis() -> Self {
        let (mut postern, redis) = (Self::nowhere(), RedisServer::start());
        postern.process.set("POSTERN_REDIS_URL", &redis.url());
        Self { redis: Some(redis), ..postern }
    }

    /// Nothing at all.
    pub fn nowhere() -> Self {
        Self { process: Process::new(&[("POSTERN_MASTER_KEY", &BASE64.encode(&MASTER))]), redis: None }
    }

    pub fn socket(&self) -> PathBuf {
        self.process.folder().join("operator.sock")
    }

    /// How many keys Redis holds.
    pub fn redis_keys(&self) -> String {
        self.redis.as_ref().expect("a portal over Redis").cli(&["dbsize"])
    }

    async fn portal(&self) -> (Services, Arc<dyn Store>) {
        let store = self.process.store().await;
        let outside = Adapters {
            store: Arc::clone(&store),
            clock: Arc::new(SystemClock),
            entropy: Arc::new(SystemEntropy),
            heavy: Arc::new(InlinePool),
            on_email_queued: Arc::new(|| {}),
        };
        let portal =
            Services::open(outside, &[Secret::new(MASTER)], Settings::default(), factors::built_in(1).methods())
                .await
                .expect("it opens");
        (portal, store)
    }

    /// Somebody signs in, pairs an app, and mistypes its code until there is a wait.
    pub async fn with_ada(self) -> Self {
        let (portal, store) = self.portal().await;
        let now = SystemClock.now();
        let session = portal.holders.begin_visit(Network::LOCAL).await.expect("a session");
        let browser = Browser {
            name: BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) },
            ..Browser::default()
        };
        let mut visit = Visit::new(session, Network::LOCAL, browser);
        portal.email_codes.send(&visit, CodeForm::SignIn, ADA).await.expect("a letter");
        let until = now + Duration::from_mins(1);
        let job = store.lease(Lane::Urgent, until, SystemClock.now()).await.expect("a store").expect("a job");
        store.finish(job.id).await.expect("a store");
        let letter = portal.emails.open_job(&job).await.expect("a letter").expect("something to say");
        let code = letter.text.expose().lines().find_map(|line| line.parse::<Code>().ok()).expect("a code");
        let SignInOutcome::In(inside) = portal.sign_in.verify_email_code(&visit, &code).await.expect("in") else {
            panic!("second")
        };
        visit.session = inside.session;
        let enrolment = portal.totp.begin_enrolment(&visit, Setting::default(), None).await.expect("an enrolment");
        let secret = BASE32_NOPAD.decode(enrolment.provisioning.key.expose().as_bytes()).expect("base32");
        let app = State::new(Setting::default(), Secret::new(secret), String::new());
        let code = |digits: &str| digits.parse::<Code>().expect("a code");
        let right = app.code_at(SystemClock.now());
        portal.totp.verify(&visit, &code(right.expose())).await.expect("it is right");
        let near = (-120..=120).step_by(30).map(|secs: i64| {
            let at = Timestamp::from_millis(now.as_millis() + secs * 1_000);
            app.code_at(at).expose().clone()
        });
        let near: Vec<_> = near.collect();
        let wrong = (0..20).map(|n| format!("{n:06}")).find(|code| !near.contains(code)).expect("one is wrong");
        for _ in 0..5 {
            portal.totp.verify(&visit, &code(&wrong)).await.expect_err("wrong");
        }
        drop((portal, store));
        self
    }

    /// A service has a user with an authenticator app; answers its key and secret.
    pub async fn with_client(self) -> (Self, String, String) {
        let (portal, store) = self.portal().await;
        let clients = portal.clients.clone();
        clients.request_key(Network::LOCAL, ADA, None).await.expect("a letter");
        let key = clients.list().await.expect("a list").remove(0).key;
        let secret = clients.activate(Network::LOCAL, ADA, &key).await.expect("a secret").to_text().expose().clone();
        let caller = clients.authenticate(Network::LOCAL, &key, &secret).await.expect("it is known");
        caller.begin_totp(Setting::default(), None, None).await.expect("a user");
        drop((clients, store));
        (self, key, secret)
    }

    /// Whether a key and a secret open anything, over a store that no portal has open.
    pub async fn knows(&self, key: &str, secret: &str) -> bool {
        let (portal, _store) = self.portal().await;
        portal.clients.clone().authenticate(Network::LOCAL, key, secret).await.is_ok()
    }

    /// A command with other settings: its status, and all that it says.
    pub fn run(&self, args: &[&str], set: &[(&str, &str)], unset: &[&str]) -> (i32, String) {
        let mut command = self.process.command(args);
        command.envs(set.iter().copied());
        for variable in unset {
            command.env_remove(variable);
        }
        let Output { status, stdout, stderr } = command.output().expect("the binary is built");
        let said = format!("{}{}", String::from_utf8_lossy(&stdout), String::from_utf8_lossy(&stderr));
        (status.code().expect("it ended by itself"), said)
    }

    /// Runs the portal until it says that it is ready.
    pub fn running(mut self) -> Self {
        self.process.start_again();
        self
    }

    /// `postern accounts …`: what it prints, if it succeeds.
    pub fn accounts(&self, args: &[&str]) -> Result<String, String> {
        self.says(&[&["accounts"], args].concat())
    }

    /// `postern clients …`, likewise.
    pub fn clients(&self, args: &[&str]) -> Result<String, String> {
        self.says(&[&["clients"], args].concat())
    }

    fn says(&self, args: &[&str]) -> Result<String, String> {
        let Output { status, stdout, stderr } = self.process.command(args).output().expect("the binary is built");
        let [stdout, stderr] = [stdout, stderr].map(|bytes| String::from_utf8(bytes).expect("text"));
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

    pub fn clients_json(&self, args: &[&str]) -> serde_json::Value {
        let printed = self.clients(&[args, &["--json"]].concat()).expect("it succeeds");
        serde_json::from_str(&printed).expect("JSON")
    }

    pub fn files(&self) -> Vec<String> {
        let entries = fs::read_dir(self.process.folder()).expect("a folder");
        let mut names: Vec<_> =
            entries.map(|entry| entry.expect("an entry").file_name().to_string_lossy().into_owned()).collect();
        names.sort();
        names
    }
}
