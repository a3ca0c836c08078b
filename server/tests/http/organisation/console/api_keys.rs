//! The console's pages of API keys, and what confirmations say about them.

use postern_core::model::Role::{Administrator, HelpDesk};
use postern_identity::audit::Actor;
use testkit::account::{ADA, GRACE, signed_in};
use testkit::app::{Backend, TestApp};

use crate::organisation::admin_api::roles::sign_in_admin;

const HAND_OVER: &str = "/forms/admin/api-keys/hand-over";

/// Creates a key of Grace's, and returns its handle.
pub async fn create_key(app: &TestApp) -> String {
    let owner = GRACE.parse().expect("an address");
    let (key, _) = app.services().mfa_api.create_for_admin(&owner, &Actor::ANONYMOUS).await.expect("a key");
    app.services().admin.api_keys().handle(&key)
}

#[tokio::test]
async fn disabling_one_or_several_people_names_the_services_that_still_work() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let keys = app.services().admin.api_keys();
    let working = keys.get(&create_key(&app).await).await.expect("a key");
    keys.suspend(&create_key(&app).await).await.expect("a key");
    let mut browser = sign_in_admin(&app, Some(HelpDesk)).await;

    for page in ["person/confirm?id=grace.hopper&action=disable", "change?action=disable&all=yes"] {
        let page = browser.open(&format!("/admin/people/{page}")).await;
        let text = page.text();
        assert!(text.contains("1 service will stop") && text.contains(&working.prefix), "{text}");
    }
}

#[tokio::test]
async fn refused_hand_over_returns_to_the_form_of_its_key() {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let key = create_key(&app).await;
    let mut browser = sign_in_admin(&app, Some(Administrator)).await;
    let form = browser.open(&format!("/admin/api-keys/hand-over?id={key}")).await;

    let refused = browser.submit(&form, HAND_OVER, &[]).await;
    assert!(refused.text().contains("Choose an active person"), "{}", refused.text());
    assert!(refused.form(HAND_OVER).contains(&("id".to_owned(), key.clone())));

    browser.post_form(HAND_OVER, &[("id", &key), ("account", ADA)]).await;
    assert_eq!(app.services().admin.api_keys().get(&key).await.expect("a key").owner, ADA);
}

#[tokio::test]
async fn owner_is_told_that_a_key_was_suspended_or_handed_over() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut grace = signed_in(&app, GRACE).await;
    let mut heir = signed_in(&app, "heir@example.org").await;
    let keys = app.services().admin.api_keys();

    keys.suspend(&create_key(&app).await).await.expect("a key");
    keys.hand_over(&create_key(&app).await, &"heir@example.org").await.expect("a key");

    assert!(grace.open("/api-keys").await.text().contains("An administrator has suspended this key."));
    assert!(heir.open("/api-keys").await.text().contains("its former owner still knows the secret"));
}
