//! ACME certificate issuance against Pebble, the test CA of Let's Encrypt.

use std::process::Command;

use rcgen::{CertifiedKey, generate_simple_self_signed};
use serde_json::json;
use tempfile::TempDir;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::{RedisServer, free_port};
use testkit::smtp::SmtpServer;

use crate::interop::{ChildGuard, curl};

/// Pebble and its DNS server.
struct CertificateAuthority {
    dir: TempDir,
    directory: u16,
    _running: [ChildGuard; 2],
}

impl CertificateAuthority {
    /// Starts a CA that validates HTTP-01 and TLS-ALPN-01 challenges at these ports.
    fn start([http, tls]: [u16; 2], validity_secs: u64) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let path = |name: &str| dir.path().join(name).to_str().expect("a path").to_owned();
        let CertifiedKey { cert, signing_key } =
            generate_simple_self_signed(["localhost".to_owned()]).expect("a certificate");
        std::fs::write(path("authority.pem"), cert.pem()).expect("a file");
        std::fs::write(path("authority-key.pem"), signing_key.serialize_pem()).expect("a file");
        let [directory, management, dns, control] = [(); 4].map(|()| free_port());
        let config = json!({ "pebble": {
            "listenAddress": format!("127.0.0.1:{directory}"), "managementListenAddress": format!("127.0.0.1:{management}"),
            "certificate": path("authority.pem"), "privateKey": path("authority-key.pem"),
            "httpPort": http, "tlsPort": tls, "ocspResponderURL": "", "externalAccountBindingRequired": false,
            "certificateValidityPeriod": validity_secs,
        } });
        std::fs::write(path("pebble.json"), config.to_string()).expect("a file");
        // Every name resolves to localhost.
        let dns = format!("127.0.0.1:{dns}");
        let disable_flags = ["-http01", "", "-https01", "", "-tlsalpn01", "", "-defaultIPv6", ""];
        let control = format!("127.0.0.1:{control}");
        let dns_server = ChildGuard::start(
            Command::new("pebble-challtestsrv").args(["-dns01", &dns, "-management", &control]).args(disable_flags),
        );
        let mut pebble = Command::new("pebble");
        pebble.args(["-config", &path("pebble.json"), "-dnsserver", &dns]).env("PEBBLE_VA_NOSLEEP", "1");
        // Clients must retry after a `badNonce` error (RFC 8555 §6.5).
        let pebble = ChildGuard::start(pebble.env("PEBBLE_WFE_NONCEREJECT", "5"));
        let root = curl(&["--cacert", &path("authority.pem"), &format!("https://localhost:{management}/roots/0")]);
        std::fs::write(path("root.pem"), root).expect("a file");
        Self { dir, directory, _running: [dns_server, pebble] }
    }

    fn path(&self, name: &str) -> String {
        self.dir.path().join(name).to_str().expect("a path").to_owned()
    }

    /// Starts a portal that orders its certificate from this CA.
    fn start_portal(&self, port: Option<u16>, settings: &[(&str, &str)]) -> Process {
        let mut process = Process::new(&[
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_MAIL_FROM", "mfa@example.org"),
            ("POSTERN_TLS_ACME_CONTACT", "ops@example.org"),
            ("POSTERN_TLS_ACME_DIRECTORY", &format!("https://localhost:{}/dir", self.directory)),
            ("POSTERN_TLS_ACME_CA_FILE", &self.path("authority.pem")),
        ]);
        if let Some(port) = port {
            process.address.set_port(port);
            process.set("POSTERN_ADDRESS", &process.address.to_string());
        }
        for (name, value) in settings {
            process.set(name, value);
        }
        process.set("POSTERN_PUBLIC_ORIGIN", &format!("https://mfa.example.org:{}", process.address.port()));
        process.start_again();
        process
    }

    /// Asserts that the portal serves a certificate issued by this CA.
    fn assert_issued(&self, portal: &Process) {
        let port = portal.address.port();
        let resolve = format!("mfa.example.org:{port}:127.0.0.1");
        let health = format!("https://mfa.example.org:{port}/healthz");
        assert_eq!(curl(&["--cacert", &self.path("root.pem"), "--resolve", &resolve, &health]), r#"{"status":"up"}"#);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn acme_certificate_is_shared_between_instances() {
    let http = free_port();
    let mail = SmtpServer::start().await;
    let redis = RedisServer::start_durable();
    let authority = CertificateAuthority::start([http, 1], 90 * 86_400);

    // The CA can reach only the first instance, regardless of which instance places the order.
    let instances = [http, free_port()].map(|port| {
        let redirect = format!("127.0.0.1:{port}");
        authority.start_portal(
            None,
            &[
                ("POSTERN_REDIS_URL", &redis.url()),
                ("POSTERN_SMTP_URL", &mail.url()),
                ("POSTERN_TLS_REDIRECT_ADDRESS", &redirect),
            ],
        )
    });

    for mut instance in instances {
        instance.wait_for_line("new certificate");
        authority.assert_issued(&instance);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_is_issued_with_tls_alpn_and_renewed_before_expiry() {
    let https = free_port();
    let mail = SmtpServer::start().await;
    let authority = CertificateAuthority::start([1, https], 12);
    let mut portal = authority.start_portal(Some(https), &[("POSTERN_SMTP_URL", &mail.url())]);
    let [first, second] = [(); 2].map(|()| portal.wait_for_line("new certificate"));
    assert_ne!(first, second);
    authority.assert_issued(&portal);
}
