//! `postern doctor` says in words and by its exit status what is wrong.

use std::net::UdpSocket;
use std::time::{Duration, SystemTime};

use postern::platform::SystemClock;
use postern_core::port::Clock as _;
use testkit::operator::Postern;

fn findings(postern: &Postern, set: &[(&str, &str)]) -> (i32, serde_json::Value) {
    findings_with(postern, &[], set)
}

fn findings_with(postern: &Postern, args: &[&str], set: &[(&str, &str)]) -> (i32, serde_json::Value) {
    let (status, said) = postern.run(&[&["doctor", "--json"], args].concat(), set, &[]);
    (status, serde_json::from_str(said.lines().next().expect("a line")).expect("JSON"))
}

fn severity(findings: &serde_json::Value, subject: &str) -> String {
    let all = findings.as_array().expect("a list");
    let found = all.iter().find(|finding| finding["subject"] == subject).expect("a finding");
    found["severity"].as_str().expect("a text").to_owned()
}

#[tokio::test]
async fn installation_that_works_gets_advice_and_a_broken_one_fails() {
    let postern = Postern::redis().with_ada().await;
    let (status, found) = findings(&postern, &[]);
    assert_eq!((status, severity(&found, "store").as_str(), severity(&found, "redis").as_str()), (0, "ok", "advice"));
    let (status, found) = findings(&postern, &[("POSTERN_MASTER_KEY", "CAgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAg=")]);
    assert_eq!((status, severity(&found, "store").as_str()), (1, "problem"));
    let (status, said) = postern.run(&["doctor"], &[], &[]);
    assert!(status == 0 && said.contains("ADVICE   redis: "), "{said}");
}

#[tokio::test]
async fn running_portal_makes_backups_and_a_late_one_is_a_problem() {
    let mut postern = Postern::embedded().await;
    postern.process.set("POSTERN_BACKUP_DIR", "regular");
    let mut postern = postern.running();
    postern.process.line_with("backup made");
    let (status, found) = findings(&postern, &[]);
    assert_eq!((status, severity(&found, "backup").as_str()), (0, "ok"));
    let folder = postern.process.folder().join("regular");
    let mut files = std::fs::read_dir(folder).expect("a folder").map(|file| file.expect("a file"));
    let file = files.find(|file| file.path().extension().is_some_and(|it| it == "backup")).expect("a backup");
    let old = SystemTime::UNIX_EPOCH + Duration::from_secs(SystemClock.now().unix_secs() - 49 * 3_600);
    std::fs::File::open(file.path()).expect("a file").set_modified(old).expect("a time");
    let (status, found) = findings(&postern, &[]);
    assert_eq!((status, severity(&found, "backup").as_str()), (1, "problem"));
}

#[tokio::test]
async fn request_to_the_public_origin_shows_how_it_arrives() {
    let mut postern = Postern::embedded().await;
    let origin = postern.process.origin();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", &origin);
    let mut postern = postern.running();
    let proxy = |postern: &Postern, set: &[(&str, &str)]| {
        let (_, found) = findings_with(postern, &["--from-proxy"], set);
        let finding = found.as_array().expect("a list").iter().find(|it| it["subject"] == "proxy").expect("a finding");
        (severity(&found, "proxy"), finding["text"].as_str().expect("a text").to_owned())
    };
    let (severity, text) = proxy(&postern, &[]);
    assert!(severity == "ok" && text.contains("requests come from 127.0.0.1"), "{text}");
    let (severity, text) = proxy(&postern, &[("POSTERN_MASTER_KEY", "CAgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAg=")]);
    assert!(severity == "problem" && text.contains("another version or master key"), "{text}");
    postern.process.stop();
    let (severity, text) = proxy(&postern, &[]);
    assert!(severity == "problem" && text.contains("refused"), "{text}");
    postern.process.set("POSTERN_TRUSTED_PROXIES", "127.0.0.1");
    let mut postern = postern.running();
    let (severity, text) = proxy(&postern, &[]);
    assert!(severity == "problem" && text.contains("sends no X-Forwarded-For"), "{text}");
    postern.process.stop();
    postern.process.set("POSTERN_PUBLIC_ORIGIN", "http://localhost:1");
    let (severity, text) = proxy(&postern.running(), &[("POSTERN_PUBLIC_ORIGIN", &origin)]);
    assert!(severity == "problem" && text.contains("preserve Host"), "{text}");
}

/// Answers one question for the time (RFC 5905 7.3), as a server whose clock is some seconds ahead.
fn ntp_server(ahead: u64) -> String {
    /// From 1900, where NTP begins, to 1970.
    const EPOCH: u64 = 2_208_988_800;
    let socket = UdpSocket::bind("127.0.0.1:0").expect("a free port");
    let address = socket.local_addr().expect("an address").to_string();
    std::thread::spawn(move || {
        let mut question = [0; 48];
        let (_, client) = socket.recv_from(&mut question).expect("a question");
        let now = u32::try_from((SystemClock.now().unix_secs() + EPOCH + ahead) & 0xffff_ffff).expect("32 bits");
        let time = [now.to_be_bytes(), [0; 4]].concat();
        // Version 4, a server, of stratum 1.
        let mut answer = vec![0x24, 1, 0, 0];
        answer.extend([0; 20]);
        answer.extend([&question[40..], &time, &time].concat());
        socket.send_to(&answer, client).expect("it is sent");
    });
    address
}

#[tokio::test]
async fn wrong_clock_is_a_problem() {
    let postern = Postern::embedded().await;
    for (ahead, expected) in [(0, (0, "ok")), (3_600, (1, "problem"))] {
        let (status, found) = findings_with(&postern, &["--ntp", &ntp_server(ahead)], &[]);
        assert_eq!((status, severity(&found, "clock").as_str()), expected, "{found}");
    }
}
