//! Opening, checking, backing up and restoring the store, and master key rotation.

mod backup;
mod certificates;
mod master_keys;
mod open;
mod restore;
mod rotation;
mod service;
mod version;

pub use backup::{BackupSealer, is_account_key, undo_move};
pub use certificates::{AuthorityAccount, Certificates, OrderedCertificate};
pub use master_keys::OLDER_KEYS_LAST;
pub(crate) use open::open_store;
pub use open::{Checked, check, seal_canary};
pub use restore::{RestorePlan, RestoreReport, Restorer, SAME_STORE, Snapshot};
pub use rotation::Resealed;
pub use service::{Maintenance, NotReady};
pub use version::OpenError;
