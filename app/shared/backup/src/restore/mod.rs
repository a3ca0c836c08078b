//! Restores a backup without undoing revocations.
//!
//! A restore has three stages. First, a backup and its journal are read into a [`Snapshot`]. Next, a [`Restorer`]
//! merges the snapshot with the existing store and checks every value. Finally, a [`RestorePlan`] writes the result to
//! the store. All three keep their values in a [scratch database](crate::Scratch).

mod keys;
mod merge;
mod plan;
mod report;
mod restorer;
mod snapshot;

pub(crate) use keys::vault_of;
pub use plan::RestorePlan;
pub use report::RestoreReport;
pub use restorer::{Restorer, VaultPages};
pub use snapshot::Snapshot;
