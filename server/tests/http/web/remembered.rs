//! What a copy of a remembered session's cookie can do on each form and route.

use std::collections::BTreeSet;

use postern_admin::AuditQuery;
use postern_core::model::Role;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::account::{ADA, Owner, forms, is_signed_in};
use testkit::app::TestApp;
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::portal::route_table;

use crate::organisation::admin_api::roles::sign_in_admin_with_key;
use crate::organisation::sso::staying::sign_in_with_passkey;
use crate::quorum::pages::deal;

const DAY: u64 = 86_400;

/// The routes that ask a remembered session for no step-up, by the beginning of their paths.
const EXCEPTIONS: [(&str, &[&str]); 8] = [
    ("signs out", &["/forms/sign-out", "/forms/session/", "/forms/oidc/logout", "/api/v1/session"]),
    ("reports", &["/forms/not-me"]),
    ("opens an application", &["/oidc/", "/forms/oidc/"]),
    (
        "is a step-up",
        &[
            "/forms/step-up/",
            "/forms/account/key-options",
            "/api/v1/otp",
            "/api/v1/totp/verify",
            "/api/v1/hotp/verify",
            "/api/v1/security-keys/authentication",
        ],
    ),
    (
        "begins another session",
        &[
            "/forms/sign-in/",
            "/api/v1/passkeys/",
            "/forms/link",
            "/forms/invitation",
            "/forms/recover",
            "/forms/setup/",
            "/setup/passkey-options",
        ],
    ),
    ("takes a credential of its own", &["/api/v1/admin/", "/api/v1/mfa/"]),
    ("belongs to a secret, and treats the session as a stranger's", &["/api/v1/vault", "/api/v1/quorum", "/quorum/"]),
    ("changes only how pages look", &["/forms/language", "/forms/account/dismiss-suggestion"]),
];

async fn remembered(app: &TestApp, key: &mut Authenticator) -> Browser {
    let (browser, _) = sign_in_with_passkey(app, key, "yes").await;
    app.advance(DAY);
    assert!(is_signed_in(&browser, browser.session_id()).await);
    browser
}

/// Returns Ada's account and the audit log.
async fn stored(app: &TestApp) -> Value {
    let admin = &app.services().admin;
    let mut account = json!(admin.inspection().account(&ADA).await.expect("an account"));
    // A step-up may send a code.
    account["last_email"].take();
    let events = admin.audit().events(&AuditQuery::default(), None).await.expect("events").items;
    json!([account, events.iter().filter(|event| json!(event)["actor"]["kind"] == "session").collect::<Vec<_>>()])
}

/// Creates an MFA API key. Returns the fields without which a form about that key, or about an address, would be
/// refused before its step-up.
async fn valid_fields(owner: &mut Browser) -> [(&'static str, String); 3] {
    let key = owner.post_form("/forms/api-keys/create", &[("name", "Shop")]).await.texts("#api-key").concat();
    let id = owner.open("/api-keys").await.attribute("input[name='id']", "value").expect("an API key");
    [("key", key), ("id", id), ("address", ADA.to_owned())]
}

async fn send(browser: &mut Browser, method: &Method, path: &str, fields: &[(&str, String)]) -> TestResponse {
    let needs_fields = path.starts_with("/forms/api-keys/") || path.ends_with("/settings/test-email");
    let fields = if needs_fields { fields } else { &[] };
    let request = browser.request(method.clone(), path);
    let request = if path.starts_with("/api/") { request.json(&json!({})) } else { request.form(fields) };
    browser.send(browser.with_browser_headers(request, "/")).await
}

fn asks_for_step_up(response: &TestResponse) -> bool {
    response.location().as_deref() == Some("/step-up") || response.status == 403 && response.body.contains("step-up")
}

on_each_store! {
    // If this test fails because of a new route, do not let it opt out of the step-up, or give the reason above.
    async fn copied_cookie_needs_a_step_up_on_every_form_and_route(backend: Backend) {
        let app = TestApp::open(backend).await;
        let (mut owner, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
        let fields = valid_fields(&mut owner).await;
        let mut ada = remembered(&app, &mut key).await;
        let mut unused: BTreeSet<_> = EXCEPTIONS.iter().flat_map(|(_, prefixes)| *prefixes).collect();
        let mut unguarded = Vec::new();

        for (path, methods) in route_table(false).await {
            for method in methods.into_iter().filter(|method| ![Method::HEAD, Method::OPTIONS].contains(method)) {
                let before = stored(&app).await;
                let mut thief = ada.clone();
                let response = if method == Method::GET {
                    thief.get(&path).await
                } else {
                    send(&mut thief, &method, &path, &fields).await
                };
                assert!(response.status < 500, "{method} {path}: {response:?}");

                let mut exceptions = EXCEPTIONS.iter().flat_map(|(why, all)| all.iter().map(move |it| (*why, it)));
                let exception = exceptions.find(|(_, prefix)| path.starts_with(**prefix));
                if method != Method::GET && !asks_for_step_up(&response) {
                    match exception {
                        Some((_, prefix)) => drop(unused.remove(prefix)),
                        None => unguarded.push(format!("{method} {path}: {}", response.status)),
                    }
                }

                if is_signed_in(&ada, ada.session_id()).await {
                    assert_eq!(stored(&app).await, before, "{method} {path}");
                } else {
                    let may_end = exception.is_some_and(|(why, _)| ["signs out", "opens an application"].contains(&why));
                    assert!(may_end && method != Method::GET, "{method} {path} ended the session");
                    ada = remembered(&app, &mut key).await;
                }
            }
        }

        assert!(unguarded.is_empty(), "{unguarded:#?}");
        assert!(unused.is_empty(), "these exceptions are not needed: {unused:?}");
    }

    async fn remembered_session_is_named_in_a_quorum_only_after_a_step_up(backend: Backend) {
        let app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;
        let mut ada = owner.sign_in_and_stay(&app, ADA).await;
        let shares = deal(&mut app.browser(), ("2", "3")).await;
        app.advance(DAY);
        let is_named = async |browser: &mut Browser, page: &TestResponse| {
            let request = browser.post(page, "/quorum/ask", &[("share", &shares[0]), ("lifetime", "600")]).await;
            app.browser().get(&request.location().expect("a request")).await.text().contains(ADA)
        };

        let page = ada.open("/quorum/ask").await;
        assert!(!is_named(&mut ada, &page).await);
        assert!(page.text().contains("The others won’t see who is asking."));

        let step_up = ada.open(&page.attribute(".unverified a", "href").expect("a link")).await;
        let page = ada.submit(&step_up, forms::STEP_UP, &[("code", &owner.next_code(&app))]).await;
        assert!(is_named(&mut ada, &page).await);
    }

    async fn quorum_for_accounts_asks_a_remembered_session_for_a_step_up_first(backend: Backend) {
        let app = TestApp::with(backend, &[("POSTERN_FEATURES_QUORUM", "accounts")]).await;
        let owner = Owner::sign_up(&app, ADA).await;
        let mut ada = owner.sign_in_and_stay(&app, ADA).await;
        let shares = deal(&mut ada, ("2", "3")).await;
        app.advance(DAY);

        let refused = ada.post_form("/quorum/ask", &[("share", &shares[0]), ("lifetime", "600")]).await;

        let step_up = ada.follow(refused).await;
        step_up.page(200, "Confirm it’s you");
        let page = ada.submit(&step_up, forms::STEP_UP, &[("code", &owner.next_code(&app))]).await;
        assert_eq!(page.path, "/quorum/ask");
    }
}
