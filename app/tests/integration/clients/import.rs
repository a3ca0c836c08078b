//! Clients that are exported from one portal and imported into another, where their services notice no difference.

use postern_app::clients::{Answer, ClientRefusal, Imported, PortableClient, PortableUser};
use postern_core::model::{Refusal, SubjectId};
use postern_core::testing::{Authenticator, U2fToken};
use serde_json::json;

use crate::clients::app::{ADA, ExpectAnswer, MINUTE, Phone, SHOP, Service, TestApp};

/// A service with a user of each kind, and everything that an export contains.
struct Moving {
    service: Service,
    phone: Phone,
    key: (SubjectId, Authenticator),
    token: (SubjectId, U2fToken),
    client: PortableClient,
    users: Vec<PortableUser>,
}

impl Moving {
    async fn out() -> Self {
        let service = Service::of_a_house().await;
        let (mut key, mut token) = (Authenticator::new(1), U2fToken::new(2));
        let phone = service.totp_user().await;
        let key_user = service.registers(SHOP, None, &mut key).await.done();
        let token_user = service.u2f_user(&mut token).await;
        service.begins_totp().await;
        let mut export = service.app.clients.begin_export(service.pair()).await.done();
        let mut users = Vec::new();
        while let Some(page) = service.app.clients.next_page(&mut export).await.done() {
            users.extend(page);
        }
        assert_eq!(users.len(), 3, "the unconfirmed enrolment is left out");
        let client = export.client;
        Self { service, phone, key: (key_user, key), token: (token_user, token), client, users }
    }

    async fn arrive(&self, app: &TestApp, is_dry_run: bool) -> Answer<Imported> {
        app.clients.import(self.service.pair(), Some(&self.client), self.users.clone(), is_dry_run).await
    }

    /// The service with the same key and secret at another portal, where all factors work.
    async fn assert_served_by(&self, app: &TestApp) {
        let service = Service { app: app.clone(), ..self.service.clone() };
        app.clock.set(self.service.app.now());
        let used = service.validates(&self.phone.id, &self.phone.code(app.now())).await.shared_refusal();
        assert!(matches!(used, Refusal::Replayed { .. }), "the other portal accepted it: {used:?}");
        app.later(MINUTE);
        service.validates(&self.phone.id, &self.phone.code(app.now())).await.done();
        let ((key_user, mut key), (token_user, mut token)) = (self.key.clone(), self.token.clone());
        service.logs_in(SHOP, &key_user, &mut key).await.done();
        let options = service.begins_login(SHOP, &token_user).await.done();
        service.finishes_login(SHOP, &token_user, &token.get(&options, SHOP, |_| {})).await.done();
        service.registers(SHOP, None, &mut key.clone()).await.expect_err("another user has this key");
    }
}

/// Each line is written and read as JSON, as a file is.
#[tokio::test]
async fn exported_users_keep_key_secret_and_factors_at_another_portal() {
    let mut moving = Moving::out().await;
    let lines: Vec<_> = moving.users.iter().map(|user| serde_json::to_string(user).expect("JSON")).collect();
    moving.users = lines.iter().map(|line| serde_json::from_str(line).expect("a user")).collect();
    let app = TestApp::open().await;
    let imported = moving.arrive(&app, false).await.done();
    assert_eq!(imported, Imported { totp: 1, webauthn: 2, ..Imported::default() });
    let usage = Service { app: app.clone(), ..moving.service.clone() }.usage().await;
    assert_eq!(usage, (1, 2, 0));
    moving.assert_served_by(&app).await;
    // A day later they are still there, since they are confirmed.
    app.later(MINUTE * 60 * 25);
    assert_eq!(moving.arrive(&app, false).await.done(), Imported { existing: 3, ..Imported::default() });
}

/// Lets every call of the store in turn be the first that fails.
#[tokio::test]
async fn interrupted_import_is_completed_by_repeating_it() {
    let moving = Moving::out().await;
    for calls in 0..100 {
        let app = TestApp::open().await;
        let before = app.store.calls();
        app.store.fail_after(calls);
        let interrupted = moving.arrive(&app, false).await;
        let is_over = app.store.calls() - before <= calls;
        app.store.set_down(false);
        let Imported { totp, webauthn, existing, left_out } = moving.arrive(&app, false).await.done();
        assert_eq!((totp + webauthn + existing, left_out.len()), (3, 0), "with a fault after {calls} calls");
        moving.assert_served_by(&app).await;
        if is_over {
            interrupted.done();
            return;
        }
    }
    panic!("an import of more than a hundred calls");
}

#[tokio::test]
async fn dry_run_reads_everything_and_writes_nothing() {
    let (moving, app) = (Moving::out().await, TestApp::open().await);
    let before = app.store.records();
    let imported = moving.arrive(&app, true).await.done();
    assert_eq!((imported.totp, imported.webauthn), (1, 2));
    assert_eq!(app.store.records(), before);
}

#[tokio::test]
async fn client_is_added_only_with_its_own_secret() {
    let (moving, app) = (Moving::out().await, TestApp::open().await);
    // The randomness of both portals is the same, so the first service here has the key and secret of the other one.
    app.service(ADA).await;
    app.clients.delete_for_operator(&moving.service.key).await.done();
    let other = app.service(ADA).await;
    let import = async |key: &str, secret: &str, client: Option<&PortableClient>| {
        let pair = postern_app::clients::Pair { key, secret };
        app.clients.import(pair, client, moving.users.clone(), false).await
    };
    let Service { key, secret, .. } = &moving.service;
    assert_eq!(import(key, &other.secret, Some(&moving.client)).await.refusal(), ClientRefusal::NoClient);
    assert_eq!(import(&other.key, secret, Some(&moving.client)).await.refusal(), ClientRefusal::NoClient);
    assert_eq!(import(key, secret, None).await.refusal(), ClientRefusal::NoApiKey);
    // A client that exists needs no description.
    import(&other.key, &other.secret, None).await.done();
}

#[tokio::test]
async fn user_who_exists_is_left_as_they_are() {
    let (moving, app) = (Moving::out().await, TestApp::open().await);
    moving.arrive(&app, false).await.done();
    let service = Service { app: app.clone(), ..moving.service.clone() };
    let mut added = Authenticator::new(3);
    service.registers(SHOP, Some(moving.key.0), &mut added).await.done();
    moving.arrive(&app, false).await.done();
    service.logs_in(SHOP, &moving.key.0, &mut added).await.done();
}

#[tokio::test]
async fn what_cannot_be_used_is_left_out_with_its_reason() {
    let service = Service::of_a_house().await;
    let moving = Moving::out().await;
    let key = moving.users.iter().find_map(|user| match user {
        PortableUser::Webauthn(keys) if keys.keys[0].rp_id.is_some() => Some(keys.keys[0].clone()),
        _ => None,
    });
    let key = serde_json::to_value(key.expect("a key")).expect("JSON");
    let altered = |member: &str, to: serde_json::Value| {
        let mut key = key.clone();
        key[member] = to;
        key
    };
    let (one, two, three) = (
        "00000000-0000-4000-8000-000000000001",
        "00000000-0000-4000-8000-000000000002",
        "00000000-0000-4000-8000-000000000003",
    );
    let ed25519 = altered("public_key", json!("pAEBAycgBiFYIAcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcH"));
    let users = [
        json!({ "webauthn": { "uuid": one, "keys": [key, ed25519, altered("rp_id", json!("https://shop.example"))] } }),
        json!({ "webauthn": { "uuid": two, "keys": [key] } }),
        json!({ "totp": { "uuid": three, "secret": "not base32!" } }),
        json!({ "totp": { "uuid": three, "secret": "JBSWY3DPEHPK3PXP", "digits": 7 } }),
    ];
    let users = users.map(|user| serde_json::from_value(user).expect("a user")).to_vec();
    let imported = service.app.clients.import(service.pair(), None, users, false).await.done();
    assert_eq!((imported.totp, imported.webauthn, imported.existing), (0, 1, 0));
    let why: Vec<_> = imported.left_out.iter().map(|left| format!("{} {}", left.uuid, left.why)).collect();
    let expected = [
        (one, "its public key is not one for ES256 or RS256"),
        (one, "it does not belong to one relying party or one U2F app"),
        (two, "another user has it"),
        (three, "TOTP: its key is not base32"),
        (three, "TOTP: its digits is not supported"),
    ];
    assert_eq!(why.len(), expected.len(), "{why:#?}");
    for (why, (uuid, part)) in why.iter().zip(expected) {
        assert!(why.starts_with(uuid) && why.ends_with(part), "{why}: {part}");
    }
}
