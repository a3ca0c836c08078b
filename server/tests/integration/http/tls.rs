//! Built-in TLS termination, tested with curl.

use std::process::Command;

use testkit::process::{MASTER_KEY, Process};
use testkit::redis::free_port;

/// Returns the exit status of curl, and what it prints.
fn curl(args: &[&str]) -> (i32, String) {
    let output = Command::new("curl").args(["--silent", "--show-error", "--include"]).args(args).output();
    let output = output.expect("curl is installed");
    let printed = [output.stdout, output.stderr].concat();
    (output.status.code().expect("it ended"), String::from_utf8_lossy(&printed).into_owned())
}

#[tokio::test(flavor = "multi_thread")]
async fn portal_with_certificate_serves_tls_and_redirects_http() {
    let redirect = format!("127.0.0.1:{}", free_port());
    let mut process = Process::new(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TLS_CERTIFICATE_FILE", "certificate.pem"),
        ("POSTERN_TLS_KEY_FILE", "key.pem"),
        ("POSTERN_TLS_REDIRECT_ADDRESS", &redirect),
        ("POSTERN_CLIENTS_HOSTS", "postern.localhost"),
    ]);
    let [authority, certificate] = ["ca.pem", "certificate.pem"].map(|name| process.folder().join(name));
    let dev_cert = process.command(&["dev-cert", "."]).output().expect("the command finishes");
    assert!(dev_cert.status.success(), "{}", String::from_utf8_lossy(&dev_cert.stderr));
    let first = std::fs::read(&certificate).expect("a file");
    assert!(process.command(&["dev-cert", "."]).status().expect("the command finishes").success());
    assert_eq!(std::fs::read(&certificate).expect("a file"), first, "a valid one is kept");
    std::fs::create_dir(process.folder().join("own")).expect("a folder");
    std::fs::write(process.folder().join("own/key.pem"), "a key").expect("a file");
    assert!(
        !process.command(&["dev-cert", "own"]).status().expect("the command finishes").success(),
        "other keys are kept"
    );
    let port = process.address.port();
    let origin = format!("https://localhost:{port}");
    process.set("POSTERN_PUBLIC_ORIGIN", &origin);
    process.start_again();

    assert!(process.command(&["health"]).status().expect("the command finishes").success());
    let trust = ["--cacert", authority.to_str().expect("a path")];
    let curl_with_ca = |args: &[&str]| curl(&[&trust[..], args].concat());
    for (version, response) in [
        (&["--tlsv1.3", "--http2"][..], "HTTP/2 200"),
        (&["--tlsv1.3", "--http1.1"], "HTTP/1.1 200"),
        (&["--tls-max", "1.2"], "HTTP/2 200"),
    ] {
        let (status, printed) = curl_with_ca(&[version, &[&format!("{origin}/sign-in")]].concat());
        assert!(
            status == 0 && printed.contains(response) && printed.contains("strict-transport-security"),
            "{printed}"
        );
        assert!(printed.contains("set-cookie: __Host-postern="), "{printed}");
    }
    let internal = format!("postern.localhost:{port}:127.0.0.1");
    let (_, printed) =
        curl_with_ca(&["--resolve", &internal, &format!("https://postern.localhost:{port}/api/v1/mfa/status")]);
    assert!(printed.contains(" 204"), "{printed}");
    let other = format!("other.example:{port}:127.0.0.1");
    let (status, printed) = curl_with_ca(&["--resolve", &other, &format!("https://other.example:{port}/")]);
    assert_eq!(status, 35, "no handshake for another host: {printed}");
    let (status, printed) = curl_with_ca(&[&format!("http://localhost:{port}/")]);
    assert_ne!(status, 0, "nothing is answered in clear: {printed}");

    let (_, printed) = curl(&[&format!("http://{redirect}/totp?a=b")]);
    assert!(printed.contains(" 308 ") && printed.contains(&format!("location: {origin}/totp?a=b")), "{printed}");
    let (_, printed) = curl(&["--data", "code=123456", &format!("http://{redirect}/")]);
    assert!(printed.contains(" 400 ") && printed.contains(&origin), "{printed}");
    let (_, printed) = curl(&[&format!("http://{redirect}/.well-known/acme-challenge/unknown")]);
    assert!(printed.contains(" 404 "), "challenges are not redirected: {printed}");

    process.stop();
    let health = process.command(&["health"]).output().expect("the command finishes");
    assert!(!health.status.success() && String::from_utf8_lossy(&health.stderr).contains("does not respond"));
    std::fs::remove_file(certificate).expect("a file");
    let refused = process.command(&["serve"]).output().expect("the command finishes");
    let printed = String::from_utf8_lossy(&refused.stderr);
    assert!(!refused.status.success() && printed.contains("tls.certificate_file"), "{printed}");
}

#[test]
fn health_check_passes_while_certificate_is_pending() {
    let process = Process::start(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_TLS_ACME_CONTACT", "ops@example.org"),
        ("POSTERN_TLS_ACME_DIRECTORY", "https://localhost:1/dir"),
    ]);
    let health = process.command(&["health"]).output().expect("the command finishes");
    assert!(health.status.success(), "{}", String::from_utf8_lossy(&health.stderr));
    let doctor = process.command(&["doctor"]).output().expect("the command finishes");
    let printed = String::from_utf8_lossy(&doctor.stdout);
    assert!(printed.contains("PROBLEM  certificate: not issued yet"), "{printed}");
}
