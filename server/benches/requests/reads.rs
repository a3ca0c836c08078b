//! How much instances read from Redis after a start, and because of a person's first sign-in of the day.

use std::time::Duration;

use postern_core::port::Clock as _;
use postern_identity::accounts::tables;
use postern_platform::SystemClock;
use testkit::Phone;
use testkit::account::{forms, pass_totp_step};
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};
use testkit::process::Process;
use testkit::smtp::SmtpServer;
use tokio::time::sleep;

use crate::console::appoint_administrator;
use crate::load::Server;
use crate::{print_headings, seed};

/// The command-line argument that selects these benchmarks, followed by the account counts.
pub const MODE: &str = "reads";

/// Covers the background tasks that first run a minute after a start.
const STARTUP_PERIOD: Duration = Duration::from_secs(90);

pub async fn measure(sizes: &[String]) {
    print_headings("Accounts | Event | Read from Redis");
    for size in sizes {
        Box::pin(measure_events(size.parse().expect("a number of accounts"))).await;
    }
}

async fn measure_events(accounts: usize) {
    let mail = SmtpServer::start().await;
    let (mut postern, phone) = restored_portal(accounts).await;
    let origin = postern.process.origin();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", &origin);
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    let print_row = |event: &str, bytes: u64| println!("| {accounts} | {event} | {} KiB |", bytes >> 10);

    take_bytes_read(&postern);
    postern.process.start_again();
    sleep(STARTUP_PERIOD).await;
    print_row("First start", take_bytes_read(&postern));

    postern.process.stop();
    postern.process.start_again();
    sleep(STARTUP_PERIOD).await;
    print_row("Restart", take_bytes_read(&postern));

    let other = Process::new(&[]);
    let mut command = postern.process.command(&[]);
    command.env("POSTERN_ADDRESS", other.address.to_string()).env("POSTERN_DATA_DIR", other.data_dir());
    let second = Server::start(&mut command, other.address).await;
    sleep(STARTUP_PERIOD).await;
    print_row("Start of a second instance", take_bytes_read(&postern));
    drop(second);

    let (mut administrator, _) = appoint_administrator(&postern, &origin, &mail, 1).await;
    list_people(&mut administrator).await;
    take_bytes_read(&postern);
    list_people(&mut administrator).await;
    print_row("List of people, unchanged", take_bytes_read(&postern));

    sign_in(&postern.process, &mail, &phone).await;
    list_people(&mut administrator).await;
    print_row("First sign-in of the day, and the list of people", take_bytes_read(&postern));
}

/// Returns a portal that was restored from a backup with this many accounts. The backup is marked as a move to a new
/// server, because restoring any other backup would queue an email for every account.
async fn restored_portal(accounts: usize) -> (Postern, Phone) {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("seed.backup");
    let (source, phone) = Postern::embedded().await.with_authenticator().await;
    seed::write_backup(source, &file, accounts, true).await;

    let mut postern = Postern::redis();
    postern.process.trust_test_as_proxy();
    let (status, output) = postern.run(&["restore", file.to_str().expect("a path")], &[], &[]);
    assert_eq!(status, 0, "{output}");

    let restored = postern.process.store().await.slots(tables::USER, SystemClock.now()).await.expect("a store");
    assert_eq!(restored.len(), accounts);
    (postern, phone)
}

async fn list_people(administrator: &mut Browser) {
    assert_eq!(administrator.get("/admin/people").await.status, 200);
}

async fn sign_in(process: &Process, mail: &SmtpServer, phone: &Phone) {
    let mut browser = Browser::new(process.address, &process.origin());
    let mut inbox = mail.inbox(ADA);

    let page = browser.open("/sign-in").await;
    let page = browser.submit(&page, forms::SEND, &[("address", ADA)]).await;
    let page = browser.submit(&page, forms::CHECK, &[("code", &inbox.next_code().await)]).await;
    pass_totp_step(&mut browser, &page, &phone.code_at(SystemClock.now().unix_secs())).await;
    assert_eq!(browser.get("/account").await.status, 200);
}

/// Returns how many bytes Redis has sent to all its clients since the previous call.
fn take_bytes_read(postern: &Postern) -> u64 {
    let redis = postern.redis.as_ref().expect("a portal over Redis");
    let stats = redis.cli(&["info", "stats"]);
    assert_eq!(redis.cli(&["config", "resetstat"]), "OK");

    let bytes = stats.lines().find_map(|line| line.strip_prefix("total_net_output_bytes:"));
    bytes.expect("a line").trim().parse().expect("a number")
}
