//! The security page, and the guided path for a lost phone or key.

use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::{
    ADA, Owner, SECURITY, emailed_link, factor_id, forms, is_signed_in, new_recovery_codes, open_report,
    pass_email_step, pending_sign_in, signed_in,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

use crate::sign_in::step_up::{STALE_SECS, add_key};

const LOST: &str = "/account/lost";
const APPROVAL_CODE: &str = "/forms/account/approval-code";
const REMOVE_LINKS: &str = "main a[href^='/account/remove']";

async fn signed_in_with(browser: &mut Browser) -> String {
    browser.open(SECURITY).await.texts(".signed-in-with").concat()
}

async fn sign_in_with_recovery_code(app: &TestApp, code: &str) -> (Browser, TestResponse) {
    let mut browser = pending_sign_in(app, ADA).await;
    let page = browser.open("/sign-in?with=recovery").await;
    let page = browser.submit(&page, forms::RECOVERY, &[("code", code)]).await;
    (browser, page)
}

#[tokio::test]
async fn security_page_says_how_the_session_signed_in() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    assert_eq!(
        signed_in_with(&mut owner.browser).await,
        "You are signed in with email and a code from your app or token."
    );
    let codes = new_recovery_codes(&mut owner.browser).await;
    let (mut recovered, _) = sign_in_with_recovery_code(&app, &codes[0]).await;
    assert_eq!(signed_in_with(&mut recovered).await, "You are signed in with email and a recovery code.");

    let mut key = Authenticator::new(1);
    add_key(&mut owner.browser, &mut key).await;
    let mut browser = app.browser();
    let page = browser.open("/sign-in").await;
    let options = browser.api_post("/passkeys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    browser.submit(&page, "/forms/sign-in/passkey", &[("answer", &answer)]).await;
    assert_eq!(signed_in_with(&mut browser).await, "You signed in with a passkey, the strongest method.");
}

#[tokio::test]
async fn key_without_pin_is_a_second_factor_and_passkey_needs_no_email_code() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    assert!(browser.open(SECURITY).await.text().contains("Enough to sign in"));

    add_key(&mut browser, &mut Authenticator { verifies_user: false, ..Authenticator::new(1) }).await;
    let page = browser.open(SECURITY).await;
    assert_eq!(page.texts("#factors .pill"), ["Second factor"]);
    assert!(page.text().contains("The first step of signing in"), "{}", page.text());

    add_key(&mut browser, &mut Authenticator::new(2)).await;
    let page = browser.open(SECURITY).await;
    assert_eq!(page.texts("#factors .pill"), ["Second factor", "Passkey"]);
    assert!(page.text().contains("Not needed with a passkey"), "{}", page.text());
}

#[tokio::test]
async fn approval_code_appears_after_the_key_was_used_on_the_security_page() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let mut key = Authenticator::new(1);
    add_key(&mut owner.browser, &mut key).await;
    let approval_codes = owner.browser.open(SECURITY).await.texts(".approval-code");
    assert_eq!(approval_codes.len(), 1);

    let mut other = owner.sign_in_again(&app, ADA).await;
    let page = other.open(SECURITY).await;
    assert!(page.texts(".approval-code").is_empty());
    let options = other.post_form("/forms/account/key-options", &[]).await.expect(200);
    let answer = key.get(&options, &other.origin, |_| {}).to_string();
    let page = other.submit(&page, APPROVAL_CODE, &[("answer", &answer)]).await;
    assert_eq!(page.texts("details[open] .approval-code"), approval_codes);
}

#[tokio::test]
async fn account_without_required_factor_is_sent_to_add_one() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_REQUIRE_SECOND_FACTOR", "true")]).await;
    let mut browser = app.browser();
    pass_email_step(&app, &mut browser, ADA).await;
    for path in [SECURITY, LOST, "/account", "/account/activity", "/account/profile", "/account/connect", "/api-keys"] {
        assert_eq!(browser.get(path).await.location().as_deref(), Some("/account/add"), "{path}");
    }
}

#[tokio::test]
async fn lost_key_is_left_to_the_help_desk_and_its_replacement_shows_its_approval_code() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut before = signed_in(&app, ADA).await;
    add_key(&mut before, &mut Authenticator::new(1)).await;
    let lost_key = factor_id(&mut before, "security-key").await;
    let codes = new_recovery_codes(&mut before).await;

    let (mut browser, page) = sign_in_with_recovery_code(&app, &codes[0]).await;
    page.page(200, "Lost a phone or passkey?");
    assert!(page.texts("#add").concat().contains("must also be approved"), "{}", page.text());
    assert!(page.attributes(REMOVE_LINKS, "href").is_empty());
    let page = browser.open("/account/add").await;
    assert!(page.text().contains("it must also be approved"), "{}", page.text());

    add_key(&mut browser, &mut Authenticator::new(2)).await;
    let page = browser.open(LOST).await;
    let factors = app.services().admin.inspection().account(&ADA).await.expect("an account").factors;
    let approval_codes: Vec<_> = factors.into_iter().filter_map(|factor| factor.approval_code).collect();
    assert_eq!(page.texts(".approval-code"), approval_codes[1..]);
    assert!(page.texts("#remove").concat().contains("yourself, you would need another passkey"), "{}", page.text());
    assert!(page.attributes(REMOVE_LINKS, "href").iter().all(|href| !href.contains(&lost_key)));
}

#[tokio::test]
async fn steps_for_a_lost_phone_return_to_the_guide() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let app_id = factor_id(&mut owner.browser, "totp").await;
    let codes = new_recovery_codes(&mut owner.browser).await;
    let (mut browser, page) = sign_in_with_recovery_code(&app, &codes[0]).await;
    assert!(page.text().contains("add another one first."), "{}", page.text());

    let page = browser.submit(&page, forms::SIGN_OUT_DEVICE, &[]).await;
    assert_eq!(page.path, LOST);
    assert!(!is_signed_in(&owner.browser, owner.browser.session_id()).await);

    add_key(&mut browser, &mut Authenticator::new(1)).await;
    let links = browser.open(LOST).await.attributes(REMOVE_LINKS, "href");
    let page = browser.open(links.iter().find(|href| href.contains(&app_id)).expect("a link")).await;
    let page = browser.submit(&page, forms::REMOVE, &[]).await;
    assert_eq!(page.path, LOST);
    assert!(page.flash_message().expect("a message").contains("The method “Authenticator app” has been removed."));
}

#[tokio::test]
async fn guide_asks_a_stale_session_only_for_the_method_that_its_owner_chose() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    add_key(&mut owner.browser, &mut Authenticator::new(1)).await;
    app.advance(STALE_SECS);
    let page = owner.browser.open(LOST).await;
    assert!(page.texts(".lost-steps").is_empty());

    let page = owner.browser.open(&page.attribute("main a[href$='with=totp']", "href").expect("a link")).await;
    assert!(page.texts("form[data-ceremony]").is_empty(), "{}", page.text());
    let code = owner.next_code(&app);
    let page = owner.browser.submit(&page, forms::STEP_UP, &[("code", &code)]).await;
    assert_eq!((page.path.as_str(), page.texts(".lost-steps > li").len()), (LOST, 3));
}

#[tokio::test]
async fn removing_the_method_of_this_session_is_confirmed_on_the_sign_in_page() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let enrolment = owner.browser.api_post("/hotp", json!({})).await.expect(201);
    let token = testkit::Phone::scan(enrolment["uri"].as_str().expect("a link"));
    owner.browser.api_post("/hotp/verify", json!({ "otp": token.hotp_code(token.counter()) })).await.expect(200);
    app.advance(30);
    let mut browser = owner.sign_in_again(&app, ADA).await;

    let id = factor_id(&mut browser, "totp").await;
    let removed = browser.post_form(forms::REMOVE, &[("factor", &id)]).await;
    let page = browser.follow(removed).await;

    assert_eq!(page.path, "/sign-in");
    assert!(page.text().contains("The method has been removed."), "{}", page.text());
}

#[tokio::test]
async fn suspended_recovery_codes_are_reviewed_instead_of_replaced() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    new_recovery_codes(&mut owner.browser).await;
    let page = open_report(&mut owner.browser, &emailed_link(&app, ADA, "new recovery codes").await).await;
    owner.browser.submit(&page, "/forms/not-me", &[]).await;
    app.advance(30);
    let mut browser = owner.sign_in_again(&app, ADA).await;

    let refused = browser.post_form(forms::NEW_CODES, &[]).await;
    let page = browser.follow(refused).await;
    let message = page.flash_message().expect("a message");
    assert!(message.contains("suspended") && !message.contains("Sign in"), "{message}");
    assert!(!page.has_form(forms::NEW_CODES));

    let page = browser.submit(&page, "/forms/account/keep-factor", &[]).await;
    assert_eq!(page.flash_message().as_deref(), Some("You can use the method “Recovery codes” again."));
    testkit::account::wait_for_emails(&app, ADA, "A suspended sign-in method works again", 1).await;
}

#[tokio::test]
async fn first_recovery_codes_count_only_once_their_owner_has_saved_them() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = Owner::sign_up(&app, ADA).await.browser;
    let sheet = browser.post_form(forms::NEW_CODES, &[]).await;

    assert!(browser.open("/account").await.has_form(forms::NEW_CODES), "the home page suggests getting codes");
    let codes = browser.open(SECURITY).await.texts("#codes").concat();
    assert!(codes.contains("Get recovery codes") && !codes.contains("10 of 10"), "{codes}");

    let page = browser.submit(&sheet, forms::KEEP_CODES, &[]).await;
    assert!(page.text().contains("10 of 10 codes left"), "{}", page.text());
    assert!(!browser.open("/account").await.has_form(forms::NEW_CODES));
}

#[tokio::test]
async fn first_recovery_codes_work_without_a_confirmation_and_then_count_as_saved() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    let codes = owner.browser.post_form(forms::NEW_CODES, &[]).await.texts("#codes code");

    let (mut browser, _) = sign_in_with_recovery_code(&app, &codes[0]).await;

    assert!(browser.open(SECURITY).await.text().contains("9 of 10 codes left"));
}

#[tokio::test]
async fn confirming_recovery_codes_never_leads_to_another_site() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = Owner::sign_up(&app, ADA).await.browser;

    for next in ["https://evil.example/", "//evil.example", ""] {
        let response = browser.post_form(forms::KEEP_CODES, &[("next", next)]).await;
        assert_eq!(response.location().as_deref(), Some(SECURITY), "{next}");
    }
}

#[tokio::test]
async fn guide_sends_nobody_to_an_administrator_for_a_token_that_they_added_themselves() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    let enrolment = browser.api_post("/hotp", json!({})).await.expect(201);
    let token = testkit::Phone::scan(enrolment["uri"].as_str().expect("a link"));
    browser.api_post("/hotp/verify", json!({ "otp": token.hotp_code(token.counter()) })).await.expect(200);

    let advice = browser.open(LOST).await.texts("#add > p");

    assert_eq!(advice, ["A new token can be added only after the lost one is removed."]);
}

#[tokio::test]
async fn time_based_hardware_token_is_never_called_an_app() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;
    let tokens = app.services().organisation.management.hardware_tokens();
    let file = "serial,seed,type,digits,period\nTK1,3132333435363738393031323334353637383930,totp,6,30";
    tokens.import(file.to_owned().into(), String::new().into()).await.expect("a valid file");
    tokens.assign("TK1", Some(&ADA)).await.expect("a free token");
    let code = || postern_testing::otp::code("SHA1", 6, b"12345678901234567890", app.unix_time() / 30);
    let first = code();
    app.advance(30);
    let page = browser.open("/account/hardware-token?serial=TK1").await;
    browser.post(&page, "/forms/account/hardware-token", &[("code", &first), ("next_code", &code())]).await;
    let methods = browser.open(SECURITY).await.texts("#factors").concat();
    assert!(methods.contains("Token TK1") && !methods.contains("Not used yet"), "{methods}");
    assert!(browser.open(LOST).await.text().contains("For a new hardware token, contact"));

    let mut browser = pending_sign_in(&app, ADA).await;
    let page = browser.open("/sign-in").await;
    let page = browser.submit(&page, forms::TOTP, &[("code", "000000")]).await;
    assert_eq!(page.texts(".challenge h2, .challenge label[for]"), ["Hardware token", "Code from the token"]);
    assert!(page.flash_message().expect("a message").contains("your token shows"));
    let events = app.services().admin.audit().events(&postern_admin::AuditQuery::default(), None).await;
    let failed = events.expect("a log").items.into_iter().find(|event| event.action == "session.failed");
    assert_eq!(failed.expect("an event").factor.as_deref(), Some("hotp"));

    app.advance(30);
    testkit::account::pass_totp_step(&mut browser, &page, &code()).await;
    let activity = browser.open("/account/activity").await.texts("main").concat();
    assert!(activity.contains("Added Hardware token") && activity.contains("Signed in with Hardware token"));
    assert!(!activity.contains("Authenticator app"), "{activity}");
}

#[tokio::test]
async fn deleting_an_account_says_what_stays() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = signed_in(&app, ADA).await;

    let page = browser.open("/account/delete").await;
    let kept = page.texts(".kept-data li").concat();
    assert!(kept.contains("Delete vault") && kept.contains("audit log"), "{}", page.text());
    assert_eq!(page.attributes(".kept-data a", "href"), ["/vault"]);

    let page = browser.submit(&page, forms::DELETE, &[("address", ADA)]).await;
    testkit::account::wait_for_emails(&app, ADA, "account was deleted", 1).await;
    let email = app.mail.received().into_iter().find(|email| email.subject.contains("deleted")).expect("an email");
    for text in [page.flash_message().expect("a message"), email.text] {
        assert!(text.contains("vault") && !text.contains("all its data"), "{text}");
    }
}

#[tokio::test]
async fn exported_file_is_named_after_its_content() {
    let app = TestApp::open(Backend::Embedded).await;

    let file = signed_in(&app, ADA).await.post_form(forms::EXPORT, &[]).await;

    assert!(file.header("content-disposition").expect("a download").contains("account-data.json"));
}

#[tokio::test]
async fn forms_that_only_an_administrator_may_use_are_not_shown() {
    let settings = [("POSTERN_ACCOUNTS_ALLOW_ADDRESS_CHANGE", "false"), ("POSTERN_ACCOUNTS_ALLOW_DELETION", "false")];
    let app = TestApp::with(Backend::Embedded, &settings).await;
    let mut browser = signed_in(&app, ADA).await;

    for path in ["/account/delete", "/account/address"] {
        let page = browser.open(path).await;
        assert_eq!(page.path, "/account/profile");
        assert!(page.flash_message().expect("a message").contains("Only an administrator"));
    }
}
