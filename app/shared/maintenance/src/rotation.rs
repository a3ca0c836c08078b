//! Master key rotation: re-encrypts all records with the newest key.

use std::time::Duration;

use derive_more::AddAssign;
use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, Result};
use postern_core::port::{Content, Expect, Key, LoadedRecord, Scope, StoredValue, Write, WriteOutcome};
use postern_core::seal::KeyAge;
use postern_identity::MAX_CONCURRENT_WRITES;
use serde::{Deserialize, Serialize};

use super::master_keys::{
    KeyInUse, OLD_KEY_GRACE_PERIOD, ciphertexts, is_sealed_by_api_secret, is_sealed_by_portal, update,
};
use super::service::Maintenance;

/// Counts of the values processed by a key rotation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, AddAssign)]
pub struct RotationCounts {
    /// Records and logs that were re-encrypted.
    pub changed: u64,
    /// Values already encrypted with the newest key.
    pub newest: u64,
    /// Values that are encrypted with the secret of an MFA API key instead of a master key. They are re-encrypted only
    /// when that API key is rotated.
    #[serde(rename = "of_clients")]
    pub of_api_keys: u64,
    /// Values modified concurrently. The next pass retries them.
    pub contended: u64,
    /// Values that no master key can decrypt.
    pub unreadable: u64,
}

/// Maximum number of rotation passes. Concurrently modified records are retried in the next pass.
const MAX_PASSES: usize = 5;

impl Maintenance {
    /// Re-encrypts all records with the newest master key, and then retires the older keys.
    ///
    /// The store is scanned repeatedly until a pass finds nothing to change. Returns `None` if records still changed
    /// during the last pass. The older keys are retired at once if `drop_old` is set, and otherwise after
    /// [`OLD_KEY_GRACE_PERIOD`]. `on_progress` is called after each page with the number of records re-encrypted so
    /// far.
    pub async fn rotate_keys(&self, drop_old: bool, on_progress: impl Fn(u64)) -> Result<Option<RotationCounts>> {
        let grace = if drop_old { Duration::ZERO } else { OLD_KEY_GRACE_PERIOD };
        let mut changed = 0;

        for _ in 0..MAX_PASSES {
            let mut pass = RotationCounts::default();
            let mut pages = std::pin::pin!(self.reseal().await?);
            while let Some(page) = pages.try_next().await? {
                pass += page;
                on_progress(changed + pass.changed);
            }

            changed += pass.changed;
            if pass.changed + pass.contended == 0 {
                // The older keys are retired even if some values are unreadable. No master key decrypts those values,
                // so keeping the older keys would not help.
                self.retire_older_keys(grace).await?;
                return Ok(Some(RotationCounts { changed, newest: pass.newest.saturating_sub(changed), ..pass }));
            }
        }
        Ok(None)
    }

    /// Re-encrypts all records with the newest master key, in batches and while the portal keeps running. It is safe to
    /// run again after an interruption, because records that are up to date are skipped.
    ///
    /// Values that are about to expire are included, since they may live on: a new entry extends the lifetime of a log,
    /// and a restore extends that of a record.
    pub async fn reseal(&self) -> Result<impl Stream<Item = Result<RotationCounts>>> {
        let mut scan =
            self.identity.backend.store.scan(Scope::Everything, self.identity.backend.time_bounds().earliest).await?;
        scan.release_snapshot();
        Ok(stream::try_unfold(scan, move |mut scan| async move {
            let Some(values) = scan.next().await? else { return Ok(None) };
            let mut results =
                stream::iter(values).map(|value| self.reencrypt_value(value)).buffer_unordered(MAX_CONCURRENT_WRITES);
            let mut counts = RotationCounts::default();
            while let Some(value_counts) = results.try_next().await? {
                counts += value_counts;
            }
            Ok(Some((counts, scan)))
        }))
    }

    /// Schedules all but the newest master key for retirement after `grace`.
    pub async fn retire_older_keys(&self, grace: Duration) -> Result<()> {
        let store = &*self.identity.backend.store;
        // Use the later of the clock and the settled time, so that a clock that is behind cannot shorten the grace
        // period.
        let now = self.identity.backend.time_bounds().latest;
        let newest = self.identity.backend.records.sealer.ids().swap_remove(0);
        let retire = |keys: &mut Vec<KeyInUse>| {
            for key in keys.iter_mut().filter(|key| key.id != newest) {
                key.until = Some(key.until.map_or(now + grace, |until| until.min(now + grace)));
            }
            keys.retain(|key| key.until.is_none_or(|until| now < until));
        };
        Ok(update(store, now, retire).await?)
    }

    async fn reencrypt_value(&self, value: StoredValue) -> Result<RotationCounts, InternalError> {
        let mut counts = RotationCounts::default();
        let StoredValue { key, content } = value;
        let is_of_api_key = is_sealed_by_api_secret(key.name());
        let mut entries = ciphertexts(&content).to_vec();
        if entries.is_empty() || !(is_of_api_key || is_sealed_by_portal(key.name())) {
            return Ok(counts);
        }

        // An unreadable log entry is left as it is, and the other entries of the log are still re-encrypted.
        let records = &self.identity.backend.records;
        for entry in &mut entries {
            match records.sealer.age(entry) {
                KeyAge::Newest => {}
                KeyAge::Unknown if is_of_api_key => counts.of_api_keys = 1,
                KeyAge::Older | KeyAge::Unknown => match records.reseal(&key, entry) {
                    Ok(resealed) => *entry = resealed,
                    Err(_) => counts.unreadable = 1,
                },
            }
        }

        if entries != ciphertexts(&content) {
            match self.replace_ciphertexts(key, content, entries).await? {
                WriteOutcome::Done(()) => counts.changed = 1,
                WriteOutcome::Conflict => counts.contended = 1,
            }
        } else if counts == RotationCounts::default() {
            counts.newest = 1;
        }
        Ok(counts)
    }

    /// Replaces the [`ciphertexts`] of a value, unless it has changed since it was read.
    async fn replace_ciphertexts(
        &self,
        key: Key,
        content: Content,
        resealed: Vec<Vec<u8>>,
    ) -> Result<WriteOutcome<()>, InternalError> {
        let store = &self.identity.backend.store;
        match content {
            Content::Record(LoadedRecord { revision, .. }, expires_at) => {
                let write = Write::new(key, Expect::Revision(revision), resealed.concat(), expires_at);
                Ok(WriteOutcome::done_if(
                    store.write(write, self.identity.backend.time_bounds().earliest).await?.is_done(),
                ))
            }
            Content::Log(entries, _) => Ok(store.replace_entries(&key, &entries, &resealed).await?),
            Content::Attempts(..) | Content::Sum(_) => Ok(WriteOutcome::Done(())),
        }
    }
}
