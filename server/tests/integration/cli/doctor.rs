//! `postern doctor`: findings and exit codes.

use std::net::UdpSocket;

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use testkit::commands::Postern;

fn findings(postern: &Postern, variables: &[(&str, &str)]) -> (i32, serde_json::Value) {
    findings_with(postern, &[], variables)
}

fn findings_with(postern: &Postern, args: &[&str], variables: &[(&str, &str)]) -> (i32, serde_json::Value) {
    let (status, output) = postern.run(&[&["doctor", "--json"], args].concat(), variables, &[]);
    (status, serde_json::from_str(output.lines().next().expect("a line")).expect("JSON"))
}

fn severity(findings: &serde_json::Value, subject: &str) -> String {
    let entries = findings.as_array().expect("a list");
    let finding = entries.iter().find(|finding| finding["subject"] == subject).expect("a finding");
    finding["severity"].as_str().expect("a text").to_owned()
}

#[tokio::test]
async fn doctor_passes_on_healthy_installation_and_fails_on_wrong_master_key() {
    let postern = Postern::redis().with_account().await;
    let (status, report) = findings(&postern, &[]);

    assert_eq!((status, severity(&report, "store").as_str(), severity(&report, "redis").as_str()), (0, "ok", "advice"));

    let (status, report) =
        findings(&postern, &[("POSTERN_MASTER_KEY", "CAgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAg=")]);
    assert_eq!((status, severity(&report, "store").as_str()), (1, "problem"));
    let (status, output) = postern.run(&["doctor"], &[], &[]);
    assert!(status == 0 && output.contains("ADVICE   redis: "), "{output}");
}

#[tokio::test]
async fn doctor_lists_what_strangers_can_do() {
    let postern = Postern::embedded().await;
    let output = |settings: &[(&str, &str)]| postern.run(&["doctor"], settings, &[]).1;
    assert!(output(&[]).contains("ADVICE   strangers: can create an account (sign_up), use the walkthrough"));
    let closed = output(&[("POSTERN_SIGN_UP", "closed"), ("POSTERN_FEATURES_VAULT", "everyone")]);
    assert!(closed.contains("ADVICE   strangers: can create a vault (features.vault), read the demo"), "{closed}");
}

#[tokio::test]
async fn doctor_names_level_3_without_groups_where_sign_up_is_self_service() {
    let postern = Postern::embedded().await.with_account().await;

    assert_eq!(postern.run(&["groups", "create", "finance"], &[], &[]).0, 0);
    for (name, who) in [("Payroll", &["--who", "everyone"][..]), ("Treasury", &["--group", "finance"])] {
        let add = ["apps", "add", name, "--redirect-uri", "https://app.example.org/callback", "--level", "3"];
        assert_eq!(postern.run(&[&add, who].concat(), &[], &[]).0, 0);
    }

    let folder = tempfile::tempdir().expect("a directory");
    let rules = folder.path().join("rules.toml");
    let text = r#"
        [[rule]]
        hosts = ["vpn.example.org"]
        level = 3
        who = ["@example.org", "group:contractors"]

        [[rule]]
        hosts = ["wiki.example.org"]
        level = 2
        who = ["everyone"]
    "#;
    std::fs::write(&rules, text).expect("a rules file");
    let output = |sign_up| {
        let settings = [
            ("POSTERN_SIGN_UP", sign_up),
            ("POSTERN_PUBLIC_ORIGIN", "https://door.example.org"),
            ("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"),
            ("POSTERN_MAIL_FROM", "mfa@example.org"),
            ("POSTERN_GATE_RULES_FILE", rules.to_str().expect("a path")),
        ];
        postern.run(&["doctor"], &settings, &[]).1
    };

    let self_service = output("example.org");
    assert!(self_service.contains("level 3: Payroll, vpn.example.org: "), "{self_service}");

    let closed = output("closed");
    assert!(closed.contains("strangers: ") && !closed.contains("level 3"), "{closed}");
}

#[tokio::test]
async fn doctor_detects_proxy_misconfiguration() {
    let mut postern = Postern::embedded().await;
    let origin = postern.process.origin();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", &origin);

    let mut postern = postern.running();
    let proxy = |postern: &Postern, variables: &[(&str, &str)]| {
        let (_, report) = findings_with(postern, &["--from-proxy"], variables);
        let finding =
            report.as_array().expect("a list").iter().find(|entry| entry["subject"] == "proxy").expect("a finding");
        (severity(&report, "proxy"), finding["text"].as_str().expect("a text").to_owned())
    };

    let (severity, text) = proxy(&postern, &[]);
    assert!(severity == "ok" && text.contains("requests come from 127.0.0.1"), "{text}");

    let (severity, text) = proxy(&postern, &[("POSTERN_MASTER_KEY", "CAgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAg=")]);
    assert!(severity == "problem" && text.contains("another version or master key"), "{text}");

    postern.process.stop();
    let (severity, text) = proxy(&postern, &[]);
    assert!(severity == "problem" && text.contains("refused"), "{text}");

    postern.process.trust_test_as_proxy();
    let mut postern = postern.running();
    let (severity, text) = proxy(&postern, &[]);
    assert!(severity == "problem" && text.contains("sends no X-Forwarded-For"), "{text}");

    postern.process.stop();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", "https://localhost:1");
    let (severity, text) = proxy(&postern.running(), &[("POSTERN_PUBLIC_ORIGIN", &origin)]);
    assert!(severity == "problem" && text.contains("preserve Host"), "{text}");
}

/// Serves one NTP request (RFC 5905 §7.3) with a clock that is ahead. Returns the server's address.
fn ntp_server(offset_secs: u64) -> String {
    /// Seconds from the NTP epoch (1900) to the Unix epoch.
    const EPOCH: u64 = 2_208_988_800;
    let socket = UdpSocket::bind("127.0.0.1:0").expect("a free port");
    let address = socket.local_addr().expect("an address").to_string();
    std::thread::spawn(move || {
        let mut request = [0; 48];
        let (_, client) = socket.recv_from(&mut request).expect("a request");
        let now = u32::try_from((SystemClock.now().unix_secs() + EPOCH + offset_secs) & 0xffff_ffff).expect("32 bits");
        let time = [now.to_be_bytes(), [0; 4]].concat();
        // NTP version 4, server mode, stratum 1.
        let mut response = vec![0x24, 1, 0, 0];
        response.extend([0; 20]);
        response.extend([&request[40..], &time, &time].concat());
        socket.send_to(&response, client).expect("it is sent");
    });
    address
}

#[tokio::test]
async fn clock_skew_is_reported() {
    let postern = Postern::embedded().await;
    for (offset_secs, expected) in [(0, (0, "ok")), (3_600, (1, "problem"))] {
        let (status, report) = findings_with(&postern, &["--ntp", &ntp_server(offset_secs)], &[]);
        assert_eq!((status, severity(&report, "clock").as_str()), expected, "{report}");
    }
}
