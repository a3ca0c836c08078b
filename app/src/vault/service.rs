//! Lists, adds, replaces and removes the entries of a vault, within rate limits by network.

use std::sync::Arc;
use std::time::Duration;

use super::entry::{EncSecret, Entry, MAX_ENTRIES, Replacement, UserHash};
use super::error::{Result, VaultRefusal};
use super::quota::Quota;
use super::records::{Contents, PageChanges, VAULT, VaultKeys, VaultRecord, random};
use crate::backend::Backend;
use postern_core::engine::{InternalError, Update};
use postern_core::model::{Network, Timestamp};
use postern_core::port::{Count, SideEffects, Window};

/// The default storage quota of all vaults together.
const DEFAULT_MAX_BYTES: u64 = 512 << 20;

/// The maximum number of new vaults from one network.
const NEW_VAULTS: Window = Window { limit: 10, span: Duration::from_hours(1) };

/// The maximum number of requests from one network for vaults that do not exist. A user hash has 128 bits and cannot be
/// guessed, so the limit protects against load.
const UNKNOWN_VAULTS: Window = Window { limit: 600, span: Duration::from_hours(1) };

/// Growth is counted in units of this many bytes. Small additions are mostly not counted at all, so that not every
/// request from a network writes the same record.
const GROWTH_UNIT_BYTES: u64 = 256 << 10;

/// 16 MiB a day: three times the largest vault, so that no network fills the store within days. Removing entries does
/// not reduce the count.
const GROWTH_LIMIT: Window = Window { limit: 64, span: Duration::from_hours(24) };

/// How precisely a vault records when it was last used.
const TOUCH_INTERVAL: Duration = Duration::from_hours(24);

/// The entries of a vault after some were added.
#[derive(Debug)]
pub struct AddOutcome {
    /// Whether the vault was created.
    pub user_created: bool,
    pub entries: Vec<Entry>,
}

/// A vault to be changed.
pub(super) struct Vault {
    pub contents: Contents,
    /// The record that was loaded, without its entries.
    pub original: VaultRecord,
}

impl Vault {
    pub fn empty(original: VaultRecord) -> Self {
        Self { contents: Contents::default(), original }
    }
}

/// The use cases of vaults.
#[derive(Clone)]
pub struct Vaults {
    pub(super) backend: Arc<Backend>,
    pub(super) quota: Arc<Quota>,
    /// How long an unused vault is kept; `None` means forever.
    pub(super) unused_ttl: Option<Duration>,
}

impl Vaults {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, quota: Arc::new(Quota::new(DEFAULT_MAX_BYTES)), unused_ttl: None }
    }

    /// Sets the maximum usage of all vaults together, in bytes.
    #[must_use]
    pub fn with_max_bytes(self, max_bytes: u64) -> Self {
        Self { quota: Arc::new(Quota::new(max_bytes)), ..self }
    }

    /// Sets after which time without use [`sweep`](Self::sweep) deletes a vault; `None` keeps vaults forever.
    #[must_use]
    pub fn with_unused_ttl(self, ttl: Option<Duration>) -> Self {
        Self { unused_ttl: ttl, ..self }
    }

    /// Returns the entries of a vault, in the order in which they were added.
    ///
    /// # Errors
    ///
    /// [`VaultRefusal::NoVault`], or [`VaultRefusal::TooManyUnknown`] after too many of those from the network.
    pub async fn list(&self, user: &UserHash, network: Network) -> Result<Vec<Entry>> {
        let (keys, now) = (self.keys(user), self.backend.now());
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        let Some(vault) = self.load(&keys, &mut update, now).await? else {
            return Err(self.refuse_unknown(network).await?.into());
        };
        if self.needs_touch(&vault, now) {
            // On a conflict, another request has written the vault.
            self.save(&keys, &update, &vault, now).await?;
        }
        Ok(vault.contents.into_entries())
    }

    /// Adds entries, and creates the vault if there is none. An entry that exists gets its new name. If an entry occurs
    /// several times, its last name counts.
    ///
    /// # Errors
    ///
    /// Refuses if the vault or the storage quota is full, or the network exceeds a rate limit.
    pub async fn add(&self, user: &UserHash, network: Network, entries: Vec<Entry>) -> Result<AddOutcome> {
        let (keys, now) = (self.keys(user), self.backend.now());
        let (mut is_counted, mut counted) = (false, 0);
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let found = self.load(&keys, &mut update, now).await?;
            let is_new = found.is_none();
            if is_new && entries.is_empty() {
                return match self.refuse_unknown(network).await? {
                    VaultRefusal::NoVault => Ok(AddOutcome { user_created: false, entries }),
                    refusal => Err(refusal.into()),
                };
            }
            let mut vault = found.unwrap_or_else(|| Vault::empty(VaultRecord::NONE));
            let has_changed = vault.contents.put(&entries);
            if vault.contents.len() > MAX_ENTRIES {
                return Err(VaultRefusal::TooManyEntries.into());
            }
            if is_new && !is_counted {
                self.count_new_vault(network, now).await?;
                is_counted = true;
            }
            self.count_growth(network, &vault, &mut counted, now).await?;
            let needs_write = has_changed || self.needs_touch(&vault, now);
            if !needs_write || self.save(&keys, &update, &vault, now).await? {
                if is_new {
                    tracing::info!(target: "postern::auth", result = "made", %network, "vault");
                }
                return Ok(AddOutcome { user_created: is_new, entries: vault.contents.into_entries() });
            }
        }
    }

    /// Replaces an entry if it still exists. If several requests replace the same entry, only one succeeds. Without a
    /// new name, the entry keeps its name.
    ///
    /// # Errors
    ///
    /// [`VaultRefusal::EntryGone`]; also refuses growth beyond the storage quota or the limit of the network.
    pub async fn replace(&self, user: &UserHash, network: Network, replacement: &Replacement) -> Result<Entry> {
        let (keys, now) = (self.keys(user), self.backend.now());
        let mut counted = 0;
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut vault = self.load(&keys, &mut update, now).await?.ok_or(VaultRefusal::EntryGone)?;
            let entry = vault.contents.replace(replacement).ok_or(VaultRefusal::EntryGone)?;
            self.count_growth(network, &vault, &mut counted, now).await?;
            if self.save(&keys, &update, &vault, now).await? {
                return Ok(entry);
            }
        }
    }

    /// Removes entries, and the vault with the last one. Returns how many of them existed.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or the vault cannot be decrypted.
    pub async fn remove(&self, user: &UserHash, secrets: &[EncSecret]) -> Result<usize> {
        let (keys, now) = (self.keys(user), self.backend.now());
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let Some(mut vault) = self.load(&keys, &mut update, now).await? else { return Ok(0) };
            let removed = vault.contents.remove(secrets);
            if removed == 0 || self.save(&keys, &update, &vault, now).await? {
                return Ok(removed);
            }
        }
    }

    /// Returns whether the time of last use has to be updated.
    fn needs_touch(&self, vault: &Vault, now: Timestamp) -> bool {
        let opened_at = vault.original.last_used_at;
        self.unused_ttl.is_some() && !(opened_at <= now && now < opened_at + TOUCH_INTERVAL)
    }

    /// Loads a vault with its pages; `None` if it does not exist.
    async fn load(
        &self,
        keys: &VaultKeys,
        update: &mut Update<'_>,
        now: Timestamp,
    ) -> Result<Option<Vault>, InternalError> {
        loop {
            let Some(mut original) = update.load::<VaultRecord>().await?.filter(|record| !record.is_empty()) else {
                return Ok(None);
            };
            let page_keys: Vec<_> = original.pages.iter().map(|number| keys.page(*number)).collect();
            let pages = self.backend.records.load_each(&page_keys, now).await?;
            // A missing page was replaced after the record was read.
            if let Some(pages) = pages.into_iter().collect() {
                return Ok(Some(Vault { contents: Contents::new(&mut original, pages), original }));
            }
        }
    }

    /// Writes a vault if it has not changed since it was loaded. Returns `false` on a conflict.
    pub(super) async fn save(
        &self,
        keys: &VaultKeys,
        update: &Update<'_>,
        vault: &Vault,
        now: Timestamp,
    ) -> Result<bool> {
        let store = &*self.backend.store;
        let (record, pages) = self.seal(keys, vault, now)?;
        let growth = record.usage.saturating_sub(vault.original.usage);
        if !self.quota.reserve(store, growth).await? {
            tracing::warn!(max_bytes = self.quota.max_bytes(), "vault storage quota exceeded (vault.max_bytes)");
            return Err(VaultRefusal::VaultsFull.into());
        }
        // The record of an empty vault expires immediately.
        let written = update.write(&record, record.is_empty().then_some(now), pages).await?.is_some();
        let unused = if written { vault.original.usage.saturating_sub(record.usage) } else { growth };
        // If this fails, the next sweep corrects the quota.
        let _ = self.quota.release(store, unused).await;
        Ok(written)
    }

    /// Returns the record of a vault, and the changes of its pages that are written with it.
    fn seal(
        &self,
        keys: &VaultKeys,
        vault: &Vault,
        now: Timestamp,
    ) -> Result<(VaultRecord, SideEffects), InternalError> {
        let entropy = &*self.backend.entropy;
        let PageChanges { record, new, obsolete } =
            vault.contents.clone().paginate(&vault.original.pages, now, entropy);
        let mut records = Vec::with_capacity(new.len() + obsolete.len());
        for (number, entries) in new {
            let key = keys.page(number);
            let sealed = self.backend.records.seal(&key, &entries)?;
            records.push((key, Some(sealed)));
        }
        records.extend(obsolete.into_iter().map(|number| (keys.page(number), None)));
        Ok((record, SideEffects { records, ..SideEffects::default() }))
    }

    fn keys(&self, user: &UserHash) -> VaultKeys {
        VaultKeys { slot: self.backend.lookup.name(VAULT, user.expose()) }
    }

    async fn count_new_vault(&self, network: Network, now: Timestamp) -> Result<()> {
        match self.backend.count_by_network(network, "vaults-new", &NEW_VAULTS, now).await? {
            Count::Within(_) => Ok(()),
            Count::Over(until) => Err(VaultRefusal::TooManyNewVaults { until }.into()),
        }
    }

    /// Counts a request for a vault that does not exist, and returns its refusal.
    async fn refuse_unknown(&self, network: Network) -> Result<VaultRefusal, InternalError> {
        Ok(
            match self.backend.count_by_network(network, "vaults-unknown", &UNKNOWN_VAULTS, self.backend.now()).await? {
                Count::Within(_) => VaultRefusal::NoVault,
                Count::Over(until) => VaultRefusal::TooManyUnknown { until },
            },
        )
    }

    /// Counts by how many bytes a vault grows, minus those that an earlier attempt of the same write has `counted`.
    async fn count_growth(&self, network: Network, vault: &Vault, counted: &mut u64, now: Timestamp) -> Result<()> {
        let bytes = vault.contents.usage().saturating_sub(vault.original.usage).saturating_sub(*counted);
        if bytes == 0 {
            return Ok(());
        }
        *counted += bytes;
        if let Some(until) = self.backend.network_limited_until(network, "vault-growth", &GROWTH_LIMIT, now).await? {
            return Err(VaultRefusal::GrowthLimitExceeded { until }.into());
        }
        for _ in 0..units(bytes, random(&*self.backend.entropy)) {
            if let Count::Over(until) =
                self.backend.count_by_network(network, "vault-growth", &GROWTH_LIMIT, now).await?
            {
                return Err(VaultRefusal::GrowthLimitExceeded { until }.into());
            }
        }
        Ok(())
    }
}

/// Returns the whole units of `bytes`, plus one with the probability of the remainder, so that the average is exact.
const fn units(bytes: u64, random: u64) -> u64 {
    let rest = bytes % GROWTH_UNIT_BYTES;
    bytes / GROWTH_UNIT_BYTES + if random % GROWTH_UNIT_BYTES < rest { 1 } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_rounding_is_unbiased() {
        for bytes in
            [1, 512, GROWTH_UNIT_BYTES - 1, GROWTH_UNIT_BYTES, 3 * GROWTH_UNIT_BYTES + 512, 17 * GROWTH_UNIT_BYTES]
        {
            let counted: u64 = (0..GROWTH_UNIT_BYTES).map(|random| units(bytes, random)).sum();
            assert_eq!(counted, bytes);
        }
    }
}
