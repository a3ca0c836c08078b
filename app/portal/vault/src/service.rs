//! Vault operations (list, add, change, replace, remove), their per-network rate limits, and the daily clean-up job.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, none_if_refused};
use postern_core::metrics::best_effort;
use postern_core::model::{Network, Timestamp};
use postern_core::port::{Count, Key, Window};
use postern_identity::schedule::Schedule;
use postern_identity::{Backend, unused_cutoff};

use super::entry::{Changes, EncSecret, Entry, MAX_ENTRIES, Replacement, UserHash};
use super::error::{Result, VaultRefusal};
use super::records::{VaultRecord, random};
use super::repository::{Vault, VaultRepository};
use super::tables::{self, VaultKeys};

/// The default storage quota for all vaults together, in bytes.
const DEFAULT_MAX_BYTES: u64 = 512 << 20;

/// Per-network rate limit on vault creation.
const NEW_VAULT_LIMIT: Window = Window::new(10, Duration::from_hours(1));

/// Limits the bytes that are written in a day, because the journal keeps every write. It counts in units of one of the
/// two sizes below. The size of each write is randomly rounded up or down to whole units, so that the count is right on
/// average. Most small writes round to zero, and then need no counter update.
const WRITE_LIMIT: Window = Window::new(64, Duration::from_hours(24));

/// One IP network can write 16 MiB a day, which is about three full vaults.
const NETWORK_UNIT_BYTES: u64 = 256 << 10;

/// After that, each vault can still write 1 MiB a day if it does not grow, so that neighbours cannot freeze it.
const VAULT_UNIT_BYTES: u64 = 16 << 10;

/// What a write takes in the journal in addition to the entries.
const WRITE_OVERHEAD_BYTES: u64 = 512;

/// Minimum interval between updates of a vault's `last_used_at`.
const TOUCH_INTERVAL: Duration = Duration::from_hours(24);

/// The interval between sweeps, which recount storage and delete unused vaults. Each sweep scans the whole store.
const SWEEP_INTERVAL: Duration = Duration::from_hours(24);
/// How often a process checks whether the daily clean-up of vaults is due.
const POLL_INTERVAL: Duration = Duration::from_mins(10);

/// The result of [`Vaults::add`].
#[derive(Debug)]
pub struct AddOutcome {
    /// Whether the vault was created.
    pub user_created: bool,
    /// All entries of the vault after the change, in insertion order.
    pub entries: Vec<Entry>,
}

/// The result of [`Vaults::list`].
#[derive(Debug)]
pub struct Listing {
    /// Identifies these entries in this order. It changes whenever they do.
    pub version: String,
    /// All entries of the vault, in insertion order.
    pub entries: Vec<Entry>,
}

/// Service for reading and modifying vaults.
#[derive(Clone)]
pub struct Vaults {
    pub(super) backend: Arc<Backend>,
    /// The storage layer, which backups use to read vaults consistently.
    pub repository: VaultRepository,
    /// How long an unused vault is kept; `None` means forever.
    pub(crate) unused_ttl: Option<Duration>,
}

impl Vaults {
    /// Creates the service with a storage quota of 512 MiB. By default, unused vaults are kept forever.
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { repository: VaultRepository::new(backend.clone(), DEFAULT_MAX_BYTES), backend, unused_ttl: None }
    }

    /// Sets the storage quota shared by all vaults, in bytes.
    #[must_use]
    pub fn with_max_bytes(self, max_bytes: u64) -> Self {
        Self { repository: VaultRepository::new(self.backend.clone(), max_bytes), ..self }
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
    /// [`VaultRefusal::NoVault`] if the vault does not exist.
    pub async fn list(&self, user: &UserHash) -> Result<Listing> {
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let mut tx = self.backend.begin();
        let mut vault = self.repository.load(&mut tx, &keys).await?.ok_or(VaultRefusal::NoVault)?;
        if self.needs_touch(&vault.original, tx.now) {
            // Ignore write conflicts: the concurrent write has already updated `last_used_at`.
            let saved = none_if_refused(self.repository.save(&mut tx, &keys, &mut vault).await).map(drop);
            self.backend.check_last_use_write(saved)?;
        }
        Ok(Listing { version: vault.version.unwrap_or_default(), entries: vault.contents.into_entries() })
    }

    /// Returns a vault's version without loading its storage pages. Returns `None` if the vault does not exist, or if
    /// it is time for [`Self::list`] to record that the vault is in use.
    pub async fn version(&self, user: &UserHash) -> Result<Option<String>, InternalError> {
        let record = self.backend.get(&VaultKeys::new(&self.backend.lookup, user).vault()).await?;
        Ok(record.filter(|record| !self.needs_touch(record, self.backend.now())).and_then(|record| record.version()))
    }

    /// Adds entries, creating the vault if needed. If an entry's ciphertext is already in the vault, only its name is
    /// updated.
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
        let vault = self.write(user, network, may_create, |vault| Ok(vault.contents.put(&entries))).await?;
        let user_created = vault.original.is_empty() && !entries.is_empty();
        Ok(AddOutcome { user_created, entries: vault.contents.into_entries() })
    }

    /// Makes all of `changes` or none, provided that the vault is still as the caller last saw it. Returns the vault's
    /// new version, or `None` if it is now empty, and therefore deleted.
    ///
    /// # Errors
    ///
    /// [`VaultRefusal::VaultChanged`] if the vault has another version, [`VaultRefusal::EntryGone`] if it has no entry
    /// at one of the positions, and the errors of [`Self::add`].
    pub async fn change(
        &self,
        user: &UserHash,
        network: Network,
        changes: &Changes,
        may_create: bool,
    ) -> Result<Option<String>> {
        let apply = |vault: &mut Vault| {
            if vault.version != changes.version {
                return Err(VaultRefusal::VaultChanged);
            }
            vault.contents.apply(changes)
        };
        Ok(self.write(user, network, may_create, apply).await?.version)
    }

    /// Changes a vault that may not exist yet, within the limits. `apply` returns whether it has changed anything.
    async fn write(
        &self,
        user: &UserHash,
        network: Network,
        may_create: bool,
        apply: impl Fn(&mut Vault) -> Result<bool, VaultRefusal>,
    ) -> Result<Vault> {
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let mut is_counted = false;
        let mut charged = 0;
        let mut tx = self.backend.begin();

        loop {
            let found = self.repository.load(&mut tx, &keys).await?;
            let is_new = found.is_none();
            let mut vault = found.unwrap_or_else(|| Vault::empty(VaultRecord::NONE));
            let has_changed = apply(&mut vault)?;
            if !has_changed && (is_new || !self.needs_touch(&vault.original, tx.now)) {
                return Ok(vault);
            }
            if is_new && !may_create {
                return Err(VaultRefusal::AccountRequired.into());
            }
            if vault.contents.len() > MAX_ENTRIES {
                return Err(VaultRefusal::TooManyEntries.into());
            }

            if is_new && !is_counted {
                self.count_new_vault(network, tx.now).await?;
                is_counted = true;
            }
            if has_changed {
                self.count_write(network, &keys, &vault, &mut charged, tx.now).await?;
            }

            if self.repository.save(&mut tx, &keys, &mut vault).await?.is_done() {
                if is_new {
                    tracing::info!(target: "postern::auth", result = "made", %network, "vault");
                }
                return Ok(vault);
            }
        }
    }

    /// Replaces an entry if it still exists. If several requests replace the same entry, only one succeeds. Without a
    /// new name, the entry keeps its name.
    ///
    /// # Errors
    ///
    /// Fails if the entry no longer exists, or the storage quota or the limit on writes is exceeded.
    pub async fn replace(&self, user: &UserHash, network: Network, replacement: &Replacement) -> Result<Entry> {
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let mut charged = 0;
        let mut tx = self.backend.begin();
        loop {
            let mut vault = self.repository.load(&mut tx, &keys).await?.ok_or(VaultRefusal::EntryGone)?;
            let entry = vault.contents.replace(replacement).ok_or(VaultRefusal::EntryGone)?;
            self.count_write(network, &keys, &vault, &mut charged, tx.now).await?;
            if self.repository.save(&mut tx, &keys, &mut vault).await?.is_done() {
                return Ok(entry);
            }
        }
    }

    /// Removes entries and returns the number removed. Deletes the vault if it becomes empty.
    ///
    /// # Errors
    ///
    /// Fails if the vault's stored records are unreadable, or the limit on writes is exceeded.
    pub async fn remove(&self, user: &UserHash, network: Network, secrets: &[EncSecret]) -> Result<usize> {
        let keys = VaultKeys::new(&self.backend.lookup, user);
        let mut charged = 0;
        let mut tx = self.backend.begin();
        loop {
            let Some(mut vault) = self.repository.load(&mut tx, &keys).await? else { return Ok(0) };
            let removed = vault.contents.remove(secrets);
            if removed == 0 {
                return Ok(0);
            }
            self.count_write(network, &keys, &vault, &mut charged, tx.now).await?;
            if self.repository.save(&mut tx, &keys, &mut vault).await?.is_done() {
                return Ok(removed);
            }
        }
    }

    /// Recomputes total quota usage and deletes vaults idle for longer than `unused_ttl`. Returns the number deleted.
    pub async fn sweep(&self) -> Result<usize, InternalError> {
        let idle_cutoff = unused_cutoff(&self.backend, &tables::expiry_enabled(), self.unused_ttl).await?;
        self.repository.sweep(idle_cutoff).await
    }

    /// Returns whether the vault's `last_used_at` needs an update, because it is a day old or in the future. Always
    /// `false` if unused vaults are kept forever.
    fn needs_touch(&self, record: &VaultRecord, now: Timestamp) -> bool {
        let last_used_at = record.last_used_at;
        let latest = self.backend.time_bounds_at(now).latest;
        self.unused_ttl.is_some() && !(last_used_at..last_used_at + TOUCH_INTERVAL).contains(&latest)
    }

    async fn count_new_vault(&self, network: Network, now: Timestamp) -> Result<()> {
        let count = self.backend.count_by_network(network, "vaults-new", &NEW_VAULT_LIMIT, now).await?;
        count.or_refuse(|until| VaultRefusal::TooManyNewVaults { until })?;
        Ok(())
    }

    /// Counts the bytes that saving the vault writes against the network's daily limit, or else against the vault's
    /// own. `charged` holds the bytes already counted, so that a retried transaction does not count them twice.
    async fn count_write(
        &self,
        network: Network,
        keys: &VaultKeys,
        vault: &Vault,
        charged: &mut u64,
        now: Timestamp,
    ) -> Result<()> {
        let growth = vault.contents.usage().saturating_sub(vault.original.usage);
        let bytes = growth.max(vault.contents.unsaved_bytes() + WRITE_OVERHEAD_BYTES).saturating_sub(*charged);
        if bytes == 0 || vault.contents.len() == 0 {
            return Ok(());
        }
        *charged += bytes;

        let shared = self.backend.network_windows(network, "vault-growth", WRITE_LIMIT).collect::<Vec<_>>();
        let Some(until) = self.count_bytes(&shared, bytes, NETWORK_UNIT_BYTES, now).await? else { return Ok(()) };

        let own = [(keys.own_writes(), WRITE_LIMIT)];
        let has_own_limit = growth == 0 && bytes <= VAULT_UNIT_BYTES * u64::from(WRITE_LIMIT.limit);
        if has_own_limit && self.count_bytes(&own, bytes, VAULT_UNIT_BYTES, now).await?.is_none() {
            return Ok(());
        }
        Err(VaultRefusal::GrowthLimitExceeded { until }.into())
    }

    /// Counts `bytes` against each of the `limits`. If one is used up, returns until when.
    async fn count_bytes(
        &self,
        limits: &[(Key, Window)],
        bytes: u64,
        unit: u64,
        now: Timestamp,
    ) -> Result<Option<Timestamp>, InternalError> {
        let units = whole_units(bytes, unit, random(&*self.backend.entropy));
        for (key, window) in limits {
            if let Some(until) = self.backend.limited_until(key, window, now).await? {
                return Ok(Some(until));
            }
            for _ in 0..units {
                if let Count::Over(until) = self.backend.count(key, window, now).await? {
                    return Ok(Some(until));
                }
            }
        }
        Ok(None)
    }
}

/// Runs [`Vaults::sweep`] once a day. Never returns, so run it as a background task.
#[expect(clippy::disallowed_methods, reason = "the interval between polls")]
pub async fn sweep_vaults(vaults: Vaults) {
    let mut schedule = Schedule::new(vaults.backend.clone(), "vaults");
    let settings = format!("{:?}", vaults.unused_ttl);
    loop {
        let job = async { best_effort("vault sweep", vaults.sweep().await).is_some() };
        schedule.run_if_due(SWEEP_INTERVAL, &settings, job).await;
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Converts `bytes` to units. Rounds up with a probability proportional to the remainder, so the result is exact on
/// average.
const fn whole_units(bytes: u64, unit: u64, random: u64) -> u64 {
    bytes / unit + if random % unit < bytes % unit { 1 } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn randomly_rounded_byte_counts_are_exact_on_average() {
        for bytes in
            [1, 512, NETWORK_UNIT_BYTES - 1, NETWORK_UNIT_BYTES, 3 * NETWORK_UNIT_BYTES + 512, 17 * NETWORK_UNIT_BYTES]
        {
            let charged: u64 =
                (0..NETWORK_UNIT_BYTES).map(|random| whole_units(bytes, NETWORK_UNIT_BYTES, random)).sum();

            assert_eq!(charged, bytes);
        }
    }
}
