//! `postern accounts …`, `postern clients …` and `postern quorum …`, as the real binary does it: over both stores, beside a
//! running portal and by itself.

mod backup;
mod check;
mod clients;
mod custodians;
mod doctor;

use std::io::{Read, Write as _};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::UnixStream;
use std::path::Path;

use postern::platform::SystemClock;
use postern_core::port::{Clock, Expect, Key, Write};
use serde_json::json;
use testkit::operator::{ADA, Postern};

/// Everything there is to do with one account, from the first look to its end.
fn walk(postern: &Postern) {
    let list = postern.json(&["list"]);
    assert_eq!(list[0]["address"], ADA);
    assert_eq!((&list[0]["factors"], &list[0]["sessions"]), (&json!(["totp"]), &json!(1)));
    let table = postern.accounts(&["list"]).expect("a list");
    assert!(table.starts_with("ADDRESS") && table.contains(ADA), "{table}");

    let shown = postern.accounts(&["show", "ADA@EXAMPLE.ORG"]).expect("an account");
    assert!(shown.contains("  totp: ") && shown.contains("Firefox on Linux, 127.0.0.1"), "{shown}");
    let why = postern.json(&["why", ADA]);
    assert_eq!((&why["reasons"][0]["reason"], &why["reasons"][0]["factor"]), (&json!("factor-waits"), &json!("totp")));
    let why = postern.accounts(&["why", ADA]).expect("an answer");
    assert!(why.contains("totp: too many wrong answers"), "{why}");

    assert_eq!(postern.accounts(&["unblock", ADA]).expect("done"), "Done.\n");
    assert_eq!(postern.json(&["why", ADA])["reasons"], json!([]));
    let activity = &postern.json(&["show", ADA])["activity"];
    assert_eq!(
        (&activity[0]["what"], &activity[0]["network"]),
        (&json!("Unblocked"), &json!("an operator of the portal"))
    );

    assert_eq!(postern.json(&["group", "add", ADA, "Staff"]), json!({ "done": true }));
    postern.accounts(&["group", "add", ADA, "admins"]).expect("done");
    assert_eq!(postern.json(&["list"])[0]["groups"], json!(["admins", "staff"]));
    postern.accounts(&["group", "remove", ADA, "admins"]).expect("done");
    assert_eq!(postern.json(&["group", "list"]), json!({ "staff": ["Ada@example.org"] }));
    let groups = postern.accounts(&["group", "list"]).expect("a list");
    assert_eq!(groups, "GROUP  ACCOUNT\nstaff  Ada@example.org\n");
    postern.accounts(&["group", "add", "bob@example.org", "staff"]).expect_err("there is no account");

    let refused = postern.accounts(&["reset-factors", ADA]).expect_err("nobody is there to be asked");
    assert!(refused.contains("--yes"), "{refused}");
    assert_eq!(postern.json(&["list"])[0]["factors"], json!(["totp"]));
    let id = postern.json(&["show", ADA])["factors"][0]["id"].as_str().expect("an id").to_owned();
    postern.accounts(&["remove-factor", ADA, &id]).expect("done");
    assert_eq!(postern.json(&["why", ADA])["reasons"][0]["reason"], "recovery-link-needed");
    assert!(postern.accounts(&["recovery-link", ADA]).expect("a link").contains("/recover?ticket="));
    assert!(postern.accounts(&["approve-key", ADA, "0"]).expect_err("no key").contains("unknown fingerprint"));
    postern.accounts(&["set-address", ADA, "eve@example.org"]).expect("done");
    postern.accounts(&["set-address", "eve@example.org", ADA]).expect("done");
    assert_eq!(postern.json(&["why", "eve@example.org"])["reasons"][0]["reason"], "address-reserved");
    postern.accounts(&["release-address", "eve@example.org"]).expect("done");
    assert_eq!(postern.json(&["reset-factors", ADA, "--yes"]), json!({ "done": true }));
    let account = postern.json(&["show", ADA]);
    assert_eq!((&account["factors"], &account["sessions"]), (&json!([]), &json!([])));
    postern.accounts(&["end-sessions", ADA]).expect("none is left, which is as good");

    let invited = postern.accounts(&["invite", ADA]).expect_err("there is an account");
    assert!(invited.contains("this address has an account already"), "{invited}");
    let invited = postern.json(&["invite", "bob@example.org"]);
    assert_eq!(postern.json(&["why", "bob@example.org"])["reasons"][0]["until"], invited["until"]);

    postern.accounts(&["delete", ADA]).expect_err("nobody is there to be asked");
    postern.accounts(&["delete", ADA, "--yes"]).expect("done");
    assert_eq!(postern.json(&["list"]), json!([]));
    let gone = postern.accounts(&["show", ADA]).expect_err("it is gone");
    assert!(gone.contains("no account has this address"), "{gone}");
    let gone = postern.accounts(&["show", ADA, "--json"]).expect_err("it is gone");
    assert!(gone.contains(r#"{"error":"no account has this address"}"#), "{gone}");
}

#[tokio::test]
async fn an_operator_helps_beside_a_portal_that_runs_over_the_embedded_store() {
    walk(&Postern::embedded().await.with_ada().await.running());
}

#[tokio::test]
async fn an_operator_helps_over_the_embedded_store_while_no_portal_runs() {
    walk(&Postern::embedded().await.with_ada().await);
}

#[tokio::test]
async fn an_operator_helps_beside_a_portal_that_runs_over_redis() {
    walk(&Postern::redis().with_ada().await.running());
}

#[tokio::test]
async fn an_operator_helps_over_redis_while_no_portal_runs() {
    walk(&Postern::redis().with_ada().await);
}

#[tokio::test]
async fn the_socket_is_its_owners_alone_and_goes_when_the_portal_stops() {
    let mut postern = Postern::embedded().await.with_ada().await.running();
    let mode = std::fs::metadata(postern.socket()).expect("a socket").permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    assert_eq!(postern.files(), ["operator.sock", "postern.redb", "store-id"]);
    postern.process.stop();
    assert_eq!(postern.files(), ["postern.redb", "store-id"]);
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
}

#[tokio::test]
async fn a_socket_that_a_power_cut_left_is_in_nobodys_way() {
    let mut postern = Postern::embedded().await.with_ada().await.running();
    postern.process.kill();
    assert!(postern.socket().exists());
    assert_eq!(postern.json(&["list"])[0]["address"], ADA, "by itself");
    postern.process.start_again();
    assert_eq!(postern.json(&["list"])[0]["address"], ADA, "by the new portal");
    assert_eq!(postern.files(), ["operator.sock", "postern.redb", "store-id"]);
}

#[test]
fn where_there_is_no_store_none_is_made() {
    let postern = Postern::nowhere();
    let why = postern.accounts(&["list"]).expect_err("nothing is there");
    assert!(why.contains("there is no store in"), "{why}");
    assert!(postern.files().is_empty(), "{:?}", postern.files());
}

#[test]
fn a_command_leaves_an_empty_redis_empty() {
    let postern = Postern::redis();
    let why = postern.accounts(&["list"]).expect_err("no portal has run over it");
    assert!(why.contains("the store is empty"), "{why}");
    assert_eq!(postern.redis_keys(), "0");
}

/// Processes of the older version may still run over it, and would be shut out.
#[tokio::test]
async fn a_command_does_not_upgrade_a_store_of_an_older_version() {
    let postern = Postern::redis().with_ada().await;
    let version = Key::new("postern", "version");
    let store = postern.process.store().await;
    let older = Write::new(version.clone(), Expect::Anything, b"1".to_vec(), None);
    store.write(older, SystemClock.now()).await.expect("a store");
    let why = postern.accounts(&["list"]).expect_err("another version");
    assert!(why.contains("the store has version 1"), "{why}");
    let found = store.load(&version, SystemClock.now()).await.expect("a store").expect("a version");
    assert_eq!(found.value, b"1");
}

#[tokio::test]
async fn a_folder_that_everybody_can_write_in_gets_no_socket() {
    let mut postern = Postern::embedded().await.with_ada().await;
    std::fs::set_permissions(postern.process.folder(), std::fs::Permissions::from_mode(0o777)).expect("our folder");
    postern.process.start_again();
    let log = postern.process.seen();
    assert!(log.iter().any(|line| line.contains("can be written by everybody")), "{log:?}");
    assert!(!postern.socket().exists());
    let why = postern.accounts(&["list"]).expect_err("no way in");
    assert!(why.contains("another process has it open"), "{why}");
}

/// What the portal says to these bytes.
fn say(socket: &Path, bytes: &[u8]) -> String {
    let mut stream = UnixStream::connect(socket).expect("a portal that listens");
    // It may hang up before it has heard all of it.
    let _ = stream.write_all(bytes);
    let mut answer = Vec::new();
    let _ = stream.read_to_end(&mut answer);
    String::from_utf8(answer).expect("text")
}

#[tokio::test]
async fn what_is_no_request_is_refused_and_changes_nothing() {
    let postern = Postern::embedded().await.with_ada().await.running();
    let socket = postern.socket();
    for line in [
        "\n",
        "GET / HTTP/1.1\r\n",
        "{}\n",
        "[]\n",
        "{\"command\":\"drop\"}\n",
        "{\"command\":\"accounts\",\"args\":1}\n",
    ] {
        let answer = say(&socket, line.as_bytes());
        assert!(answer.starts_with("{\"failed\":\"invalid request"), "{line:?}: {answer:?}");
    }
    let answer = say(&socket, &vec![b'['; 1 << 20]);
    assert!(answer.is_empty() || answer.contains("invalid request"), "{answer:?}");
    say(&socket, &[0xff, 0xfe, b'\n']);
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
}

#[tokio::test]
async fn those_who_connect_and_say_nothing_keep_nobody_out_for_long() {
    let postern = Postern::embedded().await.with_ada().await.running();
    let silent: Vec<_> =
        (0..8).map(|_| UnixStream::connect(postern.socket()).expect("a portal that listens")).collect();
    assert_eq!(postern.json(&["list"])[0]["address"], ADA);
    drop(silent);
}

#[tokio::test]
async fn twenty_at_once_are_all_answered() {
    let postern = Postern::embedded().await.with_ada().await.running();
    let socket = postern.socket();
    let list = b"{\"command\":\"accounts\",\"args\":{\"command\":\"list\"}}\n";
    let answers: Vec<_> = std::thread::scope(|scope| {
        let asking: Vec<_> = (0..20).map(|_| scope.spawn(|| say(&socket, list))).collect();
        asking.into_iter().map(|thread| thread.join().expect("an answer")).collect()
    });
    for answer in answers {
        assert!(answer.starts_with("{\"accounts\":[{\"address\":\"Ada@example.org\""), "{answer}");
    }
}
