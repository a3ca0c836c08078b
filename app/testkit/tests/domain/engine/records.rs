//! Typed, encrypted records, and updates by compare-and-set.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::sync::Arc;

use postern_core::engine::records::open;
use postern_core::engine::{InternalError, KIB, MAX_WRITE_ATTEMPTS, RecordKey, Records};
use postern_core::model::{Account, Language, Secret, Timestamp, User};
use postern_core::port::{Content, LoadedRecord, Revision, StoredValue};
use postern_core::seal::Sealer;
use postern_testing::{MemoryStore, SeededEntropy};

const NOW: Timestamp = Timestamp::from_secs(1_000);

pub(super) fn records() -> Records {
    Records {
        store: Arc::<MemoryStore>::default(),
        sealer: Arc::new(Sealer::new(&[Secret::new([1; 32])]).expect("a key")),
        entropy: Arc::new(SeededEntropy::new(1)),
    }
}

/// Increments a stored counter, simulating `conflicts` concurrent increments between load and write.
async fn add_one(records: &Records, mut conflicts: u32) -> Result<u32, InternalError> {
    let key = RecordKey::new("slot", "user", KIB);
    let mut update = records.update::<u32>(&key, NOW);
    loop {
        let sum = update.load().await?.unwrap_or_default() + 1;
        if conflicts > 0 {
            conflicts -= 1;
            records.put(&key, &sum, None, NOW).await?;
        }
        if update.write(&sum, None).await?.is_done() {
            return Ok(sum);
        }
    }
}

#[tokio::test]
async fn conflicting_update_reloads_and_retries() {
    let records = records();
    assert_eq!(add_one(&records, 0).await.expect("a sum"), 1);
    assert_eq!(add_one(&records, 3).await.expect("a sum"), 5);
    assert!(matches!(add_one(&records, MAX_WRITE_ATTEMPTS).await, Err(InternalError::Contended)));
}

#[tokio::test]
async fn delete_fails_if_record_changed_since_load() {
    let records = records();
    let key = RecordKey::new("slot", "user", KIB);
    add_one(&records, 0).await.expect("a sum");
    let mut update = records.update::<u32>(&key, NOW);
    update.load().await.expect("a record");

    add_one(&records, 0).await.expect("a sum");
    assert!(update.delete().await.expect("a store").is_conflict());

    update.load().await.expect("a record");
    assert!(update.delete().await.expect("a store").is_done());
    assert!(update.load().await.expect("a store").is_none());
}

#[tokio::test]
async fn create_fails_and_keeps_an_existing_record() {
    let records = records();
    let key = RecordKey::new("slot", "user", KIB);
    records.create(&key, &1, None, NOW).await.expect("a new record");

    assert!(matches!(records.create(&key, &2, None, NOW).await, Err(InternalError::Contended)));
    assert_eq!(records.take(&key, NOW).await.expect("a store"), Some(1));
}

#[tokio::test]
async fn load_each_preserves_key_order() {
    let records = records();
    let keys = ["note", "user"].map(|name| RecordKey::new("slot", name, KIB));
    add_one(&records, 0).await.expect("a sum");
    assert_eq!(records.load_each::<u32>(&keys, NOW).await.expect("a store"), [None, Some(1)]);
}

#[test]
fn scanned_value_is_skipped_unless_it_is_a_readable_record() {
    let records = records();
    let key = RecordKey::new("slot", "user", KIB);
    let record = |value| Content::Record(LoadedRecord { value, revision: Revision(1) }, None);

    let sealed = records.seal(&key, &7).expect("a record");

    for (content, expected) in [(record(sealed), Some(7)), (record(vec![0]), None), (Content::Sum(7), None)] {
        let value = StoredValue { key: key.untyped(), content };
        assert_eq!(records.decrypt_scanned::<u32>(&value).expect("no error"), expected);
    }
}

#[test]
fn re_encrypted_record_is_readable_without_the_old_master_key() {
    let key = RecordKey::new("slot", "user", KIB);
    let old = records().seal(&key, &7).expect("a record");
    let master_keys = [Secret::new([2; 32]), Secret::new([1; 32])];
    let rotated = Records { sealer: Arc::new(Sealer::new(&master_keys).expect("keys")), ..records() };
    let new = rotated.reseal(&key, &old).expect("a record");
    assert_eq!(open::<u32>(&Sealer::with_key(&master_keys[0]), &key, &new).expect("a record"), 7);
}

#[test]
fn oversized_record_is_rejected() {
    let records = records();
    for max_bytes in [KIB, 48 * KIB] {
        let key = RecordKey::new("slot", "note", max_bytes);
        // MessagePack adds a 3-byte header to strings of this length.
        let largest = "x".repeat(max_bytes - 3);
        records.seal(&key, &largest).expect("a record");

        let larger = records.seal(&key, &(largest + "x"));
        assert!(matches!(larger, Err(InternalError::TooLarge { bytes, .. }) if bytes == max_bytes + 1), "{larger:?}");
    }
}

/// Tests the rules of "Record layout" in `docs/develop/architecture.md`.
#[test]
fn unknown_and_missing_optional_fields_are_accepted() {
    let now = Timestamp::from_secs(1_000);
    let account = Account::new("ada".parse().expect("a name"), Language::English, now);
    let user = User { account: Some(account), ..User::default() };
    let mut record = serde_json::to_value(&user).expect("JSON");
    record.as_object_mut().expect("a record").remove("subject");
    record["field_of_a_newer_version"] = 1.into();

    let stored = rmp_serde::to_vec_named(&record).expect("MessagePack");
    let decoded: User = rmp_serde::from_slice(&stored).expect("a readable record");
    let account = decoded.account.expect("an account");
    assert_eq!((account.created_at, account.sign_in_epoch), (now, 0));
    assert!(decoded.subject.is_none() && account.former_addresses(now).count() == 0);
}
