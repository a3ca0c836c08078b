//! Exporting API keys from one portal and importing them into another.

use postern_core::model::{Refusal, SubjectId};
use postern_identity::audit::Actor;
use postern_mfa_api::{ImportSummary, MfaApiRefusal, PortableApiKey, PortableUser, Result};
use postern_testing::{Authenticator, U2fToken};
use serde_json::json;

use crate::harness::{ResultExt, TestApp};
use crate::mfa_api::setup::{ADA, MINUTE, Phone, SHOP, SharedRefusal, TestApiKey};

/// An API key with one TOTP, one WebAuthn and one U2F user, plus its exported data.
struct ExportedApiKey {
    service: TestApiKey,
    phone: Phone,
    key: (SubjectId, Authenticator),
    token: (SubjectId, U2fToken),
    api_key: PortableApiKey,
    users: Vec<PortableUser>,
}

impl ExportedApiKey {
    async fn new() -> Self {
        let service = TestApiKey::start().await;
        let mut key = Authenticator::new(1);
        let mut token = U2fToken::new(2);
        let phone = service.totp_user().await;
        let key_user = service.register(SHOP, None, &mut key).await.done();
        let token_user = service.u2f_user(&mut token).await;
        service.start_totp().await;
        let mut export = service.app.portal.mfa_api.begin_export(service.pair()).await.done();
        let mut users = Vec::new();
        while let Some(page) = export.next_page().await.expect("a store") {
            users.extend(page);
        }
        assert_eq!(users.len(), 3, "the unconfirmed enrolment is left out");
        let api_key = export.api_key;
        Self { service, phone, key: (key_user, key), token: (token_user, token), api_key, users }
    }

    async fn import_into(&self, app: &TestApp, is_dry_run: bool) -> Result<ImportSummary> {
        app.portal
            .mfa_api
            .import(self.service.pair(), Some(&self.api_key), self.users.clone(), is_dry_run, &Actor::ANONYMOUS)
            .await
    }

    /// Asserts that the exported API credentials and user factors work on `app`.
    async fn assert_served_by(&self, app: &TestApp) {
        let service = TestApiKey { app: app.clone(), ..self.service.clone() };
        app.clock.set(self.service.app.now());
        let used = service.verify(&self.phone.id, &self.phone.code(app.now())).await.shared_refusal();
        assert!(matches!(used, Refusal::Replayed { .. }), "the other portal accepted it: {used:?}");
        app.advance(MINUTE);
        service.verify(&self.phone.id, &self.phone.code(app.now())).await.done();
        let (key_user, mut key) = self.key.clone();
        let (token_user, mut token) = self.token.clone();
        service.log_in(SHOP, &key_user, &mut key).await.done();
        let options = service.start_login(SHOP, &token_user).await.done();
        service.submit_login(SHOP, &token_user, &token.get(&options, SHOP, |_| {})).await.done();
        service.register(SHOP, None, &mut key.clone()).await.expect_err("another user has this key");
    }
}

/// Round-trips each user through JSON, like an export file.
#[tokio::test]
async fn api_credentials_and_user_factors_work_after_import() {
    let mut exported = ExportedApiKey::new().await;
    let lines: Vec<_> = exported.users.iter().map(|user| serde_json::to_string(user).expect("JSON")).collect();
    exported.users = lines.iter().map(|line| serde_json::from_str(line).expect("a user")).collect();
    let app = TestApp::open().await;
    let imported = exported.import_into(&app, false).await.done();
    assert_eq!(imported, ImportSummary { totp: 1, webauthn: 2, ..ImportSummary::default() });
    let usage = TestApiKey { app: app.clone(), ..exported.service.clone() }.usage().await;
    assert_eq!(usage, (1, 2, 0));
    exported.assert_served_by(&app).await;
    // Imported users count as confirmed, so they do not expire after a day.
    app.advance(MINUTE * 60 * 25);
    assert_eq!(
        exported.import_into(&app, false).await.done(),
        ImportSummary { existing: 3, ..ImportSummary::default() }
    );
}

/// Injects a failure at each store call in turn.
#[tokio::test]
async fn interrupted_import_is_completed_by_repeating_it() {
    let exported = ExportedApiKey::new().await;
    for calls in 0..100 {
        let app = TestApp::open().await;
        let before = app.store.calls();
        app.store.fail_after(calls);
        let interrupted = exported.import_into(&app, false).await;
        let ran_without_failure = app.store.calls() - before <= calls;
        app.store.set_down(false);
        let ImportSummary { totp, webauthn, existing, left_out } = exported.import_into(&app, false).await.done();
        assert_eq!((totp + webauthn + existing, left_out.len()), (3, 0), "failure after {calls} calls");
        exported.assert_served_by(&app).await;
        if ran_without_failure {
            interrupted.done();
            return;
        }
    }
    panic!("an import of more than a hundred calls");
}

#[tokio::test]
async fn dry_run_reads_everything_and_writes_nothing() {
    let exported = ExportedApiKey::new().await;
    let app = TestApp::open().await;
    let before = app.store.records();
    let imported = exported.import_into(&app, true).await.done();
    assert_eq!((imported.totp, imported.webauthn), (1, 2));
    assert_eq!(app.store.records(), before);
}

#[tokio::test]
async fn api_key_import_requires_matching_api_secret() {
    let exported = ExportedApiKey::new().await;
    let app = TestApp::open().await;
    // Both portals use the same seed, so the first API key here gets the exported API key's credentials.
    app.service(ADA).await;
    app.portal.mfa_api.delete_for_admin(&exported.service.key, &Actor::ANONYMOUS).await.done();
    let other = app.service(ADA).await;
    let import = async |key: &str, secret: &str, api_key: Option<&PortableApiKey>| {
        let pair = postern_mfa_api::ApiCredentials { key, secret };
        app.portal.mfa_api.import(pair, api_key, exported.users.clone(), false, &Actor::ANONYMOUS).await
    };
    let TestApiKey { key, secret, .. } = &exported.service;
    assert_eq!(import(key, &other.secret, Some(&exported.api_key)).await.refusal(), MfaApiRefusal::InvalidCredentials);
    assert_eq!(import(&other.key, secret, Some(&exported.api_key)).await.refusal(), MfaApiRefusal::InvalidCredentials);
    assert_eq!(import(key, secret, None).await.refusal(), MfaApiRefusal::UnknownApiKey);
    // API key metadata is optional if the API key already exists.
    import(&other.key, &other.secret, None).await.done();
}

#[tokio::test]
async fn import_leaves_existing_user_unchanged() {
    let exported = ExportedApiKey::new().await;
    let app = TestApp::open().await;
    exported.import_into(&app, false).await.done();
    let service = TestApiKey { app: app.clone(), ..exported.service.clone() };
    let mut added = Authenticator::new(3);
    service.register(SHOP, Some(exported.key.0), &mut added).await.done();
    exported.import_into(&app, false).await.done();
    service.log_in(SHOP, &exported.key.0, &mut added).await.done();
}

#[tokio::test]
async fn invalid_entries_are_skipped_with_reason() {
    let service = TestApiKey::start().await;
    let exported = ExportedApiKey::new().await;
    let key = exported.users.iter().find_map(|user| match user {
        PortableUser::Webauthn(keys) if keys.keys[0].rp_id.is_some() => Some(keys.keys[0].clone()),
        _ => None,
    });
    let key = serde_json::to_value(key.expect("a key")).expect("JSON");
    let altered = |member: &str, to: serde_json::Value| {
        let mut key = key.clone();
        key[member] = to;
        key
    };
    let first_id = "00000000-0000-4000-8000-000000000001";
    let second_id = "00000000-0000-4000-8000-000000000002";
    let third_id = "00000000-0000-4000-8000-000000000003";
    let ed25519 = altered("public_key", json!("pAEBAycgBiFYIAcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcH"));
    let users = [
        json!({ "webauthn": { "uuid": first_id, "keys": [key, ed25519, altered("rp_id", json!("https://shop.example"))] } }),
        json!({ "webauthn": { "uuid": second_id, "keys": [key] } }),
        json!({ "totp": { "uuid": third_id, "secret": "not base32!" } }),
        json!({ "totp": { "uuid": third_id, "secret": "JBSWY3DPEHPK3PXP", "digits": 7 } }),
    ];
    let users = users.map(|user| serde_json::from_value(user).expect("a user"));

    // One at a time, because either user of a batch could get the key that both have.
    let mut reasons = Vec::new();
    for (user, accepted) in users.into_iter().zip([1, 0, 0, 0]) {
        let imported =
            service.app.portal.mfa_api.import(service.pair(), None, vec![user], false, &Actor::ANONYMOUS).await.done();
        assert_eq!((imported.totp, imported.webauthn, imported.existing), (0, accepted, 0));
        reasons.extend(imported.left_out.iter().map(|left| format!("{} {}", left.uuid, left.why)));
    }

    let expected = [
        (first_id, "its public key must use ES256 or RS256"),
        (first_id, "it does not belong to one relying party or one U2F app"),
        (second_id, "another user has it"),
        (third_id, "TOTP: its key is not base32"),
        (third_id, "TOTP: unsupported digits"),
    ];
    assert_eq!(reasons.len(), expected.len(), "{reasons:#?}");
    for (reasons, (uuid, part)) in reasons.iter().zip(expected) {
        assert!(reasons.starts_with(uuid) && reasons.ends_with(part), "{reasons}: {part}");
    }
}
