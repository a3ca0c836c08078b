//! Uploading backups and the journal to an S3 bucket.

use std::collections::BTreeMap;
use std::process::Command;

use axum::Router;
use axum::body::Bytes;
use axum::routing::get;
use http::header::{ETAG, USER_AGENT};
use http::{HeaderMap, StatusCode};
use postern_admin::checks::Check;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use tempfile::{NamedTempFile, TempDir};
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::{RedisServer, free_port};
use tokio::net::TcpListener;

use crate::interop::{ChildGuard, curl, tool};

/// Parses object names and sizes from a `ListObjectsV2` response.
fn objects(list: &str) -> BTreeMap<String, u64> {
    let member = |object: &str, name: &str| {
        let (_, rest) = object.split_once(&format!("<{name}>")).expect("a member");
        rest.split('<').next().expect("a value").to_owned()
    };
    let objects = list.split("<Contents>").skip(1);
    objects.map(|object| (member(object, "Key"), member(object, "Size").parse().expect("a number"))).collect()
}

/// Starts an S3 server with the bucket `company`, and returns its URL.
pub(super) fn start_s3() -> (String, ChildGuard) {
    let port = free_port().to_string();
    let moto = ChildGuard::start(Command::new(tool("moto/bin/python")).args(["-m", "moto.server", "--port", &port]));

    let server = format!("http://127.0.0.1:{port}");
    curl(&["--request", "PUT", &format!("{server}/company")]);
    (server, moto)
}

pub(super) fn download_bucket(server: &str) -> TempDir {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().to_str().expect("a path");
    let credentials = ["--aws-sigv4", "aws:amz:eu-central-1:s3", "--user", "key:secret"];

    for name in objects(&curl(&[&format!("{server}/company?list-type=2")])).keys() {
        let url = format!("{server}/company/{name}");
        curl(&[credentials, ["--output-dir", path, "--remote-name", url.as_str()]].concat());
    }
    dir
}

fn succeed(process: &Process, args: &[&str]) {
    let output = process.command(args).output().expect("the binary is built");
    assert!(output.status.success(), "{output:?}");
}

#[track_caller]
fn assert_accept_loss_lists(process: &Process, text: &str) {
    let output = process.command(&["accept-loss"]).output().expect("the binary is built");
    assert!(output.status.success() && String::from_utf8_lossy(&output.stdout).contains(text), "{output:?}");
}

fn serve_until_uploaded(process: &mut Process) {
    process.start_again();
    process.wait_for_line("backups copied");
    process.stop();
}

/// Configures a portal that uploads backups to `server`. Also returns the AWS secret key file.
pub(super) fn with_bucket(server: &str) -> (Process, NamedTempFile) {
    let key = NamedTempFile::new().expect("a file");
    std::fs::write(key.path(), "secret\n").expect("written");
    let portal = Process::new(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_BACKUP_DIR", "backups"),
        ("POSTERN_BACKUP_BUCKET", "s3://company/mfa"),
        ("AWS_ENDPOINT_URL", server),
        ("AWS_ALLOW_HTTP", "true"),
        ("AWS_REGION", "eu-central-1"),
        ("AWS_ACCESS_KEY_ID", "key"),
        ("AWS_SECRET_ACCESS_KEY_FILE", &key.path().to_string_lossy()),
    ]);
    (portal, key)
}

/// Serves `router` on a free port, and returns its URL.
async fn serve(router: Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let server = format!("http://{}", listener.local_addr().expect("bound"));
    tokio::spawn(async move { axum::serve(listener, router).await });
    server
}

/// Returns the routes of an S3 server whose bucket `company` is always empty.
fn empty_bucket() -> Router {
    let empty =
        r#"<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Name>company</Name></ListBucketResult>"#;
    Router::new().route("/company", get(empty))
}

#[tokio::test(flavor = "multi_thread")]
async fn rejected_s3_upload_is_logged() {
    let (mut portal, _key) = with_bucket(&serve(empty_bucket().fallback(StatusCode::FORBIDDEN)).await);

    portal.start_again();

    portal.wait_for_line("cannot upload backups");
}

#[tokio::test(flavor = "multi_thread")]
async fn upload_suits_a_bucket_that_demands_a_checksum_and_one_that_refuses_it() {
    for (wants_checksum, status, refusal) in [
        (
            true,
            StatusCode::BAD_REQUEST,
            "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters",
        ),
        (false, StatusCode::BAD_REQUEST, "Unsupported header 'x-amz-checksum-sha256'"),
        (false, StatusCode::NOT_IMPLEMENTED, ""),
    ] {
        let put = async move |headers: HeaderMap, body: Bytes| {
            let is_named = headers[USER_AGENT].as_bytes().starts_with(b"Postern/");
            if headers.contains_key("x-amz-checksum-sha256") != wants_checksum {
                Err((status, refusal))
            } else if body.is_empty() || !is_named {
                Err((StatusCode::FORBIDDEN, "no body, or an unknown client"))
            } else {
                Ok([(ETAG, "\"1\"")])
            }
        };
        let (mut portal, _key) = with_bucket(&serve(empty_bucket().fallback(put)).await);

        portal.start_again();

        let outcome = wait_for_upload(&mut portal);
        assert!(outcome.contains("backups copied"), "{outcome}");
    }
}

/// Returns the line of the log that says whether the first upload has succeeded.
fn wait_for_upload(portal: &mut Process) -> String {
    portal.wait_for_any(&["backups copied", "cannot upload backups"])
}

#[tokio::test(flavor = "multi_thread")]
async fn new_portal_that_cannot_list_its_bucket_makes_a_local_backup_and_still_notices_a_loss() {
    let (server, _moto) = start_s3();
    let (mut old, _old_key) = with_bucket(&server);
    serve_until_uploaded(&mut old);
    succeed(&old, &["accounts", "invite", "joiner@example.org"]);

    let (mut new, _new_key) = with_bucket(&serve(Router::new().fallback(StatusCode::FORBIDDEN)).await);
    new.start_again();
    assert!(wait_for_upload(&mut new).contains("cannot upload backups"));
    let output = new.stop().join("\n");
    assert!(output.contains("backup made"), "{output}");

    let list = || objects(&curl(&[&format!("{server}/company?list-type=2")]));
    let before = list();
    succeed(&new, &["accounts", "invite", "stranger@example.org"]);
    new.set("AWS_ENDPOINT_URL", &server);
    new.start_again();
    new.wait_for_line("an emptied store is not backed up");
    new.wait_for_any(&["the store was emptied"]);
    new.stop();
    assert_eq!(list(), before, "the emptied store's files stay out of the bucket");
}

#[tokio::test(flavor = "multi_thread")]
async fn backups_and_journal_are_copied_to_a_bucket() {
    let (server, _moto) = start_s3();
    let bucket = format!("{server}/company");

    // Simulate a backup that an earlier machine, now lost, has left in the bucket.
    curl(&["--request", "PUT", &format!("{bucket}/mfa/postern-2036-01-01T000000.000Z-0a1b2c3d-n41.backup")]);
    let (mut process, _key) = with_bucket(&server);
    process.start_again();
    process.wait_for_line("backups copied");
    let files =
        std::fs::read_dir(process.data_dir().join("backups")).expect("a directory").map(|entry| entry.expect("a file"));
    let files = files
        .map(|file| (format!("mfa/{}", file.file_name().to_string_lossy()), file.metadata().expect("a size").len()));

    let copied = objects(&curl(&[&format!("{bucket}?list-type=2")]));

    assert!(copied.keys().any(|name| name.ends_with("-n42.backup")), "{copied:?}");
    for (name, size) in files {
        let copied_size = copied.get(&name).copied();
        // The journal grows while the portal runs.
        let is_complete = if name.ends_with(".backup") { copied_size == Some(size) } else { copied_size <= Some(size) };
        assert!(is_complete, "{name} of {size} bytes: {copied_size:?}");
    }
}

#[test]
fn restore_does_not_choose_between_the_histories_in_a_bucket() {
    let (server, _moto) = start_s3();
    let (mut old, _old_key) = with_bucket(&server);
    serve_until_uploaded(&mut old);
    let earlier = download_bucket(&server);
    succeed(&old, &["accounts", "invite", "leaver@example.org"]);
    serve_until_uploaded(&mut old);

    let (mut new, _new_key) = with_bucket(&server);
    succeed(&new, &["restore", earlier.path().to_str().expect("a path")]);
    succeed(&new, &["accounts", "invite", "joiner@example.org"]);
    serve_until_uploaded(&mut new);

    let both = download_bucket(&server);
    let empty = Process::new(&[("POSTERN_MASTER_KEY", MASTER_KEY)]);
    let output = empty.command(&["restore"]).arg(both.path()).output().expect("the binary is built");
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && error.contains("several histories"), "{output:?}");
}

#[test]
fn instance_without_files_notices_an_older_or_emptied_redis() {
    let (server, _moto) = start_s3();
    let mut redis = RedisServer::start();
    let url = redis.url();
    let start_instance = |line: &str| {
        let (mut process, key) = with_bucket(&server);
        process.set("POSTERN_REDIS_URL", &url);
        process.start_again();
        process.wait_for_line(line);
        process.stop();
        (process, key)
    };
    let has_lost_data = |line: &str| start_instance(line).0.doctor().has_problem(Check::DataLoss);

    let (first, _key) = start_instance("backups copied");
    assert_eq!(redis.cli(&["save"]), "OK");
    succeed(&first, &["accounts", "invite", "joiner@example.org"]);
    assert!(!has_lost_data("backups copied"));

    redis.stop();
    redis.start_again();
    assert!(first.doctor().has_problem(Check::DataLoss), "only another instance has saved the change");

    // In the second round, the newest file is a backup without changes.
    for _ in 0..2 {
        redis.stop();
        redis.start_again();
        assert!(has_lost_data("backups copied"));
    }
    assert!(has_lost_data("backups copied"), "the verdict outlasts newer uploads");

    succeed(&first, &["restore", "backups", "--replace", "--discard-newer"]);
    assert!(curl(&[&format!("{server}/company?list-type=2")]).contains("mfa/before-restore/postern-"));
    assert!(!has_lost_data("backups copied"));

    redis.cli(&["flushall"]);
    let (emptied, _key) = start_instance("an emptied store is not backed up");
    assert!(emptied.doctor().has_problem(Check::DataLoss));
    assert_accept_loss_lists(&emptied, "joiner");
}

#[test]
fn bucket_alone_closes_a_portal_that_has_lost_access() {
    let (server, _moto) = start_s3();
    let mut redis = RedisServer::start();
    let [(mut first, _first_key), (mut second, _second_key)] = [(); 2].map(|()| with_bucket(&server));
    first.set("POSTERN_REDIS_URL", &redis.url());
    second.set("POSTERN_REDIS_URL", &redis.url());
    first.start_again();
    first.wait_for_line("backups copied");
    // This snapshot has the lease of the running instance, and the journal file has begun before it.
    succeed(&first, &["accounts", "invite", "leaver@example.org"]);
    assert_eq!(redis.cli(&["save"]), "OK");
    succeed(&first, &["accounts", "disable", "leaver@example.org"]);
    first.stop();
    // Each of these uploads a file with nothing but an audit event.
    for _ in 0..31 {
        succeed(&first, &["audit", "export"]);
    }
    redis.stop();
    redis.start_again();

    second.start_again();

    assert!(second.wait_for_line("The portal admits nobody").contains("download s3://company/mfa"));
}

#[test]
fn new_machine_and_snapshot_are_behind_the_journal_in_the_bucket() {
    let (server, _moto) = start_s3();
    let (mut old, _old_key) = with_bucket(&server);
    serve_until_uploaded(&mut old);
    let (mut new, _new_key) = with_bucket(&server);
    let copied = Command::new("cp").arg("-R").arg(old.data_dir().join(".")).arg(new.data_dir()).status();
    assert!(copied.expect("cp is installed").success());

    old.start_again();
    succeed(&old, &["accounts", "invite", "joiner@example.org"]);
    old.stop();
    serve_until_uploaded(&mut old);

    let (mut empty, _empty_key) = with_bucket(&server);
    empty.start_again();
    empty.wait_for_line("the store was emptied");
    empty.stop();

    new.start_again();
    assert!(new.wait_for_line("went back to older data").contains(".journal --replace"));
    assert_accept_loss_lists(&new, "joiner");
    new.stop();
    serve_until_uploaded(&mut new);
    assert!(!new.doctor().has_problem(Check::DataLoss));
}

/// Gives the store of a stopped portal the previous version, so that it needs an upgrade.
async fn make_outdated(portal: &Process) {
    let previous = (postern_maintenance::STORE_VERSION - 1).to_string();
    let store = portal.store().await;
    store.put(postern_maintenance::version_key(), previous.into(), None, SystemClock.now()).await.expect("a store");
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_begins_only_when_its_backup_is_in_the_bucket() {
    let (server, _moto) = start_s3();
    let redis = RedisServer::start();
    let (mut portal, _key) = with_bucket(&server);
    portal.set("POSTERN_REDIS_URL", &redis.url());
    serve_until_uploaded(&mut portal);
    make_outdated(&portal).await;

    let missing_bucket = ["upgrade", "--backup-bucket", "s3://missing"];
    let refused = portal.command(&missing_bucket).output().expect("the binary is built");
    assert!(
        !refused.status.success() && String::from_utf8_lossy(&refused.stderr).contains("--no-upload"),
        "{refused:?}"
    );

    succeed(&portal, &["upgrade"]);
    assert!(curl(&[&format!("{server}/company?list-type=2")]).contains("mfa/before-upgrade/postern-"));

    make_outdated(&portal).await;
    succeed(&portal, &[&missing_bucket[..], &["--no-upload"]].concat());
}

#[tokio::test(flavor = "multi_thread")]
async fn start_that_upgrades_the_embedded_store_uploads_the_backup() {
    let (server, _moto) = start_s3();
    let (mut portal, _key) = with_bucket(&server);
    serve_until_uploaded(&mut portal);
    make_outdated(&portal).await;

    portal.start_again();

    let is_upload = |line: &str| line.contains("the backup from before the upgrade was uploaded");
    if !portal.output_lines().iter().any(|line| is_upload(line)) {
        while !is_upload(&portal.wait_for_line("upload")) {}
    }
    assert!(curl(&[&format!("{server}/company?list-type=2")]).contains("mfa/before-upgrade/postern-"));
}
