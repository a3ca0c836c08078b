//! Tracks which master keys are in use, so that startup fails if one is missing.

use std::time::Duration;

use postern_core::model::{ADDRESS_RESTORE_PERIOD, Timestamp};
use postern_core::port::{Content, Expect, Key, Store, StoreError, Write, WriteOutcome};
use postern_core::seal::Sealer;
use postern_identity::portal_key;
use serde::{Deserialize, Serialize};

use super::version::OpenError;

/// How long an old master key must stay configured after a rotation. Sessions, emails and links are not re-encrypted,
/// so they still need the old key. The period is one day longer than the time that an owner has to undo a change of
/// address.
pub const OLD_KEY_GRACE_PERIOD: Duration = Duration::from_hours(OLD_KEY_GRACE_DAYS * 24);
/// [`OLD_KEY_GRACE_PERIOD`] in days, for messages.
pub const OLD_KEY_GRACE_DAYS: u64 = 8;

const _: () = assert!(OLD_KEY_GRACE_PERIOD.as_secs() > ADDRESS_RESTORE_PERIOD.as_secs());

/// Name prefixes of records encrypted with an API secret.
const API_KEY_RECORD_KINDS: [&str; 4] = ["totp", "keys", "credential", "rotation"];

/// The name prefixes of the values that a key rotation and a restore must not try to decrypt. These values are written
/// without a `RecordKey`. If a prefix is missing from this list, its values are wrongly reported as unreadable.
const RAW_KINDS: [&str; 13] = [
    // These values are not encrypted.
    "checkpoints",
    "data-loss",
    "deletions",
    "instance",
    "master-keys",
    "probe",
    "quorum-over",
    "rebuild-needed",
    "restored",
    "version",
    // These values are re-encrypted when the store is opened.
    "canary",
    "lookup-key",
    // This is a session, which is not re-encrypted and ends when its master key is removed.
    "record",
];

pub(super) fn kind(name: &str) -> &str {
    name.split(['/', ':']).next().unwrap_or(name)
}

pub(super) fn is_sealed_by_api_secret(name: &str) -> bool {
    API_KEY_RECORD_KINDS.contains(&kind(name))
}

/// Returns whether records and log entries with this name are encrypted with a master key. That is the default, so a
/// rotation cannot overlook a new kind of record.
pub fn is_sealed_by_portal(name: &str) -> bool {
    !RAW_KINDS.contains(&kind(name)) && !is_sealed_by_api_secret(name)
}

/// Returns the separately encrypted parts of a value: a record's single ciphertext, or each entry of a log. Counters
/// have none.
pub(super) fn ciphertexts(content: &Content) -> &[Vec<u8>] {
    match content {
        Content::Record(record, _) => std::slice::from_ref(&record.value),
        Content::Log(entries, _) => entries,
        Content::Attempts(..) | Content::Sum(_) => &[],
    }
}

/// A master key that stored records depend on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct KeyInUse {
    /// The hex-encoded key ID embedded in each encrypted record.
    pub id: String,
    /// End of a retired key's grace period. `None` if not retired.
    pub until: Option<Timestamp>,
}

pub fn list_key() -> Key {
    portal_key("master-keys")
}

async fn load(store: &dyn Store, now: Timestamp) -> Result<(Vec<KeyInUse>, Expect), StoreError> {
    Ok(match store.load(&list_key(), now).await? {
        Some(found) => (serde_json::from_slice(&found.value).unwrap_or_default(), Expect::Revision(found.revision)),
        None => (Vec::new(), Expect::Absent),
    })
}

/// Fails if `sealer` lacks a master key that is still in use.
pub async fn check_keys(store: &dyn Store, sealer: &Sealer, now: Timestamp) -> Result<(), OpenError> {
    check_key_ids(required_key_ids(store, now).await?, sealer)
}

/// Returns the IDs of the master keys that are still in use.
pub(super) async fn required_key_ids(store: &dyn Store, now: Timestamp) -> Result<Vec<String>, StoreError> {
    let (keys, _) = load(store, now).await?;
    Ok(ids_in_use(keys, now))
}

/// Returns whether `sealer` has all the master keys that were in use at `time`, according to a backup's `list` of them.
pub fn has_keys_for(list: Option<Content>, sealer: &Sealer, time: Timestamp) -> bool {
    let Some(Content::Record(list, _)) = list else { return true };
    let keys = serde_json::from_slice(&list.value).unwrap_or_default();
    check_key_ids(ids_in_use(keys, time), sealer).is_ok()
}

fn ids_in_use(keys: Vec<KeyInUse>, now: Timestamp) -> Vec<String> {
    keys.into_iter().filter(|key| key.until.is_none_or(|until| now < until)).map(|key| key.id).collect()
}

/// Fails if `sealer` lacks one of the `required` master keys.
pub(super) fn check_key_ids(required: Vec<String>, sealer: &Sealer) -> Result<(), OpenError> {
    let missing: Vec<String> = required.into_iter().filter(|id| !sealer.ids().contains(id)).collect();
    if missing.is_empty() {
        return Ok(());
    }
    Err(OpenError::MasterKeyMissing { ids: missing.join(", "), grace_days: OLD_KEY_GRACE_DAYS })
}

/// Updates the master key list by compare-and-set, retrying on conflict.
pub(super) async fn update(
    store: &dyn Store,
    now: Timestamp,
    change: impl Fn(&mut Vec<KeyInUse>) + Send,
) -> Result<(), StoreError> {
    loop {
        let (mut keys, expect) = load(store, now).await?;
        let before = keys.clone();
        change(&mut keys);
        if keys == before {
            return Ok(());
        }
        let value = serde_json::to_vec(&keys).unwrap_or_default();
        if let WriteOutcome::Done(_) = store.write(Write::new(list_key(), expect, value, None), now).await? {
            return Ok(());
        }
    }
}

/// Returns whether the stored list of master keys marks the newest key as in use.
pub(super) fn has_newest(list: &[u8], sealer: &Sealer) -> bool {
    let keys: Vec<KeyInUse> = serde_json::from_slice(list).unwrap_or_default();
    keys.iter().any(|key| key.until.is_none() && sealer.ids().first() == Some(&key.id))
}

/// Marks the newest master key as in use. If there is no list yet, all configured keys are assumed to be in use.
pub(super) async fn register_newest(store: &dyn Store, sealer: &Sealer, now: Timestamp) -> Result<(), StoreError> {
    let ids = sealer.ids();
    update(store, now, |keys| {
        let in_use = if keys.is_empty() { &ids[..] } else { &ids[..1] };
        for id in in_use {
            match keys.iter_mut().find(|key| key.id == *id) {
                Some(key) => key.until = None,
                None => keys.push(KeyInUse { id: id.clone(), until: None }),
            }
        }
    })
    .await
}
