//! Tests of the journal format, and a fake store that only writes backups and journal files.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use postern_backup::BackupSealer;
use postern_core::engine::History;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Cause, Checkpoint, Class, Content, Key, StoredValue};
use postern_platform::SystemEntropy;
use postern_store::{Change, ChangeLog as _};
use sha2::{Digest as _, Sha256};

use super::entry::{MAGIC, MARK_LEN, sync_mark};
use super::*;
use crate::disk::BackupDisk;
use crate::files::BackupFile;
use crate::format::{Encoder, FormatError, Header, encode, frame};

pub fn sealer() -> BackupSealer {
    BackupSealer::new(&[Secret::new([1; 32])], Arc::new(SystemEntropy)).expect("a master key")
}

fn disk(dir: &Path) -> BackupDisk {
    BackupDisk { dir: dir.to_owned(), store_file: dir.join("store") }
}

/// A fake store. Cloning it simulates copying the store file.
#[derive(Clone)]
pub struct FakeStore {
    pub dir: PathBuf,
    pub history: History,
    backups: u64,
}

impl FakeStore {
    pub fn new(dir: &Path) -> Self {
        Self { dir: dir.to_owned(), history: History { position: Some(1), ..History::default() }, backups: 0 }
    }

    /// Simulates a start of the store, followed by one commit for each character of `commits`. Each commit appends its
    /// character to a log, except that `.` is the use of a code. Returns a copy of the store after each commit.
    pub fn run(&mut self, commits: &str) -> Vec<Self> {
        let journal =
            Journal::start(disk(&self.dir), sealer(), self.history.clone(), Arc::default()).expect("a thread");
        let checkpoint = Checkpoint::new(&SystemEntropy, self.history.position, Cause::Routine);
        self.history.checkpoints.insert(0, checkpoint);
        journal.record(self.next_commit(), vec![Change::Appended(checkpoint.log_entry())]);

        let commit = |value| {
            let mut entry = checkpoint.log_entry();
            (entry.log, entry.value) = (Key::new("ada", "events"), vec![value]);
            journal.record(
                self.next_commit(),
                vec![if value == b'.' { Change::Classed(Class::Code) } else { Change::Appended(entry) }],
            );
            self.clone()
        };
        commits.bytes().map(commit).collect()
    }

    /// Writes a backup that has nothing but the last 3 checkpoints.
    pub fn back_up(&mut self) -> PathBuf {
        self.run("");
        self.backups += 1;
        let checkpoint = Some(self.history.checkpoints[0].id);
        let entries = self.history.checkpoints.iter().take(3).map(|it| it.log_entry().value).collect();
        let log = StoredValue { key: postern_core::port::checkpoints_key(), content: Content::Log(entries, None) };

        let (mut encoder, header) =
            Encoder::begin(&Header { checkpoint, ..Header::sample(self.backups, self.history.position, 0) });
        let bytes = [header, encoder.values(&[log]), encoder.end(|hash| sealer().seal(hash))].concat();
        let mut file = BackupFile::create_scheduled(&self.dir, Timestamp::from_secs(0)).expect("a file");
        file.append(&bytes).expect("a file");
        file.finish().expect("a backup")
    }

    fn next_commit(&mut self) -> u64 {
        *self.history.position.insert(self.history.position.expect("a number") + 1)
    }
}

fn seal(hash: &[u8]) -> Vec<u8> {
    [hash, &[1; 45]].concat()
}

/// Returns a journal file with two commits, and the offsets at which they end. Only the first commit has a sync mark.
fn journal() -> (Vec<u8>, [usize; 2]) {
    let mut bytes = [MAGIC, &[0; 8]].concat();
    bytes.extend(frame(&encode(&[Checkpoint { id: 7, position: Some(0), cause: Cause::Routine }])));

    let mut hash = Sha256::new_with_prefix(&bytes);
    let end_offsets = [1, 2].map(|number| {
        if number == 2 {
            bytes.extend(sync_mark(7, 1));
        }
        let change = Change::Written { key: Key::new("ada", "user"), value: vec![7; 20].into(), expires_at: None };
        let entry = frame(&encode(&Entry::new(Timestamp::from_secs(1_000), number, vec![change])));
        hash.update(&entry);
        let sealed = frame(&seal(&hash.clone().finalize()));
        hash.update(&sealed);
        bytes.extend([entry, sealed].concat());
        bytes.len()
    });
    (bytes, end_offsets)
}

/// Returns the number of complete entries, and whether the file is torn.
fn read(bytes: &[u8]) -> Result<(usize, bool), FormatError> {
    let file = tempfile::NamedTempFile::new()?;
    std::fs::write(file.path(), bytes)?;
    let mut reader = JournalReader::open(file.path())?;
    let mut count = 0;
    while reader.next(|hash, encrypted_hash| seal(hash) == encrypted_hash)?.is_some() {
        count += 1;
    }
    Ok((count, reader.torn_bytes > 0))
}

#[test]
fn flipped_bit_in_a_synced_entry_is_corruption() {
    let (bytes, [synced, _]) = journal();
    for bit in 0..synced * 8 {
        let mut changed = bytes.clone();
        changed[bit / 8] ^= 1 << (bit % 8);
        assert!(read(&changed).is_err(), "bit {bit}");
    }
}

#[test]
fn truncated_journal_yields_its_complete_entries() {
    let (bytes, end_offsets) = journal();
    for length in 0..=bytes.len() {
        let complete = end_offsets.iter().filter(|end| **end <= length).count();
        assert_eq!(read(&bytes[..length]).expect("a journal").0, complete, "{length} bytes");
    }
}

#[test]
fn zeros_or_garbage_after_the_last_sync_are_a_torn_write() {
    let (bytes, [synced, end]) = journal();
    for (offset, filler) in (synced + MARK_LEN as usize..end).flat_map(|offset| [(offset, 0), (offset, 0xff)]) {
        let mut torn = bytes.clone();
        torn[offset..end.min(offset + 40)].fill(filler);
        assert_eq!(read(&torn).ok(), Some((1, true)), "{filler} at {offset}");

        torn.extend(sync_mark(7, 2));
        assert!(read(&torn).is_err(), "{filler} at {offset}, synced");
    }
    assert_eq!(read(&[0; 500]).ok(), Some((0, true)));
}

#[test]
fn file_of_an_earlier_format_is_not_listed_but_one_with_a_damaged_version_is() {
    let dir = tempfile::tempdir().expect("a directory");
    let old = [&b"postern journal 2\n"[..], &[0; 100]].concat();
    std::fs::write(dir.path().join("postern-n1-1.journal"), &old).expect("a file");
    std::fs::write(dir.path().join("postern-2.journal"), [old, sync_mark(7, 2)].concat()).expect("a file");

    let files = list_journals(dir.path(), &sealer()).expect("a directory");

    assert_eq!(files.iter().map(|file| file.first).collect::<Vec<_>>(), [2]);
}

#[test]
fn journal_stops_before_it_takes_the_room_of_the_store() {
    let dir = tempfile::tempdir().expect("a directory");
    let store = std::fs::File::create(disk(dir.path()).store_file).expect("a file");
    let journal_files = || list_journals(dir.path(), &sealer()).expect("a directory").len();

    // The file is sparse, so it takes no room itself.
    store.set_len(postern_platform::files::disk_space(&store).expect("a size").total).expect("a file");
    FakeStore::new(dir.path()).run("a");
    assert_eq!(journal_files(), 0);

    store.set_len(0).expect("a file");
    FakeStore::new(dir.path()).run("a");
    assert_ne!(journal_files(), 0);
}
