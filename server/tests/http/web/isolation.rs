//! Concurrent requests never see each other's state.

use std::collections::BTreeSet;

use futures::future::join_all;
use testkit::account::signed_in;
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::visit::{forms, visitor};

const ROUNDS: usize = 25;

/// Loads a page repeatedly, checks that it never differs from `expected`, and returns the submission tokens.
async fn reload(mut browser: Browser, path: &str, expected: String) -> Vec<String> {
    let mut tokens = Vec::new();
    for _ in 0..ROUNDS {
        // Varies how the requests interleave.
        for _ in 0..fastrand::u8(1..8) {
            tokio::task::yield_now().await;
        }
        let page = browser.get(path).await;
        assert_eq!(page.body_without_token(), expected, "{path}");
        tokens.extend(BTreeSet::from_iter(page.attributes("input[name=submission]", "value")));
    }
    tokens
}

/// Runs on a single thread so that all requests share Leptos's thread-local state.
#[tokio::test]
async fn concurrent_requests_do_not_leak_state_between_sessions() {
    fastrand::seed(1);
    let app = TestApp::open(Backend::Embedded).await;

    let mut clients = Vec::new();
    for language in ["en", "de"] {
        let mut owner = signed_in(&app, &format!("{language}@example.org")).await;
        let mut guest = visitor(&app).await;
        for browser in [&mut owner, &mut guest] {
            browser.post_form("/forms/language", &[("language", language), ("page", "/")]).await;
        }

        let page = guest.open("/email-code").await;
        let rejected = guest.submit(&page, forms::SEND, &[("address", &format!("invalid-{language}"))]).await;

        assert!(rejected.flash_message().is_some());
        for (browser, paths) in
            [(owner, ["/account", "/missing", "/quorum"]), (guest, ["/email-code", "/missing", "/"])]
        {
            for path in paths {
                let baseline = browser.clone().get(path).await;
                assert_eq!(baseline.attribute("html", "lang").as_deref(), Some(language), "{path}");
                clients.push(reload(browser.clone(), path, baseline.body_without_token()));
            }
        }
    }

    let tokens = join_all(clients).await.concat();
    assert!(tokens.len() >= ROUNDS);
    assert_eq!(BTreeSet::from_iter(&tokens).len(), tokens.len(), "two responses share a token");
}

/// These pages are prerendered for the first visitor who opens them.
#[tokio::test]
async fn later_visitors_get_the_same_page_in_their_own_language_with_their_own_token() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut tokens = BTreeSet::new();
    let mut pages = BTreeSet::new();

    for language in ["en", "de", "en", "de"] {
        let mut guest = visitor(&app).await;
        guest.post_form("/forms/language", &[("language", language), ("page", "/")]).await;
        let page = guest.get("/sign-in").await;

        assert_eq!(page.attribute("html", "lang").as_deref(), Some(language));
        tokens.extend(page.attributes("input[name=submission]", "value"));
        pages.insert(page.body_without_token());
    }

    assert_eq!((pages.len(), tokens.len()), (2, 4));
}
