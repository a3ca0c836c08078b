//! Scalability benchmarks: store size, startup time, listing time and verification cost by account count.

use std::ops::Range;
use std::process::Stdio;
use std::time::{Duration, Instant};

use data_encoding::BASE64;
use postern_core::engine::{RecordKey, records};
use postern_core::model::{Secret, User, UserId, UserName};
use postern_core::port::{Clock as _, Content, Entropy, Key, LoadedRecord, Revision, Scope, Store, StoredValue};
use postern_core::seal::Sealer;
use postern_identity::accounts::tables;
use postern_platform::{SystemClock, SystemEntropy};
use testkit::commands::{ADA, MASTER, Postern};
use testkit::redis::RedisServer;
use testkit::smtp::SmtpServer;

use crate::CONNECTIONS;
use crate::benchmarks::{BENCHMARKS, WRONG_CODE};
use crate::load::{Measurement, Server};

/// The command-line argument that selects these benchmarks, followed by the account counts.
pub const MODE: &str = "scale";

/// Accounts per import call.
const BATCH_SIZE: usize = 1_000;

pub async fn measure(sizes: &[String]) {
    let mut populated = Vec::new();
    println!(
        "| Store | Accounts | Size | Start | `accounts list` | Wrong TOTP code: CPU | p99 | longest |\n|---|---|---|---|---|---|---|---|"
    );
    for mut postern in [Postern::redis(), Postern::embedded().await] {
        postern.process.trust_test_as_proxy();
        postern.process.set("POSTERN_PORTAL_FRONT", "walkthrough");
        let postern = postern.with_account().await;
        let template = account_values(&*postern.process.store().await).await;
        let mut accounts = 1;
        for size in sizes.iter().map(|size| size.parse::<usize>().expect("a number of accounts")) {
            copy_account(&*postern.process.store().await, &template, accounts..size).await;
            postern.services().await.0.maintenance.rebuild().await.expect("a store");
            accounts = size;
            measure_row(&postern, accounts).await;
        }
        populated.push((postern, accounts));
    }
    println!(
        "\n| Store | Accounts | `rotate-keys` | Meanwhile, wrong TOTP code: p99 | longest |\n|---|---|---|---|---|"
    );
    for (mut postern, accounts) in populated {
        measure_rotation(&mut postern, accounts).await;
    }
    println!("\n| Expired sessions | First visits: CPU | p99 | longest | File |\n|---|---|---|---|---|");
    measure_expiry(sizes.iter().filter_map(|size| size.parse().ok()).max().unwrap_or(0)).await;
}

/// Measures write requests while the embedded store sweeps expired sessions. Runs twice to show whether freed space is
/// reused.
async fn measure_expiry(sessions: usize) {
    let mut postern = Postern::embedded().await;
    postern.process.trust_test_as_proxy();
    postern.process.set("POSTERN_PORTAL_FRONT", "walkthrough");
    let entropy = &SystemEntropy as &dyn Entropy;
    let mail = SmtpServer::start().await;
    let first_visits =
        BENCHMARKS.iter().find(|benchmark| benchmark.name == "GET /, first visit").expect("it is measured");
    for _ in 0..2 {
        let store = postern.process.store().await;
        let expired_at = SystemClock.now() - Duration::from_mins(1);
        for offset in (0..sessions).step_by(BATCH_SIZE) {
            let expired = (offset..sessions.min(offset + BATCH_SIZE)).map(|_| {
                let record = LoadedRecord { value: vec![7; 400], revision: Revision(0) };
                let key = Key::new(entropy.id::<UserId>(), "session");
                StoredValue { key, content: Content::Record(record, Some(expired_at)) }
            });
            store.import(expired.collect(), expired_at - Duration::from_mins(1)).await.expect("the import succeeds");
        }
        drop(store);
        let server = Server::start(&mut postern.process.command(&[]), postern.process.address).await;
        let mut rounds = Vec::new();
        for round in 0..20 {
            let sequences = first_visits.prepare(&postern.process, &mail, round).await;
            rounds.push(server.run_load(sequences, CONNECTIONS).await);
        }
        let Measurement { cpu, p99, .. } = Measurement::median(&rounds);
        let max_latency = rounds.iter().map(|round| round.max_latency).fold(0.0, f64::max);
        let file = std::fs::metadata(postern.process.data_dir().join("postern.redb")).expect("a file").len() >> 20;
        println!("| {sessions} | {cpu:.0} µs | {p99:.1} ms | {max_latency:.0} ms | {file} MiB |");
        drop(server);
        // Waits for the embedded store's file lock to be released.
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// Times master key rotation.
async fn measure_rotation(postern: &mut Postern, accounts: usize) {
    let keys = format!("{},{}", BASE64.encode(&[8; 32]), BASE64.encode(&MASTER));
    postern.process.set("POSTERN_MASTER_KEY", &keys);
    let server = Server::start(&mut postern.process.command(&[]), postern.process.address).await;
    let started_at = Instant::now();
    let mail = SmtpServer::start().await;
    let mut rounds = Vec::new();
    let mut rotate_keys = postern.process.command(&["rotate-keys"]);
    let mut rotate_keys =
        rotate_keys.env("POSTERN_MASTER_KEY", &keys).stdout(Stdio::null()).spawn().expect("the program starts");
    while rotate_keys.try_wait().expect("the program runs").is_none() {
        let sequences = WRONG_CODE.prepare(&postern.process, &mail, rounds.len()).await;
        rounds.push(server.run_load(sequences, CONNECTIONS).await);
    }
    let rotation = started_at.elapsed().as_secs_f64();
    assert!(rotate_keys.wait().expect("an exit status").success());
    let max_latency = rounds.iter().map(|round| round.max_latency).fold(0.0, f64::max);
    let p99 = Measurement::median(&rounds).p99;
    let kind = if postern.redis.is_some() { "Redis" } else { "embedded" };
    println!("| {kind} | {accounts} | {rotation:.1} s | {p99:.1} ms | {max_latency:.0} ms |");
    drop(server);
}

async fn measure_row(postern: &Postern, accounts: usize) {
    let started_at = Instant::now();
    let server = Server::start(&mut postern.process.command(&[]), postern.process.address).await;
    let start = started_at.elapsed();
    let mail = SmtpServer::start().await;
    let mut rounds = Vec::new();
    for round in 0..3 {
        let sequences = WRONG_CODE.prepare(&postern.process, &mail, round).await;
        rounds.push(server.run_load(sequences, CONNECTIONS).await);
    }
    let started_at = Instant::now();
    let listed = postern.accounts(&["list"]).expect("a list").lines().count();
    assert_eq!(listed, accounts + 1, "a heading and a line for each");
    let list = started_at.elapsed();
    let (kind, bytes) = store_size(postern);
    let Measurement { cpu, p99, max_latency, .. } = Measurement::median(&rounds);
    println!(
        "| {kind} | {accounts} | {} MiB | {} ms | {:.1} s | {cpu:.0} µs | {p99:.1} ms | {max_latency:.0} ms |",
        bytes >> 20,
        start.as_millis(),
        list.as_secs_f64(),
    );
    drop(server);
    // Waits for the embedded store's file lock to be released.
    tokio::time::sleep(Duration::from_millis(100)).await;
}

/// Returns the name of the store, and its size in bytes.
pub fn store_size(postern: &Postern) -> (&'static str, u64) {
    match &postern.redis {
        Some(redis) => ("Redis", dataset_bytes(redis)),
        None => ("embedded", std::fs::metadata(postern.process.data_dir().join("postern.redb")).expect("a file").len()),
    }
}

fn dataset_bytes(redis: &RedisServer) -> u64 {
    let used = redis.cli(&["info", "memory"]);
    let used = used.lines().find_map(|line| line.strip_prefix("used_memory_dataset:"));
    used.expect("a line").trim().parse().expect("a number")
}

/// Returns the stored values that belong to the store's only account.
pub async fn account_values(store: &dyn Store) -> Vec<StoredValue> {
    let now = SystemClock.now();
    let slots = store.slots(tables::USER, now).await.expect("the store responds");
    let mut scan = store.scan(Scope::Everything, now).await.expect("a scan");
    let mut found = Vec::new();
    while let Some(values) = scan.next().await.expect("values") {
        found.extend(values.into_iter().filter(|value| value.key.slot() == slots[0]));
    }
    found
}

/// Writes [`account_copies`] to a store. A rebuild then indexes them.
pub async fn copy_account(store: &dyn Store, template: &[StoredValue], numbers: Range<usize>) {
    for batch in account_copies(template, numbers) {
        store.import(batch, SystemClock.now()).await.expect("the import succeeds");
    }
}

/// Returns a copy of an account for each number, in batches. Each has its own id, user name and email address.
pub fn account_copies(template: &[StoredValue], numbers: Range<usize>) -> impl Iterator<Item = Vec<StoredValue>> {
    let sealer = Sealer::new(&[Secret::new(MASTER)]).expect("a key");
    let end = numbers.end;

    numbers.step_by(BATCH_SIZE).map(move |first| {
        let entropy = &SystemEntropy as &dyn Entropy;
        let mut batch = Vec::new();
        for number in first..end.min(first + BATCH_SIZE) {
            let slot = tables::slot(entropy.id::<UserId>());
            // Must have the same length as the email address it overwrites.
            let address = format!("{number:08}@a.test");
            for value in template {
                batch.push(copy(value, (&Key::new(&slot, value.key.name()), &address), &sealer, entropy));
            }
        }
        batch
    })
}

/// Copies a value to a new store key, replacing the email address and the user name, and re-encrypting it.
fn copy(value: &StoredValue, (key, address): (&Key, &str), sealer: &Sealer, entropy: &dyn Entropy) -> StoredValue {
    let reencrypt = |bytes: &Vec<u8>| {
        let Ok(mut plaintext) = sealer.open(&value.key, bytes) else { return bytes.clone() };
        for offset in 0..plaintext.len().saturating_sub(address.len() - 1) {
            let found = &mut plaintext[offset..offset + address.len()];
            if found == ADA.as_bytes() {
                found.copy_from_slice(address.as_bytes());
            }
        }
        let sealed = sealer.seal(key, &plaintext, entropy);
        if key.name() != tables::USER {
            return sealed;
        }
        let mut user: User = records::open(sealer, key, &sealed).expect("an account");
        let mut random = [0; 6];
        entropy.fill(&mut random);
        user.account.as_mut().expect("an account").user_name = UserName::random(random);
        records::seal(sealer, &RecordKey::of(key.clone(), User::MAX_BYTES), &user, entropy).expect("a record")
    };
    let content = match &value.content {
        Content::Record(record, expires_at) => {
            Content::Record(LoadedRecord { value: reencrypt(&record.value), ..record.clone() }, *expires_at)
        }
        Content::Log(entries, expires_at) => Content::Log(entries.iter().map(reencrypt).collect(), *expires_at),
        other => other.clone(),
    };
    StoredValue { key: key.clone(), content }
}
