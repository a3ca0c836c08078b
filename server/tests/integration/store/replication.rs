//! With `redis.wait_replicas`, the portal must not report success for anything that depends on data which no replica
//! has yet.

use futures::future::join_all;
use postern_core::model::Timestamp;
use postern_core::port::{Commit, Content, Expect, Key, Store as _, StoredValue, Write};
use postern_core::rules::limits::FACTOR;
use postern_store::{Reads, RedisSettings, RedisStore};
use reqwest::Method;
use testkit::account::{GRACE, Owner, SECURITY, forms};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};
use testkit::redis::RedisServer;
use testkit::wait::until;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);

async fn connect(primary: &RedisServer) -> RedisStore {
    let settings = RedisSettings { wait_replicas: Some(1), ..RedisSettings::default() };
    let store = RedisStore::open(&primary.url(), settings).await.expect("a connection");
    until("the replica acknowledges", async || store.probe().await.is_ok()).await;
    store
}

async fn read(store: &RedisStore) -> Reads {
    let (result, reads) = Reads::track(store.load(&Key::new("slot", "name"), NOW)).await;
    result.expect("the primary responds");
    reads
}

fn write(number: u32) -> Write {
    Write::new(Key::new("slot", format!("record-{number}")), Expect::Anything, Vec::new(), None)
}

/// Starts the portal with a replica, and returns that too.
async fn start_replicated(mut postern: Postern) -> (Postern, RedisServer) {
    let primary = postern.redis.as_ref().expect("a portal over Redis");
    let replica = RedisServer::start_replica_of(primary);
    connect(primary).await;
    postern.process.set("POSTERN_REDIS_WAIT_REPLICAS", "1");
    (postern.running(), replica)
}

/// Takes the replica away. With the setting of `deploy/redis`, the primary then refuses writes without delay.
fn lose(replica: RedisServer, postern: &Postern) {
    let primary = postern.redis.as_ref().expect("a portal over Redis");
    assert_eq!(primary.cli(&["config", "set", "min-replicas-to-write", "1"]), "OK");
    drop(replica);
    primary.await_info("replication", "min_slaves_good_slaves:0");
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn concurrent_writes_share_a_wait() {
        let primary = RedisServer::start();
        let replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        assert_eq!(primary.cli(&["config", "resetstat"]), "OK");

        let results = join_all((0..64).map(|number| store.write(write(number), NOW))).await;

        assert!(results.iter().all(Result::is_ok), "{results:?}");
        assert_eq!(replica.cli(&["keys", "*:r:*"]).lines().count(), 64);
        let waits = primary.call_count("wait");
        assert!((1..=32).contains(&waits), "{waits}");
    }

    #[tokio::test]
    async fn wait_does_not_vouch_for_a_write_that_comes_after_it() {
        let primary = RedisServer::start();
        let replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        assert_eq!(primary.cli(&["config", "resetstat"]), "OK");
        replica.pause();

        let later_write = async {
            until("the first WAIT has arrived", async || primary.call_count("wait") == 1).await;
            store.write(write(2), NOW).await
        };
        let (first, later) = tokio::join!(store.write(write(1), NOW), later_write);

        first.expect_err("no acknowledgement");
        later.expect_err("no acknowledgement");
        until("the later write has had its own WAIT", async || primary.call_count("wait") == 2).await;
    }

    #[tokio::test]
    async fn deferred_write_waits_for_no_replica() {
        let primary = RedisServer::start();
        let replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        replica.pause();

        let outcome = store.commit(Commit::deferred(write(1)), NOW).await.expect("the primary is enough");

        assert!(outcome.is_done());
    }

    #[tokio::test]
    async fn reads_and_imports_are_not_confirmed_without_a_replica() {
        let primary = RedisServer::start();
        let replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        let reads = read(&store).await;

        replica.pause();
        reads.confirm().await.expect_err("no acknowledgement");
        let value = StoredValue { key: Key::new("slot", "sum"), content: Content::Sum(1) };
        store.import(vec![value], NOW).await.expect_err("no acknowledgement");
    }

    #[tokio::test]
    async fn record_that_an_attempt_has_loaded_is_not_confirmed_without_a_replica() {
        let primary = RedisServer::start();
        let replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        let key = Key::new("slot", "name");
        let (result, reads) = Reads::track(store.attempt(&key, &FACTOR, &key, NOW)).await;
        result.expect("the primary responds");

        replica.pause();
        reads.confirm().await.expect_err("no acknowledgement");
    }

    #[tokio::test]
    async fn reads_are_not_confirmed_over_a_new_connection() {
        let primary = RedisServer::start();
        let _replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        let reads = read(&store).await;

        assert_ne!(primary.cli(&["client", "kill", "type", "normal"]), "0");
        until("the store reconnects", async || store.probe().await.is_ok()).await;
        reads.confirm().await.expect_err("it could be another primary");
    }

    #[tokio::test]
    async fn reads_are_confirmed_on_a_full_redis_and_leave_no_key() {
        let primary = RedisServer::start();
        let _replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;

        assert_eq!(primary.cli(&["config", "set", "maxmemory", "1"]), "OK");
        read(&store).await.confirm().await.expect("deleting must still succeed");
        assert_eq!(primary.cli(&["dbsize"]), "0");
    }

    #[tokio::test]
    async fn command_with_nothing_to_do_fails_without_a_replica() {
        let (postern, replica) = start_replicated(Postern::redis().with_account().await).await;
        postern.accounts(&["group", "add", ADA, "staff"]).expect("a new member");
        postern.accounts(&["group", "remove", ADA, "staff"]).expect("a member");

        lose(replica, &postern);
        let error = postern.accounts(&["group", "remove", ADA, "staff"]).expect_err("no replica");
        assert!(error.contains("replicas"), "{error}");
        postern.accounts(&["show", ADA]).expect("reading needs no replica");
    }

    #[tokio::test]
    async fn sign_out_pages_confirm_nothing_without_a_replica() {
        let (postern, replica) = start_replicated(Postern::redis().with_account().await).await;
        let mut browser = Browser::new(postern.process.address, &postern.process.origin());
        browser.open("/sign-in").await;
        lose(replica, &postern);

        for path in ["/sign-out", "/oidc/logout"] {
            assert_eq!(browser.get(path).await.status, 503, "{path}");
        }
    }

    #[tokio::test]
    async fn try_again_after_a_quorum_form_gets_503_without_a_replica() {
        let (postern, replica) = start_replicated(Postern::redis().with_account().await).await;
        let mut browser = Browser::new(postern.process.address, &postern.process.origin());
        replica.pause();

        for action in ["/quorum/AAAAAAAAAAAAAAAAAAAAAA/end", "/quorum/drills/AAAAAAAAAAAAAAAAAAAAAA/answers"] {
            assert_eq!(browser.open(action).await.status, 503, "{action}");
        }
    }

    #[tokio::test]
    async fn no_page_shows_the_end_of_a_session_without_a_replica() {
        let (postern, replica) = start_replicated(Postern::redis().with_account().await).await;
        let mut browser = Browser::new(postern.process.address, &postern.process.origin());
        browser.open("/sign-in").await;
        let ended = browser.session_id().to_owned();
        browser.post_form(forms::SIGN_OUT, &[]).await;
        assert_ne!(browser.session_id(), ended);

        // The primary still takes writes, as it does until it notices the loss.
        replica.pause();
        assert_eq!(browser.get("/sign-in").await.status, 200, "a live session needs no replica");

        browser.set_session_id(&ended);
        for path in ["/sign-in", "/account"] {
            assert_eq!(browser.get(path).await.status, 503, "{path}");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn try_again_shows_a_device_as_signed_out_only_with_a_replica() {
        let primary = RedisServer::start();
        let replica = RedisServer::start_replica_of(&primary);
        let store = connect(&primary).await;
        let app = TestApp::with(Backend::Redis(primary), &[("POSTERN_REDIS_WAIT_REPLICAS", "1")]).await;
        let owner = Owner::sign_up(&app, GRACE).await;
        let mut laptop = owner.sign_in_again(&app, GRACE).await;
        let page = laptop.open(SECURITY).await;
        let device = page.attribute("input[name='device']", "value").expect("another device");

        replica.pause();
        let failure = laptop.post_form(forms::SIGN_OUT_DEVICE, &[("device", &device)]).await;
        assert_eq!(failure.status, 503);
        let try_again = failure.attribute("main a", "href").expect("a link");
        assert_eq!(laptop.get(&try_again).await.status, 503);

        replica.resume();
        until("the replica acknowledges", async || store.probe().await.is_ok()).await;
        let page = laptop.open(&try_again).await;
        page.page(200, "Security");
        assert!(!page.has_form(forms::SIGN_OUT_DEVICE), "{}", page.text());
    }

    #[tokio::test]
    async fn request_with_nothing_to_do_gets_503_without_a_replica() {
        let (postern, key, secret) = Postern::redis().with_api_key().await;
        let (postern, replica) = start_replicated(postern).await;
        let mut client = Browser::api_client(postern.process.address, &postern.process.origin());
        let mut send = async |method: Method, path: &str| {
            let request = client.request(method, path).header("x-mfa-apikey", &key).header("x-mfa-apisecret", &secret);
            client.send(request).await.status
        };
        let missing_user = "/api/v1/mfa/totp/00000000-0000-4000-8000-000000000000";
        assert_eq!(send(Method::DELETE, missing_user).await, 404);

        lose(replica, &postern);
        assert_eq!(send(Method::DELETE, missing_user).await, 503);
        assert_eq!(send(Method::GET, "/api/v1/mfa/totp/waiting").await, 200);
    }
}
