//! The passkey step of the walkthrough: the demo key, the signed values and the attacks.

use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::{factor_id, factors};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::visit::{forms, level, visitor};

use super::devices::verify_email;
use crate::sign_in::step_up::add_key;

const PAGE: &str = "/passkeys";
const DEMO_KEY: &str = "/forms/passkeys/demo-key";
const REPLAY: &str = "/forms/try/security-key/replay";
const PHISHING: &str = "/forms/try/security-key/phishing";
const KEEP: &str = "/forms/account/keep";

const ALREADY_USED: &str = "Each signature works only once.";
const WRONG_SITE: &str = "The signature names the fake site.";

async fn press(browser: &mut Browser, action: &str) -> TestResponse {
    let page = browser.open(PAGE).await;
    browser.submit(&page, action, &[]).await
}

/// Verifies a registered key on the page. Returns the next page and the challenge.
async fn verify(browser: &mut Browser, key: &mut Authenticator) -> (TestResponse, String) {
    let page = browser.open(PAGE).await;
    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let page = browser.submit(&page, "/forms/passkeys/authenticate", &[("answer", &answer)]).await;
    (page, options["publicKey"]["challenge"].as_str().expect("a challenge").to_owned())
}

fn outcomes(page: &TestResponse) -> Vec<String> {
    page.texts(".attack-outcome:not(.worked) span")
}

on_each_store! {
    async fn demo_passkey_grants_level_3_and_resists_replay_and_phishing(backend: Backend) {
        let app = TestApp::demo(backend).await;
        let mut browser = visitor(&app).await;
        verify_email(&mut browser, "/email-code").await;

        let page = press(&mut browser, DEMO_KEY).await;
        page.page(200, "Your passkey works");
        assert_eq!(level(&mut browser).await, 3);
        assert_eq!(page.texts(".found-value")[1..], ["Yes", "Yes", "1"]);
        assert!(page.text().contains("A touch (simulated)") && outcomes(&page).is_empty());

        assert_eq!(outcomes(&press(&mut browser, REPLAY).await), [ALREADY_USED]);
        assert_eq!(outcomes(&press(&mut browser, PHISHING).await), [ALREADY_USED, WRONG_SITE]);

        let other = press(&mut visitor(&app).await, DEMO_KEY).await;
        assert!(outcomes(&other).is_empty());
        assert_ne!(other.texts(".diagram tr:first-child code"), page.texts(".diagram tr:first-child code"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn second_tab_reuses_the_existing_demo_passkey() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let second_tab = browser.open(PAGE).await;
    press(&mut browser, DEMO_KEY).await;

    let page = browser.submit(&second_tab, DEMO_KEY, &[]).await;
    assert_eq!(page.texts(".found-value")[3], "2");
    assert_eq!(page.texts(".key-card h2"), ["Demo key"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn simulated_attacks_leave_the_visitors_passkey_usable() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let mut key = Authenticator::new(1);
    add_key(&mut browser, &mut key).await;
    let (mut page, _) = verify(&mut browser, &mut key).await;

    for action in [REPLAY, PHISHING] {
        page = browser.submit(&page, action, &[]).await;
    }
    assert_eq!(outcomes(&page), [ALREADY_USED, WRONG_SITE]);
    assert_eq!(factors(&mut browser).await.len(), 1);

    let (page, _) = verify(&mut browser, &mut key).await;
    assert_eq!(page.texts(".found-value")[3], key.count.to_string());
}

/// Also checks that the demo passkey is unavailable outside demo mode.
#[tokio::test(flavor = "multi_thread")]
async fn walkthrough_shows_the_values_that_a_real_passkey_signed() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    assert!(!browser.open(PAGE).await.has_form(DEMO_KEY));
    assert_eq!(browser.post_form(DEMO_KEY, &[]).await.status, 404);

    let mut key = Authenticator { increments_counter: false, verifies_user: false, ..Authenticator::new(1) };
    add_key(&mut browser, &mut key).await;
    let (page, challenge) = verify(&mut browser, &mut key).await;

    let on_server = page.texts(".diagram td:last-child code");
    assert!(on_server[0].starts_with("6ff03b94") && on_server[1].starts_with(&challenge[..8]), "{on_server:?}");
    assert_eq!(format!("http://{}", on_server[2]), browser.origin);
    assert_eq!(page.texts(".found-value")[1..], ["Yes", "No", "0"]);
    assert!(page.text().contains("This passkey has no counter") && !page.text().contains("simulated"));
    assert!(page.has_form(REPLAY) && page.has_form(PHISHING));
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_passkey_cannot_be_added_to_an_account() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    verify_email(&mut browser, "/email-code").await;
    press(&mut browser, DEMO_KEY).await;

    let id = factor_id(&mut browser, "security-key").await;
    let address = browser.open("/account/keep").await.attribute("[name=shown_address]", "value").expect("an address");
    let forged = browser.post_form(KEEP, &[("shown_address", &address), ("keep", &id)]).await;
    assert_eq!(forged.location().as_deref(), Some("/account/keep"));

    let page = browser.open("/account/keep").await;
    assert!(!page.body.contains(&id));
    assert_eq!(browser.post(&page, KEEP, &[]).await.location().as_deref(), Some("/account/security"));

    for action in [DEMO_KEY, PHISHING] {
        assert_eq!(browser.post_form(action, &[]).await.status, 303, "{action}");
    }
    assert!(factors(&mut browser).await.iter().all(|factor| factor["kind"] == "email"));
}

#[tokio::test(flavor = "multi_thread")]
async fn ending_the_session_deletes_the_log_of_simulated_attacks() {
    let app = TestApp::demo(Backend::redis()).await;
    let has_log = || String::from_utf8_lossy(&app.dump_store()).contains("attack-log");
    let mut browser = visitor(&app).await;
    let page = press(&mut browser, DEMO_KEY).await;
    assert!(has_log());

    browser.submit(&page, forms::END, &[]).await;
    assert!(!has_log());
}

#[tokio::test]
async fn lesson_of_the_demo_key_outlasts_a_try_with_a_real_passkey() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    press(&mut browser, DEMO_KEY).await;
    press(&mut browser, REPLAY).await;
    let before = press(&mut browser, PHISHING).await;

    app.advance(1);
    let mut key = Authenticator::new(1);
    let path = add_key(&mut browser, &mut key).await;
    verify(&mut browser, &mut key).await;
    browser.api_delete(&path).await.expect(204);

    let after = browser.open(PAGE).await;
    assert_eq!(outcomes(&after), [ALREADY_USED, WRONG_SITE]);
    assert_eq!(after.texts(".diagram code"), before.texts(".diagram code"));
    assert!(after.has_form(DEMO_KEY));
}
