//! The order of the walkthrough's steps, and the results page.

use std::sync::Arc;

use postern_testing::MemoryStore;
use testkit::account::forms::SEND as SEND_SIGN_IN_CODE;
use testkit::app::{Backend, TestApp};
use testkit::on_each_store;
use testkit::portal::TestPortal;
use testkit::visit::{ADDRESS, begin_totp, enrol_totp, forms, verify_address, visitor};

use super::devices::{enrol, shown_code, verify_email};

const RESULTS: &str = "/try/results";
const RUN_ATTACKS: &str = "/forms/try/attacks";

on_each_store! {
    async fn results_page_shows_only_the_visitors_own_attacks_and_session_data(backend: Backend) {
        let store = if matches!(backend, Backend::Embedded) { "Embedded, encrypted" } else { "Redis, encrypted" };
        let app = TestApp::demo(backend).await;
        let mut browser = visitor(&app).await;
        let step = enrol(&mut browser, "/hotp").await;
        browser.submit(&step, "/forms/try/hotp/phishing", &[]).await;

        let page = browser.open(RESULTS).await;
        page.page(200, "You tried 1 of 4 sign-in methods");
        assert_eq!(page.texts("[data-attack=Phishing] strong"), ["Attack worked"]);
        assert_eq!(page.attributes(".results-table a", "href"), ["/email-code", "/totp", "/passkeys"]);
        assert!(page.texts(".session-card dd")[0].starts_with(store));
        assert!(page.texts(".threat, .guessing").is_empty());
        assert_eq!(page.texts(".session-card li"), ["Your sign-in method", "The codes and signatures that you sent, for the replay attacks", "These results"]);
        assert_eq!(page.texts(".entry-banner button"), ["Run the last attack"]);

        let page = browser.submit(&page, RUN_ATTACKS, &[]).await;
        page.page(200, "1 of 2 attacks worked");
        assert_eq!(page.texts(".lede"), ["A fake site can forward any code. Try a passkey."]);
        assert_eq!(page.texts(".results-card .is-full b"), ["Gets every code", "Gets every future code", "Gets every future code"]);

        let other = app.browser().open(RESULTS).await;
        assert_eq!(other.texts(".session-card li"), ["Nothing yet"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn skipping_every_step_leads_to_the_results() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;

    let mut page = browser.open("/email-code").await;
    for next in ["/totp", "/hotp", "/passkeys", RESULTS] {
        assert_eq!(page.attributes(".skip-step a", "href"), [next]);
        page = browser.open(next).await;
    }

    page.page(200, "You tried 0 of 4 sign-in methods");
}

#[tokio::test(flavor = "multi_thread")]
async fn next_step_link_jumps_over_completed_and_skipped_steps() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;

    let page = browser.open("/passkeys").await;
    let page = browser.submit(&page, "/forms/passkeys/demo-key", &[]).await;
    assert_eq!(page.texts(".rail-small")[..3], ["Not tried yet"; 3]);
    assert_eq!(page.attributes(".next-step a", "href"), [RESULTS]);
    assert_eq!(browser.open("/").await.attributes(".next-step a", "href"), [RESULTS]);

    let page = enrol(&mut browser, "/hotp").await;
    assert_eq!(page.attributes(".next-step a, .skip-step a", "href"), [RESULTS]);
    assert!(verify_email(&mut browser, "/email-code").await.has_form(forms::BEGIN_TOTP));
    assert_eq!(browser.open("/totp").await.attributes(".skip-step a", "href"), [RESULTS]);
}

/// The first step is the exception, because it starts a new session.
#[tokio::test(flavor = "multi_thread")]
async fn walkthrough_pages_return_401_after_the_session_expires() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    verify_email(&mut browser, "/email-code").await;

    app.advance(61 * 60);

    for path in ["/totp", "/hotp", "/passkeys", RESULTS] {
        browser.get(path).await.page(401, "Your session has ended");
    }
    assert_eq!(browser.get("/email-code").await.status, 200, "the first step starts a new session");
}

/// Runs outside demo mode.
#[tokio::test(flavor = "multi_thread")]
async fn simulated_attacks_store_nothing_but_their_own_log() {
    let store = Arc::new(MemoryStore::default());
    let portal = TestPortal::new(store.clone(), false).await;
    let mut browser = portal.browser().await;
    let page = browser.open("/email-code").await;
    let page = browser.submit(&page, "/forms/email-code/send", &[("address", ADDRESS)]).await;
    browser.submit(&page, forms::CHECK, &[("code", &portal.next_code().await)]).await;
    let phone = begin_totp(&mut browser).await;
    let page = browser.open("/totp").await;
    browser.submit(&page, forms::CHECK_TOTP, &[("code", &phone.code_at(portal.now()))]).await;
    let before = store.records();

    browser.post_form(RUN_ATTACKS, &[]).await;

    let written = store.records().into_iter().filter(|record| !before.contains(record));
    let keys: Vec<_> = written.map(|(key, _)| key.to_string()).collect();
    assert!(keys.iter().all(|key| key.contains("attack-log")), "{keys:?}");

    let page = browser.open(RESULTS).await;
    page.page(200, "2 of 4 attacks worked");
    assert!(!page.body.contains("sample-company") && !page.body.contains("/install"));
}

#[tokio::test(flavor = "multi_thread")]
async fn results_of_a_real_portal_lead_to_an_account_and_its_recovery_codes() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    assert_eq!(browser.open(RESULTS).await.attributes(".entry-banner a", "href"), ["/sign-in"], "nothing to save");
    verify_address(&app, &mut browser, 1).await;
    enrol_totp(&app, &mut browser).await;

    let page = browser.open(RESULTS).await;
    let page = browser.submit(&page, RUN_ATTACKS, &[]).await;
    assert_eq!(page.attributes("a[href='/account/keep']", "class"), ["button filled"]);

    let page = browser.open("/account/keep").await;
    let page = browser.submit(&page, "/forms/account/keep", &[]).await;
    let offer = page.attribute(".nudge form", "action").expect("an offer of recovery codes");
    assert_eq!(browser.post(&page, &offer, &[]).await.texts("#codes code").len(), 10);
}

#[tokio::test(flavor = "multi_thread")]
async fn replay_keeps_its_evidence_when_the_method_is_used_again() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let page = enrol(&mut browser, "/hotp").await;
    let page = browser.submit(&page, "/forms/try/hotp/replay", &[]).await;
    let evidence = browser.open(RESULTS).await.texts(".evidence dd");
    assert_eq!(evidence.len(), 2);

    app.advance(120);
    let code = shown_code(&page).expect("the next code");
    browser.submit(&page, forms::CHECK_HOTP, &[("code", &code)]).await;

    assert_eq!(browser.open(RESULTS).await.texts(".evidence dd"), evidence);
}

#[tokio::test(flavor = "multi_thread")]
async fn removed_method_is_called_removed_and_leaves_no_results_to_its_successor() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let page = enrol(&mut browser, "/totp").await;
    browser.post_form(RUN_ATTACKS, &[]).await;

    browser.submit(&page, forms::REMOVE_TOTP, &[]).await;
    let badges = browser.open(RESULTS).await.texts(".results-table .pill");
    assert_eq!(badges, ["Not tried yet", "Removed", "Not tried yet", "Not tried yet"]);

    let page = enrol(&mut browser, "/totp").await;
    assert_eq!(page.texts(".attack button"), ["Simulate a replay", "Simulate phishing"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn replay_is_refused_as_used_after_the_method_was_confirmed_again_elsewhere() {
    for form in ["/forms/account/keep/totp", "the API"] {
        let app = TestApp::demo(Backend::Embedded).await;
        let mut browser = visitor(&app).await;
        enrol(&mut browser, "/totp").await;
        app.advance(11 * 60);

        let code = shown_code(&browser.open("/totp").await).expect("a new code");
        if form.starts_with('/') {
            browser.post_form(form, &[("code", &code)]).await;
        } else {
            testkit::visit::verify_totp(&mut browser, &code).await.expect(200);
        }
        browser.post_form(RUN_ATTACKS, &[]).await;

        let reasons = browser.open(RESULTS).await.texts("[data-attack=Replay] b");
        assert_eq!(reasons, ["Each code works only once."], "{form}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn requesting_a_sign_in_code_late_in_the_session_keeps_the_methods_and_their_deadline() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    enrol(&mut browser, "/totp").await;
    app.advance(46 * 60);

    let page = browser.open("/sign-in").await;
    browser.submit(&page, SEND_SIGN_IN_CODE, &[("address", ADDRESS)]).await;

    browser.open(RESULTS).await.page(200, "You tried 1 of 4 sign-in methods");
    app.advance(15 * 60);
    browser.get(RESULTS).await.page(401, "Your session has ended");
}

#[tokio::test(flavor = "multi_thread")]
async fn results_explain_that_a_sign_in_in_the_last_minutes_has_begun_a_new_session() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    enrol(&mut browser, "/totp").await;
    app.advance(57 * 60);

    let page = browser.open("/sign-in").await;
    browser.submit(&page, SEND_SIGN_IN_CODE, &[("address", ADDRESS)]).await;

    let page = browser.open(RESULTS).await;
    page.page(200, "You tried 1 of 4 sign-in methods");
    assert!(page.text().contains("You are in a new session.") && page.text().contains("Expired"), "{}", page.text());
    assert!(!page.text().contains("Removed"), "{}", page.text());
}

#[tokio::test(flavor = "multi_thread")]
async fn lesson_stays_while_the_form_for_a_different_address_is_open() {
    let app = TestApp::demo(Backend::Embedded).await;
    let mut browser = visitor(&app).await;
    let page = verify_email(&mut browser, "/email-code").await;

    let opened = browser.submit(&page, forms::SWITCH_EMAIL, &[]).await;
    let refused = browser.submit(&opened, forms::SEND, &[("address", "ada@")]).await;
    assert!(refused.text().contains("That is not an email address."), "{}", refused.text());

    for page in [opened, refused] {
        assert!(page.has_form(forms::SEND) && page.has_form(forms::BEGIN_TOTP), "{}", page.text());
        assert_eq!(page.texts(".attack h3").len(), 2);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn late_sign_in_gives_the_code_and_the_second_factor_their_full_time() {
    for minute in [54, 59] {
        let app = TestApp::open(Backend::Embedded).await;
        let owner = testkit::account::Owner::sign_up(&app, ADDRESS).await;
        let mut browser = visitor(&app).await;
        enrol_totp(&app, &mut browser).await;
        app.advance(minute * 60);

        let (page, code) = testkit::account::request_sign_in_code(&app, &mut browser, ADDRESS).await;
        app.advance(4 * 60);
        let page = browser.submit(&page, testkit::account::forms::CHECK, &[("code", &code)]).await;
        app.advance(9 * 60);

        assert_eq!(
            testkit::account::pass_totp_step(&mut browser, &page, &owner.next_code(&app)).await.path,
            "/account"
        );
    }
}
