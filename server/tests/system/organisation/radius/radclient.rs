//! FreeRADIUS's `radclient`, which verifies both authenticators of every response.

use std::process::Command;

use super::program::run;
use super::server::RadiusServer;

async fn portal() -> RadiusServer {
    RadiusServer::start("apps add Router --who everyone --radius-client 127.0.0.1").await
}

/// Sends a signed request of a `kind`, asserts the type of its response, and returns the response's attributes.
#[track_caller]
fn exchange(portal: &RadiusServer, kind: &str, attributes: &[&str], expected: &str) -> String {
    let request = [attributes, &["Message-Authenticator=0x00"]].concat().join(",");
    let mut command = Command::new("radclient");
    command.args(["-x", "-t", "20", &portal.address.to_string(), kind, &portal.secret]);
    let outcome = run(&mut command, &format!("{request},Response-Packet-Type={expected}\n"));
    assert!(outcome.is_success, "{outcome:?}");
    let (_, response) = outcome.text.split_once(&format!("Received {expected} ")).expect(&outcome.text);
    let (_header, attributes) = response.split_once('\n').expect("attributes");
    assert!(attributes.trim_start().starts_with("Message-Authenticator = "), "{attributes}");
    attributes.to_owned()
}

#[tokio::test]
async fn code_in_the_first_request_is_accepted_once() {
    let portal = portal().await;
    let password = format!("User-Password={}", portal.code());
    exchange(&portal, "auth", &["User-Name=ada", &password], "Access-Accept");
    exchange(&portal, "auth", &["User-Name=ada", &password], "Access-Reject");
    assert_eq!(portal.results(), ["accepted", "replayed_code"]);
}

#[tokio::test]
async fn code_is_accepted_after_a_challenge() {
    let portal = portal().await;
    let challenge = exchange(&portal, "auth", &["User-Name=ada", r#"User-Password="""#], "Access-Challenge");
    assert!(challenge.contains(r#"Reply-Message = "Code: ""#), "{challenge}");
    let state = challenge.lines().map(str::trim).find(|line| line.starts_with("State = ")).expect("a State");
    let password = format!("User-Password={}", portal.code());
    exchange(&portal, "auth", &["User-Name=ada", &password, state], "Access-Accept");
    assert_eq!(portal.results(), ["accepted"]);
}

#[tokio::test]
async fn status_server_is_answered() {
    exchange(&portal().await, "status", &[], "Access-Accept");
}

#[tokio::test]
async fn accounting_is_acknowledged() {
    let portal = portal().await;

    for request in ["Acct-Status-Type=Start,User-Name=ada", "Acct-Status-Type=Accounting-On,Message-Authenticator=0x00"]
    {
        let mut command = Command::new("radclient");
        command.args(["-t", "20", &portal.address.to_string(), "acct", &portal.secret]);
        let outcome = run(&mut command, &format!("{request}\n"));
        assert!(outcome.is_success && outcome.text.contains("Received Accounting-Response"), "{outcome:?}");
    }
}
