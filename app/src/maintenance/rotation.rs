//! Master key rotation: seals all records with the newest key.

use std::time::Duration;

use futures::stream::{self, Stream, StreamExt as _, TryStreamExt as _};
use serde::{Deserialize, Serialize};

use super::master_keys::{KeyInUse, OLD_KEY_GRACE_PERIOD, is_sealed_by_client, is_sealed_by_portal, update};
use super::service::Maintenance;
use crate::backend::WRITES_AT_ONCE;
use postern_core::engine::{Answer, InternalError};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Expect, Key, LoadedRecord, Scope, StoredValue, Write, WriteOutcome};
use postern_core::seal::KeyAge;

/// What a part of a rotation did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotationCounts {
    /// Records and logs that were sealed again.
    pub changed: u64,
    /// Those that the newest key had sealed already.
    pub newest: u64,
    /// Those that are sealed with the API secret of a client, which only a rotation of that key changes.
    pub of_clients: u64,
    /// Those that changed meanwhile. Another pass finds them.
    pub contended: u64,
    /// Those that none of the portal's keys opens.
    pub unreadable: u64,
}

impl std::ops::AddAssign for RotationCounts {
    fn add_assign(&mut self, more: Self) {
        self.changed += more.changed;
        self.newest += more.newest;
        self.of_clients += more.of_clients;
        self.contended += more.contended;
        self.unreadable += more.unreadable;
    }
}

/// Records that change during one pass over the store are left to the next.
const MAX_PASSES: usize = 5;

impl Maintenance {
    /// Re-encrypts all records until a pass finds nothing to change, and then retires the older keys: at once if
    /// `drop_old`, else after [`OLD_KEY_GRACE_PERIOD`]. Returns `None` if records changed during every pass.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn rotate_keys(&self, drop_old: bool, on_page: impl Fn()) -> Answer<Option<RotationCounts>> {
        let grace = if drop_old { Duration::ZERO } else { OLD_KEY_GRACE_PERIOD };
        let mut changed = 0;
        for _ in 0..MAX_PASSES {
            let (mut pass, mut pages) = (RotationCounts::default(), std::pin::pin!(self.reseal(grace).await?));
            while let Some(page) = pages.try_next().await? {
                pass += page;
                on_page();
            }
            changed += pass.changed;
            if pass.changed + pass.contended == 0 {
                // A corrupt record is no reason to keep a leaked key.
                if drop_old || pass.unreadable == 0 {
                    self.retire_older_keys(grace).await?;
                }
                return Ok(Some(RotationCounts { changed, newest: pass.newest.saturating_sub(changed), ..pass }));
            }
        }
        Ok(None)
    }

    /// Seals all records with the newest master key, page by page. Requests are served meanwhile. An interrupted
    /// rotation continues where it ended, because records that are sealed already are left as they are.
    ///
    /// Skips records that expire within `grace`, the time for which the older keys are kept.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn reseal(&self, grace: Duration) -> Answer<impl Stream<Item = Answer<RotationCounts>>> {
        let scan = self.backend.store.scan(Scope::Everything, self.backend.now()).await?;
        Ok(stream::try_unfold(scan, move |mut scan| async move {
            let Some(values) = scan.next().await? else { return Ok(None) };
            let mut resealed =
                stream::iter(values).map(|value| self.reseal_one(value, grace)).buffer_unordered(WRITES_AT_ONCE);
            let mut counts = RotationCounts::default();
            while let Some(one) = resealed.try_next().await? {
                counts += one;
            }
            Ok(Some((counts, scan)))
        }))
    }

    /// Records that the older keys are not needed after `grace`.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn retire_older_keys(&self, grace: Duration) -> Answer<()> {
        let (store, now) = (&*self.backend.store, self.backend.now());
        let newest = self.backend.records.sealer.ids().swap_remove(0);
        let retire = |keys: &mut Vec<KeyInUse>| {
            for key in keys.iter_mut().filter(|key| key.id != newest) {
                key.until = Some(key.until.map_or(now + grace, |until| until.min(now + grace)));
            }
            keys.retain(|key| key.until.is_none_or(|until| now < until));
        };
        Ok(update(store, now, retire).await?)
    }

    async fn reseal_one(&self, value: StoredValue, grace: Duration) -> Result<RotationCounts, InternalError> {
        let mut counts = RotationCounts::default();
        let StoredValue { key, content } = value;
        let (sealed, ends) = match &content {
            Content::Record(record, ends) => (&record.value, *ends),
            // One entry that an older key has sealed is enough.
            Content::Log(entries, ends) => {
                let is_newest = |entry: &&Vec<u8>| self.backend.records.sealer.is_newest(entry);
                match entries.iter().find(|entry| !is_newest(entry)).or(entries.first()) {
                    Some(entry) => (entry, *ends),
                    None => return Ok(counts),
                }
            }
            Content::Attempts(..) | Content::Sum(_) => return Ok(counts),
        };
        let now = self.backend.now();
        let is_sealed = is_sealed_by_portal(key.name()) || is_sealed_by_client(key.name());
        if !is_sealed || ends.is_some_and(|ends| ends <= now + grace) {
            return Ok(counts);
        }
        match self.backend.records.sealer.age(sealed) {
            KeyAge::Newest => counts.newest += 1,
            KeyAge::Older => match self.reseal_content(&key, content, now).await {
                Ok(true) => counts.changed += 1,
                Ok(false) => counts.contended += 1,
                Err(error) if error.is_damage() => counts.unreadable += 1,
                Err(error) => return Err(error),
            },
            KeyAge::Unknown if is_sealed_by_client(key.name()) => counts.of_clients += 1,
            KeyAge::Unknown => counts.unreadable += 1,
        }
        Ok(counts)
    }

    /// Returns `false` if the value has changed since it was read.
    async fn reseal_content(&self, key: &Key, content: Content, now: Timestamp) -> Result<bool, InternalError> {
        let (records, store) = (&self.backend.records, &self.backend.store);
        match content {
            Content::Record(LoadedRecord { value, revision }, ends) => {
                let sealed = records.seal_again(key, &value)?;
                let write = Write::new(key.clone(), Expect::Revision(revision), sealed, ends);
                Ok(matches!(store.write(write, now).await?, WriteOutcome::Done(_)))
            }
            Content::Log(entries, _) => {
                let sealed = entries.iter().map(|entry| records.seal_again(key, entry));
                let sealed = sealed.collect::<Result<Vec<_>, _>>()?;
                Ok(store.replace_entries(key, &entries, &sealed).await?)
            }
            Content::Attempts(..) | Content::Sum(_) => Ok(true),
        }
    }
}
