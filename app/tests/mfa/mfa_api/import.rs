//! Exporting API keys from one portal and importing them into another.

use postern_core::factor::passkey::{Bytes, PortablePasskey};
use postern_core::model::{PasskeyError, Refusal, SubjectId};
use postern_identity::audit::Actor;
use postern_mfa_api::{
    ImportOptions, ImportSummary, MfaApiRefusal, PortableApiKey, PortableKeys, PortableUser, Result,
};
use postern_testing::{Authenticator, U2fToken};
use serde_json::json;

use crate::harness::{ResultExt, TestApp};
use crate::mfa_api::setup::{ADA, MINUTE, SHOP, SharedRefusal, TestApiKey, TotpUser};

const FIRST: ImportOptions = ImportOptions { is_dry_run: false, may_repeat: false, has_more_batches: false };
const AGAIN: ImportOptions = ImportOptions { may_repeat: true, ..FIRST };
const DRY_RUN: ImportOptions = ImportOptions { is_dry_run: true, ..FIRST };

/// An API key with one TOTP, one WebAuthn and one U2F user, plus its exported data.
struct ExportedApiKey {
    service: TestApiKey,
    phone: TotpUser,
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

    async fn import_into(&self, app: &TestApp, options: ImportOptions) -> Result<ImportSummary> {
        app.portal
            .mfa_api
            .import(self.service.pair(), Some(&self.api_key), self.users.clone(), options, &Actor::ANONYMOUS)
            .await
    }

    fn passkey(&self) -> PortablePasskey {
        let key = self.users.iter().find_map(|user| match user {
            PortableUser::Webauthn(user) if user.uuid == self.key.0 => user.keys.first(),
            _ => None,
        });
        key.expect("a passkey").clone()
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
        assert_eq!(service.log_in_alone(&mut key).await.done(), key_user);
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

    let imported = exported.import_into(&app, FIRST).await.done();
    assert_eq!(imported, ImportSummary { totp: 1, webauthn: 2, ..ImportSummary::default() });

    let usage = TestApiKey { app: app.clone(), ..exported.service.clone() }.usage().await;
    assert_eq!(usage, (1, 2, 0));
    exported.assert_served_by(&app).await;

    // Imported users count as confirmed, so they do not expire after a day.
    app.advance(MINUTE * 60 * 25);
    assert_eq!(
        exported.import_into(&app, AGAIN).await.done(),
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
        let interrupted = exported.import_into(&app, FIRST).await;
        let ran_without_failure = app.store.calls() - before <= calls;
        app.store.set_down(false);

        let options = if interrupted.is_ok() { AGAIN } else { FIRST };
        let ImportSummary { totp, webauthn, existing, left_out } = exported.import_into(&app, options).await.done();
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
async fn import_is_finished_by_its_last_batch_of_users_and_stays_so_after_a_rotation() {
    let old = TestApiKey::start().await;
    let new = old.app.service(ADA).await;
    let rows = [totp_row(1, "JBSWY3DPEHPK3PXP", 6)];
    let import = async |service: &TestApiKey, rows: &[PortableUser], options| {
        old.app.portal.mfa_api.import(service.pair(), None, rows.to_vec(), options, &Actor::ANONYMOUS).await
    };

    import(&old, &[], FIRST).await.done();
    import(&old, &rows, DRY_RUN).await.done();
    import(&old, &rows, ImportOptions { has_more_batches: true, ..FIRST }).await.done();
    import(&old, &rows, FIRST).await.done();
    for options in [FIRST, DRY_RUN] {
        assert_eq!(import(&old, &rows, options).await.refusal(), MfaApiRefusal::AlreadyImported);
    }

    old.rotate_to(&new).await.done();
    assert_eq!(import(&new, &rows, FIRST).await.refusal(), MfaApiRefusal::AlreadyImported);
}

#[tokio::test]
async fn import_dry_run_counts_users_and_writes_nothing() {
    let exported = ExportedApiKey::new().await;
    let app = TestApp::open().await;
    let before = app.store.records();
    let imported = exported.import_into(&app, DRY_RUN).await.done();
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
        app.portal.mfa_api.import(pair, api_key, exported.users.clone(), FIRST, &Actor::ANONYMOUS).await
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
    exported.import_into(&app, FIRST).await.done();
    let service = TestApiKey { app: app.clone(), ..exported.service.clone() };
    let mut added = Authenticator::new(3);
    service.register(SHOP, Some(exported.key.0), &mut added).await.done();

    exported.import_into(&app, AGAIN).await.done();

    service.log_in(SHOP, &exported.key.0, &mut added).await.done();
}

fn uuid(number: u8) -> SubjectId {
    SubjectId::from([number; 16])
}

fn passkey_row(user: u8, key: PortablePasskey) -> PortableUser {
    PortableUser::Webauthn(PortableKeys { uuid: uuid(user), keys: vec![key] })
}

fn totp_row(user: u8, secret: &str, digits: u8) -> PortableUser {
    raw_totp_row(json!({ "uuid": uuid(user), "secret": secret, "digits": digits }))
}

fn raw_totp_row(fields: serde_json::Value) -> PortableUser {
    PortableUser::Totp(serde_json::from_value(fields).expect("a user"))
}

/// Imports rows, and asserts that a dry run has predicted the result.
async fn import_rows(service: &TestApiKey, rows: &[PortableUser]) -> ImportSummary {
    let mfa_api = &service.app.portal.mfa_api;
    let run = async |is_dry_run| {
        let options = ImportOptions { is_dry_run, ..AGAIN };
        mfa_api.import(service.pair(), None, rows.to_vec(), options, &Actor::ANONYMOUS).await.done()
    };

    let predicted = run(true).await;
    assert_eq!(run(false).await, predicted);
    predicted
}

/// A row may omit the user handle.
#[tokio::test]
async fn import_merges_passkey_rows_with_the_same_uuid_into_one_user() {
    let service = TestApiKey::start().await;
    let exported = ExportedApiKey::new().await;
    let row =
        |id, user_handle| passkey_row(1, PortablePasskey { id: Bytes(vec![id]), user_handle, ..exported.passkey() });
    let log_in = async |id| service.log_in_alone(&mut Authenticator { id: vec![id], ..exported.key.1.clone() }).await;
    // An unfinished registration does not prevent the import of its user.
    service.start_registration(SHOP, Some(uuid(1))).await.done();

    let summary =
        import_rows(&service, &[row(1, None), row(2, None), row(2, None), row(3, Some(Bytes(vec![9])))]).await;

    assert_eq!(summary, ImportSummary { webauthn: 1, ..ImportSummary::default() });
    assert_eq!([log_in(1).await.done(), log_in(2).await.done()], [uuid(1); 2]);
    assert_eq!(log_in(3).await.passkey_error(), PasskeyError::UserHandleMismatch);
}

#[tokio::test]
async fn import_reports_each_skipped_row_with_its_reason() {
    const SECRET: &str = "JBSWY3DPEHPK3PXP";
    const OTHER_SECRET: &str = "KRSXG5CTMVRXEZLU";
    let service = TestApiKey::start().await;
    let exported = ExportedApiKey::new().await;
    let key = |id| PortablePasskey { id: Bytes(vec![id]), ..exported.passkey() };
    let ed25519 =
        serde_json::from_value(json!("pAEBAycgBiFYIBqoP_-hlOwNkuWdCvjfE2ydRRrOc1w6Vn-BatDWosOm")).expect("a key");

    // The cases build on each other. In each of them, the last row is left out.
    for (rows, reason) in [
        (vec![passkey_row(1, PortablePasskey { public_key: ed25519, ..key(1) })], "must use ES256 or RS256"),
        (vec![passkey_row(1, PortablePasskey { rp_id: Some(SHOP.to_owned()), ..key(1) })], "one relying party"),
        (vec![passkey_row(1, key(1)), passkey_row(2, key(1))], "another user has it"),
        (vec![passkey_row(2, key(1))], "another user has it"),
        (vec![passkey_row(1, key(2))], "the user exists without it"),
        ((10..=30).map(|id| passkey_row(3, key(id))).collect(), "a user can have 20 passkeys"),
        (vec![totp_row(1, "not base32!", 6)], "its key is not base32"),
        (vec![raw_totp_row(json!({ "uuid": uuid(1), "secret": SECRET, "last_step": 1_800_000_000 }))], "in the future"),
        (vec![raw_totp_row(json!({ "uuid": "0".repeat(32), "secret": SECRET }))], "all zeros"),
        (vec![passkey_row(4, PortablePasskey { user_handle: Some(Bytes(vec![1; 65])), ..key(4) })], "at most 64 bytes"),
        (vec![totp_row(1, SECRET, 7)], "unsupported digits"),
        (vec![totp_row(1, SECRET, 6), totp_row(1, OTHER_SECRET, 6)], "an earlier record has this uuid"),
        (vec![totp_row(1, OTHER_SECRET, 6)], "the user exists with another secret"),
    ] {
        let left_out = import_rows(&service, &rows).await.left_out;

        let [item] = &left_out[..] else { panic!("{reason}: {left_out:?}") };
        assert!(item.uuid == rows[rows.len() - 1].uuid() && item.why.contains(reason), "{reason}: {item:?}");
    }
}
