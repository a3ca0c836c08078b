//! "This wasn't me": what a report revokes and suspends, the review afterwards, and restoring an address.

use std::sync::Arc;

use postern_app::account::RestoreRequirement;
use postern_app::email::ReportEffects;
use postern_core::engine::Result;
use postern_core::factor::{self, security_key};
use postern_core::model::{EventKind, Refusal};
use postern_core::testing::Authenticator;

use super::setup::{
    BOB, HOUR, MILLISECOND, MINUTE, email_account, hotp, ticket, ticket_of, ticket_to, totp, with_totp,
};
use crate::harness::{ADA, ExpectAnswer, Phone, TestApp, Visitor, code, concurrently};

async fn report(app: &TestApp, link: &str) -> ReportEffects {
    app.portal.reports.report(&app.visitor().await.visit, link).await.done()
}

pub async fn report_latest(app: &TestApp) -> ReportEffects {
    report(app, &ticket(app).await).await
}

/// Returns an account whose TOTP app is older than its latest report link.
async fn with_older_totp(app: &TestApp) -> (Visitor, Phone) {
    let (ada, phone) = with_totp(app).await;
    app.portal.accounts.export(&ada.visit).await.done();
    (ada, phone)
}

/// Returns a browser that has presented a link and must now pass an older factor.
async fn begin_restore(app: &TestApp, link: &str) -> Result<Visitor> {
    let mut browser = app.visitor().await;
    browser.visit.session =
        app.portal.reports.begin_address_restore(&browser.visit, link).await?.expect("a pending sign-in");
    Ok(browser)
}

#[tokio::test]
async fn report_ends_pending_sign_ins() {
    let app = TestApp::open().await;
    let (_, phone) = with_older_totp(&app).await;
    app.advance(HOUR);
    let thief = app.visitor().await;
    let thief = thief.begin_sign_in(ADA).await;
    report(&app, &ticket(&app).await).await;
    let right = totp(&phone.code(app.now()));
    assert_eq!(thief.submit_factor(&right).await.refusal(), Refusal::NoSignIn);
    assert!(app.portal.sign_in.pending(&thief.visit).await.done().is_none());
    // The refusal did not consume the code.
    app.visitor().await.sign_in_with(ADA, &right).await;
}

#[tokio::test]
async fn ending_all_other_sessions_ends_pending_sign_ins() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let thief = app.visitor().await;
    let thief = thief.begin_sign_in(ADA).await;
    app.portal.accounts.end_other_sessions(&ada.visit).await.done();
    let right = totp(&phone.code(app.now()));
    assert_eq!(thief.submit_factor(&right).await.refusal(), Refusal::NoSignIn);
    assert!(ada.is_admitted().await);
}

#[tokio::test]
async fn ending_one_session_keeps_pending_sign_ins() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let other = app.visitor().await.sign_in_with_totp(&phone).await;
    let waiting = app.visitor().await;
    let waiting = waiting.begin_sign_in(ADA).await;
    app.portal.accounts.end_session(&ada.visit, other.visit.session.handle).await.done();
    waiting.submit_factor(&totp(&phone.code(app.now()))).await.done();
}

#[tokio::test]
async fn sign_in_that_races_with_a_report_leaves_no_session() {
    for _ in 0..20 {
        let app = TestApp::open().await;
        let (_, phone) = with_older_totp(&app).await;
        app.advance(HOUR);
        let thief = app.visitor().await;
        let thief = thief.begin_sign_in(ADA).await;
        let (link, right) = (ticket(&app).await, totp(&phone.code(app.now())));
        let tasks: [std::pin::Pin<Box<dyn Future<Output = ()> + Send>>; 2] = [
            Box::pin({
                let thief = thief.clone();
                async move { drop(thief.submit_factor(&right).await) }
            }),
            Box::pin({
                let app = app.clone();
                async move { drop(report(&app, &link).await) }
            }),
        ];
        concurrently(tasks).await;
        app.advance(MINUTE);
        let ada = app.visitor().await.sign_in_with_totp(&phone).await;
        assert_eq!(ada.sessions().await, 1);
    }
}

#[tokio::test]
async fn link_describes_its_event() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let reader = app.visitor().await;
    let preview = app.portal.reports.preview(&reader.visit, &ticket(&app).await).await.done();
    assert_eq!(
        (preview.kind, preview.at, preview.network),
        (EventKind::AccountMade, app.now(), ada.visit.network.to_string())
    );
}

#[tokio::test]
async fn report_ends_all_sessions_and_forgets_browsers() {
    let app = TestApp::open().await;
    let (first, second) = (email_account(&app).await, email_account(&app).await);
    report_latest(&app).await;
    assert!(!first.is_admitted().await && !second.is_admitted().await);
    assert_eq!(app.portal.holders.load_visit_state(&first.visit).await.refusal(), Refusal::NoSession);
    let emails = app.notifications_of(async { first.new_session().await.sign_in(ADA).await }).await;
    assert_eq!(emails.len(), 1, "the browser is a new one again");
}

#[tokio::test]
async fn report_cancels_unfinished_enrolments() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let phone = ada.start_totp().await;
    report_latest(&app).await;
    let returning = app.visitor().await.sign_in(ADA).await;
    assert_eq!(returning.pass_totp(&phone).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn report_cancels_an_unfinished_address_change() {
    let app = TestApp::open().await;
    let (_, phone) = with_older_totp(&app).await;
    let link = ticket(&app).await;
    app.advance(HOUR);
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    app.advance(MINUTE);
    app.portal.accounts.begin_address_change(&ada.visit, BOB).await.done();
    let digits = code(&ada.mailed_code().await);
    app.portal.reports.report(&app.visitor().await.visit, &link).await.done();
    assert_eq!(app.portal.accounts.finish_address_change(&ada.visit, &digits).await.refusal(), Refusal::NoSession);
    let mut returning = app.visitor().await.sign_in_with_totp(&phone).await;
    returning.visit.session.handle = ada.visit.session.handle;
    assert!(app.portal.accounts.finish_address_change(&returning.visit, &digits).await.is_err());
}

#[tokio::test]
async fn link_works_once() {
    let app = TestApp::open().await;
    let (_, phone) = with_older_totp(&app).await;
    let link = ticket(&app).await;
    app.advance(HOUR);
    let reader = app.visitor().await;
    app.portal.reports.report(&reader.visit, &link).await.done();
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    for _ in 0..5 {
        assert_eq!(app.portal.reports.preview(&reader.visit, &link).await.refusal(), Refusal::LinkUsed);
        assert_eq!(app.portal.reports.report(&reader.visit, &link).await.refusal(), Refusal::LinkUsed);
        app.advance(MINUTE);
    }
    assert!(ada.is_admitted().await);
    // The email of the later sign-in has a link of its own.
    app.portal.reports.report(&reader.visit, &ticket(&app).await).await.done();
    assert!(!ada.is_admitted().await);
}

#[tokio::test]
async fn link_expires_after_seven_days() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let link = ticket(&app).await;
    app.advance_almost(HOUR * 24 * 7);
    let reader = app.visitor().await;
    app.portal.reports.preview(&reader.visit, &link).await.done();
    app.advance(MILLISECOND);
    assert_eq!(app.portal.reports.preview(&reader.visit, &link).await.refusal(), Refusal::LinkExpired);
    assert_eq!(app.portal.reports.report(&app.visitor().await.visit, &link).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn forged_link_is_refused() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let link = ticket(&app).await;
    let reader = app.visitor().await;
    let elsewhere = TestApp::over(Arc::default(), Arc::default(), &[9], 9, 1).await.expect("startup");
    elsewhere.visitor().await.sign_in(BOB).await;
    let mut tampered = Vec::new();
    for at in [0, link.len() / 2, link.len() - 2] {
        let other = if link.as_bytes()[at] == b'A' { "B" } else { "A" };
        tampered.push(format!("{}{other}{}", &link[..at], &link[at + 1..]));
    }
    tampered.extend([String::new(), "A".repeat(100_000), format!("{link}A"), link[..link.len() - 4].to_owned()]);
    tampered.push(ticket(&elsewhere).await);
    for link in tampered {
        assert_eq!(
            app.portal.reports.report(&reader.visit, &link).await.refusal(),
            Refusal::LinkExpired,
            "{link:.300}"
        );
    }
    assert!(ada.is_admitted().await);
}

#[tokio::test]
async fn link_of_a_deleted_account_is_refused() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let link = ticket(&app).await;
    app.portal.accounts.delete(&ada.visit, ADA, true).await.done();
    assert_eq!(app.portal.reports.report(&ada.visit, &link).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn report_is_emailed_and_logged() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let emails = app.notifications_of(report_latest(&app)).await;
    assert_eq!(emails.len(), 1);
    assert!(emails[0].subject.expose().contains("Everyone was signed out of your account"));
    let ada = app.visitor().await.sign_in(ADA).await;
    assert!(
        app.portal.accounts.activity(&ada.visit).await.done().iter().any(|event| event.kind == EventKind::Disowned)
    );
}

#[tokio::test]
async fn reporting_the_only_factor_does_not_fall_back_to_email() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    assert!(report_latest(&app).await.needs_recovery);
    assert!(app.notifications().await.last().expect("an email").text.expose().contains("recovery link"));
    let reader = app.visitor().await.begin_sign_in(ADA).await;
    assert!(app.portal.sign_in.pending(&reader.visit).await.done().expect("pending").needs_recovery);
    assert_eq!(reader.submit_factor(&totp(&phone.code(app.now()))).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn passkey_reported_days_later_is_suspended_until_the_owner_keeps_it() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    let (id, link) = (ada.register(&mut key).await, ticket(&app).await);
    app.advance(HOUR * 24 * 6);
    assert_eq!(report(&app, &link).await.suspended.len(), 1);
    let eve = app.visitor().await;
    assert_eq!(eve.submit_passkey(&eve.passkey_assertion(&mut key, |_| {}).await).await.refusal(), Refusal::Suspended);
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    assert_eq!(ada.passkeys().await.credentials.len(), 1, "password managers must not delete it");
    assert_eq!(app.portal.holders.remove_factor(&ada.visit, id).await.refusal(), Refusal::ApprovedKeyNeeded);
    assert_eq!(ada.remove(&factor::totp::KIND).await.refusal(), Refusal::LastUsableFactor);
    app.portal.accounts.keep_factor(&ada.visit, id).await.done();
    assert_eq!(eve.sign_in_with_passkey(&mut key).await.level().await, 3);
}

#[tokio::test]
async fn code_cannot_keep_an_intruders_first_key_once_the_owner_has_an_approved_one() {
    let app = TestApp::open().await;
    let (intruder, phone) = with_totp(&app).await;
    let id = intruder.register(&mut Authenticator::new(1)).await;
    report_latest(&app).await;
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    let fingerprint = ada.fingerprint(ada.register(&mut Authenticator::new(2)).await).await;
    app.portal.admin.approve_key(&ADA.parse().expect("an address"), &fingerprint).await.done();
    let refusal = app.portal.accounts.keep_factor(&ada.visit, id).await.refusal();
    assert_eq!(refusal, Refusal::StepUp { with: vec![security_key::KIND] });
}

#[tokio::test]
async fn reporting_a_later_event_does_not_disarm_the_link_about_a_factor() {
    let app = TestApp::open().await;
    let (intruder, _) = with_totp(&app).await;
    intruder.enrol_hotp().await;
    let link = ticket(&app).await;
    app.portal.accounts.export(&intruder.visit).await.done();
    assert_eq!(report_latest(&app).await.suspended.len(), 0);
    assert_eq!(report(&app, &link).await.suspended.len(), 1);
}

#[tokio::test]
async fn link_in_a_digest_covers_every_change_in_it() {
    let app = TestApp::open().await;
    let (intruder, _) = with_totp(&app).await;
    // The first three additions are emailed at once.
    for number in 1..=4 {
        intruder.register(&mut Authenticator::new(number)).await;
    }
    app.advance(MINUTE * 10);
    assert_eq!(report_latest(&app).await.suspended.len(), 2);
}

#[tokio::test]
async fn restoring_an_address_needs_an_older_factor_and_voids_later_links() {
    let app = TestApp::open().await;
    let (intruder, phone) = with_totp(&app).await;
    intruder.change_address(BOB).await;
    let mut token = intruder.enrol_hotp().await;
    intruder.change_address("carol@example.net").await;
    let (link, later) = (ticket_to(&app, ADA).await, ticket_to(&app, BOB).await);
    let ada = begin_restore(&app, &link).await.done();
    assert_eq!(ada.submit_factor(&hotp(&token.press())).await.refusal(), Refusal::NotEnrolled);
    let emails = app.notifications_of(async { ada.submit_factor(&totp(&phone.code(app.now()))).await.done() }).await;
    assert_eq!((emails[0].to.to_string().as_str(), ticket_of(&emails[0])), ("carol@example.net", None));
    assert!(!intruder.is_admitted().await);
    let account = app.portal.admin.account(&ADA.parse().expect("an address")).await.done();
    assert_eq!(account.factors.iter().map(|factor| factor.suspended).collect::<Vec<_>>(), [false, true]);
    for link in [link, later] {
        assert_eq!(begin_restore(&app, &link).await.refusal(), Refusal::LinkExpired);
        assert!(app.portal.reports.report(&ada.visit, &link).await.is_err());
    }
}

#[tokio::test]
async fn code_cannot_restore_an_address_that_a_key_changed() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    ada.change_address(BOB).await;
    let eve = begin_restore(&app, &ticket_to(&app, ADA).await).await.done();
    assert_eq!(eve.submit_factor(&totp(&phone.code(app.now()))).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn link_alone_restores_an_address_only_if_the_account_never_had_a_second_factor() {
    for requirement in [RestoreRequirement::Link, RestoreRequirement::Operator] {
        let app = TestApp::open().await;
        let intruder = email_account(&app).await;
        intruder.change_address(BOB).await;
        if requirement == RestoreRequirement::Operator {
            intruder.enrol_totp().await;
            intruder.remove(&factor::totp::KIND).await.done();
        }
        let (ada, link) = (app.visitor().await, ticket_to(&app, ADA).await);
        report(&app, &link).await;
        assert_eq!(app.portal.reports.address_restore_requirement(&ada.visit, &link).await.done(), Some(requirement));
        let is_restored = app.portal.reports.begin_address_restore(&ada.visit, &link).await.is_ok();
        assert_eq!([is_restored, ada.try_sign_in(ADA).await.is_ok()], [requirement == RestoreRequirement::Link; 2]);
    }
}

#[tokio::test]
async fn answer_that_cannot_restore_an_address_does_not_reset_the_rate_limit() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    ada.change_address(BOB).await;
    let restoring = begin_restore(&app, &ticket_to(&app, ADA).await).await.done();
    let (guessing, wrong) = (app.visitor().await.begin_sign_in(BOB).await, totp(&phone.wrong_code(app.now())));
    for browser in [&guessing, &guessing, &guessing, &guessing, &restoring] {
        browser.submit_factor(&wrong).await.refusal();
    }
    assert!(matches!(guessing.submit_factor(&wrong).await.refusal(), Refusal::Throttled { .. }));
}

#[tokio::test]
async fn report_from_the_new_address_does_not_disarm_the_link_to_the_former_one() {
    let app = TestApp::open().await;
    email_account(&app).await.change_address(BOB).await;
    report(&app, &ticket_to(&app, BOB).await).await;
    app.visitor().await.sign_in(BOB).await.enrol_totp().await;
    assert_eq!(report(&app, &ticket_to(&app, ADA).await).await.suspended.len(), 1);
    assert_eq!(app.notifications().await.last().expect("an email").to.to_string(), ADA);
}

#[tokio::test]
async fn link_provoked_during_a_recovery_cannot_suspend_the_new_factor() {
    let app = TestApp::open().await;
    let (_, lost) = with_totp(&app).await;
    let ada = app.visitor().await;
    let ada = ada.with_session(ada.redeem(&app.recovery_ticket(ADA).await).await.done());
    let reader = app.visitor().await.begin_sign_in(ADA).await;
    for _ in 0..5 {
        reader.submit_factor(&totp(&lost.wrong_code(app.now()))).await.refusal();
    }
    let link = ticket(&app).await;
    app.portal.reports.preview(&reader.visit, &link).await.done();
    ada.enrol_hotp().await;
    assert!(app.portal.reports.report(&reader.visit, &link).await.done().suspended.is_empty());
}
