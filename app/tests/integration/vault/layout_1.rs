//! Vaults that earlier versions stored: an index and a record for each entry, in the slot of all vaults.

use postern_app::vault::VaultRefusal;
use postern_core::port::{Expect, Key, Store as _, Tally, Write};
use postern_core::seal::Sealer;
use postern_core::testing::SeededEntropy;
use serde::Serialize;
use serde_bytes::ByteArray;

use crate::vault::app::{LIGHT, TestApp, entry, master};

/// Stores a vault as earlier versions did.
async fn store(app: &TestApp, hash: &str, texts: &[(&str, Option<&str>)]) {
    store_in(app, &slot(app, hash).await, texts).await;
}

async fn store_in(app: &TestApp, slot: &str, texts: &[(&str, Option<&str>)]) {
    let index: Vec<_> = (0..).zip(texts).map(|(number, _)| (ByteArray::new([number; 16]), 512_u32)).collect();
    for ((tag, _), (text, name)) in index.iter().zip(texts) {
        let tag = data_encoding::BASE64URL_NOPAD.encode(&**tag);
        write(app, Key::new("vaults", format_args!("vault/{slot}/{tag}")), &entry(text, *name)).await;
    }
    write(app, Key::new("vaults", format_args!("vault/{slot}")), &index).await;
    write(app, Key::new(slot, "vault-opened"), &app.now()).await;
    let by = i64::try_from(texts.len()).expect("few") * 512;
    app.store.tally(&Tally { key: Key::new("vaults", "weight"), by, most: u64::MAX }).await.expect("a store");
}

/// Returns the slot of a user's vault, which no test could compute.
async fn slot(app: &TestApp, hash: &str) -> String {
    app.adds(hash, &["x"]).await;
    let vaults = app.store.records();
    let (key, _) = vaults.iter().find(|(key, _)| key.name() == "vault").expect("a vault");
    app.removes(hash, &["x"]).await;
    app.store.delete(key, Expect::Anything, app.now()).await.expect("a store");
    key.slot().to_owned()
}

async fn write(app: &TestApp, key: Key, value: &impl Serialize) {
    let plain = rmp_serde::to_vec_named(value).expect("bytes");
    let sealed = Sealer::new(&[master()]).expect("a key").seal(&key, &plain, &SeededEntropy::new(7));
    app.store.write(Write::new(key, Expect::Anything, sealed, None), app.now()).await.expect("a store");
}

/// Returns the names of all records of vaults.
fn records(app: &TestApp) -> Vec<String> {
    let records = app.store.keys(app.now()).into_iter().map(|key| key.name().to_owned());
    records.filter(|name| name == "vault" || name.starts_with("vault/") || name == "vault-opened").collect()
}

#[tokio::test]
async fn vault_of_an_earlier_version_is_converted_when_it_is_used() {
    let app = TestApp::within(3 * LIGHT).await;
    store(&app, "ada", &[("a", Some("Bank")), ("b", None)]).await;
    assert_eq!(app.lists("ada").await.expect("a list"), ["a=Bank", "b"]);
    assert_eq!(app.replaces("ada", "b", "c", None).await, Ok("c".to_owned()));
    app.adds("ada", &["d"]).await;
    assert_eq!(
        app.tries_to_add("ada", 1, vec![entry("e", None)]).await.expect_err("no room"),
        VaultRefusal::VaultsFull
    );
    assert_eq!(app.removes("ada", &["a", "c", "d"]).await, 3);
    assert_eq!(app.lists("ada").await, Err(VaultRefusal::NoVault), "it does not come back");
}

#[tokio::test]
async fn entries_that_an_older_instance_adds_later_are_taken_over() {
    let app = TestApp::open().await;
    store(&app, "ada", &[("a", None)]).await;
    assert_eq!(app.lists("ada").await.expect("a list"), ["a"]);
    app.adds("ada", &["b"]).await;
    let slot = app.store.keys(app.now()).into_iter().find(|key| key.name() == "vault").expect("a vault");
    store_in(&app, slot.slot(), &[("b", None), ("c", None)]).await;
    app.vaults.sweep().await.expect("a sweep");
    assert_eq!(app.lists("ada").await.expect("a list"), ["a", "b", "c"]);
}

#[tokio::test]
async fn sweep_converts_vaults_that_nobody_uses() {
    let app = TestApp::open().await;
    store(&app, "ada", &[("a", None), ("b", None)]).await;
    assert_eq!(records(&app).len(), 4);
    app.vaults.sweep().await.expect("a sweep");
    assert_eq!(records(&app), ["vault"]);
    assert_eq!(app.lists("ada").await.expect("a list"), ["a", "b"]);
}

#[tokio::test]
async fn conversion_that_was_interrupted_loses_nothing() {
    for call in 0..8 {
        let app = TestApp::open().await;
        store(&app, "ada", &[("a", None), ("b", None)]).await;
        app.store.fail_after(call);
        let _ = app.vaults.sweep().await;
        app.store.set_down(false);
        app.vaults.sweep().await.expect("a sweep");
        assert_eq!(app.lists("ada").await.expect("a list"), ["a", "b"], "call {call}");
        assert_eq!(records(&app), ["vault"], "call {call}");
    }
}
