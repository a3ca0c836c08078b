//! Vaults: entries that users encrypt in their browser, stored under the user hash that identifies the vault. The
//! server sees this hash, names and ciphertexts, but stores only a keyed hash of the user hash.
//!
//! A vault is one record in a slot of its own; a large one has pages beside it. Every change writes them in one step.
//! The weight of all vaults together is limited by a quota, which is counted again once a day.
//!
//! | File | Contents |
//! |---|---|
//! | `errors` | refusals |
//! | `keys` | keys of records |
//! | `limits` | counts of new vaults, unknown vaults and growth |
//! | `entry`, `record` | rules: the length of texts, the division into records |
//! | `entries` | listing, adding, replacing and removing entries |
//! | `quota` | the weight of all vaults |
//! | `sweep` | counting the weight, deletion of unused vaults |
//! | `backup` | vaults in a backup |
//! | `layout_1` | conversion of the records of earlier versions |

pub mod api;
mod backup;
mod entries;
mod entry;
mod errors;
mod keys;
mod layout_1;
mod limits;
mod quota;
mod record;
mod sweep;

use std::sync::Arc;
use std::time::Duration;

use self::quota::Quota;
use crate::backend::Backend;
use postern_core::model::Timestamp;

pub use entries::Added;
pub use entry::{EncSecret, Entry, InvalidText, Name, Replacement, UserHash};
pub use errors::{Answer, UseCaseError, VaultRefusal};

/// The maximum number of entries in a vault.
pub const MAX_ENTRIES: usize = 1_000;

/// The default for the maximum weight of all vaults together, in bytes.
pub const MOST_BYTES: u64 = 512 << 20;

/// The use cases of vaults.
#[derive(Clone)]
pub struct Vaults {
    backend: Arc<Backend>,
    quota: Arc<Quota>,
    /// How long an unused vault is kept; `None` means forever.
    unused_lasts: Option<Duration>,
}

impl Vaults {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, quota: Arc::new(Quota::new(MOST_BYTES)), unused_lasts: None }
    }

    /// Sets the maximum weight of all vaults together, in bytes.
    #[must_use]
    pub fn within(self, max_bytes: u64) -> Self {
        Self { quota: Arc::new(Quota::new(max_bytes)), ..self }
    }

    /// Sets after which time without use [`sweep`](Self::sweep) deletes a vault; `None` keeps vaults forever.
    #[must_use]
    pub fn unused_for(self, lasts: Option<Duration>) -> Self {
        Self { unused_lasts: lasts, ..self }
    }

    /// Returns the number of days after which an unused vault is deleted; `None` if vaults are kept forever.
    pub fn unused_days(&self) -> Option<u64> {
        self.unused_lasts.map(|lasts| lasts.as_secs() / 86_400)
    }

    fn now(&self) -> Timestamp {
        self.backend.clock.now()
    }
}
