//! The console's pages of hardware tokens and admin tokens.

use postern_core::model::Role::{Administrator, Auditor, HelpDesk};
use reqwest::Method;
use serde_json::Value;
use testkit::account::{ADA, GRACE, signed_in};
use testkit::app::{Backend, TestApp};

use crate::organisation::admin_api::roles::{call, create_token, sign_in_admin, submit_with_key};
use crate::sign_in::step_up::STALE_SECS;

const ASSIGN: &str = "/forms/admin/hardware-tokens/assign";
const TAKE_BACK: &str = "/forms/admin/hardware-tokens/unassign";
const DELETE: &str = "/forms/admin/hardware-tokens/delete";

/// Returns a portal with the tokens `TK1`, which Grace has, and `TK2`.
async fn portal_with_tokens() -> TestApp {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let admin = &app.services().organisation.management;
    let file = format!("serial,seed,type\nTK1,{},hotp\nTK2,{},totp", "1".repeat(40), "2".repeat(40));
    admin.hardware_tokens().import(file.into(), String::new().into()).await.expect("a valid file");
    admin.hardware_tokens().assign("TK1", Some(&GRACE)).await.expect("a free token");
    app
}

/// Returns each serial number with the user name of its assignee.
async fn inventory(app: &TestApp) -> Vec<String> {
    let tokens = app.services().organisation.management.hardware_tokens().list(None).await.expect("tokens").items;
    tokens.into_iter().map(|token| format!("{}:{}", token.serial, token.user.unwrap_or_default())).collect()
}

#[tokio::test]
async fn each_role_gets_only_the_hardware_token_controls_that_it_can_use() {
    for (role, allowed) in [(Administrator, 5), (HelpDesk, 2), (Auditor, 0)] {
        let app = portal_with_tokens().await;
        let mut browser = sign_in_admin(&app, Some(role)).await;
        let list = browser.open("/admin/hardware-tokens").await;
        let links = list.attributes("main a", "href");

        for (index, page) in ["assign?id=TK2", "take-back?id=TK1", "delete?id=TK2", "import", "new"].iter().enumerate()
        {
            let path = format!("/admin/hardware-tokens/{page}");
            assert_eq!(links.contains(&path), index < allowed, "{role:?} {page}");
            assert_eq!(browser.open(&path).await.status, if index < allowed { 200 } else { 403 }, "{role:?} {page}");
        }

        browser.post_form(DELETE, &[("serial", "TK2")]).await;
        assert_eq!(inventory(&app).await.len(), if role == Administrator { 1 } else { 2 }, "{role:?}");
    }
}

#[tokio::test]
async fn assignment_from_a_persons_page_preselects_them_and_offers_only_free_tokens() {
    let app = portal_with_tokens().await;
    let mut browser = sign_in_admin(&app, Some(HelpDesk)).await;
    let grace = app.services().admin.inspection().account(&GRACE).await.expect("an account").id;

    let form = browser.open(&format!("/admin/hardware-tokens/assign?person={grace}")).await;
    assert_eq!(form.attributes("select[name=serial] option", "value"), ["", "TK2"]);

    let refused = browser.submit(&form, ASSIGN, &[]).await;
    assert_eq!(refused.attributes("input[name=account][checked]", "value"), [grace]);

    let page = browser.submit(&refused, ASSIGN, &[("serial", "TK2")]).await;
    assert!(page.text().contains("Token TK2 was assigned to grace.hopper"), "{}", page.text());
    assert_eq!(inventory(&app).await, ["TK1:grace.hopper", "TK2:grace.hopper"]);
}

#[tokio::test]
async fn token_is_taken_only_from_the_person_whom_the_confirmation_named() {
    let app = portal_with_tokens().await;
    let mut browser = sign_in_admin(&app, Some(Administrator)).await;
    let confirmation = browser.open("/admin/hardware-tokens/take-back?id=TK1").await;
    assert_eq!(confirmation.texts("main a.named"), ["grace.hopper"]);
    app.services().organisation.management.hardware_tokens().assign("TK1", Some(&ADA)).await.expect("a token");
    let page = browser.submit(&confirmation, TAKE_BACK, &[]).await;
    assert!(page.text().contains("The hardware token is no longer assigned to this person."), "{}", page.text());
    browser.post_form(ASSIGN, &[("serial", "TK1"), ("account", GRACE)]).await;
    assert_eq!(inventory(&app).await, ["TK1:ada.byron", "TK2:"]);

    let confirmation = browser.open("/admin/hardware-tokens/take-back?id=TK1").await;
    submit_with_key(&mut browser, &confirmation, TAKE_BACK, &[]).await;
    assert_eq!(inventory(&app).await, ["TK1:", "TK2:"]);
}

#[tokio::test]
async fn admin_token_works_until_its_revocation_is_confirmed() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Auditor)).await;
    let token = create_token(&mut browser, Auditor).await;
    let status = async || call(&app, &token, &Method::GET, "/groups", &Value::Null).await.status;

    let list = browser.open("/admin/tokens").await;
    assert!(!list.body.contains(&token));

    let path = list.attribute("tbody a", "href").expect("a link");
    let confirmation = browser.open(&path).await;
    confirmation.page(200, "Revoke the token “Everything”?");
    assert_eq!(status().await, 200);

    browser.submit(&confirmation, "/forms/admin/tokens/revoke", &[]).await;
    assert_eq!(status().await, 401);
    assert_eq!(browser.open(&path).await.status, 404);
}

#[tokio::test]
async fn stale_session_steps_up_before_it_gets_the_form_for_an_admin_token() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Auditor)).await;
    app.advance(STALE_SECS);
    assert_eq!(browser.get("/admin/tokens").await.status, 200);
    assert_eq!(browser.get("/admin/tokens/new").await.location().as_deref(), Some("/step-up"));
}

#[tokio::test]
async fn refused_form_names_the_field_by_its_label() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Administrator)).await;

    for (page, action, field, label) in [
        ("/admin/tokens/new", "/forms/admin/tokens/create", ("name", "CI"), "“Scopes”"),
        ("/admin/hardware-tokens/new", "/forms/admin/hardware-tokens/add", ("serial", "TK 1"), "“Serial number”"),
    ] {
        let form = browser.open(page).await;
        let refused = browser.submit(&form, action, &[field]).await;
        assert!(refused.text().contains(label), "{}", refused.text());
    }
}

#[tokio::test]
async fn seed_in_another_encoding_is_refused_with_a_hint_and_not_shown_again() {
    const ADD: &str = "/forms/admin/hardware-tokens/add";
    const SEED: &str = "3132333435363738393031323334353637383930";
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = sign_in_admin(&app, Some(Administrator)).await;

    let form = browser.open("/admin/hardware-tokens/new").await;
    let refused = browser.submit(&form, ADD, &[("serial", "TK1"), ("seed", SEED), ("encoding", "base32")]).await;
    assert!(refused.text().contains("is usually hexadecimal"), "{}", refused.text());
    assert!(!refused.body.contains(SEED));

    browser.submit(&refused, ADD, &[("seed", SEED), ("encoding", "hex")]).await;
    assert_eq!(inventory(&app).await, ["TK1:"]);
}
