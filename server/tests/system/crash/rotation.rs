//! `kill -9` while a client's records go to another key and secret: a further call finishes it, nothing is lost, and
//! nothing that the old secret opens is left.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Instant;

use fastrand::Rng;
use postern::app;
use postern::platform::SystemClock;
use postern_app::clients::Clients;
use postern_core::factor::totp::Setting;
use postern_core::model::{Network, SubjectId};
use postern_core::port::{Clock as _, Key, Store};
use serde_json::{Value, json};
use testkit::browser::Browser;
use testkit::phone::Phone;
use testkit::process::{MASTER_KEY, Process};
use testkit::prometheus::Scrape;
use testkit::redis::RedisServer;
use testkit::service::Service;
use testkit::smtp::SmtpServer;
use testkit::wait;
use tokio::task::JoinSet;

const ORIGIN: &str = "http://localhost:3000";
/// Users, unless `POSTERN_ROTATED` says how many.
const USERS: usize = 1_000;
/// One in so many passed before.
const PASSED: usize = 10;
/// Requests at once.
const LANES: usize = 8;
/// Times that it is broken off with some records here and some there.
const HALFWAY: usize = 2;
/// Writes of the store before a rotation has moved anybody.
const BEGINNING: u64 = 5;

struct User {
    id: SubjectId,
    phone: Phone,
    /// A code that was accepted.
    used: Option<String>,
}

/// Postern, and a second process where both can have the store.
struct TestApp {
    postern: Process,
    second: Option<Process>,
    mail: SmtpServer,
    _redis: Option<RedisServer>,
}

/// What stands under a client's name.
#[derive(Debug)]
struct Standing {
    users: usize,
    /// The ids of the keys that seal it.
    sealed_by: BTreeSet<Vec<u8>>,
}

impl TestApp {
    async fn open(redis: Option<RedisServer>) -> Self {
        let mail = SmtpServer::start().await;
        let settings = [
            ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_SMTP_URL", &mail.url()),
            ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
            ("POSTERN_REDIS_URL", &redis.as_ref().map(RedisServer::url).unwrap_or_default()),
            ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
        ];
        let second = redis.is_some().then(|| Process::start(&settings));
        Self { postern: Process::start(&settings), second, mail, _redis: redis }
    }

    /// A service, and what its records are called.
    async fn service(&mut self, address: &str) -> (Service, String) {
        let program = Browser::program(self.postern.address, ORIGIN);
        let service = Service::of(&program, &self.mail, address).await;
        let line: Value = serde_json::from_str(&self.postern.line_with("\"activated\"")).expect("JSON");
        (service, line["client"].as_str().expect("a client").to_owned())
    }

    /// What is under the API, over the store of a portal that does not run, or over the one that all share.
    async fn clients(&self) -> Clients {
        app::portal(&self.postern.config()).await.expect("a portal").clients.clone()
    }
}

/// How often a process has written to its store.
async fn writes(metrics: SocketAddr) -> u64 {
    Scrape::of(metrics).await.sum("postern_store_duration_seconds_count", &[("operation", "write")])
}

async fn standing(store: &dyn Store, client: &str) -> Standing {
    let (now, mut sealed_by, mut users) = (SystemClock.now(), BTreeSet::new(), 0);
    for kind in ["totp", "keys", "credential"] {
        let name = format!("{kind}/{client}");
        for slot in store.slots(&name, now).await.expect("an answer") {
            let key = Key::new(slot, &name);
            let Some(stored) = store.load(&key, now).await.expect("an answer") else { continue };
            sealed_by.insert(stored.value[1..5].to_vec());
            users += usize::from(kind == "totp");
        }
    }
    Standing { users, sealed_by }
}

fn unix_time() -> u64 {
    SystemClock.now().unix_secs()
}

async fn validate(service: &mut Service, user: &User, code: &str) -> u16 {
    service.post(&format!("/totp/{}/validate", user.id), json!({ "code": code })).await.status
}

/// Numbers up to `most`, dealt out to as many lanes as there are; what came of them.
async fn each<T, F>(most: usize, work: impl Fn(usize) -> F) -> Vec<T>
where
    T: Send + 'static,
    F: Future<Output = T> + Send + 'static,
{
    let (mut lanes, mut done) = (JoinSet::new(), Vec::new());
    for number in 0..most {
        if lanes.len() == LANES {
            done.push(lanes.join_next().await.expect("a lane").expect("no panic"));
        }
        lanes.spawn(work(number));
    }
    done.extend(lanes.join_all().await);
    done
}

/// Users of a service, made below its API: there each has a picture, which takes its time.
async fn users_of(clients: Clients, service: &Service, most: usize) -> Vec<User> {
    let from = Network::from(std::net::IpAddr::from([192, 0, 2, 1]));
    let caller = Arc::new(clients.authenticate(from, &service.key, &service.secret).await.expect("a client"));
    each(most, |number| {
        let (clients, caller) = (clients.clone(), Arc::clone(&caller));
        async move {
            let begun = caller.begin_totp(Setting::default(), None, None).await.expect("a user");
            let phone = Phone::scan(begun.provisioning.uri.expose());
            let used = (number.is_multiple_of(PASSED)).then(|| phone.code_at(unix_time()));
            if let Some(used) = &used {
                let code = used.parse().expect("a code");
                caller.verify_totp(&begun.id, &code).await.expect("it passes");
            }
            User { id: begun.id, phone, used }
        }
    })
    .await
}

/// Everybody's next code passes, and no code that passed before does so again.
async fn all_are_there(service: &Service, users: Vec<User>) {
    let users = Arc::new(users);
    each(users.len(), |number| {
        let (mut service, users) = (service.clone(), Arc::clone(&users));
        async move {
            let user = &users[number];
            if let Some(used) = &user.used {
                assert_eq!(validate(&mut service, user, used).await, 401, "a code passes twice");
            }
            // Right as well, and later than any that was used.
            let next = user.phone.code_at(unix_time() + 30);
            assert_eq!(validate(&mut service, user, &next).await, 200, "{} is lost", user.id);
        }
    })
    .await;
}

/// Rotates and kills until it was broken off halfway often enough.
async fn rotate_and_kill(app: &mut TestApp, (old, new): (&Service, &Service), names: (&str, &str), users: usize) {
    let seed = std::env::var("POSTERN_KILL_SEED").ok().and_then(|seed| seed.parse().ok());
    let seed = seed.unwrap_or_else(|| fastrand::u64(..));
    // Shown when the test fails.
    println!("POSTERN_KILL_SEED={seed}");
    let (mut rng, mut halfway) = (Rng::with_seed(seed), 0);
    // Moving a user takes a write at least, so that many are left to move after each of the kills.
    let longest = u64::try_from(users / (2 * HALFWAY)).expect("a number");
    while halfway < HALFWAY {
        let (mut calling, to) = (old.with_new_connections(), new.clone());
        let metrics = app.postern.metrics();
        let enough = writes(metrics).await + rng.u64(BEGINNING..longest);
        let rotating = tokio::spawn(async move { calling.try_rotate_to(&to).await });
        wait::until("records to be moved", async || rotating.is_finished() || writes(metrics).await >= enough).await;
        app.postern.kill();
        if rotating.await.expect("no panic").is_some() {
            app.postern.start_again();
            break;
        }
        let store = app.postern.store().await;
        let (here, there) = (standing(&*store, names.0).await, standing(&*store, names.1).await);
        drop(store);
        println!("killed with {} here, {} there", here.users, there.users);
        assert!(here.users + there.users >= users, "{here:?} {there:?}");
        app.postern.start_again();
        if there.users > 0 {
            halfway += 1;
            assert!(!old.with_new_connections().is_authorized().await);
            if let Some(second) = &app.second {
                assert!(!old.at(second.address).is_authorized().await);
                assert!(new.at(second.address).is_authorized().await);
            }
        }
    }
    assert!(halfway > 0, "it was never broken off halfway: more users are needed");
}

/// So many of those who have not passed yet answer under the new pair, moved or not.
async fn some_answer(service: &mut Service, users: &[User], most: usize) {
    for user in users.iter().filter(|user| user.used.is_none()).take(most) {
        let code = user.phone.code_at(unix_time());
        assert_eq!(validate(service, user, &code).await, 200, "{} does not answer under the new pair", user.id);
    }
}

/// The target of a rotation that was killed is rotated only after the rotation was called again and finished.
async fn onwards_only_when_finished(redis: Option<RedisServer>) {
    const USERS: usize = 200;
    let mut app = TestApp::open(redis).await;
    let (old, from) = app.service("ada@example.org").await;
    let (new, to) = app.service("bob@example.org").await;
    let (third, _) = app.service("eve@example.org").await;
    app.postern.kill();
    let users = users_of(app.clients().await, &old, USERS).await;
    app.postern.start_again();
    rotate_and_kill(&mut app, (&old, &new), (&from, &to), USERS).await;

    let (mut old, mut new, third) =
        (old.with_new_connections(), new.with_new_connections(), third.with_new_connections());
    some_answer(&mut new, &users, 20).await;
    new.rotate_to(&third).await.problem(409, "rotated-elsewhere");
    let finished = old.rotate_to(&new).await.expect(200);
    assert_eq!((&finished["totpIncomplete"], &finished["webauthnIncomplete"]), (&json!(0), &json!(0)));
    let onwards = new.rotate_to(&third).await.expect(200);
    assert_eq!(onwards["totpComplete"], json!(USERS));
    all_are_there(&third, users).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn target_of_a_killed_rotation_goes_on_only_when_that_is_finished_on_the_embedded_store() {
    onwards_only_when_finished(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn target_of_a_killed_rotation_goes_on_only_when_that_is_finished_on_redis() {
    onwards_only_when_finished(Some(RedisServer::start())).await;
}

async fn nothing_is_lost(redis: Option<RedisServer>) {
    let most = std::env::var("POSTERN_ROTATED").ok().and_then(|most| most.parse().ok()).unwrap_or(USERS);
    let mut app = TestApp::open(redis).await;
    let (old, from) = app.service("ada@example.org").await;
    let (new, to) = app.service("bob@example.org").await;
    app.postern.kill();
    let began = Instant::now();
    let users = users_of(app.clients().await, &old, most).await;
    println!("{most} users after {:?}", began.elapsed());
    let before = standing(&*app.postern.store().await, &from).await;
    assert_eq!((before.users, before.sealed_by.len()), (most, 1));
    app.postern.start_again();
    rotate_and_kill(&mut app, (&old, &new), (&from, &to), most).await;

    let (mut old, new) = (old.with_new_connections(), new.with_new_connections());
    let began = Instant::now();
    let told = old.rotate_to(&new).await.expect(200);
    println!("finished after {:?}: {told}", began.elapsed());
    assert_eq!((&told["totpIncomplete"], &told["webauthnIncomplete"]), (&json!(0), &json!(0)));
    assert!(!old.is_authorized().await);
    let began = Instant::now();
    all_are_there(&new, users).await;
    println!("all were there after {:?}", began.elapsed());

    app.postern.kill();
    let store = app.postern.store().await;
    let (here, there) = (standing(&*store, &from).await, standing(&*store, &to).await);
    assert_eq!((here.users, here.sealed_by.len(), there.users), (0, 0, most));
    assert!(there.sealed_by.is_disjoint(&before.sealed_by), "something is still sealed under the old secret");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_rotation_that_is_killed_is_finished_by_another_call_on_the_embedded_store() {
    nothing_is_lost(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_rotation_that_is_killed_is_finished_by_another_call_on_redis() {
    nothing_is_lost(Some(RedisServer::start())).await;
}
