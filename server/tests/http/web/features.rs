//! Features that are off or need an account, and the operator's logo and accent colour.

use reqwest::Method;
use serde_json::json;
use testkit::account::{ADA, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

use crate::quorum::pages::deal;
use crate::vault::api::{TOTPS, with_user_hash};

const PAGES: [&str; 6] = ["/totp", "/quorum", "/quorum/split", "/quorum/ask", "/quorum/redeal", "/api-keys"];

#[tokio::test]
async fn feature_that_is_off_has_no_routes_links_or_documentation() {
    let features = ["WALKTHROUGH", "VAULT", "QUORUM", "MFA_API"].map(|name| format!("POSTERN_FEATURES_{name}"));
    let app = TestApp::with(Backend::Embedded, &features.each_ref().map(|name| (name.as_str(), "off"))).await;
    let mut browser = signed_in(&app, ADA).await;
    let links = browser.open("/account").await.attributes("a", "href");

    for path in ["/try", "/vault", "/quorum", "/api-keys"] {
        assert_eq!(browser.get(path).await.status, 404, "{path}");
        assert!(!links.iter().any(|link| link.starts_with(path)), "{path}");
    }

    assert_eq!(browser.get("/totp").await.status, 200, "accounts still enrol factors");
    assert_eq!(browser.get("/api/v1/security-keys/vault-ids").await.status, 405, "only a key can have this path");

    let document = browser.openapi_document().await;
    for path in document.document["paths"].as_object().expect("paths").keys() {
        assert!(!["/vault", "/quorum", "/mfa/"].iter().any(|name| path.contains(name)), "{path}");
    }
}

#[tokio::test]
async fn with_restricted_sign_up_only_accounts_create_anything() {
    let settings = [("POSTERN_SIGN_UP", "example.org"), ("POSTERN_REQUIRE_SECOND_FACTOR", "false")];
    let app = TestApp::with(Backend::Embedded, &settings).await;
    let mut stranger = app.browser();
    let mut ada = signed_in(&app, ADA).await;

    for path in PAGES {
        assert!(stranger.open(path).await.path.starts_with("/sign-in"), "{path}");
        assert_eq!(ada.get(path).await.status, 200, "{path}");
    }

    let secret = "otpauth://totp/root?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    for (path, body) in [
        ("/mfa/api-key", json!({ "email": ADA })),
        ("/quorum/shares", json!({ "totp_secret_key": secret, "shares": 3, "threshold": 2 })),
    ] {
        stranger.api_post(path, body.clone()).await.problem(403, "account-required");
        assert!(ada.api_post(path, body).await.status < 300, "{path}");
    }

    stranger.api_post("/totp", json!({})).await.problem(403, "account-required");
    // An API key for another address is refused, because disabling Ada's account would not suspend that key.
    ada.api_post("/mfa/api-key", json!({ "email": "private@example.net" })).await.problem(403, "account-required");
    assert!(ada.open("/account/profile").await.text().contains("contact your administrator"));
}

#[tokio::test]
async fn opening_a_quorum_session_or_drill_needs_an_account_and_taking_part_does_not() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_FEATURES_QUORUM", "accounts")]).await;
    let mut ada = signed_in(&app, ADA).await;
    let mut stranger = app.browser();
    let shares = deal(&mut ada, ("3", "3")).await;
    let custodians = ["11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo", "PUAXw-hDiVqStwqnTRt-vJyYLM8uxJaMwM1V8Sr0Zgw"];
    for (path, body) in [
        ("/quorum/sessions", json!({ "first_share": shares[0] })),
        ("/quorum/drills", json!({ "prefix": "XMHPQ3YK", "threshold": 2, "custodians": custodians })),
    ] {
        stranger.api_post(path, body.clone()).await.problem(403, "account-required");
        let id = ada.api_post(path, body).await.expect(200)["id"].as_str().expect("an id").to_owned();
        stranger.api_get(&format!("{path}/{id}")).await.expect(200);
    }
    let drill = [("prefix", "XMHPQ3YK"), ("threshold", "2"), ("custodians", &custodians.join("\n"))];
    let refused = stranger.post_form("/quorum/drills", &drill).await;
    assert!(refused.status == 403 && refused.text().contains("You need an account"), "{refused:?}");
    assert_eq!(ada.post_form("/quorum/drills", &drill).await.status, 303);

    let request = [("share", &*shares[0]), ("lifetime", "600")];
    stranger.open("/sign-in").await;
    for path in ["/quorum/sample", "/quorum/ask", "/quorum/redeal"] {
        let location = stranger.post_form(path, &request).await.location();
        assert!(location.is_some_and(|location| location.starts_with("/sign-in")), "{path}");
    }
    let form = ada.get("/quorum/ask").await;
    let path = ada.submit(&form, "/quorum/ask", &request).await.path;
    let page = stranger.get(&path).await;
    stranger.submit(&page, &format!("{path}/shares"), &[("share", &shares[1])]).await;
    let route = format!("{}/shares", path.replace("/quorum/", "/quorum/sessions/"));
    assert_eq!(app.api_client().api_post(&route, json!({ "share": shares[2] })).await.status, 200);
    assert!(ada.get(&path).await.texts(".digits").iter().any(|code| !code.is_empty()));
}

#[tokio::test]
async fn creating_a_vault_needs_an_account_and_using_it_does_not() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_FEATURES_VAULT", "accounts")]).await;
    let mut program = app.api_client();
    let mut ada = signed_in(&app, ADA).await;
    let add = async |browser: &mut Browser, secret: &str| {
        let request = with_user_hash(browser.request(Method::POST, TOTPS), TOTPS);
        let request = request.json(&json!({ "totps": [{ "enc_secret": secret }] }));
        browser.send(browser.with_browser_headers(request, "/vault")).await
    };
    add(&mut program, "first").await.problem(403, "account-required");
    add(&mut ada, "first").await.expect(200);
    add(&mut program, "second").await.expect(200);

    let page = ada.open("/vault").await;
    page.page(200, "Your vault");

    let without_account = app.browser().get("/vault").await;
    without_account.page(200, "Your vault");
    assert!(without_account.body.contains("Sign in to create a vault"));
}

#[tokio::test]
async fn logo_and_accent_colour_are_on_pages() {
    let folder = tempfile::tempdir().expect("a folder");
    let image = r#"<svg xmlns="http://www.w3.org/2000/svg"/>"#;
    let file = folder.path().join("logo.svg");
    std::fs::write(&file, image).expect("a file");
    let settings = [("POSTERN_PORTAL_LOGO_FILE", file.to_str().expect("UTF-8")), ("POSTERN_PORTAL_ACCENT", "#8a1c4a")];
    let app = TestApp::with(Backend::Embedded, &settings).await;
    let mut browser = signed_in(&app, ADA).await;

    let page = browser.open("/account").await;
    let logo = browser.get(&page.attribute("header img", "src").expect("a logo")).await;

    assert_eq!((&*logo.body, logo.header("cross-origin-resource-policy")), (image, Some("cross-origin")));
    assert!(logo.header("content-security-policy").is_some_and(|policy| policy.contains("default-src 'none'")));
    let stylesheet = page.attributes("link[rel=stylesheet]", "href").pop().expect("a stylesheet");
    assert!(browser.get(&stylesheet).await.body.contains("#8a1c4a"));
}

#[tokio::test]
async fn dark_logo_is_offered_for_dark_theme_even_if_both_files_are_equal() {
    let folder = tempfile::tempdir().expect("a folder");
    let light_file = folder.path().join("logo.svg");
    let dark_file = folder.path().join("logo-dark.svg");
    let light = r#"<svg fill="black"/>"#;

    std::fs::write(&light_file, light).expect("a file");
    for dark in [r#"<svg fill="white"/>"#, light] {
        std::fs::write(&dark_file, dark).expect("a file");
        let settings = [
            ("POSTERN_PORTAL_LOGO_FILE", light_file.to_str().expect("UTF-8")),
            ("POSTERN_PORTAL_LOGO_DARK_FILE", dark_file.to_str().expect("UTF-8")),
        ];
        let app = TestApp::with(Backend::Embedded, &settings).await;
        let mut browser = app.browser();
        let page = browser.open("/sign-in").await;
        let source = page.attribute("picture source[media='(prefers-color-scheme: dark)']", "srcset");
        assert_eq!(&*browser.get(&source.expect("a dark logo")).await.body, dark);
        assert_eq!(&*browser.get(&page.attribute("picture img", "src").expect("a logo")).await.body, light);
    }
}
