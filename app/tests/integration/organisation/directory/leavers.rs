//! Entries that are disabled, expire or disappear, and that come back.

use std::sync::Arc;

use postern_admin::AdminRefusal;
use postern_core::model::{Network, Refusal, Role};
use postern_directory::{ChangeKind, EntryProblemKind};
use postern_identity::people::LifecycleState;
use postern_testing::MemoryStore;

use super::{GROUPS, account, count_disabled, follow_ada_and_bob, groups_of, is_disabled, kinds, link, problems};
use crate::harness::accounts::{BOB, HOUR, MINUTE, email_account, invitation_token, with_key};
use crate::harness::oidc::{Client, deliver_logouts, has_access, register, store_damaged_application};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ADA, FakeDirectory, ResultExt, TestApp, sign_in_admin};
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};
use crate::organisation::sso::forward_auth::{check, gate_cookie};

const NOTES: Client = Client { id: "notes", level: 1, who: None };

async fn set_disabled(app: &TestApp, directory: &FakeDirectory, id: &str, is_disabled: bool) {
    directory.edit(id, |entry| entry.is_disabled = is_disabled);
    app.sync_directory().await;
}

#[tokio::test]
async fn leaver_loses_all_access_and_returning_revives_none() {
    let app = TestApp::open().await;
    let gate = &app.portal.organisation.forward_auth;
    register(&app, &[NOTES]).await;
    let (ada, mut key) = with_key(&app).await;
    let password = ada.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    let cookie = gate_cookie(gate, &ada, WIKI).await;
    let tokens = NOTES.redeem(&app, &NOTES.authorize(&ada).await.expect("a code")).await.expect("tokens");
    let directory = follow_ada_and_bob(&app).await;
    let access = async || {
        [
            ada.has_valid_session().await,
            check(gate, WIKI, &[&cookie]).await.is_ok(),
            send(&app, WIKI, &password).await.is_ok(),
            has_access(&app, &tokens).await,
            NOTES.refresh(&app, &tokens).await.is_some(),
        ]
    };
    assert_eq!(access().await, [true; 5]);

    let entry = directory.remove("ada");
    assert_eq!(kinds(&app.sync_directory().await.changes), [(ChangeKind::Disable, "ada")]);
    assert_eq!(access().await, [false; 5]);
    assert!(deliver_logouts(&app).await.contains(&(NOTES.id.to_owned(), String::new())));
    let browser = app.visitor().await;
    let assertion = browser.passkey_assertion(&mut key, |_| {}).await;
    assert_eq!(browser.submit_passkey(&assertion).await.refusal(), Refusal::AccountDisabled);

    directory.add(entry);
    assert_eq!(kinds(&app.sync_directory().await.changes), [(ChangeKind::Enable, "ada")]);
    assert_eq!(access().await, [false; 5]);
    assert!(app.visitor().await.sign_in_with_passkey(&mut key).await.has_valid_session().await);
}

#[tokio::test]
async fn leaver_who_has_more_than_the_directory_gives_is_enabled_only_by_an_admin() {
    for privilege in ["role", "group", "rule", "damaged rule"] {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        let directory = follow_ada_and_bob(&app).await;
        match privilege {
            "role" => admin.roles().grant_role(&ADA, Role::Auditor, None).await.done(),
            "group" => {
                admin.groups().add_member(&ADA, &"board".parse().expect("a group")).await.done();
            }
            "rule" => register(&app, &[Client { who: Some(ADA), ..NOTES }]).await,
            _ => store_damaged_application(&app).await,
        }
        set_disabled(&app, &directory, "ada", true).await;

        set_disabled(&app, &directory, "ada", false).await;
        directory.edit("ada", |entry| entry.display_name = Some("Another name".to_owned()));
        let report = app.confirm_directory().await;
        assert_eq!(problems(&report), [(EntryProblemKind::AwaitsEnabling, "ada")], "{privilege}");
        assert!(is_disabled(&app, ADA).await, "{privilege}");

        admin.accounts().disable(&ADA).await.done();
        assert_eq!(problems(&app.sync_directory().await), [], "{privilege}");

        admin.accounts().enable(&ADA).await.done();
        assert_eq!(problems(&app.sync_directory().await), [], "{privilege}");
        assert!(!is_disabled(&app, ADA).await, "{privilege}");
    }
}

#[tokio::test]
async fn api_keys_are_suspended_while_either_mark_is_set() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let mfa_api = &app.portal.mfa_api;
    email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    let (key, secret) =
        mfa_api.create_for_admin(&ADA.parse().expect("an address"), admin.actor()).await.expect("a key");
    let key = key.to_string();
    let secret = secret.to_text();
    let works = async || mfa_api.authenticate(Network::LOCAL, &key, secret.expose()).await.is_ok();

    set_disabled(&app, &directory, "ada", true).await;
    assert!(!works().await);

    admin.accounts().disable(&ADA).await.done();
    assert_eq!(admin.accounts().enable(&ADA).await.done(), LifecycleState::Disabled);
    assert!(!works().await);

    set_disabled(&app, &directory, "ada", false).await;
    assert!(works().await);
}

#[tokio::test]
async fn entry_that_expires_is_disabled_without_any_change_in_the_directory() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.edit("ada", |entry| entry.expires_at = Some(app.now() + HOUR));

    app.sync_directory().await;
    assert!(!is_disabled(&app, ADA).await);

    app.advance(HOUR);
    app.sync_directory().await;
    assert!(is_disabled(&app, ADA).await);
}

#[tokio::test]
async fn invitation_of_a_leaver_stays_void_after_their_return() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    directory.add(FakeDirectory::entry("carol", "carol@example.org", &[]));
    app.sync_directory().await;
    let token = invitation_token(&app).await;

    set_disabled(&app, &directory, "carol", true).await;
    set_disabled(&app, &directory, "carol", false).await;

    assert_eq!(app.visitor().await.accept_invitation(&token).await.refusal(), Refusal::LinkExpired);
}

/// Disables Ada both as an admin and in the directory, and Bob only in the directory.
async fn set_both_marks(app: &TestApp) -> FakeDirectory {
    let directory = follow_ada_and_bob(app).await;
    app.portal.admin.accounts().disable(&ADA).await.done();
    set_disabled(app, &directory, "ada", true).await;
    set_disabled(app, &directory, "bob", true).await;
    directory
}

#[tokio::test]
async fn admin_does_not_lift_the_mark_of_the_directory() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    let directory = set_both_marks(&app).await;

    assert_eq!(admin.accounts().enable(&BOB).await.refusal(), AdminRefusal::DisabledByDirectory);

    admin.accounts().enable(&ADA).await.done();
    assert_eq!(count_disabled(&app).await, 2);

    set_disabled(&app, &directory, "ada", false).await;
    assert!(!is_disabled(&app, ADA).await);
}

#[tokio::test]
async fn directory_does_not_lift_the_mark_of_an_admin() {
    let app = TestApp::open().await;
    let directory = set_both_marks(&app).await;
    directory.edit("ada", |entry| entry.is_disabled = false);
    assert_eq!(kinds(&app.sync_directory().await.changes), [(ChangeKind::Update, "ada")]);
    assert!(is_disabled(&app, ADA).await);
    app.portal.admin.accounts().enable(&ADA).await.done();
    assert!(!is_disabled(&app, ADA).await);
}

#[tokio::test]
async fn both_marks_survive_a_restore() {
    let original = TestApp::open().await;
    let directory = set_both_marks(&original).await;
    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, &back_up(&original.portal, original.now()).await, original.now()).await.expect("a restore");
    let app = original.over(store).await;
    app.portal.maintenance.rebuild_if_needed().await.done();
    assert_eq!(app.portal.admin.accounts().enable(&BOB).await.refusal(), AdminRefusal::DisabledByDirectory);

    directory.serve(&app.portal.organisation.directory, FakeDirectory::settings(&GROUPS));
    set_disabled(&app, &directory, "ada", false).await;
    set_disabled(&app, &directory, "bob", false).await;
    assert_eq!([is_disabled(&app, ADA).await, is_disabled(&app, BOB).await], [true, false]);
}

#[tokio::test]
async fn missing_last_administrator_stays_enabled_until_there_is_another_but_loses_groups() {
    let app = TestApp::open().await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;
    let directory = follow_ada_and_bob(&app).await;
    app.run_directory(link("ada", ADA)).await;
    assert_eq!(groups_of(&app, ADA).await, ["staff"]);
    directory.remove("ada");
    for _ in 0..2 {
        assert_eq!(problems(&app.sync_directory().await), [(EntryProblemKind::LastAdministrator, "ada")]);
    }
    assert!(ada.as_admin().await.is_ok());
    assert_eq!(account(&app, ADA).await.groups, []);

    app.advance(MINUTE);
    sign_in_admin(&app, BOB, Role::Administrator).await;
    app.sync_directory().await;
    assert!(is_disabled(&app, ADA).await && ada.as_admin().await.is_err());
}

#[tokio::test]
async fn one_of_two_administrators_who_go_missing_in_one_run_stays_enabled() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    for (id, address) in [("ada", ADA), ("bob", BOB)] {
        sign_in_admin(&app, address, Role::Administrator).await;
        directory.remove(id);
    }

    directory.add(FakeDirectory::entry("carol", "carol@example.org", &[]));

    assert_eq!(problems(&app.sync_directory().await), [(EntryProblemKind::LastAdministrator, "bob")]);
    assert_eq!(count_disabled(&app).await, 1);
}

#[tokio::test]
async fn last_administrator_whose_entry_says_so_is_disabled_and_reported_until_there_is_another() {
    let app = TestApp::open().await;
    let directory = follow_ada_and_bob(&app).await;
    let (ada, _) = sign_in_admin(&app, ADA, Role::Administrator).await;

    directory.edit("ada", |entry| entry.expires_at = Some(app.now()));
    for _ in 0..2 {
        assert_eq!(problems(&app.sync_directory().await), [(EntryProblemKind::NoAdministrator, "ada")]);
    }
    assert!(is_disabled(&app, ADA).await && ada.as_admin().await.is_err());
    assert!(app.try_issue_setup_link().await.is_some());

    sign_in_admin(&app, BOB, Role::Administrator).await;
    assert_eq!(problems(&app.sync_directory().await), []);
}

#[tokio::test]
async fn only_administrator_without_an_end_date_counts_as_the_last() {
    let app = TestApp::open().await;
    let accounts = app.portal.admin.accounts();
    let directory = follow_ada_and_bob(&app).await;
    for address in [ADA, BOB] {
        sign_in_admin(&app, address, Role::Administrator).await;
    }
    accounts.set_end_date(&BOB, Some(app.now() + HOUR)).await.done();

    directory.edit("ada", |entry| entry.is_disabled = true);
    assert_eq!(problems(&app.sync_directory().await), [(EntryProblemKind::NoAdministrator, "ada")]);
    assert!(is_disabled(&app, ADA).await);

    accounts.set_end_date(&BOB, None).await.done();
    assert_eq!(problems(&app.sync_directory().await), []);
}

#[tokio::test]
async fn entry_that_returns_after_the_end_date_enables_nobody() {
    let app = TestApp::open().await;
    email_account(&app).await;
    let directory = follow_ada_and_bob(&app).await;
    app.portal.admin.accounts().set_end_date(&ADA, Some(app.now() + HOUR)).await.done();
    set_disabled(&app, &directory, "ada", true).await;

    app.advance(HOUR);
    directory.edit("ada", |entry| entry.is_disabled = false);

    assert_eq!(kinds(&app.sync_directory().await.changes), [(ChangeKind::Update, "ada")]);
    assert!(is_disabled(&app, ADA).await);
}
