//! What an attacker can read with a store dump and the master key, but no API secret.

use std::collections::BTreeMap;

use postern_core::port::Key;
use postern_core::seal::Sealer;
use postern_testing::Authenticator;

use crate::harness::{ResultExt, TestApp, masters};
use crate::mfa_api::setup::{SHOP, TestApiKey};

/// Returns each record's store key, raw value and, if the master key decrypts it, plaintext.
fn dump(app: &TestApp) -> BTreeMap<Key, Vec<Vec<u8>>> {
    let sealer = Sealer::new(&masters(&[1])).expect("a key");
    let read = |(key, value): (Key, Vec<u8>)| {
        let decrypted = sealer.open(&key, &value).map_or_default(|plain| plain.to_vec());
        let names = [key.slot().as_bytes().to_vec(), key.name().as_bytes().to_vec()];
        (key, [vec![value, decrypted], names.to_vec()].concat())
    };
    app.store.records().into_iter().map(read).collect()
}

fn contains(dump: &BTreeMap<Key, Vec<Vec<u8>>>, secret: &[u8]) -> bool {
    dump.values().flatten().any(|text| text.windows(secret.len()).any(|window| window == secret))
}

/// The master key decrypts only the record of the API key.
#[tokio::test]
async fn attacker_with_a_store_dump_and_the_master_key_cannot_read_user_data() {
    let service = TestApiKey::start().await;
    let phone = service.totp_user().await;
    let mut key = Authenticator::new(77);
    let id = service.register(SHOP, None, &mut key).await.done();
    service.start_login(SHOP, &id).await.done();
    service.start_registration(SHOP, Some(id)).await.done();

    let dump = dump(&service.app);

    assert!(contains(&dump, service.key.as_bytes()), "the API key record should be readable");
    let secret = data_encoding::BASE64.decode(service.secret.as_bytes()).expect("base64");
    for (label, sensitive) in [
        ("the API secret", service.secret.as_bytes()),
        ("the API secret's bytes", &secret),
        ("a TOTP secret", phone.key.as_slice()),
        ("a label", b"Byron"),
        ("a user's name", b"byron"),
        ("a user", phone.id.to_string().as_bytes()),
        ("a user's bytes", phone.id.as_bytes()),
        ("another user", id.to_string().as_bytes()),
        ("a credential id", &key.id),
        ("a credential id in text", data_encoding::BASE64URL_NOPAD.encode(&key.id).as_bytes()),
        ("a relying party", b"shop.example"),
    ] {
        assert!(!contains(&dump, sensitive), "{label} can be read");
    }
}

#[tokio::test]
async fn rotating_an_api_key_without_users_moves_nothing() {
    let service = TestApiKey::start().await;
    service.totp_user().await;
    let before = service.app.store.records().len();
    let other = service.app.service(crate::mfa_api::setup::ADA).await;
    let rotation = other.rotate_to(&service).await.done();
    assert_eq!(rotation, postern_mfa_api::Rotation::default());
    assert!(service.app.store.records().len() >= before);
}
