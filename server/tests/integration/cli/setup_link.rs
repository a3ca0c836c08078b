//! `postern setup-link`, and what the server logs about it.

use std::process::Command;

use data_encoding::BASE64;
use serde_json::Value;
use testkit::browser::Browser;
use testkit::commands::{ADA, MASTER, Postern};
use testkit::smtp::SmtpServer;

const HINT: &str = " setup-link` to create one";

#[tokio::test(flavor = "multi_thread")]
async fn running_portal_accepts_the_printed_link_and_logs_only_the_command() {
    let mail = SmtpServer::start().await;
    let mut postern = Postern::without_store();
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    postern.process.set("POSTERN_LOG", "trace");
    let mut postern = postern.running();
    let (code, output) = postern.run(&["setup-link", "--json"], &[("POSTERN_LOG", "warn")], &[]);
    assert_eq!(code, 0, "{output}");
    let link: Value = serde_json::from_str(&output).expect("JSON");
    assert!(link["expires_at"].is_string(), "{link}");
    let origin = postern.process.origin();
    let path = link["url"].as_str().and_then(|url| url.strip_prefix(&origin)).expect("a link to the portal");
    Browser::new(postern.process.address, &origin).open(path).await.page(200, "Create the first administrator");

    let log = postern.process.stop().join("\n");
    let (_, ticket) = path.split_once('=').expect("a ticket");
    assert_eq!(log.matches(HINT).count(), 1, "{log}");
    assert!(log.contains("setup.link_issued") && !log.contains(ticket), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn stopped_portal_gets_a_link_until_it_has_an_administrator() {
    let mut postern = Postern::embedded().await.with_account().await;
    let (code, output) = postern.run(&["setup-link"], &[], &[]);
    assert_eq!(code, 0, "{output}");
    assert!(output.starts_with(&format!("{}/setup#ticket=", postern.process.origin())), "{output}");
    assert!(output.contains("start it before you open the link"), "{output}");

    postern.accounts(&["role", "grant", ADA, "administrator"]).expect("the command succeeds");
    let (code, output) = postern.run(&["setup-link"], &[], &[]);
    assert_eq!(code, 1, "{output}");
    assert!(output.contains(" accounts recovery-link") && !output.contains("ticket="), "{output}");

    let mail = SmtpServer::start().await;
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    assert!(!postern.running().process.stop().concat().contains(HINT));
}

#[test]
fn logged_command_has_no_password_and_works_in_a_shell_without_the_settings() {
    for mut postern in [Postern::without_store(), Postern::redis()] {
        postern.process.set("POSTERN_DATA_DIR", "Ada's data");
        postern.process.set("POSTERN_SMTP_URL", "smtp://ada:hunter2@127.0.0.1:1");
        postern.process.set("POSTERN_MAIL_FROM", "Postern <mfa@example.org>");
        postern.process.start_again();
        let line = postern.process.output_lines().iter().find(|line| line.contains(HINT)).expect("a hint");
        let event: Value = serde_json::from_str(line).expect("JSON");
        let command = event["message"].as_str().and_then(|text| text.split('`').nth(1)).expect("a command");
        assert!(!command.contains("hunter2"), "{command}");

        let mut shell = Command::new("/bin/sh");
        shell.env_clear().env("POSTERN_MASTER_KEY", BASE64.encode(&MASTER)).current_dir(postern.process.data_dir());
        let output = shell.args(["-c", command]).output().expect("a shell");
        assert!(output.stdout.starts_with(postern.process.origin().as_bytes()), "{command}: {output:?}");
    }
}

#[test]
fn demo_does_not_ask_for_an_administrator() {
    assert!(!Postern::without_store().running().process.stop().concat().contains(HINT));
}

#[test]
fn command_without_a_store_creates_none() {
    let postern = Postern::without_store();
    let (code, output) = postern.run(&["setup-link"], &[], &["POSTERN_MASTER_KEY"]);
    assert_eq!(code, 1, "{output}");
    assert!(output.contains("there is no store in"), "{output}");
    assert_eq!(postern.files(), Vec::<String>::new());
}
