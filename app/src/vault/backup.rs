//! Vaults in a backup. A scan reads the record of a vault and its pages at different times, so that they may not belong
//! together.

use super::Vaults;
use super::keys::{SHARED_SLOT, VAULT, VaultRecordKeys};
use super::record::VaultRecord;
use postern_core::engine::{InternalError, TRIES, records};
use postern_core::port::{Content, Key, LoadedRecord, StoredValue};
use postern_core::seal::Sealer;

impl Vaults {
    /// Returns the keys of the pages that a vault's record refers to, or `None` if the record is unreadable.
    pub fn page_keys(sealer: &Sealer, key: &Key, record: &[u8]) -> Option<Vec<Key>> {
        let vault: VaultRecord = records::open(sealer, key, record).ok()?;
        let keys = VaultRecordKeys { slot: key.slot().to_owned() };
        Some(vault.pages.iter().map(|number| keys.page(*number)).collect())
    }

    /// Puts the pages of each vault behind its record. Other values stay as they are.
    pub async fn with_pages(&self, values: Vec<StoredValue>) -> Result<Vec<StoredValue>, InternalError> {
        let mut complete = Vec::with_capacity(values.len());
        for StoredValue { key, content } in values {
            match content {
                Content::Record(record, None) if key.name() == VAULT => {
                    let keys = VaultRecordKeys { slot: key.slot().to_owned() };
                    complete.extend(self.record_with_pages(&keys, record).await?);
                }
                // A page. Vaults of earlier versions have similar names in a slot of their own.
                _ if key.name().starts_with("vault/") && key.slot() != SHARED_SLOT => {}
                content => complete.push(StoredValue { key, content }),
            }
        }
        Ok(complete)
    }

    async fn record_with_pages(
        &self,
        keys: &VaultRecordKeys,
        mut record: LoadedRecord,
    ) -> Result<Vec<StoredValue>, InternalError> {
        let (records, now) = (&self.backend.records, self.now());
        for _ in 0..TRIES {
            let vault = InternalError::skip_unreadable(records.open(&keys.vault(), &record.value).map(Some))?;
            let pages = vault.map_or_else(Vec::new, |vault: VaultRecord| vault.pages);
            let places = pages.iter().map(|number| keys.page(*number));
            let places: Vec<_> = places.collect();
            let found: Option<Vec<_>> = records.store.load_each(&places, now).await?.into_iter().collect();
            if let Some(found) = found {
                let all = std::iter::once((keys.vault(), record)).chain(places.into_iter().zip(found));
                return Ok(all
                    .map(|(key, record)| StoredValue { key, content: Content::Record(record, None) })
                    .collect());
            }
            // A page was replaced after the record was read.
            match records.store.load(&keys.vault(), now).await? {
                Some(changed) => record = changed,
                None => return Ok(Vec::new()),
            }
        }
        Err(InternalError::Contended)
    }
}
