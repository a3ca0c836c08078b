//! `kill -9` at random times under load: no acknowledged write is lost, and no code is accepted twice.

mod rotation;
mod visitor;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use fastrand::Rng;
use postern_admin::checks::Check;
use testkit::browser::Browser;
use testkit::process::Process;
use testkit::redis::RedisServer;
use tokio::task::JoinSet;

use visitor::{Totals, Visitor};

const KILLS: usize = 20;
const CONCURRENCY: usize = 6;
/// The step count and the delay are random, so that each kill interrupts different requests.
const STEPS_BEFORE_KILL: std::ops::Range<usize> = 1..80;
const KILL_DELAY_MS: std::ops::Range<u64> = 0..20;

/// The server process and its store.
struct Deployment {
    postern: Process,
    redis: Option<RedisServer>,
    visitors: Arc<AtomicUsize>,
    /// The number of acknowledged requests.
    steps: Arc<AtomicUsize>,
}

impl Deployment {
    fn open(redis: Option<RedisServer>) -> Self {
        let url = redis.as_ref().map_or_default(RedisServer::url);
        let mut postern =
            Process::start_behind_proxy(&[("POSTERN_REDIS_URL", &url), ("POSTERN_BACKUP_DIR", "backups")]);
        postern.wait_for_line("backup made");
        Self { postern, redis, visitors: Arc::default(), steps: Arc::default() }
    }

    /// Kills and restarts Redis, the server, or both.
    fn kill(&mut self, rng: &mut Rng) {
        let (postern, store) = [(true, false), (false, true), (true, true)][rng.usize(..3)];
        let store = self.redis.as_mut().filter(|_| store);
        if postern || store.is_none() {
            self.postern.kill();
        }
        let needs_restart = postern || store.is_none();
        if let Some(redis) = store {
            redis.stop();
            redis.start_again();
        }
        if needs_restart {
            self.postern.start_again();
        }
    }

    fn browser(&self) -> Browser {
        Browser::new(self.postern.address, &self.postern.origin())
    }

    async fn wait_until_ready(&self) {
        let mut browser = self.browser();
        testkit::wait::until("the portal is ready", async || browser.get("/readyz").await.status == 200).await;
    }

    /// Runs visitors one at a time until `stop` is set or a response is lost. Returns every visitor that ran.
    fn worker(&self, first: Visitor, stop: Arc<AtomicBool>) -> impl Future<Output = Vec<Visitor>> + Send + use<> {
        let browser = self.browser();
        let next_number = Arc::clone(&self.visitors);
        let steps = Arc::clone(&self.steps);
        async move {
            let mut visitors_seen = vec![first];
            while let Some(visitor) = visitors_seen.last_mut() {
                visitor.run(&stop, &steps).await;
                if !visitor.is_done() {
                    break;
                }
                visitors_seen
                    .push(Visitor::new(browser.with_new_connections(), next_number.fetch_add(1, Ordering::Relaxed)));
            }
            visitors_seen
        }
    }

    fn new_visitor(&self) -> Visitor {
        Visitor::new(self.browser(), self.visitors.fetch_add(1, Ordering::Relaxed))
    }
}

/// Repeatedly kills the server under load and verifies the acknowledged writes after each restart.
async fn kill_and_verify(redis: Option<RedisServer>) -> Totals {
    let seed = std::env::var("POSTERN_KILL_SEED").ok().and_then(|seed| seed.parse().ok());
    let seed = seed.unwrap_or_else(|| fastrand::u64(..));
    // Shown when the test fails.
    println!("POSTERN_KILL_SEED={seed}");
    let mut rng = Rng::with_seed(seed);
    let mut totals = Totals::default();
    let mut app = Deployment::open(redis);
    let mut active: Vec<Visitor> = (0..CONCURRENCY).map(|_| app.new_visitor()).collect();
    let mut done = Vec::new();
    for _ in 0..KILLS {
        let stop = Arc::new(AtomicBool::new(false));
        let mut workers: JoinSet<_> = active.drain(..).map(|visitor| app.worker(visitor, Arc::clone(&stop))).collect();
        let kill_threshold = app.steps.load(Ordering::Relaxed) + rng.usize(STEPS_BEFORE_KILL);
        // Each worker holds a clone of `stop`, so a reference count of 1 means that all have exited.
        let is_loaded = async || app.steps.load(Ordering::Relaxed) >= kill_threshold || Arc::strong_count(&stop) == 1;
        testkit::wait::until("a load", is_loaded).await;
        // Randomises the time of the kill; this does not wait for a condition.
        tokio::time::sleep(Duration::from_millis(rng.u64(KILL_DELAY_MS))).await;
        app.kill(&mut rng);
        // Workers may not have noticed a short Redis outage.
        stop.store(true, Ordering::Relaxed);
        let mut visitors_seen: Vec<Visitor> = Vec::new();
        while let Some(worker) = workers.join_next().await {
            visitors_seen.extend(worker.expect("no worker panics"));
        }
        app.wait_until_ready().await;
        for mut visitor in visitors_seen {
            if visitor.has_session() {
                visitor.check(&mut totals).await;
            }
            if visitor.is_done() { done.push(visitor) } else { active.push(visitor) }
        }
        while active.len() < CONCURRENCY {
            active.push(app.new_visitor());
        }
    }
    for mut visitor in done.into_iter().chain(active) {
        if visitor.has_session() {
            visitor.replay_everything(&mut totals).await;
        }
        visitor.add_to(&mut totals);
    }
    println!("{totals:?}");

    let report = app.postern.doctor();
    assert!(!report.has_problem(Check::DataLoss) && !report.has_problem(Check::Backup), "{report:#?}");
    totals
}

fn assert_enough_load(totals: Totals) {
    assert!(totals.accepted > 100 && totals.confirmed > 20 && totals.replayed >= 100, "{totals:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn server_crash_causes_no_data_loss_or_code_reuse() {
    assert_enough_load(kill_and_verify(None).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn redis_or_server_crash_causes_no_data_loss_or_code_reuse() {
    assert_enough_load(kill_and_verify(Some(RedisServer::start_durable())).await);
}
