//! What the owner of an account that follows the directory can change.

use postern_core::factor::totp;
use postern_core::model::Refusal;
use postern_identity::Settings;
use postern_self_service::Suggestion;

use super::{account, follow_ada_and_bob};
use crate::harness::accounts::{MINUTE, STEP_UP_WINDOW, email_account, with_recovery_codes, with_totp};
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp, Visitor};

const PROPOSED: &str = "ada.king@example.org";
const OTHER: &str = "ada@example.net";

async fn propose(app: &TestApp, directory: &FakeDirectory, address: &str) {
    directory.edit("ada", |entry| entry.addresses = vec![address.to_owned()]);
    app.sync_directory().await;
}

async fn suggestion(owner: &Visitor) -> Option<Suggestion> {
    let portal = &owner.app.portal;
    let state = portal.identity.sessions.load_state(&owner.context).await.done();
    portal.accounts.suggestion(&state, &[]).await.done()
}

#[tokio::test]
async fn owner_changes_the_name_only_while_the_entry_has_none() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    app.portal.accounts.set_display_name(&ada.signed_in(), "Ada").await.done();

    directory.edit("ada", |entry| entry.display_name = Some("Ada King".to_owned()));
    app.sync_directory().await;
    assert_eq!(app.portal.accounts.set_display_name(&ada.signed_in(), "Ada").await.refusal(), Refusal::AdminOnly);
    assert_eq!(account(&app, ADA).await.name(), "Ada King");
}

#[tokio::test]
async fn owner_who_may_not_change_the_address_cannot_do_so_through_the_directory() {
    let app = TestApp::with(Settings { allow_address_change: false, ..Settings::default() }).await;
    let (ada, ..) = with_recovery_codes(&app).await;
    let directory = follow_ada_and_bob(&app).await;

    propose(&app, &directory, PROPOSED).await;

    assert_eq!(
        app.portal.accounts.begin_address_change(&ada.signed_in(), PROPOSED).await.refusal(),
        Refusal::AdminOnly
    );
    assert_eq!(suggestion(&ada).await, Some(Suggestion::AddPasskey { needed_by: None }));
}

#[tokio::test]
async fn changing_to_the_proposed_address_ends_the_proposal() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    propose(&app, &directory, PROPOSED).await;

    ada.change_address(PROPOSED).await;

    assert_eq!(account(&app, PROPOSED).await.directory.expect("a link").proposed_address, None);
}

#[tokio::test]
async fn confirming_a_proposed_address_needs_a_fresh_second_factor() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    propose(&app, &directory, PROPOSED).await;
    app.advance(STEP_UP_WINDOW + MINUTE);
    let refused = app.portal.accounts.begin_address_change(&ada.signed_in(), PROPOSED).await;
    assert_eq!(refused.refusal(), Refusal::StepUp { with: vec![totp::KIND] });
}

#[tokio::test]
async fn proposed_address_is_suggested_unless_the_owner_has_left_it() {
    let app = TestApp::open().await;
    let (ada, ..) = with_recovery_codes(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    ada.change_address(OTHER).await;
    assert_eq!(suggestion(&ada).await, Some(Suggestion::AddPasskey { needed_by: None }));

    propose(&app, &directory, PROPOSED).await;
    assert_eq!(suggestion(&ada).await, Some(Suggestion::ConfirmAddress { address: PROPOSED.to_owned() }));
}

#[tokio::test]
async fn export_has_the_entry_of_the_directory() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    propose(&app, &directory, PROPOSED).await;
    let link = app.portal.accounts.export(&ada.signed_in()).await.done().directory.expect("a link");
    assert_eq!(link.dn, "uid=ada,ou=people,dc=example,dc=com");
    assert_eq!(link.proposed_address.expect("a proposal").address, PROPOSED);
}
