//! Idempotent forms: a duplicate submission (double click, reload, Back, lost connection) gets the first response.

use std::sync::Arc;

use futures::future::join_all;
use http::{HeaderMap, Method, header};
use postern_core::model::Network;
use postern_testing::MemoryStore;
use postern_web::session::{EncryptedSessionStore, SessionLoader, SubmissionState, Submitter};
use postern_web::ui::path::NEW_RECOVERY_CODES;
use testkit::account::{
    ADA, GRACE, Owner, forms, is_signed_in, issued_session_id, pass_totp_step, pending_sign_in, request_sign_in_code,
    session_count, signed_in, wait_for_emails,
};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::portal::TestPortal;
use testkit::visit::begin_totp;
use testkit::visit::forms::CHECK_TOTP;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;

use crate::mfa_api::page::{request_key, verified_visitor};
use crate::quorum::api::URI;

const ALREADY_SUBMITTED: &str = "You have already submitted this form";

/// Submits the same form `count` times concurrently.
async fn submit_concurrently(
    browser: &Browser,
    count: usize,
    page: &TestResponse,
    action: &str,
    inputs: &[(&str, &str)],
) -> Vec<TestResponse> {
    let click = async || browser.with_new_connections().post(page, action, inputs).await;
    join_all((0..count).map(|_| click())).await
}

/// Asserts equal status, location, body and session id.
#[track_caller]
fn assert_identical(responses: &[TestResponse], status: u16) {
    for response in responses {
        assert_eq!(response.status, status, "{response:?}");
        assert_eq!(response.location(), responses[0].location());
        assert_eq!(response.body, responses[0].body);
        assert_eq!(issued_session_id(response), issued_session_id(&responses[0]));
    }
}

/// Submits a form and disconnects without reading the response.
async fn send_and_hang_up(app: &TestApp, browser: &Browser, page: &TestResponse, action: &str, inputs: (&str, &str)) {
    let mut fields = page.form(action);
    fields.iter_mut().filter(|(name, _)| name == inputs.0).for_each(|(_, value)| inputs.1.clone_into(value));
    let body = url::form_urlencoded::Serializer::new(String::new()).extend_pairs(&fields).finish();
    let host = app.origin.split_once("://").expect("an origin").1;
    let head = format!(
        "POST {action} HTTP/1.1\r\nHost: {host}\r\nOrigin: {}\r\nCookie: postern={}\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\n\r\n",
        app.origin,
        browser.session_id(),
        body.len(),
    );
    let mut connection = TcpStream::connect(app.address).await.expect("a connection");
    connection.write_all(format!("{head}{body}").as_bytes()).await.expect("sent");
}

on_each_store! {
    async fn duplicate_sign_in_submissions_share_one_session(backend: Backend) {
        let app = TestApp::open(backend).await;

        for (count, address) in [(2, ADA), (20, GRACE)] {
            let mut browser = app.browser();

            let (page, code) = request_sign_in_code(&app, &mut browser, address).await;
            let responses = submit_concurrently(&browser, count, &page, forms::CHECK, &[("code", &code)]).await;
            assert_identical(&responses, 303);
            let id = issued_session_id(&responses[0]).expect("a session");
            assert!(is_signed_in(&browser, &id).await && !is_signed_in(&browser, browser.session_id()).await);

            browser.set_session_id(&id);
            assert_eq!(session_count(&mut browser).await, 1);
            wait_for_emails(&app, address, "Your account was created", 1).await;
        }
    }

    async fn duplicate_second_factor_submissions_all_succeed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;

        for count in [2, 20] {
            app.advance(721);
            let mut browser = pending_sign_in(&app, ADA).await;

            let page = browser.open("/sign-in").await;
            let code = owner.next_code(&app);
            let responses = submit_concurrently(&browser, count, &page, forms::TOTP, &[("code", &code)]).await;

            assert_identical(&responses, 303);
            assert!(is_signed_in(&browser, &issued_session_id(&responses[0]).expect("a session")).await);
        }
    }

    async fn duplicate_enrolment_confirmations_both_succeed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        browser.open("/totp").await;
        let phone = begin_totp(&mut browser).await;

        let page = browser.open("/totp").await;
        let code = phone.code_at(app.unix_time());
        let responses = submit_concurrently(&browser, 2, &page, CHECK_TOTP, &[("code", &code)]).await;
        assert_identical(&responses, 303);

        let page = browser.open("/totp").await;
        assert!(page.text().contains("Your authenticator app works") && !page.text().contains("That code has already been used."), "{}", page.text());
    }

    async fn resubmission_replays_response_for_two_minutes_then_returns_409(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        let old = browser.clone();
        let first = browser.post(&page, forms::CHECK, &[("code", &code)]).await;

        app.advance(119);
        let repeated = old.clone().post(&page, forms::CHECK, &[("code", &code)]).await;
        assert_identical(&[first, repeated], 303);

        app.advance(1);
        let expired = old.clone().post(&page, forms::CHECK, &[("code", &code)]).await;
        expired.page(409, ALREADY_SUBMITTED);
        assert!(issued_session_id(&expired).is_none());
        // The session stays valid.
        browser.get("/account").await.page(200, "Your applications");
    }

    async fn response_is_not_replayed_to_other_session_with_same_token(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        let mut attacker = app.browser();
        attacker.open("/sign-in").await;

        let first = browser.post(&page, forms::CHECK, &[("code", &code)]).await;
        let stolen = attacker.post(&page, forms::CHECK, &[("code", &code)]).await;
        assert_ne!(issued_session_id(&stolen), issued_session_id(&first));
        assert_eq!(attacker.get("/account").await.location().as_deref(), Some("/sign-in"));

        let mut cookieless = app.browser();
        let stolen = cookieless.post(&page, forms::CHECK, &[("code", &code)]).await;
        assert_ne!(issued_session_id(&stolen), issued_session_id(&first));
        assert_eq!(cookieless.get("/account").await.location().as_deref(), Some("/sign-in"));
    }

    async fn resubmitting_earlier_step_keeps_newer_session(backend: Backend) {
        let app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;
        app.advance(721);
        let mut browser = app.browser();
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        browser.submit(&page, forms::CHECK, &[("code", &code)]).await;

        let second = browser.open("/sign-in").await;
        let digits = owner.next_code(&app);
        pass_totp_step(&mut browser, &second, &digits).await.page(200, "Your applications");

        let id = browser.session_id().to_owned();
        let repeated = browser.post(&page, forms::CHECK, &[("code", &code)]).await;
        assert_eq!((repeated.status, repeated.cookies()), (303, vec![]));
        assert_eq!(browser.session_id(), id);
        browser.follow(repeated).await.page(200, "Your applications");
    }

    async fn replayed_response_does_not_hide_a_newer_message(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let page = browser.open("/sign-in").await;
        let address_page = browser.submit(&page, "/forms/sign-in/send", &[("address", "ada")]).await;
        let address = [("address", "ada@example.org")];
        let code_page = browser.submit(&address_page, "/forms/sign-in/send", &address).await;
        browser.submit(&code_page, "/forms/sign-in/check", &[("code", "1")]).await;

        let page = browser.submit(&address_page, "/forms/sign-in/send", &address).await;
        assert!(page.attribute("#refusal", "role").is_some(), "{page:?}");
    }

    async fn resubmission_with_corrected_code_is_not_treated_as_duplicate(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        let wrong = if code == "123456" { "654321" } else { "123456" };
        browser.submit(&page, forms::CHECK, &[("code", wrong)]).await.page(200, "Check your email");
        browser.submit(&page, forms::CHECK, &[("code", &code)]).await.page(200, "Your applications");
    }

    async fn email_is_sent_after_client_disconnects(backend: Backend) {
        let app = TestApp::open(backend).await;

        for number in 0..10 {
            let mut browser = app.browser();
            let page = browser.open("/email-code").await;
            let address = format!("user{number}@example.org");
            send_and_hang_up(&app, &browser, &page, testkit::visit::forms::SEND, ("address", &address)).await;
        }

        assert_eq!(app.mail.wait_for(10).await.len(), 10);
    }

    async fn sign_in_can_be_resubmitted_after_disconnect(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;
        send_and_hang_up(&app, &browser, &page, forms::CHECK, ("code", &code)).await;
        let page = browser.submit(&page, forms::CHECK, &[("code", &code)]).await;
        page.page(200, "Your applications");
    }

    async fn idempotent_retry_returns_same_recovery_codes_or_api_secret(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut owner = Owner::sign_up(&app, ADA).await;
        let page = owner.browser.open("/account/security").await;
        let pages = submit_concurrently(&owner.browser, 2, &page, forms::NEW_CODES, &[]).await;
        assert_identical(&pages, 200);
        let codes = pages[0].texts("#codes code");
        assert_eq!(codes.len(), 10);
        wait_for_emails(&app, ADA, "recovery codes", 1).await;
        app.advance(120);
        let expired = owner.browser.post(&page, forms::NEW_CODES, &[]).await;
        expired.page(409, ALREADY_SUBMITTED);
        assert!(expired.attributes("main a", "href").contains(&forms::NEW_CODES.to_owned()), "a way to the next step");
        assert!(!codes.iter().any(|code| expired.body.contains(code)));

        let mut browser = verified_visitor(&app, GRACE).await;
        let key = request_key(&app, &mut browser, GRACE).await;
        let page = browser.open("/api-keys").await;
        let pages = submit_concurrently(&browser, 2, &page, crate::mfa_api::page::forms::ACTIVATE, &[("key", &key)]).await;
        assert_identical(&pages, 200);
        assert!(!pages[0].texts("#api-secret").concat().is_empty());
    }

    async fn duplicate_split_submissions_return_the_same_shares(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let inputs = [("key", URI), ("size", "5"), ("threshold", "3")];

        for count in [2, 20] {
            let page = browser.get("/quorum/split").await;
            let split = submit_concurrently(&browser, count, &page, "/quorum/split", &inputs).await;
            assert_identical(&split, 200);
            split[0].page(200, "Give each person their share");
            let other = browser.get("/quorum/split").await;
            assert_ne!(browser.post(&other, "/quorum/split", &inputs).await.body, split[0].body, "another page, another deal");
        }
    }

    async fn form_older_than_an_hour_returns_409(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = signed_in(&app, ADA).await;
        let page = browser.get("/quorum/split").await;
        app.advance(3600);
        let old = browser.post(&page, "/quorum/split", &[("key", URI), ("size", "5"), ("threshold", "3")]).await;
        old.page(409, "This page is too old");
    }

    async fn form_without_submission_token_is_processed(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut browser = app.browser();
        let (_, code) = request_sign_in_code(&app, &mut browser, ADA).await;

        for invalid in ["", "x", "1-2"] {
            let wrong = browser.post_form(forms::CHECK, &[("submission", invalid), ("code", "x")]).await;
            assert_eq!(wrong.status, 303, "{invalid}");
        }

        let response = browser.post_form(forms::CHECK, &[("code", &code)]).await;
        browser.follow(response).await.page(200, "Your applications");
    }
}

/// Posts a form whose token dates from 1970, and returns where the error page leads.
async fn way_back(browser: &mut Browser, action: &str, referer: &str) -> String {
    let request = browser.request(Method::POST, action).form(&[("submission", "0-AAAAAAAAAAAAAAAAAAAAAA")]);
    let response = browser.send(request.header("sec-fetch-site", "same-origin").header(header::REFERER, referer)).await;

    response.page(409, "This page is too old");
    response.attributes("main a.button", "href").concat()
}

#[tokio::test]
async fn page_that_is_too_old_leads_back_to_itself_with_its_query() {
    let app = TestApp::open(Backend::Embedded).await;
    let origin = app.services().backend.origin();
    let mut browser = signed_in(&app, ADA).await;

    for page in ["/account/security", "/admin/people?search=ada%40example.org"] {
        assert_eq!(way_back(&mut browser, NEW_RECOVERY_CODES, &format!("{origin}{page}")).await, page);
    }
}

#[tokio::test]
async fn old_form_of_an_ended_session_says_that_the_session_has_ended() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut visitor = testkit::visit::visitor(&app).await;
    begin_totp(&mut visitor).await;
    let lesson = visitor.open("/totp").await;
    let mut owner = signed_in(&app, ADA).await;
    let deletion = owner.open("/account/delete").await;
    app.advance(3601);

    visitor.post(&lesson, CHECK_TOTP, &[("code", "123456")]).await.page(401, "Your session has ended");
    owner.post(&deletion, forms::DELETE, &[("address", ADA)]).await.page(401, "You are signed out");
}

#[tokio::test]
async fn page_that_is_too_old_never_leads_to_another_site() {
    let app = TestApp::open(Backend::Embedded).await;
    let origin = app.services().backend.origin();

    for referer in [
        "",
        "https://evil.example/account",
        "javascript:alert(1)",
        &format!("{origin}//evil.example"),
        &format!("{origin}/\\evil.example"),
        &format!("{origin}/.//evil.example"),
        &format!("{origin}@evil.example/"),
        &format!("{origin}.evil.example/"),
    ] {
        assert_eq!(way_back(&mut app.browser(), "/quorum/ask", referer).await, "/quorum/ask", "{referer}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn duplicate_submissions_to_two_processes_get_the_same_response() {
    let mut app = TestApp::open(Backend::redis()).await;
    let other = app.spawn_process();
    let mut browser = app.browser();
    let (page, code) = request_sign_in_code(&app, &mut browser, ADA).await;

    let other_browser = browser.at(other);
    let inputs = [("code", code.as_str())];
    let (first_batch, second_batch) = tokio::join!(
        submit_concurrently(&browser, 10, &page, forms::CHECK, &inputs),
        submit_concurrently(&other_browser, 10, &page, forms::CHECK, &inputs)
    );

    let responses: Vec<TestResponse> = first_batch.into_iter().chain(second_batch).collect();
    assert_identical(&responses, 303);
    assert!(is_signed_in(&browser, &issued_session_id(&responses[0]).expect("a session")).await);
}

#[tokio::test]
async fn duplicate_that_waited_does_not_use_a_session_that_ended_meanwhile() {
    const ACTION: &str = "/forms/totp/begin";
    let TestPortal { router, portal, .. } = TestPortal::new(Arc::new(MemoryStore::default()), false).await;
    let router = Arc::new(router);
    let mut browser = Browser::new(([127, 0, 0, 1], 0).into(), "http://localhost:3000").in_process(&router);
    browser.get("/").await;
    let id = browser.session_id().to_owned();
    let cookie = HeaderMap::from_iter([(header::COOKIE, format!("postern={id}").parse().expect("a header"))]);
    let session = Arc::new(SessionLoader::new(portal.backend.clone(), portal.identity.sessions.clone()))
        .load(&cookie, Network::LOCAL)
        .await;
    let handle = session.expect("a store").context().expect("a session").session.handle;

    let token = portal.submissions.new_token();
    let body = format!("submission={}", token.as_str());
    let submission = portal.submissions.identify(Submitter::Session(handle), ACTION, body.as_bytes());
    let Ok(SubmissionState::First(lease)) = portal.submissions.begin(&submission).await else { panic!("no lease") };
    let fields = [("submission", token.as_str())];
    let mut duplicate = Box::pin(browser.post_form(ACTION, &fields));
    // The store never blocks, so this runs the request until it waits for the lease.
    for _ in 0..100 {
        assert!(futures::poll!(&mut duplicate).is_pending());
        tokio::task::yield_now().await;
    }
    let store = EncryptedSessionStore::new(portal.backend.clone());
    assert!(store.remove(&id.parse().expect("an id")).await.expect("a store"));
    portal.submissions.release(&submission, lease).await.expect("a store");
    assert_eq!(duplicate.await.status, 401);
}
