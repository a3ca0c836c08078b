//! Limits on the records that every instance keeps in memory.

/// The maximum number of applications in the store.
pub const MAX_APPLICATIONS: usize = 1_000;

/// The maximum number of groups.
pub const MAX_GROUPS: usize = 5_000;
