//! The walkthrough's attacks on email codes, TOTP and HOTP.

use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::visit::visitor;

use super::devices::{enrol, shown_code, verify_email};

const USED: &str = "The code works only once.";
const RELAYED: &str = "The relayed code was accepted.";

/// One more than the wrong codes that a step tolerates.
const REPEATS: usize = 6;

/// Presses the button of an attack on the page at `path`, and expects its outcome to have this reason.
async fn expect_attack(browser: &mut Browser, path: &str, attack: &str, reason: &str) {
    let page = browser.open(path).await;
    let page = browser.submit(&page, &format!("/forms{path}/{attack}"), &[]).await;
    let outcome = page.texts(&format!("#{attack} .attack-outcome")).concat();
    assert!(outcome.contains(reason), "{path} {attack}: {}", page.text());
}

async fn attack_repeatedly(browser: &mut Browser, path: &str) {
    for (attack, reason) in [("phishing", RELAYED), ("replay", USED)] {
        for _ in 0..REPEATS {
            expect_attack(browser, path, attack, reason).await;
        }
    }
}

/// Expects the page at `path` to accept the code of its demo panel.
async fn expect_shown_code_to_pass(browser: &mut Browser, path: &str) {
    let page = browser.open(path).await;
    let code = shown_code(&page).expect("a code beside the form");
    let page = browser.submit(&page, &format!("/forms{path}/check"), &[("code", &code)]).await;
    assert!(page.flash_message().expect("a message").contains("Code accepted."), "{path}: {}", page.text());
}

#[tokio::test(flavor = "multi_thread")]
async fn replayed_totp_code_is_refused_as_used_and_later_as_expired() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    enrol(&mut browser, "/totp").await;
    expect_attack(&mut browser, "/totp", "replay", USED).await;

    app.advance(60);
    expect_attack(&mut browser, "/totp", "replay", "The code is no longer valid.").await;
    expect_attack(&mut browser, "/totp", "phishing", RELAYED).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn real_portal_has_no_fake_site() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    for kind in ["email-code", "totp", "hotp"] {
        assert_eq!(browser.post_form(&format!("/forms/{kind}/phishing"), &[]).await.status, 404, "{kind}");
    }
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn attacks_on_an_app_or_token_cost_no_attempt_and_no_code() {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = visitor(&app).await;
        for path in ["/totp", "/hotp"] {
            let before = enrol(&mut browser, path).await;

            attack_repeatedly(&mut browser, path).await;

            let after = browser.open(path).await;
            assert_eq!(shown_code(&after), shown_code(&before));
            assert_eq!(after.flash_message(), None);
            app.advance(30);
            expect_shown_code_to_pass(&mut browser, path).await;
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn attacks_on_an_email_code_leave_the_next_one_usable() {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = visitor(&app).await;
        verify_email(&mut browser, "/email-code").await;
        app.advance(30);
        attack_repeatedly(&mut browser, "/email-code").await;

        let mut other_tabs = Vec::new();
        for _ in 0..REPEATS {
            other_tabs.push(browser.open("/email-code").await);
        }
        let page = browser.open("/email-code").await;
        browser.submit(&page, "/forms/email-code/resend", &[]).await;
        for tab in &other_tabs {
            browser.submit(tab, "/forms/email-code/phishing", &[]).await;
            browser.submit(tab, "/forms/email-code/replay", &[]).await;
        }

        expect_shown_code_to_pass(&mut browser, "/email-code").await;
    }
}
