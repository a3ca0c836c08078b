//! Account deletion and export.

use std::collections::BTreeSet;

use postern_core::model::Refusal;
use postern_testing::Authenticator;

use crate::harness::accounts::{BOB, MINUTE, email_account, totp, with_recovery_codes, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};

/// Drains the email queue and returns all keys in the store.
async fn stored_keys(app: &TestApp) -> BTreeSet<postern_core::port::Key> {
    app.emails().await;
    app.store.keys(app.now())
}

#[tokio::test]
async fn deletion_leaves_only_rate_limits_tombstones_and_audit_events() {
    let app = TestApp::open().await;
    let bob = app.visitor().await.sign_in(BOB).await;
    let before = stored_keys(&app).await;
    let (ada, phone, _) = with_recovery_codes(&app).await;
    let mut token = ada.enrol_hotp().await;
    let mut key = Authenticator::new(1);
    ada.register(&mut key).await;
    let other = app.visitor().await.sign_in_with_totp(&phone).await;
    other.step_up_with(&mut key).await;

    // Creates attempt counters, a pending code and an email in the demo outbox.
    other.submit_totp(&phone.wrong_code(app.now())).await.refusal();
    other.submit_hotp(&token.wrong_code()).await.refusal();
    token.press();

    app.advance(MINUTE);
    app.portal.accounts.begin_address_change(&other.signed_in(), "ada@example.net").await.done();
    assert!(matches!(
        app.portal
            .accounts
            .finish_address_change(&other.signed_in(), &crate::harness::code("00000000"))
            .await
            .refusal(),
        Refusal::Wrong { .. }
    ));

    app.portal.demo.outbox.deliver(&other.email().await).await.expect("a store");
    assert!(stored_keys(&app).await.len() > before.len() + 8, "the account should have records");

    app.portal.accounts.delete(&ada.signed_in(), "ada.byron@EXAMPLE.org", true).await.done();
    let mut remaining: BTreeSet<String> =
        stored_keys(&app).await.difference(&before).map(|key| key.name().to_owned()).collect();
    remaining.retain(|name| !name.starts_with("audit") && !name.starts_with("people-changed"));
    assert!(remaining.remove("account-of-name"), "the user name is never reused");
    assert!(remaining.remove("account-of-credential"), "a tombstone lets browsers delete the passkey");

    // Rate limit counters (TTL of an hour at most) remain, so that deleting the account cannot reset them. The guess
    // counter is keyed by email address, not by account.
    let (notifications, remaining): (BTreeSet<_>, BTreeSet<_>) =
        remaining.into_iter().partition(|name| name.starts_with("news/"));

    // `deletions` is a tombstone that stops a backup restore from recreating the account.
    let limits = ["address-sends", "beginnings", "challenges", "deletions", "guesses", "recovery-renewals", "sends"]
        .map(str::to_owned);
    assert_eq!(remaining, BTreeSet::from(limits));
    assert!(!notifications.is_empty(), "notification rate limits remain");
    assert!(!ada.has_valid_session().await && !other.has_valid_session().await);
    assert_eq!(app.portal.identity.sessions.load_state(&other.context).await.refusal(), Refusal::NoSession);
    assert!(bob.has_valid_session().await);
}

#[tokio::test]
async fn deletion_notifies_current_and_recent_email_addresses() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    ada.change_address("new@example.net").await;
    app.portal.accounts.delete(&ada.signed_in(), "new@example.net", true).await.done();
    let emails = app.emails().await;
    let notifications = emails.iter().filter(|email| email.subject.expose().contains("Your account was deleted"));
    assert_eq!(notifications.map(|email| email.to.to_string()).collect::<Vec<_>>(), ["new@example.net", ADA]);
}

#[tokio::test]
async fn deletion_requires_own_address_as_confirmation() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    app.visitor().await.sign_in(BOB).await;
    for input in ["", "ada", BOB, "ada.byron@example.or"] {
        assert_eq!(app.portal.accounts.delete(&ada.signed_in(), input, true).await.refusal(), Refusal::NotConfirmed);
    }
    assert!(ada.has_valid_session().await);
}

#[tokio::test]
async fn sign_up_after_deletion_creates_empty_account() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.done();
    let recreated = app.visitor().await.sign_in(ADA).await;

    assert_ne!(recreated.context.session.user, ada.context.session.user);
    assert_eq!((recreated.enrolled().await.len(), recreated.level().await), (1, 1));
    assert_eq!(app.portal.accounts.activity(&recreated.context).await.done().len(), 1);
    assert_eq!(recreated.submit_current_totp(&phone).await.refusal(), Refusal::NotEnrolled);
}

#[tokio::test]
async fn email_factor_cannot_be_removed() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    let removal = ada.remove(&postern_core::factor::email_code::KIND).await;
    assert_eq!(removal.refusal(), Refusal::AddressOfAccount);
    let returning = app.visitor().await.sign_in_with(ADA, &totp(&phone.code(app.now()))).await;
    assert_eq!(returning.context.session.user, ada.context.session.user);
}

#[tokio::test]
async fn export_contains_account_data_but_no_secrets() {
    let app = TestApp::open().await;
    let (ada, phone, codes) = with_recovery_codes(&app).await;

    let export = app.portal.accounts.export(&ada.signed_in()).await.done();

    assert_eq!((export.address.as_str(), export.factors.len(), export.devices.len()), (ADA, 3, 1));
    assert_eq!(export.activity.len(), 4);
    let json = serde_json::to_string(&export).expect("JSON");
    let key = data_encoding::BASE32_NOPAD.encode(&phone.key);
    assert!(!json.contains(&key) && codes.iter().all(|code| !json.contains(&code[..4])));
    assert!(!json.contains(&ada.context.session.handle.to_string()));
}
