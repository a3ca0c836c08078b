//! An application below another domain than the portal's, behind real reverse proxies.

use crate::interop::gate::{ADA, PAGE, Proxy, Response};
use testkit::browser::Browser;

impl Response {
    /// Returns the address that the browser is sent to, and the first part of the cookie that it gets.
    pub fn sends_to(&self) -> (String, String) {
        let header = |name: &str| {
            let mut headers = self.whole.lines().filter_map(|line| line.split_once(": "));
            headers.find(|(own, _)| own.eq_ignore_ascii_case(name)).map_or("", |(_, value)| value.trim())
        };
        assert_eq!(self.status, 302, "{self:?}");
        (header("location").to_owned(), header("set-cookie").split(';').next().unwrap_or_default().to_owned())
    }
}

/// Gets the cookie for the other domain, for a browser that is signed in to the portal.
pub async fn try_another_domain(proxy: &Proxy, browser: &mut Browser) {
    let shop = format!("Host: shop.example.net:{}", proxy.address.port());
    let (location, start) = proxy.ask("GET /x", &[PAGE, &shop], "").await.sends_to();
    let page = browser.open(location.strip_prefix("https://mfa.example.org").expect("the portal")).await;
    let code = page.attribute("main a", "href").expect("a link");
    let path = &code[code.find("/postern-gate/").expect("a code")..];
    let start = format!("Cookie: {start}");
    let (location, own_pass) = proxy.ask(&format!("GET {path}"), &[PAGE, &shop, &start], "").await.sends_to();
    assert!(location.starts_with("http://shop.example.net") && location.ends_with("/x"), "{location}");
    let answer = proxy.ask("GET /x", &[&shop, &start, &format!("Cookie: {own_pass}")], "").await;
    assert_eq!((answer.status, answer.header("remote-email"), answer.header("cookie").len()), (200, vec![ADA], 0));
}
