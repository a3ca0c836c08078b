//! Finds the damaged values in the store, meaning those that no master key can decrypt, and says which accounts they
//! belong to.

use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::sync::Arc;

use postern_core::engine::Result;
use postern_core::port::{Content, Key, LoadedRecord, Revision, Scan, Scope, StoredValue};
use postern_core::seal::Sealer;
use postern_identity::accounts::tables;
use postern_identity::people::People;

use super::master_keys::{ciphertexts, is_sealed_by_api_secret, is_sealed_by_portal};
use super::service::Maintenance;

/// The advice that tells an operator how to repair a [`DamagedRecord`].
pub const REPAIR_ADVICE: &str = "stop the portal and run `postern restore BACKUP_DIR --replace`, which replaces the \
    damaged record with its last intact copy from the backups and keeps everything else. If no backup has an intact \
    copy, add --partial to remove the record";

/// A record that cannot be read, or a log that has an unreadable entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DamagedRecord {
    pub key: Key,
    /// The address of the account that the record belongs to, if it can be found in the list of people.
    pub address: Option<String>,
}

impl fmt::Display for DamagedRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.address {
            Some(address) => write!(f, "{} of the account {address}", self.key),
            None => write!(f, "{}", self.key),
        }
    }
}

impl Maintenance {
    /// Tries to decrypt every long-lived value in the store, and returns the values that cannot be decrypted.
    pub async fn damaged_records(&self) -> Result<Vec<DamagedRecord>> {
        let now = self.identity.now();
        let sealer = &self.identity.backend.records.sealer;

        let mut keys = BTreeSet::new();
        let mut scan = self.identity.backend.store.scan(Scope::Everything, now).await?;
        while let Some(mut values) = scan.next().await? {
            values.retain(|value| value.is_long_lived(now) && is_damaged(sealer, &value.key, &value.content));
            keys.extend(values.into_iter().map(|value| value.key));
        }
        keys.extend(placeholders(&*scan).into_iter().map(|value| value.key));
        drop(scan);

        let mut addresses = HashMap::new();
        if !keys.is_empty() {
            let people = People::new(Arc::clone(&self.identity.backend));
            // An error is ignored, because the list of people may itself be damaged. The record is then identified by
            // its key alone.
            let _ = people.for_each(|id, row| drop(addresses.insert(id, row.address.clone()))).await;
        }

        let address_of = |key: &Key| addresses.get(&tables::owner(key)?).cloned();
        Ok(keys.into_iter().map(|key| DamagedRecord { address: address_of(&key), key }).collect())
    }
}

/// Returns whether a value is known to be damaged.
///
/// The records of an MFA API key are encrypted with its API secret, which Postern does not have, so they cannot be
/// tested. They count as damaged only if they are empty [`placeholders`].
pub fn is_damaged(sealer: &Sealer, key: &Key, content: &Content) -> bool {
    let mut parts = ciphertexts(content).iter();
    if is_sealed_by_portal(key.name()) {
        parts.any(|part| sealer.open(key, part).is_err())
    } else {
        is_sealed_by_api_secret(key.name()) && parts.any(Vec::is_empty)
    }
}

/// Returns an empty placeholder for each encrypted record that a scan skipped as damaged, so that the loss is visible
/// in a backup.
pub fn placeholders(scan: &dyn Scan) -> Vec<StoredValue> {
    let mut keys = scan.damaged_keys();
    keys.retain(|key| is_sealed_by_portal(key.name()) || is_sealed_by_api_secret(key.name()));
    keys.into_iter().map(placeholder).collect()
}

/// Returns an empty record, which a backup has in place of a record that is damaged or lost.
pub fn placeholder(key: Key) -> StoredValue {
    StoredValue { key, content: Content::Record(LoadedRecord { value: Vec::new(), revision: Revision(0) }, None) }
}
