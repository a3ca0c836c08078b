//! https without a reverse proxy, as curl sees it.

use std::process::Command;

use testkit::process::{MASTER_KEY, Process};
use testkit::redis::free_port;

/// Returns the exit status of curl, and what it prints.
fn curl(args: &[&str]) -> (i32, String) {
    let output = Command::new("curl").args(["--silent", "--show-error", "--include"]).args(args).output();
    let output = output.expect("curl is installed");
    let said = [output.stdout, output.stderr].concat();
    (output.status.code().expect("it ended"), String::from_utf8_lossy(&said).into_owned())
}

#[tokio::test(flavor = "multi_thread")]
async fn portal_with_a_certificate_speaks_tls_and_redirects_what_does_not() {
    let redirect = format!("127.0.0.1:{}", free_port());
    let mut process = Process::new(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TLS_CERTIFICATE_FILE", "certificate.pem"),
        ("POSTERN_TLS_KEY_FILE", "key.pem"),
        ("POSTERN_TLS_REDIRECT_ADDRESS", &redirect),
        ("POSTERN_CLIENTS_HOSTS", "postern.localhost"),
    ]);
    let [authority, certificate] = ["ca.pem", "certificate.pem"].map(|name| process.folder().join(name));
    let made = process.command(&["dev-cert", "."]).output().expect("it ends");
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    let first = std::fs::read(&certificate).expect("a file");
    assert!(process.command(&["dev-cert", "."]).status().expect("it ends").success());
    assert_eq!(std::fs::read(&certificate).expect("a file"), first, "a valid one is kept");
    std::fs::create_dir(process.folder().join("own")).expect("a folder");
    std::fs::write(process.folder().join("own/key.pem"), "a key").expect("a file");
    assert!(!process.command(&["dev-cert", "own"]).status().expect("it ends").success(), "other keys are kept");
    let port = process.address.port();
    let origin = format!("https://localhost:{port}");
    process.set("POSTERN_PUBLIC_ORIGIN", &origin);
    process.start_again();

    assert!(process.command(&["health"]).status().expect("it ends").success());
    let trust = ["--cacert", authority.to_str().expect("a path")];
    let ask = |args: &[&str]| curl(&[&trust[..], args].concat());
    for (version, answer) in [
        (&["--tlsv1.3", "--http2"][..], "HTTP/2 200"),
        (&["--tlsv1.3", "--http1.1"], "HTTP/1.1 200"),
        (&["--tls-max", "1.2"], "HTTP/2 200"),
    ] {
        let (status, said) = ask(&[version, &[&format!("{origin}/sign-in")]].concat());
        assert!(status == 0 && said.contains(answer) && said.contains("strict-transport-security"), "{said}");
        assert!(said.contains("set-cookie: __Host-postern="), "{said}");
    }
    let internal = format!("postern.localhost:{port}:127.0.0.1");
    let (_, said) = ask(&["--resolve", &internal, &format!("https://postern.localhost:{port}/api/v1/mfa/status")]);
    assert!(said.contains(" 204"), "{said}");
    let other = format!("other.example:{port}:127.0.0.1");
    let (status, said) = ask(&["--resolve", &other, &format!("https://other.example:{port}/")]);
    assert_eq!(status, 35, "no handshake for another host: {said}");
    let (status, said) = ask(&[&format!("http://localhost:{port}/")]);
    assert_ne!(status, 0, "nothing is answered in clear: {said}");

    let (_, said) = curl(&[&format!("http://{redirect}/totp?a=b")]);
    assert!(said.contains(" 308 ") && said.contains(&format!("location: {origin}/totp?a=b")), "{said}");
    let (_, said) = curl(&["--data", "code=123456", &format!("http://{redirect}/")]);
    assert!(said.contains(" 400 ") && said.contains(&origin), "{said}");

    process.stop();
    let health = process.command(&["health"]).output().expect("it ends");
    assert!(!health.status.success() && String::from_utf8_lossy(&health.stderr).contains("does not respond"));
    std::fs::remove_file(certificate).expect("a file");
    let refused = process.command(&["serve"]).output().expect("it ends");
    let said = String::from_utf8_lossy(&refused.stderr);
    assert!(!refused.status.success() && said.contains("tls.certificate_file"), "{said}");
}

#[test]
fn portal_that_waits_for_its_certificate_is_alive() {
    let process = Process::start(&[
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_TLS_ACME_CONTACT", "ops@example.org"),
        ("POSTERN_TLS_ACME_DIRECTORY", "https://localhost:1/dir"),
    ]);
    let health = process.command(&["health"]).output().expect("it ends");
    assert!(health.status.success(), "{}", String::from_utf8_lossy(&health.stderr));
    let doctor = process.command(&["doctor"]).output().expect("it ends");
    let said = String::from_utf8_lossy(&doctor.stdout);
    assert!(said.contains("PROBLEM  certificate: not issued yet"), "{said}");
}
