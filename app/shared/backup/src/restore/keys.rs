//! The kinds of key that a restore treats differently.

use postern_core::port::{Key, PORTAL_SLOT};
use postern_identity::accounts::tables;
use postern_identity::people::tables::is_derived;

/// The name of a vault's root record.
pub(super) const VAULT: &str = "vault";

/// The slot of the data that all vaults share.
pub(super) const SHARED_VAULT_SLOT: &str = "vaults";

pub(super) fn record_kind(key: &Key) -> &str {
    key.name().split('/').next().unwrap_or_default()
}

/// Returns the key of the root record, if `key` is that of a vault or of one of its pages.
#[expect(clippy::disallowed_methods, reason = "handles the keys of all features")]
pub(crate) fn vault_of(key: &Key) -> Option<Key> {
    (record_kind(key) == VAULT).then(|| Key::new(key.slot(), VAULT))
}

pub(super) fn is_vault_data(key: &Key) -> bool {
    key.slot() == SHARED_VAULT_SLOT || record_kind(key) == VAULT
}

/// Returns whether the newer store's value replaces the backup's. New kinds of record are carried over by default.
/// Vaults are merged separately, each as a unit, as is the log of deletions, and derived records are rebuilt.
pub(super) fn is_carried_over(key: &Key) -> bool {
    key.slot() != PORTAL_SLOT && *key != tables::deletions() && !is_vault_data(key) && !is_derived(key)
}
