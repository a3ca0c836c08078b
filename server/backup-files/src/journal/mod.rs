//! The journal, which records a store's changes between backups for point-in-time recovery.
//!
//! A file consists of the following. Numbers are big-endian, and a *frame* begins with its length in 4 bytes.
//!
//! 1. the line `postern journal 3`
//! 2. the commit number since which the journal is contiguous (8 bytes)
//! 3. a frame with the last checkpoints before its first commit, as MessagePack
//! 4. two frames for each commit: an [`Entry`] as MessagePack, and the running SHA-256 hash of the file, encrypted with
//!    the master key
//!
//! After each sync comes a [mark](entry::sync_mark), which is not hashed. Damage before a mark is corruption. Damage
//! after the last one is a write that a power cut has torn.

mod entry;
mod file;
mod reader;
mod writer;

pub use entry::Entry;
pub(crate) use entry::{MARK_LEN, parse_sync_mark};
pub(crate) use file::{JournalFile, journals_after, last_gap, list_journals, move_aside};
pub(crate) use reader::JournalReader;
pub(crate) use writer::{Journal, JournalCoverage};

#[cfg(test)]
pub(crate) mod tests;
