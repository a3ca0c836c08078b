//! A thief of the store: without the master key there is nothing, and even with it no hash that opens a vault.

use postern_core::seal::Sealer;

use crate::vault::app::{TestApp, entry, master};

const HASH: &str = "2NEpo7TZRRrLZSi2U0vQ8k";
const BLOB: &str = "8rBiAZ5WvqVUtaDQnN9mJn";

/// All that stands there, and what the master key opens of it.
fn loot(app: &TestApp) -> (Vec<Vec<u8>>, Vec<Vec<u8>>) {
    let sealer = Sealer::new(&[master()]).expect("a key");
    let records = app.store.records();
    let opened = records.iter().filter_map(|(key, value)| Some(sealer.open(key, value).ok()?.to_vec())).collect();
    let names = |(key, value): (postern_core::port::Key, Vec<u8>)| {
        [value, key.slot().as_bytes().to_vec(), key.name().as_bytes().to_vec()]
    };
    (records.into_iter().flat_map(names).collect(), opened)
}

fn holds(loot: &[Vec<u8>], text: &str) -> bool {
    loot.iter().any(|bytes| bytes.windows(text.len()).any(|window| window == text.as_bytes()))
}

#[tokio::test]
async fn a_dump_names_nobody_and_shows_nothing() {
    let app = TestApp::open().await;
    app.tries_to_add(HASH, 1, vec![entry(BLOB, Some("Shop of Ada"))]).await.expect("it is added");
    app.replaces(HASH, BLOB, "5fXrK1w4kD2mYdB3aPzQ7c", None).await.expect("it is replaced");
    app.tries_to_add(HASH, 1, vec![entry(BLOB, Some("Shop of Ada"))]).await.expect("it is added");
    let (raw, opened) = loot(&app);
    for text in [HASH, BLOB, "Shop of Ada", "5fXrK1w4kD2mYdB3aPzQ7c", "192.0.2"] {
        assert!(!holds(&raw, text) && !app.store.holds(text.as_bytes()), "{text}");
    }
    assert!(holds(&opened, BLOB) && holds(&opened, "Shop of Ada"), "the key opens them, or this test reads nothing");
    assert!(!holds(&opened, HASH), "the hash is nowhere, even with the key");
}

#[tokio::test]
async fn equal_entries_of_two_users_look_alike_nowhere() {
    let app = TestApp::open().await;
    for hash in ["ada", "bob"] {
        app.tries_to_add(hash, 1, vec![entry(BLOB, None)]).await.expect("it is added");
    }
    let mut vaults = app.store.records();
    vaults.retain(|(key, _)| key.name() == "vault");
    assert_eq!(vaults.len(), 2);
    assert_ne!(vaults[0].0.slot(), vaults[1].0.slot());
    assert_ne!(vaults[0].1, vaults[1].1);
}

#[tokio::test]
async fn what_was_removed_or_replaced_is_not_there_any_more() {
    let app = TestApp::open().await;
    let large = |text: &str| text.repeat(4_000);
    // More than fits into one record.
    let texts: Vec<String> = (10..60).map(|number| large(&number.to_string()[..1]) + &number.to_string()).collect();
    app.adds(HASH, &texts.iter().map(String::as_str).collect::<Vec<_>>()).await;
    let standing = app.store.records().len();
    app.replaces(HASH, &texts[0], &large("z"), None).await.expect("it is replaced");
    assert_eq!(app.store.records().len(), standing);
    app.removes(HASH, &[&texts[49]]).await;
    let (_, opened) = loot(&app);
    assert!(holds(&opened, &texts[1]) && !holds(&opened, &texts[0]) && !holds(&opened, &texts[49]));
}
