//! Passkey-only sign-in.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::factor::passkey::KIND;
use postern_core::model::{PasskeyError, Refusal};
use postern_testing::{AssertionDraft, Authenticator, MemoryStore, VERIFIED};

use crate::harness::accounts::{BOB, MILLISECOND, MINUTE, STEP_UP_WINDOW, with_key, with_totp};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, Options, ResultExt, TestApp};

fn bad_assertion(passkey_error: PasskeyError) -> Refusal {
    Refusal::BadAssertion(passkey_error)
}

/// For ten minutes, the user can also change the account without step-up.
#[tokio::test]
async fn passkey_sign_in_grants_the_highest_assurance_level() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    app.advance(STEP_UP_WINDOW);
    let ada = app.visitor().await.sign_in_with_passkey(&mut key).await;
    assert!(ada.has_valid_session().await);
    assert_eq!(ada.level().await, 3);
    app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
    app.advance(STEP_UP_WINDOW + MILLISECOND);
    assert!(matches!(app.portal.recovery_codes.generate(&ada.signed_in()).await.refusal(), Refusal::StepUp { .. }));

    // Step-up needs only user presence, and the session keeps its level.
    key.verifies_user = false;
    ada.step_up_with(&mut key).await;
    app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
    assert_eq!(ada.level().await, 3);
}

#[tokio::test]
async fn passkey_sign_in_requires_the_user_verified_flag_and_the_correct_user_handle() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let eve = app.visitor().await;

    let assertion = eve.passkey_assertion(&mut key, |draft| draft.flags &= !VERIFIED).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(PasskeyError::UserNotVerified));

    for (handle, passkey_error) in [
        (None, PasskeyError::NoUser),
        (Some(""), PasskeyError::NoUser),
        (Some("AAAA"), PasskeyError::UserHandleMismatch),
    ] {
        let set_user_handle = |draft: &mut AssertionDraft| draft.envelope["response"]["userHandle"] = handle.into();
        let assertion = eve.passkey_assertion(&mut key, set_user_handle).await;
        assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(passkey_error), "{handle:?}");
    }

    let mut unknown = Authenticator { user_handle: Some("AAAA".to_owned()), ..Authenticator::new(2) };
    let assertion = eve.passkey_assertion(&mut unknown, |_| {}).await;
    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(PasskeyError::UnknownKey));
    assert!(!eve.context.is_signed_in());
}

#[tokio::test]
async fn passkey_assertion_cannot_be_replayed_or_used_in_another_session() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    let assertion = ada.passkey_assertion(&mut key, |_| {}).await;

    assert_eq!(eve.submit_passkey(&assertion).await.refusal(), bad_assertion(PasskeyError::NoCeremony));

    ada.submit_passkey(&assertion).await.done();
    assert_eq!(ada.submit_passkey(&assertion).await.refusal(), bad_assertion(PasskeyError::NoCeremony));
}

/// Attempts a sign-in with the passkey and returns the refusal.
async fn rejection(app: &TestApp, key: &mut Authenticator) -> Refusal {
    let browser = app.visitor().await;
    let assertion = browser.passkey_assertion(key, |_| {}).await;
    browser.submit_passkey(&assertion).await.refusal()
}

#[tokio::test]
async fn removed_passkey_cannot_sign_in_until_it_is_registered_again() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let mut key = Authenticator::new(1);
    ada.register(&mut key).await;
    assert!(ada.passkeys().await.removed.is_empty());
    ada.remove(&KIND).await.done();
    let details = ada.passkeys().await;
    assert_eq!((details.removed, details.name), (vec![BASE64URL_NOPAD.encode(&key.id)], ADA.to_owned()));
    assert_eq!(rejection(&app, &mut key).await, bad_assertion(PasskeyError::RemovedKey));

    ada.register(&mut key).await;
    assert!(ada.passkeys().await.removed.is_empty());
    app.visitor().await.sign_in_with_passkey(&mut key).await;
    ada.remove(&KIND).await.done();
    app.visitor().await.sign_in(BOB).await.register(&mut key).await;
    app.visitor().await.sign_in_with_passkey(&mut key).await;
}

/// An admin either resets the account's factors or deletes the account.
#[tokio::test]
async fn sign_in_tells_the_user_that_their_passkey_was_removed() {
    for deletes_account in [false, true] {
        let app = TestApp::open().await;
        let (_, mut key) = with_key(&app).await;

        if deletes_account {
            app.portal.admin.accounts().delete(&ADA).await.done();
        } else {
            app.portal.admin.accounts().reset_factors(&ADA).await.done();
        }

        assert_eq!(rejection(&app, &mut key).await, bad_assertion(PasskeyError::RemovedKey));

        app.advance(Duration::from_hours(91 * 24));
        assert_eq!(rejection(&app, &mut key).await, bad_assertion(PasskeyError::UnknownKey));
    }
}

#[tokio::test]
async fn account_remembers_only_its_last_20_removed_passkeys() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let mut keys: Vec<_> = (1..=21).map(Authenticator::new).collect();

    for key in &mut keys {
        app.advance(MINUTE);
        ada.submit_current_totp(&phone).await.done();
        ada.register(key).await;
        ada.remove(&KIND).await.done();
    }

    assert_eq!(ada.passkeys().await.removed.len(), 20);
    assert_eq!(app.store.keys(app.now()).iter().filter(|key| key.name() == "account-of-credential").count(), 20);
    assert_eq!(rejection(&app, &mut keys[0]).await, bad_assertion(PasskeyError::UnknownKey));
    assert_eq!(rejection(&app, &mut keys[1]).await, bad_assertion(PasskeyError::RemovedKey));
}

/// The error must not say that the passkey was removed.
#[tokio::test]
async fn passkey_registered_after_a_backup_is_unknown_once_that_backup_is_restored() {
    let app = TestApp::open().await;
    let (ada, mut old_key) = with_key(&app).await;
    let backup = back_up(&app.portal, app.now()).await;
    let mut new_key = Authenticator::new(9);
    ada.register(&mut new_key).await;
    assert_eq!(rejection(&TestApp::open().await, &mut new_key).await, bad_assertion(PasskeyError::UnknownKey));

    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, &backup, app.now()).await.expect("a restore");
    let restored = TestApp::start(Options { store, seed: 3, ..Options::default() }).await;
    assert_eq!(rejection(&restored, &mut new_key).await, bad_assertion(PasskeyError::UnknownKey));
    let ada = restored.visitor().await.sign_in_with_passkey(&mut old_key).await;
    assert!(ada.passkeys().await.removed.is_empty());
}

#[tokio::test]
async fn passkey_registered_by_an_anonymous_visitor_cannot_be_used_to_sign_in() {
    let app = TestApp::open().await;
    let mut key = Authenticator::new(3);
    app.visitor().await.register(&mut key).await;
    assert_eq!(rejection(&app, &mut key).await, bad_assertion(PasskeyError::UnknownKey));
}
