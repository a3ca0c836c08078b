//! Applications behind the gate: a browser that is sent to sign in, comes back and is let through, and everything that a
//! reverse proxy may report.

use postern_core::testing::Authenticator;
use reqwest::{Method, RequestBuilder};
use tempfile::NamedTempFile;
use testkit::app::{Backend, TestApp};
use testkit::browser::{Answer, Browser};
use testkit::on_each_store;
use testkit::process::MASTER_KEY;

use crate::http::accounts::{ADA, GRACE, Owner, enter, forms, pending, signed_in};
use crate::http::accounts_step_up::add_key;
use crate::http::journey::{enrol_totp, prove_address, visitor};

pub const PASS: &str = "__Secure-postern-gate";
const IDENTITY: [&str; 5] = ["remote-user", "remote-email", "remote-name", "remote-groups", "remote-level"];

const RULES: &str = r#"
[[rule]]
hosts = "wiki.example.org"
paths = "/public"
allow = "public"

[[rule]]
hosts = "wiki.example.org"
level = 1

[[rule]]
hosts = "code.example.org"
level = 2
fresh = "10m"

[[rule]]
hosts = "root.example.org"
level = 3

[[rule]]
hosts = "shop.example.net"
level = 1

[[rule]]
hosts = "books.example.org"
level = 1
who = "grace.hopper@example.org"
"#;

/// The two families of proxies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    Forwarded,
    Original,
}

pub const FAMILIES: [Family; 2] = [Family::Forwarded, Family::Original];

/// Starts a portal that decides for applications. The file with the rules has to stay.
pub async fn open(backend: Backend, settings: &[(&str, &str)]) -> (TestApp, NamedTempFile) {
    let file = NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), RULES).expect("written");
    let rules = file.path().to_string_lossy().into_owned();
    let own = [
        ("POSTERN_PUBLIC_ORIGIN", "https://door.example.org"),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
        ("POSTERN_GATE_COOKIE_DOMAINS", "example.org, example.net"),
        ("POSTERN_GATE_RULES_FILE", &rules),
    ];
    (TestApp::with(backend, &[&own, settings].concat()).await, file)
}

/// What a proxy asks about a request of `browser`: under the name of the application, with the cookies of its domain.
pub fn asked(app: &TestApp, browser: &Browser, family: Family, method: &str, address: &str) -> RequestBuilder {
    let (scheme, rest) = address.split_once("://").expect("an address");
    let (host, path) = rest.split_at(rest.find('/').expect("a path"));
    let mut proxy = Browser::program(app.address, address.strip_suffix(path).expect("an origin"));
    proxy.cookies = browser.cookies.clone();
    proxy.cookies.retain(|name, _| name == PASS);
    let (route, headers) = match family {
        Family::Forwarded => (
            "/api/v1/forward-auth",
            vec![("method", method), ("proto", scheme), ("host", host), ("uri", path)]
                .into_iter()
                .map(|(name, value)| (format!("x-forwarded-{name}"), value))
                .collect::<Vec<_>>(),
        ),
        Family::Original => (
            "/api/v1/auth-request",
            vec![("x-original-method".to_owned(), method), ("x-original-url".to_owned(), address)],
        ),
    };
    let request = proxy.request(Method::GET, route).header("x-forwarded-for", "192.0.2.7");
    headers.into_iter().fold(request, |request, (name, value)| request.header(name, value))
}

pub async fn send(request: RequestBuilder) -> Answer {
    Browser::program(([127, 0, 0, 1], 1).into(), "https://any.example").send(request).await
}

/// Loads a page of an application.
pub async fn load(app: &TestApp, browser: &Browser, address: &str) -> Answer {
    let answer = send(asked(app, browser, Family::Forwarded, "GET", address).header("accept", "text/html,*/*")).await;
    assert!(answer.cookies().is_empty() && answer.header("cache-control") == Some("no-store"), "{answer:?}");
    answer
}

/// The path on the portal that an application's browser is sent to.
#[track_caller]
pub fn entrance(answer: &Answer) -> String {
    let location = answer.location().unwrap_or_else(|| panic!("not sent anywhere: {answer:?}"));
    location.strip_prefix("https://door.example.org").expect("the portal").to_owned()
}

#[track_caller]
fn assert_leads_to(page: &Answer, address: &str) {
    page.page(200, "You are signed in");
    assert_eq!(page.attribute("main a", "href").as_deref(), Some(address));
    let refresh = page.attribute("meta[http-equiv=refresh]", "content");
    assert_eq!(refresh, Some(format!("0; url={address}")));
}

#[track_caller]
pub fn assert_lets_in(answer: &Answer, email: &str, level: &str) {
    assert_eq!(answer.status, 200, "{answer:?}");
    let identity = IDENTITY.map(|name| answer.header(name).unwrap_or_else(|| panic!("no {name}")));
    assert_eq!((identity[1], identity[2], identity[3], identity[4]), (email, email, "", level));
    assert_eq!(identity[0].is_empty(), email.is_empty());
}

on_each_store! {
    async fn browser_signs_in_and_comes_back_to_the_address_it_asked_for(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let address = "https://wiki.example.org/a%20b?c=d&e=%2F";
        // The first sign-in makes an account, and its page has the way on.
        let mut browser = app.browser();
        let sent = load(&app, &browser, address).await;
        browser.open(&entrance(&sent)).await;
        let page = enter(&app, &mut browser, ADA).await;
        page.page(200, "Your account");
        assert_eq!(page.attributes("main a[href='/gate']", "href").len(), 1);
        assert_leads_to(&browser.open("/gate").await, address);
        assert!(browser.open("/account").await.attributes("main a[href='/gate']", "href").is_empty());

        let mut browser = app.browser();
        let sent = load(&app, &browser, address).await;
        let page = browser.open(&entrance(&sent)).await;
        assert!(page.has_form(forms::SEND), "{}", page.text());
        app.advance(60);
        let page = enter(&app, &mut browser, ADA).await;
        assert_leads_to(&page, address);
        let [cookie] = page.cookies().try_into().expect("one cookie");
        assert!(cookie.starts_with(&format!("{PASS}=")), "{cookie}");
        for rule in ["; Domain=example.org;", "; Path=/;", "; HttpOnly", "; SameSite=Lax", "; Secure", "; Max-Age="] {
            assert!(cookie.contains(rule), "{cookie}");
        }
        let user = load(&app, &browser, address).await;
        assert_lets_in(&user, ADA, "1");
        for family in FAMILIES {
            for method in ["GET", "POST", "HEAD", "OPTIONS", "FOO"] {
                assert_lets_in(&send(asked(&app, &browser, family, method, address)).await, ADA, "1");
            }
        }
        // It opens nothing else.
        let mut thief = app.browser();
        thief.cookies.insert("__Host-postern".to_owned(), browser.cookies[PASS].clone());
        assert_ne!(thief.get("/account").await.status, 200);
        browser.open("/account").await;
        browser.post_form(forms::OUT, &[]).await;
        assert_eq!(load(&app, &browser, address).await.status, 302, "it ends with the session");
    }

    async fn missing_factor_is_asked_for_and_no_other(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut owner = Owner::of(&app, ADA).await;
        let root = "https://root.example.org/";
        let sent = load(&app, &owner.browser, root).await;
        let page = owner.browser.open(&entrance(&sent)).await;
        page.page(403, "root.example.org needs a security key");
        assert_eq!(page.attribute("main a", "href").as_deref(), Some("https://door.example.org/security-keys"));

        let mut browser = owner.again(&app, ADA).await;
        add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
        let page = browser.open(&entrance(&sent)).await;
        page.page(200, "Confirm it");
        assert!(page.text().contains("root.example.org") && !page.has_form(forms::STEP_UP), "{}", page.text());
        assert_eq!(page.attributes("a[href^='/step-up?']", "href"), [""; 0], "nothing else helps");

        // Ten minutes after the last factor, the other application asks for any of them.
        let code = "https://code.example.org/x";
        let sent = load(&app, &browser, code).await;
        assert_leads_to(&browser.open(&entrance(&sent)).await, code);
        assert_lets_in(&load(&app, &browser, code).await, ADA, "2");
        app.advance(601);
        let sent = load(&app, &browser, code).await;
        browser.open(&entrance(&sent)).await.page(200, "Confirm it");
        let page = browser.open("/step-up?with=totp").await;
        let digits = owner.next_code(&app);
        let page = browser.submit(&page, forms::STEP_UP, &[("code", &digits)]).await;
        assert_leads_to(&page, code);
        assert_lets_in(&load(&app, &browser, code).await, ADA, "2");
        assert_eq!(load(&app, &browser, root).await.status, 302);
    }

    async fn account_that_no_rule_names_is_refused_on_a_page(backend: Backend) {
        let (app, _rules) = open(backend, &[("POSTERN_GATE_REMOTE_USER", "email")]).await;
        let books = "https://books.example.org/";
        let mut ada = signed_in(&app, ADA).await;
        let sent = load(&app, &ada, books).await;
        ada.open(&entrance(&sent)).await.page(403, "You do not have access to books.example.org");
        let wiki = load(&app, &ada, "https://wiki.example.org/").await;
        ada.open(&entrance(&wiki)).await;
        load(&app, &ada, books).await.page(403, "You do not have access to books.example.org");
        send(asked(&app, &ada, Family::Original, "GET", books)).await.problem(403, "gate-closed");
        let mut grace = signed_in(&app, GRACE).await;
        let sent = load(&app, &grace, books).await;
        assert_leads_to(&grace.open(&entrance(&sent)).await, books);
        let answer = load(&app, &grace, books).await;
        assert_eq!(answer.header("remote-user"), Some(GRACE));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn strangers_cannot_ask_through_the_proxy_of_the_portal() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let ask = |under: &str| {
        let request = Browser::program(app.address, under).request(Method::GET, "/api/v1/auth-request");
        send(request.header("x-original-method", "GET").header("x-original-url", "https://wiki.example.org/public"))
    };
    ask("https://Door.example.org:443").await.problem(403, "gate-closed");
    assert_eq!(ask("http://postern.internal:3000").await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn every_instance_knows_a_session_until_it_ends() {
    let (mut app, _rules) = open(Backend::redis(), &[]).await;
    let mut ada = signed_in(&app, ADA).await;
    let address = "https://wiki.example.org/";
    let sent = load(&app, &ada, address).await;
    ada.open(&entrance(&sent)).await;
    app.address = app.spawn_process();
    assert_lets_in(&load(&app, &ada, address).await, ADA, "1");
    ada.open("/account").await;
    ada.post_form(forms::OUT, &[]).await;
    assert_eq!(load(&app, &ada, address).await.status, 302);
}

#[tokio::test(flavor = "multi_thread")]
async fn level_of_a_visitor_opens_nothing() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut browser = visitor(&app).await;
    prove_address(&app, &mut browser, 1).await;
    enrol_totp(&app, &mut browser).await;
    assert_eq!(browser.api_get("/session").await.expect(200)["level"], 2);
    let sent = load(&app, &browser, "https://wiki.example.org/").await;
    let page = browser.open(&entrance(&sent)).await;
    assert!(page.has_form(forms::SEND) && !browser.cookies.contains_key(PASS), "{}", page.text());
    // Nor does an account whose second factor is outstanding.
    Owner::of(&app, GRACE).await;
    app.advance(60);
    let mut browser = pending(&app, GRACE).await;
    browser.open(&entrance(&sent)).await.page(200, "Confirm your second factor");
    assert!(!browser.cookies.contains_key(PASS));
}

#[tokio::test(flavor = "multi_thread")]
async fn session_that_is_over_is_replaced_before_the_sign_in() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let address = "https://wiki.example.org/";
    let mut browser = signed_in(&app, ADA).await;
    let sent = load(&app, &browser, address).await;
    browser.open(&entrance(&sent)).await;
    app.advance(3_601);
    let sent = load(&app, &browser, address).await;
    let page = browser.open(&entrance(&sent)).await;
    assert!(page.has_form(forms::SEND), "{}", page.text());
    assert_leads_to(&enter(&app, &mut browser, ADA).await, address);
    app.advance(3_601);
    browser.open(&entrance(&sent)).await.page(410, "Open the application again");
}

#[tokio::test(flavor = "multi_thread")]
async fn programs_are_answered_with_a_problem_and_pages_with_a_way_to_sign_in() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let (browser, address) = (app.browser(), "https://wiki.example.org/");
    for (family, status) in [(Family::Forwarded, 302), (Family::Original, 401)] {
        let asked = |method| asked(&app, &browser, family, method, address);
        let page = send(asked("GET").header("accept", "text/html")).await;
        assert_eq!(page.status, status);
        let location = page.header("location").expect("a location");
        assert!(location.starts_with("https://door.example.org/gate?ticket=") && location.len() < 1_000, "{location}");
        for request in [
            asked("GET"),
            asked("GET").header("accept", "application/json"),
            asked("GET").header("accept", "text/html").header("x-requested-with", "XMLHttpRequest"),
            asked("GET").header("accept", "text/html").header("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ=="),
            asked("POST").header("accept", "text/html"),
            asked("HEAD").header("accept", "text/html"),
        ] {
            let answer = send(request).await;
            answer.problem(401, "sign-in-needed");
            assert!(answer.header("location").is_none(), "{answer:?}");
        }
        let unknown = super::gate::asked(&app, &browser, family, "GET", "https://evil.example/");
        send(unknown.header("accept", "text/html")).await.page(403, "This page is not available");
        let odd = super::gate::asked(&app, &browser, family, "GET", "https://wiki.example.org/public/%2e%2e/x");
        assert_eq!(send(odd.header("accept", "text/html")).await.status, status);
        let unescaped = super::gate::asked(&app, &browser, family, "GET", "https://wiki.example.org/public?q=müller");
        assert_lets_in(&send(unescaped).await, "", "");
        let public = super::gate::asked(&app, &browser, family, "POST", "https://wiki.example.org/public/x");
        assert_lets_in(&send(public).await, "", "");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn application_gets_all_cookies_but_the_pass() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let address = "https://wiki.example.org/";
    let mut ada = signed_in(&app, ADA).await;
    let sent = load(&app, &ada, address).await;
    ada.open(&entrance(&sent)).await;
    let with = |lines: &[String]| {
        let request = asked(&app, &app.browser(), Family::Forwarded, "GET", address);
        send(lines.iter().fold(request, |request, line| request.header("cookie", line)))
    };
    let own = format!("{PASS}={}", ada.cookies[PASS]);
    let long = format!("b={}", "x".repeat(6_000));
    let answer = with(&["a=1".to_owned(), format!("{own}; {long}"), format!("{PASS}=junk; c=2")]).await;
    assert_lets_in(&answer, ADA, "1");
    assert_eq!(answer.header("cookie"), Some(&*format!("a=1; {long}; c=2")));
    // A pass of another session beside it could be somebody else's.
    let mut grace = signed_in(&app, GRACE).await;
    grace.open(&entrance(&sent)).await;
    let both = with(&[own.clone(), format!("{PASS}={}", grace.cookies[PASS])]).await;
    both.problem(401, "sign-in-needed");
    assert_lets_in(&with(&[own.clone(), own]).await, ADA, "1");
}

#[tokio::test(flavor = "multi_thread")]
async fn cookie_that_does_not_come_back_is_explained_instead_of_looping() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut browser = signed_in(&app, ADA).await;
    let none = app.browser();
    for (address, keeps, why) in [
        (
            "http://wiki.example.org/",
            true,
            "You are signed in, but wiki.example.org was opened without https, and browsers send the cookie for the sign-in only over https. Open the address with https. If you did, its reverse proxy reports the wrong scheme.",
        ),
        (
            "https://wiki.example.org/",
            true,
            "You are signed in and your browser has the cookie for the sign-in, but it does not arrive. The reverse proxy of wiki.example.org has to pass on the Cookie header when it asks this portal.",
        ),
        (
            "https://wiki.example.org/",
            false,
            "You are signed in, but your browser did not keep the cookie for the sign-in. Allow cookies and try again. If they are allowed, browsers accept no cookies for the domain that the operator configured (gate.cookie_domains).",
        ),
    ] {
        let sent = load(&app, &none, address).await;
        app.advance(1);
        assert_leads_to(&browser.open(&entrance(&sent)).await, address);
        if !keeps {
            browser.cookies.remove(PASS);
        }
        let sent = load(&app, &none, address).await;
        let page = browser.open(&entrance(&sent)).await;
        page.page(200, "wiki.example.org does not recognise you");
        assert!(page.text().contains(&why) && page.attribute("meta[http-equiv=refresh]", "content").is_none());
        assert_eq!(page.attribute("main a", "href").as_deref(), Some(address));
    }
    // Two tabs that were opened before the first cookie are no loop.
    let tabs =
        [load(&app, &none, "https://wiki.example.org/1").await, load(&app, &none, "https://wiki.example.org/2").await];
    app.advance(1);
    assert_leads_to(&browser.open(&entrance(&tabs[0])).await, "https://wiki.example.org/1");
    assert_leads_to(&browser.open(&entrance(&tabs[1])).await, "https://wiki.example.org/2");
}

#[tokio::test(flavor = "multi_thread")]
async fn only_trusted_proxies_are_answered_and_each_family_reads_its_own_headers() {
    let (strict, _rules) = open(Backend::Embedded, &[("POSTERN_TRUSTED_PROXIES", "")]).await;
    let public = "https://wiki.example.org/public";
    for family in FAMILIES {
        send(asked(&strict, &strict.browser(), family, "GET", public)).await.problem(403, "gate-closed");
    }
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let browser = app.browser();
    // What a client sends of the other family changes nothing, nor does the query of the route itself.
    let mut spoofed = asked(&app, &browser, Family::Forwarded, "GET", "https://wiki.example.org/");
    spoofed = spoofed.header("x-original-url", public).header("x-original-method", "GET").header("forwarded", "host=x");
    let mut spoofed = spoofed.build().expect("a request");
    spoofed.url_mut().set_query(Some("x-forwarded-uri=/public&level=0"));
    app.program().execute(spoofed).await.problem(401, "sign-in-needed");
    let mut spoofed = asked(&app, &browser, Family::Original, "GET", "https://wiki.example.org/");
    for (name, value) in [("method", "GET"), ("proto", "https"), ("host", "wiki.example.org"), ("uri", "/public")] {
        spoofed = spoofed.header(format!("x-forwarded-{name}"), value);
    }
    send(spoofed).await.problem(401, "sign-in-needed");
    for (family, name) in [(Family::Forwarded, "x-forwarded-uri"), (Family::Original, "x-original-url")] {
        send(asked(&app, &browser, family, "GET", public).header(name, public)).await.problem(403, "gate-closed");
    }
}
