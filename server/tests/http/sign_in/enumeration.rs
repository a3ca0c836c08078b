//! Account enumeration: known and unknown addresses get the same response. They also cause the same store calls, which
//! dominate the response time.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use postern_core::port::{Store, StoreDecorator, StoreError};
use postern_core::rules::SignUp;
use postern_identity::Settings;
use postern_testing::MemoryStore;
use testkit::account::{ADA, Owner, codes_sent_to, forms};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::portal::TestPortal;
use testkit::visit::{begin_totp, verify_totp};

/// An email address without an account. All addresses here are as long as [`ADA`], so that response sizes match.
const UNKNOWN_ADDRESS: &str = "abe.tyler@example.org";
const WITHOUT_SECOND_FACTOR: &str = "amy.baker@example.org";
const DISABLED: &str = "ann.smith@example.org";

/// The status, location, size, text and header names of a response.
type Observation = (u16, Option<String>, usize, String, Vec<String>);

async fn open_sign_in(app: &TestApp) -> Browser {
    let mut browser = app.browser();
    browser.get("/sign-in").await.page(200, "Sign in");
    browser
}

async fn submit_address(app: &TestApp, address: &str) -> (TestResponse, TestResponse) {
    let mut browser = open_sign_in(app).await;
    let response = browser.post_form(forms::SEND, &[("address", address)]).await;
    let page = browser.get("/sign-in").await;
    (response, page)
}

/// Returns the observable parts of a response, with the address masked.
fn observable_parts(response: &TestResponse, address: &str) -> Observation {
    let mut names: Vec<String> = response.headers.iter().map(|(name, _)| name.to_string()).collect();
    names.sort();
    (response.status, response.location(), response.body.len(), response.text().replace(address, "the address"), names)
}

/// A store that records the name of each operation.
#[derive(Default)]
struct RecordingStore {
    inner: MemoryStore,
    calls: Mutex<Vec<&'static str>>,
}

impl RecordingStore {
    fn take_calls(&self) -> Vec<&'static str> {
        std::mem::take(&mut self.calls.lock().expect("no panic"))
    }
}

impl StoreDecorator for RecordingStore {
    fn inner(&self) -> &dyn Store {
        &self.inner
    }

    async fn around<T: Send>(
        &self,
        operation: &'static str,
        call: impl Future<Output = Result<T, StoreError>> + Send,
    ) -> Result<T, StoreError> {
        self.calls.lock().expect("no panic").push(operation);
        call.await
    }
}

/// Returns a store with an account for each address but [`UNKNOWN_ADDRESS`].
async fn store_with_accounts() -> Arc<RecordingStore> {
    let store = Arc::new(RecordingStore::default());
    let portal = TestPortal::new(store.clone(), false).await;
    for address in [ADA, WITHOUT_SECOND_FACTOR, DISABLED] {
        let mut browser = portal.browser().await;
        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, forms::SEND, &[("address", address)]).await;
        browser
            .submit(&page, forms::CHECK, &[("code", &portal.next_code().await)])
            .await
            .page(200, "Your applications");
        if address == ADA {
            let code = begin_totp(&mut browser).await.code_at(portal.now());
            assert_eq!(verify_totp(&mut browser, &code).await.expect(200)["status"], true);
        }
    }
    portal.portal.admin.accounts().disable(&DISABLED).await.expect("an account");
    store
}

/// Takes every step of a sign-in that needs no access to the mailbox. Returns the response to each form, the page
/// that follows it, and the store calls of both.
async fn observe_sign_in(
    portal: &TestPortal,
    store: &RecordingStore,
    address: &str,
) -> Vec<(Observation, Observation, Vec<&'static str>)> {
    let mut browser = portal.browser().await;
    browser.open("/sign-in").await;
    let mut observations = Vec::new();
    for (form, fields) in [
        (forms::SEND, &[("address", address)][..]),
        (forms::RESEND, &[]),
        // Codes have 6 or 8 digits, so this one is always wrong.
        (forms::CHECK, &[("code", "1234567")]),
    ] {
        store.take_calls();
        let response = browser.post_form(form, fields).await;
        let page = browser.get("/sign-in").await;
        page.page(200, "Check your email");
        let calls = store.take_calls();
        assert!(!calls.is_empty());
        observations.push((observable_parts(&response, address), observable_parts(&page, address), calls));
    }
    observations
}

/// Compares both the responses and the store calls.
/// This portal has no background tasks, so every store call belongs to a request.
#[tokio::test]
async fn sign_in_does_not_reveal_whether_an_account_exists() {
    for sign_up in [SignUp::Open, SignUp::Closed] {
        let store = store_with_accounts().await;
        let settings = Settings { sign_up: sign_up.clone(), ..Settings::default() };
        let portal = TestPortal::with_settings(store.clone(), settings).await;
        // Resets the rate limits.
        portal.clock.advance(Duration::from_hours(2));

        let expected = observe_sign_in(&portal, &store, UNKNOWN_ADDRESS).await;
        for address in [ADA, WITHOUT_SECOND_FACTOR, DISABLED] {
            assert_eq!(observe_sign_in(&portal, &store, address).await, expected, "{address}, {sign_up:?}");
        }
    }
}

#[tokio::test]
async fn mail_outage_notice_does_not_reveal_whether_a_code_was_sent() {
    let mut app = TestApp::with(Backend::Embedded, &[("POSTERN_SIGN_UP", "example.org")]).await;
    let withheld = "abe.tyler@example.net";
    let (_, page) = submit_address(&app, withheld).await;
    assert!(!page.text().contains("delayed"), "{}", page.text());

    app.mail.stop().await;
    submit_address(&app, ADA).await;
    app.wait_for_mail_outage().await;

    let (_, with_code) = submit_address(&app, ADA).await;
    let (_, without_code) = submit_address(&app, withheld).await;
    assert!(with_code.text().contains("Emails are delayed."), "{}", with_code.text());
    assert!(!with_code.text().contains("We sent"), "{}", with_code.text());
    assert_eq!(observable_parts(&with_code, ADA), observable_parts(&without_code, withheld));
}

on_each_store! {
    async fn wrong_code_gets_same_response_for_known_and_unknown_addresses(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        app.advance(725);

        let mut responses = Vec::new();
        for address in [ADA, UNKNOWN_ADDRESS] {
            let mut browser = open_sign_in(&app).await;
            browser.post_form(forms::SEND, &[("address", address)]).await;
            let code = testkit::account::wait_for_code(&app, address, usize::from(address == ADA)).await;
            let wrong = if code == "000000" { "000001" } else { "000000" };
            let mut observations = Vec::new();
            for _ in 0..6 {
                let response = browser.post_form(forms::CHECK, &[("code", wrong)]).await;
                let page = browser.get("/sign-in").await;
                observations.push((observable_parts(&response, address), observable_parts(&page, address)));
            }
            responses.push(observations);
        }

        assert_eq!(responses[0], responses[1]);
        assert_eq!(codes_sent_to(&app, UNKNOWN_ADDRESS).len(), 1);
    }

    async fn rate_limits_are_equal_for_known_and_unknown_addresses(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        app.advance(3600);

        let mut responses = Vec::new();
        for address in [ADA, UNKNOWN_ADDRESS] {
            let mut observations = Vec::new();
            for _ in 0..7 {
                let (response, page) = submit_address(&app, address).await;
                observations.push((observable_parts(&response, address), observable_parts(&page, address)));
            }
            responses.push(observations);
        }

        assert_eq!(responses[0], responses[1]);
        assert_ne!(responses[0][6].1, responses[0][0].1, "the rate limit was reached");
    }
}
