//! Checkpoints: the random ids that a store logs, so that two copies of it can be told apart although both count their
//! commits on from the same number.

use serde::{Deserialize, Serialize};

use super::commit::LogEntry;
use super::key::{Key, PORTAL_SLOT};
use crate::port::Entropy;

/// Checkpoint log capacity: enough for a year of hourly backups.
pub const MAX_CHECKPOINTS: usize = 10_000;

/// Returns the store key of the log of checkpoints.
#[expect(clippy::disallowed_methods, reason = "the stores write to this log too")]
pub fn checkpoints_key() -> Key {
    Key::new(PORTAL_SLOT, "checkpoints")
}

/// An entry in the log of checkpoints. It is encoded as the id (16 bytes), the position if there is one (8 bytes), and
/// the cause unless it is routine (1 byte).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checkpoint {
    /// The random id.
    pub id: u128,
    /// The number of the last commit before the checkpoint, if the store had numbered any. The store fills this
    /// in when the checkpoint is appended, because another request may commit at any moment.
    pub position: Option<u64>,
    /// Why the checkpoint was logged.
    pub cause: Cause,
}

/// Why a checkpoint was logged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    /// An ordinary start or backup.
    Routine = 0,
    /// Either a restore kept the newer data of the existing store, or an operator accepted a loss of data.
    Recovery = 1,
    /// A restore built this store as a copy from a backup. The original store may still be in use.
    Copy = 2,
}

impl Checkpoint {
    /// Returns a checkpoint with a new id.
    pub fn new(entropy: &dyn Entropy, position: Option<u64>, cause: Cause) -> Self {
        Self { id: u128::from_be_bytes(entropy.id()), position, cause }
    }

    /// Decodes an entry of the log.
    pub fn parse(entry: &[u8]) -> Option<Self> {
        let (id, rest) = entry.split_first_chunk()?;
        let (position, rest) = rest.as_chunks();
        let cause = match rest {
            [1] => Cause::Recovery,
            [2] => Cause::Copy,
            _ => Cause::Routine,
        };
        Some(Self { id: u128::from_be_bytes(*id), position: position.first().copied().map(u64::from_be_bytes), cause })
    }

    /// Returns the entry that logs this checkpoint.
    pub fn log_entry(self) -> LogEntry {
        let mut value = self.id.to_be_bytes().to_vec();
        value.extend(self.position.into_iter().flat_map(u64::to_be_bytes));
        value.extend((self.cause != Cause::Routine).then_some(self.cause as u8));
        LogEntry { log: checkpoints_key(), value, capacity: MAX_CHECKPOINTS, expires_at: None }
    }
}
