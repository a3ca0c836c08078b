//! The guide's steps for Nginx Proxy Manager, with nginx in the layout of that product's template `proxy_host.conf`.

use std::net::SocketAddr;

use testkit::redis::free_port;

use crate::interop::forward_auth::{
    ADA, DEBIAN_NGINX, Proxy, SPOOFED_IDENTITY, application, deploy_file, nginx_command, nginx_config, portal, sign_in,
};
use crate::interop::forward_auth_smuggling::check_smuggling;

const GUIDE: &str = include_str!("../../../../docs/administer/forward-auth.md");

/// The body of every generated location. It sets a header, so it inherits none from the server block.
const FORWARD: &str = "proxy_set_header Host $host; proxy_pass $forward_scheme://$server:$port$request_uri;";

/// An access list with "Satisfy Any", which overrides `auth_request` for the clients on it.
const ACCESS_LIST: &str = "allow 127.0.0.1; deny all; satisfy any;";

/// Returns what the guide pastes into the box "Advanced".
fn advanced_of_guide() -> String {
    let (_, section) = GUIDE.split_once("## Nginx Proxy Manager").expect("the section");
    let (_, rest) = section.split_once("```nginx").expect("a code block");
    let (block, _) = rest.split_once("```").expect("the end of the block");
    block.replace("/data/nginx/custom/", "")
}

/// Returns the files for a proxy host with "Cache Assets", "Websockets Support" and a custom location. Loopback
/// stands in for the networks whose `X-Real-IP` the product trusts.
fn files(
    advanced: &str,
    address: SocketAddr,
    portal: SocketAddr,
    application: SocketAddr,
) -> [(&'static str, String); 4] {
    let http = format!(
        r"set_real_ip_from 127.0.0.0/8;
        real_ip_header X-Real-IP;
        include http_top[.]conf;
        server {{
            set $forward_scheme http;
            set $server {ip};
            set $port {port};
            listen {address};
            server_name wiki.example.org;
            location ~* \.(css|js|png)$ {{ {FORWARD} }}
            proxy_set_header Upgrade $http_upgrade;
            proxy_set_header Connection $http_connection;
            {advanced}
            location /custom {{ {ACCESS_LIST} {FORWARD} }}
            location / {{ {ACCESS_LIST} {FORWARD} }}
        }}",
        ip = application.ip(),
        port = application.port(),
    );
    [
        ("nginx.conf", nginx_config(&http)),
        ("http_top.conf", deploy_file("nginx-http.conf", portal)),
        ("nginx-server.conf", deploy_file("nginx-server.conf", portal)),
        ("nginx-location.conf", deploy_file("nginx-location.conf", portal)),
    ]
}

async fn follow_guide(portal: SocketAddr) -> Proxy {
    let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let files = files(&advanced_of_guide(), address, portal, application().await);
    Proxy::start(&files, address, |dir| nginx_command(DEBIAN_NGINX.as_ref(), dir)).await
}

#[test]
fn location_file_in_the_server_block_fails_the_configuration_test() {
    let dir = tempfile::tempdir().expect("a directory");
    let unused = SocketAddr::from(([127, 0, 0, 1], free_port()));
    for (name, text) in files("include nginx-server.conf; include nginx-location.conf;", unused, unused, unused) {
        std::fs::write(dir.path().join(name), text).expect("written");
    }

    let output = nginx_command(DEBIAN_NGINX.as_ref(), dir.path()).arg("-t").output().expect("nginx runs");

    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && errors.contains(r#""expires" directive is not allowed here"#), "{errors}");
}

#[tokio::test(flavor = "multi_thread")]
async fn signed_in_person_cannot_spoof_identity_headers() {
    let (app, _rules) = portal().await;
    let proxy = follow_guide(app.address).await;
    let (_, gate_cookie) = sign_in(&app, &proxy).await;

    let response = proxy.send("GET /x", &[&SPOOFED_IDENTITY[..], &[gate_cookie.as_str()]].concat(), "").await;

    assert_eq!(response.header("remote-email"), [ADA]);
    assert!(!response.raw_text.contains("root"), "{response:?}");
    check_smuggling(&proxy, &gate_cookie).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn client_cannot_spoof_its_address() {
    let (app, _rules) = portal().await;
    let proxy = follow_guide(app.address).await;

    let response = proxy.send("GET /public", &["X-Real-IP: 203.0.113.7"], "").await;

    assert_eq!(response.header("x-forwarded-for"), ["127.0.0.1"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn generated_locations_do_not_bypass_the_gate() {
    let (app, _rules) = portal().await;
    let proxy = follow_guide(app.address).await;

    assert_eq!(proxy.send("GET /photo.png", &[], "").await.status, 403);
    assert_eq!(proxy.send("GET /custom", &[], "").await.status, 401);
}
