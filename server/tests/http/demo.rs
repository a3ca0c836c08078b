//! Who reaches a demo, and at which origin.

use postern_identity::audit::Actor;
use reqwest::Method;
use serde_json::json;
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

const TOKEN: &str = "00112233445566778899aabbccddeeff";
const TUNNEL: &str = "https://tunnel.example.org";
const LAN: &str = "http://192.0.2.7:3000";

async fn shared_demo() -> TestApp {
    let mut app = TestApp::demo(Backend::Embedded).await;
    app.restart_as_shared_demo(TUNNEL, TOKEN).await;
    app
}

fn browser(app: &TestApp, origin: &str) -> Browser {
    let mut browser = app.browser();
    origin.clone_into(&mut browser.origin);
    browser
}

async fn invited_browser(app: &TestApp, origin: &str) -> Browser {
    let mut browser = browser(app, origin);
    assert_eq!(browser.open(&format!("/#ticket={TOKEN}")).await.status, 200, "{origin}");
    browser
}

/// Returns the origin of the links in the response to a request with these headers.
async fn origin_of_links(browser: &mut Browser, headers: &[(&str, &str)]) -> String {
    let request = browser.request(Method::GET, "/.well-known/passkey-endpoints");
    let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
    let endpoints = browser.send(request).await.expect(200);
    endpoints["manage"].as_str().expect("a URL").replace("/account/security", "")
}

#[tokio::test(flavor = "multi_thread")]
async fn local_demo_answers_to_localhost_on_any_port_and_to_no_other_host() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut forwarded = browser(&app, "http://localhost:3001");
    assert_eq!(origin_of_links(&mut forwarded, &[]).await, "http://localhost:3001");
    assert_eq!(forwarded.get("/.well-known/openid-configuration").await.expect(200)["issuer"], app.origin);

    let by_address = browser(&app, "http://127.0.0.1:3001").get("/totp").await;
    assert_eq!(by_address.header("location"), Some("http://localhost:3001/totp"));

    for origin in [LAN, "http://evil.example:3000", "http://localhost.evil.example", "http://localhost:1@evil.example"]
    {
        assert_eq!(browser(&app, origin).get("/").await.status, 421, "{origin}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn real_portal_takes_no_origin_from_the_request() {
    let app = TestApp::open(Backend::Embedded).await;
    assert_eq!(browser(&app, "http://localhost:3001").get("/").await.status, 421);
    assert_eq!(origin_of_links(&mut app.browser(), &[("x-forwarded-host", "evil.example")]).await, app.origin);
}

#[tokio::test(flavor = "multi_thread")]
async fn local_demo_refuses_forwarded_requests_and_names_the_command() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = app.browser();
    for name in ["forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"] {
        let request = browser.request(Method::GET, "/api/v1/session").header(name, "192.0.2.7");
        browser.send(request).await.problem(403, "demo-token");
    }

    let request = browser.request(Method::GET, "/").header("x-forwarded-host", "tunnel.example.org");
    let page = browser.send(request.header("x-forwarded-proto", "https")).await;
    page.page(403, "This demo is not shared");
    assert_eq!(page.texts("code"), [format!("postern demo --address 127.0.0.1:0 --public-origin {TUNNEL}")]);
}

#[tokio::test(flavor = "multi_thread")]
async fn shared_demo_serves_only_health_checks_and_the_script_of_its_link_without_its_token() {
    let app = shared_demo().await;
    let routes = testkit::portal::route_table(true).await;
    let in_query = format!("/?ticket={TOKEN}&token={TOKEN}");
    let others = [in_query.as_str(), "/assets/x.css", "/api/v1/forward-auth", "/oidc/jwks", "/unknown"];

    for origin in [TUNNEL, LAN, "http://localhost:3000"] {
        let mut stranger = browser(&app, origin);
        stranger.cookies.insert("postern-demo-token".to_owned(), "0".repeat(TOKEN.len()));
        for path in routes.keys().map(String::as_str).chain(others) {
            let response = stranger.get(path).await;
            let is_open = ["/healthz", "/readyz"].contains(&path) || path.starts_with("/assets/link.");
            let expected = if is_open { 200 } else { 403 };
            assert_eq!((response.status, response.cookies().len()), (expected, 0), "{origin}{path}");
        }
        stranger.post_form("/forms/sample-company/console", &[]).await.page(403, "Open this demo with its link");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn token_moves_into_a_cookie_and_ends_with_the_process() {
    let mut app = shared_demo().await;
    let mut visitor = browser(&app, LAN);
    for wrong in ["", "0011"] {
        visitor.open(&format!("/#ticket={wrong}")).await.page(403, "Open this demo with its link");
    }

    let page = visitor.get("/").await;
    let pasted = visitor.post(&page, "/forms/link", &[("link", &format!("{LAN}/#ticket={TOKEN}"))]).await;
    assert_eq!(pasted.location().as_deref(), Some("/"));
    assert_eq!(visitor.get("/").await.status, 200);

    app.restart_as_shared_demo(TUNNEL, "another").await;
    assert_eq!(visitor.at(app.address).get("/").await.status, 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn link_with_an_encoded_fragment_is_repaired_before_the_token_is_checked() {
    let app = shared_demo().await;

    let response = browser(&app, LAN).get(&format!("/%23ticket={TOKEN}")).await;

    assert_eq!((response.status, response.header("location")), (303, Some(&*format!("/#ticket={TOKEN}"))));
}

#[tokio::test(flavor = "multi_thread")]
async fn valid_api_key_stands_in_for_the_token_only_in_the_mfa_api() {
    let app = shared_demo().await;
    let owner = "ops@shop.example".parse().expect("an address");
    let (key, secret) = app.services().mfa_api.create_for_admin(&owner, &Actor::ANONYMOUS).await.expect("a key");
    let secret = secret.to_text();
    let mut service = browser(&app, LAN);

    for (path, secret, status) in [
        ("/api/v1/mfa/outbox?email=qa+1@example.org", secret.expose().as_str(), 200),
        ("/api/v1/mfa/status", "wrong", 403),
        ("/api/v1/session", secret.expose(), 403),
    ] {
        let request = service.request(Method::GET, path).header("x-mfa-apikey", key.as_str());
        assert_eq!(service.send(request.header("x-mfa-apisecret", secret)).await.status, status, "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn shared_demo_takes_links_cookies_and_relying_party_from_the_request() {
    let app = shared_demo().await;
    for (origin, rp_id) in
        [(TUNNEL, "tunnel.example.org"), ("http://localhost:3001", "localhost"), (LAN, "tunnel.example.org")]
    {
        let mut browser = invited_browser(&app, origin).await;
        assert_eq!(origin_of_links(&mut browser, &[]).await, origin);

        browser.get("/sign-in").await;
        let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
        assert!(options.to_string().contains(&format!(r#""rpId":"{rp_id}""#)), "{options}");
        assert!(!browser.session_id().is_empty(), "{origin}: {:?}", browser.cookies);

        let proxy = [("x-forwarded-host", "other.example.org, inner"), ("x-forwarded-proto", "https")];
        assert_eq!(origin_of_links(&mut browser, &proxy).await, "https://other.example.org");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn examples_of_api_reference_have_the_origin_of_the_request() {
    let app = shared_demo().await;
    for origin in [TUNNEL, LAN] {
        let page = invited_browser(&app, origin).await.get("/api/docs/health").await;
        assert_eq!(page.texts("#alive-request"), [format!("curl {origin}/healthz \\ -b postern-demo-token={TOKEN}")]);
    }
}

/// Browsers send no `Sec-Fetch-Site` to an insecure origin, so the portal has to check the `Origin` header.
#[tokio::test(flavor = "multi_thread")]
async fn form_over_plain_http_must_come_from_the_origin_of_the_request() {
    let app = shared_demo().await;

    for origin in [LAN, "http://[2001:db8::7]:3000", "http://[2001:db8::7]"] {
        let mut browser = invited_browser(&app, origin).await;
        for (sender, status) in [("http://192.0.2.7:8080", 403), (TUNNEL, 403), (origin, 303)] {
            let request = browser.request(Method::POST, "/forms/sign-out").header("origin", sender);
            assert_eq!(browser.send(request.form(&[("submission", "")])).await.status, status, "{sender} to {origin}");
        }
    }
}
