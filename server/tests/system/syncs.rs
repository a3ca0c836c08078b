//! Counts the fsyncs of the embedded store with `strace`.

use std::collections::BTreeSet;

use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::json;
use tempfile::{NamedTempFile, TempDir};
use testkit::Phone;
use testkit::account::{ADA, PASSKEY_OFFER, forms};
use testkit::browser::{Browser, TestResponse};
use testkit::process::{MASTER_KEY, Process};
use testkit::smtp::SmtpServer;
use testkit::wait::until;

const ORIGIN: &str = "https://mfa.example.org";
const START: u64 = 1_900_000_000;
/// A restart writes only its checkpoint.
const STARTUP_COMMITS: usize = 1;

/// A portal with backups and a gate. Its clock stands still.
struct MeteredProcess {
    process: Process,
    mail: SmtpServer,
    _backups: TempDir,
}

/// What a process has written.
#[derive(Debug)]
struct Usage {
    syncs: usize,
    journal_writes: usize,
}

impl MeteredProcess {
    /// Also returns a browser in which Ada has signed up.
    async fn start() -> (Self, Browser) {
        let mail = SmtpServer::start().await;
        let backups = tempfile::tempdir().expect("a directory");
        let mut process = Process::new(&[
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
            ("POSTERN_SIGN_UP", "open"),
            ("POSTERN_TRUSTED_PROXIES", "127.0.0.1/32"),
            ("POSTERN_SMTP_URL", &mail.url()),
            ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
            ("POSTERN_BACKUP_DIR", &backups.path().to_string_lossy()),
            ("POSTERN_GATE_COOKIE_DOMAINS", "example.org"),
            ("POSTERN_GATE_RULES_FILE", "gate.toml"),
        ]);
        let rules = "[[rule]]\nhosts = \"wiki.example.org\"\nlevel = 1\nwho = 'everyone'\n";
        std::fs::write(process.data_dir().join("gate.toml"), rules).expect("a file");
        process.set_clock(START);
        process.start_again();
        process.wait_for_line("backup made");

        let portal = Self { process, mail, _backups: backups };
        let mut browser = portal.browser();
        portal.pass_email_step(&mut browser).await;
        portal.mail.wait_for(2).await;
        (portal, browser)
    }

    fn browser(&self) -> Browser {
        Browser::new(self.process.address, ORIGIN)
    }

    async fn pass_email_step(&self, browser: &mut Browser) -> TestResponse {
        let mut inbox = self.mail.inbox(ADA);
        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, forms::SEND, &[("address", ADA)]).await;
        browser.submit(&page, forms::CHECK, &[("code", &inbox.next_code().await)]).await
    }

    /// Returns how much more the process writes with `requests` than when it only starts and shuts down. Measuring up
    /// to the shutdown includes the work that the requests leave to background tasks.
    async fn measure(&mut self, requests: impl AsyncFnOnce(&Self)) -> Usage {
        self.process.stop();
        let idle = self.trace(async |_| {}).await;
        let busy = self.trace(requests).await;
        Usage {
            syncs: busy.syncs.saturating_sub(idle.syncs),
            journal_writes: busy.journal_writes - idle.journal_writes,
        }
    }

    async fn trace(&mut self, requests: impl AsyncFnOnce(&Self)) -> Usage {
        let file = NamedTempFile::new().expect("a file");
        let size = std::fs::metadata(self.process.data_dir().join("postern.redb")).expect("a store").len();
        self.process.start_traced("fsync,fdatasync,ftruncate,write", file.path());
        let read_trace = || std::fs::read_to_string(file.path()).expect("a trace");
        // Wait until startup has finished. A request that came before the store's first sweep and flush would give them
        // something to write, and add to the count.
        let has_started = async || count_calls(&read_trace(), "sync(", ".journal") > 0;
        until("the checkpoint of the start is synced", has_started).await;

        requests(self).await;
        self.process.stop();

        let trace = read_trace();
        Usage {
            syncs: count_calls(&trace, "sync(", "postern.redb") - count_growths(&trace, size),
            journal_writes: count_journal_entries(&trace),
        }
    }
}

/// Returns whether a line of the trace is a call of `name` on a file whose path contains `path`.
fn is_call(line: &str, name: &str, path: &str) -> bool {
    line.split_once('>').is_some_and(|(call, _)| call.contains(name) && call.contains(path))
}

fn count_calls(trace: &str, name: &str, path: &str) -> usize {
    trace.lines().filter(|line| is_call(line, name, path)).count()
}

/// Returns whether a line of the trace is a write to the journal, other than a sync mark of 32 bytes.
fn is_journal_entry(line: &str) -> bool {
    is_call(line, "write(", ".journal") && !line.contains(", 32)") && !line.contains(", 32 <unfinished")
}

fn count_journal_entries(trace: &str) -> usize {
    trace.lines().filter(|line| is_journal_entry(line)).count()
}

/// Returns the IDs of the threads that sync a file whose path contains `path`.
fn syncing_threads<'a>(trace: &'a str, path: &str) -> BTreeSet<&'a str> {
    let syncs = trace.lines().filter(|line| is_call(line, "sync(", path));
    syncs.filter_map(|line| line.split_whitespace().next()).collect()
}

/// Counts how often the store's file has grown from its `initial` size in bytes. Each growth costs a sync, but growth
/// is rare unless the store is as small as in these tests.
fn count_growths(trace: &str, initial: u64) -> usize {
    let resizes = trace.lines().filter(|line| line.contains("ftruncate("));
    let sizes = resizes.filter_map(|line| line.split_once(">, ")?.1.split([')', ' ']).next()?.parse().ok());
    let sizes: Vec<u64> = std::iter::once(initial).chain(sizes).collect();
    sizes.windows(2).filter(|pair| pair[0] < pair[1]).count()
}

/// Returns the same browser after its session cookie has expired.
fn without_session(browser: &Browser) -> Browser {
    let mut browser = browser.with_new_connections();
    browser.cookies.remove("__Host-postern").expect("a session cookie");
    browser
}

async fn ask_forward_auth(portal: &MeteredProcess, browser: &Browser) -> TestResponse {
    let mut proxy = Browser::api_client(portal.process.address, "https://wiki.example.org");
    proxy.cookies.clone_from(&browser.cookies);
    let request = proxy
        .request(Method::GET, "/api/v1/forward-auth")
        .header("x-forwarded-method", "GET")
        .header("x-forwarded-proto", "https")
        .header("x-forwarded-host", "wiki.example.org")
        .header("x-forwarded-uri", "/")
        .header("accept", "text/html");
    proxy.send(request).await
}

#[tokio::test(flavor = "multi_thread")]
async fn passkey_sign_in_stays_within_its_syncs() {
    let (mut portal, mut browser) = MeteredProcess::start().await;
    let mut key = Authenticator::new(1);
    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    browser.api(Method::PUT, "/security-keys/registration", key.create(&options, ORIGIN, |_| {})).await.expect(201);
    portal.mail.wait_for(3).await;

    let sign_in = async |_: &MeteredProcess| {
        let mut browser = without_session(&browser);
        let page = browser.open("/sign-in").await;
        let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
        let answer = key.get(&options, ORIGIN, |_| {}).to_string();
        assert_eq!(browser.submit(&page, "/forms/sign-in/passkey", &[("answer", &answer)]).await.path, "/account");
    };
    let usage = portal.measure(sign_in).await;

    assert!((3..=6).contains(&usage.syncs) && usage.journal_writes > 0, "{usage:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn sign_in_with_email_code_and_totp_stays_within_its_syncs() {
    let (mut portal, mut browser) = MeteredProcess::start().await;
    let enrolment = browser.api_post("/totp", json!({})).await.expect(201);
    let phone = Phone::scan(enrolment["uri"].as_str().expect("a link"));
    browser.api_post("/totp/verify", json!({ "otp": phone.code_at(START) })).await.expect(200);
    portal.mail.wait_for(3).await;

    let sign_in = async |portal: &MeteredProcess| {
        let mut browser = without_session(&browser);
        let page = portal.pass_email_step(&mut browser).await;
        let code = phone.code_at(START + 30);
        assert_eq!(browser.submit(&page, forms::TOTP, &[("code", &code)]).await.path, PASSKEY_OFFER);
    };
    let usage = portal.measure(sign_in).await;

    // The writes of the mail worker may share a sync with those of a request.
    assert!((11..=16).contains(&usage.syncs), "{usage:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn last_use_behind_the_gate_is_only_flushed_and_survives_a_shutdown() {
    let (mut portal, mut browser) = MeteredProcess::start().await;
    let redirect = ask_forward_auth(&portal, &browser).await.location().expect("a location");
    browser.open(redirect.strip_prefix(ORIGIN).expect("the portal")).await;
    assert_eq!(ask_forward_auth(&portal, &browser).await.status, 200);

    let work = async |portal: &MeteredProcess| {
        for minute in 1..=10 {
            portal.process.set_clock(START + minute * 60);
            assert_eq!(ask_forward_auth(portal, &browser).await.status, 200);
        }
    };
    let usage = portal.measure(work).await;
    // Allow two syncs: the flush at shutdown, and the first periodic flush if a request came before it.
    assert!(usage.syncs <= 2 && usage.journal_writes == 0, "{usage:?}");

    portal.process.set_clock(START + 69 * 60);
    portal.process.start_again();
    assert_eq!(ask_forward_auth(&portal, &browser).await.status, 200, "the idle hour counts from the last request");
}

#[tokio::test(flavor = "multi_thread")]
async fn journal_is_synced_while_the_portal_runs_and_not_by_the_writer_of_the_store() {
    let (mut portal, _) = MeteredProcess::start().await;
    portal.process.stop();
    let file = NamedTempFile::new().expect("a file");
    let read_trace = || std::fs::read_to_string(file.path()).expect("a trace");
    portal.process.start_traced("fsync,fdatasync,write", file.path());

    let output = portal.process.command(&["accounts", "disable", ADA]).output().expect("the binary is built");
    assert!(output.status.success(), "{output:?}");
    let is_synced = async || {
        let trace = read_trace();
        let mut after_last_entry = trace.lines().rev().take_while(|line| !is_journal_entry(line));
        count_journal_entries(&trace) > STARTUP_COMMITS
            && after_last_entry.any(|line| is_call(line, "sync(", ".journal"))
    };
    until("the last entry is synced", is_synced).await;

    let trace = read_trace();
    assert!(syncing_threads(&trace, ".journal").is_disjoint(&syncing_threads(&trace, "postern.redb")), "{trace}");
}

#[tokio::test(flavor = "multi_thread")]
async fn readiness_checks_and_strangers_are_only_flushed() {
    let (mut portal, _) = MeteredProcess::start().await;

    let poll = async |portal: &MeteredProcess| {
        for path in ["/readyz", "/sign-in"].repeat(10) {
            assert_eq!(portal.browser().get(path).await.status, 200);
        }
    };
    let usage = portal.measure(poll).await;

    assert!(usage.syncs <= 2 && usage.journal_writes == 0, "{usage:?}");
}
