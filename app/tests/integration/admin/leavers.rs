//! Disabling accounts, and what owners may change themselves.

use postern_admin::{AdminRefusal, Reason};
use postern_core::model::{Network, Refusal};
use postern_identity::Settings;

use crate::harness::accounts::{BOB, HOUR, MINUTE, email_account, totp, with_key, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

#[tokio::test]
async fn disabling_ends_all_access_on_every_instance_and_enabling_revives_none() {
    let app = TestApp::open().await;
    let other = app.second_instance().await;
    let admin = &app.portal.organisation.management;
    let (ada, mut key) = with_key(&app).await;
    let password = ada.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    assert!(ada.via(&other).has_valid_session().await && send(&other, WIKI, &password).await.is_ok());

    admin.accounts().disable(&ADA).await.done();
    assert!(!ada.via(&other).has_valid_session().await && send(&other, WIKI, &password).await.is_err());
    let browser = other.visitor().await;
    let assertion = browser.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(browser.submit_passkey(&assertion).await.refusal(), Refusal::AccountDisabled);
    app.advance(MINUTE);
    assert_eq!(other.visitor().await.try_sign_in(ADA).await.refusal(), Refusal::AccountDisabled);
    assert_eq!(admin.diagnosis().diagnose(&ADA, None, None).await.done().reasons, [Reason::Disabled]);
    assert_eq!(admin.accounts().issue_recovery_link(&ADA).await.refusal(), Refusal::AccountDisabled.into());

    admin.accounts().enable(&ADA).await.done();
    assert!(!ada.has_valid_session().await && send(&other, WIKI, &password).await.is_err());
    assert!(other.visitor().await.sign_in_with_passkey(&mut key).await.has_valid_session().await);
}

#[tokio::test]
async fn disabling_ends_a_pending_sign_in_and_a_session_that_stays() {
    let app = TestApp::open().await;
    let (_, phone) = with_totp(&app).await;
    app.advance(MINUTE);
    let staying = app.visitor().await.staying().sign_in_with_totp(&phone).await;
    app.advance(MINUTE);
    let pending = app.visitor().await.begin_sign_in(ADA).await;
    app.portal.admin.accounts().disable(&ADA).await.done();

    app.portal.admin.accounts().enable(&ADA).await.done();
    assert!(pending.submit_factor(&totp(&phone.code(app.now()))).await.is_err());
    assert!(!staying.has_valid_session().await);
}

#[tokio::test]
async fn api_keys_of_a_disabled_account_are_suspended_until_it_is_enabled() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let mfa_api = &app.portal.mfa_api;
    email_account(&app).await;

    let (key, secret) =
        mfa_api.create_for_admin(&ADA.parse().expect("an address"), admin.actor()).await.expect("a key");
    let key = key.to_string();
    let secret = secret.to_text();
    let works = async || mfa_api.authenticate(Network::LOCAL, &key, secret.expose()).await.is_ok();
    assert!(works().await);

    admin.accounts().disable(&ADA).await.done();
    assert!(!works().await);

    admin.accounts().enable(&ADA).await.done();
    assert!(works().await);
}

#[tokio::test]
async fn disabled_account_never_expires_and_blocks_its_former_address() {
    let app = TestApp::with(Settings { delete_unused_after: Some(HOUR * 24 * 30), ..Settings::default() }).await;
    email_account(&app).await.change_address(BOB).await;
    app.portal.admin.accounts().disable(&ADA).await.done();

    app.advance(HOUR * 24 * 500);

    assert!(app.portal.admin.inspection().account(&ADA).await.done().disabled_at.is_some());
    for address in [ADA, BOB, "bob+again@example.net"] {
        assert!(app.visitor().await.try_sign_in(address).await.is_err(), "{address}");
    }
}

#[tokio::test]
async fn operator_can_forbid_address_changes_and_deletion() {
    let app =
        TestApp::with(Settings { allow_address_change: false, allow_deletion: false, ..Settings::default() }).await;
    let ada = email_account(&app).await;
    let accounts = &app.portal.accounts;
    app.advance(MINUTE);
    assert_eq!(accounts.begin_address_change(&ada.signed_in(), BOB).await.refusal(), Refusal::AdminOnly);
    assert_eq!(accounts.delete(&ada.signed_in(), ADA, false).await.refusal(), Refusal::AdminOnly);
}

#[tokio::test]
async fn former_address_finds_an_account_to_disable_it_but_never_to_grant_anything() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let role_address = "cfo@example.org";
    let group = "finance".parse().expect("a group");
    app.visitor().await.sign_in(role_address).await;
    admin.accounts().set_address(&role_address, &ADA.parse().expect("an address")).await.done();

    assert_eq!(admin.groups().add_member(&role_address, &group).await.refusal(), AdminRefusal::FormerAddress.into());
    assert_eq!(admin.accounts().issue_recovery_link(&role_address).await.refusal(), AdminRefusal::FormerAddress);
    assert_eq!(admin.inspection().account(&role_address).await.done().address.address, ADA);
    admin.accounts().disable(&role_address).await.done();
    assert_eq!(admin.accounts().enable(&role_address).await.refusal(), AdminRefusal::FormerAddress);

    app.visitor().await.sign_in(role_address).await;
    admin.groups().add_member(&role_address, &group).await.done();
    assert_eq!(admin.inspection().account(&ADA).await.done().groups, [], "the successor got the group");
}
