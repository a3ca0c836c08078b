//! Cost parameters for hashing passwords and recovery codes.

use serde::{Deserialize, Serialize};

/// The parameters of Argon2id (RFC 9106 §3.1). They are stored with each hash, so that the cost of new hashes can rise
/// while old ones stay valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Argon2Params {
    /// `m`: memory in KiB.
    pub memory_kib: u32,
    /// `t`: passes over the memory.
    pub passes: u32,
    /// `p`: degree of parallelism.
    pub lanes: u32,
}

impl Argon2Params {
    /// The cost of new hashes: 19 MiB and 2 passes, the minimum that OWASP recommends.
    pub const CURRENT: Self = Self { memory_kib: 19_456, passes: 2, lanes: 1 };
}
