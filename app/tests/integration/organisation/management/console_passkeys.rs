//! Administrators who make another of their own passkeys a console passkey.

use postern_admin::{AdminRefusal, AuditQuery};
use postern_core::engine::Result;
use postern_core::factor::passkey::{AuthenticationResponse, RequestChallengeResponse};
use postern_core::model::{EventKind, FactorId, PasskeyError, Refusal, Role};
use postern_testing::Authenticator;
use serde_json::json;

use crate::harness::accounts::{BOB, HOUR, MINUTE, ticket};
use crate::harness::{ADA, ORIGIN, ResultExt, TestApp, Visitor, sign_in_admin};

impl Visitor {
    /// Makes `key` a console passkey, and confirms that with an assertion from `signer`.
    pub async fn make_console_passkey(&self, key: FactorId, signer: &mut Authenticator) -> Result<()> {
        let keys = &self.app.portal.passkeys;
        let options = keys.begin_role_confirmation(&self.context, key).await?;
        keys.finish_role_confirmation(&self.context, key, &sign(signer, &options)).await
    }
}

fn sign(key: &mut Authenticator, options: &RequestChallengeResponse) -> AuthenticationResponse {
    AuthenticationResponse::parse(&key.get(&json!(options), ORIGIN, |_| {}).to_string()).expect("a response")
}

async fn add_key(owner: &Visitor, seed: u8) -> (FactorId, Authenticator) {
    let mut key = Authenticator::new(seed);
    (owner.register(&mut key).await, key)
}

async fn opens_console(app: &TestApp, key: &mut Authenticator) -> bool {
    app.visitor().await.sign_in_with_passkey(key).await.as_admin().await.is_ok()
}

#[tokio::test]
async fn confirmation_is_audited_and_outlasts_the_key_that_made_it() {
    let app = TestApp::open().await;
    let (ada, mut key) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (second_id, mut second) = add_key(&ada, 2).await;
    let (third_id, mut third) = add_key(&ada, 3).await;
    assert!(!opens_console(&app, &mut third).await);

    ada.make_console_passkey(second_id, &mut key).await.done();
    ada.make_console_passkey(third_id, &mut second).await.done();
    app.portal.identity.factor_editor.remove_factor(&ada.context, second_id).await.done();

    assert!(opens_console(&app, &mut third).await);
    let events = app.portal.admin.audit().events(&AuditQuery::default(), None).await.done().items;
    let confirmation = events.iter().find(|event| event.action == "role.key_confirmed");
    assert!(json!(confirmation).to_string().contains(&third_id.to_string()), "{confirmation:?}");
}

#[tokio::test]
async fn assertion_for_a_step_up_or_for_another_key_confirms_nothing() {
    let app = TestApp::open().await;
    let keys = &app.portal.passkeys;
    let (ada, mut key) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (spare, _) = add_key(&ada, 2).await;
    let (other, _) = add_key(&ada, 3).await;

    let for_step_up = keys.begin_authentication(&ada.context).await.done();
    let for_other = keys.begin_role_confirmation(&ada.context, other).await.done();
    for options in [for_step_up, for_other] {
        let result = keys.finish_role_confirmation(&ada.context, spare, &sign(&mut key, &options)).await;
        assert_eq!(result.refusal(), Refusal::BadAssertion(PasskeyError::NoCeremony));
    }
}

#[tokio::test]
async fn key_cannot_confirm_itself_in_a_session_with_a_fresh_proof_of_the_role() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (id, mut spare) = add_key(&ada, 2).await;

    let refusal = ada.make_console_passkey(id, &mut spare).await.refusal();
    assert_eq!(refusal, Refusal::BadAssertion(PasskeyError::UnknownKey));
}

#[tokio::test]
async fn key_must_be_approved_and_verified_in_the_same_session() {
    let app = TestApp::open().await;
    let (ada, mut key) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (elsewhere, _) = add_key(&ada, 2).await;
    let phone = ada.enrol_totp().await;
    app.advance(MINUTE);
    let by_code = app.visitor().await.sign_in_with_totp(&phone).await;
    let (waiting, _) = add_key(&by_code, 3).await;

    for id in [elsewhere, waiting] {
        assert_eq!(by_code.make_console_passkey(id, &mut key).await.refusal(), Refusal::NotEnrolled);
    }
}

#[tokio::test]
async fn promotion_voids_confirmations_and_those_under_way() {
    let app = TestApp::open().await;
    let keys = &app.portal.passkeys;
    let (ada, mut key) = sign_in_admin(&app, ADA, Role::Auditor).await;
    let (second_id, mut second) = add_key(&ada, 2).await;
    let (third_id, _) = add_key(&ada, 3).await;
    ada.make_console_passkey(second_id, &mut key).await.done();
    let options = keys.begin_role_confirmation(&ada.context, third_id).await.done();

    app.portal.organisation.management.roles().grant_role(&ADA, Role::Administrator, None).await.done();

    let result = keys.finish_role_confirmation(&ada.context, third_id, &sign(&mut key, &options)).await;
    assert_eq!(result.refusal(), Refusal::NotEnrolled);
    assert!(!opens_console(&app, &mut second).await);
}

#[tokio::test]
async fn report_undoes_a_chain_of_confirmations_but_not_earlier_ones_or_an_admins() {
    let app = TestApp::open().await;
    let (ada, mut key) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (earlier_id, mut earlier) = add_key(&ada, 2).await;
    let (reported_id, mut reported) = add_key(&ada, 3).await;
    let (chained_id, mut chained) = add_key(&ada, 4).await;
    let (vouched_id, mut vouched) = add_key(&ada, 5).await;
    ada.make_console_passkey(earlier_id, &mut key).await.done();
    app.deliver_and_wait_for_digest().await;
    app.advance(HOUR * 24);

    let ada = app.visitor().await.sign_in_with_passkey(&mut reported).await;
    ada.make_console_passkey(reported_id, &mut key).await.done();
    let link = ticket(&app).await;
    for (id, key) in [(chained_id, &mut chained), (vouched_id, &mut vouched)] {
        ada.step_up_with(key).await;
        ada.make_console_passkey(id, &mut reported).await.done();
    }
    app.portal.admin.accounts().approve_passkey(&ADA, &ada.approval_code(vouched_id).await).await.done();

    let mailbox_reader = app.visitor().await.context;
    let details = app.portal.reports.preview(&mailbox_reader, &link, None).await.done();
    assert_eq!(details.kind, EventKind::ConsolePasskeyConfirmed);
    assert_eq!(details.effects.unconfirmed_keys, ["Security key 3", "Security key 4"]);

    app.portal.reports.report(&mailbox_reader, &link, None).await.done();
    assert!(!opens_console(&app, &mut reported).await && !opens_console(&app, &mut chained).await);
    assert!(opens_console(&app, &mut earlier).await && opens_console(&app, &mut vouched).await);
}

#[tokio::test]
async fn only_another_administrator_confirms_a_key_by_its_approval_code() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let (bob, _) = sign_in_admin(&app, BOB, Role::Administrator).await;
    let (id, mut spare) = add_key(&ada, 2).await;
    let approval_code = ada.approval_code(id).await;

    let own = ada.as_admin().await.expect("an administrator");
    assert_eq!(own.accounts().approve_passkey(&ADA, &approval_code).await.refusal(), AdminRefusal::OwnAccount);
    assert_eq!(
        own.roles().grant_role(&ADA, Role::Administrator, Some(&approval_code)).await.refusal(),
        AdminRefusal::OwnAccount.into()
    );
    assert!(!opens_console(&app, &mut spare).await);

    bob.as_admin_with_assertion().await.accounts().approve_passkey(&ADA, &approval_code).await.done();
    assert!(opens_console(&app, &mut spare).await);
}
