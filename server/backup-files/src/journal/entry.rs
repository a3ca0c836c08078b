//! The parts of a journal file.

use postern_backup::Point;
use postern_core::model::Timestamp;
use postern_core::port::{Checkpoint, checkpoints_key};
use postern_store::Change;
use serde::{Deserialize, Serialize};

pub(super) const MAGIC: &[u8] = b"postern journal 3\n";

/// The first bytes of a sync mark. Users cannot make these bytes appear inside an entry, because keys are UTF-8, which
/// never contains the byte 0xFF, and values are encrypted.
pub(super) const MARK_PREFIX: &[u8; 8] = b"\xffsynced\n";

pub(super) const MARK_LEN: u32 = 32;

/// The changes of one commit.
#[derive(Serialize, Deserialize)]
pub struct Entry {
    pub at: Timestamp,
    pub number: u64,
    pub changes: Vec<Change>,
}

impl Entry {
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

pub(super) fn parse_sync_mark(bytes: &[u8]) -> Option<Point> {
    let (checkpoint, position) = bytes.strip_prefix(MARK_PREFIX)?.split_first_chunk()?;
    // Reject a mark that ends in a zero byte, because a power cut can leave zeros in place of its last bytes.
    let position = (!bytes.ends_with(&[0])).then_some(u64::from_be_bytes(position.try_into().ok()?))?;
    Some(Point { checkpoint: u128::from_be_bytes(*checkpoint), position: Some(position) })
}
