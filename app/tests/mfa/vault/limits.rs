//! Per-user, per-network and global vault limits.

use std::time::Duration;

use postern_vault::{MAX_ENTRIES, VaultRefusal};

use crate::harness::vaults::{ENTRY_BYTES, entries, entry, user};
use crate::harness::{ResultExt, TestApp, network};

const HOUR: Duration = Duration::from_hours(1);

#[tokio::test]
async fn vault_is_limited_to_1000_entries() {
    let app = TestApp::open().await;
    let texts: Vec<String> = (0..=MAX_ENTRIES).map(|number| number.to_string()).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();

    let too_many = app.try_add_entries("ada", 1, entries(&texts)).await.expect_err("too many");
    assert_eq!(too_many, VaultRefusal::TooManyEntries);
    assert_eq!(app.list_entries("ada").await, Err(VaultRefusal::NoVault), "all of them or none");

    app.add_entries("ada", &texts[..MAX_ENTRIES - 1]).await;
    let two_more = app.try_add_entries("ada", 1, entries(&texts[MAX_ENTRIES - 1..])).await;
    assert_eq!(two_more.expect_err("too many"), VaultRefusal::TooManyEntries);

    app.add_entries("ada", &texts[MAX_ENTRIES - 1..MAX_ENTRIES]).await;
    app.add_entries("ada", &texts[..MAX_ENTRIES]).await;
    assert_eq!(
        app.try_add_entries("ada", 1, entries(&["x"])).await.expect_err("too many"),
        VaultRefusal::TooManyEntries
    );
    assert_eq!(app.replace_entry("ada", "0", "x", None).await, Ok("x".to_owned()), "the count is unchanged");

    app.remove_entries("ada", &["x"]).await;
    app.add_entries("ada", &["y"]).await;
    assert_eq!(app.list_entries("ada").await.expect("a list").len(), MAX_ENTRIES);
}

#[tokio::test]
async fn vaults_reject_new_entries_at_the_storage_quota_until_others_are_removed() {
    let app = TestApp::with_quota(3 * ENTRY_BYTES).await;
    app.add_entries("ada", &["a", "b"]).await;

    let two = app.try_add_entries("bob", 2, entries(&["a", "b"])).await;
    assert_eq!(two.expect_err("no room"), VaultRefusal::VaultsFull);
    assert_eq!(app.list_entries("bob").await, Err(VaultRefusal::NoVault), "all of them or none");

    app.add_entries("bob", &["a"]).await;
    assert_eq!(app.try_add_entries("ada", 1, entries(&["c"])).await.expect_err("no room"), VaultRefusal::VaultsFull);
    app.add_entries("ada", &["a", "b"]).await;

    assert_eq!(app.remove_entries("ada", &["a", "never"]).await, 1);
    app.add_entries("bob", &["c"]).await;
    assert_eq!(app.try_add_entries("bob", 1, entries(&["d"])).await.expect_err("no room"), VaultRefusal::VaultsFull);

    assert_eq!((app.remove_entries("ada", &["b"]).await, app.remove_entries("bob", &["a", "c"]).await), (1, 2));
    app.add_entries("carol", &["a", "b", "c"]).await;
}

/// Sizes are rounded up to a multiple of 256 bytes.
#[tokio::test]
async fn entry_cannot_be_replaced_by_a_larger_one_when_the_storage_quota_is_used_up() {
    let app = TestApp::with_quota(2 * ENTRY_BYTES).await;
    app.add_entries("ada", &["a", "b"]).await;
    let same_size = "x".repeat(256);
    let larger = "x".repeat(257);

    assert_eq!(
        app.replace_entry("ada", "a", &same_size, None).await,
        Ok(same_size.clone()),
        "a counter with a digit more"
    );
    assert_eq!(app.replace_entry("ada", &same_size, &larger, None).await, Err(VaultRefusal::VaultsFull));

    let long = "n".repeat(300);
    assert_eq!(app.replace_entry("ada", "b", "b", Some(&long)).await, Err(VaultRefusal::VaultsFull));
    let named = vec![entry("b", Some(&long))];
    assert_eq!(app.try_add_entries("ada", 1, named).await.expect_err("no room"), VaultRefusal::VaultsFull);
    assert_eq!(app.list_entries("ada").await.expect("a list"), [same_size.as_str(), "b"]);

    app.remove_entries("ada", &["b"]).await;
    assert_eq!(app.replace_entry("ada", &same_size, &larger, None).await, Ok(larger.clone()));
    assert_eq!(app.replace_entry("ada", &larger, "a", None).await, Ok("a".to_owned()));
    app.add_entries("ada", &["b"]).await;
}

#[tokio::test]
async fn lowered_quota_keeps_entries_and_rejects_new_ones() {
    let app = TestApp::with_quota(2 * ENTRY_BYTES).await;
    app.add_entries("ada", &["a", "b"]).await;
    let app = app.with_vaults(|vaults| vaults.with_max_bytes(ENTRY_BYTES));
    assert_eq!(app.replace_entry("ada", "a", "c", None).await, Ok("c".to_owned()));
    assert_eq!(app.remove_entries("ada", &["b"]).await, 1);
    assert_eq!(app.try_add_entries("ada", 1, entries(&["d"])).await.expect_err("no room"), VaultRefusal::VaultsFull);
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["c"]);
}

#[tokio::test]
async fn network_is_limited_to_ten_new_vaults_per_hour() {
    let app = TestApp::open().await;

    for number in 0..10 {
        assert!(app.try_add_entries(&format!("user-{number}"), 1, entries(&["a"])).await.expect("new").user_created);
    }

    let until = app.vaults.add(&user("one-more"), network(1), entries(&["a"]), true).await;
    let Err(VaultRefusal::TooManyNewVaults { until }) = until.or_refusal() else { panic!("the eleventh") };
    assert_eq!(until, app.now() + HOUR);
    assert!(!app.try_add_entries("user-0", 1, entries(&["b"])).await.expect("an old one").user_created);
    assert!(app.try_add_entries("another", 2, entries(&["a"])).await.expect("another network").user_created);

    // A recreated vault counts as new.
    app.remove_entries("user-1", &["a"]).await;
    let recreated = app.try_add_entries("user-1", 1, entries(&["a"])).await;
    assert!(matches!(recreated, Err(VaultRefusal::TooManyNewVaults { .. })));

    app.advance(HOUR);
    assert!(app.try_add_entries("user-1", 1, entries(&["a"])).await.expect("an hour later").user_created);
}

/// Every check of an open vault also asks for its `open2fa` list, which most vaults do not have.
#[tokio::test]
async fn lookups_of_unknown_vaults_use_up_no_limit() {
    let app = TestApp::open().await;

    for _ in 0..1_000 {
        assert_eq!(app.list_entries("nobody").await, Err(VaultRefusal::NoVault));
    }
}
