//! Two instances under load, whose Redis is then destroyed: a restore has every vault that reached the journal.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use postern_admin::checks::Check;
use reqwest::Method;
use serde_json::json;
use testkit::browser::{Browser, TestResponse};
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;
use testkit::sentinel::Replication;
use testkit::wait::until;
use tokio::task::{JoinSet, block_in_place};

use crate::interop::bucket::{download_bucket, start_s3, with_bucket};

/// The pause between two vaults of one instance, which limits the load.
const PAUSE: Duration = Duration::from_millis(40);

async fn call_vault(browser: &mut Browser, method: Method, instance: usize, number: u32) -> TestResponse {
    let request = browser.request(method.clone(), "/api/v1/vault/totps");
    let request = request
        .header("X-User-Hash", format!("{instance}{number:031}"))
        .header("X-Forwarded-For", format!("10.{instance}.{}.{}", number / 256, number % 256));
    let body = json!({ "totps": [{ "enc_secret": "secret" }] });
    browser.send(if method == Method::POST { request.json(&body) } else { request }).await
}

struct Deployment {
    load: JoinSet<()>,
    instances: [Process; 2],
    /// How many vaults each instance has confirmed. They are numbered from 0.
    confirmed: Arc<[AtomicU32; 2]>,
}

impl Deployment {
    fn start(mut instances: [Process; 2], redis_url: &str) -> Self {
        let confirmed = Arc::<[AtomicU32; 2]>::default();
        let mut load = JoinSet::new();
        for (index, process) in instances.iter_mut().enumerate() {
            process.trust_test_as_proxy();
            process.set("POSTERN_REDIS_URL", redis_url);
            process.start_again();

            let mut browser = Browser::api_client(process.address, &process.origin());
            let confirmed = Arc::clone(&confirmed);
            load.spawn(async move {
                loop {
                    let number = confirmed[index].load(Ordering::SeqCst);
                    if call_vault(&mut browser, Method::POST, index, number).await.status == 200 {
                        confirmed[index].store(number + 1, Ordering::SeqCst);
                    }
                    tokio::time::sleep(PAUSE).await;
                }
            });
        }
        Self { load, instances, confirmed }
    }

    /// Waits until both instances have confirmed 20 more vaults, and returns their counts.
    async fn more_vaults(&self) -> [u32; 2] {
        let counts = || self.confirmed.each_ref().map(|count| count.load(Ordering::SeqCst));
        let before = counts();
        until("vaults are confirmed", async || (0..2).all(|index| counts()[index] >= before[index] + 20)).await;
        counts()
    }

    /// Returns whether a restore of `dir` would have more vaults than existed when `counts` were taken. Each instance
    /// may have stored one more than it had confirmed.
    fn reaches(&self, dir: &Path, counts: [u32; 2]) -> bool {
        let output = block_in_place(|| self.instances[0].command(&["restore", "--check"]).arg(dir).output());
        let output = String::from_utf8(output.expect("the binary is built").stdout).expect("UTF-8");
        let vaults = output.rsplit_once("Vaults: ").and_then(|(_, rest)| rest.split('.').next()?.parse::<u32>().ok());
        vaults >= Some(counts[0] + counts[1] + 3)
    }

    fn kill(&mut self) {
        self.load.abort_all();
        self.instances.iter_mut().for_each(Process::kill);
    }
}

/// Restores `dir` into a new Redis, and checks that it has each of these vaults.
async fn assert_restores(dir: &Path, counts: [u32; 2]) {
    let redis = RedisServer::start();
    let mut portal = Process::new(&[("POSTERN_MASTER_KEY", MASTER_KEY), ("POSTERN_REDIS_URL", &redis.url())]);
    portal.trust_test_as_proxy();
    let output = portal.command(&["restore"]).arg(dir).output().expect("the binary is built");
    assert!(output.status.success(), "{output:?}");

    portal.start_again();
    let mut browser = Browser::api_client(portal.address, &portal.origin());
    for (instance, number) in (0..2).flat_map(|instance| (0..counts[instance]).map(move |number| (instance, number))) {
        let vault = call_vault(&mut browser, Method::GET, instance, number).await.expect(200);
        assert_eq!(vault["totps"][0]["enc_secret"], "secret", "vault {number} of instance {instance}");
    }
}

/// Runs `fault` under load, and then restores from the folder of each instance and from both together.
async fn assert_folders_restore(redis_url: &str, fault: impl FnOnce()) {
    let instances = [(); 2].map(|()| Process::new(&[("POSTERN_MASTER_KEY", MASTER_KEY)]));
    let mut deployment = Deployment::start(instances, redis_url);
    let dirs = deployment.instances.each_ref().map(|process| process.data_dir().join("backups"));
    let counts = deployment.more_vaults().await;
    until("both have a backup", async || dirs.iter().all(|dir| deployment.reaches(dir, counts))).await;

    block_in_place(fault);
    let counts = deployment.more_vaults().await;
    until("both journals have the vaults", async || dirs.iter().all(|dir| deployment.reaches(dir, counts))).await;
    for process in &deployment.instances {
        let report = block_in_place(|| process.doctor());
        assert!(!report.has_problem(Check::Backup) && !report.has_problem(Check::DataLoss), "{report:?}");
    }
    deployment.kill();

    let both = tempfile::tempdir().expect("a directory");
    for file in dirs.iter().flat_map(|dir| dir.read_dir().expect("a directory").flatten()) {
        std::fs::copy(file.path(), both.path().join(file.file_name())).expect("a file");
    }
    for dir in [&dirs[0], &dirs[1], both.path()] {
        assert_restores(dir, counts).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn folders_restore_after_a_crash_of_a_single_redis() {
    let mut redis = RedisServer::start_durable();
    assert_folders_restore(&redis.url(), || {
        redis.stop();
        redis.start_again();
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn folders_restore_after_a_failover_with_sentinel() {
    let mut redis = Replication::start();
    assert_folders_restore(&redis.url(), || redis.kill_machine(0)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn folders_restore_a_cluster() {
    let nodes = RedisServer::start_cluster_of_three();
    assert_folders_restore(&format!("redis-cluster://127.0.0.1:{}", nodes[0].port()), || {}).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn bucket_alone_restores_after_every_machine_is_lost() {
    let (server, _moto) = start_s3();
    let redis = RedisServer::start();
    let [(first, _first_key), (second, _second_key)] = [(); 2].map(|()| with_bucket(&server));
    let mut deployment = Deployment::start([first, second], &redis.url());
    for process in &mut deployment.instances {
        block_in_place(|| process.wait_for_line("backups copied"));
    }

    // Only the upload of each minute can bring these vaults into the bucket.
    let counts = deployment.more_vaults().await;
    deployment.more_vaults().await;
    deployment.load.abort_all();
    until("the bucket has the vaults", async || {
        tokio::time::sleep(Duration::from_secs(5)).await;
        deployment.reaches(block_in_place(|| download_bucket(&server)).path(), counts)
    })
    .await;
    deployment.kill();
    drop((deployment, redis));

    assert_restores(download_bucket(&server).path(), counts).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn shutdown_and_commands_upload_their_last_changes() {
    let redis = RedisServer::start();
    for url in [redis.url(), String::new()] {
        let (server, _moto) = start_s3();
        let (mut portal, _key) = with_bucket(&server);
        portal.trust_test_as_proxy();
        portal.set("POSTERN_REDIS_URL", &url);
        portal.start_again();
        portal.wait_for_line("backups copied");
        let mut browser = Browser::api_client(portal.address, &portal.origin());
        call_vault(&mut browser, Method::POST, 0, 0).await.expect(200);
        let in_bucket = |portal: &Process| {
            let files = download_bucket(&server);
            let output = portal.command(&["restore", "--check"]).arg(files.path()).output();
            String::from_utf8(output.expect("the binary is built").stdout).expect("UTF-8")
        };

        portal.stop();
        assert!(in_bucket(&portal).contains("Accounts: 0. Vaults: 1."));

        assert!(portal.command(&["accounts", "invite", "ben@example.org"]).status().expect("a binary").success());
        assert!(in_bucket(&portal).contains("Accounts: 1. Vaults: 1."));
    }
}
