//! App passwords behind real reverse proxies, including CalDAV access to Radicale.

use std::net::SocketAddr;
use std::process::Command;

use data_encoding::BASE64;
use testkit::browser::Browser;
use testkit::redis::free_port;
use tokio::net::TcpStream;

use crate::interop::forward_auth::{ADA, DEBIAN_NGINX, Proxy, portal, sign_in};
use crate::interop::{ChildGuard, tool};

const CREATE_ACTION: &str = "/forms/account/app-password";

/// Creates an app password for `wiki.example.org`.
async fn create_app_password(browser: &mut Browser) -> String {
    let page = browser.open("/account/app-password").await;
    let token = page.attribute("input[name=submission]", "value").expect("a token");
    let fields = [("submission", &*token), ("name", "Calendar"), ("host", "wiki.example.org"), ("lifetime", "30")];
    browser.post_form(CREATE_ACTION, &fields).await.texts("#app-password").concat()
}

/// Checks how a proxy handles app passwords and the application's own `Authorization` header.
pub async fn check_app_password(proxy: &Proxy, browser: &mut Browser, gate_cookie: &str) {
    let password = create_app_password(browser).await;
    let basic =
        |password: &str| format!("Authorization: Basic {}", BASE64.encode(format!("ada:{password}").as_bytes()));
    for line in ["GET /x", "PROPFIND /x", "PUT /x"] {
        let response = proxy.send(line, &[&basic(&password)], "hello").await;
        assert_eq!((response.status, response.header("remote-email")), (200, vec![ADA]), "{line}: {response:?}");
        assert_eq!(
            (response.header("authorization"), &response.echoed["body"]),
            (vec![], &"hello".into()),
            "{response:?}"
        );
    }
    let bearer = proxy.send("GET /x", &[gate_cookie, "Authorization: Bearer a.b.c"], "").await;
    assert_eq!(bearer.header("authorization"), ["Bearer a.b.c"], "{bearer:?}");
    let wrong = basic(&format!("{password}A"));
    for headers in [&[][..], &[&*wrong], &[&*wrong, "Accept: text/html"]] {
        let rejected = proxy.send("GET /x", headers, "").await;
        let challenges =
            rejected.raw_text.to_lowercase().matches("\r\nwww-authenticate: basic realm=\"wiki.example.org\"").count();
        assert_eq!((rejected.status, challenges), (401, 1), "{headers:?}: {rejected:?}");
    }
}

/// Starts a CalDAV server that trusts the proxy's `X-Remote-User` header.
async fn radicale() -> (SocketAddr, ChildGuard, tempfile::TempDir) {
    let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let dir = tempfile::tempdir().expect("a directory");
    let storage = dir.path().join("collections");
    let settings = format!(
        "[server]\nhosts = {address}\n[auth]\ntype = http_x_remote_user\n[storage]\nfilesystem_folder = {}\n\
         [logging]\nlevel = error\n",
        storage.display()
    );
    let file = dir.path().join("radicale.ini");
    std::fs::write(&file, settings).expect("written");
    let python = tool("radicale/bin/python");
    let running = ChildGuard::start(Command::new(python).args(["-m", "radicale", "--config"]).arg(file));
    testkit::wait::until("the program listens", async || TcpStream::connect(address).await.is_ok()).await;
    (address, running, dir)
}

#[tokio::test(flavor = "multi_thread")]
async fn calendar_app_uses_radicale_with_an_app_password() {
    let (app, _rules) = portal().await;
    let (calendar, _running, _dir) = radicale().await;
    let proxy = Proxy::nginx(DEBIAN_NGINX.as_ref(), app.address, calendar).await;
    let (mut browser, _) = sign_in(&app, &proxy).await;
    let password = create_app_password(&mut browser).await;
    let port = proxy.address.port();

    // Like many calendar apps, curl sends credentials only after a 401 challenge.
    let dav = |method: &str, path: &str, body: &str| {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--show-error", "--anyauth", "--user", &format!("ada:{password}")]);
        curl.args(["--resolve", &format!("wiki.example.org:{port}:127.0.0.1"), "--write-out", "\n%{http_code}"]);
        curl.args(["--request", method, "--header", "Depth: 1", "--header", "Content-Type: application/xml"]);
        curl.args(["--data-binary", body, &format!("http://wiki.example.org:{port}{path}")]);
        let output = curl.output().expect("curl is installed");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).expect("UTF-8")
    };
    let principal_query = "<propfind xmlns=\"DAV:\"><prop><current-user-principal/></prop></propfind>";

    let found = dav("PROPFIND", "/", principal_query);
    let home = found.split("<current-user-principal><href>").nth(1).and_then(|rest| rest.split('<').next());
    let home = home.unwrap_or_else(|| panic!("nobody is signed in: {found}"));
    assert!(dav("MKCALENDAR", &format!("{home}work/"), "").ends_with("\n201"));

    let event = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//test//EN\r\nBEGIN:VEVENT\r\nUID:1\r\n\
                 DTSTAMP:20270115T080000Z\r\nDTSTART:20270116T080000Z\r\nSUMMARY:Tea with Charles\r\nEND:VEVENT\r\n\
                 END:VCALENDAR\r\n";
    assert!(dav("PUT", &format!("{home}work/1.ics"), event).ends_with("\n201"));

    let listed = dav("PROPFIND", &format!("{home}work/"), "");
    assert!(listed.contains("work/1.ics") && listed.ends_with("\n207"), "{listed}");

    let query = "<C:calendar-query xmlns=\"DAV:\" xmlns:C=\"urn:ietf:params:xml:ns:caldav\"><prop><C:calendar-data/></prop>\
                 <C:filter><C:comp-filter name=\"VCALENDAR\"/></C:filter></C:calendar-query>";
    let reported = dav("REPORT", &format!("{home}work/"), query);
    assert!(reported.contains("Tea with Charles") && reported.ends_with("\n207"), "{reported}");
}
