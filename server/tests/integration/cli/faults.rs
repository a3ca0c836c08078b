//! Causes a real fault for each check of `doctor`, and tests that the fault changes the check's verdict and, if the
//! check is monitored, its Prometheus gauge.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::UnixListener;
use std::path::Path;

use data_encoding::BASE64;
use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, CheckReport, Severity};
use postern_backup_files::{is_journal, list_backups};
use postern_core::port::Clock as _;
use postern_identity::accounts::tables;
use postern_identity::audit::Action;
use postern_identity::portal_key;
use postern_platform::SystemClock;
use strum::VariantArray as _;
use testkit::commands::{ADA, MASTER, Postern};
use testkit::process::Process;
use testkit::prometheus::Scrape;
use testkit::redis::RedisServer;
use testkit::smtp::SmtpServer;
use testkit::wait::{block_until, until};

use crate::cli::backup::restore;
use crate::cli::backup_directory::{back_up, with_directory};
use crate::cli::backup_histories::with_older_store;
use crate::store::rollback::HotpUser;

const DAY_SECS: u64 = 86_400;

/// Generates a test for each fault. It does not compile unless every check has a fault.
macro_rules! faults {
    ($($check:ident: $($fault:ident),+;)*) => {
        // A debug build has no release date, so `Version` is tested in `doctor` itself.
        const _: fn(Check) = |check| match check {
            $(Check::$check)|* | Check::Version => {}
        };

        mod slow {
            $($(#[tokio::test(flavor = "multi_thread")]
            async fn $fault() {
                Box::pin(super::$fault(super::Check::$check)).await;
            })+)*
        }
    };
}

faults! {
    Portal: portal_stops_answering;
    Store: redis_stops, redis_loses_its_replica, store_has_another_version;
    DataLoss: redis_is_wiped, redis_restarts_from_older_files, redis_is_behind_its_backups, store_file_is_older,
        copy_shares_the_backup_dir;
    Records: bit_flips_in_an_account;
    Clock: clock_is_wrong_at_boot, portal_was_stopped_for_days;
    Mail: mail_server_stops;
    Certificate: certificate_expires;
    Passkeys: portal_moves_to_another_host;
    Directory: directory_is_unreachable;
    DirectoryRuns: directory_runs_keep_failing;
    Applications: radius_is_turned_off;
    Backup: backup_is_overdue, bit_flips_in_the_backup, backup_cannot_be_written, backups_are_of_another_portal,
        journal_is_damaged;
    BackupUpload: bucket_is_unreachable;
    AuditLog: audit_log_fills_up;
    Proxy: proxy_hides_the_client;
    Redis: redis_keeps_nothing_on_disk;
    PublicOrigin: origin_is_loopback;
    MasterKey: older_key_is_still_set;
    Strangers: closed_portal_offers_vaults;
    SecondFactor: portal_is_closed_after_its_first_start;
    Level3: anybody_can_reach_level_3;
    PlaintextLdap: plaintext_is_allowed;
    SharedGateCookie: domain_shares_the_gate_cookie;
    Files: key_file_is_readable_by_others, data_dir_is_world_writable;
}

#[test]
fn guide_lists_exactly_the_monitored_checks() {
    let guide = include_str!("../../../../docs/operate/monitor.md");

    for check in Check::VARIANTS {
        assert_eq!(guide.contains(&format!("\n| `{check}` |")), check.is_monitored(), "{check}");
    }
}

/// Asserts the verdict of `doctor`, and that of the gauge if a portal answers. Returns the texts of the findings.
async fn expect(postern: &Postern, check: Check, severity: Severity) -> String {
    let mut doctor = postern.process.command(&["doctor", "--json"]);
    let output = doctor.args((check == Check::Proxy).then_some("--from-proxy")).output().expect("the binary is built");
    let report: CheckReport = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    assert_eq!(report.severity(check), severity, "{report:#?}");
    assert!(severity != Problem || !output.status.success());

    if check.is_monitored() && postern.socket().exists() {
        assert_eq!(report.severity(Check::Portal), Good, "{report:#?}");
        let scrape = Scrape::fetch(postern.process.metrics()).await;
        assert_eq!(scrape.sum("postern_check_status", &[("check", &check.to_string())]), severity as u64);
    }
    report.findings().iter().filter(|finding| finding.check == check).map(|finding| finding.text.as_str()).collect()
}

fn start(postern: &mut Postern) {
    postern.process.set("POSTERN_METRICS_ADDRESS", "127.0.0.1:0");
    postern.process.start_again();
}

async fn start_healthy(mut postern: Postern, check: Check) -> Postern {
    start(&mut postern);
    expect(&postern, check, Good).await;
    postern
}

fn restart_with(postern: &mut Postern, setting: &str, value: &str) {
    postern.process.stop();
    postern.process.set(setting, value);
    start(postern);
}

fn succeed(postern: &Postern, line: &str) {
    let (status, output) = postern.run(&line.split(' ').collect::<Vec<_>>(), &[], &[]);
    assert_eq!(status, 0, "{output}");
}

async fn accept_loss(postern: &Postern, check: Check) {
    succeed(postern, "accept-loss");
    expect(postern, check, Good).await;
}

fn redis(postern: &mut Postern) -> &mut RedisServer {
    postern.redis.as_mut().expect("a portal over Redis")
}

/// Returns an installation that is not a demo, and has these further settings.
async fn installation(settings: &[(&str, &str)]) -> Postern {
    let mut postern = Postern::embedded().await;
    postern.process.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    for (name, value) in settings {
        postern.process.set(name, value);
    }
    postern
}

async fn start_with_backup(check: Check) -> Postern {
    let mut postern = installation(&[("POSTERN_BACKUP_DIR", "backups")]).await;
    start(&mut postern);
    postern.process.wait_for_line("backup made");
    expect(&postern, check, Good).await;
    postern
}

async fn connect_unreachable_directory(check: Check) -> Postern {
    let mut postern = installation(&[]).await;
    assert_eq!(expect(&postern, check, Good).await, "");

    postern.process.set("POSTERN_LDAP_URL", "ldap://127.0.0.1:1");
    postern.process.set("POSTERN_LDAP_ALLOW_PLAINTEXT", "true");
    postern.process.set("POSTERN_LDAP_BASE_DN", "dc=example,dc=org");
    postern.process.set("POSTERN_LDAP_BIND_DN", "cn=postern,dc=example,dc=org");
    postern.process.set("POSTERN_LDAP_BIND_PASSWORD", "secret");
    postern
}

async fn portal_stops_answering(check: Check) {
    let mut postern = start_healthy(Postern::redis(), check).await;
    postern.process.stop();
    expect(&postern, check, Advice).await;

    let socket = UnixListener::bind(postern.socket()).expect("a socket");
    std::thread::spawn(move || drop(socket.accept()));
    expect(&postern, check, Problem).await;
}

async fn redis_stops(check: Check) {
    let mut postern = start_healthy(Postern::redis(), check).await;
    redis(&mut postern).stop();

    expect(&postern, check, Problem).await;
    for unknown in [Check::DataLoss, Check::Records] {
        expect(&postern, unknown, Good).await;
    }
}

async fn redis_loses_its_replica(check: Check) {
    let mut postern = Postern::redis();
    let replica = RedisServer::start_replica_of(redis(&mut postern));
    replica.await_info("replication", "master_link_status:up");
    postern.process.set("POSTERN_REDIS_WAIT_REPLICAS", "1");
    let postern = start_healthy(postern, check).await;

    replica.pause();
    expect(&postern, check, Problem).await;
}

async fn store_has_another_version(check: Check) {
    let postern = Postern::redis().with_account().await;
    expect(&postern, check, Good).await;

    for (version, advice) in [("10", "postern upgrade"), ("999", r#"version "999""#)] {
        let store = postern.process.store().await;
        store.put(portal_key("version"), version.into(), None, SystemClock.now()).await.expect("a store");
        let text = expect(&postern, check, Problem).await;
        assert!(text.contains(advice), "{text}");
    }
}

async fn redis_is_wiped(check: Check) {
    let mut postern = start_healthy(Postern::redis(), check).await;
    redis(&mut postern).cli(&["flushall"]);
    postern.process.wait_for_line("the store lost an identity record");

    assert!(expect(&postern, check, Problem).await.contains("restore the last backup"));

    postern.process.stop();
    start(&mut postern);
    expect(&postern, check, Problem).await;

    accept_loss(&postern, check).await;
}

async fn redis_restarts_from_older_files(check: Check) {
    let mut postern = start_healthy(Postern::redis().with_account().await, check).await;
    assert_eq!(redis(&mut postern).cli(&["save"]), "OK");
    // The portal knows its own changes at once, but a command's only after its next poll.
    HotpUser::enrol(&postern.process).await;

    redis(&mut postern).stop();
    redis(&mut postern).start_again();
    postern.process.wait_for_line("the store lost confirmed changes");
    expect(&postern, check, Problem).await;

    postern.process.stop();
    expect(&postern, check, Problem).await;

    accept_loss(&postern, check).await;
}

async fn redis_is_behind_its_backups(check: Check) {
    let (mut postern, dir) = with_older_store(Postern::redis(), 1).await;
    start(&mut postern);
    assert!(expect(&postern, check, Problem).await.contains("went back to older data"));

    // An instance that does not see the backups reports it too.
    restart_with(&mut postern, "POSTERN_BACKUP_DIR", "backups");
    expect(&postern, check, Problem).await;

    restart_with(&mut postern, "POSTERN_BACKUP_DIR", &dir.path().to_string_lossy());
    accept_loss(&postern, check).await;
    succeed(&postern, "backup .");
}

async fn store_file_is_older(check: Check) {
    let (postern, _dir) = with_older_store(Postern::embedded().await, 0).await;
    assert!(expect(&postern, check, Problem).await.contains("went back to older data"));

    accept_loss(&postern, check).await;
}

async fn bit_flips_in_an_account(check: Check) {
    let postern = start_healthy(Postern::redis().with_account().await, check).await;
    let account = postern.json(&["show", ADA]);
    let id = account["id"].as_str().expect("an id");
    let key = tables::user(id.parse().expect("an id")).untyped();
    let store = postern.process.store().await;
    let now = SystemClock.now();
    let intact = store.load(&key, now).await.expect("a store").expect("an account").value;

    let mut damaged = intact.clone();
    damaged[intact.len() / 2] ^= 1;
    store.put(key.clone(), damaged, None, now).await.expect("a store");
    let text = expect(&postern, check, Problem).await;
    assert!(text.contains("ada@example.org") && text.contains("restore BACKUP_DIR"), "{text}");

    store.put(key, intact, None, now).await.expect("a store");
    expect(&postern, check, Good).await;
}

async fn clock_is_wrong_at_boot(check: Check) {
    let mut postern = start_healthy(Postern::embedded().await.with_account().await, check).await;
    let now = SystemClock.now().unix_secs();

    for (time, severity) in [(now + 3_650 * DAY_SECS, Problem), (now + 7_200, Good), (DAY_SECS, Problem), (now, Good)] {
        postern.process.stop();
        postern.process.set_clock(time);
        expect(&postern, check, severity).await;

        start(&mut postern);
        expect(&postern, check, severity).await;
    }
}

async fn portal_was_stopped_for_days(check: Check) {
    let mut postern = start_healthy(Postern::embedded().await.with_account().await, check).await;
    postern.process.stop();
    postern.process.set_clock(SystemClock.now().unix_secs() + 2 * DAY_SECS);
    start(&mut postern);
    let text = expect(&postern, check, Advice).await;
    assert!(text.contains("accept-clock"), "{text}");

    let (status, output) = postern.run(&["accept-clock"], &[], &[]);
    assert!(status == 1 && output.contains("--yes"), "{output}");
    expect(&postern, check, Advice).await;

    succeed(&postern, "accept-clock --yes");
    expect(&postern, check, Good).await;
    postern.process.stop();
    expect(&postern, check, Good).await;
    let (_, events) = postern.run(&["audit", "export"], &[], &[]);
    assert_eq!(events.lines().filter(|line| line.contains("command.run") && line.contains("accept-clock")).count(), 1);
}

async fn mail_server_stops(check: Check) {
    let mut server = SmtpServer::start().await;
    let mut postern = start_healthy(installation(&[("POSTERN_SMTP_URL", &server.url())]).await, check).await;

    server.stop().await;
    succeed(&postern, "accounts invite grace@example.org");
    let scrape = async || Scrape::fetch(postern.process.metrics()).await;
    until("a delivery fails", async || scrape().await.sum("postern_emails_total", &[("result", "deferred")]) > 0).await;

    postern.process.set_clock(SystemClock.now().unix_secs() + 61);
    postern.process.wait_for_line("mail delivery fails");
    expect(&postern, check, Problem).await;
}

async fn certificate_expires(check: Check) {
    let settings = [
        ("POSTERN_PUBLIC_ORIGIN", "https://localhost"),
        ("POSTERN_TLS_CERTIFICATE_FILE", "certificate.pem"),
        ("POSTERN_TLS_KEY_FILE", "key.pem"),
    ];
    let postern = installation(&settings).await;
    succeed(&postern, "dev-cert .");
    let postern = start_healthy(postern, check).await;

    postern.process.set_clock(SystemClock.now().unix_secs() + 3_650 * DAY_SECS);
    expect(&postern, check, Problem).await;
}

async fn portal_moves_to_another_host(check: Check) {
    let mut postern = start_healthy(installation(&[]).await.with_passkey().await, check).await;
    restart_with(&mut postern, "POSTERN_PUBLIC_ORIGIN", "https://id.example.org");

    let warning = "the passkeys of 1 person work only at localhost";
    assert!(expect(&postern, check, Problem).await.contains(warning));
    postern.process.wait_for_line(warning);

    // No further scan of the store runs, so the stored verdict survives a restart. A change of the origin, however,
    // discards it.
    for (origin, severity) in [("https://id.example.org", Problem), ("https://localhost", Good)] {
        restart_with(&mut postern, "POSTERN_PUBLIC_ORIGIN", origin);
        let scrape = Scrape::fetch(postern.process.metrics()).await;
        assert_eq!(scrape.sum("postern_check_status", &[("check", &check.to_string())]), severity as u64);
    }
}

async fn directory_is_unreachable(check: Check) {
    expect(&connect_unreachable_directory(check).await, check, Problem).await;
}

async fn plaintext_is_allowed(check: Check) {
    expect(&connect_unreachable_directory(check).await, check, Advice).await;
}

async fn directory_runs_keep_failing(check: Check) {
    let mut postern = connect_unreachable_directory(check).await;
    expect(&postern, check, Advice).await;

    for _ in 0..3 {
        assert_eq!(postern.run(&["directory", "sync"], &[], &[]).0, 1);
    }
    start(&mut postern);
    expect(&postern, check, Problem).await;
}

async fn radius_is_turned_off(check: Check) {
    let postern = installation(&[("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0")]).await;
    succeed(&postern, "apps add SSH --radius-client 192.0.2.7 --who @example.org");
    let mut postern = start_healthy(postern, check).await;

    restart_with(&mut postern, "POSTERN_RADIUS_ADDRESS", "");
    expect(&postern, check, Problem).await;
}

async fn backup_is_overdue(check: Check) {
    let postern = start_with_backup(check).await;

    for (hours, severity) in [(47, Good), (49, Problem)] {
        postern.process.set_clock(SystemClock.now().unix_secs() + hours * 3_600);
        expect(&postern, check, severity).await;
    }
}

async fn bit_flips_in_the_backup(check: Check) {
    let mut postern = start_with_backup(check).await;
    let files = fs::read_dir(postern.process.data_dir().join("backups")).expect("a directory");
    let mut paths = files.map(|file| file.expect("a file").path());
    let path = paths.find(|path| path.extension().is_some_and(|it| it == "backup")).expect("a backup");

    let mut bytes = fs::read(&path).expect("a file");
    *bytes.last_mut().expect("a byte") ^= 1;
    fs::write(&path, bytes).expect("a file");
    expect(&postern, check, Problem).await;

    postern.process.stop();
    expect(&postern, check, Problem).await;

    succeed(&postern, "backup backups");
    expect(&postern, check, Good).await;

    fs::write(path, "no header").expect("a file");
    expect(&postern, check, Problem).await;
}

async fn journal_is_damaged(check: Check) {
    let faults: [fn(&Path) -> std::io::Result<()>; 3] = [
        |path| fs::remove_file(path),
        |path| fs::write(path, "another program has replaced this file"),
        |path| {
            let mut bytes = fs::read(path)?;
            bytes[20] ^= 1;
            fs::write(path, bytes)
        },
    ];
    for fault in faults {
        let mut postern = start_with_backup(check).await;
        succeed(&postern, "groups create staff");
        postern.process.wait_for_line("group.created");

        let dir = postern.process.data_dir().join("backups");
        let paths = fs::read_dir(&dir).expect("a directory").map(|file| file.expect("a file").path());
        fault(&paths.filter(|path| is_journal(path)).max().expect("a journal")).expect("a file");
        assert!(expect(&postern, check, Problem).await.contains("a restore would lose changes"));

        block_until(|| list_backups(&dir).expect("a directory").len() == 2);
        postern.process.stop();
        expect(&postern, check, Good).await;
        succeed(&postern, "restore --check backups");
    }
}

async fn backup_cannot_be_written(check: Check) {
    let mut postern = Postern::redis();
    postern.process.set("POSTERN_BACKUP_DIR", "/dev/null/backups");
    start(&mut postern);
    postern.process.wait_for_line("backup failed");

    assert!(expect(&postern, check, Problem).await.contains("the last attempt failed"));

    postern.process.stop();
    assert!(expect(&postern, check, Problem).await.contains("/dev/null/backups cannot be read"));
}

async fn backups_are_of_another_portal(check: Check) {
    let other = start_with_backup(check).await;
    let dir = other.process.data_dir().join("backups");

    let postern = installation(&[("POSTERN_BACKUP_DIR", &dir.to_string_lossy())]).await;
    assert!(expect(&postern, check, Problem).await.contains("of another portal"));
}

async fn copy_shares_the_backup_dir(check: Check) {
    let (postern, dir) = with_directory(Postern::embedded().await).await;
    back_up(&postern, dir.path());
    let postern = start_healthy(postern, check).await;

    let copy = Postern::without_store();
    let (status, output) = restore(&copy, dir.path(), &[]);
    assert_eq!(status, 0, "{output}");
    let file = back_up(&copy, dir.path());

    let text = expect(&postern, check, Problem).await;
    for part in ["A copy of the portal", "accept-loss", &*file.file_name().expect("a name").to_string_lossy()] {
        assert!(text.contains(part), "{text}");
    }

    accept_loss(&postern, check).await;
}

async fn bucket_is_unreachable(check: Check) {
    let mut postern = start_with_backup(check).await;
    postern.process.set("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
    postern.process.set("AWS_ACCESS_KEY_ID", "key");
    postern.process.set("AWS_SECRET_ACCESS_KEY", "secret");

    restart_with(&mut postern, "POSTERN_BACKUP_BUCKET", "s3://backups");
    postern.process.wait_for_line("cannot upload backups");
    expect(&postern, check, Problem).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn default_limit_of_the_audit_log_follows_the_room_of_the_store() {
    let limit = async |postern: &Postern| {
        let text = expect(postern, Check::AuditLog, Good).await;
        text.split(' ').filter_map(|word| word.parse::<u64>().ok()).next_back().expect("a limit")
    };

    // Other programs use the disk too, so the free space is known only roughly.
    let temporary_dir = std::fs::File::open(std::env::temp_dir()).expect("a folder");
    let disk = postern_platform::files::disk_space(&temporary_dir).expect("a disk");
    let room = (disk.total / 5).min(disk.free / 2);
    let on_disk = limit(&start_healthy(Postern::without_store(), Check::AuditLog).await).await;
    assert!((room / 2..=(2 * room).max(256 << 20)).contains(&on_disk), "{on_disk} of {room}");

    let mut postern = start_healthy(Postern::redis(), Check::AuditLog).await;
    for (maxmemory, expected) in [("0", 256 << 20), ("8gb", 4 << 30)] {
        redis(&mut postern).cli(&["CONFIG", "SET", "maxmemory", maxmemory]);
        assert_eq!(limit(&postern).await, expected);
    }
}

async fn audit_log_fills_up(check: Check) {
    let mut postern = Postern::redis();
    postern.process.set("POSTERN_AUDIT_MAX_BYTES", "65536");
    let (services, _store) = postern.services().await;
    expect(&postern, check, Good).await;

    while services.audit.usage().await.expect("a store").bytes < 50_000 {
        let events = (0..10).map(|_| services.admin.event(Action::SignedIn)).collect();
        services.audit.record_all(events).await.expect("a store");
        services.audit.chain_pending().await.expect("a store");
    }
    start(&mut postern);
    expect(&postern, check, Advice).await;
}

async fn proxy_hides_the_client(check: Check) {
    let mut postern = Postern::embedded().await;
    postern.process.set("POSTERN_PUBLIC_ORIGIN", &postern.process.origin());
    let mut postern = start_healthy(postern, check).await;

    postern.process.stop();
    postern.process.trust_test_as_proxy();
    start(&mut postern);
    expect(&postern, check, Problem).await;
}

async fn redis_keeps_nothing_on_disk(check: Check) {
    let text = expect(&Postern::redis(), check, Advice).await;
    assert!(text.contains("appendonly"), "{text}");
}

/// Asserts that changing one setting of a closed portal turns a good verdict into advice.
async fn expect_advice_for(check: Check, setting: &str, value: &str) {
    let settings = [("POSTERN_PUBLIC_ORIGIN", "https://door.example.org"), ("POSTERN_SIGN_UP", "closed")];
    let mut postern = installation(&settings).await;
    expect(&postern, check, Good).await;

    postern.process.set(setting, value);
    expect(&postern, check, Advice).await;
}

async fn origin_is_loopback(check: Check) {
    expect_advice_for(check, "POSTERN_PUBLIC_ORIGIN", "http://localhost:3000").await;
}

async fn older_key_is_still_set(check: Check) {
    let keys = [[8; 32], MASTER].map(|key| BASE64.encode(&key));
    expect_advice_for(check, "POSTERN_MASTER_KEY", &keys.join(",")).await;
}

async fn closed_portal_offers_vaults(check: Check) {
    expect_advice_for(check, "POSTERN_FEATURES_VAULT", "everyone").await;
}

async fn domain_shares_the_gate_cookie(check: Check) {
    expect_advice_for(check, "POSTERN_GATE_COOKIE_DOMAINS", "example.org").await;
}

async fn portal_is_closed_after_its_first_start(check: Check) {
    let mut postern = start_healthy(installation(&[("POSTERN_SIGN_UP", "open")]).await, check).await;

    restart_with(&mut postern, "POSTERN_SIGN_UP", "closed");
    assert!(expect(&postern, check, Advice).await.contains("require_second_factor = true"));

    restart_with(&mut postern, "POSTERN_REQUIRE_SECOND_FACTOR", "false");
    expect(&postern, check, Good).await;
}

async fn anybody_can_reach_level_3(check: Check) {
    let postern = start_healthy(installation(&[("POSTERN_SIGN_UP", "example.org")]).await, check).await;

    succeed(&postern, "apps add Payroll --who everyone --redirect-uri https://app.example.org/callback --level 3");
    expect(&postern, check, Advice).await;
}

async fn key_file_is_readable_by_others(check: Check) {
    let postern = Postern { process: Process::new(&[("POSTERN_MASTER_KEY_FILE", "key")]), redis: None };
    let path = postern.process.data_dir().join("key");
    fs::write(&path, BASE64.encode(&MASTER)).expect("a file");

    for (mode, severity) in [(0o600, Good), (0o644, Advice)] {
        fs::set_permissions(&path, Permissions::from_mode(mode)).expect("a file");
        expect(&postern, check, severity).await;
    }
}

async fn data_dir_is_world_writable(check: Check) {
    let postern = Postern::embedded().await;

    for (mode, severity) in [(0o700, Good), (0o777, Advice)] {
        fs::set_permissions(postern.process.data_dir(), Permissions::from_mode(mode)).expect("a directory");
        expect(&postern, check, severity).await;
    }
}
