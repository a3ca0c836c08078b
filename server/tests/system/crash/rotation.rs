//! `kill -9` during API key rotation: a retry completes it, no user is lost, and no record stays encrypted with the old
//! secret.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Instant;

use fastrand::Rng;
use postern::open::open_for_command;
use postern_core::factor::totp::Setting;
use postern_core::model::{Network, SubjectId};
use postern_core::port::{Clock as _, Key, Store};
use postern_mfa_api::MfaApi;
use postern_platform::SystemClock;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::Browser;
use testkit::process::{MASTER_KEY, Process};
use testkit::prometheus::Scrape;
use testkit::redis::RedisServer;
use testkit::service::Service;
use testkit::smtp::SmtpServer;
use testkit::wait;
use tokio::task::JoinSet;

const ORIGIN: &str = "http://localhost:3000";
/// The default number of users. `POSTERN_ROTATED` overrides it.
const USER_COUNT: usize = 1_000;
/// Every nth user has used a code before the rotation.
const USED_CODE_INTERVAL: usize = 10;
const CONCURRENCY: usize = 8;
/// The number of times the server is killed mid-rotation.
const INTERRUPTIONS: usize = 2;
/// The number of store writes before a rotation moves the first user.
const SETUP_WRITES: u64 = 5;

struct User {
    id: SubjectId,
    phone: Phone,
    /// A TOTP code that was used before the rotation.
    used_code: Option<String>,
}

/// The server, and a second instance if the store is Redis.
struct Instances {
    postern: Process,
    second: Option<Process>,
    mail: SmtpServer,
    _redis: Option<RedisServer>,
}

/// A summary of one API key's stored records.
#[derive(Debug)]
struct ApiKeyRecords {
    users: usize,
    /// The ids of the keys that encrypt the records.
    encryption_key_ids: BTreeSet<Vec<u8>>,
}

impl Instances {
    async fn open(redis: Option<RedisServer>) -> Self {
        let mail = SmtpServer::start().await;
        let settings = [
            ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_SMTP_URL", &mail.url()),
            ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
            ("POSTERN_REDIS_URL", &redis.as_ref().map_or_default(RedisServer::url)),
            ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
        ];
        let second = redis.is_some().then(|| Process::start(&settings));
        Self { postern: Process::start(&settings), second, mail, _redis: redis }
    }

    /// Registers an API key. Also returns the API key id used in its store keys.
    async fn service(&mut self, address: &str) -> (Service, String) {
        let api_client = Browser::api_client(self.postern.address, ORIGIN);
        let service = Service::register(&api_client, &self.mail, address).await;
        let line: Value = serde_json::from_str(&self.postern.wait_for_line("\"activated\"")).expect("JSON");
        (service, line["api_key_id"].as_str().expect("an API key").to_owned())
    }

    /// Opens the MFA API directly. With the embedded store, the portal must be stopped.
    async fn mfa_api(&self) -> MfaApi {
        open_for_command(&self.postern.config()).await.expect("a portal").0.mfa_api.clone()
    }
}

/// Returns the server's store write count.
async fn write_count(metrics: SocketAddr) -> u64 {
    Scrape::fetch(metrics).await.sum("postern_store_duration_seconds_count", &[("operation", "commit")])
}

async fn api_key_records(store: &dyn Store, api_key: &str) -> ApiKeyRecords {
    let now = SystemClock.now();
    let mut encryption_key_ids = BTreeSet::new();
    let mut users = 0;
    for kind in ["totp", "keys", "credential"] {
        let name = format!("{kind}/{api_key}");
        for slot in store.slots(&name, now).await.expect("the store responds") {
            let key = Key::new(slot, &name);
            let Some(stored) = store.load(&key, now).await.expect("the store responds") else { continue };
            encryption_key_ids.insert(stored.value[1..5].to_vec());
            users += usize::from(kind == "totp");
        }
    }
    ApiKeyRecords { users, encryption_key_ids }
}

fn unix_time() -> u64 {
    SystemClock.now().unix_secs()
}

async fn validate(service: &mut Service, user: &User, code: &str) -> u16 {
    service.post(&format!("/totp/{}/validate", user.id), json!({ "code": code })).await.status
}

/// Runs `work` for `0..count` with bounded concurrency and collects the results.
async fn run_concurrently<T, F>(count: usize, work: impl Fn(usize) -> F) -> Vec<T>
where
    T: Send + 'static,
    F: Future<Output = T> + Send + 'static,
{
    let mut workers = JoinSet::new();
    let mut done = Vec::new();
    for number in 0..count {
        if workers.len() == CONCURRENCY {
            done.push(workers.join_next().await.expect("a worker").expect("no panic"));
        }
        workers.spawn(work(number));
    }
    done.extend(workers.join_all().await);
    done
}

/// Creates users without the HTTP API, which would render a QR code for each.
async fn create_users(mfa_api: MfaApi, service: &Service, count: usize) -> Vec<User> {
    let from = Network::from(std::net::IpAddr::from([192, 0, 2, 1]));
    let authenticated = Arc::new(mfa_api.authenticate(from, &service.key, &service.secret).await.expect("an API key"));
    run_concurrently(count, |number| {
        let authenticated = Arc::clone(&authenticated);
        async move {
            // With six digits and this many users, a used code would now and then equal that of a later time step.
            let setting = Setting { digits: 8, ..Setting::default() };
            let enrolment = authenticated.totp().begin(setting, None, None).await.expect("a user");
            let phone = Phone::scan(enrolment.provisioning.uri.expose());
            let used_code = (number.is_multiple_of(USED_CODE_INTERVAL)).then(|| phone.code_at(unix_time()));
            if let Some(used_code) = &used_code {
                let code = used_code.parse().expect("a code");
                authenticated.totp().verify(&enrolment.id, &code).await.expect("it passes");
            }
            User { id: enrolment.id, phone, used_code }
        }
    })
    .await
}

/// Asserts that every user's next code is accepted and that used codes are rejected.
async fn assert_users_intact(service: &Service, users: Vec<User>) {
    let users = Arc::new(users);
    run_concurrently(users.len(), |number| {
        let mut service = service.clone();
        let users = Arc::clone(&users);
        async move {
            let user = &users[number];
            if let Some(used_code) = &user.used_code {
                assert_eq!(validate(&mut service, user, used_code).await, 401, "a code passes twice");
            }
            // The code of the next time step is valid and newer than any used one.
            let next = user.phone.code_at(unix_time() + 30);
            assert_eq!(validate(&mut service, user, &next).await, 200, "{} is lost", user.id);
        }
    })
    .await;
}

/// Starts a rotation and kills the server partway through, up to [`INTERRUPTIONS`] times.
async fn rotate_and_kill(
    app: &mut Instances,
    (old, new): (&Service, &Service),
    api_key_ids: (&str, &str),
    users: usize,
) {
    let seed = std::env::var("POSTERN_KILL_SEED").ok().and_then(|seed| seed.parse().ok());
    let seed = seed.unwrap_or_else(|| fastrand::u64(..));
    // Shown when the test fails.
    println!("POSTERN_KILL_SEED={seed}");
    let mut rng = Rng::with_seed(seed);
    let mut interruptions = 0;
    // Migrating a user takes at least one write, so this bound leaves users unmigrated after every kill.
    let max_writes = u64::try_from(users / (2 * INTERRUPTIONS)).expect("a number");
    while interruptions < INTERRUPTIONS {
        let mut authenticated = old.with_new_connections();
        let to = new.clone();
        let metrics = app.postern.metrics();
        let kill_threshold = write_count(metrics).await + rng.u64(SETUP_WRITES..max_writes);
        let rotating = tokio::spawn(async move { authenticated.try_rotate_to(&to).await });
        wait::until("records to be moved", async || {
            rotating.is_finished() || write_count(metrics).await >= kill_threshold
        })
        .await;
        app.postern.kill();
        if rotating.await.expect("no panic").is_some() {
            app.postern.start_again();
            break;
        }
        let store = app.postern.store().await;
        let source = api_key_records(&*store, api_key_ids.0).await;
        let target = api_key_records(&*store, api_key_ids.1).await;
        drop(store);
        println!("killed with {} users at the source, {} at the target", source.users, target.users);
        assert!(source.users + target.users >= users, "{source:?} {target:?}");
        app.postern.start_again();
        if target.users > 0 {
            interruptions += 1;
            assert!(!old.with_new_connections().is_authorized().await);
            if let Some(second) = &app.second {
                assert!(!old.at(second.address).is_authorized().await);
                assert!(new.at(second.address).is_authorized().await);
            }
        }
    }
    assert!(interruptions > 0, "it was never interrupted: more users are needed");
}

/// Asserts that the new credentials work for `count` users, whether or not they have been migrated yet.
async fn assert_sample_validates(service: &mut Service, users: &[User], count: usize) {
    for user in users.iter().filter(|user| user.used_code.is_none()).take(count) {
        let code = user.phone.code_at(unix_time());
        assert_eq!(validate(service, user, &code).await, 200, "{} fails with the new credentials", user.id);
    }
}

/// Checks that an interrupted API key rotation from A to B must complete before B can be rotated to C.
async fn check_chained_rotation(redis: Option<RedisServer>) {
    const USER_COUNT: usize = 200;
    let mut app = Instances::open(redis).await;
    let (old, from) = app.service("ada@example.org").await;
    let (new, to) = app.service("bob@example.org").await;
    let (third, _) = app.service("eve@example.org").await;
    app.postern.kill();
    let users = create_users(app.mfa_api().await, &old, USER_COUNT).await;
    app.postern.start_again();
    rotate_and_kill(&mut app, (&old, &new), (&from, &to), USER_COUNT).await;

    let mut old = old.with_new_connections();
    let mut new = new.with_new_connections();
    let third = third.with_new_connections();
    assert_sample_validates(&mut new, &users, 20).await;
    new.rotate_to(&third).await.problem(409, "rotated-elsewhere");
    let finished = old.rotate_to(&new).await.expect(200);
    assert_eq!((&finished["totpIncomplete"], &finished["webauthnIncomplete"]), (&json!(0), &json!(0)));
    let chained = new.rotate_to(&third).await.expect(200);
    assert_eq!(chained["totpComplete"], json!(USER_COUNT));
    assert_users_intact(&third, users).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn unfinished_api_key_rotation_blocks_chained_rotation_on_embedded_store() {
    check_chained_rotation(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn unfinished_api_key_rotation_blocks_chained_rotation_on_redis() {
    check_chained_rotation(Some(RedisServer::start())).await;
}

async fn check_resumed_rotation(redis: Option<RedisServer>) {
    let count = std::env::var("POSTERN_ROTATED").ok().and_then(|count| count.parse().ok()).unwrap_or(USER_COUNT);
    let mut app = Instances::open(redis).await;
    let (old, from) = app.service("ada@example.org").await;
    let (new, to) = app.service("bob@example.org").await;
    app.postern.kill();
    let started_at = Instant::now();
    let users = create_users(app.mfa_api().await, &old, count).await;
    println!("{count} users after {:?}", started_at.elapsed());
    let before = api_key_records(&*app.postern.store().await, &from).await;
    assert_eq!((before.users, before.encryption_key_ids.len()), (count, 1));
    app.postern.start_again();
    rotate_and_kill(&mut app, (&old, &new), (&from, &to), count).await;

    let mut old = old.with_new_connections();
    let new = new.with_new_connections();
    let started_at = Instant::now();
    let summary = old.rotate_to(&new).await.expect(200);
    println!("finished after {:?}: {summary}", started_at.elapsed());
    assert_eq!((&summary["totpIncomplete"], &summary["webauthnIncomplete"]), (&json!(0), &json!(0)));
    assert!(!old.is_authorized().await);
    let started_at = Instant::now();
    assert_users_intact(&new, users).await;
    println!("all verified after {:?}", started_at.elapsed());

    app.postern.kill();
    let store = app.postern.store().await;
    let source = api_key_records(&*store, &from).await;
    let target = api_key_records(&*store, &to).await;
    assert_eq!((source.users, source.encryption_key_ids.len(), target.users), (0, 0, count));
    assert!(
        target.encryption_key_ids.is_disjoint(&before.encryption_key_ids),
        "something is still sealed under the old secret"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn interrupted_rotation_completes_on_retry_on_the_embedded_store() {
    check_resumed_rotation(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn interrupted_rotation_completes_on_retry_on_redis() {
    check_resumed_rotation(Some(RedisServer::start())).await;
}
