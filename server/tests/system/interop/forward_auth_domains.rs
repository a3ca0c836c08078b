//! The exchange of a one-time code for the gate cookie, with real reverse proxies.

use testkit::browser::{Browser, TestResponse};

use crate::interop::forward_auth::{ACCEPT_HTML, ADA, PARTLY_PROTECTED_HOST, Proxy, Response};

impl Response {
    /// Returns the redirect target and the [cookie](Self::cookie).
    pub fn redirect_and_cookie(&self) -> (String, String) {
        assert_eq!(self.status, 302, "{self:?}");
        (self.last_header("location").to_owned(), self.cookie())
    }

    /// Returns the `name=value` part of `Set-Cookie`.
    pub fn cookie(&self) -> String {
        self.last_header("set-cookie").split(';').next().unwrap_or_default().to_owned()
    }

    fn last_header(&self, name: &str) -> &str {
        let mut headers = self.raw_text.lines().filter_map(|line| line.split_once(": "));
        headers.rfind(|(key, _)| key.eq_ignore_ascii_case(name)).map_or("", |(_, value)| value.trim())
    }
}

impl Proxy {
    /// Follows the link with which the portal sends a browser back to an application.
    pub async fn redeem_code(&self, page: &TestResponse, nonce: &str) -> Response {
        let link = page.attribute("main a", "href").expect("a link");
        let (host, path) = link.trim_start_matches("https://").split_once('/').expect("a path");
        self.send(&format!("GET /{path}"), &[ACCEPT_HTML, &format!("Host: {host}"), &format!("Cookie: {nonce}")], "")
            .await
    }
}

/// Checks that a signed-in browser obtains a forward auth cookie for a second domain.
pub async fn check_other_domain(proxy: &Proxy, browser: &mut Browser) {
    let shop = format!("Host: shop.example.net:{}", proxy.address.port());
    let (location, state_cookie) = proxy.send("GET /x", &[ACCEPT_HTML, &shop], "").await.redirect_and_cookie();
    let page = browser.open(location.strip_prefix("https://mfa.example.org").expect("the portal")).await;
    let redeemed = proxy.redeem_code(&page, &state_cookie).await;
    assert!(redeemed.last_header("set-cookie").contains("; Domain=example.net"), "{redeemed:?}");

    let state_cookie = format!("Cookie: {state_cookie}");
    let (location, domain_cookie) = redeemed.redirect_and_cookie();
    assert!(location.starts_with("http://shop.example.net") && location.ends_with("/x"), "{location}");
    let response = proxy.send("GET /x", &[&shop, &state_cookie, &format!("Cookie: {domain_cookie}")], "").await;
    assert_eq!(
        (response.status, response.header("remote-email"), response.header("cookie").len()),
        (200, vec![ADA], 0)
    );
}

/// Checks that a host with one protected location refuses the cookie of its neighbour, and hands out its own.
pub async fn check_partly_protected_host(proxy: &Proxy, browser: &mut Browser, wiki_cookie: &str) {
    let host = format!("Host: {PARTLY_PROTECTED_HOST}:{}", proxy.address.port());
    assert_eq!(proxy.send("GET /", &[&host], "").await.status, 200);

    let (location, nonce) =
        proxy.send("GET /private", &[ACCEPT_HTML, &host, wiki_cookie], "").await.redirect_and_cookie();
    let page = browser.open(location.strip_prefix("https://mfa.example.org").expect("the portal")).await;
    let (location, cookie) = proxy.redeem_code(&page, &nonce).await.redirect_and_cookie();
    assert!(location.ends_with("/private"), "{location}");

    let response = proxy.send("GET /private", &[&host, &format!("Cookie: {nonce}; {cookie}")], "").await;
    assert_eq!((response.header("remote-email"), response.header("cookie")), (vec![ADA], vec![]), "{response:?}");
}
