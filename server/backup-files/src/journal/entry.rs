//! The parts of a journal file.

use postern_core::engine::Point;
use postern_core::model::Timestamp;
use postern_core::port::{Checkpoint, Class, checkpoints_key};
use postern_maintenance::class_of;
use postern_store::Change;
use serde::{Deserialize, Serialize};

pub(super) const MAGIC: &[u8] = b"postern journal 3\n";

/// The first bytes of a sync mark. Users cannot make these bytes appear inside an entry, because keys are UTF-8, which
/// never contains the byte 0xFF, and values are encrypted.
pub(super) const MARK_PREFIX: &[u8; 8] = b"\xffsynced\n";

pub(crate) const MARK_LEN: u32 = 32;

/// The changes of one commit.
#[derive(Serialize, Deserialize)]
pub struct Entry {
    pub at: Timestamp,
    pub number: u64,
    pub changes: Vec<Change>,
    /// How many commits directly before this one it also stands for. They are [empty](Self::is_empty), and have its class.
    #[serde(default)]
    pub merged: u64,
}

impl Entry {
    pub const fn new(at: Timestamp, number: u64, changes: Vec<Change>) -> Self {
        Self { at, number, changes, merged: 0 }
    }

    /// Returns the number of the first commit that the entry stands for.
    pub const fn first(&self) -> u64 {
        self.number - self.merged
    }

    /// Returns whether there is nothing to replay, because only short-lived values have changed.
    pub fn is_empty(&self) -> bool {
        self.changes.iter().all(|change| matches!(change, Change::Classed(_)))
    }

    /// Returns the classes of the commit. The files of earlier releases show them only by their keys.
    pub(super) fn classes(&self) -> impl Iterator<Item = Class> {
        self.changes.iter().filter_map(|change| match change {
            Change::Classed(class) => Some(*class),
            Change::Written { key, .. } => class_of(key, false),
            Change::Deleted(key) => class_of(key, true),
            Change::Appended(_) => None,
        })
    }

    /// Returns the checkpoints that this commit logs, oldest first.
    pub(super) fn checkpoints(&self) -> impl Iterator<Item = Checkpoint> {
        self.changes.iter().filter_map(|change| match change {
            Change::Appended(entry) if entry.log == checkpoints_key() => Checkpoint::parse(&entry.value),
            _ => None,
        })
    }
}

/// Returns a sync mark, which is appended to the journal file after each sync. It records the last checkpoint and
/// commit, so that a reader can learn where a file ends from its last mark, without reading the whole file.
pub(super) fn sync_mark(checkpoint: u128, position: u64) -> Vec<u8> {
    [&MARK_PREFIX[..], &checkpoint.to_be_bytes(), &position.to_be_bytes()].concat()
}

pub(crate) fn parse_sync_mark(bytes: &[u8]) -> Option<Point> {
    let (checkpoint, position) = bytes.strip_prefix(MARK_PREFIX)?.split_first_chunk()?;
    // Reject a mark that ends in a zero byte, because a power cut can leave zeros in place of its last bytes.
    let position = (!bytes.ends_with(&[0])).then_some(u64::from_be_bytes(position.try_into().ok()?))?;
    Some(Point { checkpoint: u128::from_be_bytes(*checkpoint), position: Some(position) })
}
