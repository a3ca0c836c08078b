//! Classifies store keys by how a restore treats their values.

use postern_core::port::{Key, PORTAL_SLOT};
use postern_identity::accounts::tables;
use postern_identity::people::tables::is_derived;

/// The name of a vault's root record.
pub(super) const VAULT: &str = "vault";

/// The slot (the partition of the store) that holds the data shared by all vaults.
pub(super) const SHARED_VAULT_SLOT: &str = "vaults";

pub(super) fn record_kind(key: &Key) -> &str {
    key.name().split('/').next().unwrap_or_default()
}

/// Returns the key of the root record of the vault that `key` belongs to. Returns `None` if `key` is neither a vault's
/// root record nor one of its pages.
#[expect(clippy::disallowed_methods, reason = "handles the keys of all features")]
pub(crate) fn vault_of(key: &Key) -> Option<Key> {
    (record_kind(key) == VAULT).then(|| Key::new(key.slot(), VAULT))
}

pub(super) fn is_vault_data(key: &Key) -> bool {
    key.slot() == SHARED_VAULT_SLOT || record_kind(key) == VAULT
}

/// Returns whether a restore keeps the existing store's value at this key instead of the backup's, when the store is
/// newer than the backup.
///
/// That is the default, so it also holds for new kinds of record. The exceptions are the portal's own bookkeeping,
/// vaults (each is merged as a unit), the log of deletions (merged separately) and derived records (rebuilt
/// afterwards).
pub(super) fn is_carried_over(key: &Key) -> bool {
    key.slot() != PORTAL_SLOT && *key != tables::deletions() && !is_vault_data(key) && !is_derived(key)
}
