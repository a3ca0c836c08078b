//! `postern accounts`, and how commands reach a running portal.

use std::io::{Read, Write as _};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::UnixStream;
use std::path::Path;

use postern_core::port::{Clock, Expect, Key, Write};
use postern_platform::SystemClock;
use serde_json::json;
use testkit::commands::{ADA, Postern};
use testkit::wait;

#[tokio::test]
async fn invalid_rules_file_stops_grants_but_not_revocations() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let (postern, api_key, _) = postern.with_account().await.with_api_key().await;
        let mut postern = postern.running();
        postern.accounts(&["group", "add", ADA, "staff"]).expect("the command succeeds");
        std::fs::write(postern.process.data_dir().join("rules.toml"), "[[rule").expect("a file");
        postern.process.set("POSTERN_GATE_RULES_FILE", "rules.toml");

        for (args, expected) in [
            (&["api-keys", "suspend", &api_key][..], 0),
            (&["accounts", "group", "remove", ADA, "staff"], 0),
            (&["accounts", "disable", ADA], 0),
            (&["accounts", "enable", ADA], 1),
        ] {
            let (status, output) = postern.run(args, &[], &[]);
            assert!(status == expected && output.contains("rules.toml"), "{args:?}: {output}");
        }

        postern.process.set("POSTERN_GATE_RULES_FILE", "missing.toml");
        assert_eq!(postern.json(&["list"])[0]["status"], "disabled");
    }
}

#[tokio::test]
async fn disabling_prints_what_it_has_ended() {
    for postern in [Postern::embedded().await, Postern::redis()] {
        let (postern, api_key, _) = postern.with_account().await.with_api_key().await;

        let output = postern.accounts(&["disable", ADA]).expect("the command succeeds");

        let stopped = format!("The MFA API key {} is suspended", &api_key[..8]);
        assert!(output.starts_with("Done.\n1 session ends.\n") && output.contains(&stopped), "{output}");
    }
}

#[tokio::test]
async fn mistake_in_the_settings_stops_a_revocation_only_if_it_may_concern_the_store() {
    for postern in [Postern::redis(), Postern::embedded().await] {
        let mut postern = postern.with_account().await;
        postern.process.trust_test_as_proxy();
        let run = |action: &str, mistake: &str| {
            std::fs::write(postern.process.data_dir().join("postern.toml"), mistake).expect("a file");
            postern.run(&["accounts", action, ADA], &[], &["POSTERN_SMTP_URL"])
        };
        let with_mail = |mistake| format!("smtp.url = 'smtp://localhost'\n{mistake}");

        for mistake in [
            "redis.ulr = 'a'",
            "[reddis]\nurl = 'a'",
            "prefix = 'prod:'",
            "smtp.prefix = 'prod:'",
            "data_dri = 'a'",
            "data_folder = 'a'",
            "config_file = 'live.toml'",
            "[[apps]]\ndata_dir = 'a'",
            "[",
        ] {
            let (status, output) = run("disable", &with_mail(mistake));
            assert!(status == 1 && !output.contains("going on"), "{mistake}: {output}");
        }

        for mistake in [
            with_mail("session.idel_timeout = '8h'"),
            with_mail("session.length = '8h'"),
            with_mail("session.idle_timeout = 'long'"),
            with_mail("public_origin = 'mfa.example.org'"),
            with_mail("tls.key_file = 'missing.pem'"),
            with_mail("ldap.url = 'dc'"),
            with_mail("backup.keep = 'all'"),
            with_mail("[[apps]]\nnmae = 'Wiki'"),
            "smtp.ulr = 'smtp://localhost'".to_owned(),
            "smtp.url_file = 'missing'".to_owned(),
        ] {
            let (status, output) = run("disable", &mistake);
            assert!(status == 0 && output.contains("configuration error"), "{mistake}: {output}");
            assert_eq!(run("enable", &mistake).0, 1, "{mistake}");

            assert!(run("show", &with_mail("")).1.contains("disabled"), "{mistake}");
            assert_eq!(run("enable", &with_mail("")).0, 0);
        }
    }
}

/// Runs the `accounts` subcommands on one account, ending with its deletion.
fn exercise_commands(postern: &Postern) {
    let list = postern.json(&["list"]);
    assert_eq!(list[0]["address"], ADA);
    assert_eq!((&list[0]["factors"], &list[0]["sessions"]), (&json!(["totp"]), &json!(1)));
    let table = postern.accounts(&["list"]).expect("a list");
    assert!(table.starts_with("ADDRESS") && table.contains(ADA), "{table}");

    let details = postern.accounts(&["show", "ADA@EXAMPLE.ORG"]).expect("an account");
    assert!(details.contains("  totp: ") && details.contains("Firefox on Linux, 127.0.0.1"), "{details}");
    let output = postern.json(&["why", ADA]);
    assert_eq!(
        (&output["reasons"][0]["reason"], &output["reasons"][0]["factor"]),
        (&json!("factor-waits"), &json!("totp"))
    );
    let output = postern.accounts(&["why", ADA]).expect("a response");
    assert!(output.contains("totp: too many failed attempts"), "{output}");

    assert_eq!(postern.accounts(&["unlock", ADA]).expect("the command succeeds"), "Done.\n");
    assert_eq!(postern.json(&["why", ADA])["reasons"], json!([]));
    let activity = &postern.json(&["show", ADA])["activity"];
    assert_eq!(
        (&activity[0]["what"], &activity[0]["network"]),
        (&json!("Unblocked"), &json!("an operator of the portal"))
    );

    assert_eq!(postern.json(&["group", "add", ADA, "Staff"]), json!({ "done": true, "group_created": true }));
    postern.accounts(&["group", "add", ADA, "admins"]).expect("the command succeeds");
    assert_eq!(postern.json(&["list"])[0]["groups"], json!(["admins", "Staff"]));
    postern.accounts(&["group", "remove", ADA, "admins"]).expect("the command succeeds");
    assert_eq!(postern.json(&["group", "list"]), json!({ "Staff": ["Ada@example.org"] }));
    let groups = postern.accounts(&["group", "list"]).expect("a list");
    assert_eq!(groups, "GROUP  ACCOUNT\nStaff  Ada@example.org\n");
    postern.accounts(&["group", "add", "bob@example.org", "staff"]).expect_err("there is no account");

    let error = postern.accounts(&["reset-factors", ADA]).expect_err("confirmation needs a terminal");
    assert!(error.contains("--yes"), "{error}");
    assert_eq!(postern.json(&["list"])[0]["factors"], json!(["totp"]));
    let id = postern.json(&["show", ADA])["factors"][0]["id"].as_str().expect("an id").to_owned();
    postern.accounts(&["remove-factor", ADA, &id]).expect("the command succeeds");
    assert_eq!(postern.json(&["why", ADA])["reasons"][0]["reason"], "recovery-link-needed");
    assert!(postern.accounts(&["recovery-link", ADA]).expect("a link").contains("/recover#ticket="));
    let issued = postern.json(&["recovery-link", ADA]);
    assert_eq!(issued["code"].as_str().expect("an access code").split(' ').count(), 5);
    assert!(
        postern.accounts(&["approve-key", ADA, "0"]).expect_err("no key").contains("does not match any of the person")
    );
    postern.accounts(&["set-address", ADA, "eve@example.org"]).expect("the command succeeds");
    postern.accounts(&["set-address", "eve@example.org", ADA]).expect("the command succeeds");
    assert_eq!(postern.json(&["why", "eve@example.org"])["reasons"][0]["reason"], "address-reserved");
    postern.accounts(&["release-address", "eve@example.org"]).expect("the command succeeds");
    assert_eq!(postern.json(&["reset-factors", ADA, "--yes"])["done"], true);
    let account = postern.json(&["show", ADA]);
    assert_eq!((&account["factors"], &account["sessions"]), (&json!([]), &json!([])));
    postern.accounts(&["end-sessions", ADA]).expect("succeeds without sessions");

    let invited = postern.accounts(&["invite", ADA]).expect_err("there is an account");
    assert!(invited.contains("An account with this address already exists"), "{invited}");
    let invited = postern.json(&["invite", "bob@example.org"]);
    assert_eq!(postern.json(&["why", "bob@example.org"])["reasons"][0]["until"], invited["until"]);

    postern.accounts(&["delete", ADA]).expect_err("confirmation needs a terminal");
    assert_eq!(
        postern.json(&["delete", ADA, "--yes"]),
        json!({
            "done": true, "sessions": 0, "applications": [], "applications_without_logout": [], "app_passwords": [],
            "admin_tokens": [], "api_keys": [], "invitations": 0, "enrolling": [], "shared_accounts": [],
            "shared_secrets": [],
        })
    );
    assert_eq!(postern.json(&["list", "--status", "active"]), json!([]));
    assert_eq!(postern.json(&["list"])[0]["state"], "invited");
    let error = postern.accounts(&["show", ADA]).expect_err("already deleted");
    assert!(error.contains("There is no such account."), "{error}");
    let error = postern.accounts(&["show", ADA, "--json"]).expect_err("already deleted");
    assert!(error.contains(r#"{"error":"There is no such account."}"#), "{error}");
}

#[tokio::test]
async fn commands_ask_before_they_remove_a_passkey_that_opens_a_vault() {
    let postern = Postern::embedded().await.with_passkey().await;
    let account = postern.json(&["show", ADA]);
    let id = account["factors"][0]["id"].as_str().expect("an id");

    for args in [&["remove-factor", ADA, id][..], &["reset-factors", ADA], &["delete", ADA]] {
        let error = postern.accounts(args).expect_err("confirmation needs a terminal");
        assert!(error.contains("opens a vault"), "{error}");
    }
    postern.accounts(&["remove-factor", ADA, id, "--yes"]).expect("the command succeeds");
}

#[tokio::test]
async fn account_commands_work_with_a_running_portal_on_the_embedded_store() {
    exercise_commands(&Postern::embedded().await.with_account().await.with_frozen_clock().running());
}

#[tokio::test]
async fn account_commands_work_on_the_embedded_store_while_no_portal_runs() {
    exercise_commands(&Postern::embedded().await.with_account().await.with_frozen_clock());
}

#[tokio::test]
async fn account_commands_work_on_redis_while_no_portal_runs() {
    exercise_commands(&Postern::redis().with_account().await.with_frozen_clock());
}

#[tokio::test]
async fn closed_pipe_is_no_error() {
    let postern = Postern::embedded().await.with_account().await;

    for args in
        [&["accounts", "list", "--json"][..], &["accounts", "list"], &["check-config"], &["completions", "bash"]]
    {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let output = postern.process.command(args).stdout(writer).output().expect("the binary is built");
        assert!(output.status.success(), "{args:?}: {output:?}");
    }
}

#[tokio::test]
async fn socket_is_owner_only_and_removed_at_shutdown() {
    let mut postern = Postern::embedded().await.with_account().await.running();
    let mode = std::fs::metadata(postern.socket()).expect("a socket").permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    assert_eq!(postern.files(), ["operator.sock", "postern.redb", "store-id"]);
    postern.process.stop();
    assert_eq!(postern.files(), ["postern.redb", "store-id"]);
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
}

#[tokio::test]
async fn stale_socket_blocks_neither_commands_nor_startup() {
    let mut postern = Postern::embedded().await.with_account().await.running();
    postern.process.kill();
    assert!(postern.socket().exists());
    assert_eq!(postern.json(&["list"])[0]["address"], ADA, "without a portal");
    postern.process.start_again();
    assert_eq!(postern.json(&["list"])[0]["address"], ADA, "by the new portal");
    assert_eq!(postern.files(), ["operator.sock", "postern.redb", "store-id"]);
}

#[tokio::test]
async fn commands_explain_a_running_portal_that_has_no_socket() {
    let postern = Postern::embedded().await.with_account().await;
    std::fs::create_dir(postern.socket()).expect("a writable directory");
    let mut postern = postern.running();

    for args in [&["setup-link"][..], &["doctor"], &["backup", "new.backup"]] {
        let (status, output) = postern.run(args, &[], &[]);
        assert!(status == 1 && output.contains("operator.sock") && output.contains("local disk"), "{output}");
        assert!(!output.contains("not running"), "{output}");
    }

    postern.process.stop();
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
}

#[tokio::test]
async fn command_works_on_a_stopped_portal_whose_path_is_too_long_for_a_socket() {
    let postern = Postern::embedded().await.with_account().await;
    let long_path = postern.process.data_dir().join("d".repeat(120));
    std::os::unix::fs::symlink(".", &long_path).expect("a writable directory");

    let (status, output) = postern.run(&["accounts", "list", "--data-dir", &long_path.to_string_lossy()], &[], &[]);

    assert!(status == 0 && output.contains(ADA), "{output}");
}

#[test]
fn command_does_not_create_a_missing_store() {
    let postern = Postern::without_store();
    let output = postern.accounts(&["list"]).expect_err("no store exists");
    assert!(output.contains("there is no store in"), "{output}");
    assert!(postern.files().is_empty(), "{:?}", postern.files());
}

#[test]
fn command_does_not_initialise_an_empty_redis() {
    let postern = Postern::redis();
    let output = postern.accounts(&["list"]).expect_err("the store is uninitialised");
    assert!(output.contains("the store is empty"), "{output}");
    assert_eq!(postern.redis_keys(), "0");
}

/// An upgrade would lock out older instances that still use the store.
#[tokio::test]
async fn command_does_not_upgrade_an_older_store() {
    let postern = Postern::redis().with_account().await;
    let version = Key::new("postern", "version");
    let store = postern.process.store().await;

    let older = Write::new(version.clone(), Expect::Anything, b"11".to_vec(), None);
    assert!(store.write(older, SystemClock.now()).await.expect("a store").is_done());
    let output = postern.accounts(&["list"]).expect_err("another version");
    assert!(output.contains("run `postern upgrade`"), "{output}");
    let found = store.load(&version, SystemClock.now()).await.expect("a store").expect("a version");
    assert_eq!(found.value, b"11");
}

#[tokio::test]
async fn commands_reach_portal_in_world_writable_directory() {
    let mut postern = Postern::embedded().await.with_account().await;
    std::fs::set_permissions(postern.process.data_dir(), std::fs::Permissions::from_mode(0o777))
        .expect("a writable directory");
    postern.process.start_again();

    let output = postern.accounts(&["list"]).expect("the portal answers");
    assert!(output.contains("@example.org"), "{output}");
}

/// Sends bytes to the command socket and returns the response, without its reports of progress.
fn send_raw(socket: &Path, bytes: &[u8]) -> String {
    let mut stream = UnixStream::connect(socket).expect("a portal that listens");
    // The server may close the connection before reading everything.
    let _ = stream.write_all(bytes).and_then(|()| stream.shutdown(std::net::Shutdown::Write));
    let mut response = Vec::new();
    let _ = stream.read_to_end(&mut response);
    let response = String::from_utf8(response).expect("UTF-8");
    response.split_inclusive('\n').filter(|line| !line.starts_with("{\"progress\"")).collect()
}

#[tokio::test]
async fn malformed_socket_request_is_rejected_and_changes_nothing() {
    let postern = Postern::embedded().await.with_account().await.running();
    let socket = postern.socket();

    for line in [
        "\n",
        "GET / HTTP/1.1\r\n",
        "{}\n",
        "[]\n",
        "{\"command\":\"drop\"}\n",
        "{\"command\":\"accounts\",\"args\":1}\n",
    ] {
        let response = send_raw(&socket, line.as_bytes());
        assert!(response.starts_with("{\"failed\":\"invalid request"), "{line:?}: {response:?}");
    }

    let response = send_raw(&socket, &vec![b'['; 1 << 20]);
    assert!(response.is_empty() || response.contains("invalid request"), "{response:?}");

    send_raw(&socket, &[0xff, 0xfe, b'\n']);
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
}

#[tokio::test]
async fn idle_socket_connections_do_not_block_commands() {
    let postern = Postern::embedded().await.with_account().await.running();
    let idle_connections: Vec<_> =
        (0..8).map(|_| UnixStream::connect(postern.socket()).expect("a portal that listens")).collect();
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
    drop(idle_connections);
}

#[tokio::test]
async fn concurrent_socket_requests_all_succeed() {
    let postern = Postern::embedded().await.with_account().await.running();
    let socket = postern.socket();
    let list = b"{\"command\":\"accounts\",\"args\":{\"command\":\"list\",\"args\":{}}}\n";
    let responses: Vec<_> = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..20).map(|_| scope.spawn(|| send_raw(&socket, list))).collect();
        threads.into_iter().map(|thread| thread.join().expect("a response")).collect()
    });

    for response in responses {
        assert!(response.starts_with("{\"accounts\":[") && response.contains(ADA), "{response}");
    }
}

#[tokio::test]
async fn why_reports_a_mail_server_that_the_running_portal_cannot_reach() {
    let mut postern = Postern::embedded().await.with_account().await;
    postern.process.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    postern.process.start_again();

    // Let an email to somebody else fail. Ada's own record then shows no failure, so the command must learn of the
    // outage from the running process.
    postern.accounts(&["invite", "bob@example.org"]).expect("an invitation");

    let reports_outage = async || postern.accounts(&["why", ADA]).expect("a response").contains("no email can be sent");
    wait::until("the outage to be reported", reports_outage).await;
}

#[tokio::test]
async fn one_address_and_several_keep_earlier_groups_and_get_the_same_warning() {
    const GUEST: &str = "guest@exmaple.org";
    let mut postern = Postern::embedded().await;
    postern.process.set("POSTERN_ACCOUNTS_DOMAINS", "example.org");

    let alone = postern.accounts(&["invite", GUEST, "--group", "staff"]).expect("an invitation");
    let together = postern.accounts(&["invite", GUEST, ADA, "--language", "de"]).expect("invitations");

    assert_eq!(postern.json(&["show", GUEST])["groups"], json!(["staff"]));
    for output in [alone, together] {
        assert!(output.contains(&format!("check their spelling: {GUEST}")), "{output}");
    }
}

#[tokio::test]
async fn end_date_comes_with_invitations_and_can_be_removed() {
    let postern = Postern::embedded().await;

    postern.accounts(&["invite", ADA, "bob@example.org", "--until", "2099-03-31"]).expect("the command succeeds");
    assert_eq!(postern.json(&["show", ADA])["ends_at"], "2099-04-01T00:00:00Z");

    postern.accounts(&["set-end-date", ADA, "never"]).expect("the command succeeds");
    assert!(postern.json(&["show", ADA])["ends_at"].is_null());
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn account_commands_work_with_a_running_portal_on_redis() {
        exercise_commands(&Postern::redis().with_account().await.with_frozen_clock().running());
    }
}
