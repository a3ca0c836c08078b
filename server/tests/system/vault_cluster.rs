//! Vaults in a Redis Cluster: spread over its nodes, so that none of them has to carry all.

use reqwest::Method;
use serde_json::json;
use testkit::browser::Browser;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

const TOTPS: &str = "/api/v1/vault/totps";

#[tokio::test(flavor = "multi_thread")]
async fn vaults_are_spread_over_the_nodes_of_a_cluster() {
    const VAULTS: usize = 60;
    let nodes = RedisServer::start_cluster_of_three();
    let process = Process::start(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1/32"),
        ("POSTERN_REDIS_URL", &format!("redis-cluster://127.0.0.1:{}", nodes[0].port())),
    ]);
    let program = Browser::program(process.address, &process.origin());
    // Each user is in a network of its own, since one network may only begin some vaults an hour.
    let request = |method, user: usize| {
        let network = format!("10.0.{user}.1");
        program.request(method, TOTPS).header("X-User-Hash", format!("user-{user}")).header("X-Forwarded-For", network)
    };
    for user in 0..VAULTS {
        let entry = json!({ "enc_secret": format!("secret-{user}"), "name": "Shop" });
        program.clone().send(request(Method::POST, user).json(&json!({ "totps": [entry] }))).await.expect(200);
    }
    let vaults = nodes.each_ref().map(|node| node.cli(&["--scan", "--pattern", "*vault"]).lines().count());
    assert_eq!(vaults.iter().sum::<usize>(), VAULTS);
    // Slots are random. A node with fewer than 5 of 60 has a probability below 1 in 10,000.
    assert!(vaults.iter().all(|count| *count >= 5), "{vaults:?}");
    for user in 0..VAULTS {
        let pulled = program.clone().send(request(Method::GET, user)).await.expect(200);
        assert_eq!(pulled["totps"][0]["enc_secret"], format!("secret-{user}"));
    }
}
