//! OpenID Connect grants survive a period in which the clock is wrong, and whatever is issued in that period does not
//! last longer than its normal lifetime.

use postern_applications::ApplicationFields;
use postern_sso::oidc::TokenResponse;

use crate::harness::accounts::{DECADE, HOUR, MINUTE, email_account, ticket, with_totp};
use crate::harness::oidc::{Client, REDIRECT_URI, deliver_logouts, handle_in, has_access, register};
use crate::harness::{ADA, ResultExt, TestApp};

const WIKI: Client = Client { id: "wiki", level: 1, who: None };

async fn portal() -> TestApp {
    let app = TestApp::open().await;
    register(&app, &[WIKI]).await;
    app
}

async fn open_wiki(app: &TestApp) -> TokenResponse {
    let code = WIKI.authorize(&email_account(app).await).await.expect("a code");
    WIKI.redeem(app, &code).await.expect("tokens")
}

async fn sweep(app: &TestApp) {
    app.portal.organisation.oidc.end_invalid_grants().await.expect("a store");
}

#[tokio::test]
async fn grant_is_refused_under_a_wrong_clock_and_works_afterwards() {
    let app = portal().await;
    let tokens = open_wiki(&app).await;

    for wrong in [app.now() + DECADE, app.now() - DECADE] {
        assert!(app.with_wrong_clock(wrong, WIKI.refresh(&app, &tokens)).await.is_none());
        Box::pin(app.with_wrong_clock(wrong, Box::pin(sweep(&app)))).await;
        assert!(has_access(&app, &tokens).await);
    }

    // The account still lists the grant, so the sweep finds it when it ends.
    app.portal.admin.accounts().disable(&ADA).await.done();
    assert!(deliver_logouts(&app).await.contains(&("wiki".to_owned(), handle_in(&tokens.id_token))));
}

#[tokio::test]
async fn email_code_under_a_wrong_clock_ends_no_grant_that_a_domain_admits() {
    for is_ahead in [false, true] {
        let app = TestApp::open().await;
        register(&app, &[Client { who: Some("@example.org"), ..WIKI }]).await;
        let tokens = open_wiki(&app).await;

        let wrong = if is_ahead { app.now() + DECADE } else { app.now() - DECADE };
        let visit = async {
            let ada = email_account(&app).await;
            app.advance(MINUTE);
            ada.verify_address(ADA).await;
        };
        app.with_wrong_clock(wrong, Box::pin(visit)).await;
        sweep(&app).await;
        app.portal.upkeep.correct_email_code_times().await.expect("a store");

        assert!(WIKI.refresh(&app, &tokens).await.is_some(), "{wrong}");
    }
}

#[tokio::test]
async fn tokens_from_a_clock_that_was_years_ahead_never_work() {
    let app = portal().await;
    let tokens = app.with_wrong_clock(app.now() + DECADE, Box::pin(open_wiki(&app))).await;

    for _ in 0..2 {
        assert!(!has_access(&app, &tokens).await);
        assert!(WIKI.refresh(&app, &tokens).await.is_none());
        sweep(&app).await;
        app.advance(DECADE);
    }
}

#[tokio::test]
async fn refresh_two_hours_ahead_costs_its_access_token_but_not_the_grant() {
    let app = portal().await;
    let tokens = open_wiki(&app).await;
    let tokens = app.with_wrong_clock(app.now() + HOUR * 2, WIKI.refresh(&app, &tokens)).await.expect("tokens");

    sweep(&app).await;
    app.advance(HOUR * 2);

    assert!(!has_access(&app, &tokens).await);
    assert!(WIKI.refresh(&app, &tokens).await.is_some());
}

#[tokio::test]
async fn report_link_from_a_clock_that_was_ahead_does_not_work() {
    let app = TestApp::open().await;
    let works =
        async |ticket: &str| app.portal.reports.preview(&app.visitor().await.context, ticket, None).await.is_ok();
    let right = app.now();
    app.advance(DECADE);
    with_totp(&app).await;
    let ticket = ticket(&app).await;
    assert!(works(&ticket).await);

    app.clock.set(right);
    assert!(!works(&ticket).await);
}

#[tokio::test]
async fn previous_secret_ends_on_time_although_the_new_one_was_first_used_years_ahead() {
    let app = portal().await;
    let applications = app.portal.organisation.management.applications();
    let redirect_uris = Some(vec![REDIRECT_URI.to_owned()]);
    let fields = ApplicationFields { name: Some("Forge".to_owned()), redirect_uris, ..Default::default() };
    let id = applications.register(&fields).await.done().id;
    let secret = applications.replace_secret(&id).await.done().client_secret.expect("a secret");
    let registry = &app.portal.applications;
    let use_secret = async || {
        let has_previous = registry.refresh().await.expect("a store").find(&id).expect("Forge").has_previous_secret();
        registry.note_secret_use(&id, secret.expose().as_bytes()).await;
        has_previous
    };

    app.with_wrong_clock(app.now() + DECADE, Box::pin(use_secret())).await;
    assert!(use_secret().await);
    app.advance(HOUR * 24 * 7);

    assert!(!use_secret().await);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn signing_keys_from_a_clock_that_was_ahead_do_not_block_a_rotation() {
        let app = portal().await;
        let applications = app.portal.organisation.management.applications();
        app.with_wrong_clock(app.now() + DECADE, applications.rotate_signing_keys(false)).await.done();

        assert_eq!(applications.rotate_signing_keys(false).await.done(), app.now() + HOUR * 24);
    }
}
