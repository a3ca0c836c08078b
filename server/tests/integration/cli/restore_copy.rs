//! `postern restore --copy-to`, and the refusals that lead to it.

use std::path::Path;
use std::time::Duration;

use postern_core::port::{Clock as _, Lane, NewJob, Store as _};
use postern_platform::SystemClock;
use postern_store::EmbeddedStore;
use serde_json::json;
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};
use testkit::redis::free_port;
use testkit::smtp::SmtpServer;

use super::backup::{back_up, restore};

fn text(path: &Path) -> &str {
    path.to_str().expect("a path")
}

fn succeed(postern: &Postern, args: &[&str]) -> String {
    let (status, output) = postern.run(args, &[], &[]);
    assert_eq!(status, 0, "{args:?}: {output}");
    output
}

#[tokio::test]
async fn point_in_time_restore_over_a_store_is_refused_without_discard_newer() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let postern = postern.with_account().await;
        let file = back_up(&postern);
        let at = (SystemClock.now() + Duration::from_secs(1)).to_string();

        let (status, output) = restore(&postern, &file, &["--replace", "--at", &at]);

        assert!(status == 1 && output.contains("--discard-newer") && output.contains("--copy-to"), "{output}");
        assert_eq!(postern.json(&["list"])[0]["sessions"], 1, "a restore would have ended the session");
    }
}

#[tokio::test]
async fn restore_with_another_data_dir_is_refused_and_names_the_way_to_a_copy() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let postern = postern.with_account().await;
        let file = back_up(&postern);
        succeed(&postern, &["accounts", "invite", "joiner@example.org"]);
        let folder = tempfile::tempdir().expect("a directory");

        for flags in [&[][..], &["--replace", "--discard-newer"]] {
            let (status, output) = restore(&postern, &file, &[&["--data-dir", text(folder.path())], flags].concat());
            assert!(status == 1 && output.contains("--copy-to") && !output.contains("--replace"), "{output}");
        }

        succeed(&postern, &["accounts", "show", "joiner@example.org"]);
    }
}

#[tokio::test]
async fn restore_names_its_store_when_it_refuses_and_when_it_succeeds() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let postern = postern.with_account().await;
        let file = back_up(&postern);
        let store = match &postern.redis {
            Some(redis) => format!("the Redis store at 127.0.0.1:{}", redis.port()),
            None => format!("the embedded store in {}", postern.process.data_dir().display()),
        };

        for (file, flags, expected) in
            [(&*file, &[][..], 1), (Path::new("missing"), &[], 1), (&file, &["--replace"], 0)]
        {
            let (status, output) = restore(&postern, file, flags);
            assert!(status == expected && output.contains(&store), "{output}");
        }
    }
}

#[tokio::test]
async fn portal_with_forward_auth_rules_can_be_copied() {
    let mut postern = Postern::embedded().await.with_account().await;
    let rules = postern.process.data_dir().join("rules.toml");
    std::fs::write(&rules, "[[rule]]\nhosts = ['wiki.example.org']\nlevel = 2\nwho = 'everyone'").expect("a file");
    postern.process.trust_test_as_proxy();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org");
    postern.process.set("POSTERN_GATE_RULES_FILE", text(&rules));
    let file = back_up(&postern);
    let folder = tempfile::tempdir().expect("a directory");

    succeed(&postern, &["restore", text(&file), "--copy-to", text(folder.path())]);
    succeed(&postern, &["accounts", "show", ADA, "--data-dir", text(folder.path())]);
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_reaches_nothing_of_the_portal_even_when_it_is_served() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let mut postern = postern.with_account().await;
        let [backups, folder] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
        let copy = text(folder.path());
        let mail = SmtpServer::start().await;
        postern.process.set("POSTERN_SMTP_URL", &mail.url());
        postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
        postern.process.set("POSTERN_BACKUP_DIR", text(backups.path()));
        postern.process.start_again();
        postern.process.wait_for_line("backup made");

        let (status, output) = restore(&postern, backups.path(), &["--copy-to", copy]);
        assert!(status == 0 && output.contains(&format!("the copy in {copy}")), "{output}");
        assert!(!output.contains("--address"), "the suggested commands must not use the portal's address: {output}");
        succeed(&postern, &["accounts", "invite", "joiner@example.org", "--data-dir", copy]);
        assert_eq!(postern.json(&["list"]).as_array().map(Vec::len), Some(1));
        postern.process.stop();

        // A worker would remove this logout from the queue, because it is unreadable.
        let now = SystemClock.now();
        let logout = NewJob { lane: Lane::Logout, value: vec![0], due: now, expires_at: now + Duration::from_hours(1) };
        EmbeddedStore::open(folder.path()).expect("a store").enqueue(logout, now).await.expect("a store");
        // From here on, using the portal's Redis fails, and using its mail server or its backups leaves a trace.
        drop(postern.redis.take());
        let files = || std::fs::read_dir(backups.path()).expect("a directory").count();
        let traces = (mail.connection_count(), files());
        postern.process.set("POSTERN_BACKUP_BUCKET", "s3://company/mfa");
        postern.process.set("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
        postern.process.set("AWS_ACCESS_KEY_ID", "key");
        postern.process.set("AWS_SECRET_ACCESS_KEY", "secret");
        postern.process.set("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org");

        let port = free_port();
        postern.process.start_with_args(&["serve", "--data-dir", copy, "--port", &port.to_string()]);
        let mut browser = Browser::api_client(([127, 0, 0, 1], port).into(), &format!("http://localhost:{port}"));
        browser.api_get("/session").await.expect(200);
        browser.api_post("/otp", json!({ "email": ADA })).await.expect(202);
        while !succeed(&postern, &["mail", "show", ADA, "--json", "--data-dir", copy]).contains("\"code\"") {
            postern.process.wait_for_line("email delivered");
        }
        assert!(!succeed(&postern, &["check-config", "--data-dir", copy]).contains("s3://"));
        postern.process.stop();

        assert_eq!((mail.connection_count(), files()), traces);
        let store = EmbeddedStore::open(folder.path()).expect("a store");
        let logout = store.lease(Lane::Logout, now, SystemClock.now()).await.expect("a store");
        assert_eq!(logout.map(|job| job.lease_count), Some(1));
    }
}

#[tokio::test]
async fn copy_is_refused_in_the_portals_data_dir_and_in_a_folder_with_files() {
    let file_owner = Postern::embedded().await.with_account().await;
    let file = back_up(&file_owner);
    let postern = Postern::redis();
    let copy = tempfile::tempdir().expect("a directory");
    assert_eq!(restore(&postern, &file, &["--copy-to", text(copy.path())]).0, 0);

    for folder in [postern.process.data_dir(), file_owner.process.data_dir(), copy.path()] {
        let (status, output) = restore(&postern, &file, &["--copy-to", text(folder)]);
        assert!(status == 1 && output.contains("new folder"), "{output}");
    }

    assert_eq!((postern.files().len(), postern.redis_keys().as_str()), (0, "0"));
}

#[test]
fn copy_gets_the_generated_master_key_and_can_be_repeated_after_a_failure() {
    let process = testkit::process::Process::start(&[]);
    let postern = Postern { process, redis: None };
    let parent = tempfile::tempdir().expect("a directory");
    let copy = parent.path().join("copy");
    succeed(&postern, &["accounts", "invite", ADA]);
    succeed(&postern, &["backup", "manual.backup"]);

    assert_eq!(restore(&postern, Path::new("missing"), &["--copy-to", text(&copy)]).0, 1);
    succeed(&postern, &["restore", "manual.backup", "--copy-to", text(&copy)]);

    succeed(&postern, &["accounts", "show", ADA, "--data-dir", text(&copy)]);
}
