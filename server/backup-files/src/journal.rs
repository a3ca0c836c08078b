//! The journal, which records the embedded store's changes between backups for point-in-time recovery.
//!
//! A file starts with the line `postern journal 2` and the commit number (8 bytes, big-endian) since which the journal
//! is contiguous. Each commit then has two length-prefixed frames (4 bytes, big-endian): an [`Entry`] as MessagePack,
//! and the running SHA-256 hash of the file, encrypted with the master key. The last entry may be truncated.
//!
//! A background thread writes the files, so that a slow disk does not delay requests. A crash can lose the latest
//! changes; the resulting gap in the commit numbers triggers a new backup.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::Duration;

use parking_lot::Mutex;
use postern_backup::{BackupSealer, MAX_COMMIT_DISTANCE};
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_platform::files::create_private_dir;
use postern_store::{Change, ChangeLog, JoinOnDrop};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::files;
use super::format::{FormatError, Header, encode, frame};

const MAGIC: &[u8] = b"postern journal 2\n";

/// Length of an encrypted hash: 32 bytes, plus 45 bytes of encryption overhead.
const ENCRYPTED_HASH_LEN: u32 = 77;

/// How often the journal file is rotated, so that old files can be uploaded and pruned.
const ROTATION_INTERVAL: Duration = Duration::from_hours(1);

/// Maximum number of queued commits. Excess commits are dropped, leaving a gap in the journal.
const QUEUE_CAPACITY: usize = 1_024;

/// The changes of one commit.
#[derive(Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) at: Timestamp,
    pub(super) number: u64,
    pub(super) changes: Vec<Change>,
}

/// Handle to the journal writer thread. Dropping it flushes the queued changes.
pub struct Journal {
    // Drop order matters: closing this channel stops the thread before it is joined.
    entries: SyncSender<Entry>,
    _thread: JoinOnDrop,
}

impl Journal {
    /// Starts or resumes the journal in `dir`. `last` is the store's latest commit number, and `last_backup` tells
    /// the number of its latest backup.
    pub fn start(
        dir: &Path,
        sealer: BackupSealer,
        last: u64,
        last_backup: Box<dyn Fn() -> u64 + Send>,
    ) -> io::Result<(Self, JournalCoverage)> {
        let since = coverage_start(dir, last).unwrap_or_else(|error| {
            tracing::warn!(%error, "the journal cannot be read; it restarts with the next backup");
            None
        });
        let coverage = JournalCoverage(Arc::new(Mutex::new(CommitRange { since: since.unwrap_or(last), last })));
        let (sender, entries) = sync_channel(QUEUE_CAPACITY);
        let writer = JournalWriter { dir: dir.to_owned(), sealer, last_backup, file: None, coverage: coverage.clone() };
        let thread = JoinOnDrop::spawn("journal", move || writer.run(&entries))?;
        Ok((Self { entries: sender, _thread: thread }, coverage))
    }
}

impl ChangeLog for Journal {
    fn record(&self, number: u64, changes: Vec<Change>) {
        // If the queue is full, the number of the next entry reveals the gap.
        let _ = self.entries.try_send(Entry { at: SystemClock.now(), number, changes });
    }
}

/// The range of journaled commits, shared with the backup scheduler.
#[derive(Clone)]
pub struct JournalCoverage(Arc<Mutex<CommitRange>>);

/// A contiguous range of journaled commits.
struct CommitRange {
    /// The exclusive lower bound.
    since: u64,
    last: u64,
}

impl JournalCoverage {
    /// Returns whether the journal has all changes since a backup.
    pub fn covers_changes_since(&self, backup: &Header) -> bool {
        let since = self.0.lock().since;
        // The last commit of the backup may not be in the journal yet.
        backup.position.is_some_and(|position| (since..since + MAX_COMMIT_DISTANCE).contains(&position))
    }

    /// Returns the start of the contiguous range after appending commit `number`.
    fn since(&self, number: u64) -> u64 {
        let commits = self.0.lock();
        if commits.last + 1 == number { commits.since } else { number - 1 }
    }

    fn add(&self, number: u64) {
        let since = self.since(number);
        *self.0.lock() = CommitRange { since, last: number };
    }
}

struct JournalWriter {
    dir: PathBuf,
    sealer: BackupSealer,
    last_backup: Box<dyn Fn() -> u64 + Send>,
    file: Option<JournalFile>,
    coverage: JournalCoverage,
}

struct JournalFile {
    file: File,
    path: PathBuf,
    created_at: Timestamp,
    /// The backup number in its name.
    backup: u64,
    hash: Sha256,
    /// The pending file header, which is written together with the first entry.
    header: Vec<u8>,
}

impl JournalWriter {
    fn run(mut self, entries: &Receiver<Entry>) {
        let mut is_failing = false;
        while let Ok(entry) = entries.recv() {
            let result = self.append(&entry);
            if let Err(error) = &result {
                self.abandon_file();
                if !is_failing {
                    let dir = self.dir.display();
                    tracing::error!(%error, "the journal in {dir} (backup.dir) cannot be written: changes are saved, \
                                             but only the next backup will contain them");
                }
            }
            is_failing = result.is_err();
        }
    }

    fn append(&mut self, entry: &Entry) -> io::Result<()> {
        let backup = (self.last_backup)();
        let is_current =
            |file: &JournalFile| file.backup == backup && file.created_at.until(entry.at) < ROTATION_INTERVAL;

        if !self.file.as_ref().is_some_and(is_current) {
            create_private_dir(&self.dir)?;
            let (path, file) = files::new_journal(&self.dir, entry.at, backup, entry.number)?;
            let header = [MAGIC, &self.coverage.since(entry.number).to_be_bytes()].concat();
            let hash = Sha256::new_with_prefix(&header);
            self.file = Some(JournalFile { file, path, created_at: entry.at, backup, hash, header });
        }

        let Some(JournalFile { file, hash, header, .. }) = &mut self.file else { return Ok(()) };
        let bytes = frame(&encode(entry));
        hash.update(&bytes);
        let encrypted_hash = frame(&self.sealer.seal(&hash.clone().finalize().into()));
        hash.update(&encrypted_hash);

        file.write_all(&[&header[..], &bytes, &encrypted_hash].concat())?;
        header.clear();
        self.coverage.add(entry.number);
        Ok(())
    }

    /// Closes the file after a write error. Deletes it if it has no complete entry, so that a full disk does not
    /// accumulate a file per commit.
    fn abandon_file(&mut self) {
        if let Some(file) = self.file.take().filter(|file| !file.header.is_empty()) {
            // The file may have been removed already.
            let _ = std::fs::remove_file(file.path);
        }
    }
}

/// Reads and verifies the entries of a journal file.
pub(super) struct JournalReader {
    input: BufReader<File>,
    hash: Sha256,
    since: u64,
    /// Whether the file ended inside an entry.
    pub(super) is_truncated: bool,
}

impl JournalReader {
    /// Opens a file. Returns `None` if its header is incomplete.
    pub(super) fn open(path: &Path) -> Result<Option<Self>, FormatError> {
        let mut input = BufReader::new(File::open(path)?);
        let mut line = [0; MAGIC.len()];
        let mut since = [0; 8];
        match input.read_exact(&mut line).and_then(|()| input.read_exact(&mut since)) {
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => return Ok(None),
            read => read?,
        }
        if line != MAGIC {
            return Err(FormatError::Unknown);
        }
        let hash = Sha256::new_with_prefix([&line[..], &since].concat());
        Ok(Some(Self { input, hash, since: u64::from_be_bytes(since), is_truncated: false }))
    }

    /// Returns the next entry, or `None` at the end or where an entry is truncated. `verify_hash` receives the computed
    /// hash and the encrypted hash.
    pub(super) fn next(
        &mut self,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
    ) -> Result<Option<Entry>, FormatError> {
        if self.input.fill_buf()?.is_empty() {
            return Ok(None);
        }
        let entry = self.read_entry(verify_hash)?;
        self.is_truncated = entry.is_none();
        Ok(entry)
    }

    /// Returns `None` if the file ends inside the entry. A corrupt length also points past the end of the file, so both
    /// lengths are checked: MessagePack delimits itself, and an encrypted hash has a fixed size.
    fn read_entry(&mut self, verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool) -> Result<Option<Entry>, FormatError> {
        let Some(length) = self.read_length()? else { return Ok(None) };
        let bytes = self.read_up_to(length)?;
        let is_incomplete = bytes.len() < length as usize;
        let mut rest = bytes.as_slice();
        let decoded = rmp_serde::from_read::<_, Entry>(&mut rest);
        let entry = match (decoded, is_incomplete, rest.is_empty()) {
            (Ok(entry), false, true) => entry,
            (Err(_), true, true) => return Ok(None),
            _ => return Err(FormatError::Corrupt),
        };

        let encrypted_hash = match self.read_length()? {
            Some(ENCRYPTED_HASH_LEN) => self.read_up_to(ENCRYPTED_HASH_LEN)?,
            Some(_) => return Err(FormatError::Corrupt),
            None => return Ok(None),
        };
        if encrypted_hash.len() < ENCRYPTED_HASH_LEN as usize {
            return Ok(None);
        }

        self.hash.update(frame(&bytes));
        if !verify_hash(&self.hash.clone().finalize().into(), &encrypted_hash) {
            return Err(FormatError::Corrupt);
        }
        self.hash.update(frame(&encrypted_hash));
        Ok(Some(entry))
    }

    fn read_length(&mut self) -> io::Result<Option<u32>> {
        Ok(self.read_up_to(4)?.try_into().ok().map(u32::from_be_bytes))
    }

    fn read_up_to(&mut self, length: u32) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.input.by_ref().take(length.into()).read_to_end(&mut bytes)?;
        Ok(bytes)
    }
}

/// Returns the commit after which the journal has no gap, or `None` if it ends before commit `last`. Entries are
/// not verified.
fn coverage_start(dir: &Path, last: u64) -> Result<Option<u64>, FormatError> {
    let journals = if dir.exists() { files::list_journals(dir)? } else { Vec::new() };
    let journals = journals.iter().filter(|file| files::is_same_lineage(file.first, last));
    let Some(newest) = journals.max_by_key(|file| (file.backup, file.first)) else { return Ok(None) };
    let Some(mut reader) = JournalReader::open(&newest.path)? else { return Ok(None) };
    let mut last_number = None;
    while let Some(entry) = reader.next(|_, _| true)? {
        last_number = Some(entry.number);
    }
    if last_number > Some(last) {
        // The store file was rolled back, so not even a backup of its last commit is continued by one history only.
        return Ok(Some(last + 1));
    }
    Ok((last_number == Some(last)).then_some(reader.since))
}

#[cfg(test)]
mod tests {
    use postern_core::port::Key;

    use super::*;

    fn seal(hash: &[u8]) -> Vec<u8> {
        [hash, &[0; 45]].concat()
    }

    /// Returns a journal of two commits with two changes each, and the offsets at which they end.
    fn journal() -> (Vec<u8>, [usize; 2]) {
        let mut bytes = [MAGIC, &[0; 8]].concat();
        let end_offsets = [1, 2].map(|number| {
            let change = Change::Written { key: Key::new("ada", "user"), value: vec![7; 20].into(), expires_at: None };
            let deletion = Change::Deleted(Key::new("ada", "former"));
            let entry = Entry { at: Timestamp::from_secs(1_000), number, changes: vec![change, deletion] };
            bytes.extend(frame(&rmp_serde::to_vec(&entry).expect("MessagePack")));
            bytes.extend(frame(&seal(&Sha256::digest(&bytes))));
            bytes.len()
        });
        (bytes, end_offsets)
    }

    /// Returns the number of complete entries, and whether the file is truncated.
    fn read(bytes: &[u8]) -> Result<(usize, bool), FormatError> {
        let mut file = tempfile::NamedTempFile::new()?;
        file.write_all(bytes)?;
        let mut reader = JournalReader::open(file.path())?.expect("a header");
        let mut count = 0;
        while let Some(entry) = reader.next(|hash, encrypted_hash| seal(hash) == encrypted_hash)? {
            assert_eq!(entry.changes.len(), 2, "a commit is read whole or not at all");
            count += 1;
        }
        Ok((count, reader.is_truncated))
    }

    #[test]
    fn journal_with_any_flipped_bit_is_rejected() {
        let (bytes, _) = journal();
        for bit in 0..bytes.len() * 8 {
            let mut changed = bytes.clone();
            changed[bit / 8] ^= 1 << (bit % 8);
            assert!(read(&changed).is_err(), "bit {bit}");
        }
    }

    #[test]
    fn truncated_journal_yields_its_complete_entries() {
        let (bytes, end_offsets) = journal();
        for length in MAGIC.len() + 9..=bytes.len() {
            let complete = end_offsets.iter().filter(|end| **end <= length).count();
            assert_eq!(read(&bytes[..length]).ok(), Some((complete, !end_offsets.contains(&length))), "{length} bytes");
        }
    }
}
