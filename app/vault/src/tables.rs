//! The store keys of vaults. The slot of a vault is a keyed hash of its user hash.

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::Timestamp;
use postern_core::port::Key;
use postern_core::seal::LookupKey;

use super::entry::{Entry, UserHash};
use super::records::{PageNumber, VaultRecord};

/// The slot of what concerns all vaults.
const SHARED_SLOT: &str = "vaults";

/// The name of each vault's root record.
pub(super) const VAULT: &str = "vault";

/// The size limit of a root record or a page, each of which has up to 64 KiB of entries.
pub(super) const MAX_RECORD_BYTES: usize = 128 * KIB;

/// Builds the store keys of one vault.
pub(super) struct VaultKeys {
    slot: String,
}

impl VaultKeys {
    pub fn new(lookup: &LookupKey, user: &UserHash) -> Self {
        Self { slot: lookup.name(VAULT, user.expose()) }
    }

    /// Returns the keys of the vault to which `key` belongs.
    pub fn containing(key: &Key) -> Self {
        Self { slot: key.slot().to_owned() }
    }

    /// The root record: the entries, or the numbers of the pages that contain them.
    pub fn vault(&self) -> RecordKey<VaultRecord> {
        RecordKey::new(&self.slot, VAULT, MAX_RECORD_BYTES)
    }

    /// A page of entries.
    pub fn page(&self, number: PageNumber) -> RecordKey<Vec<Entry>> {
        RecordKey::new(&self.slot, format_args!("{VAULT}/{number:016x}"), MAX_RECORD_BYTES)
    }
}

/// The sum of the bytes that are reserved for all vaults.
pub(super) fn quota() -> Key {
    Key::new(SHARED_SLOT, "weight")
}

/// When the usage of all vaults was last counted.
pub(super) fn last_count() -> RecordKey<Timestamp> {
    RecordKey::new(SHARED_SLOT, "counted-at", KIB)
}

/// When the deletion of unused vaults was enabled. Last use is not tracked before then, so idle time counts from that
/// point at the earliest.
pub(super) fn expiry_enabled() -> RecordKey<Timestamp> {
    RecordKey::new(SHARED_SLOT, "unused-began", KIB)
}
