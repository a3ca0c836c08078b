//! Whether anybody has an account is nobody's business: known and unknown addresses get the same answer after the same
//! calls of the store, which is where the time goes.

use std::collections::BTreeMap;

use testkit::app::{Backend, TestApp};
use testkit::browser::{Answer, Browser};
use testkit::on_each_store;
use testkit::prometheus::Scrape;

use crate::http::accounts::{ADA, Owner, codes_to, forms};

/// As long as [`ADA`].
const NOBODY: &str = "abe.tyler@example.org";

/// Pairs of one known and one unknown address, in turn.
const PAIRS: usize = 4;

/// A new browser that has the sign-in before it.
async fn at_the_door(app: &TestApp) -> Browser {
    let mut browser = app.browser();
    browser.get("/sign-in").await.page(200, "Sign in");
    browser
}

async fn asked(app: &TestApp, address: &str) -> (Answer, Answer) {
    let mut browser = at_the_door(app).await;
    let answer = browser.post_form(forms::SEND, &[("address", address)]).await;
    let page = browser.get("/sign-in").await;
    (answer, page)
}

/// What an answer tells, but for the address that was typed.
fn told(answer: &Answer, address: &str) -> (u16, Option<String>, usize, String, Vec<String>) {
    let mut names: Vec<String> = answer.headers.keys().map(ToString::to_string).collect();
    names.sort();
    (answer.status, answer.location(), answer.body.len(), answer.text().replace(address, "the address"), names)
}

/// A portal whose store calls are counted, all of which are a request's: letters that nobody waits for are not counted
/// by the store when they go out.
pub async fn measured(backend: Backend) -> TestApp {
    TestApp::with(backend, &[("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"), ("POSTERN_LIMITS_EMAILS_PER_HOUR", "0")]).await
}

async fn store_calls(app: &TestApp) -> BTreeMap<String, u64> {
    Scrape::of(app.metrics.expect("metrics are served")).await.store_calls()
}

/// The store's operations that were called while `act` ran, each with how often.
pub async fn store_calls_of<T>(app: &TestApp, act: impl Future<Output = T>) -> (BTreeMap<String, u64>, T) {
    let before = store_calls(app).await;
    let done = act.await;
    let mut calls = store_calls(app).await;
    for (operation, count) in &mut calls {
        *count -= before.get(operation).copied().unwrap_or_default();
    }
    // Every few seconds the process looks at its store, which takes a ping, and a load of each record of
    // its identity and of the list of master keys.
    let looks = calls.remove("ping").unwrap_or_default();
    calls.entry("load".to_owned()).and_modify(|loads| *loads -= 4 * looks);
    calls.retain(|_, count| *count > 0);
    (calls, done)
}

on_each_store! {
    async fn known_and_unknown_addresses_get_one_answer_after_equal_store_calls(backend: Backend) {
        testkit::own_process!();
        let app = measured(backend).await;
        Owner::of(&app, ADA).await;
        let mut calls_of_pairs = Vec::new();
        for pair in 0..PAIRS {
            // So that no limit is met.
            app.advance(725);
            let mut two = [ADA, NOBODY];
            two.rotate_left(pair % 2);
            let (mut answers, mut calls_of_pair) = (Vec::new(), Vec::new());
            for address in two {
                let (calls, (answer, page)) = store_calls_of(&app, asked(&app, address)).await;
                assert_eq!((answer.status, answer.location().as_deref()), (303, Some("/sign-in")));
                page.page(200, "Enter the code from the email");
                assert!(!calls.is_empty());
                answers.push((told(&answer, address), told(&page, address)));
                calls_of_pair.push(calls);
            }
            assert_eq!(answers[0], answers[1]);
            calls_of_pairs.push(calls_of_pair);
        }
        // Every few seconds the process also looks for a log filter that another one has set, which may fall into a few
        // of the pairs.
        assert!(calls_of_pairs.iter().any(|pair| pair[0] == pair[1]), "{calls_of_pairs:?}");
    }

    async fn wrong_codes_for_known_and_unknown_addresses_are_answered_alike(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::of(&app, ADA).await;
        app.advance(725);
        let mut answers = Vec::new();
        for address in [ADA, NOBODY] {
            let mut browser = at_the_door(&app).await;
            browser.post_form(forms::SEND, &[("address", address)]).await;
            let code = crate::http::accounts::code_after(&app, address, usize::from(address == ADA)).await;
            let wrong = if code == "000000" { "000001" } else { "000000" };
            let mut told_of = Vec::new();
            for _ in 0..6 {
                let answer = browser.post_form(forms::CHECK, &[("code", wrong)]).await;
                let page = browser.get("/sign-in").await;
                told_of.push((told(&answer, address), told(&page, address)));
            }
            answers.push(told_of);
        }
        assert_eq!(answers[0], answers[1]);
        assert_eq!(codes_to(&app, NOBODY).len(), 1);
    }

    async fn limits_are_the_same_for_known_and_unknown_addresses(backend: Backend) {
        let app = TestApp::open(backend).await;
        Owner::of(&app, ADA).await;
        app.advance(3600);
        let mut answers = Vec::new();
        for address in [ADA, NOBODY] {
            let mut of_address = Vec::new();
            for _ in 0..7 {
                let (answer, page) = asked(&app, address).await;
                of_address.push((told(&answer, address), told(&page, address)));
            }
            answers.push(of_address);
        }
        assert_eq!(answers[0], answers[1]);
        assert_ne!(answers[0][6].1, answers[0][0].1, "a limit was met");
    }
}
