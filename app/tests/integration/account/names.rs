//! Renaming factors and validating their names.

use postern_core::factor::{email_code, passkey, recovery_codes, totp};
use postern_core::model::{FactorKind, Refusal, RequestField};
use postern_testing::{BACKED_UP, BACKUP_ELIGIBLE};

use crate::harness::accounts::{BOB, with_key, with_recovery_codes};
use crate::harness::{ADA, ResultExt, TestApp};

#[tokio::test]
async fn email_factor_and_recovery_codes_cannot_be_renamed() {
    let app = TestApp::open().await;
    let (ada, _, _) = with_recovery_codes(&app).await;

    for kind in [email_code::KIND, recovery_codes::KIND] {
        let id = ada.factor(&kind).await.expect("a factor");
        let emails = app
            .notifications_sent_by(async {
                let renamed = app.portal.identity.factor_editor.rename_factor(&ada.context, id, BOB).await;
                assert_eq!(renamed.refusal(), Refusal::FixedName);
                assert_eq!(app.portal.passkeys.rename(&ada.context, id, BOB).await.refusal(), Refusal::FixedName);
            })
            .await;
        assert!(emails.is_empty());
    }

    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    assert_eq!(state.factor_by_kind(&email_code::KIND).expect("a factor").name, ADA);

    let id = ada.factor(&totp::KIND).await.expect("an app");
    assert_eq!(
        app.portal.identity.factor_editor.rename_factor(&ada.context, id, " Work phone ").await.done(),
        "Work phone"
    );
}

#[tokio::test]
async fn rename_strips_invisible_characters_and_rejects_bidi_controls() {
    let app = TestApp::open().await;
    let (ada, _) = with_key(&app).await;
    let id = ada.factor(&passkey::KIND).await.expect("a key");

    let renamed = app
        .portal
        .identity
        .factor_editor
        .rename_factor(&ada.context, id, "\u{feff}Blue\u{200b} key\u{200e}")
        .await
        .done();

    assert_eq!(renamed, "Blue key");
    for bad in ["\u{202e}yek", "a\u{2066}b\u{2069}", "a\u{2028}b", "\u{200b}"] {
        let rejected = app.portal.identity.factor_editor.rename_factor(&ada.context, id, bad).await.refusal();
        assert_eq!(rejected, Refusal::BadSetting(RequestField::Name), "{bad:?}");
    }
}

#[tokio::test]
async fn name_cannot_pass_for_an_approval_code() {
    let app = TestApp::open().await;
    let (ada, _) = with_key(&app).await;
    let id = ada.factor(&passkey::KIND).await.expect("a key");

    // The last name has a Cyrillic letter in place of the B.
    for bad in ["Fingerprint 8DB3-B00A-CF42-72BC-4887", "8db3 bOOa cf42 72bc 4887", "8D\u{412}3.B00A.CF42.72BC.4887"] {
        let rejected = app.portal.identity.factor_editor.rename_factor(&ada.context, id, bad).await.refusal();
        assert_eq!(rejected, Refusal::BadSetting(RequestField::Name), "{bad:?}");
    }

    for good in ["YubiKey 5C 23456789, bought 2026-12-24", "Ключ безопасности для работы 2"] {
        assert_eq!(app.portal.identity.factor_editor.rename_factor(&ada.context, id, good).await.done(), good);
    }
}

#[tokio::test]
async fn owner_is_notified_once_when_security_key_becomes_backup_eligible() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    key.backup = BACKUP_ELIGIBLE | BACKED_UP;

    let emails = app.notifications_sent_by(ada.step_up_with(&mut key)).await;
    assert_eq!(emails.len(), 1, "{emails:?}");
    assert!(emails[0].subject.expose().ends_with("A passkey of your account can now be synced"), "{emails:?}");
    assert!(app.notifications_sent_by(ada.step_up_with(&mut key)).await.is_empty(), "once");

    let kinds: Vec<FactorKind> = ada.enrolled().await;
    assert!(kinds.contains(&passkey::KIND));
}

#[tokio::test]
async fn key_that_became_backup_eligible_does_not_suppress_the_alert_about_a_new_browser() {
    let app = TestApp::open().await;
    let (_, mut key) = with_key(&app).await;
    key.backup = BACKUP_ELIGIBLE | BACKED_UP;
    let browser = app.visitor().await;

    let emails = app.notifications_sent_by(browser.sign_in_with_passkey(&mut key)).await;

    assert_eq!(emails.len(), 2, "{emails:?}");
    assert!(emails[0].subject.expose().contains("new browser"), "{emails:?}");
    assert!(emails[1].subject.expose().ends_with("can now be synced"), "{emails:?}");
}

#[tokio::test]
async fn name_of_another_method_is_refused() {
    let app = TestApp::open().await;
    let (ada, _) = with_key(&app).await;
    ada.enrol_totp().await;
    let (key, phone) =
        (ada.factor(&passkey::KIND).await.expect("a key"), ada.factor(&totp::KIND).await.expect("an app"));
    let rename = async |id, name| app.portal.identity.factor_editor.rename_factor(&ada.context, id, name).await;

    rename(key, "Work key").await.done();

    assert_eq!(rename(phone, " work  key").await.refusal(), Refusal::BadSetting(RequestField::UsedName));
    assert_eq!(rename(key, "WORK key").await.done(), "WORK key");
}
