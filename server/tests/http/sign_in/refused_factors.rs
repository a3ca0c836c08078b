//! What the sign-in page says when a second factor is refused for a rare reason.

use postern_core::rules::limits::FACTOR;
use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::{ADA, Owner, forms, pending_sign_in, signed_in};
use testkit::app::{Backend, TestApp};

use super::step_up::add_key;

#[tokio::test]
async fn page_says_what_is_wrong_with_a_passkey() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut key = Authenticator { count: 10, increments_counter: true, ..Authenticator::new(1) };
    add_key(&mut signed_in(&app, ADA).await, &mut key).await;
    let mut browser = pending_sign_in(&app, ADA).await;

    for expected in ["a different site", "did not touch", "does not belong", "signature", "may be a copy"] {
        let options = browser.post_form("/forms/sign-in/key-options", &[]).await.expect(200);
        let mut key = match expected {
            "does not belong" => Authenticator::new(2),
            "signature" => Authenticator { secret: [9; 32], ..key.clone() },
            _ => key.clone(),
        };
        let answer = key.get(&options, &browser.origin, |draft| match expected {
            "a different site" => draft.client_data["origin"] = json!("https://elsewhere.example"),
            "did not touch" => draft.flags = 0,
            "may be a copy" => draft.count = 1,
            _ => {}
        });

        let response = browser.post_form("/forms/sign-in/security-key", &[("answer", &answer.to_string())]).await;

        let message = browser.follow(response).await.flash_message().unwrap_or_default();
        assert!(message.contains(expected), "{expected}: {message}");
    }
}

#[tokio::test]
async fn locked_app_is_called_locked_and_its_owner_sees_that_in_the_activity() {
    let app = TestApp::open(Backend::Embedded).await;
    let owner = Owner::sign_up(&app, ADA).await;
    let mut browser = app.browser();

    for _ in 0..FACTOR.blocked_at {
        app.advance(FACTOR.max_wait.as_secs() * 2);
        browser = pending_sign_in(&app, ADA).await;
        browser.post_form(forms::TOTP, &[("code", &owner.phone.wrong_code_at(app.unix_time()))]).await;
    }

    let page = browser.open("/sign-in").await;
    assert!(page.text().contains("This method is locked after too many wrong attempts."), "{}", page.text());
    assert!(!page.has_form(forms::TOTP));

    app.services().admin.accounts().unlock(&ADA).await.expect("an account");
    let activity = owner.sign_in_again(&app, ADA).await.open("/account/activity").await.text();
    assert!(activity.to_lowercase().contains("locked"), "{activity}");
}
