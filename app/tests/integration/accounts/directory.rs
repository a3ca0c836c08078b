//! The directory of accounts: what listing and rebuilding it cost, and its recovery after a restore.

use std::sync::Arc;

use postern_app::admin::AccountQuery;
use postern_core::engine::records;
use postern_core::model::{User, UserId};
use postern_core::port::{Expect, Key, Store as _, Write};
use postern_core::seal::Sealer;
use postern_core::testing::{MemoryStore, SeededEntropy};

use super::setup::email_account;
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{ResultExt, TestApp, masters};

/// Returns a portal with Ada's account and copies of it under these ids. The copies are not in the directory yet.
async fn with_copies(ids: impl Iterator<Item = [u8; 16]>) -> TestApp {
    let app = TestApp::open().await;
    let key = Key::new(email_account(&app).await.context.session.user, "holder");
    app.portal.users.indexer.catch_up().await.expect("a store");
    let sealer = Sealer::new(&masters(&[1])).expect("a master key");
    let entropy = SeededEntropy::new(7);
    let stored = app.store.load(&key, app.now()).await.expect("a store").expect("an account");
    let user: User = records::open(&sealer, &key, &stored.value).expect("a readable account");
    for key in ids.map(|id| Key::new(UserId::from(id), "holder")) {
        let value = records::seal(&sealer, &key, &user, &entropy).expect("a record");
        app.store.write(Write::new(key, Expect::Absent, value, None), app.now()).await.expect("a store");
    }
    app
}

async fn count_calls<T>(app: &TestApp, action: impl Future<Output = T>) -> (T, u64) {
    let before = app.store.calls();
    (action.await, app.store.calls() - before)
}

async fn first_page_len(app: &TestApp) -> usize {
    app.portal.admin.accounts(&AccountQuery::default(), None).await.done().items.len()
}

/// Accounts of the same millisecond are ordered by id, so among many a page has ids that begin alike.
#[tokio::test]
async fn page_of_accounts_with_adjacent_ids_needs_no_more_reads() {
    let read_page = async |id: fn(u8) -> [u8; 16]| {
        let app = with_copies((0..64).map(id)).await;
        app.portal.users.directory.rebuild().await.expect("a store");
        count_calls(&app, first_page_len(&app)).await
    };
    let (len, usual_calls) = read_page(|number| [number; 16]).await;
    assert_eq!(len, 50);
    assert_eq!(read_page(|number| u128::from(number).to_be_bytes()).await, (len, usual_calls));
}

/// Every conflict costs further calls, and too many of them make the rebuild fail.
#[tokio::test]
async fn rebuilding_one_partition_causes_no_write_conflicts() {
    let rebuild = async |accounts: u128| {
        let app = with_copies((0..accounts).map(|number| (number << 8).to_be_bytes())).await;
        let (rebuilt, calls) = count_calls(&app, app.portal.users.directory.rebuild()).await;
        rebuilt.expect("a store");
        calls
    };
    let fixed = rebuild(0).await;
    let with_one = rebuild(1).await;
    assert_eq!(rebuild(200).await, fixed + 200 * (with_one - fixed));
}

#[tokio::test]
async fn rebuild_after_an_interrupted_restore_is_completed_once() {
    let app = TestApp::open().await;
    let store = Arc::new(MemoryStore::default());
    email_account(&app).await;
    app.portal.users.indexer.catch_up().await.expect("a store");
    restore_over(&*store, &back_up(&app.portal, app.now()).await, app.now()).await.expect("a restore");
    let restored = TestApp::over(store, app.clock.clone(), &[1], 5, 1).await.expect("startup");
    assert_eq!(first_page_len(&restored).await, 0);

    let complete = async || restored.portal.users.reindex_after_restore().await.expect("a store");
    complete().await;
    assert_eq!(first_page_len(&restored).await, 1);
    assert_eq!(count_calls(&restored, complete()).await.1, 1, "only the marker is read");
}
