//! Defines where vaults are kept in the store. A vault's records are grouped under a keyed hash of its [`UserHash`].

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::Timestamp;
use postern_core::port::Key;
use postern_core::seal::LookupKey;
use postern_identity::UnusedPeriod;

use super::entry::{Entry, UserHash};
use super::records::{PageNumber, VaultRecord};

/// The slot (group of records in the store) for data that all vaults share, such as the quota counter.
const SHARED_SLOT: &str = "vaults";

/// The name of each vault's root record.
pub(super) const VAULT: &str = "vault";

/// The maximum size of a vault record in the store. It is twice the 64 KiB of entries that a record can hold.
pub(super) const MAX_RECORD_BYTES: usize = 128 * KIB;

/// Builds the store keys of one vault.
pub(super) struct VaultKeys {
    slot: String,
}

impl VaultKeys {
    pub fn new(lookup: &LookupKey, user: &UserHash) -> Self {
        Self { slot: lookup.name(VAULT, user.expose()) }
    }

    /// Given the store key of any record in a vault, returns that vault's `VaultKeys`.
    pub fn containing(key: &Key) -> Self {
        Self { slot: key.slot().to_owned() }
    }

    /// Returns the store key of the vault's root record, which is read first when loading the vault.
    pub fn vault(&self) -> RecordKey<VaultRecord> {
        RecordKey::new(&self.slot, VAULT, MAX_RECORD_BYTES)
    }

    /// Returns the store key that counts what the vault has written beyond its network's limit.
    pub fn own_writes(&self) -> Key {
        Key::new(&self.slot, "own-writes")
    }

    /// Returns the store key of a page: a record that holds some of a large vault's entries.
    pub fn page(&self, number: PageNumber) -> RecordKey<Vec<Entry>> {
        RecordKey::new(&self.slot, format_args!("{VAULT}/{number:016x}"), MAX_RECORD_BYTES)
    }
}

/// Returns the store key of the counter that tracks how many bytes of the vault storage quota are taken.
pub(super) fn quota() -> Key {
    Key::new(SHARED_SLOT, "weight")
}

/// Returns the store key that records when the storage usage was last recounted.
pub(super) fn last_count() -> RecordKey<Timestamp> {
    RecordKey::new(SHARED_SLOT, "counted-at", KIB)
}

/// Returns the store key of the time when automatic deletion of unused vaults was turned on or shortened. A vault's
/// idle period starts no earlier than that time, because Postern records no reads while the deletion is off.
pub(super) fn expiry_enabled() -> RecordKey<UnusedPeriod> {
    RecordKey::new(SHARED_SLOT, "unused-began", KIB)
}
