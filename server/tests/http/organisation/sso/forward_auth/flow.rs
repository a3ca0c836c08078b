//! Forward auth: the browser sign-in flow and auth subrequests from reverse proxies.

use postern_testing::Authenticator;
use reqwest::{Method, RequestBuilder};
use serde_json::json;
use tempfile::NamedTempFile;
use testkit::account::{
    ADA, GRACE, Owner, codes_sent_to, forms, pass_email_step_on, pending_sign_in, signed_in, wait_for_code,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::process::MASTER_KEY;
use testkit::visit::{enrol_totp, verify_address, visitor};

use crate::sign_in::step_up::add_key;

pub const GATE_COOKIE: &str = "__Secure-postern-gate";
const IDENTITY_HEADERS: [&str; 5] = ["remote-user", "remote-email", "remote-name", "remote-groups", "remote-level"];

const RULES: &str = r#"
[[rule]]
hosts = "wiki.example.org"
paths = "/public"
allow = "public"

[[rule]]
hosts = "wiki.example.org"
paths = "/settings"
methods = "POST"
level = 2
fresh = "10m"
who = "everyone"

[[rule]]
hosts = "wiki.example.org"
level = 1
who = "everyone"

[[rule]]
hosts = "code.example.org"
level = 2
fresh = "10m"
who = "everyone"

[[rule]]
hosts = "root.example.org"
level = 3
who = "everyone"

[[rule]]
hosts = "shop.example.net"
level = 1
who = "everyone"

[[rule]]
hosts = "books.example.org"
level = 1
who = "grace.hopper@example.org"

[[rule]]
hosts = "hr.example.org"
level = 1
who = ["group:payroll", "grace.hopper@example.org"]

[[rule]]
hosts = "intranet.example.org"
level = 1
who = "@example.org"
"#;

/// The headers that a proxy sends: `X-Forwarded-*` or `X-Original-*`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProxyFamily {
    Forwarded,
    Original,
}

pub const FAMILIES: [ProxyFamily; 2] = [ProxyFamily::Forwarded, ProxyFamily::Original];

/// Starts a portal with forward-auth rules. The rules file is deleted when the returned handle is dropped.
pub async fn open(backend: Backend, settings: &[(&str, &str)]) -> (TestApp, NamedTempFile) {
    let file = NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), RULES).expect("written");
    let rules = file.path().to_string_lossy().into_owned();
    let defaults = [
        ("POSTERN_PUBLIC_ORIGIN", "https://door.example.org"),
        ("POSTERN_MASTER_KEY", MASTER_KEY),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
        ("POSTERN_GATE_COOKIE_DOMAINS", "example.org, example.net"),
        ("POSTERN_GATE_RULES_FILE", &rules),
    ];
    (TestApp::with(backend, &[&defaults, settings].concat()).await, file)
}

/// Builds the auth subrequest that a proxy would send for `browser`. Only the gate cookie is included.
pub fn auth_request(
    app: &TestApp,
    browser: &Browser,
    family: ProxyFamily,
    method: &str,
    address: &str,
) -> RequestBuilder {
    let (scheme, rest) = address.split_once("://").expect("an address");
    let (host, path) = rest.split_at(rest.find('/').expect("a path"));
    let mut proxy = Browser::api_client(app.address, address.strip_suffix(path).expect("an origin"));
    proxy.cookies = browser.cookies.clone();
    proxy.cookies.retain(|name, _| name == GATE_COOKIE);
    let (route, headers) = match family {
        ProxyFamily::Forwarded => (
            "/api/v1/forward-auth",
            vec![("method", method), ("proto", scheme), ("host", host), ("uri", path)]
                .into_iter()
                .map(|(name, value)| (format!("x-forwarded-{name}"), value))
                .collect::<Vec<_>>(),
        ),
        ProxyFamily::Original => (
            "/api/v1/auth-request",
            vec![("x-original-method".to_owned(), method), ("x-original-url".to_owned(), address)],
        ),
    };
    let request = proxy.request(Method::GET, route).header("x-forwarded-for", "192.0.2.7");
    headers.into_iter().fold(request, |request, (name, value)| request.header(name, value.as_bytes()))
}

pub async fn send(request: RequestBuilder) -> TestResponse {
    Browser::api_client(([127, 0, 0, 1], 1).into(), "https://any.example").send(request).await
}

/// Sends the forward-auth subrequest for a browser navigation to `address`.
pub async fn navigate(app: &TestApp, browser: &Browser, address: &str) -> TestResponse {
    let response =
        send(auth_request(app, browser, ProxyFamily::Forwarded, "GET", address).header("accept", "text/html,*/*"))
            .await;
    let is_nonce = |cookie: &String| response.status != 200 && cookie.starts_with("__Host-postern-gate-start=");
    assert!(
        response.cookies().iter().all(is_nonce) && response.header("cache-control") == Some("no-store"),
        "{response:?}"
    );
    response
}

pub async fn ask_forward_auth(app: &TestApp, url: &str, cookie: &str) -> TestResponse {
    let request = auth_request(app, &app.browser(), ProxyFamily::Forwarded, "GET", url);
    send(request.header("accept", "text/html").header("cookie", cookie)).await
}

/// Goes through the exchange, and returns the gate cookie as `name=value`.
pub async fn fetch_gate_cookie(app: &TestApp, browser: &mut Browser, url: &str) -> String {
    let cookie_of = |response: &TestResponse| response.cookies()[0].split(';').next().expect("a cookie").to_owned();

    let redirect = ask_forward_auth(app, url, "other=1").await;
    let page = browser.get(&portal_path(&redirect)).await;
    let exchange = page.location().or_else(|| page.attribute("main a", "href")).expect("a way back");
    cookie_of(&ask_forward_auth(app, &exchange, &cookie_of(&redirect)).await)
}

/// Returns the portal path that the response redirects to.
#[track_caller]
pub fn portal_path(response: &TestResponse) -> String {
    let location = response.location().unwrap_or_else(|| panic!("not sent anywhere: {response:?}"));
    location.strip_prefix("https://door.example.org").expect("the portal").to_owned()
}

#[track_caller]
pub fn assert_returns_to(page: &TestResponse, address: &str) {
    page.page(200, "You are signed in");
    assert_eq!(page.attribute("main a", "href").as_deref(), Some(address));
    let refresh = page.attribute("meta[http-equiv=refresh]", "content");
    assert_eq!(refresh, Some(format!("0; url={address}")));
}

#[track_caller]
pub fn assert_allowed(response: &TestResponse, email: &str, level: &str) {
    assert_eq!(response.status, 200, "{response:?}");
    let identity = IDENTITY_HEADERS.map(|name| response.header(name).unwrap_or_else(|| panic!("no {name}")));
    assert_eq!((identity[1], identity[2], identity[3], identity[4]), (email, email, "", level));
    assert_eq!(identity[0].is_empty(), email.is_empty());
}

#[tokio::test]
async fn access_by_domain_asks_a_passkey_user_for_an_email_code_after_90_days() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let address = "https://intranet.example.org/";
    let mut key = Authenticator::new(1);
    add_key(&mut signed_in(&app, ADA).await, &mut key).await;
    app.advance(91 * 24 * 3_600);
    let mut browser = app.browser();
    let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
    let assertion = key.get(&options, &browser.origin, |_| {});
    browser.api(Method::PUT, "/passkeys/authentication", assertion).await.expect(200);

    let page = browser.open(&portal_path(&navigate(&app, &browser, address).await)).await;
    let codes = codes_sent_to(&app, ADA).len();
    let page = browser.submit(&page, forms::STEP_UP_SEND, &[]).await;
    let code = wait_for_code(&app, ADA, codes).await;
    assert_returns_to(&browser.submit(&page, forms::STEP_UP_CHECK, &[("code", &code)]).await, address);
    assert_allowed(&navigate(&app, &browser, address).await, ADA, "2");
}

#[tokio::test(flavor = "multi_thread")]
async fn address_set_by_an_admin_needs_an_email_code_for_applications_and_api_keys() {
    let (app, _rules) = open(Backend::redis(), &[]).await;
    let address = "https://wiki.example.org/";
    let mut key = Authenticator::new(1);
    add_key(&mut signed_in(&app, ADA).await, &mut key).await;
    let (services, _) = postern::open::open_for_command(&app.config()).await.expect("a portal");
    services.admin.accounts().set_address(&ADA, &GRACE.parse().expect("an address")).await.expect("the address is set");
    let mut browser = app.browser();
    let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
    let assertion = key.get(&options, &browser.origin, |_| {});
    browser.api(Method::PUT, "/passkeys/authentication", assertion).await.expect(200);

    assert!(browser.open("/api-keys").await.has_form(forms::STEP_UP_SEND));
    let page = browser.open(&portal_path(&navigate(&app, &browser, address).await)).await;
    let codes = codes_sent_to(&app, GRACE).len();
    let page = browser.submit(&page, forms::STEP_UP_SEND, &[]).await;
    let code = wait_for_code(&app, GRACE, codes).await;
    assert_returns_to(&browser.submit(&page, forms::STEP_UP_CHECK, &[("code", &code)]).await, address);
    assert_allowed(&navigate(&app, &browser, address).await, GRACE, "2");
    browser.open("/api-keys").await.page(200, "MFA API keys");
}

on_each_store! {
    async fn browser_returns_to_original_url_after_sign_in(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let address = "https://wiki.example.org/a%20b?c=d&e=%2F";
        // A sign-up leads straight to the application, as a later sign-in does.
        let mut browser = app.browser();
        let redirect = navigate(&app, &browser, address).await;
        let page = browser.open(&portal_path(&redirect)).await;
        let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;
        assert_returns_to(&page, address);

        let mut browser = app.browser();
        let redirect = navigate(&app, &browser, address).await;
        let page = browser.open(&portal_path(&redirect)).await;
        assert!(page.has_form(forms::SEND), "{}", page.text());
        app.advance(60);
        let page = pass_email_step_on(&app, &mut browser, &page, ADA).await;
        assert_returns_to(&page, address);
        let [cookie] = page.cookies().try_into().expect("one cookie");
        assert!(cookie.starts_with(&format!("{GATE_COOKIE}=")), "{cookie}");
        for rule in ["Domain=example.org", "Path=/", "HttpOnly", "SameSite=Lax", "Secure"] {
            assert!(cookie.split("; ").any(|part| part == rule), "{cookie}");
        }
        assert!(!cookie.contains("Max-Age"), "it ends with the browser: {cookie}");
        let user = navigate(&app, &browser, address).await;
        assert_allowed(&user, ADA, "1");
        for family in FAMILIES {
            for method in ["GET", "POST", "HEAD", "OPTIONS", "FOO"] {
                assert_allowed(&send(auth_request(&app, &browser, family, method, address)).await, ADA, "1");
            }
        }
        // The gate cookie is not valid as a session cookie.
        let mut attacker = app.browser();
        attacker.cookies.insert("__Host-postern".to_owned(), browser.cookies[GATE_COOKIE].clone());
        assert_ne!(attacker.get("/account").await.status, 200);
        browser.open("/account").await;
        browser.post_form(forms::SIGN_OUT, &[]).await;
        assert_eq!(navigate(&app, &browser, address).await.status, 302, "it ends with the session");
    }

    async fn step_up_offers_only_factors_that_satisfy_access_rule(backend: Backend) {
        let (app, _rules) = open(backend, &[]).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let root_url = "https://root.example.org/";
        let redirect = navigate(&app, &owner.browser, root_url).await;
        let page = owner.browser.open(&portal_path(&redirect)).await;
        page.page(200, "Add a passkey");
        assert!(page.text().contains("To open root.example.org, you need a passkey"), "{}", page.text());
        assert!(!page.text().contains("Use an authenticator app"), "{}", page.text());

        let mut browser = owner.sign_in_again(&app, ADA).await;
        add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
        let page = browser.open(&portal_path(&redirect)).await;
        page.page(200, "Confirm it");
        assert!(page.text().contains("root.example.org") && !page.has_form(forms::STEP_UP), "{}", page.text());
        assert_eq!(page.attributes("a[href^='/step-up?']", "href"), [""; 0], "nothing else helps");

        // This rule requires a step-up with any second factor after ten minutes.
        let code_url = "https://code.example.org/x";
        let redirect = navigate(&app, &browser, code_url).await;
        assert_returns_to(&browser.open(&portal_path(&redirect)).await, code_url);
        assert_allowed(&navigate(&app, &browser, code_url).await, ADA, "2");
        app.advance(601);
        let redirect = navigate(&app, &browser, code_url).await;
        let page = browser.open(&portal_path(&redirect)).await;
        page.page(200, "Confirm it");
        let page = browser.submit(&page, "/forms/step-up/switch", &[("kind", "totp")]).await;
        let digits = owner.next_code(&app);
        let page = browser.submit(&page, forms::STEP_UP, &[("code", &digits)]).await;
        assert_returns_to(&page, code_url);
        assert_allowed(&navigate(&app, &browser, code_url).await, ADA, "2");
        assert_eq!(navigate(&app, &browser, root_url).await.status, 302);
    }

    async fn account_without_matching_rule_gets_403_page(backend: Backend) {
        let (app, _rules) = open(backend, &[("POSTERN_GATE_REMOTE_USER", "email")]).await;
        let books_url = "https://books.example.org/";
        let mut ada = signed_in(&app, ADA).await;

        let redirect = navigate(&app, &ada, books_url).await;
        ada.open(&portal_path(&redirect)).await.page(403, "You do not have access to books.example.org");

        let wiki = navigate(&app, &ada, "https://wiki.example.org/").await;
        ada.open(&portal_path(&wiki)).await;
        navigate(&app, &ada, books_url).await.page(403, "You do not have access to books.example.org");
        send(auth_request(&app, &ada, ProxyFamily::Original, "GET", books_url)).await.problem(403, "gate-closed");

        let mut grace = signed_in(&app, GRACE).await;
        let redirect = navigate(&app, &grace, books_url).await;
        assert_returns_to(&grace.open(&portal_path(&redirect)).await, books_url);
        let response = navigate(&app, &grace, books_url).await;
        assert_eq!(response.header("remote-user"), Some(GRACE));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn auth_request_on_public_host_is_rejected() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let check_auth = |origin: &str| {
        let request = Browser::api_client(app.address, origin).request(Method::GET, "/api/v1/auth-request");
        send(request.header("x-original-method", "GET").header("x-original-url", "https://wiki.example.org/public"))
    };
    check_auth("https://Door.example.org:443").await.problem(403, "gate-closed");
    assert_eq!(check_auth("http://postern.internal:3000").await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn gate_cookie_works_on_second_instance_until_sign_out() {
    let (mut app, _rules) = open(Backend::redis(), &[]).await;
    let mut ada = signed_in(&app, ADA).await;
    let address = "https://wiki.example.org/";
    let redirect = navigate(&app, &ada, address).await;
    ada.open(&portal_path(&redirect)).await;
    app.address = app.spawn_process();

    assert_allowed(&navigate(&app, &ada, address).await, ADA, "1");

    ada.open("/account").await;
    ada.post_form(forms::SIGN_OUT, &[]).await;
    assert_eq!(navigate(&app, &ada, address).await.status, 302);
}

#[tokio::test(flavor = "multi_thread")]
async fn anonymous_session_is_denied_by_forward_auth() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut browser = visitor(&app).await;
    verify_address(&app, &mut browser, 1).await;
    enrol_totp(&app, &mut browser).await;
    assert_eq!(browser.api_get("/session").await.expect(200)["level"], 2);

    let redirect = navigate(&app, &browser, "https://wiki.example.org/").await;
    let page = browser.open(&portal_path(&redirect)).await;
    assert!(page.has_form(forms::SEND) && !browser.cookies.contains_key(GATE_COOKIE), "{}", page.text());

    // Access is also denied while the second factor is pending.
    Owner::sign_up(&app, GRACE).await;
    app.advance(60);
    let mut browser = pending_sign_in(&app, GRACE).await;
    browser.open(&portal_path(&redirect)).await.page(200, "Confirm with a second method");
    assert!(!browser.cookies.contains_key(GATE_COOKIE));
}

#[tokio::test(flavor = "multi_thread")]
async fn expired_session_is_replaced_before_sign_in() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let address = "https://wiki.example.org/";
    let mut browser = signed_in(&app, ADA).await;
    let redirect = navigate(&app, &browser, address).await;
    browser.open(&portal_path(&redirect)).await;
    app.advance(3_601);
    let redirect = navigate(&app, &browser, address).await;

    let page = browser.open(&portal_path(&redirect)).await;
    assert!(page.has_form(forms::SEND), "{}", page.text());
    assert_returns_to(&pass_email_step_on(&app, &mut browser, &page, ADA).await, address);

    app.advance(3_601);
    let page = browser.open(&portal_path(&redirect)).await;
    assert_returns_to(&pass_email_step_on(&app, &mut browser, &page, ADA).await, address);
}

#[tokio::test(flavor = "multi_thread")]
async fn unauthenticated_api_client_gets_401_and_browser_gets_sign_in_location() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let browser = app.browser();
    let address = "https://wiki.example.org/";

    for (family, status) in [(ProxyFamily::Forwarded, 302), (ProxyFamily::Original, 401)] {
        let with_method = |method| auth_request(&app, &browser, family, method, address);
        let page = send(with_method("GET").header("accept", "text/html")).await;

        assert_eq!(page.status, status);
        let location = page.header("location").expect("a location");
        assert!(location.starts_with("https://door.example.org/gate?ticket=") && location.len() < 1_000, "{location}");

        for request in [
            with_method("GET"),
            with_method("GET").header("accept", "application/json"),
            with_method("GET").header("accept", "text/html").header("x-requested-with", "XMLHttpRequest"),
            with_method("GET").header("accept", "text/html").header("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ=="),
            with_method("POST").header("accept", "text/html").header("sec-fetch-mode", "cors"),
            with_method("PUT").header("accept", "text/html"),
            with_method("HEAD").header("accept", "text/html"),
        ] {
            let response = send(request).await;
            response.problem(401, "sign-in-needed");
            assert!(response.header("location").is_none(), "{response:?}");
        }

        let unknown = auth_request(&app, &browser, family, "GET", "https://evil.example/");
        send(unknown.header("accept", "text/html")).await.page(403, "This page is not available");

        let invalid = auth_request(&app, &browser, family, "GET", "https://wiki.example.org/public/%2e%2e/x");
        assert_eq!(send(invalid.header("accept", "text/html")).await.status, status);

        let unescaped = auth_request(&app, &browser, family, "GET", "https://wiki.example.org/public?q=müller");
        assert_allowed(&send(unescaped).await, "", "");

        let public = auth_request(&app, &browser, family, "POST", "https://wiki.example.org/public/x");
        assert_allowed(&send(public).await, "", "");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn application_gets_all_cookies_except_gate_cookie() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let address = "https://wiki.example.org/";
    let mut ada = signed_in(&app, ADA).await;
    let redirect = navigate(&app, &ada, address).await;
    ada.open(&portal_path(&redirect)).await;
    let send_cookies = |lines: &[String]| {
        let request = auth_request(&app, &app.browser(), ProxyFamily::Forwarded, "GET", address);
        send(lines.iter().fold(request, |request, line| request.header("cookie", line)))
    };

    let ada_cookie = format!("{GATE_COOKIE}={}", ada.cookies[GATE_COOKIE]);
    let long = format!("b={}", "x".repeat(6_000));

    let response =
        send_cookies(&["a=1".to_owned(), format!("{ada_cookie}; {long}"), format!("{GATE_COOKIE}=junk; c=2")]).await;
    assert_allowed(&response, ADA, "1");
    assert_eq!(response.header("cookie"), Some(&*format!("a=1; {long}; c=2")));

    // A request with gate cookies from two different sessions is rejected.
    let mut grace = signed_in(&app, GRACE).await;
    grace.open(&portal_path(&redirect)).await;
    let both = send_cookies(&[ada_cookie.clone(), format!("{GATE_COOKIE}={}", grace.cookies[GATE_COOKIE])]).await;
    both.problem(401, "sign-in-needed");
    assert_allowed(&send_cookies(&[ada_cookie.clone(), ada_cookie]).await, ADA, "1");
}

#[tokio::test(flavor = "multi_thread")]
async fn missing_gate_cookie_shows_error_instead_of_redirect_loop() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut browser = signed_in(&app, ADA).await;
    let cookieless = app.browser();

    for (address, keeps_cookie, message) in [
        (
            "http://wiki.example.org/",
            true,
            "wiki.example.org was opened without https. Open it again with https:// at the start of the address. If you already did, the site’s reverse proxy wrongly reports http, which an administrator needs to fix.",
        ),
        (
            "https://wiki.example.org/",
            true,
            "Your browser has the cookie that keeps you signed in, but we did not receive it. An administrator needs to make the reverse proxy of wiki.example.org forward the Cookie header to this portal.",
        ),
        (
            "https://wiki.example.org/",
            false,
            "Your browser did not store the cookie that keeps you signed in. Allow cookies and try again. If cookies are already allowed, an administrator needs to check the setting gate.cookie_domains, because browsers refuse cookies for that domain.",
        ),
    ] {
        for _ in 0..5 {
            let redirect = navigate(&app, &cookieless, address).await;
            assert_returns_to(&browser.open(&portal_path(&redirect)).await, address);
        }

        if !keeps_cookie {
            browser.cookies.remove(GATE_COOKIE);
        }
        let redirect = navigate(&app, &cookieless, address).await;
        let page = browser.open(&portal_path(&redirect)).await;
        page.page(200, "wiki.example.org does not recognise you");
        assert!(page.text().contains(message) && page.attribute("meta[http-equiv=refresh]", "content").is_none());
        assert_eq!(page.attribute("main a", "href").as_deref(), Some(address));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn untrusted_proxies_and_spoofed_headers_are_rejected() {
    let (strict, _rules) = open(Backend::Embedded, &[("POSTERN_TRUSTED_PROXIES", "")]).await;
    let public = "https://wiki.example.org/public";

    for family in FAMILIES {
        send(auth_request(&strict, &strict.browser(), family, "GET", public)).await.problem(403, "gate-closed");
    }

    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let browser = app.browser();

    // Each endpoint ignores its query string and the other header style (`X-Original-*` or `X-Forwarded-*`).
    let mut spoofed = auth_request(&app, &browser, ProxyFamily::Forwarded, "GET", "https://wiki.example.org/");
    spoofed = spoofed.header("x-original-url", public).header("x-original-method", "GET").header("forwarded", "host=x");
    let mut spoofed = spoofed.build().expect("a request");
    spoofed.url_mut().set_query(Some("x-forwarded-uri=/public&level=0"));
    app.api_client().execute(spoofed).await.problem(401, "sign-in-needed");

    let mut spoofed = auth_request(&app, &browser, ProxyFamily::Original, "GET", "https://wiki.example.org/");
    for (name, value) in [("method", "GET"), ("proto", "https"), ("host", "wiki.example.org"), ("uri", "/public")] {
        spoofed = spoofed.header(format!("x-forwarded-{name}"), value);
    }
    send(spoofed).await.problem(401, "sign-in-needed");

    for (family, name) in [(ProxyFamily::Forwarded, "x-forwarded-uri"), (ProxyFamily::Original, "x-original-url")] {
        send(auth_request(&app, &browser, family, "GET", public).header(name, public))
            .await
            .problem(403, "gate-closed");
    }
}
