//! The real binary, with its store, its mail server and a frozen clock.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::process::{Output, Stdio};

use postern_backup_files::Backup;
use postern_core::model::Timestamp;
use serde_json::Value;
use testkit::browser::Browser;
use testkit::process::Process;
use testkit::smtp::SmtpServer;

use super::fixture::{DATABASE_FILE, Fixture, ORIGIN, STORE_ID_FILE, StoreKind};
use super::redis::Redis;

/// The folder in the data directory that gets the backup before an upgrade.
pub const BEFORE_UPGRADE: &str = "backups/before-upgrade";

pub struct Installation {
    pub process: Process,
    pub mail: SmtpServer,
    /// `None` for the embedded store.
    pub redis: Option<Redis>,
    /// The Unix time on the portal's clock.
    pub now: u64,
}

impl Installation {
    pub async fn new(master_key: &str, now: u64, redis: Option<Redis>) -> Self {
        let mail = SmtpServer::start().await;
        let mut process = Process::new(&[
            ("POSTERN_MASTER_KEY", master_key),
            ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
            ("POSTERN_SIGN_UP", "open"),
            ("POSTERN_SMTP_URL", &mail.url()),
            ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
            ("POSTERN_LIMITS_EMAILS_PER_NETWORK", "1000"),
            ("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0"),
            ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
        ]);
        if let Some(redis) = &redis {
            process.set("POSTERN_REDIS_URL", &redis.url());
        }
        process.set_clock(now);
        Self { process, mail, redis, now }
    }

    /// Returns a portal that has the master key and the time of a fixture, but no data.
    pub async fn empty(fixture: &Fixture, store: StoreKind) -> Self {
        Self::new(&fixture.manifest.master_key, fixture.saved_at, Redis::empty(store)).await
    }

    pub async fn with_store(fixture: &Fixture, store: StoreKind) -> Self {
        let redis = Redis::with_data(fixture, store).await;
        let portal = Self::new(&fixture.manifest.master_key, fixture.saved_at, redis).await;
        if store == StoreKind::Embedded {
            for name in [DATABASE_FILE, STORE_ID_FILE].into_iter().filter(|name| fixture.has_file(name)) {
                fixture.unpack(name, &portal.path(name));
            }
        }
        portal
    }

    pub async fn of_version(version: u32, store: StoreKind) -> Self {
        Self::with_store(&Fixture::of(version, store), store).await
    }

    pub fn redis(&self) -> &Redis {
        self.redis.as_ref().expect("a portal with Redis")
    }

    /// Returns the store version of each backup that was made before an upgrade.
    pub fn backups_before_upgrade(&self) -> Vec<u32> {
        let files = fs::read_dir(self.path(BEFORE_UPGRADE)).into_iter().flatten();
        files
            .map(|file| Backup::open(&file.expect("an entry").path()).expect("a backup").header.store_version)
            .collect()
    }

    /// Returns the path of a file in the data directory.
    pub fn path(&self, name: &str) -> PathBuf {
        self.process.data_dir().join(name)
    }

    pub fn advance(&mut self, seconds: u64) {
        self.now += seconds;
        self.process.set_clock(self.now);
    }

    pub fn timestamp(&self) -> Timestamp {
        Timestamp::from_secs(self.now.cast_signed())
    }

    pub fn browser(&self) -> Browser {
        Browser::new(self.process.address, ORIGIN)
    }

    /// Runs a command in the data directory.
    pub fn try_run(&self, args: &[&str]) -> Output {
        self.process.command(args).output().expect("the binary is built")
    }

    /// Runs a command that must succeed, and returns its output.
    #[track_caller]
    pub fn run(&self, args: &[&str]) -> String {
        let output = self.try_run(args);
        assert!(output.status.success(), "{args:?}: {output:?}");
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    #[track_caller]
    pub fn run_json(&self, args: &[&str]) -> Value {
        self.run(&[args, &["--json"]].concat()).parse().expect("JSON")
    }

    /// Runs a command that must fail, which may be `serve`, and returns its message.
    #[track_caller]
    pub fn refusal(&self, args: &[&str]) -> String {
        let mut command = self.process.command(args);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the binary is built");
        let mut lines = BufReader::new(child.stdout.take().expect("piped output")).lines().map_while(Result::ok);
        let is_serving = lines.any(|line| line.contains("\"ready\""));
        if is_serving {
            child.kill().expect("a child process");
        }

        let output = child.wait_with_output().expect("an exit status");
        assert!(!is_serving && !output.status.success(), "{args:?} was not refused");
        String::from_utf8(output.stderr).expect("UTF-8")
    }

    #[track_caller]
    pub fn assert_refuses(&self, args: &[&str], reason: &str) {
        let message = self.refusal(args);
        assert!(message.contains(reason), "{args:?} does not say {reason:?}: {message}");
    }

    #[track_caller]
    pub fn account(&self, address: &str) -> Value {
        self.run_json(&["accounts", "show", address])
    }
}

#[track_caller]
pub fn text(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

#[track_caller]
pub fn list(value: &Value) -> &[Value] {
    value.as_array().expect("an array")
}
