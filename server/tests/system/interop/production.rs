//! Runs the example in `docs/production.md` with the real binary, nginx with TLS, and SMTP with STARTTLS and
//! authentication. Only addresses, paths and the placeholders for secrets are substituted.

use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use reqwest::Method;
use serde_json::json;
use tempfile::TempDir;
use testkit::browser::{Browser, TestResponse, raw};
use testkit::phone::Phone;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::free_port;
use testkit::smtp::{SmtpEncryption, SmtpServer};

use crate::interop::gate::{ADA, DEBIAN_NGINX, GATE_COOKIE, Proxy, application, nginx_command, nginx_config};

const GUIDE: &str = include_str!("../../../../docs/production.md");
const PORTAL: &str = "mfa.example.org";
const WIKI: &str = "wiki.example.org";
const NOW: u64 = 1_800_000_000;

/// A temporary directory that stands in for the machine's root directory.
struct Machine {
    root: TempDir,
    substitutions: Vec<(&'static str, String)>,
}

impl Machine {
    fn path(&self, absolute: &str) -> PathBuf {
        self.root.path().join(absolute.trim_start_matches('/'))
    }

    fn write(&self, absolute: &str, text: &str) -> PathBuf {
        let text = text.replace("/etc/", &self.path("/etc/").to_string_lossy());
        let text = self.substitutions.iter().fold(text, |text, (from, to)| text.replace(from, to));
        let path = self.path(absolute);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a directory");
        fs::write(&path, text).expect("a file");
        path
    }

    /// Writes each code block that starts with its path in a comment, and each file that the guide installs for nginx.
    fn install_files(&self) {
        for block in GUIDE.split("```").skip(1).step_by(2) {
            let (_language, text) = block.split_once('\n').expect("a code block");
            if let Some(path) = text.lines().next().and_then(|line| line.strip_prefix("# /")) {
                self.write(path, text);
            }
        }
        let repository = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let copies = GUIDE.lines().filter_map(|line| line.strip_prefix("sudo install -m 644 ")?.split_once(' '));
        for (source, target) in copies.filter(|(_, target)| target.starts_with("/etc/nginx/")) {
            self.write(target, &fs::read_to_string(repository.join(source)).expect("a file"));
        }
    }

    /// Checks the configuration and starts Postern with the environment that the systemd unit gives it.
    fn start_postern(&self, postern: &mut Process, mail: &SmtpServer) {
        postern.set("POSTERN_CONFIG", &self.path("/etc/postern/postern.toml").to_string_lossy());
        postern.set("POSTERN_SMTP_CA_FILE", &self.write("/smtp-ca.pem", mail.ca_pem()).to_string_lossy());
        let secrets = fs::read_to_string(self.path("/etc/postern/secrets")).expect("a file");
        for (name, value) in secrets.lines().filter(|line| !line.starts_with('#')).filter_map(|it| it.split_once('=')) {
            postern.set(name, value.trim_matches('\''));
        }
        postern.set_clock(NOW);
        let check = postern.command(&["check-config", "--connect"]).output().expect("the command finishes");
        assert!(check.status.success(), "{check:?}");
        postern.start_again();
    }

    /// Starts nginx with a new certificate for both hosts, which is returned as PEM.
    async fn start_nginx(&self, address: SocketAddr) -> (Proxy, String) {
        let issued = rcgen::generate_simple_self_signed([PORTAL, WIKI].map(String::from)).expect("a certificate");
        self.write("/etc/letsencrypt/live/mfa.example.org/fullchain.pem", &issued.cert.pem());
        self.write("/etc/letsencrypt/live/mfa.example.org/privkey.pem", &issued.signing_key.serialize_pem());
        self.write("/etc/nginx/nginx.conf", &nginx_config("include /etc/nginx/conf.d/*.conf;"));
        let nginx = Proxy::start(&[], address, |_| nginx_command(DEBIAN_NGINX.as_ref(), &self.path("/etc/nginx")));
        (nginx.await, issued.cert.pem())
    }
}

/// Passes the email step of a sign-in and returns the page that follows.
async fn verify_email(portal: &mut Browser, start: &str, address: &str, mail: &SmtpServer) -> TestResponse {
    let page = portal.open(start).await;
    let mut inbox = mail.inbox(address);
    let page = portal.submit(&page, "/forms/sign-in/send", &[("address", address)]).await;
    let code = inbox.next_code().await;
    assert!(mail.received().iter().all(|email| email.from == "mfa@example.org"));
    portal.submit(&page, "/forms/sign-in/check", &[("code", &code)]).await
}

/// Navigates to a page of the wiki with the gate cookie that the portal has set for the domain, if any.
async fn navigate(wiki: &mut Browser, portal: &Browser, path: &str) -> TestResponse {
    wiki.cookies.extend(portal.cookies.get(GATE_COOKIE).map(|value| (GATE_COOKIE.to_owned(), value.clone())));
    wiki.send(wiki.request(Method::GET, path).header("accept", "text/html")).await
}

#[tokio::test(flavor = "multi_thread")]
async fn production_example_admits_only_own_domain_with_second_factor() {
    let mail = SmtpServer::start_with(SmtpEncryption::StartTls, true).await;
    let mut postern = Process::new(&[]);
    let [https, http] = [free_port(), free_port()].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
    let substitutions = vec![
        ("/var/lib/postern", postern.data_dir().display().to_string()),
        ("127.0.0.1:3000", postern.address.to_string()),
        ("127.0.0.1:8080", application().await.to_string()),
        ("listen 443", format!("listen {https}")),
        ("listen 80", format!("listen {http}")),
        // The machine may not have IPv6.
        ("listen [::]:443", format!("listen 127.0.0.2:{}", https.port())),
        ("listen [::]:80", format!("listen 127.0.0.2:{}", http.port())),
        ("smtp://user:password@mail.example.org:587", mail.url().replace("?tls=required", "")),
        ("…", MASTER_KEY.to_owned()),
    ];
    let machine = Machine { root: tempfile::tempdir().expect("a directory"), substitutions };
    machine.install_files();
    machine.start_postern(&mut postern, &mail);
    let (_nginx, certificate) = machine.start_nginx(https).await;
    let browser = |host: &str| Browser::with_tls(https, host, &certificate);
    let mut portal = browser(PORTAL);
    let mut wiki = browser(WIKI);

    let plain = raw(http, b"GET /page HTTP/1.1\r\nHost: wiki.example.org\r\nConnection: close\r\n\r\n").await;
    assert!(plain.contains("Location: https://wiki.example.org/page\r\n"), "{plain}");
    assert_eq!(portal.get("/api/v1/auth-request").await.status, 403);
    let mut other_host = wiki.request(Method::GET, "/").build().expect("a request");
    other_host.headers_mut().insert("host", "other.example.org".parse().expect("a header value"));
    assert_eq!(wiki.execute(other_host).await.status, 421);

    let location = navigate(&mut wiki, &portal, "/page?a=b").await.location().expect("a redirect");
    let gate = location.strip_prefix("https://mfa.example.org").expect("the portal");
    let page = verify_email(&mut browser(PORTAL), gate, "eve@example.net", &mail).await;
    page.page(200, "There is no account for this email address");

    verify_email(&mut portal, gate, ADA, &mail).await;
    portal.open(gate).await;
    assert_eq!(navigate(&mut wiki, &portal, "/page").await.status, 302, "an email code is not enough");

    let enrolment = portal.api_post("/totp", json!({})).await.expect(201);
    let code = Phone::scan(enrolment["uri"].as_str().expect("a URI")).code_at(NOW);
    assert_eq!(portal.api_post("/totp/verify", json!({ "otp": code })).await.expect(200)["status"], true);
    let page = portal.open(gate).await;
    assert_eq!(page.attribute("main a", "href").as_deref(), Some("https://wiki.example.org/page?a=b"));
    let echoed = navigate(&mut wiki, &portal, "/page?a=b").await.expect(200);
    let headers = echoed["headers"].as_array().expect("headers");
    for header in [["remote-email", ADA], ["remote-level", "2"], ["x-forwarded-proto", "https"]] {
        assert!(headers.contains(&json!(header)), "{header:?}: {echoed}");
    }
    let admin = navigate(&mut wiki, &portal, "/admin").await;
    assert!(matches!(admin.status, 302 | 403), "/admin needs a security key and a group: {admin:?}");

    let backups = postern.data_dir().join("backups");
    let is_backup = |entry: fs::DirEntry| entry.path().extension().is_some_and(|extension| extension == "backup");
    let has_backup = async || fs::read_dir(&backups).is_ok_and(|entries| entries.flatten().any(is_backup));
    testkit::wait::until("the first scheduled backup", has_backup).await;
}
