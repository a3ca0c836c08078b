//! What lists, searches and audit queries cost with few and with many accounts and events.

use std::time::Instant;

use futures::{TryStreamExt as _, future::try_join_all};
use postern::platform::SystemEntropy;
use postern_app::Services;
use postern_app::admin::{AccountQuery, AuditQuery, ExportFormat};
use postern_app::audit::{Action, AuditEvent, Subject};
use postern_core::model::UserId;
use postern_core::port::Entropy;
use testkit::operator::{ADA, Postern};

use crate::scale::{account_values, copy_account, dataset_bytes};

/// The command-line argument that selects these benchmarks.
pub const MODE: &str = "directory";

/// The numbers of accounts and of events.
const SIZES: [(usize, usize); 2] = [(1_000, 1_000), (100_000, 1_000_000)];
/// One person gets this many of the events that are added for each size, which fills a page.
const EVENTS_OF_PERSON: usize = 100;
const BATCH_SIZE: usize = 1_000;
const ROUNDS: usize = 201;

pub async fn measure() {
    println!(
        "| Store | Accounts | Events | Size | Page of accounts | Search | Page of events | One person's events | Export | Memory growth |"
    );
    println!("|---|---|---|---|---|---|---|---|---|---|");
    for postern in [Postern::redis(), Postern::embedded().await] {
        let postern = postern.with_account().await;
        let (services, store) = postern.services().await;
        let admin = &services.admin;
        let template = account_values(&*store).await;
        let mut present = (1, 0);
        let person: UserId = admin.account(&ADA).await.expect("an account").id.parse().expect("an id");
        for (accounts, events) in SIZES {
            copy_account(&*store, &template, accounts - present.0).await;
            services.users.directory.rebuild().await.expect("a store");
            add_events(&services, person, events - present.1).await;
            present = (accounts, events);

            let everybody = AccountQuery::default();
            let everything = AuditQuery::default();
            let listed = admin.accounts(&everybody, None).await.expect("a page").items;
            let search = AccountQuery { search: Some(listed[1].address.address.clone()), ..AccountQuery::default() };
            let of_person = AuditQuery { account: Some(person.to_string()), ..AuditQuery::default() };
            let times = [
                median_ms(50, async || admin.accounts(&everybody, None).await.expect("a page").items.len()).await,
                median_ms(1, async || admin.accounts(&search, None).await.expect("a page").items.len()).await,
                median_ms(50, async || admin.audit_events(&everything, None).await.expect("a page").items.len()).await,
                median_ms(50, async || admin.audit_events(&of_person, None).await.expect("a page").items.len()).await,
            ];

            let started_at = Instant::now();
            let before = anonymous_mib();
            let export = admin.export_audit_log(&everything, ExportFormat::Jsonl).await.expect("an export");
            let peak = export.try_fold(before, async |peak, _| Ok(peak.max(anonymous_mib()))).await.expect("a store");
            let export = started_at.elapsed().as_secs_f64();
            let growth = peak - before;
            let (kind, bytes) = postern.redis.as_ref().map_or_else(
                || {
                    (
                        "embedded",
                        std::fs::metadata(postern.process.data_dir().join("postern.redb")).expect("a file").len(),
                    )
                },
                |redis| ("Redis", dataset_bytes(redis)),
            );
            let times = times.map(|time| format!("{time:.2} ms")).join(" | ");
            println!(
                "| {kind} | {accounts} | {events} | {} MiB | {times} | {export:.1} s | {growth} MiB |",
                bytes >> 20
            );
        }
    }
}

async fn add_events(services: &Services, person: UserId, count: usize) {
    let entropy = &SystemEntropy as &dyn Entropy;
    let event = |number: usize| {
        let id = if number.is_multiple_of(count / EVENTS_OF_PERSON) { person } else { entropy.id() };
        let subject = Some(Subject { id, user_name: "ada".to_owned() });
        AuditEvent { subject, ..services.admin.event(Action::SignedIn) }
    };
    for offset in (0..count).step_by(BATCH_SIZE) {
        let writes = (offset..count.min(offset + BATCH_SIZE)).map(|number| services.users.audit.record(event(number)));
        try_join_all(writes).await.expect("a store");
        services.users.indexer.catch_up().await.expect("a store");
    }
}

/// Times a query that returns `expected` items.
async fn median_ms(expected: usize, query: impl AsyncFn() -> usize) -> f64 {
    let mut times = Vec::new();
    for _ in 0..ROUNDS {
        let started_at = Instant::now();
        assert_eq!(query().await, expected);
        times.push(started_at.elapsed());
    }
    times.sort();
    times[ROUNDS / 2].as_secs_f64() * 1e3
}

/// Returns the resident memory of this process that is not backed by files.
fn anonymous_mib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").expect("Linux");
    let kib =
        status.lines().find_map(|line| line.strip_prefix("RssAnon:")?.trim().strip_suffix(" kB")?.parse::<u64>().ok());
    kib.expect("a number") >> 10
}
