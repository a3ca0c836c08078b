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
pub use certificates::{AcmeAccount, Certificates, IssuedCertificate};
pub use master_keys::OLD_KEY_GRACE_PERIOD;
pub(crate) use open::open_store;
pub use open::{StoreState, check, seal_canary};
pub use restore::{MAX_COMMIT_DISTANCE, RestorePlan, RestoreReport, Restorer, Snapshot};
pub use rotation::RotationCounts;
pub use service::{Maintenance, NotReady};
pub use version::OpenError;
