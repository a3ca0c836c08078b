//! Vault operations (list, add, replace, remove) and their per-network rate limits.

use std::sync::Arc;
use std::time::Duration;

use super::entry::{EncSecret, Entry, MAX_ENTRIES, Replacement, UserHash};
use super::error::{Result, VaultRefusal};
use super::quota::Quota;
use super::records::{Contents, PageChanges, VAULT, VaultKeys, VaultRecord, random};
use crate::backend::Backend;
use postern_core::engine::{InternalError, Update, UseCaseError};
use postern_core::model::{Network, Timestamp};
use postern_core::port::{Count, SideEffects, Window};

/// The default storage quota of all vaults together.
const DEFAULT_MAX_BYTES: u64 = 512 << 20;

/// Per-network rate limit on vault creation.
const NEW_VAULT_LIMIT: Window = Window { limit: 10, span: Duration::from_hours(1) };

/// Per-network rate limit on requests for unknown vaults. It only bounds load: 128-bit credentials cannot be guessed.
const MISS_LIMIT: Window = Window { limit: 600, span: Duration::from_hours(1) };

/// Unit of [`GROWTH_LIMIT`]. Sizes are rounded stochastically, so most small writes skip the shared counter.
const GROWTH_UNIT_BYTES: u64 = 256 << 10;

/// Per-network limit on added storage: 16 MiB a day, about three full vaults. Deletions are not credited back.
const GROWTH_LIMIT: Window = Window { limit: 64, span: Duration::from_hours(24) };

/// Minimum interval between updates of a vault's `last_used_at`.
const TOUCH_INTERVAL: Duration = Duration::from_hours(24);

/// The result of [`Vaults::add`].
#[derive(Debug)]
pub struct AddOutcome {
    /// Whether the vault was created.
    pub user_created: bool,
    pub entries: Vec<Entry>,
}

/// A vault loaded into memory for modification.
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

/// Service for reading and modifying vaults.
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

    /// Sets the storage quota shared by all vaults, in bytes.
    #[must_use]
    pub fn with_max_bytes(self, max_bytes: u64) -> Self {
        Self { quota: Arc::new(Quota::new(max_bytes)), ..self }
    }

    /// Sets the idle time after which [`sweep`](Self::sweep) deletes a vault. `None` disables expiry.
    #[must_use]
    pub fn with_unused_ttl(self, ttl: Option<Duration>) -> Self {
        Self { unused_ttl: ttl, ..self }
    }

    /// Returns the entries of a vault, in the order in which they were added.
    ///
    /// # Errors
    ///
    /// [`VaultRefusal::NoVault`], or [`VaultRefusal::TooManyUnknown`] once the network is rate limited.
    pub async fn list(&self, user: &UserHash, network: Network) -> Result<Vec<Entry>> {
        let keys = self.keys(user);
        let now = self.backend.now();
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        let Some(vault) = self.load(&keys, &mut update, now).await? else {
            return Err(self.unknown_vault_error(network).await?.into());
        };
        if self.needs_touch(&vault, now) {
            // After a conflict, the other write has updated `last_used_at`.
            let saved = match self.save(&keys, &update, &vault, now).await {
                Ok(_) | Err(UseCaseError::Refused(_)) => Ok(()),
                Err(UseCaseError::InternalError(error)) => Err(error),
            };
            self.backend.check_last_use_write(saved)?;
        }
        Ok(vault.contents.into_entries())
    }

    /// Adds entries, creating the vault if needed. Existing entries are renamed; for duplicates, the last name wins.
    ///
    /// # Errors
    ///
    /// Fails if the vault or the storage quota is full, the network exceeds a rate limit, or the vault does not exist
    /// and `may_create` is not set.
    pub async fn add(
        &self,
        user: &UserHash,
        network: Network,
        entries: Vec<Entry>,
        may_create: bool,
    ) -> Result<AddOutcome> {
        let keys = self.keys(user);
        let now = self.backend.now();
        let mut is_counted = false;
        let mut charged = 0;
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let found = self.load(&keys, &mut update, now).await?;
            let is_new = found.is_none();
            if is_new && (entries.is_empty() || !may_create) {
                return match self.unknown_vault_error(network).await? {
                    VaultRefusal::NoVault if entries.is_empty() => Ok(AddOutcome { user_created: false, entries }),
                    VaultRefusal::NoVault => Err(VaultRefusal::AccountRequired.into()),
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
            self.count_growth(network, &vault, &mut charged, now).await?;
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
    /// Fails if the entry no longer exists, or the storage quota or per-network growth limit is exceeded.
    pub async fn replace(&self, user: &UserHash, network: Network, replacement: &Replacement) -> Result<Entry> {
        let keys = self.keys(user);
        let now = self.backend.now();
        let mut charged = 0;
        let key = keys.vault();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut vault = self.load(&keys, &mut update, now).await?.ok_or(VaultRefusal::EntryGone)?;
            let entry = vault.contents.replace(replacement).ok_or(VaultRefusal::EntryGone)?;
            self.count_growth(network, &vault, &mut charged, now).await?;
            if self.save(&keys, &update, &vault, now).await? {
                return Ok(entry);
            }
        }
    }

    /// Removes entries and returns the number removed. Deletes the vault if it becomes empty.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable or the vault cannot be decrypted.
    pub async fn remove(&self, user: &UserHash, secrets: &[EncSecret]) -> Result<usize> {
        let keys = self.keys(user);
        let now = self.backend.now();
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
        let last_used_at = vault.original.last_used_at;
        self.unused_ttl.is_some() && !(last_used_at <= now && now < last_used_at + TOUCH_INTERVAL)
    }

    /// Loads a vault and its storage pages. Returns `None` if it does not exist.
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
            // If a storage page is missing, a concurrent write replaced it, so retry.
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

    /// Builds the vault's root record and the encrypted storage page updates to commit with it.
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
        match self.backend.count_by_network(network, "vaults-new", &NEW_VAULT_LIMIT, now).await? {
            Count::Within(_) => Ok(()),
            Count::Over(until) => Err(VaultRefusal::TooManyNewVaults { until }.into()),
        }
    }

    /// Applies the rate limit for unknown vaults and returns the error to report.
    async fn unknown_vault_error(&self, network: Network) -> Result<VaultRefusal, InternalError> {
        Ok(match self.backend.count_by_network(network, "vaults-unknown", &MISS_LIMIT, self.backend.now()).await? {
            Count::Within(_) => VaultRefusal::NoVault,
            Count::Over(until) => VaultRefusal::TooManyUnknown { until },
        })
    }

    /// Charges the vault's growth to the network's limit. `charged` prevents double charging on retries.
    async fn count_growth(&self, network: Network, vault: &Vault, charged: &mut u64, now: Timestamp) -> Result<()> {
        let bytes = vault.contents.usage().saturating_sub(vault.original.usage).saturating_sub(*charged);
        if bytes == 0 {
            return Ok(());
        }
        *charged += bytes;
        if let Some(until) = self.backend.network_limited_until(network, "vault-growth", &GROWTH_LIMIT, now).await? {
            return Err(VaultRefusal::GrowthLimitExceeded { until }.into());
        }
        for _ in 0..growth_units(bytes, random(&*self.backend.entropy)) {
            if let Count::Over(until) =
                self.backend.count_by_network(network, "vault-growth", &GROWTH_LIMIT, now).await?
            {
                return Err(VaultRefusal::GrowthLimitExceeded { until }.into());
            }
        }
        Ok(())
    }
}

/// Converts `bytes` to growth units with unbiased stochastic rounding.
const fn growth_units(bytes: u64, random: u64) -> u64 {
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
            let charged: u64 = (0..GROWTH_UNIT_BYTES).map(|random| growth_units(bytes, random)).sum();
            assert_eq!(charged, bytes);
        }
    }
}
