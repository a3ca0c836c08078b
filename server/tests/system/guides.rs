//! Runs the shell examples in `docs/` unchanged against the real binary.

use std::io::Write as _;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use tempfile::TempDir;
use testkit::process::Process;
use testkit::smtp::SmtpServer;
use testkit::terminal::Terminal;

const README: &str = include_str!("../../../README.md");
const ADD_SIGN_IN: &str = include_str!("../../../docs/use/mfa-api.md");
const MAIL: &str = include_str!("../../../docs/operate/email.md");
const QUORUM_API: &str = include_str!("../../../docs/use/quorum.md");

/// Returns the document's shell code block at `index`, which may be indented in a list.
fn commands(document: &'static str, index: usize) -> &'static str {
    let block = document.split("```sh\n").nth(index + 1).expect("a block");
    block.split_once("```").expect("a closing delimiter").0
}

/// Runs a bash script, routing `localhost:3000` to `to` via `.curlrc` (curl) and `http_proxy` (`postern`).
fn bash(commands: &str, to: SocketAddr) -> (Child, TempDir) {
    let home = tempfile::tempdir().expect("a directory");
    let curlrc = format!("connect-to = \"localhost:3000:{to}\"\nnoproxy = \"*\"\n");
    std::fs::write(home.path().join(".curlrc"), curlrc).expect("a file");
    let bin_dir = Path::new(env!("CARGO_BIN_EXE_postern")).parent().expect("a directory").display().to_string();
    let bash = Command::new("bash")
        .args(["-euo", "pipefail", "-c", commands])
        .env("CURL_HOME", home.path())
        .env("http_proxy", format!("http://{to}"))
        .env("PATH", format!("{bin_dir}:{}", std::env::var("PATH").expect("a search path")))
        .current_dir(home.path())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("bash is installed");
    (bash, home)
}

/// Creates an MFA API key, and returns the shell line that sets `API_KEY` and `API_SECRET` to it.
fn api_key_variables(process: &Process) -> String {
    let created = process.command(&["api-keys", "create", "ops@shop.example", "--json"]).output().expect("the binary");
    let created: serde_json::Value = serde_json::from_slice(&created.stdout).expect("JSON");
    format!("API_KEY={} API_SECRET={}", created["key"], created["secret"])
}

#[test]
fn readme_example_returns_qr_code_and_uuid() {
    let process = Process::start(&[("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]);
    let (bash, _home) = bash(&format!("{}\n{}", api_key_variables(&process), commands(README, 3)), process.address);

    let output = bash.wait_with_output().expect("the command finishes");
    let response: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert!(response["uuid"].is_string() && response["imageUrl"].is_string(), "{response}");
}

#[test]
fn mfa_api_example_verifies_email_code_from_demo_terminal_and_totp_code() {
    let process = Process::new(&[("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]);
    let mut terminal = Terminal::start(&process.command(&[]));
    let summary = terminal.read_until("Emails:");
    assert!(summary.contains("Open:    http://localhost:3000") && summary.contains("Store:   embedded"), "{summary}");

    let data_dir = process.data_dir().display();
    let cargo_run = format!(r#"cargo() {{ POSTERN_DATA_DIR='{data_dir}' postern "${{@:4}}"; }}"#);
    // The script waits for the code where the reader would paste it.
    let guide = [1, 2, 3, 4, 5, 6].map(|index| commands(ADD_SIGN_IN, index)).join("\n").replace("CODE", "'$(cat)'");
    let (mut bash, _home) = bash(&format!("{cargo_run}\n{guide}"), process.address);

    terminal.read_until("Demo email to ada@example.org");
    let email = terminal.read_until("End of email");
    let is_code = |word: &&str| word.len() == 6 && word.bytes().all(|byte| byte.is_ascii_digit());
    let code = email.split_whitespace().find(is_code).expect("a code");
    writeln!(bash.stdin.take().expect("piped stdin"), "{code}").expect("the write succeeds");

    let output = bash.wait_with_output().expect("the command finishes");
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{stdout}");
    let lines: Vec<&str> = stdout.lines().collect();
    let [email_code, own_email, totp] = lines[..] else { panic!("{lines:?}") };
    assert!(email_code.contains(r#""email":"ada@example.org""#), "{email_code}");
    assert!(own_email.contains(r#""code":"#), "{own_email}");
    assert_eq!(totp, r#"{"message":"Valid","status":200}"#);
}

#[tokio::test(flavor = "multi_thread")]
async fn mail_example_sends_test_email() {
    let mail = SmtpServer::start().await;
    let settings = format!("export POSTERN_SMTP_URL='{}' POSTERN_MAIL_FROM=mfa@example.org", mail.url());

    // Runs `sudo postern-admin …` without an installed service.
    let sudo = r#"sudo() { postern "${@:2}"; }"#;
    let script = [settings.as_str(), sudo, commands(MAIL, 0), commands(MAIL, 2)].join("\n");
    let (bash, _home) = bash(&script, ([127, 0, 0, 1], 0).into());

    let output = bash.wait_with_output().expect("the command finishes");
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert_eq!(stdout, "pass%2Fword%2B\nThe mail server accepted an email to you@example.org.\n");
}

#[test]
fn quorum_curl_example_generates_totp_code() {
    let process = Process::start(&[("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]);
    // Retry once: the TOTP time step may roll over between the server's code and oathtool's.
    let tries = (0..2).map(|_| {
        let (bash, _home) = bash(commands(QUORUM_API, 0), process.address);
        let output = bash.wait_with_output().expect("the command finishes");
        let stdout = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(output.status.success(), "{stdout}");
        let lines: Vec<&str> = stdout.lines().collect();
        let [first, second, progress, code_line, oathtool, ended] = lines[..] else { panic!("{lines:?}") };
        assert_eq!([first, second, ended], ["share joined", "share joined", "204"]);
        assert!(progress.starts_with(r#"{"complete":true,"#), "{progress}");
        code_line.starts_with(&format!(r#"{{"totp":"{oathtool}","expires_in":"#))
    });

    assert!(tries.into_iter().any(|same| same));
}

#[test]
fn quorum_cli_example_generates_totp_code() {
    let process = Process::start(&[("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]);
    let (bash, _home) = bash(commands(QUORUM_API, 1), process.address);
    let output = bash.wait_with_output().expect("the command finishes");
    let stdout = String::from_utf8_lossy(&output.stdout).into_owned();

    assert!(output.status.success(), "{stdout}");

    let lines: Vec<&str> = stdout.lines().skip_while(|line| !line.starts_with("Your share")).collect();
    let [first, second, progress, code_line, ended] = lines[..] else { panic!("{stdout}") };
    assert_eq!([first, second], ["Your share was accepted."; 2]);
    assert!(progress.contains("3 of 3 custodians have joined"), "{progress}");
    let code = code_line.split_once(" (expires in ").expect("a code").0;
    assert!(code.len() == 6 && code.bytes().all(|byte| byte.is_ascii_digit()), "{code_line}");
    assert_eq!(ended, "The session has ended, and its shares are deleted.");
}
