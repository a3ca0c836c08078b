//! The gate behind real reverse proxies, with the files of `deploy/gate` as they are, in front of an application that
//! repeats what it gets.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use tempfile::{NamedTempFile, TempDir};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, raw};
use testkit::process::MASTER_KEY;
use testkit::redis::free_port;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};

use crate::interop::{Running, tool};

pub const ADA: &str = "ada@example.org";
pub const DEBIAN_NGINX: &str = "/usr/sbin/nginx";
const PASS: &str = "__Secure-postern-gate";
const HOSTS: [&str; 3] = ["wiki.example.org", "public.example.org", "shop.example.net"];

const RULES: &str = r#"
[[rule]]
hosts = "wiki.example.org"
paths = "/public"
allow = "public"

[[rule]]
hosts = ["wiki.example.org", "public.example.org"]
paths = "/admin"
level = 3

[[rule]]
hosts = "wiki.example.org"
level = 1

[[rule]]
hosts = "public.example.org"
allow = "public"

[[rule]]
hosts = "shop.example.net"
level = 1
"#;

/// Starts an application that answers with what it got, and accepts every WebSocket.
async fn application() -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("bound");
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(repeat(stream));
        }
    });
    address
}

async fn repeat(stream: TcpStream) -> Option<()> {
    let mut stream = BufReader::new(stream);
    let (mut line, mut headers) = (String::new(), Vec::new());
    stream.read_line(&mut line).await.ok()?;
    loop {
        let mut header = String::new();
        stream.read_line(&mut header).await.ok()?;
        let Some((name, value)) = header.split_once(':') else { break };
        headers.push((name.to_ascii_lowercase(), value.trim().to_owned()));
    }
    let one = |name: &str| headers.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str());
    let mut body = vec![0; one("content-length").and_then(|length| length.parse().ok()).unwrap_or(0)];
    stream.read_exact(&mut body).await.ok()?;
    let answer = if one("upgrade").is_some() && one("sec-websocket-key").is_some() {
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
         Sec-WebSocket-Accept: s3pPLBMiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n"
            .to_owned()
    } else {
        let got =
            json!({ "line": line.trim(), "headers": headers, "body": String::from_utf8_lossy(&body) }).to_string();
        format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{got}", got.len())
    };
    stream.write_all(answer.as_bytes()).await.ok()
}

/// A reverse proxy in front of the application.
pub struct Proxy {
    pub address: SocketAddr,
    _running: Running,
    _folder: TempDir,
}

/// Returns a file of `deploy/gate` with the portal's address for the usual one.
fn deployed(name: &str, portal: SocketAddr) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy/gate").join(name);
    let text = std::fs::read_to_string(path).expect("a file");
    text.replace("127.0.0.1:3000", &portal.to_string())
}

/// Returns a complete `nginx.conf` with these directives in its `http` block.
/// It names a user because the default group of some builds, `nobody`, does not exist on Debian.
pub fn nginx_config(http: &str) -> String {
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let temporary = temporary.map(|kind| format!("{kind}_temp_path {kind};\n")).concat();
    format!(
        "daemon off; master_process off; user daemon; pid nginx.pid; error_log stderr crit;\nevents {{}}\n\
         http {{ access_log off; {temporary} {http} }}\n"
    )
}

pub fn nginx_command(program: &Path, folder: &Path) -> Command {
    let mut command = Command::new(program);
    command.arg("-p").arg(folder).args(["-e", "stderr", "-c", "nginx.conf"]);
    command
}

impl Proxy {
    /// Writes files into a new folder, starts the command that `with` returns for it, and waits until it listens.
    pub async fn start(files: &[(&str, String)], address: SocketAddr, with: impl FnOnce(&Path) -> Command) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        for (name, text) in files {
            std::fs::write(folder.path().join(name), text).expect("written");
        }
        let mut command = with(folder.path());
        command.env("HOME", folder.path()).env("XDG_CONFIG_HOME", folder.path()).env("XDG_DATA_HOME", folder.path());
        let running = Running::start(&mut command);
        testkit::wait::until("the program listens", async || TcpStream::connect(address).await.is_ok()).await;
        Self { address, _running: running, _folder: folder }
    }

    pub async fn nginx(program: &Path, portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let server = |host: &str| {
            format!(
                "server {{ listen {address}; server_name {host}; include server.conf; location / {{ include location.conf;\n\
                 proxy_set_header X-Remote-User $postern_user; proxy_pass http://{application}; }} }}\n"
            )
        };
        let main = nginx_config(&format!("include http.conf;\n{}", HOSTS.map(server).concat()));
        let files = [
            ("nginx.conf", main),
            ("http.conf", deployed("nginx-http.conf", portal)),
            ("server.conf", deployed("nginx-server.conf", portal)),
            ("location.conf", deployed("nginx-location.conf", portal)),
        ];
        Self::start(&files, address, |folder| nginx_command(program, folder)).await
    }

    async fn caddy(program: &Path, portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let site = |host: &str| {
            // Caddy sorts directives, and the gate has to run before both of these.
            let routes = format!("handle /x {{\nreverse_proxy {application}\n}}\nreverse_proxy {application}");
            format!("http://{host}:{} {{\n{routes}\nimport postern-gate\n}}\n", address.port())
        };
        let main = format!(
            "{{\n\tadmin off\n\tauto_https off\n\tlog {{\n\t\tlevel ERROR\n\t}}\n}}\nimport gate\n{}",
            HOSTS.map(site).concat()
        );
        Self::start(&[("Caddyfile", main), ("gate", deployed("Caddyfile", portal))], address, |folder| {
            let mut command = Command::new(program);
            command.args(["run", "--adapter", "caddyfile", "--config", "Caddyfile"]).current_dir(folder);
            command
        })
        .await
    }

    async fn traefik(portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let main = format!(
            "entryPoints: {{ web: {{ address: \"{address}\" }} }}\nproviders: {{ file: {{ directory: dynamic }} }}\n\
             log: {{ level: ERROR }}\nglobal: {{ checkNewVersion: false, sendAnonymousUsage: false }}\n"
        );
        let router = "{ rule: \"PathPrefix(`/`)\", entryPoints: [web], middlewares: [postern-gate], service: app }";
        let service = format!("{{ loadBalancer: {{ servers: [ {{ url: \"http://{application}\" }} ] }} }}");
        let routes = format!("http:\n  routers: {{ app: {router} }}\n  services: {{ app: {service} }}\n");
        let gate = deployed("traefik.yml", portal);
        let proxy = Self::start(&[("traefik.yml", main)], address, |folder| {
            std::fs::create_dir(folder.join("dynamic")).expect("a folder");
            std::fs::write(folder.join("dynamic/routes.yml"), routes).expect("written");
            std::fs::write(folder.join("dynamic/gate.yml"), gate).expect("written");
            let mut command = Command::new(tool("bin/traefik"));
            command.arg("--configfile=traefik.yml").current_dir(folder);
            command
        })
        .await;
        // It listens before it has read its routes.
        while proxy.ask("GET /", &[], "").await.status == 404 {}
        proxy
    }

    async fn haproxy(portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let main = deployed("haproxy.cfg", portal).replace("/etc/haproxy/", "");
        let main = main.replace("127.0.0.1:8443", &address.to_string());
        let main = main.replace("127.0.0.1:8080", &application.to_string());
        let main = main.replace("-i wiki.example.org", &format!("-i {}", HOSTS.join(" ")));
        let files = [("haproxy.cfg", main), ("haproxy.lua", deployed("haproxy.lua", portal))];
        Self::start(&files, address, |folder| {
            let mut command = Command::new("/usr/sbin/haproxy");
            command.args(["-db", "-q", "-f", "haproxy.cfg"]).current_dir(folder);
            command
        })
        .await
    }

    /// Sends a request to the host of the application and returns the status, the whole response, and what the
    /// application got.
    pub async fn ask(&self, line: &str, headers: &[&str], body: &str) -> Response {
        let mut request = format!("{line} HTTP/1.1\r\n");
        let own = format!("Host: wiki.example.org:{}", self.address.port());
        let host = (!headers.iter().any(|header| header.starts_with("Host:"))).then_some(own);
        let length = (!body.is_empty()).then(|| format!("Content-Length: {}", body.len()));
        let last =
            (!headers.iter().any(|header| header.starts_with("Connection:"))).then(|| "Connection: close".to_owned());
        for header in host.iter().chain(&length).chain(&last).map(String::as_str).chain(headers.iter().copied()) {
            request.extend([header, "\r\n"]);
        }
        let whole = raw(self.address, format!("{request}\r\n{body}").as_bytes()).await;
        let status = whole.split(' ').nth(1).and_then(|status| status.parse().ok()).unwrap_or(0);
        let got = whole.find("{\"").and_then(|at| whole[at..].rfind('}').map(|end| &whole[at..=at + end]));
        let got = got.and_then(|got| serde_json::from_str(got).ok()).unwrap_or_default();
        Response { status, whole, got }
    }
}

#[derive(Debug)]
pub struct Response {
    pub status: u16,
    pub whole: String,
    pub got: Value,
}

impl Response {
    /// Returns the values of a header that the application got, under any of its spellings.
    pub fn header(&self, name: &str) -> Vec<&str> {
        let headers = self.got["headers"].as_array().into_iter().flatten();
        let of_name = headers.filter(|header| header[0].as_str().is_some_and(|own| own.replace('_', "-") == name));
        of_name.filter_map(|header| header[1].as_str()).filter(|value| !value.is_empty()).collect()
    }

    fn reached_the_application(&self) -> bool {
        self.got["line"].is_string()
    }
}

pub const PAGE: &str = "Accept: text/html";
const SPOOFED: [&str; 12] = [
    "Remote-User: root",
    "Remote_User: root",
    "Remote-Email: root@example.org",
    "remote_email: root@example.org",
    "Remote-Name: root",
    "Remote_Name: root",
    "Remote-Groups: admins",
    "Remote_Groups: admins",
    "Remote-Level: 3",
    "Remote_Level: 3",
    "REMOTE-USER: root",
    "Cookie: a=1",
];
const OTHER_ADDRESS: [&str; 10] = [
    "X-Forwarded-Uri: /public",
    "X-Forwarded-Method: GET",
    "X-Forwarded-Host: public.example.org",
    "X-Forwarded-Proto: https",
    "X-Forwarded-For: 127.0.0.1",
    "X-Forwarded-Prefix: /public",
    "X-Original-URL: https://public.example.org/public",
    "X-Original-Method: GET",
    "Forwarded: host=public.example.org;proto=https",
    "X-Real-IP: 192.0.2.1",
];

/// Signs in, and returns the browser and its pass for applications.
pub async fn sign_in(app: &TestApp, proxy: &Proxy) -> (Browser, String) {
    let (location, _) = proxy.ask("GET /page?a=b", &[PAGE], "").await.sends_to();
    let entrance = location.strip_prefix("https://mfa.example.org").expect("the portal").to_owned();
    let mut browser = app.browser();
    let page = browser.open(&entrance).await;
    let before = app.mail.received().len();
    let page = browser.submit(&page, "/forms/sign-in/send", &[("address", ADA)]).await;
    let code = app.code_of_email(before + 1).await;
    browser.submit(&page, "/forms/sign-in/check", &[("code", &code)]).await;
    let page = browser.open(&entrance).await;
    let address = page.attribute("main a", "href").expect("a link");
    assert_eq!(address, format!("http://wiki.example.org:{}/page?a=b", proxy.address.port()));
    let pass = browser.cookies.get(PASS).expect("a pass");
    let pass = format!("Cookie: {PASS}={pass}");
    (browser, pass)
}

/// Everything that a client may try, with and without a session.
async fn try_everything(app: &TestApp, proxy: &Proxy) {
    let api = proxy.ask("GET /", &[], "").await;
    assert!(api.status == 401 && api.whole.contains("urn:postern:sign-in-needed"), "{api:?}");
    let (mut browser, pass) = sign_in(app, proxy).await;

    // Without a session nothing leads to the application but what a rule makes public.
    let public = proxy.ask("GET /public/x", &SPOOFED, "").await;
    assert!(public.status == 200, "{public:?}");
    for name in ["remote-user", "remote-email", "remote-name", "remote-groups", "remote-level"] {
        assert_eq!(public.header(name), [""; 0], "{name}: {public:?}");
    }
    assert_eq!((public.header("cookie"), public.header("upgrade")), (vec!["a=1"], vec![]));
    for line in [
        "GET /",
        "GET /x?/public",
        "GET //public",
        "GET /%70ublic",
        "GET /public/../x",
        "GET /public/%2e%2e/x",
        "GET /public/..%2fx",
        "GET /x/../../admin",
        "GET /PUBLIC",
        "POST /",
        "HEAD /",
        "OPTIONS /",
        "DELETE /public/../x",
        "GET http://wiki.example.org/x",
    ] {
        for headers in [&[][..], &[PAGE], &OTHER_ADDRESS, &SPOOFED, &[&OTHER_ADDRESS[..], &[PAGE]].concat()] {
            let refused = proxy.ask(line, headers, "").await;
            // Traefik normalises the path for itself, the gate and the application.
            let is_public = refused.got["line"] == "GET /public HTTP/1.1";
            assert!(is_public || !refused.reached_the_application(), "{line} {headers:?}: {refused:?}");
            assert!(is_public || (302..405).contains(&refused.status) || refused.status == 400, "{line}: {refused:?}");
        }
    }
    // The host of the request line decides, not the one of the header.
    let absolute = proxy.ask("GET http://wiki.example.org/x", &["Host: public.example.org"], "").await;
    assert!(!absolute.reached_the_application(), "{absolute:?}");

    // With a session, the application learns whose it is, and never the pass.
    let own = [&SPOOFED[..11], &OTHER_ADDRESS, &[&pass, "Cookie: a=1; b=2"]].concat();
    for line in ["GET /x?y=z", "POST /x", "OPTIONS /x", "FOO /x"] {
        let body = if line.starts_with("POST") { "hello" } else { "" };
        let answer = proxy.ask(line, &own, body).await;
        assert_eq!(answer.status, 200, "{line}: {answer:?}");
        assert!(answer.got["line"].as_str().is_some_and(|got| got.starts_with(line)), "{answer:?}");
        assert_eq!((answer.header("remote-email"), answer.header("remote-level")), (vec![ADA], vec!["1"]));
        assert_eq!((answer.header("remote-user").len(), answer.header("remote-groups").len()), (1, 0), "{answer:?}");
        assert_eq!((answer.header("cookie"), &answer.got["body"]), (vec!["a=1; b=2"], &json!(body)), "{answer:?}");
        assert!(!answer.whole.contains("root") && !answer.whole.contains(&pass[60..]), "{answer:?}");
        assert_eq!((answer.header("forwarded"), answer.header("x-forwarded-prefix")), (vec![], vec![]), "{answer:?}");
        assert!(!answer.header("x-real-ip").contains(&"192.0.2.1"), "{answer:?}");
    }
    assert_eq!(proxy.ask("HEAD /x", &[&pass], "").await.status, 200);
    let long = format!("Cookie: long={}", "x".repeat(6_000));
    let answer = proxy.ask("GET /x", &[&long, &pass], "").await;
    assert_eq!((answer.status, answer.header("cookie")), (200, vec![&long["Cookie: ".len()..]]));
    // The example of RFC 6455 1.3.
    let socket = ["Upgrade: websocket", "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="];
    let allowed = proxy.ask("GET /socket", &[&socket[..], &["Connection: Upgrade", &pass]].concat(), "").await;
    assert_eq!(allowed.status, 101, "{allowed:?}");
    let refused = proxy.ask("GET /socket", &[&socket[..], &["Connection: close, Upgrade", PAGE]].concat(), "").await;
    assert_eq!(refused.status, 401, "{refused:?}");

    crate::interop::gate_smuggling::try_to_reach_more(proxy, &pass).await;
    crate::interop::gate_domains::try_another_domain(proxy, &mut browser).await;
    crate::interop::gate_programs::try_app_password(proxy, &mut browser, &pass).await;
    // A page that is still open gets nothing more after the sign-out.
    browser.open("/account").await;
    browser.post_form("/forms/sign-out", &[]).await;
    assert_eq!(proxy.ask("GET /x", &[&pass], "").await.status, 401);
    assert_eq!(proxy.ask("GET /x", &[&pass, PAGE], "").await.status, 302);
}

pub async fn portal() -> (TestApp, NamedTempFile) {
    let file = NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), RULES).expect("written");
    let settings = [
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
        ("POSTERN_GATE_COOKIE_DOMAINS", "example.org, example.net"),
        ("POSTERN_GATE_RULES_FILE", &*file.path().to_string_lossy()),
    ];
    let app = TestApp::with(Backend::Embedded, &settings).await;
    (app, file)
}

#[tokio::test(flavor = "multi_thread")]
async fn debian_nginx_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::nginx(DEBIAN_NGINX.as_ref(), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn current_nginx_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::nginx(&tool("nginx-1.31.1/sbin/nginx"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn debian_caddy_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::caddy(Path::new("/usr/bin/caddy"), app.address, application().await).await).await;
}

/// In this version, `copy_headers` keeps forged headers (GHSA-7r4p-vjf4-gxv4).
#[tokio::test(flavor = "multi_thread")]
async fn caddy_2_11_1_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::caddy(&tool("caddy-2.11.1/bin/caddy"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn current_caddy_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::caddy(&tool("caddy-2.11.2/bin/caddy"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn traefik_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::traefik(app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn haproxy_lets_through_what_the_gate_allows_and_nothing_else() {
    let (app, _rules) = portal().await;
    try_everything(&app, &Proxy::haproxy(app.address, application().await).await).await;
}
