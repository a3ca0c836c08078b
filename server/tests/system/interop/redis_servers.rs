//! The self-test and the store suite on the servers that `docs/operate/stores.md` lists as tested or imitated.

use std::sync::Arc;

use postern_core::port::Store;
use postern_store::RedisStore;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

use super::{curl, tool};

/// Commands that managed services withhold, wholly or in part.
const WITHHELD: [&str; 16] = [
    "ACL",
    "BGREWRITEAOF",
    "BGSAVE",
    "CLIENT",
    "CONFIG",
    "DEBUG",
    "KEYS",
    "MIGRATE",
    "MODULE",
    "MONITOR",
    "REPLICAOF",
    "ROLE",
    "SAVE",
    "SCRIPT",
    "SHUTDOWN",
    "WAIT",
];

async fn start(program: &str) -> (Arc<dyn Store>, RedisServer) {
    let options = WITHHELD.map(|command| ["--rename-command", command, ""]);
    let server = RedisServer::start_program(&tool(program), None, options.as_flattened());

    let store = RedisStore::connect(&server.url()).await.expect("a connection");
    store.self_test().await.expect("the self-test passes");
    (Arc::new(store), server)
}

#[test]
fn portal_is_not_ready_while_redis_lacks_the_replicas_that_it_demands() {
    for program in [
        "redis-server-6.2.6/bin/redis-server",
        "redis-server-8.8.0/bin/redis-server",
        "valkey-server-9.1.0/bin/valkey-server",
    ] {
        let redis = RedisServer::start_program(&tool(program), None, &[]);
        let portal = Process::start(&[("POSTERN_REDIS_URL", &redis.url()), ("POSTERN_MASTER_KEY", MASTER_KEY)]);
        let url = format!("http://{}/readyz", portal.address);
        let readiness = || curl(&["--no-fail", "--retry", "0", "--write-out", "%{http_code}", &url]);
        assert!(readiness().ends_with("200"), "{program}");

        assert_eq!(redis.cli(&["config", "set", "min-replicas-to-write", "1"]), "OK");

        let answer = readiness();
        assert!(answer.ends_with("503") && answer.contains("too few replicas"), "{program}: {answer}");
    }
}

mod redis_6 {
    use super::*;

    async fn make_store() -> (Arc<dyn Store>, RedisServer) {
        start("redis-server-6.2.6/bin/redis-server").await
    }

    postern_testing::store_suite!(make_store in one test);
}

mod redis_8 {
    use super::*;

    async fn make_store() -> (Arc<dyn Store>, RedisServer) {
        start("redis-server-8.8.0/bin/redis-server").await
    }

    postern_testing::store_suite!(make_store in one test);
}

mod valkey {
    use super::*;

    async fn make_store() -> (Arc<dyn Store>, RedisServer) {
        start("valkey-server-9.1.0/bin/valkey-server").await
    }

    postern_testing::store_suite!(make_store in one test);
}
