//! Reads and verifies a journal file.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read as _, Take};
use std::os::unix::fs::FileExt as _;
use std::path::Path;

use postern_core::engine::{History, Witness};
use postern_core::model::Timestamp;
use sha2::{Digest as _, Sha256};

use super::entry::{Entry, MAGIC, MARK_LEN, MARK_PREFIX};
use crate::format::{FormatError, encode, frame, read_frame};

pub(crate) struct JournalReader {
    /// The file's contents, limited to its length when it was opened, because a running portal may still be appending
    /// to it.
    input: Take<BufReader<File>>,
    length: u64,
    hash: Sha256,
    pub(super) since: u64,
    /// The recent history of the store, up to the entry that was read last.
    pub history: History,
    /// The length in bytes of an incomplete (torn) write at the end of the file, or 0 if none has been found.
    pub torn_bytes: u64,
}

impl JournalReader {
    pub fn open(path: &Path) -> Result<Self, FormatError> {
        let file = File::open(path)?;
        let length = file.metadata()?.len();
        let mut reader = Self {
            input: BufReader::new(file).take(length),
            length,
            hash: Sha256::new(),
            since: 0,
            history: History::default(),
            torn_bytes: 0,
        };

        reader.unless_torn(Self::read_header)?;
        Ok(reader)
    }

    /// Reads the file up to the commit `last`, or as far as it is readable. Returns the history at that point and the
    /// time of the last commit that was read, or `None` if no commit could be read.
    pub fn read_history(
        path: &Path,
        last: Option<u64>,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
    ) -> Option<(History, Timestamp)> {
        let mut reader = Self::open(path).ok()?;
        let mut time = None;
        while let Ok(Some(entry)) = reader.next(&verify_hash) {
            time = Some(entry.at);
            if last == Some(entry.number) {
                break;
            }
        }
        Some((reader.history, time?))
    }

    /// Returns the next entry, or `None` at the end or at a torn write. `verify_hash` receives the computed hash and
    /// the encrypted hash.
    pub fn next(&mut self, verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool) -> Result<Option<Entry>, FormatError> {
        if self.input.fill_buf()?.starts_with(&MARK_PREFIX[..1]) {
            self.unless_torn(Self::skip_mark)?;
        }
        if self.torn_bytes > 0 || self.input.fill_buf()?.is_empty() {
            return Ok(None);
        }
        self.unless_torn(|reader| reader.read_entry(verify_hash))
    }

    /// Returns the number of bytes that have been read.
    pub(super) fn offset(&self) -> u64 {
        self.length - self.input.limit()
    }

    fn read_header(&mut self) -> Result<(), FormatError> {
        let mut line = [0; MAGIC.len()];
        let mut since = [0; 8];
        self.input.read_exact(&mut line)?;
        self.input.read_exact(&mut since)?;
        self.hash.update([&line[..], &since].concat());
        self.since = u64::from_be_bytes(since);

        if line != MAGIC {
            // A first line that ends in a zero byte counts as corrupt and not as an unknown format, because a power cut
            // can leave zeros in place of the header.
            return Err(if line.ends_with(&[0]) { FormatError::Corrupt } else { FormatError::Unknown });
        }

        let bytes = read_frame(&mut self.input)?;
        self.hash.update(frame(&bytes));
        self.history.checkpoints = rmp_serde::from_slice(&bytes).map_err(|_| FormatError::Corrupt)?;
        // Check that the checkpoints fill the whole frame. Otherwise a corrupt length could make the frame swallow the
        // entries and sync marks that follow it.
        if encode(&self.history.checkpoints) == bytes { Ok(()) } else { Err(FormatError::Corrupt) }
    }

    fn skip_mark(&mut self) -> Result<(), FormatError> {
        let mut mark = [0; MARK_LEN as usize];
        self.input.read_exact(&mut mark)?;
        if mark.starts_with(MARK_PREFIX) { Ok(()) } else { Err(FormatError::Corrupt) }
    }

    fn read_entry(&mut self, verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool) -> Result<Entry, FormatError> {
        let bytes = read_frame(&mut self.input)?;
        let encrypted_hash = read_frame(&mut self.input)?;
        self.hash.update(frame(&bytes));
        if !verify_hash(&self.hash.clone().finalize().into(), &encrypted_hash) {
            return Err(FormatError::NotAuthentic);
        }
        self.hash.update(frame(&encrypted_hash));

        let entry: Entry = rmp_serde::from_slice(&bytes).map_err(|_| FormatError::Corrupt)?;
        for checkpoint in entry.checkpoints() {
            self.history.checkpoints.insert(0, checkpoint);
        }
        self.history.position = Some(entry.number);
        if let Some(point) = self.history.end() {
            entry.classes().for_each(|class| self.history.add_witness(Witness { class, point }));
        }
        Ok(entry)
    }

    /// Reads the next part of the file with `read`. If that part is damaged and no sync mark follows it, it is a write
    /// that was cut short rather than corruption, and the result is `None` instead of an error.
    fn unless_torn<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> Result<T, FormatError>,
    ) -> Result<Option<T>, FormatError> {
        let offset = self.offset();
        match read(self) {
            Err(FormatError::Corrupt | FormatError::NotAuthentic) if !self.was_synced(offset)? => {
                self.torn_bytes = self.length - offset;
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    /// Returns whether a sync mark follows the part that begins at `offset`.
    fn was_synced(&self, offset: u64) -> io::Result<bool> {
        let mut block = [0; 8_192];
        for start in (offset + 1..self.length).step_by(block.len() - MARK_PREFIX.len()) {
            let length = block.len().min(usize::try_from(self.length - start).unwrap_or(usize::MAX));
            self.input.get_ref().get_ref().read_exact_at(&mut block[..length], start)?;
            if block[..length].windows(MARK_PREFIX.len()).any(|window| window == MARK_PREFIX) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
