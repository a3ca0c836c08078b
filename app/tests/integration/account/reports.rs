//! "This wasn't me" links: revoking sessions, suspending factors and reverting email address changes.

use postern_core::engine::Result;
use postern_core::factor::{self, passkey};
use postern_core::model::{EventKind, PasskeyError, Refusal};
use postern_self_service::RestoreRequirement;
use postern_testing::Authenticator;

use crate::harness::accounts::{
    BOB, HOUR, MILLISECOND, MINUTE, email_account, hotp, link_token_in, link_token_sent_to, report, report_latest,
    ticket, totp, with_totp,
};
use crate::harness::{ADA, ORIGIN, Options, Phone, ResultExt, TestApp, Visitor, code, concurrently, masters};

/// Returns an account whose TOTP factor predates its latest "This wasn't me" link.
async fn with_older_totp(app: &TestApp) -> (Visitor, Phone) {
    let (ada, phone) = with_totp(app).await;
    app.portal.accounts.export(&ada.signed_in()).await.done();
    (ada, phone)
}

/// Starts reverting an email change. The returned browser must still verify a factor that predates the change.
async fn begin_restore(app: &TestApp, link: &str) -> Result<Visitor> {
    let mut browser = app.visitor().await;
    browser.context.session =
        app.portal.reports.begin_address_restore(&browser.context, link).await?.expect("a pending sign-in");
    Ok(browser)
}

#[tokio::test]
async fn not_me_link_cancels_pending_sign_ins() {
    let app = TestApp::open().await;
    let (_, phone) = with_older_totp(&app).await;
    app.advance(HOUR);
    let thief = app.visitor().await;
    let thief = thief.begin_sign_in(ADA).await;

    report(&app, &ticket(&app).await).await;
    let correct_code = totp(&phone.code(app.now()));
    assert_eq!(thief.submit_factor(&correct_code).await.refusal(), Refusal::NoSignIn);
    assert!(app.portal.sign_in.pending(&thief.context).await.done().is_none());

    // The rejected attempt did not consume the code.
    app.visitor().await.sign_in_with(ADA, &correct_code).await;
}

#[tokio::test]
async fn ending_all_other_sessions_ends_pending_sign_ins() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let thief = app.visitor().await;
    let thief = thief.begin_sign_in(ADA).await;

    app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done();

    let correct_code = totp(&phone.code(app.now()));
    assert_eq!(thief.submit_factor(&correct_code).await.refusal(), Refusal::NoSignIn);
    assert!(ada.has_valid_session().await);
}

#[tokio::test]
async fn ending_one_session_keeps_pending_sign_ins() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let other = app.visitor().await.sign_in_with_totp(&phone).await;
    let pending_browser = app.visitor().await;
    let pending_browser = pending_browser.begin_sign_in(ADA).await;
    app.portal.accounts.sign_out_device(&ada.signed_in(), other.device()).await.done();
    pending_browser.submit_factor(&totp(&phone.code(app.now()))).await.done();
}

#[tokio::test]
async fn sign_in_racing_with_not_me_link_leaves_no_session() {
    for _ in 0..20 {
        let app = TestApp::open().await;
        let (_, phone) = with_older_totp(&app).await;
        app.advance(HOUR);
        let thief = app.visitor().await;
        let thief = thief.begin_sign_in(ADA).await;
        let link = ticket(&app).await;
        let correct_code = totp(&phone.code(app.now()));

        let tasks: [std::pin::Pin<Box<dyn Future<Output = ()> + Send>>; 2] = [
            Box::pin({
                let thief = thief.clone();
                async move { drop(thief.submit_factor(&correct_code).await) }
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
async fn not_me_link_preview_shows_event_kind_time_and_network() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let reader = app.visitor().await;

    let preview = app.portal.reports.preview(&reader.context, &ticket(&app).await, None).await.done();

    assert_eq!(
        (preview.kind, preview.at, preview.network),
        (EventKind::AccountMade, app.now(), ada.context.network.to_string())
    );
}

#[tokio::test]
async fn not_me_link_revokes_all_sessions_and_returning_browsers() {
    let app = TestApp::open().await;
    let first = email_account(&app).await;
    let second = email_account(&app).await;

    report_latest(&app).await;
    assert!(!first.has_valid_session().await && !second.has_valid_session().await);
    assert_eq!(app.portal.identity.sessions.load_state(&first.context).await.refusal(), Refusal::NoSession);

    let emails = app.notifications_sent_by(async { first.new_session().await.sign_in(ADA).await }).await;
    assert_eq!(emails.len(), 1, "the browser is a new one again");
}

#[tokio::test]
async fn not_me_link_cancels_pending_enrolments() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let phone = ada.start_totp().await;
    report_latest(&app).await;
    let returning = app.visitor().await.sign_in(ADA).await;
    assert_eq!(returning.submit_current_totp(&phone).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn not_me_link_cancels_pending_email_change() {
    let app = TestApp::open().await;
    let (_, phone) = with_older_totp(&app).await;
    let link = ticket(&app).await;
    app.advance(HOUR);
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    app.advance(MINUTE);
    app.portal.accounts.begin_address_change(&ada.signed_in(), BOB).await.done();
    let digits = code(&ada.emailed_code().await);

    report(&app, &link).await;
    assert_eq!(
        app.portal.accounts.finish_address_change(&ada.signed_in(), &digits).await.refusal(),
        Refusal::NoSession
    );

    let mut returning = app.visitor().await.sign_in_with_totp(&phone).await;
    returning.context.session.handle = ada.context.session.handle;
    assert!(app.portal.accounts.finish_address_change(&returning.signed_in(), &digits).await.is_err());
}

#[tokio::test]
async fn not_me_link_is_single_use() {
    let app = TestApp::open().await;
    let (_, phone) = with_older_totp(&app).await;
    let link = ticket(&app).await;
    app.advance(HOUR);
    let reader = app.visitor().await;
    app.portal.reports.report(&reader.context, &link, None).await.done();
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;

    for _ in 0..5 {
        assert_eq!(app.portal.reports.preview(&reader.context, &link, None).await.refusal(), Refusal::LinkUsed);
        assert_eq!(app.portal.reports.report(&reader.context, &link, None).await.refusal(), Refusal::LinkUsed);
        app.advance(MINUTE);
    }
    assert!(ada.has_valid_session().await);

    // The later sign-in notification contains a new, unused link.
    app.portal.reports.report(&reader.context, &ticket(&app).await, None).await.done();
    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn not_me_link_expires_after_seven_days() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let link = ticket(&app).await;
    app.advance_to_just_before(HOUR * 24 * 7);
    let reader = app.visitor().await;
    app.portal.reports.preview(&reader.context, &link, None).await.done();

    app.advance(MILLISECOND);

    assert_eq!(app.portal.reports.preview(&reader.context, &link, None).await.refusal(), Refusal::LinkExpired);
    assert_eq!(
        app.portal.reports.report(&app.visitor().await.context, &link, None).await.refusal(),
        Refusal::LinkExpired
    );
}

#[tokio::test]
async fn forged_not_me_link_is_rejected() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let link = ticket(&app).await;
    let reader = app.visitor().await;
    let other_app = TestApp::start(Options { masters: masters(&[9]), seed: 9, ..Options::default() }).await;
    other_app.visitor().await.sign_in(BOB).await;
    let mut tampered = Vec::new();
    for index in [0, link.len() / 2, link.len() - 2] {
        let other = if link.as_bytes()[index] == b'A' { "B" } else { "A" };
        tampered.push(format!("{}{other}{}", &link[..index], &link[index + 1..]));
    }

    tampered.extend([String::new(), "A".repeat(100_000), format!("{link}A"), link[..link.len() - 4].to_owned()]);
    tampered.push(ticket(&other_app).await);

    for link in tampered {
        assert_eq!(
            app.portal.reports.report(&reader.context, &link, None).await.refusal(),
            Refusal::LinkExpired,
            "{link:.300}"
        );
    }

    assert!(ada.has_valid_session().await);
}

#[tokio::test]
async fn not_me_link_for_deleted_account_is_rejected() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let link = ticket(&app).await;
    app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.done();
    assert_eq!(app.portal.reports.report(&ada.context, &link, None).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn using_not_me_link_sends_email_and_logs_event() {
    let app = TestApp::open().await;
    email_account(&app).await;

    let emails = app.notifications_sent_by(report_latest(&app)).await;
    assert_eq!(emails.len(), 1);
    assert!(emails[0].subject.expose().contains("Everyone was signed out of your account"));

    let ada = app.visitor().await.sign_in(ADA).await;
    assert!(
        app.portal.accounts.activity(&ada.context).await.done().iter().any(|event| event.kind == EventKind::Disowned)
    );
}

#[tokio::test]
async fn suspending_the_only_second_factor_does_not_allow_email_only_sign_in() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    assert!(report_latest(&app).await.needs_recovery);
    assert!(app.notifications().await.last().expect("an email").text.expose().contains("recovery link"));
    let reader = app.visitor().await.begin_sign_in(ADA).await;
    assert!(app.portal.sign_in.pending(&reader.context).await.done().expect("pending").needs_recovery);
    assert_eq!(reader.submit_factor(&totp(&phone.code(app.now()))).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn reported_first_passkey_is_suspended_until_an_admin_approves_it_and_then_needs_one_email_code() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    let id = ada.register(&mut key).await;
    let approval_code = ada.approval_code(id).await;
    let link = ticket(&app).await;
    app.advance(HOUR * 24 * 6);
    assert_eq!(report(&app, &link).await.suspended.len(), 1);
    let eve = app.visitor().await;
    assert_eq!(eve.submit_passkey(&eve.passkey_assertion(&mut key, |_| {}).await).await.refusal(), Refusal::Suspended);
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    assert!(ada.passkeys().await.removed.is_empty(), "password managers must not delete it");
    assert_eq!(
        app.portal.identity.factor_editor.remove_factor(&ada.context, id).await.refusal(),
        Refusal::ApprovedKeyNeeded
    );
    assert_eq!(ada.remove(&factor::totp::KIND).await.refusal(), Refusal::LastUsableFactor);
    assert_eq!(app.portal.accounts.keep_factor(&ada.signed_in(), id).await.refusal(), Refusal::ApprovedKeyNeeded);

    app.portal.admin.accounts().approve_passkey(&ADA, &approval_code).await.done();
    let refusal = eve.submit_passkey(&eve.passkey_assertion(&mut key, |_| {}).await).await.refusal();
    assert_eq!(refusal, Refusal::BadAssertion(PasskeyError::UserNotVerified));

    let ada = app.visitor().await.begin_sign_in(ADA).await;
    ada.submit_factor(&ada.key_assertion(&mut key).await).await.done();
    assert_eq!(app.visitor().await.sign_in_with_passkey(&mut key).await.level().await, 3);
}

#[tokio::test]
async fn suspended_passkey_is_identified_by_its_signature_but_proves_nothing() {
    let app = TestApp::open().await;
    let keys = &app.portal.passkeys;
    let (ada, phone) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    let id = ada.register(&mut key).await;
    report_latest(&app).await;

    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    let sign = async |key: &mut Authenticator| {
        let options = serde_json::json!(keys.begin_identification(&ada.context).await.done());
        passkey::AuthenticationResponse::parse(&key.get(&options, ORIGIN, |_| {}).to_string()).expect("a response")
    };
    let forged = sign(&mut Authenticator { secret: [0x77; 32], ..key.clone() }).await;
    assert!(keys.identify(&ada.context, &forged).await.is_err());
    assert!(keys.finish_authentication(&ada.context, &sign(&mut key).await).await.is_err());

    let response = sign(&mut key).await;
    assert_eq!(keys.identify(&ada.context, &response).await.done(), id);
    assert!(keys.identify(&ada.context, &response).await.is_err(), "a replay");
    assert_eq!(ada.level().await, 2);
}

#[tokio::test]
async fn totp_session_cannot_reinstate_suspended_key_if_an_approved_key_exists() {
    let app = TestApp::open().await;
    let (intruder, phone) = with_totp(&app).await;
    let id = intruder.register(&mut Authenticator::new(1)).await;
    report_latest(&app).await;
    let ada = app.visitor().await.sign_in_with_totp(&phone).await;
    let approval_code = ada.approval_code(ada.register(&mut Authenticator::new(2)).await).await;
    app.portal.admin.accounts().approve_passkey(&ADA, &approval_code).await.done();

    let refusal = app.portal.accounts.keep_factor(&ada.signed_in(), id).await.refusal();

    assert_eq!(refusal, Refusal::StepUp { with: vec![passkey::KIND] });
}

#[tokio::test]
async fn not_me_link_for_added_factor_stays_valid_after_later_event_is_reported() {
    let app = TestApp::open().await;
    let (intruder, _) = with_totp(&app).await;
    intruder.enrol_hotp().await;
    let link = ticket(&app).await;
    app.portal.accounts.export(&intruder.signed_in()).await.done();
    assert_eq!(report_latest(&app).await.suspended.len(), 0);
    assert_eq!(report(&app, &link).await.suspended.len(), 1);
}

#[tokio::test]
async fn not_me_link_in_digest_covers_all_listed_changes() {
    let app = TestApp::open().await;
    let (intruder, _) = with_totp(&app).await;

    // The first three added factors are notified immediately; the rest go into the digest.
    for number in 1..=4 {
        intruder.register(&mut Authenticator::new(number)).await;
    }
    app.deliver_and_wait_for_digest().await;

    assert_eq!(report_latest(&app).await.suspended.len(), 2);
}

#[tokio::test]
async fn reverting_email_change_requires_older_factor_and_invalidates_later_links() {
    let app = TestApp::open().await;
    let (intruder, phone) = with_totp(&app).await;
    intruder.change_address(BOB).await;
    let mut token = intruder.enrol_hotp().await;
    intruder.change_address("carol@example.net").await;
    let link = link_token_sent_to(&app, ADA).await;
    let later = link_token_sent_to(&app, BOB).await;

    let ada = begin_restore(&app, &link).await.done();
    assert_eq!(ada.submit_factor(&hotp(&token.press())).await.refusal(), Refusal::NotEnrolled);

    let emails =
        app.notifications_sent_by(async { ada.submit_factor(&totp(&phone.code(app.now()))).await.done() }).await;
    assert_eq!((emails[0].to.to_string().as_str(), link_token_in(&emails[0])), ("carol@example.net", None));
    assert_eq!(
        (&emails[1].to, emails[1].subject.expose()),
        (&crate::harness::address(ADA), emails[0].subject.expose())
    );
    assert!(!intruder.has_valid_session().await);

    let account = app.portal.admin.inspection().account(&ADA).await.done();
    assert_eq!(account.factors.iter().map(|factor| factor.suspended).collect::<Vec<_>>(), [false, true]);

    for link in [link, later] {
        assert_eq!(begin_restore(&app, &link).await.refusal(), Refusal::LinkExpired);
        assert!(app.portal.reports.report(&ada.context, &link, None).await.is_err());
    }
}

#[tokio::test]
async fn email_change_authorised_with_security_key_cannot_be_reverted_with_totp() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    ada.change_address(BOB).await;
    let eve = begin_restore(&app, &link_token_sent_to(&app, ADA).await).await.done();
    assert_eq!(eve.submit_factor(&totp(&phone.code(app.now()))).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn email_change_is_revertible_without_verification_only_if_account_never_had_mfa() {
    for requirement in [RestoreRequirement::Link, RestoreRequirement::Admin] {
        let app = TestApp::open().await;
        let intruder = email_account(&app).await;
        intruder.change_address(BOB).await;
        if requirement == RestoreRequirement::Admin {
            intruder.enrol_totp().await;
            intruder.remove(&factor::totp::KIND).await.done();
        }

        let ada = app.visitor().await;
        let link = link_token_sent_to(&app, ADA).await;

        report(&app, &link).await;
        assert_eq!(app.portal.reports.address_restore_requirement(&ada.context, &link).await.done(), Some(requirement));

        let is_restored = app.portal.reports.begin_address_restore(&ada.context, &link).await.is_ok();
        assert_eq!([is_restored, ada.try_sign_in(ADA).await.is_ok()], [requirement == RestoreRequirement::Link; 2]);
    }
}

#[tokio::test]
async fn ineligible_factor_during_email_revert_does_not_reset_failure_count() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    ada.change_address(BOB).await;
    let restoring = begin_restore(&app, &link_token_sent_to(&app, ADA).await).await.done();
    let guessing = app.visitor().await.begin_sign_in(BOB).await;
    let wrong = totp(&phone.wrong_code(app.now()));

    for browser in [&guessing, &guessing, &guessing, &guessing, &restoring] {
        browser.submit_factor(&wrong).await.refusal();
    }

    assert!(matches!(guessing.submit_factor(&wrong).await.refusal(), Refusal::Throttled { .. }));
}

#[tokio::test]
async fn not_me_link_to_old_address_stays_valid_after_report_from_new_address() {
    let app = TestApp::open().await;
    email_account(&app).await.change_address(BOB).await;
    report(&app, &link_token_sent_to(&app, BOB).await).await;
    app.visitor().await.sign_in(BOB).await.enrol_totp().await;
    assert_eq!(report(&app, &link_token_sent_to(&app, ADA).await).await.suspended.len(), 1);
    assert_eq!(app.notifications().await.last().expect("an email").to.to_string(), ADA);
}

#[tokio::test]
async fn not_me_link_issued_during_recovery_cannot_suspend_new_factor() {
    let app = TestApp::open().await;
    let (_, lost_phone) = with_totp(&app).await;
    let ada = app.visitor().await;
    let ada = ada.with_session(ada.redeem(&app.issue_recovery_token(ADA).await).await.done());
    let reader = app.visitor().await.begin_sign_in(ADA).await;
    for _ in 0..5 {
        reader.submit_factor(&totp(&lost_phone.wrong_code(app.now()))).await.refusal();
    }
    let link = ticket(&app).await;
    app.portal.reports.preview(&reader.context, &link, None).await.done();
    ada.enrol_hotp().await;

    assert!(app.portal.reports.report(&reader.context, &link, None).await.done().suspended.is_empty());
}
