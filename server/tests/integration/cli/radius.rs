//! The commands for applications that use RADIUS.

use postern_core::model::FAILURES_FOR_LOCKOUT;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use serde_json::Value;
use testkit::commands::Postern;
use testkit::radius::{Outcome, RadiusClient};

use super::stored_apps::expect;

async fn portal() -> Postern {
    let mut postern = Postern::embedded().await.with_account().await;
    postern.process.set("POSTERN_RADIUS_ADDRESS", "127.0.0.1:1812");
    postern
}

#[track_caller]
fn secret(postern: &Postern, line: &str) -> String {
    let args: Vec<_> = line.split(' ').chain(["--json"]).collect();
    let output = postern.process.command(&args).output().expect("the binary is built");
    let credentials: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    credentials["secret"].as_str().expect("a secret").to_owned()
}

/// Returns the lines in which `doctor` names the application `SSH`.
fn findings(postern: &Postern, unset: &[&str]) -> Vec<String> {
    let (_, report) = postern.run(&["doctor"], &[], unset);
    report.lines().filter(|line| line.contains("applications: SSH: ")).map(str::to_owned).collect()
}

#[tokio::test]
async fn application_is_added_shown_listed_and_changed() {
    let postern = portal().await;
    let add = "apps add SSH --who everyone --radius-client 192.0.2.7 --radius-client 10.0.0.0/24";
    expect(&postern, add, 0, &["port: 1812 (UDP) secret: ", "cannot be shown again"]);
    let settings = ["connection RADIUS", "level 2", "192.0.2.7/32", "10.0.0.0/24", "Message-Authenticator required"];
    expect(&postern, "apps show SSH", 0, &settings);
    expect(&postern, "apps update SSH --radius-client 2001:db8::/64 --replace", 0, &["Saved."]);
    expect(&postern, "apps list", 0, &["SSH - 2 everyone store 2001:db8::/64"]);
}

#[tokio::test]
async fn mistake_is_refused_with_the_reason() {
    let postern = portal().await;

    expect(&postern, "apps add SSH --who everyone --radius-client 192.0.2.7", 0, &[]);
    expect(&postern, "apps add VPN --who everyone --radius-client 192.0.2.7", 1, &["radius_clients", "SSH"]);
    expect(&postern, "apps add VPN --who everyone --radius-client vpn.example.org", 1, &["radius_clients"]);
    expect(&postern, "apps add VPN --who everyone --radius-client 192.0.2.8 --host vpn.example.org", 2, &["--host"]);
    expect(&postern, "apps add VPN --who everyone --radius-client 192.0.2.8 --public", 2, &["--public"]);
    expect(&postern, "apps update SSH --level 3", 1, &["always has level 2"]);
    expect(&postern, "apps update SSH --radius-client ''", 1, &["radius_clients"]);
}

#[tokio::test]
async fn secret_is_replaced_and_never_shown_again() {
    let postern = portal().await;
    let first = secret(&postern, "apps add SSH --who everyone --radius-client 192.0.2.7");
    let second = secret(&postern, "apps new-secret SSH");

    assert_ne!(first, second);
    for line in ["apps show SSH", "apps show SSH --json", "apps list --json", "audit export"] {
        let output = expect(&postern, line, 0, &[]);
        assert!(!output.contains(&first) && !output.contains(&second), "{line}: {output}");
    }

    expect(&postern, "apps show SSH", 0, &["previous secret"]);
    expect(&postern, "apps remove-previous-secret SSH", 0, &["Done."]);
    assert!(!expect(&postern, "apps show SSH", 0, &[]).contains("previous secret"));
}

#[tokio::test]
async fn doctor_lists_the_exception_for_the_message_authenticator_until_it_is_taken_back() {
    let postern = portal().await;
    let add = "apps add SSH --radius-client 192.0.2.7 --who @example.org --allow-missing-message-authenticator";
    expect(&postern, add, 0, &["Warning:", "Message-Authenticator"]);
    expect(&postern, "apps update SSH --description Servers", 0, &["Message-Authenticator optional"]);
    let found = findings(&postern, &[]);
    assert!(found.iter().any(|line| line.contains("Message-Authenticator")), "{found:?}");

    let require = "apps update SSH --allow-missing-message-authenticator=false";
    expect(&postern, require, 0, &["Message-Authenticator required"]);
    assert_eq!(findings(&postern, &[]), [""; 0]);
}

#[tokio::test]
async fn doctor_reports_an_application_without_a_listener() {
    let mut postern = portal().await;
    // Configure a mail server so that this is not a demo, because a demo needs no RADIUS listener.
    postern.process.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    expect(&postern, "apps add SSH --who everyone --radius-client 192.0.2.7", 0, &[]);
    let found = findings(&postern, &["POSTERN_RADIUS_ADDRESS"]);
    assert!(found.iter().any(|line| line.starts_with("PROBLEM") && line.contains("radius.address")), "{found:?}");
}

#[tokio::test]
async fn locked_application_is_shown_and_diagnosed_until_the_account_is_unblocked() {
    const LONGER_THAN_ANY_BACKOFF_SECS: usize = 20 * 60;
    let mut postern = portal().await;
    postern.process.set("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0");
    let secret = secret(&postern, "apps add SSH --who everyone --radius-client 127.0.0.1");
    let postern = postern.running();
    let client = RadiusClient::connect(postern.process.radius(), &secret).await;
    for now in (SystemClock.now().unix_secs()..).step_by(LONGER_THAN_ANY_BACKOFF_SECS).take(FAILURES_FOR_LOCKOUT) {
        postern.process.set_clock(now);
        // Ada's codes have six digits.
        assert_eq!(client.log_in("ada", "00000000").await, Outcome::Reject);
    }

    let remedy = " accounts unlock ";
    let shown = ["locked SSH.", remedy, "application locked, SSH, from", "radius refused (wrong code), SSH, from"];
    expect(&postern, "accounts show ada", 0, &shown);
    expect(
        &postern,
        "accounts why ada",
        0,
        &["SSH: Denied: this account is locked out", " accounts unlock Ada@example.org`"],
    );

    expect(&postern, "accounts unlock ada", 0, &[]);
    for line in ["accounts show ada", "accounts why ada"] {
        assert!(!expect(&postern, line, 0, &[]).contains(remedy), "{line}");
    }
}

#[tokio::test]
async fn groups_are_sent_once_an_attribute_is_chosen() {
    let postern = portal().await;
    expect(&postern, "apps add VPN --who everyone --radius-client 192.0.2.7 --send-group *=user", 0, &[]);

    expect(&postern, "apps show VPN", 0, &["groups sent none"]);
    expect(&postern, "apps update VPN --radius-groups class", 0, &["groups sent *=user", "group attribute class"]);
}
