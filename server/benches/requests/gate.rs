//! A portal with a gate, and the forward-auth requests that Caddy would send to it.

use axum::body::Bytes;
use http::header::HOST;
use http::{Method, Request};
use testkit::browser::{Browser, TestResponse};
use testkit::process::Process;
use testkit::smtp::SmtpServer;

use crate::load::Connection;

pub const ORIGIN: &str = "https://mfa.example.org";
pub const PORTAL_HOST: &str = "mfa.example.org";
pub const PROTECTED_HOST: &str = "wiki.example.org";

const PATH: &str = "/api/v1/forward-auth";
const COOKIE_NAME: &str = "__Host-postern-gate";
const RULES: &str = "[[rule]]\nhosts = \"*.example.org\"\nlevel = 1\nwho = 'everyone'\n";
const PAGE: &str = "/page?a=b";
const HEADERS: [(&str, &str); 4] = [
    ("x-forwarded-method", "GET"),
    ("x-forwarded-proto", "https"),
    ("x-forwarded-host", PROTECTED_HOST),
    ("accept", "text/html"),
];

/// Applies the settings that forward auth needs, without protecting a host.
pub fn configure(postern: &mut Process) {
    postern.set("POSTERN_PUBLIC_ORIGIN", ORIGIN);
}

/// Like [`configure`], with a rules file that protects [`PROTECTED_HOST`].
pub fn configure_with_rules(postern: &mut Process) {
    configure(postern);
    let path = postern.data_dir().join("gate.toml");
    std::fs::write(&path, RULES).expect("written");
    postern.set("POSTERN_GATE_RULES_FILE", &path.to_string_lossy());
}

/// Returns a new browser that has signed in with an email code.
pub async fn sign_in(postern: &Process, mail: &SmtpServer, address: &str) -> Browser {
    let mut browser = Browser::new(postern.address, ORIGIN);
    let mut inbox = mail.inbox(address);
    let page = browser.open("/sign-in").await;
    let page = browser.submit(&page, "/forms/sign-in/send", &[("address", address)]).await;
    browser.submit(&page, "/forms/sign-in/check", &[("code", &inbox.next_code().await)]).await;
    browser
}

/// Sends the forward-auth request for a browser that has no cookies.
pub async fn check_without_cookie(postern: &Process) -> TestResponse {
    check(&mut new_proxy(postern), PAGE).await
}

/// Returns a client that keeps the cookies of [`PROTECTED_HOST`].
fn new_proxy(postern: &Process) -> Browser {
    Browser::api_client(postern.address, &format!("https://{PROTECTED_HOST}"))
}

async fn check(proxy: &mut Browser, uri: &str) -> TestResponse {
    let request = proxy.request(Method::GET, PATH).header("x-forwarded-uri", uri);
    proxy.send(HEADERS.into_iter().fold(request, |request, (name, value)| request.header(name, value))).await
}

/// Gets the gate cookie for a signed-in browser, and returns the forward-auth request that carries it.
pub async fn forward_auth_request(postern: &Process, browser: &mut Browser) -> Request<Bytes> {
    let mut proxy = new_proxy(postern);
    let redirect = check(&mut proxy, PAGE).await.location().expect("a location");
    let page = browser.open(redirect.strip_prefix(ORIGIN).expect("the portal")).await;
    let link = page.attribute("main a", "href").expect("a link");
    check(&mut proxy, link.split_once(PROTECTED_HOST).expect("the application").1).await;

    let cookie = format!("{COOKIE_NAME}={}", proxy.cookies[COOKIE_NAME]);
    let request =
        Request::get(PATH).header(HOST, PROTECTED_HOST).header("x-forwarded-uri", PAGE).header("cookie", cookie);
    let request = HEADERS.into_iter().fold(request, |request, (name, value)| request.header(name, value));
    let request = request.body(Bytes::new()).expect("a request");
    assert_eq!(Connection::open(postern.address).await.send(request.clone()).await.status(), 200);
    request
}
