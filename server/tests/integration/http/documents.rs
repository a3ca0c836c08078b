//! The commands of the documents do what they say: they are taken out of them and run as they stand, by bash, curl, jq and
//! oathtool, against the real binary.

use std::io::Write as _;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use tempfile::TempDir;
use testkit::process::Process;
use testkit::smtp::SmtpServer;

const CLIENTS: &str = include_str!("../../../../docs/clients.md");
const MAIL: &str = include_str!("../../../../docs/mail.md");
const QUORUM: &str = include_str!("../../../../docs/quorum.md");

/// Returns a block of commands of a document.
fn commands(document: &'static str, at: usize) -> &'static str {
    let block = document.split("```sh\n").nth(at + 1).expect("a block");
    block.split_once("\n```").expect("it ends").0
}

/// Runs commands; the port in the documents is led to ours: for curl by its settings, for `postern` by a proxy.
fn bash(commands: &str, to: SocketAddr) -> (Child, TempDir) {
    let home = tempfile::tempdir().expect("a folder");
    let leads = format!("connect-to = \"localhost:3000:{to}\"\nnoproxy = \"*\"\n");
    std::fs::write(home.path().join(".curlrc"), leads).expect("a file");
    let programs = Path::new(env!("CARGO_BIN_EXE_postern")).parent().expect("a folder").display().to_string();
    let bash = Command::new("bash")
        .args(["-euo", "pipefail", "-c", commands])
        .env("CURL_HOME", home.path())
        .env("http_proxy", format!("http://{to}"))
        .env("PATH", format!("{programs}:{}", env!("PATH")))
        .current_dir(home.path())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("bash is installed");
    (bash, home)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_service_gets_its_key_and_checks_a_code_by_the_documented_commands() {
    let mail = SmtpServer::start().await;
    let process = Process::start(&[
        ("POSTERN_SMTP_URL", &mail.url()),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000"),
    ]);
    let (mut bash, _home) = bash(commands(CLIENTS, 0), process.address);
    let letter = mail.wait_for(1).await.pop().expect("a letter");
    let is_key = |word: &&str| word.len() == 40 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let key = letter.text.split_whitespace().find(is_key).expect("a key");
    writeln!(bash.stdin.take().expect("its input"), "{key}").expect("it reads");
    let output = bash.wait_with_output().expect("it ran");
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{said}");
    let lines: Vec<&str> = said.lines().collect();
    let [right, again, removed] = lines[..] else { panic!("{lines:?}") };
    assert_eq!(right, r#"{"message":"Valid","status":200}"#);
    assert!(again.contains("urn:postern:wrong") && again.contains("401"), "{again}");
    assert_eq!(removed, "204");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_mail_server_is_tested_by_the_documented_commands() {
    let mail = SmtpServer::start().await;
    let settings = format!("export POSTERN_SMTP_URL='{}' POSTERN_MAIL_FROM=mfa@example.org", mail.url());
    let (bash, _home) = bash(&format!("{settings}\n{}", commands(MAIL, 0)), ([127, 0, 0, 1], 0).into());
    let output = bash.wait_with_output().expect("it ran");
    let said = String::from_utf8_lossy(&output.stdout);
    assert_eq!(said, "pass%2Fword%2B\nThe mail server accepted an email to you@example.org.\n");
}

#[test]
fn three_of_five_custodians_make_a_code_by_the_documented_commands() {
    let process = Process::start(&[("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]);
    // Between the code and oathtool's a time step may begin, but not twice in a row.
    let tries = (0..2).map(|_| {
        let (bash, _home) = bash(commands(QUORUM, 0), process.address);
        let output = bash.wait_with_output().expect("it ran");
        let said = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(output.status.success(), "{said}");
        let lines: Vec<&str> = said.lines().collect();
        let [first, second, progress, made, oathtool, ended] = lines[..] else { panic!("{lines:?}") };
        assert_eq!([first, second, ended], ["share joined", "share joined", "204"]);
        assert!(progress.starts_with(r#"{"complete":true,"#), "{progress}");
        made.starts_with(&format!(r#"{{"totp":"{oathtool}","expires_in":"#))
    });
    assert!(tries.into_iter().any(|same| same));
}

#[test]
fn custodians_create_a_code_by_the_documented_commands_of_postern() {
    let process = Process::start(&[("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]);
    let (bash, _home) = bash(commands(QUORUM, 1), process.address);
    let output = bash.wait_with_output().expect("it ran");
    let said = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{said}");
    let lines: Vec<&str> = said.lines().skip_while(|line| !line.starts_with("Your share")).collect();
    let [first, second, progress, made, ended] = lines[..] else { panic!("{said}") };
    assert_eq!([first, second], ["Your share was accepted."; 2]);
    assert!(progress.contains("3 of 3 custodians have joined"), "{progress}");
    let code = made.split_once(" (expires in ").expect("a code").0;
    assert!(code.len() == 6 && code.bytes().all(|byte| byte.is_ascii_digit()), "{made}");
    assert_eq!(ended, "The session has ended, and its shares are deleted.");
}
