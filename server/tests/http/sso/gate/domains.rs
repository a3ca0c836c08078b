//! Cross-domain forward auth, where the portal cannot set a cookie for the application's domain.

use testkit::account::{ADA, signed_in};
use testkit::on_each_store;

use crate::sso::gate::flow::{FAMILIES, GATE_COOKIE, assert_allowed, auth_request, open, send};

on_each_store! {
    async fn cross_domain_sign_in_uses_single_use_browser_bound_code(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut browser = signed_in(&app, ADA).await;
        let address = "https://shop.example.net/a?b=c";
        let start_page = "https://shop.example.net/";
        for family in FAMILIES {
            app.advance(121);
            let check_auth = async |address: &str, cookie: &str| {
                let request = auth_request(&app, &app.browser(), family, "GET", address);
                let response = send(request.header("accept", "text/html").header("cookie", cookie)).await;
                let cookie = response.cookies().pop().unwrap_or_default();
                (response.header("location").unwrap_or_default().to_owned(), cookie, response)
            };
            let (portal_url, start, _) = check_auth(address, "other=1").await;
            assert!(start.starts_with("__Host-postern-gate-start=") && !start.contains("Domain"), "{start}");
            let start = start.split(';').next().expect("a cookie");
            assert!(check_auth(address, start).await.1.starts_with(start), "another tab keeps it");
            let portal_url = portal_url.strip_prefix("https://door.example.org").expect("the portal");
            app.advance(1);
            let mut code = async || {
                let page = browser.open(portal_url).await;
                page.page(200, "You are signed in");
                assert_eq!(page.cookies(), [""; 0]);
                page.attribute("main a", "href").expect("a link")
            };

            let first = code().await;
            assert!(first.starts_with("https://shop.example.net/postern-gate/pass/"), "{first}");
            let (location, gate_cookie, _) = check_auth(&first, start).await;
            assert_eq!(location, address);
            assert!(gate_cookie.starts_with(GATE_COOKIE) && gate_cookie.contains("; Domain=example.net;"), "{gate_cookie}");
            let gate_cookie = gate_cookie.split(';').next().expect("a cookie");
            assert_allowed(&check_auth(address, &format!("{start}; {gate_cookie}; a=1")).await.2, ADA, "1");
            assert_ne!(check_auth("https://wiki.example.org/", gate_cookie).await.2.status, 200, "it is for one domain");

            let expired = code().await;
            app.advance(121);
            let wrong_host = code().await.replace("shop.example.net", "wiki.example.org");
            for (code, cookie, next) in [
                (first, start, start_page),
                (expired, start, start_page),
                (code().await, "other=1", address),
                (wrong_host, start, "https://wiki.example.org/"),
            ] {
                let (location, cookie, response) = check_auth(&code, cookie).await;
                assert_eq!((location.as_str(), cookie.as_str()), (next, ""), "{response:?}");
            }

            // The exchange code is sent over HTTPS even if the original URL was plain HTTP.
            app.advance(121);
            let (portal_url, _, _) = check_auth("http://shop.example.net:81/a", start).await;
            let page = browser.open(portal_url.strip_prefix("https://door.example.org").expect("the portal")).await;
            let code = page.attribute("main a", "href").expect("a link");
            assert!(code.starts_with("https://shop.example.net:81/postern-gate/pass/"), "{code}");
        }
    }
}
