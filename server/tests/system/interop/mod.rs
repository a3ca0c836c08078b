//! A service made of other people's programs walks the whole of `/api/v1/mfa`: Python with soft-webauthn and fido2 from
//! PyPI, in an environment of its own, and oathtool and zbarimg. Its letters come from a real mail server. Custodians with
//! age and curl walk the whole of `/api/v1/quorum`. The `open2fa` program keeps its vault at `/api/v1/vault`. And nginx,
//! Caddy, Traefik and HAProxy ask the gate about requests to an application, such as Radicale.

mod acme;
mod bucket;
mod gate;
mod gate_domains;
mod gate_paths;
mod gate_programs;
mod gate_smuggling;
mod open2fa;
mod serverless_mfa;

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use serde_json::json;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;
use testkit::smtp::SmtpServer;

const ORIGIN: &str = "http://localhost:3000";
/// The keys that it asks for.
const LETTERS: usize = 2;

fn here() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/system/interop")
}

/// Returns the path of a program that `.ci/setup` has installed below `.tools`.
fn tool(path: &str) -> PathBuf {
    let program = Path::new(env!("CARGO_MANIFEST_DIR")).join("../.tools").join(path);
    assert!(program.exists(), ".tools/{path} is missing: run `.ci/setup test-slow`");
    program
}

/// A program that ends with the test.
struct Running(Child);

impl Running {
    fn start(command: &mut Command) -> Self {
        Self(command.spawn().expect("it is installed by `.ci/setup test-slow`"))
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns the body that curl gets.
fn curl(args: &[&str]) -> String {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--show-error", "--fail", "--retry-connrefused", "--retry", "60"]).args(args);
    let output = curl.output().expect("curl is installed");
    assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text")
}

/// Where two processes over one Redis are reached.
fn two_processes(redis: &RedisServer, mail: &SmtpServer) -> [Process; 2] {
    let settings = [
        ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_SMTP_URL", &mail.url()),
        ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
        ("POSTERN_REDIS_URL", &redis.url()),
    ];
    [Process::start(&settings), Process::start(&settings)]
}

#[tokio::test(flavor = "multi_thread")]
async fn custodians_with_age_and_curl_make_the_code_of_oathtool() {
    let (redis, mail) = (RedisServer::start(), SmtpServer::start().await);
    let [first, second] = two_processes(&redis, &mail);
    let folder = tempfile::tempdir().expect("a folder");
    let walk = Command::new("bash")
        .arg(here().join("custodians.sh"))
        .env("FIRST", first.address.to_string())
        .env("SECOND", second.address.to_string())
        .env("HOST", "localhost:3000")
        .current_dir(folder.path())
        .status();
    assert!(
        walk.expect("bash is installed").success(),
        "(Debian: apt-get install age curl jq oathtool openssh-client)"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn python_client_uses_every_mfa_api_route() {
    let python = tool("soft-webauthn/bin/python");
    let (redis, mail) = (RedisServer::start(), SmtpServer::start().await);
    let [first, second] = two_processes(&redis, &mail);
    let mut service = Command::new(python)
        .arg(here().join("service.py"))
        .env("FIRST", first.address.to_string())
        .env("SECOND", second.address.to_string())
        .env("ORIGIN", ORIGIN)
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .stdin(Stdio::piped())
        .spawn()
        .expect("it starts");
    let mut letterbox = service.stdin.take().expect("its input");
    for number in 1..=LETTERS {
        let letter = mail.wait_for(number).await.pop().expect("a letter");
        // Who is gone by then says why.
        let _ = writeln!(letterbox, "{}", json!({ "to": letter.to, "text": letter.text }));
    }
    let ended = tokio::task::spawn_blocking(move || service.wait()).await.expect("no panic");
    assert!(ended.expect("it ran").success(), "the service was not served; what it says stands above");
}
