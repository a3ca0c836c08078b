//! What a browser is told after its session has ended, and where its next sign-in leads.

use testkit::account::{ADA, GRACE, Owner, SECURITY, factor_id, forms, pass_email_step_on, signed_in, wait_for_code};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::visit::{enrol_totp, visitor};

const TIMEOUTS: &str = "You are signed out automatically";

async fn assert_told(browser: &mut Browser, reason: &str) {
    let page = browser.get("/account").await;
    page.page(401, "You are signed out");
    assert!(page.text().contains(reason) && !page.text().contains(TIMEOUTS), "{}", page.text());
}

on_each_store! {
    async fn first_second_factor_is_announced_and_named_as_the_reason(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut laptop = signed_in(&app, ADA).await;
        let warning = "Adding this method signs you out on your other devices.";
        assert!(!laptop.open("/account/add").await.text().contains(warning));

        let mut phone = signed_in(&app, ADA).await;
        assert!(laptop.open("/account/add").await.text().contains(warning));
        enrol_totp(&app, &mut laptop).await;

        assert_told(&mut phone, "was added to your account in another browser").await;
        testkit::account::wait_for_emails(&app, ADA, "Welcome", 1).await;
        assert!(app.mail.received().iter().any(|email| email.text.contains("Your other devices were signed out.")));
    }

    async fn browser_that_stayed_signed_in_learns_the_reason_weeks_later(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let mut phone = owner.sign_in_and_stay(&app, ADA).await;
        owner.refresh(&app).await;

        owner.browser.post_form(forms::ADDRESS_SEND, &[("address", GRACE)]).await;
        owner.browser.post_form(forms::ADDRESS_CHECK, &[("code", &wait_for_code(&app, GRACE, 0).await)]).await;

        app.advance(29 * 86_400);
        assert_told(&mut phone, "The email address of your account was changed.").await;
    }
}

#[tokio::test]
async fn each_way_of_ending_a_session_is_named() {
    let app = TestApp::open(Backend::Embedded).await;
    let accounts = app.services().admin.accounts();
    let mut owner = Owner::sign_up(&app, ADA).await;

    let mut other = owner.sign_in_again(&app, ADA).await;
    owner.refresh(&app).await;
    owner.browser.post_form(forms::END_OTHERS, &[]).await;
    assert_told(&mut other, "signed out from another of your devices").await;

    let mut other = owner.sign_in_again(&app, ADA).await;
    let id = factor_id(&mut owner.browser, "totp").await;
    owner.browser.post_form(forms::REMOVE, &[("factor", &id)]).await;
    assert_told(&mut other, "A sign-in method that you used in this browser was removed").await;

    accounts.end_all_sessions(&ADA).await.expect("an account");
    assert_told(&mut owner.browser, "An administrator or the help desk").await;
    accounts.disable(&ADA).await.expect("an account");
    assert_told(&mut owner.browser, "Your account is disabled").await;
    accounts.delete(&ADA).await.expect("an account");
    assert_told(&mut owner.browser, "Your account was deleted.").await;
}

#[tokio::test]
async fn sign_in_leads_to_the_page_that_was_asked_for() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = signed_in(&app, ADA).await;
    app.advance(3601);

    let signed_out = ada.get("/account/profile").await;
    assert!(signed_out.text().contains(TIMEOUTS), "{}", signed_out.text());
    let page = ada.submit(&signed_out, "/forms/session/begin", &[]).await;
    assert_eq!(pass_email_step_on(&app, &mut ada, &page, ADA).await.path, "/account/profile");

    let mut stranger = visitor(&app).await;
    let page = stranger.open(SECURITY).await;
    assert_eq!(pass_email_step_on(&app, &mut stranger, &page, ADA).await.path, SECURITY);
}

#[tokio::test]
async fn form_of_an_ended_session_names_the_reason_and_leads_back_to_its_page() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = signed_in(&app, ADA).await;
    let profile = ada.open("/account/profile").await;
    app.services().admin.accounts().end_all_sessions(&ADA).await.expect("an account");

    let signed_out = ada.post(&profile, "/forms/account/name", &[("display_name", "Ada")]).await;
    assert!(signed_out.text().contains("An administrator or the help desk"), "{}", signed_out.text());

    let page = ada.submit(&signed_out, "/forms/session/begin", &[]).await;
    assert_eq!(pass_email_step_on(&app, &mut ada, &page, ADA).await.path, "/account/profile");
}

#[tokio::test]
async fn export_before_a_deletion_returns_to_that_page_after_a_step_up() {
    const EXPORT: &str = "/forms/account/delete/export";
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    app.advance(11 * 60);

    let page = owner.browser.open("/account/delete").await;
    let step_up = owner.browser.submit(&page, EXPORT, &[]).await;
    let code = owner.next_code(&app);
    let back = owner.browser.submit(&step_up, forms::STEP_UP, &[("code", &code)]).await;

    assert_eq!(back.path, "/account/delete");
    assert!(back.flash_message().expect("a message").contains("Select the export button again"), "{}", back.text());
    let file = owner.browser.post(&back, EXPORT, &[]).await;
    assert!(file.header("content-disposition").is_some_and(|it| it.starts_with("attachment")), "{file:?}");
}
