//! Journal formats 1 and 2.
//!
//! A file begins with the line `postern journal 1` or `postern journal 2`, and a commit number (8 bytes). As today,
//! each commit then has two frames: its entry, and the sealed hash of the file so far. There are neither checkpoints
//! nor sync marks. Format 2 has today's entries, and format 1 has [`OldEntry`].

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read as _, Seek as _, SeekFrom};
use std::path::Path;

use postern_backup_files::{Entry, FormatError, VerifyHash, frame, read_frame};
use postern_core::model::Timestamp;
use postern_core::port::{Key, LogEntry};
use postern_store::Change;
use serde::Deserialize;
use serde_bytes::ByteBuf;
use sha2::{Digest as _, Sha256};

use super::begins_with;

const MAGIC_1: &[u8] = b"postern journal 1\n";
const MAGIC_2: &[u8] = b"postern journal 2\n";

const HEADER_BYTES: u64 = MAGIC_1.len() as u64 + 8;

const SEALED_HASH_BYTES: u32 = 77;

#[derive(Deserialize)]
struct OldEntry {
    at: Timestamp,
    number: u64,
    changes: Vec<OldChange>,
}

/// Each change begins with the slot and the name of its key.
#[derive(Deserialize)]
enum OldChange {
    Written(String, String, ByteBuf, Option<Timestamp>),
    Deleted(String, String),
    Appended(String, String, ByteBuf, usize, Option<Timestamp>),
}

/// Returns whether a file is a journal file of format 1 or 2.
pub fn is_old_journal(path: &Path) -> bool {
    begins_with(path, MAGIC_1) || begins_with(path, MAGIC_2)
}

pub(super) struct Reader {
    input: BufReader<File>,
    hash: Sha256,
    has_old_entries: bool,
    /// The length of an incomplete write at the end of the file, once that has been reached.
    pub torn_bytes: u64,
}

impl Reader {
    pub fn open(path: &Path) -> Result<Self, FormatError> {
        let mut input = BufReader::new(File::open(path)?);
        let mut header = Vec::new();
        input.by_ref().take(HEADER_BYTES).read_to_end(&mut header)?;
        Ok(Self {
            input,
            has_old_entries: header.starts_with(MAGIC_1),
            hash: Sha256::new_with_prefix(header),
            torn_bytes: 0,
        })
    }

    /// Returns the next entry, or `None` at the end or at an incomplete write.
    pub fn next(&mut self, verify_hash: VerifyHash<'_>) -> Result<Option<Entry>, FormatError> {
        if self.input.fill_buf()?.is_empty() {
            return Ok(None);
        }

        let offset = self.input.stream_position()?;
        let length = self.input.get_ref().metadata()?.len().saturating_sub(offset);
        match self.read_entry(verify_hash) {
            Err(FormatError::Corrupt) if !self.has_sealed_hash(offset, length)? => {
                self.torn_bytes = length;
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    fn read_entry(&mut self, verify_hash: VerifyHash<'_>) -> Result<Entry, FormatError> {
        let bytes = read_frame(&mut self.input)?;
        let sealed = read_frame(&mut self.input)?;
        self.hash.update(frame(&bytes));
        if !verify_hash(&self.hash.clone().finalize().into(), &sealed) {
            return Err(FormatError::Corrupt);
        }
        self.hash.update(frame(&sealed));

        let entry = if self.has_old_entries {
            rmp_serde::from_slice::<OldEntry>(&bytes).map(Entry::from)
        } else {
            rmp_serde::from_slice(&bytes)
        };
        entry.map_err(|_| FormatError::Corrupt)
    }

    /// Returns whether the `length` bytes from `offset` contain a whole frame of the size of a sealed hash. Without
    /// sync marks, only that tells damage to a finished write from a write that was cut short.
    fn has_sealed_hash(&mut self, offset: u64, length: u64) -> io::Result<bool> {
        self.input.seek(SeekFrom::Start(offset))?;
        let mut last_four = u32::MAX;
        for byte in self.input.by_ref().take(length.saturating_sub(SEALED_HASH_BYTES.into())).bytes() {
            last_four = last_four << 8 | u32::from(byte?);
            if last_four == SEALED_HASH_BYTES {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl From<OldEntry> for Entry {
    fn from(OldEntry { at, number, changes }: OldEntry) -> Self {
        let convert = |change| match change {
            OldChange::Written(slot, name, value, expires_at) => {
                Change::Written { key: Key::new(slot, name), value, expires_at }
            }
            OldChange::Deleted(slot, name) => Change::Deleted(Key::new(slot, name)),
            OldChange::Appended(slot, name, value, capacity, expires_at) => {
                Change::Appended(LogEntry { log: Key::new(slot, name), value: value.into_vec(), capacity, expires_at })
            }
        };
        Self::new(at, number, changes.into_iter().map(convert).collect())
    }
}
