//! Cross-domain forward auth with real reverse proxies.

use crate::interop::gate::{ACCEPT_HTML, ADA, Proxy, Response};
use testkit::browser::Browser;

impl Response {
    /// Returns the redirect target and the `name=value` part of `Set-Cookie`.
    pub fn redirect_and_cookie(&self) -> (String, String) {
        let header = |name: &str| {
            let mut headers = self.raw_text.lines().filter_map(|line| line.split_once(": "));
            headers.find(|(key, _)| key.eq_ignore_ascii_case(name)).map_or("", |(_, value)| value.trim())
        };
        assert_eq!(self.status, 302, "{self:?}");
        (header("location").to_owned(), header("set-cookie").split(';').next().unwrap_or_default().to_owned())
    }
}

/// Checks that a signed-in browser obtains a forward auth cookie for a second domain.
pub async fn check_other_domain(proxy: &Proxy, browser: &mut Browser) {
    let shop = format!("Host: shop.example.net:{}", proxy.address.port());
    let (location, state_cookie) = proxy.send("GET /x", &[ACCEPT_HTML, &shop], "").await.redirect_and_cookie();
    let page = browser.open(location.strip_prefix("https://mfa.example.org").expect("the portal")).await;
    let code = page.attribute("main a", "href").expect("a link");
    let path = &code[code.find("/postern-gate/").expect("a code")..];
    let state_cookie = format!("Cookie: {state_cookie}");
    let (location, domain_cookie) =
        proxy.send(&format!("GET {path}"), &[ACCEPT_HTML, &shop, &state_cookie], "").await.redirect_and_cookie();
    assert!(location.starts_with("http://shop.example.net") && location.ends_with("/x"), "{location}");
    let response = proxy.send("GET /x", &[&shop, &state_cookie, &format!("Cookie: {domain_cookie}")], "").await;
    assert_eq!(
        (response.status, response.header("remote-email"), response.header("cookie").len()),
        (200, vec![ADA], 0)
    );
}
