//! How the server binary handles Unix signals and a blocked log pipe.

use std::process::{Child, Stdio};
use std::time::Duration;

use postern_platform::process::current_user_name;
use reqwest::Method;
use testkit::browser::Browser;
use testkit::process::{MASTER_KEY, Process, send_signal};
use testkit::smtp::SmtpServer;
use testkit::visit::forms;

/// Number of requests needed to fill the pipe buffer with log lines.
const REQUESTS: usize = 2_000;

#[tokio::test]
async fn sighup_reloads_configuration_and_sigusr_does_not_terminate() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("postern.toml");
    std::fs::write(&file, "log = \"info\"\n").expect("a file");
    let name = file.to_string_lossy().into_owned();
    let mut process = Process::start(&[("POSTERN_CONFIG", &name)]);
    let mut browser = Browser::new(process.address, &process.origin());

    send_signal("-USR1", process.pid());
    process.wait_for_line("SIGUSR1");
    send_signal("-USR2", process.pid());
    process.wait_for_line("SIGUSR2");

    std::fs::write(&file, "log = \"info,postern=debug\"\nportal.name = \"Other\"\n").expect("a file");
    send_signal("-HUP", process.pid());
    let line = process.wait_for_line("configuration reloaded");
    assert!(line.contains("info,postern=debug") && line.contains("portal.name"), "{line}");

    std::fs::write(&file, "log = \"inof\"\n").expect("a file");
    send_signal("-HUP", process.pid());
    process.wait_for_line("nothing has changed");
    assert_eq!(browser.get("/healthz").await.status, 200);

    process.stop();
}

#[tokio::test]
async fn sighup_switches_smtp_server() {
    let before = SmtpServer::start().await;
    let after = SmtpServer::start().await;
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("postern.toml");
    let config_for =
        |server: &SmtpServer| format!("smtp.url = \"{}\"\nmail.from = \"mfa@example.org\"\n", server.url());
    std::fs::write(&file, config_for(&before)).expect("a file");
    let name = file.to_string_lossy().into_owned();
    let mut process = Process::start(&[("POSTERN_CONFIG", &name)]);

    let mut browser = Browser::new(process.address, &process.origin());
    let page = browser.open("/email-code").await;
    browser.submit(&page, forms::SEND, &[("address", "ada@example.org")]).await;
    assert_eq!(before.wait_for(1).await.len(), 1);

    std::fs::write(&file, config_for(&after)).expect("a file");
    send_signal("-HUP", process.pid());
    assert!(process.wait_for_line("configuration reloaded").contains("\"needs_restart\":\"\""));

    let mut other = Browser::new(process.address, &process.origin());
    let page = other.open("/email-code").await;
    other.submit(&page, forms::SEND, &[("address", "bob@example.org")]).await;
    assert_eq!(after.wait_for(1).await.len(), 1);
    process.stop();
}

#[tokio::test]
async fn sighup_reloads_gate_rules_only_if_valid() {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let mail = SmtpServer::start().await;
    let write =
        |rule: &str| std::fs::write(&file, format!("[[rule]]\nhosts = 'a.example.org'\n{rule}")).expect("written");
    write("allow = 'public'");
    let mut process = Process::start(&[
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_SMTP_URL", &mail.url()),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
        ("POSTERN_GATE_RULES_FILE", &file.path().to_string_lossy()),
    ]);
    let proxy = Browser::api_client(process.address, "http://postern.internal");
    let status = async || {
        let request = proxy.request(Method::GET, "/api/v1/auth-request").header("x-original-method", "GET");
        request.header("x-original-url", "https://a.example.org/").send().await.expect("a response").status()
    };

    assert_eq!(status().await, 200);

    let opens_admin = "methods = 'GET'\nallow = 'public'\n[[rule]]\nhosts = 'a.example.org'\npaths = '/admin'\nlevel = 2\nwho = 'everyone'";
    for (rule, logged) in [
        ("level = 2\nwho = 'everyone'", "reloaded"),
        ("allow = 'public'\npaths = '/*'", "looks like a pattern"),
        (opens_admin, "opens /admin"),
    ] {
        write(rule);
        send_signal("-HUP", process.pid());
        process.wait_for_line(logged);
        assert_eq!(status().await, 401, "{rule}");
    }

    process.stop();
}

#[tokio::test]
async fn sighup_logs_a_shared_gate_cookie_and_an_application_that_admits_strangers() {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let mut process = Process::start(&[
        ("POSTERN_CONFIG", &file.path().to_string_lossy()),
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_SIGN_UP", "open"),
    ]);

    let keys = "client_id = 'wiki'\nname = 'Wiki'\npublic = true\nredirect_uris = 'https://wiki.example.org/'";
    std::fs::write(&file, format!("gate.cookie_domains = 'example.org'\n[[apps]]\n{keys}\nwho = 'everyone'"))
        .expect("written");
    send_signal("-HUP", process.pid());

    process.wait_for_line("every host in example.org receives a cookie");
    process.wait_for_line("Anyone can create an account");
    process.stop();
}

#[tokio::test]
async fn sighup_reloads_applications_only_if_valid() {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let write = |client_id: &str| {
        let keys = "name = 'Wiki'\npublic = true\nredirect_uris = 'https://wiki.example.org/'";
        std::fs::write(&file, format!("[[apps]]\nclient_id = '{client_id}'\n{keys}\nwho = 'everyone'"))
            .expect("written");
    };

    write("old");
    let mut process = Process::start(&[("POSTERN_CONFIG", &file.path().to_string_lossy())]);
    let client = Browser::api_client(process.address, &process.origin());
    let revoke_as = async |client_id: &str| {
        let request = client.request(Method::POST, "/oidc/revoke").body(format!("client_id={client_id}&token=x"));
        let request = request.header("content-type", "application/x-www-form-urlencoded");
        request.send().await.expect("a response").status().as_u16()
    };

    assert_eq!((revoke_as("old").await, revoke_as("new").await), (200, 401));
    for (client_id, logged) in [("new", "configuration reloaded"), ("not valid", "nothing has changed")] {
        write(client_id);
        send_signal("-HUP", process.pid());
        process.wait_for_line(logged);
        assert_eq!((revoke_as("old").await, revoke_as("new").await), (401, 200), "{client_id}");
    }
    process.stop();
}

#[test]
fn sigterm_while_waiting_for_redis_exits_cleanly() {
    let settings = [
        ("POSTERN_REDIS_URL", "redis://127.0.0.1:1"),
        ("POSTERN_REDIS_START_WAIT", "600"),
        ("POSTERN_MASTER_KEY", "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVphYmNkZWY="),
    ];
    let mut process = Process::start_until(&settings, "Redis is not available");

    let log = process.stop();

    assert!(log.iter().any(|line| line.contains("stopping during startup")), "{log:?}");
}

#[tokio::test]
async fn draining_server_fails_readyz_but_serves_until_second_signal() {
    let mut process = Process::start(&[("POSTERN_DRAIN", "600")]);
    let mut browser = Browser::new(process.address, &process.origin());

    assert_eq!(browser.get("/readyz").await.expect(200)["draining"], false);

    send_signal("-TERM", process.pid());
    let mut response = browser.get("/readyz").await;
    while response.status == 200 {
        response = browser.get("/readyz").await;
    }
    assert_eq!(response.expect(503)["draining"], true);
    assert_eq!(browser.get("/healthz").await.status, 200);
    browser.with_new_connections().get("/").await.page(200, "Four ways to prove it’s you");
    let log = process.stop();
    assert!(log.iter().any(|line| line.contains("draining")), "{log:#?}");
}

#[test]
fn shutdown_closes_a_connection_that_sends_no_request() {
    let mut process = Process::start(&[("POSTERN_LIMITS_HEADER_TIMEOUT", "1h")]);
    let _silent = std::net::TcpStream::connect(process.address).expect("a connection");
    let log = process.stop();
    assert!(!log.iter().any(|line| line.contains("stopping with requests in flight")), "{log:#?}");
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn startup_disables_core_dumps_and_raises_open_file_limit() {
    let mut process = Process::start(&[]);

    let limits = std::fs::read_to_string(format!("/proc/{}/limits", process.pid())).expect("it runs");
    let limit = |name: &str| -> Vec<String> {
        let line = limits.lines().find_map(|line| line.strip_prefix(name)).expect("a line");
        line.split_whitespace().map(str::to_owned).collect()
    };
    assert_eq!(limit("Max core file size")[..2], ["0", "0"]);

    let descriptors = limit("Max open files");
    let [soft, hard] = [0, 1].map(|n| descriptors[n].parse::<u64>().unwrap_or(u64::MAX).min(1 << 20));
    assert_eq!(soft, hard);
    process.stop();
}

#[tokio::test]
async fn command_is_logged_with_its_os_user() {
    let mut process = Process::start(&[]);
    let invite = ["accounts", "invite", "ada@example.org", "--json"];

    let output = process.command(&invite).stderr(Stdio::null()).output().expect("the binary is built");
    assert!(output.status.success());

    let line = process.wait_for_line("postern::operator");
    let event: serde_json::Value = serde_json::from_str(&line).expect("JSON");
    assert_eq!((&event["command"], &event["result"]), (&"accounts invite".into(), &"done".into()), "{line}");
    assert_eq!(event["user"], current_user_name(), "{line}");
    assert!(!line.contains("ada@"), "{line}");
    process.stop();
}

/// Kills the child process on drop.
struct KillOnDrop(Child);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn blocked_log_output_does_not_block_requests() {
        let process = Process::new(&[]);
        // Stdout and stderr are piped but never read, so writes eventually block.
        let child = process.command(&[]).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut running = KillOnDrop(child.expect("the binary is built"));
        let client = testkit::browser::client();
        let url = format!("http://{}/healthz", process.address);

        while client.get(&url).send().await.is_err() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }

        for n in 0..REQUESTS {
            let response = client.get(&url).send().await.expect("it answers");
            assert_eq!(response.status(), 200, "{n}");
            response.bytes().await.expect("a body");
        }

        // Shutdown does not block on the log either.
        send_signal("-TERM", running.0.id());
        assert!(running.0.wait().expect("the command finishes").success());
    }
}
