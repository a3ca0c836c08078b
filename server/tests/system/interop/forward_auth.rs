//! Forward auth with real reverse proxies, the files in `deploy/gate`, and an application that echoes requests.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use rcgen::{CertifiedKey, generate_simple_self_signed};
use serde_json::{Value, json};
use tempfile::{NamedTempFile, TempDir};
use testkit::account::Owner;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, raw};
use testkit::process::MASTER_KEY;
use testkit::redis::free_port;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};

use crate::interop::{ChildGuard, tool};

pub const ADA: &str = "ada@example.org";
pub const DEBIAN_NGINX: &str = "/usr/sbin/nginx";
const HOSTS: [&str; 3] = ["wiki.example.org", "public.example.org", "shop.example.net"];
/// A host on which the proxies ask forward auth only about `/private`.
pub const PARTLY_PROTECTED_HOST: &str = "blog.example.org";
const SETTINGS: [(&str, &str); 4] = [
    ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
    ("POSTERN_MASTER_KEY", MASTER_KEY),
    ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
    ("POSTERN_GATE_COOKIE_DOMAINS", "example.net"),
];

const RULES: &str = r#"
[[rule]]
hosts = "wiki.example.org"
paths = "/public"
allow = "public"

[[rule]]
hosts = ["wiki.example.org", "public.example.org"]
paths = "/admin"
level = 3
who = "everyone"

[[rule]]
hosts = "wiki.example.org"
level = 1
who = "everyone"

[[rule]]
hosts = "public.example.org"
allow = "public"

[[rule]]
hosts = ["shop.example.net", "blog.example.org"]
level = 1
who = "everyone"
"#;

/// Returns stored applications that are equivalent to [`RULES`].
fn stored_applications() -> [Value; 4] {
    let public = |path: &str| json!({ "path": path, "public": true });
    let admin = json!({ "path": "/admin", "level": 3 });
    let application = |host: &str, paths: Value| {
        let who = ["everyone"];
        json!({ "name": host, "hosts": [host], "who": who, "level": 1, "paths": paths })
    };
    [
        application("wiki.example.org", json!([public("/public"), admin])),
        application("public.example.org", json!([admin, public("/")])),
        application("shop.example.net", json!([])),
        application(PARTLY_PROTECTED_HOST, json!([])),
    ]
}

/// Starts an application that echoes each request as JSON and accepts every WebSocket upgrade.
pub async fn application() -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("bound");
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(echo(stream));
        }
    });
    address
}

async fn echo(stream: TcpStream) -> Option<()> {
    let mut stream = BufReader::new(stream);
    let mut line = String::new();
    let mut headers = Vec::new();
    stream.read_line(&mut line).await.ok()?;
    loop {
        let mut header = String::new();
        stream.read_line(&mut header).await.ok()?;
        let Some((name, value)) = header.split_once(':') else { break };
        headers.push((name.to_ascii_lowercase(), value.trim().to_owned()));
    }
    let header_value = |name: &str| headers.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str());
    let mut body = vec![0; header_value("content-length").and_then(|length| length.parse().ok()).unwrap_or(0)];
    stream.read_exact(&mut body).await.ok()?;
    let response = if header_value("upgrade").is_some() && header_value("sec-websocket-key").is_some() {
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
         Sec-WebSocket-Accept: s3pPLBMiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n"
            .to_owned()
    } else {
        let echoed =
            json!({ "line": line.trim(), "headers": headers, "body": String::from_utf8_lossy(&body) }).to_string();
        format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{echoed}", echoed.len())
    };
    stream.write_all(response.as_bytes()).await.ok()
}

/// A reverse proxy in front of the application.
pub struct Proxy {
    pub address: SocketAddr,
    /// The status for a request target with raw UTF-8, which HAProxy itself rejects as malformed.
    raw_utf8_status: u16,
    _running: ChildGuard,
    _dir: TempDir,
}

/// Reads a file in `deploy/gate` and substitutes the portal's address.
pub fn deploy_file(name: &str, portal: SocketAddr) -> String {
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

pub fn nginx_command(program: &Path, dir: &Path) -> Command {
    let mut command = Command::new(program);
    command.arg("-p").arg(dir).args(["-e", "stderr", "-c", "nginx.conf"]);
    command
}

impl Proxy {
    /// Writes files into a new directory, starts the command and waits until it listens.
    pub async fn start(
        files: &[(&str, String)],
        address: SocketAddr,
        make_command: impl FnOnce(&Path) -> Command,
    ) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        for (name, text) in files {
            std::fs::write(dir.path().join(name), text).expect("written");
        }
        let mut command = make_command(dir.path());
        command.env("HOME", dir.path()).env("XDG_CONFIG_HOME", dir.path()).env("XDG_DATA_HOME", dir.path());
        let running = ChildGuard::start(&mut command);
        testkit::wait::until("the program listens", async || TcpStream::connect(address).await.is_ok()).await;
        Self { address, raw_utf8_status: 200, _running: running, _dir: dir }
    }

    pub async fn nginx(program: &Path, portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let server = |host: &str| {
            format!(
                "server {{ listen {address}; server_name {host}; include server.conf; location / {{ include location.conf;\n\
                 client_max_body_size 100m; proxy_set_header X-Remote-User $postern_user;\n\
                 proxy_pass http://{application}; }} }}\n"
            )
        };
        let partly_protected = format!(
            "server {{ listen {address}; server_name {PARTLY_PROTECTED_HOST}; include server.conf;\n\
             location /private {{ include location.conf; proxy_pass http://{application}; }}\n\
             location / {{ proxy_pass http://{application}; }} }}\n"
        );
        let main = nginx_config(&format!("include http.conf;\n{}{partly_protected}", HOSTS.map(server).concat()));
        let files = [
            ("nginx.conf", main),
            ("http.conf", deploy_file("nginx-http.conf", portal)),
            ("server.conf", deploy_file("nginx-server.conf", portal)),
            ("location.conf", deploy_file("nginx-location.conf", portal)),
        ];
        Self::start(&files, address, |dir| nginx_command(program, dir)).await
    }

    pub async fn caddy(program: &Path, portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let site = |host: &str| {
            // Caddy reorders directives. Forward auth must run before both `handle` and `reverse_proxy`.
            let routes = format!("handle /x {{\nreverse_proxy {application}\n}}\nreverse_proxy {application}");
            format!("http://{host}:{} {{\n{routes}\nimport postern-gate\n}}\n", address.port())
        };
        let partly_protected = format!(
            "http://{PARTLY_PROTECTED_HOST}:{} {{\nimport postern-gate-pass\n\
             handle /private* {{\nimport postern-gate\nreverse_proxy {application}\n}}\n\
             handle {{\nreverse_proxy {application}\n}}\n}}\n",
            address.port()
        );
        let main = format!(
            "{{\n\tadmin off\n\tauto_https off\n\tlog {{\n\t\tlevel ERROR\n\t}}\n}}\nimport gate\n{}{partly_protected}",
            HOSTS.map(site).concat()
        );
        Self::start(&[("Caddyfile", main), ("gate", deploy_file("Caddyfile", portal))], address, |dir| {
            let mut command = Command::new(program);
            command.args(["run", "--adapter", "caddyfile", "--config", "Caddyfile"]).current_dir(dir);
            command
        })
        .await
    }

    pub async fn traefik(portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let main = format!(
            "entryPoints: {{ web: {{ address: \"{address}\" }} }}\nproviders: {{ file: {{ directory: dynamic }} }}\n\
             log: {{ level: ERROR }}\nglobal: {{ checkNewVersion: false, sendAnonymousUsage: false }}\n"
        );
        let router = "{ rule: \"PathPrefix(`/`)\", entryPoints: [web], middlewares: [postern-gate], service: app }";
        let open = format!("{{ rule: \"Host(`{PARTLY_PROTECTED_HOST}`) && !PathPrefix(`/private`)\", service: app }}");
        let service = format!("{{ loadBalancer: {{ servers: [ {{ url: \"http://{application}\" }} ] }} }}");
        let routes = format!("http:\n  routers: {{ app: {router}, open: {open} }}\n  services: {{ app: {service} }}\n");
        let gate = deploy_file("traefik.yml", portal);
        let proxy = Self::start(&[("traefik.yml", main)], address, |dir| {
            std::fs::create_dir(dir.join("dynamic")).expect("a directory");
            std::fs::write(dir.join("dynamic/routes.yml"), routes).expect("written");
            std::fs::write(dir.join("dynamic/gate.yml"), gate).expect("written");
            let mut command = Command::new(tool("bin/traefik"));
            command.arg("--configfile=traefik.yml").current_dir(dir);
            command
        })
        .await;
        // Traefik starts listening before it has loaded its routes.
        while proxy.send("GET /", &[], "").await.status == 404 {}
        proxy
    }

    pub async fn haproxy(portal: SocketAddr, application: SocketAddr) -> Self {
        Self::haproxy_with("", portal, application).await
    }

    async fn haproxy_with(bind_options: &str, portal: SocketAddr, application: SocketAddr) -> Self {
        let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
        let main = deploy_file("haproxy.cfg", portal).replace("/etc/haproxy/", "");
        let main = main.replace("127.0.0.1:8443", &format!("{address} {bind_options}"));
        let main = main.replace("127.0.0.1:8080", &application.to_string());
        let main = main.replace("-i wiki.example.org", &format!("-i {} {PARTLY_PROTECTED_HOST}", HOSTS.join(" ")));
        // `allow` skips the rules after it.
        let open = format!("{{ req.fhdr(host),host_only -i {PARTLY_PROTECTED_HOST} }} !{{ path_beg /private }}");
        let gate = "http-request lua.postern-gate\n";
        let main = main.replace(gate, &format!("http-request allow if {open}\n{gate}"));
        let files = [("haproxy.cfg", main), ("haproxy.lua", deploy_file("haproxy.lua", portal))];
        let proxy = Self::start(&files, address, |dir| {
            let mut command = Command::new("/usr/sbin/haproxy");
            command.args(["-db", "-q", "-f", "haproxy.cfg"]).current_dir(dir);
            command
        });
        Self { raw_utf8_status: 400, ..proxy.await }
    }

    /// Sends a raw request through the proxy, by default to `wiki.example.org`.
    pub async fn send(&self, line: &str, headers: &[&str], body: &str) -> Response {
        let mut request = format!("{line} HTTP/1.1\r\n");
        let default_host = format!("Host: wiki.example.org:{}", self.address.port());
        let host = (!headers.iter().any(|header| header.starts_with("Host:"))).then_some(default_host);
        let length = (!body.is_empty()).then(|| format!("Content-Length: {}", body.len()));
        let connection =
            (!headers.iter().any(|header| header.starts_with("Connection:"))).then(|| "Connection: close".to_owned());
        for header in host.iter().chain(&length).chain(&connection).map(String::as_str).chain(headers.iter().copied()) {
            request.extend([header, "\r\n"]);
        }
        let raw_text = raw(self.address, format!("{request}\r\n{body}").as_bytes()).await;
        let status = raw_text.split(' ').nth(1).and_then(|status| status.parse().ok()).unwrap_or(0);
        let echoed = raw_text.find("{\"").and_then(|at| raw_text[at..].rfind('}').map(|end| &raw_text[at..=at + end]));
        let echoed = echoed.and_then(|echoed| serde_json::from_str(echoed).ok()).unwrap_or_default();
        Response { status, raw_text, echoed }
    }
}

#[derive(Debug)]
pub struct Response {
    pub status: u16,
    pub raw_text: String,
    pub echoed: Value,
}

impl Response {
    /// Returns the header values that the upstream application received, treating `_` and `-` as equal.
    pub fn header(&self, name: &str) -> Vec<&str> {
        let headers = self.echoed["headers"].as_array().into_iter().flatten();
        let matching = headers.filter(|header| header[0].as_str().is_some_and(|key| key.replace('_', "-") == name));
        matching.filter_map(|header| header[1].as_str()).filter(|value| !value.is_empty()).collect()
    }

    fn reached_the_application(&self) -> bool {
        self.echoed["line"].is_string()
    }
}

pub const ACCEPT_HTML: &str = "Accept: text/html";
pub const SPOOFED_IDENTITY: [&str; 12] = [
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
const SPOOFED_FORWARDING: [&str; 10] = [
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

/// Signs in. Returns the browser and a `Cookie` header with its gate cookie.
pub async fn sign_in(app: &TestApp, proxy: &Proxy) -> (Browser, String) {
    let (location, nonce) = proxy.send("GET /page?a=b", &[ACCEPT_HTML], "").await.redirect_and_cookie();
    let gate_path = location.strip_prefix("https://mfa.example.org").expect("the portal").to_owned();
    let mut browser = app.browser();
    let page = browser.open(&gate_path).await;
    let mut inbox = app.mail.inbox(ADA);
    let page = browser.submit(&page, "/forms/sign-in/send", &[("address", ADA)]).await;
    let code = inbox.next_code().await;
    browser.submit(&page, "/forms/sign-in/check", &[("code", &code)]).await;
    let page = browser.open(&gate_path).await;
    let (address, gate_cookie) = proxy.redeem_code(&page, &nonce).await.redirect_and_cookie();
    assert_eq!(address, format!("http://wiki.example.org:{}/page?a=b", proxy.address.port()));
    assert!(gate_cookie.starts_with("__Host-postern-gate="), "{gate_cookie}");
    (browser, format!("Cookie: {gate_cookie}"))
}

/// Checks that a refused request leads back to a long URL.
async fn check_return_address(proxy: &Proxy, browser: &mut Browser) {
    // A form gets a page that leads back to where it was. A script gets a problem document, even if it accepts HTML.
    let page = format!("http://wiki.example.org:{}/edit?q={}", proxy.address.port(), "x".repeat(3_990));
    let form = proxy
        .send("POST /save", &[ACCEPT_HTML, "Sec-Fetch-Site: same-origin", &format!("Referer: {page}")], "a=b")
        .await;
    assert!(form.status == 401 && form.raw_text.contains("reload this page"), "{form:?}");
    let link = form.raw_text.split("href=\"https://mfa.example.org").nth(1).and_then(|rest| rest.split('"').next());
    let returned = browser.open(link.expect("a link")).await;
    let (address, gate_cookie) = proxy.redeem_code(&returned, &form.cookie()).await.redirect_and_cookie();
    assert!(address == page && !gate_cookie.is_empty(), "{address}: {form:?}");
    let script = proxy.send("GET /data", &[ACCEPT_HTML, "Sec-Fetch-Mode: cors"], "").await;
    assert!(script.status == 401 && script.raw_text.contains("urn:postern:sign-in-needed"), "{script:?}");
    let path = &page[page.find("/edit").expect("a path")..];
    let (location, nonce) = proxy.send(&format!("GET {path}"), &[ACCEPT_HTML], "").await.redirect_and_cookie();
    let returned = browser.open(location.strip_prefix("https://mfa.example.org").expect("the portal")).await;
    assert_eq!(proxy.redeem_code(&returned, &nonce).await.redirect_and_cookie().0, page);
}

/// Checks legitimate and malicious requests, with and without a session.
async fn check_proxy(app: &TestApp, proxy: &Proxy) {
    let api = proxy.send("GET /", &[], "").await;
    assert!(api.status == 401 && api.raw_text.contains("urn:postern:sign-in-needed"), "{api:?}");
    let (mut browser, gate_cookie) = sign_in(app, proxy).await;

    check_return_address(proxy, &mut browser).await;
    assert_eq!(proxy.send("GET /public/search?q=m\u{fc}ller", &[], "").await.status, proxy.raw_utf8_status);

    // Without a session, only public paths reach the application.
    let public = proxy.send("GET /public/x", &SPOOFED_IDENTITY, "").await;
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
        for headers in [
            &[][..],
            &[ACCEPT_HTML],
            &SPOOFED_FORWARDING,
            &SPOOFED_IDENTITY,
            &[&SPOOFED_FORWARDING[..], &[ACCEPT_HTML]].concat(),
        ] {
            let rejected = proxy.send(line, headers, "").await;
            // Traefik normalises the path before routing, forward auth and proxying.
            let is_public = rejected.echoed["line"] == "GET /public HTTP/1.1";
            assert!(is_public || !rejected.reached_the_application(), "{line} {headers:?}: {rejected:?}");
            assert!(
                is_public || (302..405).contains(&rejected.status) || rejected.status == 400,
                "{line}: {rejected:?}"
            );
        }
    }
    // The host in an absolute request target overrides the `Host` header.
    let absolute = proxy.send("GET http://wiki.example.org/x", &["Host: public.example.org"], "").await;
    assert!(!absolute.reached_the_application(), "{absolute:?}");

    // With a session, the application gets the identity headers but never the gate cookie.
    let headers = [&SPOOFED_IDENTITY[..11], &SPOOFED_FORWARDING, &[&gate_cookie, "Cookie: a=1; b=2"]].concat();
    for line in ["GET /x?y=z", "POST /x", "OPTIONS /x", "FOO /x"] {
        let body = if line.starts_with("POST") { "hello" } else { "" };
        let response = proxy.send(line, &headers, body).await;
        assert_eq!(response.status, 200, "{line}: {response:?}");
        assert!(response.echoed["line"].as_str().is_some_and(|echoed| echoed.starts_with(line)), "{response:?}");
        assert_eq!((response.header("remote-email"), response.header("remote-level")), (vec![ADA], vec!["1"]));
        assert_eq!(
            (response.header("remote-user").len(), response.header("remote-groups").len()),
            (1, 0),
            "{response:?}"
        );
        assert_eq!(
            (response.header("cookie"), &response.echoed["body"]),
            (vec!["a=1; b=2"], &json!(body)),
            "{response:?}"
        );
        assert!(!response.raw_text.contains("root") && !response.raw_text.contains(&gate_cookie[60..]), "{response:?}");
        assert_eq!(
            (response.header("forwarded"), response.header("x-forwarded-prefix")),
            (vec![], vec![]),
            "{response:?}"
        );
        assert!(!response.header("x-real-ip").contains(&"192.0.2.1"), "{response:?}");
    }
    assert_eq!(proxy.send("HEAD /x", &[&gate_cookie], "").await.status, 200);
    let long = format!("Cookie: long={}", "x".repeat(6_000));
    let response = proxy.send("GET /x", &[&long, &gate_cookie], "").await;
    assert_eq!((response.status, response.header("cookie")), (200, vec![&long["Cookie: ".len()..]]));
    // The sample handshake from RFC 6455 §1.3.
    let socket = ["Upgrade: websocket", "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="];
    let allowed = proxy.send("GET /socket", &[&socket[..], &["Connection: Upgrade", &gate_cookie]].concat(), "").await;
    assert_eq!(allowed.status, 101, "{allowed:?}");
    let rejected =
        proxy.send("GET /socket", &[&socket[..], &["Connection: close, Upgrade", ACCEPT_HTML]].concat(), "").await;
    assert_eq!(rejected.status, 401, "{rejected:?}");

    crate::interop::forward_auth_smuggling::check_smuggling(proxy, &gate_cookie).await;
    crate::interop::forward_auth_domains::check_other_domain(proxy, &mut browser).await;
    crate::interop::forward_auth_domains::check_partly_protected_host(proxy, &mut browser, &gate_cookie).await;
    crate::interop::forward_auth_app_passwords::check_app_password(proxy, &mut browser, &gate_cookie).await;
    // Signing out invalidates the gate cookie.
    browser.open("/account").await;
    browser.post_form("/forms/sign-out", &[]).await;
    assert_eq!(proxy.send("GET /x", &[&gate_cookie], "").await.status, 401);
    assert_eq!(proxy.send("GET /x", &[&gate_cookie, ACCEPT_HTML], "").await.status, 302);
}

pub async fn portal() -> (TestApp, NamedTempFile) {
    portal_on(Backend::Embedded).await
}

async fn portal_on(backend: Backend) -> (TestApp, NamedTempFile) {
    let file = NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), RULES).expect("written");
    let path = file.path().to_string_lossy().into_owned();
    let app = TestApp::with(backend, &[&SETTINGS[..], &[("POSTERN_GATE_RULES_FILE", path.as_str())]].concat()).await;
    (app, file)
}

/// Like [`portal`], with stored applications instead of a rules file.
pub async fn portal_with_stored_applications() -> TestApp {
    let app = TestApp::with(Backend::Embedded, &SETTINGS).await;
    for settings in stored_applications() {
        let fields = serde_json::from_value(settings).expect("settings");
        app.services().organisation.management.applications().register(&fields).await.expect("valid settings");
    }
    app
}

#[tokio::test(flavor = "multi_thread")]
async fn debian_nginx_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::nginx(DEBIAN_NGINX.as_ref(), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn browser_that_stays_signed_in_passes_nginx_for_30_days_without_a_prompt() {
    for backend in [Backend::Embedded, Backend::redis()] {
        let (app, _rules) = portal_on(backend).await;
        let proxy = Proxy::nginx(DEBIAN_NGINX.as_ref(), app.address, application().await).await;
        let mut browser = Owner::sign_up(&app, ADA).await.sign_in_and_stay(&app, ADA).await;
        let mut first_cookie = None;

        for day in 1..=31 {
            let (location, nonce) = proxy.send("GET /x", &[ACCEPT_HTML], "").await.redirect_and_cookie();
            let page = browser.open(location.strip_prefix("https://mfa.example.org").expect("the portal")).await;
            assert_eq!(page.has_form("/forms/sign-in/send"), day == 31, "day {day}");
            if day < 31 {
                let cookie = format!("Cookie: {}", proxy.redeem_code(&page, &nonce).await.redirect_and_cookie().1);
                assert_eq!(proxy.send("GET /x", &[&cookie], "").await.header("remote-level"), ["2"]);
                first_cookie.get_or_insert(cookie);
            }
            let open_tab = proxy.send("GET /x", &[first_cookie.as_ref().expect("a cookie")], "").await;
            assert_eq!(open_tab.status, if day < 31 { 200 } else { 401 }, "day {day}");
            app.advance(24 * 3_600);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn current_nginx_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::nginx(&tool("nginx-1.31.1/sbin/nginx"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn debian_caddy_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::caddy(Path::new("/usr/bin/caddy"), app.address, application().await).await).await;
}

/// In this version, `copy_headers` keeps forged headers (GHSA-7r4p-vjf4-gxv4).
#[tokio::test(flavor = "multi_thread")]
async fn caddy_2_11_1_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::caddy(&tool("caddy-2.11.1/bin/caddy"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn current_caddy_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::caddy(&tool("caddy-2.11.2/bin/caddy"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn traefik_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::traefik(app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn haproxy_forwards_only_requests_that_the_gate_allows() {
    let (app, _rules) = portal().await;
    check_proxy(&app, &Proxy::haproxy(app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn nginx_forwards_only_requests_that_stored_applications_allow() {
    let app = portal_with_stored_applications().await;
    check_proxy(&app, &Proxy::nginx(DEBIAN_NGINX.as_ref(), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn caddy_forwards_only_requests_that_stored_applications_allow() {
    let app = portal_with_stored_applications().await;
    check_proxy(&app, &Proxy::caddy(&tool("caddy-2.11.2/bin/caddy"), app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn traefik_forwards_only_requests_that_stored_applications_allow() {
    let app = portal_with_stored_applications().await;
    check_proxy(&app, &Proxy::traefik(app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn haproxy_forwards_only_requests_that_stored_applications_allow() {
    let app = portal_with_stored_applications().await;
    check_proxy(&app, &Proxy::haproxy(app.address, application().await).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn haproxy_reports_https_when_it_terminates_tls() {
    let (app, _rules) = portal().await;
    let CertifiedKey { cert, signing_key } = generate_simple_self_signed([HOSTS[0].to_owned()]).expect("a certificate");
    let pem = NamedTempFile::new().expect("a file");
    std::fs::write(pem.path(), [cert.pem(), signing_key.serialize_pem()].concat()).expect("written");
    let tls = format!("ssl crt {}", pem.path().display());
    let proxy = Proxy::haproxy_with(&tls, app.address, application().await).await;

    let mut curl = Command::new("curl");
    curl.args(["--silent", "--insecure", "--noproxy", "*", "--header", "Host: wiki.example.org"]);
    let output = curl.arg(format!("https://{}/public", proxy.address)).output().expect("curl runs");

    let echoed = String::from_utf8_lossy(&output.stdout);
    assert!(echoed.contains(r#"["x-forwarded-proto","https"]"#), "{output:?}");
}
