//! Account security policy: security key approval, recovery links, reserved email addresses and passkeys.

use postern_core::factor::{passkey, totp as app_kind};
use postern_core::model::{EmailAddress, PasskeyError, Refusal};
use postern_identity::Settings;
use postern_sign_in::factors::totp::TotpStatus;
use postern_testing::Authenticator;

use crate::harness::accounts::{
    BOB, HOUR, MINUTE, STEP_UP_WINDOW, email_account, link_token_in, report_latest, ticket, totp, with_key, with_totp,
};
use crate::harness::{ADA, ResultExt, TestApp};

fn ada_address() -> EmailAddress {
    ADA.parse().expect("an address")
}

#[tokio::test]
async fn security_key_added_after_totp_sign_in_grants_level_2_until_approved() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let owner_key_id = ada.register(&mut Authenticator::new(1)).await;
    let eve = app.visitor().await.sign_in_with_totp(&phone).await;
    let mut key = Authenticator::new(2);
    let approval_code = eve.approval_code(eve.register(&mut key).await).await;

    for eve in [eve, app.visitor().await.sign_in_with_passkey(&mut key).await] {
        assert_eq!(eve.level().await, 2);
        let portal = &app.portal;
        let needs_passkey = Refusal::StepUp { with: vec![passkey::KIND] };
        assert_eq!(
            portal.identity.factor_editor.remove_factor(&eve.context, owner_key_id).await.refusal(),
            needs_passkey
        );
        assert_eq!(portal.accounts.approve_passkey(&eve.signed_in(), &approval_code).await.refusal(), needs_passkey);
        assert_eq!(portal.accounts.begin_address_change(&eve.signed_in(), BOB).await.refusal(), needs_passkey);
        assert_eq!(portal.accounts.delete(&eve.signed_in(), ADA, true).await.refusal(), needs_passkey);
    }

    app.portal.accounts.approve_passkey(&ada.signed_in(), &approval_code.to_lowercase()).await.done();
    assert_eq!(app.visitor().await.sign_in_with_passkey(&mut key).await.level().await, 3);
}

#[tokio::test]
async fn other_session_cannot_see_confirm_or_cancel_an_enrolment() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let other = email_account(&app).await;
    let phone = ada.start_totp().await;

    let state = app.portal.identity.sessions.load_state(&other.context).await.done();
    assert!(matches!(app.portal.totp.status(&state).done(), TotpStatus::None));
    assert_eq!(other.submit_current_totp(&phone).await.refusal(), Refusal::NotEnrolled);

    app.portal.identity.factor_editor.abandon_enrolment(&other.context, &app_kind::KIND).await.done();
    ada.submit_current_totp(&phone).await.done();
    ada.remove(&app_kind::KIND).await.done();
    assert!(!other.has_valid_session().await, "the first factor ended it for good");
}

#[tokio::test]
async fn step_up_of_a_stale_session_rotates_its_id() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(STEP_UP_WINDOW);
    assert!(ada.submit_current_totp(&phone).await.done().elevated);
}

#[tokio::test]
async fn forged_passkey_assertions_do_not_lock_the_key() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let eve = app.visitor().await;
    let mut forged = Authenticator { secret: [0x77; 32], ..key.clone() };
    let assertion = eve.passkey_assertion(&mut forged, |_| {}).await;

    for _ in 0..50 {
        assert!(matches!(eve.submit_passkey(&assertion).await.refusal(), Refusal::BadAssertion(_)));
    }
    ada.step_up_with(&mut key).await;
}

#[tokio::test]
async fn passkey_registered_without_user_verification_requires_step_up_before_passkey_only_sign_in() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let mut key = Authenticator { verifies_user: false, ..Authenticator::new(1) };
    ada.register(&mut key).await;
    key.verifies_user = true;
    let thief = app.visitor().await;

    let assertion = thief.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(thief.submit_passkey(&assertion).await.refusal(), Refusal::BadAssertion(PasskeyError::UserNotVerified));

    ada.step_up_with(&mut key).await;
    app.visitor().await.sign_in_with_passkey(&mut key).await;
}

#[tokio::test]
async fn recovery_link_survives_not_me_report_allows_enrolment_and_is_single_use() {
    let app = TestApp::with(Settings { support: Some("help@example.org".to_owned()), ..Settings::default() }).await;
    let ada = email_account(&app).await;
    let earlier_link = ticket(&app).await;
    ada.register(&mut Authenticator::new(1)).await;
    let link = app.issue_recovery_token(ADA).await;
    report_latest(&app).await;
    let ada = app.visitor().await;
    let ada = ada.with_session(ada.redeem(&link).await.done());

    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    assert_eq!((state.level.number(), state.must_enrol, state.suspended().count()), (0, true, 0));
    assert_eq!(app.portal.accounts.export(&ada.signed_in()).await.refusal(), Refusal::SecondFactorNeeded);

    let emails = app.notifications_sent_by(ada.register(&mut Authenticator::new(2))).await;
    assert!(link_token_in(&emails[0]).is_none() && emails[0].text.expose().contains("help@example.org"));
    assert_eq!(ada.level().await, 3);
    assert_eq!(app.visitor().await.redeem(&link).await.refusal(), Refusal::LinkExpired);
    assert_eq!(app.portal.reports.report(&ada.context, &earlier_link, None).await.refusal(), Refusal::LinkExpired);
    assert!(app.emails().await.iter().all(|email| !email.text.expose().contains(&link)));
}

#[tokio::test]
async fn recovery_link_is_invalidated_by_reissue_expiry_or_email_change() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let replaced = app.issue_recovery_token(ADA).await;
    let expired = app.issue_recovery_token(ADA).await;

    assert_eq!(app.portal.sign_in.read_recovery_link(&replaced).await.refusal(), Refusal::LinkExpired);

    app.advance(HOUR * 24);
    assert_eq!(app.portal.sign_in.read_recovery_link(&expired).await.refusal(), Refusal::LinkExpired);

    let voided = app.issue_recovery_token(ADA).await;
    app.portal.admin.accounts().set_address(&ada_address(), &BOB.parse().expect("an address")).await.done();
    assert_eq!(app.portal.sign_in.read_recovery_link(&voided).await.refusal(), Refusal::LinkExpired);
}

#[tokio::test]
async fn recovery_session_without_a_new_factor_ends_after_ten_minutes() {
    let app = TestApp::open().await;
    with_totp(&app).await;
    let ada = app.visitor().await;
    let ada = ada.with_session(ada.redeem(&app.issue_recovery_token(ADA).await).await.done());
    app.advance(STEP_UP_WINDOW + MINUTE);
    assert!(!ada.has_valid_session().await);
}

#[tokio::test]
async fn address_of_an_expired_account_stays_reserved_until_an_admin_releases_it() {
    let app = TestApp::with(Settings { delete_unused_after: Some(HOUR * 24), ..Settings::default() }).await;

    with_totp(&app).await;
    assert_eq!(
        app.portal.admin.accounts().release_address(&ada_address()).await.refusal(),
        Refusal::AddressNotReserved.into()
    );

    for _ in 0..2 {
        app.portal.upkeep.delete_unused_accounts().await.expect("a store");
        app.advance(HOUR * 24 * 400);
    }
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::AddressReserved);

    app.portal.admin.accounts().release_address(&ada_address()).await.done();
    email_account(&app).await;
}

#[tokio::test]
async fn former_address_stays_reserved_until_its_owner_releases_it() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;

    ada.change_address(BOB).await;
    assert!(matches!(
        app.portal.accounts.release_former_address(&ada.signed_in(), ADA).await.refusal(),
        Refusal::AddressReplaced { .. }
    ));

    app.advance(HOUR * 24 * 7);
    assert_eq!(app.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::AddressReserved);

    let eve = app.visitor().await.sign_in("eve@example.net").await;
    assert_eq!(
        app.portal.accounts.release_former_address(&eve.signed_in(), ADA).await.refusal(),
        Refusal::AddressNotReserved
    );

    let ada = app.visitor().await.sign_in_with(BOB, &totp(&phone.code(app.now()))).await;
    app.portal.accounts.release_former_address(&ada.signed_in(), ADA).await.done();
    email_account(&app).await;
}
