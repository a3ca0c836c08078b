//! Vault operations (list, add, replace, remove) and their per-network rate limits.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS, Transaction, UseCaseError};
use postern_core::model::{Network, Timestamp};
use postern_core::port::{Count, Expect, Window, WriteOutcome};
use postern_identity::backend::Backend;

use super::entry::{EncSecret, Entry, MAX_ENTRIES, Replacement, UserHash};
use super::error::{Result, VaultRefusal};
use super::quota::Quota;
use super::records::{Contents, PageChanges, VaultRecord, random};
use super::tables::VaultKeys;

/// The default storage quota of all vaults together.
const DEFAULT_MAX_BYTES: u64 = 512 << 20;

/// Per-network rate limit on vault creation.
const NEW_VAULT_LIMIT: Window = Window::new(10, Duration::from_hours(1));

/// Per-network rate limit on requests for unknown vaults. It only bounds load: 128-bit credentials cannot be guessed.
const MISS_LIMIT: Window = Window::new(600, Duration::from_hours(1));

/// Unit of [`GROWTH_LIMIT`]. Sizes are rounded stochastically, so most small writes skip the shared counter.
const GROWTH_UNIT_BYTES: u64 = 256 << 10;

/// Per-network limit on added storage: 16 MiB a day, about three full vaults. Deletions are not credited back.
const GROWTH_LIMIT: Window = Window::new(64, Duration::from_hours(24));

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
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let now = self.backend.now();
        let mut tx = Transaction::new(&self.backend.records, now);
        let Some(vault) = self.load(&mut tx, &keys).await? else {
            return Err(self.unknown_vault_error(network).await?.into());
        };
        if self.needs_touch(&vault, now) {
            // After a conflict, the other write has updated `last_used_at`.
            let saved = match self.save(&mut tx, &keys, &vault).await {
                Ok(WriteOutcome::Done(_) | WriteOutcome::Conflict) | Err(UseCaseError::Refused(_)) => Ok(()),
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
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let now = self.backend.now();
        let mut is_counted = false;
        let mut charged = 0;
        let mut tx = Transaction::new(&self.backend.records, now);

        loop {
            let found = self.load(&mut tx, &keys).await?;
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
            if !needs_write || self.save(&mut tx, &keys, &vault).await?.is_done() {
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
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let now = self.backend.now();
        let mut charged = 0;
        let mut tx = Transaction::new(&self.backend.records, now);
        loop {
            let mut vault = self.load(&mut tx, &keys).await?.ok_or(VaultRefusal::EntryGone)?;
            let entry = vault.contents.replace(replacement).ok_or(VaultRefusal::EntryGone)?;
            self.count_growth(network, &vault, &mut charged, now).await?;
            if self.save(&mut tx, &keys, &vault).await?.is_done() {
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
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let now = self.backend.now();
        let mut tx = Transaction::new(&self.backend.records, now);
        loop {
            let Some(mut vault) = self.load(&mut tx, &keys).await? else { return Ok(0) };
            let removed = vault.contents.remove(secrets);
            if removed == 0 || self.save(&mut tx, &keys, &vault).await?.is_done() {
                return Ok(removed);
            }
        }
    }

    /// Returns whether the time of last use has to be updated.
    fn needs_touch(&self, vault: &Vault, now: Timestamp) -> bool {
        let last_used_at = vault.original.last_used_at;
        let latest = self.backend.store.time_bounds(now).latest;
        self.unused_ttl.is_some() && !(last_used_at..last_used_at + TOUCH_INTERVAL).contains(&latest)
    }

    /// Reads a vault and its storage pages in a transaction. Returns `None` if it does not exist.
    async fn load(&self, tx: &mut Transaction<'_>, keys: &VaultKeys) -> Result<Option<Vault>, InternalError> {
        let records = &self.backend.records;
        let key = keys.vault();
        let now = tx.now;
        for _ in 0..MAX_WRITE_ATTEMPTS {
            let Some((mut original, revision)) = records.load(&key, now).await? else {
                tx.expect(&key, Expect::Absent);
                return Ok(None);
            };
            let page_keys: Vec<_> = original.pages.iter().map(|number| keys.page(*number)).collect();
            let pages = records.load_each(&page_keys, now).await?;
            // If a storage page is missing, a concurrent write replaced it, so retry.
            if let Some(pages) = pages.into_iter().collect() {
                tx.expect(&key, Expect::Revision(revision));
                return Ok(Some(Vault { contents: Contents::new(&mut original, pages), original }));
            }
        }
        Err(InternalError::Contended)
    }

    /// Commits a vault with its storage pages, or deletes it if it is empty.
    pub(super) async fn save(&self, tx: &mut Transaction<'_>, keys: &VaultKeys, vault: &Vault) -> Result<WriteOutcome> {
        let store = &*self.backend.store;
        let PageChanges { record, new, obsolete } =
            vault.contents.clone().paginate(&vault.original.pages, tx.time_bounds().latest, &*self.backend.entropy);
        if record.is_empty() {
            tx.delete(&keys.vault());
        } else {
            tx.put(&keys.vault(), &record, None)?;
        }
        for (number, entries) in new {
            tx.put(&keys.page(number), &entries, None)?;
        }
        for number in obsolete {
            tx.delete(&keys.page(number));
        }

        let growth = record.usage.saturating_sub(vault.original.usage);
        if !self.quota.reserve(store, growth).await? {
            tracing::warn!(max_bytes = self.quota.max_bytes(), "vault storage quota exceeded (vault.max_bytes)");
            return Err(VaultRefusal::VaultsFull.into());
        }

        let outcome = tx.commit().await?;
        let unused = if outcome.is_done() { vault.original.usage.saturating_sub(record.usage) } else { growth };
        // If this fails, the next sweep corrects the quota.
        let _ = self.quota.release(store, unused).await;
        Ok(outcome)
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
