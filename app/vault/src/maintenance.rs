//! Vault maintenance: daily quota recount and expiry, and consistent reads for backups.

use std::collections::HashSet;
use std::time::Duration;

use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS, Transaction, records};
use postern_core::model::{TimeBounds, Timestamp};
use postern_core::port::{Content, Expect, Key, LoadedRecord, Revision, Scope, StoredValue};
use postern_core::seal::Sealer;

use super::error::UseCaseError;
use super::records::VaultRecord;
use super::service::{Vault, Vaults};
use super::tables::{self, VAULT, VaultKeys};

/// How often all vaults are swept. Each time the whole store is scanned.
const SWEEP_INTERVAL: Duration = Duration::from_hours(24);
const RETRY_INTERVAL: Duration = Duration::from_mins(10);

/// Sweeps all vaults at start and once a day, until `stop`.
pub async fn sweep_vaults(vaults: Vaults, stop: impl Future<Output = ()>) {
    let sweeping = async {
        loop {
            let wait = match vaults.sweep().await {
                Ok(_) => SWEEP_INTERVAL,
                Err(error) => {
                    tracing::warn!(%error, retry_minutes = RETRY_INTERVAL.as_secs() / 60, "vault sweep failed");
                    RETRY_INTERVAL
                }
            };
            tokio::time::sleep(wait).await;
        }
    };
    tokio::select! {
        () = sweeping => {}
        () = stop => {}
    }
}

impl Vaults {
    /// Recomputes total quota usage and deletes vaults idle for longer than `unused_ttl`. Returns the number deleted.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn sweep(&self) -> Result<usize, InternalError> {
        let now = self.backend.now();
        let store = &*self.backend.store;
        let idle_cutoff = self.idle_cutoff(now).await?;

        let key = tables::last_count();
        let records = &self.backend.records;
        let last_count = records.load(&key, now).await?;
        let reserved = self.quota.begin_count(store).await?;

        let mut usage = 0;
        let mut deleted = 0;
        let mut seen = HashSet::new();
        let mut scan = store.scan(Scope::Named(VAULT.to_owned()), now).await?;
        while let Some(values) = scan.next().await? {
            for value in values {
                let Some(record) = records.decrypt_scanned::<VaultRecord>(&value)? else { continue };
                // A scan may return a vault twice.
                if !seen.insert(value.key.slot().to_owned()) {
                    continue;
                }
                usage += record.usage;
                if let Some(cutoff) = idle_cutoff.filter(|cutoff| record.last_used_at <= *cutoff) {
                    let keys = VaultKeys::containing(&value.key);
                    deleted += usize::from(self.delete_unused(&keys, cutoff, now).await?);
                }
            }
        }

        // Compare-and-set ensures that only one of several concurrent sweeps corrects the quota.
        let expect = last_count.map_or(Expect::Absent, |(_, revision)| Expect::Revision(revision));
        if records.write(&key, expect, &now, None, now).await?.is_done() {
            self.quota.correct(store, reserved, usage).await?;
        }
        if deleted > 0 {
            tracing::info!(deleted, "unused vaults deleted");
        }
        Ok(deleted)
    }

    /// Returns the last-use cutoff for deleting idle vaults, or `None` if none can expire yet.
    async fn idle_cutoff(&self, now: Timestamp) -> Result<Option<Timestamp>, InternalError> {
        let records = &self.backend.records;
        let key = tables::expiry_enabled();
        let Some(ttl) = self.unused_ttl else {
            records.store.remove(&key, now).await?;
            return Ok(None);
        };

        let TimeBounds { earliest, latest, .. } = records.store.time_bounds(now);
        let since = match records.load(&key, now).await? {
            Some((at, _)) if at <= latest => at,
            _ => {
                records.put(&key, &latest, None, now).await?;
                latest
            }
        };
        Ok((earliest >= since + ttl).then_some(earliest - ttl))
    }

    /// Deletes a vault unless it was used meanwhile. Returns whether it was deleted.
    async fn delete_unused(
        &self,
        keys: &VaultKeys,
        idle_cutoff: Timestamp,
        now: Timestamp,
    ) -> Result<bool, InternalError> {
        let mut tx = Transaction::new(&self.backend.records, now);
        let found = tx.get(&keys.vault()).await?;
        let Some(original) = found.filter(|record| record.last_used_at <= idle_cutoff) else { return Ok(false) };
        match self.save(&mut tx, keys, &Vault::empty(original)).await {
            Ok(outcome) => Ok(outcome.is_done()),
            Err(UseCaseError::InternalError(error)) => Err(error),
            Err(UseCaseError::Refused(_)) => Ok(false),
        }
    }

    /// Returns the store keys of a vault's storage pages, or `None` if its record is unreadable.
    pub fn page_keys(sealer: &Sealer, key: &Key, record: &[u8]) -> Option<Vec<Key>> {
        let vault: VaultRecord = records::open(sealer, key, record).ok()?;
        let keys = VaultKeys::containing(key);
        Some(vault.pages.iter().map(|number| keys.page(*number).untyped()).collect())
    }

    /// Reloads each scanned vault's storage pages to get a consistent snapshot, since scans are not atomic. A lost page
    /// becomes an empty record, which a backup counts as damaged.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable, or a vault keeps changing while it is read.
    pub async fn with_pages(&self, values: Vec<StoredValue>) -> Result<Vec<StoredValue>, InternalError> {
        let mut complete = Vec::with_capacity(values.len());
        for StoredValue { key, content } in values {
            match content {
                Content::Record(record, None) if key.name() == VAULT => {
                    let keys = VaultKeys::containing(&key);
                    complete.extend(self.record_with_pages(&keys, record).await?);
                }
                // Skip storage pages: they are reloaded with their vault record above.
                _ if key.name().starts_with("vault/") => {}
                content => complete.push(StoredValue { key, content }),
            }
        }
        Ok(complete)
    }

    async fn record_with_pages(
        &self,
        keys: &VaultKeys,
        mut record: LoadedRecord,
    ) -> Result<Vec<StoredValue>, InternalError> {
        let records = &self.backend.records;
        let now = self.backend.now();
        for _ in 0..MAX_WRITE_ATTEMPTS {
            let vault = InternalError::skip_unreadable(records.open(&keys.vault(), &record.value).map(Some))?;
            let pages = vault.map_or_else(Vec::new, |vault| vault.pages);
            let page_keys: Vec<_> = pages.iter().map(|number| keys.page(*number).untyped()).collect();
            let found = records.store.load_each(&page_keys, now).await?;

            // A write that replaces a page also changes the root record. If that is unchanged, the page is lost.
            if found.iter().any(Option::is_none) {
                let Some(current) = records.store.load(&keys.vault(), now).await? else { return Ok(Vec::new()) };
                if current != record {
                    record = current;
                    continue;
                }
            }

            let placeholder = || LoadedRecord { value: Vec::new(), revision: Revision(0) };
            let found = found.into_iter().map(|page| page.unwrap_or_else(placeholder));
            let all = std::iter::once((keys.vault().untyped(), record)).chain(page_keys.into_iter().zip(found));
            return Ok(all.map(|(key, record)| StoredValue { key, content: Content::Record(record, None) }).collect());
        }
        Err(InternalError::Contended)
    }
}
