//! Optional expiry of unused vaults.

use std::time::Duration;

use postern_core::port::Key;
use postern_vault::VaultRefusal;

use crate::harness::TestApp;
use crate::harness::vaults::ENTRY_BYTES;

const DAY: Duration = Duration::from_hours(24);
const MONTH: Duration = Duration::from_hours(30 * 24);

/// Returns an application whose 30-day vault expiry was enabled 30 days ago.
async fn app() -> TestApp {
    let app = TestApp::open().await;
    let app = app.with_vaults(|vaults| vaults.with_unused_ttl(Some(MONTH)));
    assert_eq!(app.vaults.sweep().await.expect("a sweep"), 0);
    app.advance(MONTH);
    app
}

async fn sweep(app: &TestApp) -> usize {
    app.vaults.sweep().await.expect("a sweep")
}

#[tokio::test]
async fn unused_vault_is_deleted_and_frees_its_quota() {
    let app = app().await;
    let app = app.with_vaults(|vaults| vaults.with_max_bytes(2 * ENTRY_BYTES));
    app.add_entries("ada", &["a", "b"]).await;

    app.advance(MONTH.saturating_sub(Duration::from_millis(1)));
    assert_eq!(sweep(&app).await, 0);

    app.advance(Duration::from_millis(1));
    assert_eq!(sweep(&app).await, 1);
    assert_eq!(app.list_entries("ada").await, Err(VaultRefusal::NoVault));
    assert!(app.add_entries("bob", &["a", "b"]).await, "there is room again");
    assert_eq!(sweep(&app).await, 0, "once");

    let left = app.store.keys(app.now());
    let is_vault_record = |key: &&Key| key.name() == "vault" || key.name().starts_with("vault/");
    assert_eq!(left.iter().filter(is_vault_record).count(), 1, "bob's: {left:?}");
}

#[tokio::test]
async fn reading_or_writing_vault_prevents_expiry() {
    let app = app().await;
    for hash in ["listed", "added to", "changed", "left alone"] {
        app.add_entries(&hash.replace(' ', "-"), &["0"]).await;
    }

    for round in 0..5 {
        app.advance(MONTH.saturating_sub(DAY));
        app.list_entries("listed").await.expect("an existing vault");
        app.add_entries("added-to", &["0"]).await;
        app.replace_entry("changed", &round.to_string(), &(round + 1).to_string(), None)
            .await
            .expect("an existing vault");
        assert_eq!(sweep(&app).await, usize::from(round == 1), "round {round}");
    }

    assert_eq!(app.list_entries("left-alone").await, Err(VaultRefusal::NoVault));
}

#[tokio::test]
async fn last_use_of_a_vault_is_recorded_at_most_once_per_day() {
    let app = app().await;
    app.add_entries("ada", &["a"]).await;
    let before = app.store.records();

    app.advance(DAY.saturating_sub(Duration::from_secs(1)));
    app.list_entries("ada").await.expect("an existing vault");
    assert_eq!(sorted(app.store.records()), sorted(before.clone()));

    app.advance(Duration::from_secs(1));
    app.list_entries("ada").await.expect("an existing vault");
    assert_ne!(sorted(app.store.records()), sorted(before));
}

fn sorted<T: Ord>(mut list: Vec<T>) -> Vec<T> {
    list.sort();
    list
}

/// A vault's idle time counts from the moment when expiry was enabled.
#[tokio::test]
async fn enabling_expiry_of_unused_vaults_does_not_delete_old_vaults_immediately() {
    let app = TestApp::open().await;
    app.add_entries("ada", &["a"]).await;

    app.advance(10 * MONTH);
    let app = app.with_vaults(|vaults| vaults.with_unused_ttl(Some(MONTH)));
    assert_eq!(sweep(&app).await, 0, "expiry was just enabled");

    app.advance(MONTH.saturating_sub(Duration::from_millis(1)));
    assert_eq!(sweep(&app).await, 0);

    app.advance(Duration::from_millis(1));
    // Disabling and re-enabling expiry restarts the period.
    let without_expiry = app.with_vaults(|vaults| vaults.with_unused_ttl(None));
    assert_eq!(sweep(&without_expiry).await, 0);
    assert_eq!(sweep(&app).await, 0);

    app.advance(MONTH);
    assert_eq!(sweep(&app).await, 1);
}

#[tokio::test]
async fn interrupted_cleanup_of_unused_vaults_is_completed_by_the_next_run() {
    for call in 0..8 {
        let app = app().await;
        let app = app.with_vaults(|vaults| vaults.with_max_bytes(ENTRY_BYTES));
        app.add_entries("ada", &["a"]).await;
        app.advance(MONTH);

        app.store.fail_after(call);
        let swept = app.vaults.sweep().await;
        app.store.set_down(false);

        let again = sweep(&app).await;

        assert!(swept.is_ok() || again <= 1, "call {call}");
        assert_eq!(app.list_entries("ada").await, Err(VaultRefusal::NoVault), "call {call}");
        app.add_entries("bob", &["a"]).await;
    }
}

#[tokio::test]
async fn shortening_the_period_does_not_delete_vaults_immediately() {
    let app = app().await;
    app.add_entries("ada", &["a"]).await;
    app.advance(10 * DAY);

    let app = app.with_vaults(|vaults| vaults.with_unused_ttl(Some(DAY)));
    assert_eq!(sweep(&app).await, 0);

    app.advance(DAY);
    assert_eq!(sweep(&app).await, 1);
}
