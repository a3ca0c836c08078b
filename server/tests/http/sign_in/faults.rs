//! Store and SMTP failures during sign-in: at most one session is created, and a retry succeeds.

use std::sync::Arc;
use std::time::Duration;

use testkit::Phone;
use testkit::account::{
    ADA, Owner, PASSKEY_OFFER, completes_sign_in, forms, is_signed_in, pass_totp_step, pending_sign_in,
    request_sign_in_code, session_count, wait_for_code, wait_for_emails,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::faulty_store::{FailureMode, FaultyStore};
use testkit::on_each_store;
use testkit::portal::TestPortal;
use testkit::redis::RedisServer;
use testkit::visit::{begin_totp, verify_totp};
use testkit::wait::until;

/// Upper bound on the number of store calls per sign-in.
const MAX_CALLS: usize = 40;

/// Starts a sign-in and returns the emailed code.
async fn request_code(portal: &TestPortal, browser: &mut Browser) -> String {
    browser.open("/sign-in").await;
    let sent = browser.post_form(forms::SEND, &[("address", ADA)]).await;
    assert_eq!(sent.status, 303);
    portal.next_code().await
}

/// Creates an account with TOTP.
async fn create_account(portal: &TestPortal) -> (Browser, Phone) {
    let mut browser = portal.browser().await;
    let code = request_code(portal, &mut browser).await;
    let response = browser.post_form(forms::CHECK, &[("code", &code)]).await;
    assert_eq!(response.location().as_deref(), Some("/account"));
    let phone = begin_totp(&mut browser).await;
    assert_eq!(verify_totp(&mut browser, &phone.code_at(portal.now())).await.expect(200)["status"], true);
    (browser, phone)
}

async fn pending_browser(portal: &TestPortal) -> Browser {
    portal.clock.advance(Duration::from_secs(721));
    let mut browser = portal.browser().await;
    let code = request_code(portal, &mut browser).await;
    browser.post_form(forms::CHECK, &[("code", &code)]).await;
    browser.get("/sign-in").await.page(200, "Confirm with a second method");
    browser
}

/// Returns `true` if the sign-in succeeded. Otherwise asserts a 503 caused by the injected failure.
#[track_caller]
fn sign_in_succeeded(response: &TestResponse, triggered: bool, context: &str) -> bool {
    if response.status == 303 {
        assert!(completes_sign_in(response), "{context}: {response:?}");
        return true;
    }
    response.page(503, "The service is temporarily unavailable");
    assert!(triggered && response.cookies().is_empty() && response.location().is_none(), "{context}: {response:?}");
    false
}

#[tokio::test]
async fn store_failure_during_totp_sign_in_creates_at_most_one_session() {
    for mode in [FailureMode::Unavailable, FailureMode::ReplyLost] {
        for call in 0..MAX_CALLS {
            let store = Arc::new(FaultyStore::default());
            let portal = TestPortal::new(store.clone(), false).await;
            let (mut first, phone) = create_account(&portal).await;
            let mut browser = pending_browser(&portal).await;
            let code = phone.code_at(portal.now());
            let context = format!("{mode:?} at {call}");

            store.fail_at(call, mode);
            let response = browser.post_form(forms::TOTP, &[("code", &code)]).await;
            let triggered = store.disarm();

            let new_sessions = session_count(&mut first).await - 1;
            assert!(new_sessions <= 1, "{context}: {new_sessions}");
            if sign_in_succeeded(&response, triggered, &context) {
                assert!(new_sessions == 1 && is_signed_in(&browser, browser.session_id()).await, "{context}");
                if triggered {
                    continue;
                }
                assert!(call > 5, "{context}");
                break;
            }
            assert!(!is_signed_in(&browser, browser.session_id()).await, "{context}");

            // If no session was created, the code was not consumed.
            let repeated = browser.post_form(forms::TOTP, &[("code", &code)]).await;
            if new_sessions == 0 {
                assert_eq!(repeated.location().as_deref(), Some(PASSKEY_OFFER), "{context}");
                assert_eq!(session_count(&mut first).await, 2, "{context}");
            } else {
                // The code was consumed. The failed request may also have rotated the session id, hence the 401.
                assert!(
                    repeated.status == 401 || repeated.location().as_deref() == Some("/sign-in"),
                    "{context}: {repeated:?}"
                );
                let mut new_browser = pending_browser(&portal).await;
                let code = phone.code_at(portal.now());
                let response = new_browser.post_form(forms::TOTP, &[("code", &code)]).await;
                assert_eq!(response.location().as_deref(), Some("/account"), "{context}");
            }

            assert!(call < MAX_CALLS - 1, "MAX_CALLS is too low");
        }
    }
}

#[tokio::test]
async fn store_failure_during_sign_up_allows_retry_with_new_code() {
    for mode in [FailureMode::Unavailable, FailureMode::ReplyLost] {
        for call in 0..MAX_CALLS {
            let store = Arc::new(FaultyStore::default());
            let portal = TestPortal::new(store.clone(), false).await;
            let mut browser = portal.browser().await;
            let code = request_code(&portal, &mut browser).await;
            let context = format!("{mode:?} at {call}");

            store.fail_at(call, mode);
            let response = browser.post_form(forms::CHECK, &[("code", &code)]).await;
            let triggered = store.disarm();

            if sign_in_succeeded(&response, triggered, &context) {
                assert_eq!(session_count(&mut browser).await, 1, "{context}");
                if triggered {
                    continue;
                }
                assert!(call > 5, "{context}");
                break;
            }
            assert!(!is_signed_in(&browser, browser.session_id()).await, "{context}");

            // An unfinished sign-up reserves the email address for ten minutes. Let the reservation expire.
            portal.clock.advance(Duration::from_secs(721));
            let mut new_browser = portal.browser().await;
            let code = request_code(&portal, &mut new_browser).await;
            let response = new_browser.post_form(forms::CHECK, &[("code", &code)]).await;
            assert_eq!(response.location().as_deref(), Some("/account"), "{context}");
            assert!(session_count(&mut new_browser).await <= 2, "{context}");
            assert!(call < MAX_CALLS - 1, "MAX_CALLS is too low");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn codes_submitted_during_a_redis_outage_still_work_afterwards() {
    let mut app = TestApp::open(Backend::Redis(RedisServer::start_durable())).await;
    let mut owner = Owner::sign_up(&app, ADA).await;
    app.advance(721);
    let mut at_email_step = app.browser();
    let (_, code) = request_sign_in_code(&app, &mut at_email_step, ADA).await;
    let mut at_totp_step = pending_sign_in(&app, ADA).await;
    let totp = owner.next_code(&app);

    app.redis().stop();
    at_email_step.post_form(forms::CHECK, &[("code", &code)]).await.page(503, "The service is temporarily unavailable");
    for _ in 0..3 {
        let response = at_totp_step.post_form(forms::TOTP, &[("code", &totp)]).await;
        response.page(503, "The service is temporarily unavailable");
        assert!(response.cookies().is_empty());
    }
    at_totp_step.get("/sign-in").await.page(503, "The service is temporarily unavailable");
    owner.browser.get("/account").await.page(503, "The service is temporarily unavailable");

    app.redis().start_again();
    until("the store is back", async || at_totp_step.get("/sign-in").await.status == 200).await;
    assert_eq!(session_count(&mut owner.browser).await, 1, "no session was created");

    let page = at_totp_step.open("/sign-in").await;
    pass_totp_step(&mut at_totp_step, &page, &totp).await.page(200, "Your applications");

    let page = at_email_step.open("/sign-in").await;
    at_email_step.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Confirm with a second method");
    assert_eq!(session_count(&mut owner.browser).await, 2);
}

on_each_store! {
    // The responses are the same as usual, except for a notice that emails are delayed.
    async fn sign_in_code_requested_during_an_smtp_outage_arrives_afterwards(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        app.advance(721);
        let (_, _, expected) = submit_address(&app).await;
        // Empties the queue, so that only the next code's delivery can fail.
        wait_for_code(&app, ADA, 1).await;
        wait_for_emails(&app, ADA, "Your account was created", 1).await;
        wait_for_emails(&app, ADA, "Welcome", 1).await;
        app.restart().await;

        app.mail.stop().await;
        app.advance(721);
        let (mut browser, page, responses) = submit_address(&app).await;
        // The page shows this note only if the mail server stopped before the restarted portal had tested it.
        let note = "Emails are delayed. There is a problem with our mail server. We will keep trying to send your email. ";
        assert_eq!(responses.replace(note, "").replace("As soon as we can, we will send", "We sent"), expected);
        app.wait_for_mail_outage().await;
        app.mail.start_again().await;
        app.advance(20);
        let code = wait_for_code(&app, ADA, 2).await;
        browser.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Confirm with a second method");
    }
}

/// Requests a sign-in code in a new browser. Returns the browser, its next page, and a summary of both responses.
async fn submit_address(app: &TestApp) -> (Browser, TestResponse, String) {
    let mut browser = app.browser();
    let first = browser.get("/sign-in").await;
    let sent = browser.post(&first, forms::SEND, &[("address", ADA)]).await;
    let page = browser.get("/sign-in").await;
    let summary = format!("{} {:?} {} {}", sent.status, sent.location(), page.status, page.text());
    (browser, page, summary)
}
