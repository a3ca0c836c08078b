//! Security headers on every route of the router, for successful and rejected requests.

use std::collections::BTreeSet;
use std::sync::Arc;

use data_encoding::BASE64;
use postern_testing::MemoryStore;
use reqwest::{Method, RequestBuilder};
use sha2::{Digest, Sha256};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::portal::{OAUTH_ENDPOINTS, OIDC_PAGES, TestPortal, needs_credentials, route_table};
use testkit::visit::visitor;

use crate::vault::api::{oversized_len, with_user_hash};

const BASE_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; form-action 'self'; \
                      frame-ancestors 'none'; base-uri 'none'";

/// Returns the expected CSP of a standalone page, which allows only its inline style, by hash.
fn standalone_csp(page: &TestResponse) -> String {
    let style = page.body.split_once("<style>").and_then(|(_, rest)| rest.split_once("</style>")).expect("a style").0;
    let hash = BASE64.encode(&Sha256::digest(style));
    format!(
        "default-src 'none'; style-src 'sha256-{hash}'; form-action 'none'; frame-ancestors 'none'; base-uri 'none'"
    )
}

#[track_caller]
pub fn assert_headers(response: &TestResponse, context: &str) {
    // Pages that call `fetch` need `connect-src` in their CSP.
    let uses_fetch = ["/passkeys", "/account/passkey", "/sign-in", "/step-up", "/vault-worker.js"]
        .contains(&response.path.as_str())
        || ["/account/security", "/account/add", "/account/add/passkey", "/account/add/soon", "/setup/passkey"]
            .contains(&response.path.as_str())
        || ["/account/add/device", "/account/console-passkey", "/account/keep"].contains(&response.path.as_str())
        || ["/quorum/", "/api/docs"].iter().any(|prefix| response.path.starts_with(prefix));
    let extra_directives = if ["/vault", "/vault/offline"].contains(&response.path.as_str()) {
        " blob:; connect-src 'self'; manifest-src 'self'; worker-src 'self'"
    } else if uses_fetch {
        "; connect-src 'self'"
    } else {
        ""
    };
    let mut policy = BASE_CSP.replace("; form-action", &format!("{extra_directives}; form-action"));
    // Standalone pages allow their inline style by CSP hash, which cannot be recomputed from a HEAD response.
    let is_standalone = matches!(
        (response.path.as_str(), response.status),
        (_, 421) | ("/gate" | "/oidc/continue" | "/forms/oidc/continue", 410) | ("/oidc/authorize", 400)
    );
    if is_standalone && response.header("content-type") == Some("text/html; charset=utf-8") {
        let is_head = response.body.is_empty();
        policy = if is_head {
            response.header("content-security-policy").expect("a policy").to_owned()
        } else {
            standalone_csp(response)
        };
    }
    // An application may open these pages in a pop-up.
    let keeps_opener = OIDC_PAGES.contains(&response.path.as_str()) || response.path == "/oidc/continue";
    for (name, value) in [
        ("content-security-policy", policy.as_str()),
        ("x-content-type-options", "nosniff"),
        ("referrer-policy", "same-origin"),
        ("cross-origin-opener-policy", if keeps_opener { "unsafe-none" } else { "same-origin" }),
        ("cross-origin-resource-policy", "same-origin"),
    ] {
        let values: Vec<_> = response.headers.get_all(name).iter().collect();
        assert_eq!(values, [value], "{context}: {name}");
    }
    let permissions = response.header("permissions-policy").expect("a policy");
    let has_share_field = response.path.starts_with("/quorum/");
    let camera =
        if extra_directives.contains("manifest-src") || has_share_field { "camera=(self)" } else { "camera=()" };
    for denied in [camera, "geolocation=()", "microphone=()", "usb=()", "publickey-credentials-get=(self)"] {
        assert!(permissions.contains(denied), "{permissions}");
    }
    assert!(response.header("x-request-id").is_some_and(|id| id.len() == 16), "{context}");
    let is_asset = response.path.starts_with("/assets/") && response.status == 200;
    let cache_control = if is_asset { "public, max-age=31536000, immutable" } else { "no-store" };
    assert_eq!(response.header("cache-control"), Some(cache_control), "{context}");
    let sessionless_paths = [
        "/healthz",
        "/readyz",
        "/api/docs",
        "/api/openapi.json",
        "/vault/offline",
        "/vault/age-worker.js",
        "/vault-worker.js",
        "/vault.webmanifest",
    ];
    let is_oauth = OAUTH_ENDPOINTS.contains(&response.path.as_str());
    if is_oauth || response.path.starts_with("/assets/") || sessionless_paths.contains(&response.path.as_str()) {
        assert!(response.cookies().is_empty(), "{context}");
    }
    let allowed_origin = response.header("access-control-allow-origin");
    if response.path == "/oidc/userinfo" {
        // The demo's sample application has a redirect URI at the portal's own origin.
        assert!(matches!(allowed_origin, None | Some("http://localhost:3000")), "{context}");
    } else {
        assert_eq!(allowed_origin, is_oauth.then_some("*"), "{context}");
    }
    for forbidden in ["server", "x-powered-by", "access-control-allow-credentials"] {
        assert!(response.header(forbidden).is_none(), "{context}: {forbidden}");
    }
}

/// Returns valid and invalid requests for a route: label, request, and the expected status if known.
fn request_cases(browser: &Browser, method: &Method, path: &str) -> Vec<(&'static str, RequestBuilder, Option<u16>)> {
    let same_origin = || with_user_hash(browser.with_browser_headers(browser.request(method.clone(), path), "/"), path);
    let content_type = if path.starts_with("/api/") { "application/json" } else { "application/x-www-form-urlencoded" };
    let bodiless = [
        "/forms/session/start-over",
        "/forms/account/recovery-codes",
        "/forms/account/export",
        "/forms/account/delete/export",
        "/forms/account/key-options",
        "/forms/sign-in/key-options",
        "/setup/passkey-options",
        "/api/v1/security-keys/authentication",
        "/api/v1/security-keys/AAAAAAAAAAAAAAAAAAAAAA/role-confirmation",
        "/api/v1/passkeys/authentication",
        "/api/v1/quorum/drills/AAAAAAAAAAAAAAAAAAAAAA/restart",
        "/api/v1/mfa/totp/AAAAAAAAAAAAAAAAAAAAAA/unblock",
        "/api/v1/mfa/u2f/AAAAAAAAAAAAAAAAAAAAAA/auth",
        "/api/v1/admin/applications/AAAAAAAAAAAAAAAAAAAAAA/secrets",
    ];
    let takes_body =
        [Method::POST, Method::PUT].contains(method) && !(*method == Method::POST && bodiless.contains(&path));
    // Clients are authenticated before the body is read. An API route that takes no body refuses it at once.
    let body_status = |status| {
        let refused = (*method == Method::POST && path.starts_with("/api/")).then_some(400);
        if takes_body { Some(if needs_credentials(path) { 401 } else { status }) } else { refused }
    };
    let invalid = Method::from_bytes(b"PURGE").expect("a method");
    let accepts_any_host = ["/healthz", "/readyz", "/api/v1/forward-auth", "/api/v1/auth-request"].contains(&path)
        || path.starts_with("/assets/");
    let wrong_host_status = (!accepts_any_host).then_some(421);
    let mut cases = vec![
        ("valid", same_origin().header("content-type", content_type), None),
        ("two hosts", same_origin().header("host", "evil.example"), wrong_host_status),
        ("an odd method", browser.with_browser_headers(browser.request(invalid, path), "/"), Some(405)),
        ("another odd method", browser.request(Method::TRACE, path), Some(405)),
    ];
    if !method.is_safe() {
        let (cross_site_status, odd_type_status) = match path {
            "/oidc/userinfo" => (401, 401),
            _ if OAUTH_ENDPOINTS.contains(&path) => (401, 400),
            _ if OIDC_PAGES.contains(&path) => (303, 415),
            _ => (403, 415),
        };
        let cross_site = browser.request(method.clone(), path).header("sec-fetch-site", "cross-site");
        cases.push(("cross-site", cross_site.header("content-type", content_type), Some(cross_site_status)));
        let odd_type = same_origin().header("content-type", "text/plain").body("x");
        cases.push(("an odd type", odd_type, body_status(odd_type_status)));
        cases.push((
            "oversized",
            same_origin().header("content-type", content_type).body("x".repeat(oversized_len(path))),
            Some(413),
        ));
        cases.push(("nonsense", same_origin().header("content-type", content_type).body("{\u{0}=%ff&&"), None));
    }
    cases
}

async fn check_all_routes(demo: bool) {
    let store = Arc::new(MemoryStore::default());
    let cookieless = TestPortal::new(store.clone(), demo).await.browser().await;
    let mut visitor = cookieless.clone();
    visitor.get("/").await.page(200, "Four ways to prove it’s you");
    let before = store.snapshot();
    let mut table = route_table(demo).await;
    // One JavaScript module is enough here. `modules.rs` requests them all.
    table.retain(|path, _| !path.starts_with("/assets/modules.") || path.ends_with("/vault/error.js"));
    let mut checked = BTreeSet::new();
    for (path, methods) in &table {
        assert!(!path.contains('{'), "{path}: unreplaced path parameter");
        for method in methods {
            for (has_session, browser) in [(true, &visitor), (false, &cookieless)] {
                for (case, request, status) in request_cases(browser, method, path) {
                    store.restore_snapshot(&before);
                    let response = browser.clone().send(request).await;
                    let context = format!("{method} {path}, {case}, session {has_session}: {}", response.status);
                    assert!(response.status < 500, "{context}: {}", response.body);
                    let expected = status.filter(|status| has_session || [403, 421].contains(status));
                    assert!(expected.is_none_or(|status| status == response.status), "{context}");
                    if response.status == 405 {
                        assert!(response.header("allow").is_some_and(|allow| !allow.is_empty()), "{context}");
                    }
                    assert_headers(&response, &context);
                }
            }
        }
        checked.insert(path.clone());
    }
    assert_eq!(checked, table.keys().cloned().collect(), "every route was walked");
    assert_eq!(checked.contains("/phone"), demo);
}

#[tokio::test]
async fn every_response_has_the_security_headers() {
    check_all_routes(false).await;
}

#[tokio::test]
async fn not_found_responses_have_the_security_headers() {
    let mut browser = TestPortal::new(Arc::new(MemoryStore::default()), false).await.browser().await;

    for path in
        ["/nowhere", "/api/nowhere", "/api/v1/nowhere", "/assets/nowhere.css", "/forms/nowhere", "//", "/%00", "/%ff"]
    {
        for method in [Method::GET, Method::POST, Method::DELETE, Method::OPTIONS] {
            let request = browser.with_browser_headers(browser.request(method.clone(), path), "/");

            let response = browser.send(request).await;

            if path.starts_with("/api/") {
                response.problem(404, "not-found");
            } else {
                response.page(404, "Page not found");
            }

            assert_headers(&response, path);
            assert!(response.cookies().is_empty(), "{method} {path}");
        }
    }
}

#[tokio::test]
async fn misdirected_and_redirect_responses_have_the_security_headers() {
    let mut browser = TestPortal::new(Arc::new(MemoryStore::default()), false).await.browser().await;

    for (host, status) in [("evil.example", 421), ("127.0.0.1:3000", 307)] {
        browser.origin = format!("http://{host}");

        for path in ["/", "/totp", "/api/v1/session", "/nowhere", "/session-ended"] {
            let response = browser.get(path).await;
            assert_eq!(response.status, status, "{host} {path}");
            assert_headers(&response, path);
            assert!(response.cookies().is_empty());
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn hsts_is_sent_only_over_https() {
    let app = TestApp::https(Backend::Embedded).await;
    let mut browser = app.browser();
    for path in ["/", "/nowhere", "/healthz", "/api/v1/session"] {
        assert_eq!(browser.get(path).await.header("strict-transport-security"), Some("max-age=63072000"), "{path}");
    }
    let app = TestApp::open(Backend::Embedded).await;
    assert_eq!(visitor(&app).await.get("/").await.header("strict-transport-security"), None);
}

#[tokio::test]
async fn referenced_assets_exist_and_are_immutable() {
    let portal = TestPortal::new(Arc::new(MemoryStore::default()), true).await;
    let mut browser = portal.browser().await;
    let mut asset_paths = BTreeSet::new();
    let pages = ["/", "/email-code", "/totp", "/sign-in", "/not-me", "/outbox", "/phone", "/session-ended", "/nowhere"];
    for path in pages {
        let page = browser.get(path).await;
        for (selector, attribute) in [("link[href]", "href"), ("script", "src")] {
            asset_paths.extend(page.attributes(selector, attribute));
        }
    }

    for path in &asset_paths {
        let response = browser.get(path).await;
        assert_eq!(response.status, 200, "{path}");
        let content_type = response.header("content-type").expect("a type");
        let expected = match path.rsplit('.').next() {
            Some("js") => "text/javascript; charset=utf-8",
            Some("css") => "text/css; charset=utf-8",
            Some("png") => "image/png",
            _ => "image/svg+xml",
        };
        assert_eq!(content_type, expected, "{path}");
        assert_headers(&response, path);
    }

    let table = route_table(true).await;
    let served: BTreeSet<String> = table.into_keys().filter(|path| path.starts_with("/assets/")).collect();
    assert!(served.is_superset(&asset_paths) && asset_paths.len() >= 4, "{asset_paths:?}");
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn every_demo_response_has_the_security_headers() {
        check_all_routes(true).await;
    }
}
