//! The high-availability setup of `deploy/redis`, with two Postern processes under load: after each fault, codes are
//! verified again, no acknowledged write is lost and no code is accepted twice.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::future::join_all;
use postern_admin::checks::Check;
use postern_core::port::Store as _;
use postern_store::RedisStore;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};
use testkit::process::{MASTER_KEY, Process};
use testkit::sentinel::Replication;
use testkit::wait::{block_until, until};
use tokio::task::JoinSet;

const ORIGIN: &str = "http://localhost:3000";
/// The number of users who enrol before a fault, and use a code at its most critical moment.
const WAITING_USERS: usize = 10;
/// How many failovers follow one another in the long test, unless the environment variable `FAILOVERS` says otherwise.
const FAILOVERS: usize = 3;
/// The pause between two users of one process, which limits the load.
const PAUSE: Duration = Duration::from_millis(50);

/// A visitor with an HOTP token. Methods return `None` if a request gets 503.
#[derive(Clone)]
struct User {
    browser: Browser,
    network: String,
    /// The next code.
    code: String,
}

impl User {
    async fn enrol(browser: &Browser) -> Option<Self> {
        // Each user has an IP address of their own, to avoid rate limits.
        static USERS: AtomicUsize = AtomicUsize::new(0);
        let number = USERS.fetch_add(1, Ordering::Relaxed);
        let network = format!("10.{}.{}.1", number / 256, number % 256);
        let mut user = Self { browser: browser.clone(), network, code: String::new() };
        user.send(Method::GET, "/session", Value::Null).await?.expect(200);
        let token = user.send(Method::POST, "/hotp", json!({ "digits": 8, "initial_count": 0 })).await?.expect(201);
        let phone = Phone::scan(token["uri"].as_str().expect("a link"));
        user.code = phone.hotp_code(0);
        assert_eq!(user.verify().await?.expect(200)["status"], true);
        user.code = phone.hotp_code(1);
        Some(user)
    }

    async fn use_code(mut self) -> Option<UsedCode> {
        let before = self.clone();
        assert_eq!(self.verify().await?.expect(200)["status"], true);
        Some(UsedCode { before, after: self })
    }

    async fn verify(&mut self) -> Option<TestResponse> {
        self.send(Method::POST, "/hotp/verify", json!({ "otp": self.code })).await
    }

    async fn send(&mut self, method: Method, path: &str, body: Value) -> Option<TestResponse> {
        let request = self.browser.request(method, &format!("/api/v1{path}")).header("X-Forwarded-For", &self.network);
        let response = self.browser.send(if body.is_null() { request } else { request.json(&body) }).await;
        (response.status != 503).then_some(response)
    }

    /// Sends the code to the other process. Returns whether it is accepted, or `None` if session or token are gone.
    async fn replay(mut self, processes: &[Process]) -> Option<bool> {
        let other = processes.iter().find(|process| process.address != self.browser.address).expect("two processes");
        self.browser = self.browser.at(other.address);
        let mut response = None;
        until("the code is checked", async || {
            response = self.verify().await;
            response.is_some()
        })
        .await;
        response.filter(|response| response.status == 200).map(|response| response.json()["status"] == true)
    }
}

/// A user before and after their code was accepted, which may have changed their session id.
struct UsedCode {
    before: User,
    after: User,
}

#[derive(Default)]
struct Observations {
    used: Vec<UsedCode>,
    /// The number of codes that each process has accepted.
    accepted: [usize; 2],
    /// From the start of the first user who got 503 to the end of the last.
    outage: Option<(Instant, Instant)>,
}

#[derive(Debug, Default, PartialEq, Eq)]
struct Damage {
    /// Users whose session, token or use of a code was acknowledged and then lost.
    lost: usize,
    accepted_twice: usize,
}

struct SentinelDeployment {
    load: JoinSet<()>,
    processes: [Process; 2],
    redis: Replication,
    waiting: Vec<User>,
    observations: Arc<Mutex<Observations>>,
}

impl SentinelDeployment {
    /// Starts Redis, two processes with default settings, and a stream of users for each.
    async fn start() -> Self {
        Self::start_with("").await
    }

    async fn start_with(wait_replicas: &str) -> Self {
        let redis = Replication::start();
        let url = redis.url();
        let settings = [
            ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_REDIS_URL", &url),
            ("POSTERN_REDIS_WAIT_REPLICAS", wait_replicas),
            ("POSTERN_BACKUP_DIR", "backups"),
        ];
        let processes = [Process::start_behind_proxy(&settings), Process::start_behind_proxy(&settings)];
        let browsers = processes.each_ref().map(|process| Browser::new(process.address, ORIGIN));
        let waiting = enrol_users(&processes).await;
        let mut load = JoinSet::new();
        let observations = Arc::default();
        for (number, browser) in browsers.into_iter().enumerate() {
            load.spawn(send_users(browser, number, Arc::clone(&observations)));
        }
        let portal = Self { load, processes, redis, waiting, observations };
        portal.await_service().await;
        portal
    }

    /// Lets the waiting users send a code each. Returns how many were accepted.
    async fn use_codes(&mut self) -> usize {
        let used: Vec<_> = join_all(self.waiting.drain(..).map(User::use_code)).await.into_iter().flatten().collect();
        let count = used.len();
        self.observations.lock().expect("nobody panics").used.extend(used);
        count
    }

    /// Waits until each process has accepted the code of a user who arrived after this call.
    async fn await_service(&self) {
        let accepted = || self.observations.lock().expect("nobody panics").accepted;
        let before = accepted();
        until("both processes accept codes", async || accepted().iter().zip(before).all(|(now, then)| *now > then + 1))
            .await;
    }

    /// Cuts off both replicas, lets users send codes, and kills the primary.
    async fn lose_isolated_primary(&mut self, primary: usize) {
        // In a real partition, the primary takes `min-replicas-max-lag` seconds to notice.
        assert_eq!(self.redis.servers[primary].cli(&["config", "set", "min-replicas-to-write", "0"]), "OK");
        for replica in self.redis.replicas_of(primary) {
            self.redis.cut_off(replica);
        }
        self.use_codes().await;
        self.redis.kill_machine(primary);
        self.redis.restore_links(primary);
    }

    /// Waits for the service to resume, and replays every accepted code on the process that has not seen it.
    async fn assess(mut self) -> Damage {
        self.await_service().await;
        self.load.abort_all();
        while let Some(stopped) = self.load.join_next().await {
            assert!(stopped.is_err_and(|error| error.is_cancelled()), "a user got an unexpected response");
        }
        let Observations { used, outage, .. } = std::mem::take(&mut *self.observations.lock().expect("nobody panics"));
        let codes = used.len();
        let mut damage = Damage::default();
        for UsedCode { before, after } in used {
            let replayed = after.replay(&self.processes).await;
            if replayed != Some(false) {
                damage.lost += 1;
                damage.accepted_twice += usize::from(replayed.or(before.replay(&self.processes).await) == Some(true));
            }
        }
        let seconds = outage.map_or(0.0, |(start, end)| (end - start).as_secs_f64());
        println!("{codes} codes, errors for {seconds:.1} s, {damage:?}");
        damage
    }
}

async fn enrol_users(processes: &[Process; 2]) -> Vec<User> {
    let mut users = Vec::new();
    until("users have enrolled", async || {
        let user = User::enrol(&Browser::new(processes[users.len() % 2].address, ORIGIN)).await;
        users.extend(user);
        users.len() == WAITING_USERS
    })
    .await;
    users
}

async fn send_users(browser: Browser, process: usize, observations: Arc<Mutex<Observations>>) {
    loop {
        let start = Instant::now();
        let used = async { User::enrol(&browser).await?.use_code().await }.await;
        {
            let mut observations = observations.lock().expect("nobody panics");
            if let Some(used) = used {
                observations.used.push(used);
                observations.accepted[process] += 1;
            } else {
                observations.outage.get_or_insert((start, start)).1 = Instant::now();
            }
        }
        tokio::time::sleep(PAUSE).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_primary_causes_no_damage_and_no_report_of_a_loss() {
    let mut portal = SentinelDeployment::start().await;
    for process in &mut portal.processes {
        process.wait_for_line("backup made");
    }
    portal.use_codes().await;
    portal.redis.kill_machine(0);

    portal.await_service().await;
    for process in &portal.processes {
        let report = process.doctor();
        assert!(!report.has_problem(Check::DataLoss) && !report.has_problem(Check::Backup), "{report:#?}");
    }
    assert_eq!(portal.assess().await, Damage::default());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn frozen_primary_causes_no_damage_and_is_not_used_when_it_resumes() {
    let mut portal = SentinelDeployment::start().await;
    portal.use_codes().await;
    let server = &portal.redis.servers[0];
    let sentinel = &portal.redis.sentinels[0];

    server.pause();
    sentinel.pause();
    portal.await_service().await;

    server.resume();
    sentinel.resume();
    let is_known = |client: &str| client.contains("cmd=client|list") || client.contains("name=sentinel-");
    block_until(|| server.cli(&["client", "list", "type", "normal"]).lines().all(is_known));

    assert_eq!(portal.assess().await, Damage::default());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_replica_causes_no_damage() {
    let mut portal = SentinelDeployment::start().await;
    portal.redis.kill_machine(1);
    portal.use_codes().await;
    assert_eq!(portal.assess().await, Damage::default());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn planned_failover_causes_no_damage() {
    let mut portal = SentinelDeployment::start().await;
    portal.use_codes().await;
    portal.redis.fail_over();
    assert_eq!(portal.assess().await, Damage::default());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replica_that_was_cut_off_is_not_promoted() {
    let mut portal = SentinelDeployment::start().await;
    portal.redis.cut_off(1);
    assert_ne!(portal.use_codes().await, 0, "one replica is enough");
    portal.redis.kill_machine(0);
    portal.redis.restore_links(0);
    assert_eq!(portal.assess().await, Damage::default());
}

/// The primary is lost again and again. Every other time, it is first cut off from its replicas.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeated_failovers_cause_no_damage() {
    let rounds = std::env::var("FAILOVERS").map_or(FAILOVERS, |rounds| rounds.parse().expect("a number"));
    let mut portal = SentinelDeployment::start().await;
    let mut primary = 0;

    for round in 0..rounds {
        if round % 2 == 0 {
            portal.lose_isolated_primary(primary).await;
        } else {
            portal.use_codes().await;
            portal.redis.kill_machine(primary);
        }
        portal.await_service().await;

        portal.redis.start_machine(primary);
        let promoted = portal.redis.await_recovery();
        assert_ne!(promoted, primary, "round {round}");
        primary = promoted;
        portal.waiting = enrol_users(&portal.processes).await;
    }

    for process in &portal.processes {
        let report = process.doctor();
        assert!(!report.has_problem(Check::DataLoss), "{report:#?}");
    }
    assert_eq!(portal.assess().await, Damage::default());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_sentinel_under_two_names_is_not_a_majority() {
    let mut redis = Replication::start();
    let url = format!("{}&node=localhost:{}", redis.url(), redis.sentinels[0].port());
    let store = RedisStore::connect(&url).await.expect("a connection");

    redis.sentinels[1].stop();
    redis.sentinels[2].stop();
    let is_refused = async || store.ping().await.is_err_and(|error| error.to_string().contains("1 of 3 sentinels"));
    until("the primary is given up", is_refused).await;

    redis.sentinels[1].start_again();
    until("a majority is enough", async || store.ping().await.is_ok()).await;
}

/// Shows that the other tests can detect damage, and that the advice of `doctor` is warranted.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_wait_replicas_0_an_isolated_primary_closes_the_portal_and_loses_used_codes() {
    let mut portal = SentinelDeployment::start_with("0").await;
    let report = format!("{:#?}", portal.processes[0].doctor());
    assert!(report.contains("remove the setting redis.wait_replicas"), "{report}");
    portal.lose_isolated_primary(0).await;

    for process in &mut portal.processes {
        process.wait_for_line("The portal admits nobody");
        let mut browser = Browser::new(process.address, ORIGIN);
        until("the instance is ready", async || browser.get("/readyz").await.status == 200).await;
        assert_eq!(browser.get("/sign-in").await.status, 503);
    }
    let mut accept = portal.processes[0].command(&["accept-loss"]);
    let output = accept.env("POSTERN_REDIS_URL", portal.redis.url_of(1)).output().expect("the binary is built");
    assert!(output.status.success(), "{output:?}");
    assert_ne!(portal.assess().await.accepted_twice, 0);
}
