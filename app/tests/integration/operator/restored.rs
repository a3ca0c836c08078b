//! A store that is restored from a backup does not bring back what has ended since.

use std::sync::Arc;
use std::time::Duration;

use futures::TryStreamExt as _;
use postern_app::factors::FactorModules;
use postern_app::gate::{Gate, GateSettings, ProgramAccess};
use postern_app::portal::Restorer;
use postern_core::model::{Secret, Visit};
use postern_core::port::{Store as _, StoredValue};
use postern_core::rules::gate::{Access, HostPattern, Requirement, Rule, Rules};
use postern_core::testing::{MemoryStore, SeededEntropy};

use crate::operator::app::{ADA, TestApp, address};

/// Fills a new store from a backup, as `postern restore` does. `replaced` is the store that it replaces.
async fn restore(app: &TestApp, backup: Vec<StoredValue>, replaced: &MemoryStore) -> TestApp {
    let (masters, methods) = ([Secret::new([1; 32])], FactorModules::built_in(1).methods());
    let mut restorer =
        Restorer::new(&masters, Arc::new(SeededEntropy::new(9)), &methods, app.now()).expect("a master key");
    restorer.leave_out_deleted(replaced).await.expect("a store");
    let store = Arc::new(MemoryStore::default());
    let (identity, values): (Vec<_>, Vec<_>) = backup.into_iter().partition(Restorer::is_identity);
    let values = values.into_iter().filter_map(|value| restorer.renew(value).expect("a readable value"));
    store.import(values.collect(), app.now()).await.expect("a store");
    restorer.finish(&*store).await.expect("a store");
    store.import(identity, app.now()).await.expect("a store");
    app.over(store, &[1]).await.expect("it opens")
}

async fn backup(app: &TestApp) -> Vec<StoredValue> {
    app.portal.backup().await.expect("a store").1.try_concat().await.expect("a backup")
}

async fn create_app_password(app: &TestApp, visit: &Visit) {
    let wiki = HostPattern::read("wiki.example.org").expect("a host");
    let access = Access::Restricted(Requirement { level: 1, fresh: None, who: Vec::new() });
    let rule = Rule { hosts: vec![wiki], paths: Vec::new(), methods: Vec::new(), access };
    let portal = Arc::new(app.over(app.store.clone(), &[1]).await.expect("it opens").portal);
    let gate = Gate::new(portal, GateSettings { rules: Rules::new(vec![rule]), ..GateSettings::default() });
    let state = app.portal.load_visit_state(visit).await.expect("a session");
    let hosts = ["wiki.example.org".to_owned()];
    let access = ProgramAccess { name: "Calendar", hosts: &hosts, has_highest_level: false, lasts: None };
    gate.create_app_password(visit, &state, access).await.expect("an app password");
}

#[tokio::test]
async fn restored_account_has_its_factors_and_no_sessions() {
    let app = TestApp::open().await;
    let ada = app.account(ADA).await;
    ada.pairs_app().await;
    let visitor = app.person().await;
    create_app_password(&app, &ada.visit).await;
    let before = app.portal.account(&address(ADA)).await.expect("an account");
    let restored = restore(&app, backup(&app).await, &MemoryStore::default()).await;
    let account = restored.portal.account(&address(ADA)).await.expect("an account");
    assert_eq!((&account.factors, &account.activity), (&before.factors, &before.activity));
    assert_eq!((before.sessions.len(), account.sessions.len()), (1, 0));
    assert_eq!((before.app_passwords, account.app_passwords), (1, 0), "it may have been removed since");
    assert!(restored.portal.admit(&ada.visit).await.is_err(), "the old session does not open it");
    drop(visitor);
}

#[tokio::test]
async fn account_whose_index_entry_the_backup_lacks_gets_it_back() {
    let app = TestApp::open().await;
    app.account(ADA).await;
    let mut backup = backup(&app).await;
    backup.retain(|value| value.key.name() != "account-of-address");
    let restored = restore(&app, backup, &MemoryStore::default()).await;
    assert!(restored.portal.account(&address(ADA)).await.is_err());
    assert_eq!(restored.portal.complete_index().await.expect("a store"), 1);
    assert!(restored.portal.account(&address(ADA)).await.is_ok());
    assert_eq!(restored.portal.complete_index().await.expect("a store"), 0);
}

#[tokio::test]
async fn account_that_was_deleted_since_the_backup_stays_deleted() {
    let app = TestApp::open().await;
    for name in [ADA, "bob@example.org"] {
        app.account(name).await;
    }
    let backup = backup(&app).await;
    app.advance(Duration::from_hours(30 * 24));
    app.portal.delete_for_operator(&address(ADA)).await.expect("done");
    let unaware = restore(&app, backup.clone(), &MemoryStore::default()).await;
    assert!(unaware.portal.account(&address(ADA)).await.is_ok(), "nobody could know");
    let restored = restore(&app, backup, &app.store).await;
    assert!(restored.portal.account(&address(ADA)).await.is_err());
    assert!(restored.portal.account(&address("bob@example.org")).await.is_ok());
    restored.account(ADA).await;
}
