//! One primary of a Redis Cluster loses data. The first node has the hash slot of `{identity}`.

use postern_admin::checks::Check;
use reqwest::Method;
use serde_json::json;
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

#[tokio::test(flavor = "multi_thread")]
async fn doctor_notices_that_the_primary_of_the_accounts_went_back() {
    let mut nodes = RedisServer::start_cluster_of_three();
    let mut postern = Postern::on_cluster(&nodes).with_account().await;
    let dir = tempfile::tempdir().expect("a directory");
    let dir = dir.path().to_str().expect("a path");
    postern.process.set("POSTERN_BACKUP_DIR", dir);

    assert_eq!(postern.run(&["backup", dir], &[], &[]).0, 0);
    assert_eq!(nodes[0].cli(&["save"]), "OK");
    postern.accounts(&["disable", ADA]).expect("the command succeeds");
    assert_eq!(postern.run(&["backup", dir], &[], &[]).0, 0);
    assert!(!postern.process.doctor().has_problem(Check::DataLoss));

    nodes[0].stop();
    nodes[0].start_again();
    for node in &nodes {
        node.await_info("cluster", "cluster_state:ok");
    }

    assert_eq!(postern.json(&["list"])[0]["status"], "active");
    assert!(postern.process.doctor().has_problem(Check::DataLoss));
}

#[tokio::test(flavor = "multi_thread")]
async fn vaults_survive_the_loss_of_the_other_primaries() {
    const VAULT_COUNT: usize = 20;

    let nodes = RedisServer::start_cluster_of_three();
    let process = Process::start_behind_proxy(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_REDIS_URL", &format!("redis-cluster://127.0.0.1:{}", nodes[0].port())),
    ]);
    let api_client = Browser::api_client(process.address, &process.origin());
    // Each user gets a separate subnet to avoid the per-network rate limit on vault creation.
    let request = |method, user: usize| {
        api_client
            .request(method, "/api/v1/vault/totps")
            .header("X-User-Hash", format!("user-{user}"))
            .header("X-Forwarded-For", format!("10.0.{user}.1"))
    };
    for user in 0..VAULT_COUNT {
        let entry = json!({ "enc_secret": format!("secret-{user}"), "name": "Shop" });
        api_client.clone().send(request(Method::POST, user).json(&json!({ "totps": [entry] }))).await.expect(200);
    }

    for node in &nodes[1..] {
        assert_eq!(node.cli(&["flushall"]), "OK");
    }

    for user in 0..VAULT_COUNT {
        let pulled = api_client.clone().send(request(Method::GET, user)).await.expect(200);
        assert_eq!(pulled["totps"][0]["enc_secret"], format!("secret-{user}"));
    }
    assert!(!process.doctor().has_problem(Check::DataLoss));
}
