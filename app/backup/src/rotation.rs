//! Master key rotation: re-encrypts all records with the newest key.

use std::time::Duration;

use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, Result};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Expect, Key, LoadedRecord, Scope, StoredValue, Write, WriteOutcome};
use postern_core::seal::KeyAge;
use postern_identity::backend::MAX_CONCURRENT_WRITES;
use serde::{Deserialize, Serialize};

use super::master_keys::{KeyInUse, OLD_KEY_GRACE_PERIOD, is_sealed_by_client, is_sealed_by_portal, update};
use super::service::Maintenance;

/// Counts of the values processed by a key rotation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotationCounts {
    /// Records and logs that were re-encrypted.
    pub changed: u64,
    /// Values already encrypted with the newest key.
    pub newest: u64,
    /// Values encrypted with a client's API secret, which only an API key rotation re-encrypts.
    pub of_clients: u64,
    /// Values modified concurrently. The next pass retries them.
    pub contended: u64,
    /// Values that no master key can decrypt.
    pub unreadable: u64,
}

impl std::ops::AddAssign for RotationCounts {
    fn add_assign(&mut self, other: Self) {
        self.changed += other.changed;
        self.newest += other.newest;
        self.of_clients += other.of_clients;
        self.contended += other.contended;
        self.unreadable += other.unreadable;
    }
}

/// Maximum number of rotation passes. Concurrently modified records are retried in the next pass.
const MAX_PASSES: usize = 5;

impl Maintenance {
    /// Re-encrypts all records until a pass finds nothing to change, and then retires the older keys: at once if
    /// `drop_old`, else after [`OLD_KEY_GRACE_PERIOD`]. Returns `None` if records changed during every pass.
    /// `on_progress` is called after each page with the number of records re-encrypted so far.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn rotate_keys(&self, drop_old: bool, on_progress: impl Fn(u64)) -> Result<Option<RotationCounts>> {
        let grace = if drop_old { Duration::ZERO } else { OLD_KEY_GRACE_PERIOD };
        let mut changed = 0;
        for _ in 0..MAX_PASSES {
            let mut pass = RotationCounts::default();
            let mut pages = std::pin::pin!(self.reseal(grace).await?);
            while let Some(page) = pages.try_next().await? {
                pass += page;
                on_progress(changed + pass.changed);
            }
            changed += pass.changed;
            if pass.changed + pass.contended == 0 {
                // With `drop_old`, the old master key may be compromised, so retire it despite corrupt records.
                if drop_old || pass.unreadable == 0 {
                    self.retire_older_keys(grace).await?;
                }
                return Ok(Some(RotationCounts { changed, newest: pass.newest.saturating_sub(changed), ..pass }));
            }
        }
        Ok(None)
    }

    /// Re-encrypts all records with the newest master key, online and in batches. Safe to rerun after an interruption:
    /// up-to-date records are skipped.
    ///
    /// Skips records that expire within `grace`, the time for which the older keys are kept.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn reseal(&self, grace: Duration) -> Result<impl Stream<Item = Result<RotationCounts>>> {
        let mut scan = self.backend.store.scan(Scope::Everything, self.backend.now()).await?;
        scan.release_snapshot();
        Ok(stream::try_unfold(scan, move |mut scan| async move {
            let Some(values) = scan.next().await? else { return Ok(None) };
            let mut results = stream::iter(values)
                .map(|value| self.reencrypt_value(value, grace))
                .buffer_unordered(MAX_CONCURRENT_WRITES);
            let mut counts = RotationCounts::default();
            while let Some(value_counts) = results.try_next().await? {
                counts += value_counts;
            }
            Ok(Some((counts, scan)))
        }))
    }

    /// Schedules all but the newest master key for retirement after `grace`.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn retire_older_keys(&self, grace: Duration) -> Result<()> {
        let store = &*self.backend.store;
        let now = self.backend.now();
        let newest = self.backend.records.sealer.ids().swap_remove(0);
        let retire = |keys: &mut Vec<KeyInUse>| {
            for key in keys.iter_mut().filter(|key| key.id != newest) {
                key.until = Some(key.until.map_or(now + grace, |until| until.min(now + grace)));
            }
            keys.retain(|key| key.until.is_none_or(|until| now < until));
        };
        Ok(update(store, now, retire).await?)
    }

    async fn reencrypt_value(&self, value: StoredValue, grace: Duration) -> Result<RotationCounts, InternalError> {
        let mut counts = RotationCounts::default();
        let StoredValue { key, content } = value;
        let (ciphertext, expires_at) = match &content {
            Content::Record(record, expires_at) => (&record.value, *expires_at),
            // A log is re-encrypted if any of its entries uses an older key.
            Content::Log(entries, expires_at) => {
                let is_newest = |entry: &&Vec<u8>| self.backend.records.sealer.is_newest(entry);
                match entries.iter().find(|entry| !is_newest(entry)).or(entries.first()) {
                    Some(entry) => (entry, *expires_at),
                    None => return Ok(counts),
                }
            }
            Content::Attempts(..) | Content::Sum(_) => return Ok(counts),
        };

        let now = self.backend.now();
        let is_encrypted = is_sealed_by_portal(key.name()) || is_sealed_by_client(key.name());
        if !is_encrypted || expires_at.is_some_and(|expires_at| expires_at <= now + grace) {
            return Ok(counts);
        }

        match self.backend.records.sealer.age(ciphertext) {
            KeyAge::Newest => counts.newest += 1,
            KeyAge::Older => match self.reencrypt_content(&key, content, now).await {
                Ok(WriteOutcome::Done(())) => counts.changed += 1,
                Ok(WriteOutcome::Conflict) => counts.contended += 1,
                Err(error) if error.is_corruption() => counts.unreadable += 1,
                Err(error) => return Err(error),
            },
            KeyAge::Unknown if is_sealed_by_client(key.name()) => counts.of_clients += 1,
            KeyAge::Unknown => counts.unreadable += 1,
        }
        Ok(counts)
    }

    /// Re-encrypts a value, unless it has changed since it was read.
    async fn reencrypt_content(
        &self,
        key: &Key,
        content: Content,
        now: Timestamp,
    ) -> Result<WriteOutcome<()>, InternalError> {
        let records = &self.backend.records;
        let store = &self.backend.store;
        match content {
            Content::Record(LoadedRecord { value, revision }, expires_at) => {
                let ciphertext = records.reseal(key, &value)?;
                let write = Write::new(key.clone(), Expect::Revision(revision), ciphertext, expires_at);
                Ok(WriteOutcome::done_if(store.write(write, now).await?.is_done()))
            }
            Content::Log(entries, _) => {
                let ciphertext = entries.iter().map(|entry| records.reseal(key, entry));
                let ciphertext = ciphertext.collect::<Result<Vec<_>, _>>()?;
                Ok(store.replace_entries(key, &entries, &ciphertext).await?)
            }
            Content::Attempts(..) | Content::Sum(_) => Ok(WriteOutcome::Done(())),
        }
    }
}
