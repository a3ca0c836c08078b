//! Admins list, suspend, resume and hand over API keys.

use std::collections::BTreeSet;
use std::sync::Arc;

use postern_admin::{AdminRefusal, ApiKeyFilter, PAGE_SIZE};
use postern_core::model::{ApiKeyRecord, Language};
use postern_core::rules::limits::MAX_API_KEYS;
use postern_identity::ApiKeys as _;
use postern_identity::admission::Invitee;
use postern_identity::audit::Actor;
use postern_mfa_api::{Initiator, MfaApiRefusal};

use super::setup::{ADA, MINUTE, TestApiKey, create, handle};
use crate::harness::accounts::{BOB, report, ticket};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{Interleaved, Options, ResultExt, TestApp, address, network};

const OUTSIDER: &str = "ada@home.example";

async fn hand_to_bob(api_key: &TestApiKey) {
    api_key.app.portal.admin.api_keys().hand_over(&handle(api_key), &BOB).await.done();
}

/// Returns a portal in which Ada and Bob have accounts, and a key of Ada's.
async fn portal_with_key() -> (TestApp, TestApiKey) {
    let app = TestApp::open().await;
    app.account(ADA).await;
    app.account(BOB).await;
    let shop = create(&app, ADA).await;
    (app, shop)
}

#[tokio::test]
async fn api_key_suspended_by_an_admin_stays_suspended_when_its_owner_is_enabled_again() {
    let (app, shop) = portal_with_key().await;
    let admin = &app.portal.organisation.management;

    admin.api_keys().suspend(&handle(&shop)).await.done();
    admin.accounts().disable(&ADA).await.done();
    admin.accounts().enable(&ADA).await.done();
    assert!(shop.authenticate().await.is_err());

    admin.api_keys().resume(&handle(&shop)).await.done();
    assert!(shop.authenticate().await.is_ok());
}

/// The API key that replaces the suspended key must have the same owner.
#[tokio::test]
async fn only_the_owner_or_an_admin_can_rotate_a_suspended_api_key() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    let bob = app.account(BOB).await;
    let bobs_key = create(&app, BOB).await;

    for allowed in [Initiator::Session(&ada.context), Initiator::Admin(&Actor::ANONYMOUS)] {
        let old = create(&app, ADA).await;
        let new = create(&app, ADA).await;
        let phone = old.totp_user().await;
        app.portal.admin.api_keys().suspend(&handle(&old)).await.done();

        for (initiator, target) in
            [(Initiator::Anonymous(network(1)), &new), (Initiator::Session(&bob.context), &new), (allowed, &bobs_key)]
        {
            assert_eq!(old.rotate_as(initiator, target).await.refusal(), MfaApiRefusal::InvalidCredentials);
        }

        old.rotate_as(allowed, &new).await.done();
        app.advance(MINUTE);
        new.verify(&phone.id, &phone.code(app.now())).await.done();
    }
}

/// In this test, the suspension interrupts a thief who is rotating the leaked API key to a key of their own.
#[tokio::test]
async fn admin_can_move_users_to_a_new_api_key_after_suspending_a_leaked_key() {
    let options = Options { decorate: |store, _| Arc::new(Interleaved::in_lockstep(store)), ..Options::default() };
    let app = TestApp::start(options).await;
    let leaked = create(&app, ADA).await;
    let thiefs = create(&app, BOB).await;
    let new = create(&app, ADA).await;
    let phone = leaked.totp_user().await;
    let api_keys = app.portal.admin.api_keys();

    let suspension = async {
        while leaked.authenticate().await.is_ok() {}
        api_keys.suspend(&handle(&leaked)).await.done();
    };
    let (theft, ()) = tokio::join!(Box::pin(leaked.rotate_to(&thiefs)), Box::pin(suspension));
    assert_eq!(theft.refusal(), MfaApiRefusal::InvalidCredentials);

    api_keys.suspend(&handle(&thiefs)).await.done();
    leaked.rotate_as(Initiator::Admin(&Actor::ANONYMOUS), &new).await.done();
    app.advance(MINUTE);
    new.verify(&phone.id, &phone.code(app.now())).await.done();
}

/// The intruder got the new API key by rotating the account's suspended key to it.
#[tokio::test]
async fn intruders_new_api_key_is_suspended_when_the_account_is_reported_as_compromised() {
    let app = TestApp::open().await;
    let thief = app.account(ADA).await;
    let old = create(&app, ADA).await;
    let new = create(&app, ADA).await;
    app.portal.admin.api_keys().suspend(&handle(&old)).await.done();

    thief.enrol_totp().await;
    let link = ticket(&app).await;
    old.rotate_as(Initiator::Session(&thief.context), &new).await.done();
    report(&app, &link).await;

    assert!(new.authenticate().await.is_err());
}

#[tokio::test]
async fn reusing_the_email_address_of_a_deleted_account_gives_no_right_to_rotate_its_api_key() {
    let (app, shop) = portal_with_key().await;
    app.portal.admin.accounts().delete(&ADA).await.done();
    app.advance(MINUTE);
    let successor = app.account(ADA).await;

    let outcome = shop.rotate_as(Initiator::Session(&successor.context), &create(&app, ADA).await).await;

    assert_eq!(outcome.refusal(), MfaApiRefusal::InvalidCredentials);
}

#[tokio::test]
async fn users_of_a_suspended_or_disabled_api_key_can_be_exported() {
    let (app, suspended) = portal_with_key().await;
    let disabled = create(&app, ADA).await;
    suspended.totp_user().await;
    disabled.totp_user().await;
    app.portal.admin.api_keys().suspend(&handle(&suspended)).await.done();
    disabled.disable().await;

    for api_key in [suspended, disabled] {
        let mut export = app.portal.mfa_api.begin_export(api_key.pair()).await.done();
        assert_eq!(export.next_page().await.expect("a store").expect("a page").len(), 1);
    }
}

/// Deleting the new owner's account, in contrast, does suspend the API key.
#[tokio::test]
async fn disabling_the_former_owner_does_not_suspend_a_handed_over_api_key() {
    let (app, shop) = portal_with_key().await;
    let accounts = app.portal.admin.accounts();
    hand_to_bob(&shop).await;

    accounts.disable(&ADA).await.done();
    assert!(shop.authenticate().await.is_ok());

    accounts.delete(&BOB).await.done();
    assert!(shop.authenticate().await.is_err());
    assert_eq!(shop.rotate_to(&create(&app, BOB).await).await.refusal(), MfaApiRefusal::InvalidCredentials);
}

/// The new owner can still rotate the suspended API key.
#[tokio::test]
async fn suspended_api_key_stays_suspended_after_a_change_of_owner() {
    let (app, shop) = portal_with_key().await;
    let accounts = app.portal.admin.accounts();
    let phone = shop.totp_user().await;
    accounts.disable(&ADA).await.done();

    hand_to_bob(&shop).await;
    accounts.enable(&ADA).await.done();
    accounts.disable(&BOB).await.done();
    accounts.enable(&BOB).await.done();
    assert!(shop.authenticate().await.is_err());

    let new = create(&app, BOB).await;
    assert_eq!(shop.rotate_to(&new).await.refusal(), MfaApiRefusal::InvalidCredentials);
    app.advance(MINUTE);
    let bob = app.account(BOB).await;
    assert_eq!(shop.rotate_as(Initiator::Session(&bob.context), &new).await.done().totp_complete, 1);
    app.advance(MINUTE);
    new.verify(&phone.id, &phone.code(app.now())).await.done();
}

#[tokio::test]
async fn former_owner_of_an_api_key_cannot_use_it_in_a_key_rotation() {
    let (app, shop) = portal_with_key().await;
    let staging = create(&app, ADA).await;
    hand_to_bob(&shop).await;
    hand_to_bob(&staging).await;

    for other in [staging, create(&app, ADA).await, create(&app, OUTSIDER).await] {
        assert_eq!(shop.rotate_to(&other).await.refusal(), MfaApiRefusal::HandedOver);
        assert_eq!(other.rotate_to(&shop).await.refusal(), MfaApiRefusal::HandedOver);
    }
}

#[tokio::test]
async fn former_owner_cannot_disable_an_api_key_despite_knowing_its_secret() {
    let (app, shop) = portal_with_key().await;
    hand_to_bob(&shop).await;

    let refusal =
        app.portal.mfa_api.disable_by_secret(network(1), &shop.key, &shop.secret, &Actor::ANONYMOUS).await.refusal();

    assert_eq!(refusal, MfaApiRefusal::HandedOver);
    assert!(shop.authenticate().await.is_ok());
}

#[tokio::test]
async fn restoring_a_backup_does_not_undo_an_api_keys_suspension_or_change_of_owner() {
    let (app, shop) = portal_with_key().await;
    let backup = back_up(&app.portal, app.now()).await;
    app.portal.admin.api_keys().suspend(&handle(&shop)).await.done();
    hand_to_bob(&shop).await;

    restore_over(&*app.store, &backup, app.now()).await.expect("a restore");

    assert!(shop.authenticate().await.is_err());
    for (owner, count) in [(ADA, 0), (BOB, 1)] {
        assert_eq!(app.portal.mfa_api.list_owned(&address(owner)).await.expect("a list").len(), count, "{owner}");
    }
}

#[tokio::test]
async fn api_key_cannot_be_handed_over_to_an_invited_or_disabled_account() {
    let (app, shop) = portal_with_key().await;
    let admin = &app.portal.organisation.management;
    let invited = "joiner@example.org";
    admin.invitations().invite(Invitee::new(address(invited), Language::English)).await.done();
    admin.accounts().disable(&BOB).await.done();

    for account in [invited, BOB] {
        let refusal = admin.api_keys().hand_over(&handle(&shop), &account).await.refusal();
        assert_eq!(refusal, AdminRefusal::InactiveRecipient);
    }
}

#[tokio::test]
async fn api_key_cannot_be_handed_over_to_its_current_owner() {
    let (app, shop) = portal_with_key().await;

    let refusal = app.portal.admin.api_keys().hand_over(&handle(&shop), &ADA).await.refusal();

    assert_eq!(refusal, AdminRefusal::SameOwner);
}

#[tokio::test]
async fn email_to_the_new_owner_of_an_api_key_shows_only_the_start_of_the_key() {
    let (app, shop) = portal_with_key().await;
    app.take_emails().await;

    hand_to_bob(&shop).await;

    let email = app.take_emails().await.pop().expect("an email");
    let text = email.text.expose();
    assert_eq!(email.to, address(BOB));
    assert!(text.contains(&shop.key[..8]) && text.contains("/api-keys") && !text.contains(&shop.key), "{text}");
}

#[tokio::test]
async fn api_key_handover_is_rejected_if_the_new_owner_has_too_many_keys() {
    let (app, shop) = portal_with_key().await;
    for _ in 0..MAX_API_KEYS {
        create(&app, BOB).await;
    }

    assert_eq!(
        app.portal.admin.api_keys().hand_over(&handle(&shop), &BOB).await.refusal(),
        AdminRefusal::TooManyApiKeys
    );
    assert_eq!(app.portal.mfa_api.list_owned(&address(ADA)).await.expect("a list").len(), 1);
}

#[tokio::test]
async fn pagination_lists_each_activated_api_key_once_in_sorted_order() {
    let app = TestApp::open().await;
    let keys = app.portal.admin.api_keys();
    app.emailed_api_key(ADA).await;
    let mut handles = BTreeSet::new();
    for number in 0..=PAGE_SIZE {
        handles.insert(handle(&create(&app, &format!("shop{number}@example.org")).await));
    }

    let first = keys.find(&ApiKeyFilter::default(), None).await.done();
    let second = keys.find(&ApiKeyFilter::default(), first.next).await.done();

    assert_eq!((first.items.len(), second.items.len(), second.next), (PAGE_SIZE, 1, None));
    let listed: Vec<_> = first.items.into_iter().chain(second.items).map(|key| key.handle).collect();
    assert_eq!(listed, Vec::from_iter(handles));
}

#[tokio::test]
async fn api_key_list_links_each_key_to_its_owners_account() {
    let (app, _) = portal_with_key().await;
    let keys = app.portal.admin.api_keys();
    for owner in [ADA, BOB, OUTSIDER] {
        create(&app, owner).await;
    }

    let listed = keys.find(&ApiKeyFilter::default(), None).await.done().items;

    assert_eq!(listed.iter().filter(|key| key.account.is_some()).count(), 3);
    for key in listed {
        assert_eq!(key.account, keys.get(&key.handle).await.done().account, "{}", key.owner);
    }
}

/// A prefix of more than 8 characters finds nothing, unless it is the whole key.
#[tokio::test]
async fn search_finds_an_api_key_by_owner_by_its_first_8_characters_or_by_the_whole_key() {
    let shop = TestApiKey::start().await;
    let keys = shop.app.portal.admin.api_keys();

    for (search, count) in [("ADA@", 1), (&shop.key[..8], 1), (shop.key.as_str(), 1), (&shop.key[..9], 0)] {
        let filter = ApiKeyFilter { search: search.to_owned(), is_suspended_only: false };
        assert_eq!(keys.find(&filter, None).await.done().items.len(), count, "{search}");
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn api_key_search_scans_at_most_10000_keys_per_page() {
        let app = TestApp::open().await;
        let backend = &app.portal.backend;
        for _ in 0..=10_000 {
            let mut key = [0_u8; 20];
            backend.entropy.fill(&mut key);
            let requested = ApiKeyRecord::new(backend.entropy.id(), key.into(), address(OUTSIDER), app.now());
            let mut tx = backend.begin();
            app.portal.mfa_api.ownership.put(&mut tx, &requested).expect("a record");
            assert!(tx.commit().await.expect("a store").is_done());
        }
        let keys = app.portal.admin.api_keys();

        let first = keys.find(&ApiKeyFilter::default(), None).await.done();

        assert!(first.items.is_empty() && first.next.is_some());
        assert_eq!(keys.find(&ApiKeyFilter::default(), first.next).await.done().next, None);
    }
}
