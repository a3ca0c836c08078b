//! Restores a backup without undoing revocations.
//!
//! A [`Snapshot`] is a backup with its journal. A [`Restorer`] merges it with the store that it replaces, and checks
//! every value. Only then does a [`RestorePlan`] write. All three keep their values in a
//! [scratch database](crate::Scratch).

mod keys;
mod merge;
mod plan;
mod report;
mod restorer;
mod snapshot;

pub(crate) use keys::vault_of;
pub use plan::RestorePlan;
pub use report::RestoreReport;
pub use restorer::Restorer;
pub use snapshot::Snapshot;
