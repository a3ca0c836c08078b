//! The page behind the link in an invitation.

use postern_core::model::Language;
use postern_identity::admission::Invitee;
use postern_web::ui::path::Page;
use testkit::Phone;
use testkit::account::{ADA, GRACE, emailed_link, forms, is_signed_in, signed_in, wait_for_code, wait_for_emails};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::visit::{begin_totp, forms::CHECK_TOTP, level};

const ACCEPT: &str = "/forms/invitation";

/// Invites Ada, and returns the path of her link.
async fn invite(app: &TestApp) -> String {
    let invitee = Invitee::new(ADA.parse().expect("an address"), Language::English);
    let invitee = Invitee { display_name: Some("Ada".to_owned()), ..invitee };
    app.services().admin.invitations().invite(invitee).await.expect("an invitation");
    emailed_link(app, ADA, "invited you").await
}

async fn accept(browser: &mut Browser, link: &str) {
    let page = browser.open(link).await;
    assert_eq!(browser.submit(&page, ACCEPT, &[]).await.path, Page::ADD_FACTOR.path());
}

#[tokio::test(flavor = "multi_thread")]
async fn invitation_link_is_consumed_by_accepting_it_and_not_by_opening_it() {
    let app = TestApp::open(Backend::Embedded).await;
    let link = invite(&app).await;
    app.browser().open(&link).await.page(200, "Welcome, Ada");
    let mut ada = app.browser();
    let mut other = app.browser();
    let page = ada.open(&link).await;
    let other_page = other.open(&link).await;
    app.advance(3 * 24 * 3600);
    assert_eq!(ada.submit(&page, ACCEPT, &[]).await.path, Page::ADD_FACTOR.path());
    assert_eq!(level(&mut ada).await, 1);

    other.submit(&other_page, ACCEPT, &[]).await.page(200, "This invitation was accepted");
    other.open(&link).await.page(200, "This invitation was accepted");
    assert_eq!(level(&mut other).await, 0);
    assert_eq!(ada.open(&link).await.path, Page::ACCOUNT.path());
}

/// The user must pass a step-up, but need not scan a new QR code.
#[tokio::test(flavor = "multi_thread")]
async fn invited_user_can_finish_totp_enrolment_after_a_45_minute_pause() {
    const BEGIN: &str = "/forms/account/totp/begin";
    const CHECK: &str = "/forms/account/totp/check";

    for is_reloaded in [false, true] {
        let app = TestApp::open(Backend::Embedded).await;
        let mut ada = app.browser();
        accept(&mut ada, &invite(&app).await).await;
        let phone = begin_totp(&mut ada).await;
        let page = ada.open(Page::ADD_APP.path()).await;
        app.advance(45 * 60);

        let page = if is_reloaded {
            let page = ada.open(Page::ADD_APP.path()).await;
            ada.submit(&page, BEGIN, &[]).await
        } else {
            ada.submit(&page, CHECK, &[("code", &phone.code_at(app.unix_time()))]).await
        };
        page.page(200, "Confirm it’s you");

        let page = ada.submit(&page, forms::STEP_UP_SEND, &[]).await;
        let code = wait_for_code(&app, ADA, 0).await;
        let page = ada.submit(&page, forms::STEP_UP_CHECK, &[("code", &code)]).await;
        assert_eq!(page.text().contains("You do not need to scan the QR code again."), !is_reloaded);

        let page = ada.post(&page, CHECK, &[("code", &phone.code_at(app.unix_time()))]).await;
        page.page(200, "Save your recovery codes");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn accepting_an_invitation_signs_out_the_current_account_after_a_warning() {
    let app = TestApp::open(Backend::Embedded).await;
    let link = invite(&app).await;
    let mut browser = signed_in(&app, GRACE).await;
    let earlier_id = browser.session_id().to_owned();

    let page = browser.open(&link).await;
    assert!(page.text().contains(&format!("This browser is signed in as {GRACE}")), "{}", page.text());

    let response = browser.post(&page, ACCEPT, &[]).await;
    assert_eq!(response.location().as_deref(), Some(Page::ADD_FACTOR.path()));
    assert!(response.header("clear-site-data").is_some());
    assert!(!is_signed_in(&browser, &earlier_id).await);
    assert!(browser.open(Page::PROFILE.path()).await.text().contains(ADA));
}

#[tokio::test(flavor = "multi_thread")]
async fn revoked_invitation_link_shows_an_error_and_keeps_the_current_session() {
    let app = TestApp::open(Backend::Embedded).await;
    let link = invite(&app).await;
    let mut browser = signed_in(&app, GRACE).await;
    let page = browser.open(&link).await;

    app.services().admin.invitations().revoke(&ADA.parse().expect("an address")).await.expect("an invitation");

    browser.submit(&page, ACCEPT, &[]).await.page(200, "This link no longer works");
    for path in [&*link, "/invitation", "/invitation#ticket=%00"] {
        browser.open(path).await.page(200, "This link no longer works");
    }
    assert_eq!(level(&mut browser).await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn invited_user_gets_only_the_invitation_and_one_welcome_email() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = app.browser();
    accept(&mut ada, &invite(&app).await).await;
    let enrolment = ada.api_post("/totp", serde_json::json!({})).await.expect(201);
    let code = Phone::scan(enrolment["uri"].as_str().expect("a link")).code_at(app.unix_time());
    assert_eq!(ada.post_form(CHECK_TOTP, &[("code", &code)]).await.texts("#codes code").len(), 10);

    // The queue starts its deliveries in order, so the export's notification is the last email.
    app.advance(1);
    ada.post_form(forms::EXPORT, &[]).await;
    wait_for_emails(&app, ADA, "exported", 1).await;
    wait_for_emails(&app, ADA, "Welcome", 1).await;
    let subjects: Vec<_> = app.mail.received().into_iter().map(|email| email.subject).collect();
    assert_eq!(subjects.len(), 3, "{subjects:?}");
}
