//! Account enumeration: known and unknown addresses get the same response. They also cause the same store calls, which
//! dominate the response time.

use std::collections::BTreeMap;

use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::prometheus::Scrape;

use crate::http::accounts::{ADA, Owner, codes_sent_to, forms};

/// An email address without an account. Same length as [`ADA`], so that response sizes are comparable.
const UNKNOWN_ADDRESS: &str = "abe.tyler@example.org";

/// Number of known/unknown email address pairs to compare.
const ROUNDS: usize = 4;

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
fn observable_parts(response: &TestResponse, address: &str) -> (u16, Option<String>, usize, String, Vec<String>) {
    let mut names: Vec<String> = response.headers.keys().map(ToString::to_string).collect();
    names.sort();
    (response.status, response.location(), response.body.len(), response.text().replace(address, "the address"), names)
}

/// Starts a portal with metrics. The hourly email limit is off, because it makes store calls in the background.
async fn app_with_metrics(backend: Backend) -> TestApp {
    TestApp::with(backend, &[("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"), ("POSTERN_LIMITS_EMAILS_PER_HOUR", "0")]).await
}

async fn store_calls(app: &TestApp) -> BTreeMap<String, u64> {
    Scrape::fetch(app.metrics.expect("metrics are served")).await.store_calls()
}

/// Counts the store calls during `action`, by operation.
async fn count_store_calls<T>(app: &TestApp, action: impl Future<Output = T>) -> (BTreeMap<String, u64>, T) {
    let before = store_calls(app).await;
    let output = action.await;
    let mut calls = store_calls(app).await;
    for (operation, count) in &mut calls {
        *count -= before.get(operation).copied().unwrap_or_default();
    }
    // Subtracts the periodic health check: one ping, and four loads for the store's identity and master key list.
    let health_checks = calls.remove("ping").unwrap_or_default();
    calls.entry("load".to_owned()).and_modify(|loads| *loads = loads.saturating_sub(4 * health_checks));
    calls.retain(|_, count| *count > 0);
    (calls, output)
}

on_each_store! {
    async fn known_and_unknown_addresses_get_same_response_and_store_calls(backend: Backend) {
        testkit::own_process!();
        let app = app_with_metrics(backend).await;
        Owner::sign_up(&app, ADA).await;
        let mut all_calls = Vec::new();
        for pair in 0..ROUNDS {
            // Let the email rate limits reset.
            app.advance(725);
            let mut addresses = [ADA, UNKNOWN_ADDRESS];
            addresses.rotate_left(pair % 2);
            let (mut responses, mut pair_calls) = (Vec::new(), Vec::new());
            for address in addresses {
                let (calls, (response, page)) = count_store_calls(&app, submit_address(&app, address)).await;
                assert_eq!((response.status, response.location().as_deref()), (303, Some("/sign-in")));
                page.page(200, "Enter the code from the email");
                assert!(!calls.is_empty());
                responses.push((observable_parts(&response, address), observable_parts(&page, address)));
                pair_calls.push(calls);
            }
            assert_eq!(responses[0], responses[1]);
            all_calls.push(pair_calls);
        }
        // Background polling for the shared log filter may add store calls to some pairs.
        assert!(all_calls.iter().any(|pair| pair[0] == pair[1]), "{all_calls:?}");
    }

    async fn wrong_code_gets_same_response_for_known_and_unknown_addresses(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::sign_up(&app, ADA).await;
        app.advance(725);
        let mut responses = Vec::new();
        for address in [ADA, UNKNOWN_ADDRESS] {
            let mut browser = open_sign_in(&app).await;
            browser.post_form(forms::SEND, &[("address", address)]).await;
            let code = crate::http::accounts::wait_for_code(&app, address, usize::from(address == ADA)).await;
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
