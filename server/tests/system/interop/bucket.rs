//! Uploading backups and the journal to an S3 bucket.

use std::collections::BTreeMap;
use std::process::Command;

use axum::Router;
use axum::routing::get;
use http::StatusCode;
use tempfile::NamedTempFile;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::free_port;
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

/// Starts a portal that uploads backups to `server`. Also returns the AWS secret key file.
fn start_with_bucket(server: &str) -> (Process, NamedTempFile) {
    let key = NamedTempFile::new().expect("a file");
    std::fs::write(key.path(), "secret\n").expect("written");
    let portal = Process::start(&[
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

#[tokio::test(flavor = "multi_thread")]
async fn rejected_s3_upload_is_logged() {
    let empty =
        r#"<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Name>company</Name></ListBucketResult>"#;
    let router = Router::new().route("/company", get(empty)).fallback(StatusCode::FORBIDDEN);
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let server = format!("http://{}", listener.local_addr().expect("bound"));
    tokio::spawn(async move { axum::serve(listener, router).await });
    let (mut portal, _key) = start_with_bucket(&server);
    portal.wait_for_line("cannot upload backups");
}

#[tokio::test(flavor = "multi_thread")]
async fn backups_and_journal_are_copied_to_a_bucket() {
    let python = tool("moto/bin/python");
    let server = format!("http://127.0.0.1:{}", free_port());
    let port = server.rsplit_once(':').expect("a port").1;
    let _moto = ChildGuard::start(Command::new(python).args(["-m", "moto.server", "--port", port]));
    let bucket = format!("{server}/company");
    curl(&["--request", "PUT", &bucket]);
    // Left by a machine that was lost.
    curl(&["--request", "PUT", &format!("{bucket}/mfa/postern-2036-01-01T000000.000Z-0a1b2c3d-n41.backup")]);
    let (mut process, _key) = start_with_bucket(&server);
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
