//! Applications below another domain than the portal's, for which the portal cannot set a cookie.

use testkit::on_each_store;

use crate::http::accounts::{ADA, signed_in};
use crate::http::gate::{FAMILIES, PASS, asked, assert_lets_in, open, send};

on_each_store! {
    async fn host_of_another_domain_gets_the_cookie_by_a_code_for_one_browser(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut browser = signed_in(&app, ADA).await;
        let (address, start_page) = ("https://shop.example.net/a?b=c", "https://shop.example.net/");
        for family in FAMILIES {
            app.advance(121);
            let ask = async |address: &str, cookie: &str| {
                let request = asked(&app, &app.browser(), family, "GET", address);
                let answer = send(request.header("accept", "text/html").header("cookie", cookie)).await;
                let cookie = answer.cookies().pop().unwrap_or_default();
                (answer.header("location").unwrap_or_default().to_owned(), cookie, answer)
            };
            let (entrance, start, _) = ask(address, "other=1").await;
            assert!(start.starts_with("__Host-postern-gate-start=") && !start.contains("Domain"), "{start}");
            let start = start.split(';').next().expect("a cookie");
            assert!(ask(address, start).await.1.starts_with(start), "another tab keeps it");
            let entrance = entrance.strip_prefix("https://door.example.org").expect("the portal");
            app.advance(1);
            let mut code = async || {
                let page = browser.open(entrance).await;
                page.page(200, "You are signed in");
                assert_eq!(page.cookies(), [""; 0]);
                page.attribute("main a", "href").expect("a link")
            };

            let first = code().await;
            assert!(first.starts_with("https://shop.example.net/postern-gate/pass/"), "{first}");
            let (location, pass, _) = ask(&first, start).await;
            assert_eq!(location, address);
            assert!(pass.starts_with(PASS) && pass.contains("; Domain=example.net;"), "{pass}");
            let pass = pass.split(';').next().expect("a cookie");
            assert_lets_in(&ask(address, &format!("{start}; {pass}; a=1")).await.2, ADA, "1");
            assert_ne!(ask("https://wiki.example.org/", pass).await.2.status, 200, "it is for one domain");

            let late = code().await;
            app.advance(121);
            let elsewhere = code().await.replace("shop.example.net", "wiki.example.org");
            for (code, cookie, next) in [
                (first, start, start_page),
                (late, start, start_page),
                (code().await, "other=1", start_page),
                (elsewhere, start, "https://wiki.example.org/"),
            ] {
                let (location, cookie, answer) = ask(&code, cookie).await;
                assert_eq!((location.as_str(), cookie.as_str()), (next, ""), "{answer:?}");
            }

            // A stranger on the way could read a code that is sent without encryption.
            app.advance(121);
            let (entrance, _, _) = ask("http://shop.example.net:81/a", start).await;
            let page = browser.open(entrance.strip_prefix("https://door.example.org").expect("the portal")).await;
            let code = page.attribute("main a", "href").expect("a link");
            assert!(code.starts_with("https://shop.example.net:81/postern-gate/pass/"), "{code}");
        }
    }
}
