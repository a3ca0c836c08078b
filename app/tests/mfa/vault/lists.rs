//! Adding, replacing, removing and listing entries.

use std::time::Duration;

use postern_vault::VaultRefusal;

use crate::harness::TestApp;
use crate::harness::vaults::{describe, entries, entry};

#[tokio::test]
async fn entries_keep_insertion_order() {
    let app = TestApp::open().await;
    assert!(app.add_entries("ada", &["c", "a"]).await, "the first one makes the vault");
    assert!(!app.add_entries("ada", &["b"]).await);
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["c", "a", "b"]);
}

#[tokio::test]
async fn adding_existing_entry_only_updates_its_name() {
    let app = TestApp::open().await;
    let first = vec![entry("a", Some("Shop")), entry("b", None)];
    app.try_add_entries("ada", 1, first).await.expect("entries added");
    let again = vec![entry("c", None), entry("b", Some("Bank")), entry("a", None)];
    let added = app.try_add_entries("ada", 1, again).await.expect("entries added");
    assert_eq!((describe(&added.entries), added.user_created), (vec!["a".into(), "b=Bank".into(), "c".into()], false));
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["a", "b=Bank", "c"]);
}

#[tokio::test]
async fn entry_sent_twice_in_one_request_keeps_the_later_name() {
    let app = TestApp::open().await;
    let twice = vec![entry("a", Some("one")), entry("b", None), entry("a", Some("two"))];
    let added = app.try_add_entries("ada", 1, twice).await.expect("entries added");
    assert_eq!(describe(&added.entries), ["a=two", "b"]);
}

#[tokio::test]
async fn changing_an_entry_does_not_affect_another_users_identical_entry() {
    let app = TestApp::open().await;
    app.add_entries("ada", &["a", "b"]).await;
    assert!(app.add_entries("bob", &["a"]).await);
    assert_eq!(app.replace_entry("bob", "a", "c", None).await, Ok("c".to_owned()));
    assert_eq!(app.remove_entries("bob", &["c", "b"]).await, 1);
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["a", "b"]);
    assert_eq!(app.list_entries("bob").await, Err(VaultRefusal::NoVault));
}

/// The entry also keeps its name, unless the request gives a new name.
#[tokio::test]
async fn replaced_entry_keeps_its_position_in_the_list() {
    let app = TestApp::open().await;
    let named = vec![entry("a", Some("Token")), entry("b", None), entry("c", None)];
    app.try_add_entries("ada", 1, named).await.expect("entries added");

    assert_eq!(app.replace_entry("ada", "a", "a1", None).await, Ok("a1=Token".to_owned()));
    assert_eq!(app.replace_entry("ada", "a1", "a2", Some("Key")).await, Ok("a2=Key".to_owned()));
    assert_eq!(app.replace_entry("ada", "b", "b", Some("Same")).await, Ok("b=Same".to_owned()));
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["a2=Key", "b=Same", "c"]);

    assert_eq!(app.replace_entry("ada", "c", "b", Some("One")).await, Ok("b=One".to_owned()), "which is there already");
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["a2=Key", "b=One"]);
}

#[tokio::test]
async fn entry_that_does_not_exist_cannot_be_replaced() {
    let app = TestApp::open().await;
    app.add_entries("ada", &["a"]).await;
    assert_eq!(app.replace_entry("ada", "a", "b", None).await, Ok("b".to_owned()));

    for old in ["a", "never"] {
        assert_eq!(app.replace_entry("ada", old, "c", None).await, Err(VaultRefusal::EntryGone));
    }
    assert_eq!(app.replace_entry("nobody", "b", "c", None).await, Err(VaultRefusal::EntryGone));

    assert_eq!(app.list_entries("ada").await.expect("a list"), ["b"]);
    assert_eq!(app.list_entries("nobody").await, Err(VaultRefusal::NoVault));
}

#[tokio::test]
async fn removing_entries_returns_how_many_of_them_existed() {
    let app = TestApp::open().await;
    app.add_entries("ada", &["a", "b", "c"]).await;
    assert_eq!(app.remove_entries("ada", &["b", "never", "b"]).await, 1);
    assert_eq!(app.remove_entries("ada", &["b"]).await, 0);
    assert_eq!(app.remove_entries("ada", &[]).await, 0);
    assert_eq!(app.remove_entries("nobody", &["a"]).await, 0);
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["a", "c"]);
}

#[tokio::test]
async fn removing_last_entry_deletes_vault() {
    let app = TestApp::open().await;
    let before = app.store.keys(app.now()).len();
    app.add_entries("ada", &["a", "b"]).await;

    assert_eq!(app.remove_entries("ada", &["a", "b"]).await, 2);

    assert_eq!(app.list_entries("ada").await, Err(VaultRefusal::NoVault));
    assert_eq!(app.remove_entries("ada", &["a"]).await, 0);
    // The rate limit counter for new vaults remains.
    assert_eq!(app.store.keys(app.now()).len(), before + 1, "nothing is left of it");

    assert!(app.add_entries("ada", &["c"]).await);
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["c"]);
}

#[tokio::test]
async fn deleted_vault_does_not_reappear_when_the_clock_goes_back() {
    let app = TestApp::open().await;
    app.add_entries("ada", &["a"]).await;
    app.remove_entries("ada", &["a"]).await;

    // Simulates an instance whose clock is one second behind.
    app.clock.set(app.now() - Duration::from_secs(1));
    assert_eq!(app.list_entries("ada").await, Err(VaultRefusal::NoVault));
    assert_eq!(app.replace_entry("ada", "a", "b", None).await, Err(VaultRefusal::EntryGone));
    assert_eq!(app.remove_entries("ada", &["a"]).await, 0);
    assert!(app.add_entries("ada", &["c"]).await, "it is new");
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["c"]);

    app.advance(Duration::from_secs(1));
    assert_eq!(app.list_entries("ada").await.expect("a list"), ["c"]);
}

#[tokio::test]
async fn adding_empty_list_does_not_create_vault() {
    let app = TestApp::open().await;
    let added = app.try_add_entries("ada", 1, Vec::new()).await.expect("a valid response");
    assert!(!added.user_created && added.entries.is_empty());
    assert_eq!(app.list_entries("ada").await, Err(VaultRefusal::NoVault));
    app.add_entries("ada", &["a"]).await;
    let added = app.try_add_entries("ada", 1, Vec::new()).await.expect("a valid response");
    assert_eq!((describe(&added.entries), added.user_created), (vec!["a".to_owned()], false));
}

#[tokio::test]
async fn vault_with_1000_entries_is_read_back_unchanged() {
    let app = TestApp::open().await;
    let texts: Vec<String> = (0..1_000).map(|number| format!("blob-{number}")).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let added = app.try_add_entries("ada", 1, entries(&texts)).await.expect("entries added");
    assert_eq!(describe(&added.entries), texts);
    assert_eq!(app.list_entries("ada").await.expect("a list"), texts);
}
