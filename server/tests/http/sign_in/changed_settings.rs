//! What a restart with other settings does to people who are signed in, or who have no second factor.

use postern_testing::Authenticator;
use testkit::account::{ADA, GRACE, Owner, is_signed_in, signed_in};
use testkit::app::TestApp;
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::visit::level;

use crate::organisation::sso::staying::sign_in_with_passkey;
use crate::sign_in::step_up::add_key;

const MINUTE: u64 = 60;
const DAY: u64 = 86_400;

async fn works(app: &TestApp, browser: &Browser) -> bool {
    let mut copy = app.browser();
    copy.cookies.clone_from(&browser.cookies);
    is_signed_in(&copy, browser.session_id()).await
}

async fn must_enrol(app: &TestApp, address: &str) -> bool {
    let mut browser = app.browser();
    testkit::account::pass_email_step(app, &mut browser, address).await;
    browser.open("/account").await.path != "/account"
}

on_each_store! {
    async fn session_that_a_setting_has_ended_stays_ended_when_it_changes_back(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        let owner = Owner::sign_up(&app, ADA).await;

        for (setting, value, stays, wait) in [
            ("POSTERN_SESSION_TRUST_BROWSER_FOR", "never", true, 61 * MINUTE),
            ("POSTERN_SESSION_TRUST_BROWSER_FOR", "1d", true, DAY),
            ("POSTERN_SESSION_IDLE_TIMEOUT", "5m", false, 6 * MINUTE),
        ] {
            let ended =
                if stays { owner.sign_in_and_stay(&app, ADA).await } else { owner.sign_in_again(&app, ADA).await };
            app.advance(wait);
            let recent = signed_in(&app, GRACE).await;
            app.restart_with(setting, value).await;
            assert!(!works(&app, &ended).await, "{setting}");

            app.restart_with(setting, "").await;
            assert!(!works(&app, &ended).await, "{setting} is back");
            assert!(works(&app, &recent).await, "{setting} had not ended this session");

            app.restart_with("POSTERN_SESSION_MAX_LIFETIME", &format!("{}m", 720 + wait / MINUTE)).await;
            assert!(!works(&app, &ended).await, "{setting}, after a further change");
        }
    }

    async fn remembered_session_stays_remembered_when_a_timeout_is_raised(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        let mut key = Authenticator::new(1);
        add_key(&mut signed_in(&app, ADA).await, &mut key).await;
        let (ada, _) = sign_in_with_passkey(&app, &mut key, "yes").await;
        app.advance(61 * MINUTE);

        app.restart_with("POSTERN_SESSION_IDLE_TIMEOUT", "8h").await;

        let mut copy = app.browser();
        copy.cookies = ada.cookies;
        assert_eq!(level(&mut copy).await, 2);
    }

    async fn portal_that_starts_closed_requires_a_second_factor_unless_the_setting_says_otherwise(backend: Backend) {
        let mut app = TestApp::with(backend, &[("POSTERN_SIGN_UP", "example.org")]).await;
        assert!(must_enrol(&app, ADA).await);

        app.restart_with("POSTERN_SIGN_UP", "open").await;
        assert!(must_enrol(&app, GRACE).await);

        app.restart_with("POSTERN_REQUIRE_SECOND_FACTOR", "false").await;
        assert!(!must_enrol(&app, "ben@example.org").await);
    }

    async fn closing_an_open_portal_locks_nobody_out(backend: Backend) {
        let mut app = TestApp::open(backend).await;
        signed_in(&app, ADA).await;

        app.restart_with("POSTERN_SIGN_UP", "closed").await;
        app.advance(60 * DAY);

        assert!(!must_enrol(&app, ADA).await);
    }
}
