//! Tests of damaged files and of rollbacks. Files that the old releases wrote are restored in
//! `server/tests/integration/release_fixtures`.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use postern_backup::BackupSealer;
use postern_backup_files::{
    BackupCatalog, Commits as _, Encoder, FormatError, Header, HistoryCommits, ReplayError, frame,
};
use postern_core::engine::History;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Content, LoadedRecord, Revision, StoredValue, checkpoints_key};
use postern_core::rules::throttle::ThrottleState;
use postern_platform::SystemEntropy;
use sha2::{Digest as _, Sha256};

use super::*;

fn sealer() -> BackupSealer {
    BackupSealer::new(&[Secret::new([1; 32])], Arc::new(SystemEntropy)).expect("a master key")
}

/// Returns the header of a backup that was made at second 100, after commit 10.
fn header(store_version: u32, number: u64) -> Header {
    let created_at = Timestamp::from_secs(100);
    Header {
        version: "0".to_owned(),
        store_version,
        created: created_at.rfc3339(),
        created_at,
        identity: "ab".to_owned(),
        position: Some(10),
        is_move: false,
        number,
        settled_at: None,
        checkpoint: None,
        witnesses: None,
    }
}

/// Returns a journal file of format 2 that has an empty commit at each of `seconds`.
fn journal(first: u64, seconds: &[i64]) -> Vec<u8> {
    let mut bytes = [&b"postern journal 2\n"[..], &[0; 8]].concat();
    for (number, at) in (first..).zip(seconds) {
        bytes.extend(frame(&rmp_serde::to_vec(&(Timestamp::from_secs(*at), number, [(); 0])).expect("an entry")));
        bytes.extend(frame(&sealer().seal(&Sha256::digest(&bytes).into())));
    }
    bytes
}

/// Writes journal files, and returns the seconds of the commits that follow `backup` and the number of torn bytes.
fn replay(backup: &Header, files: &[(&str, Vec<u8>)]) -> Result<(Vec<u64>, u64), ReplayError> {
    let dir = tempfile::tempdir().expect("a directory");
    for (name, bytes) in files {
        fs::write(dir.path().join(format!("postern-{name}.journal")), bytes).expect("a file");
    }

    let sealer = sealer();
    let catalog = &BackupCatalog::read(dir.path(), &sealer).expect("a directory");
    let verify_hash = &|hash: &[u8; 32], sealed: &[u8]| sealer.is_authentic(hash, sealed);
    let current = HistoryCommits { catalog, history: &History::default(), verify_hash };
    let mut seconds = Vec::new();
    let torn_bytes = AllCommits { dir: dir.path(), current }.for_each(backup, None, &mut |entry| {
        seconds.push(entry.at.unix_secs());
        Ok(())
    })?;
    Ok((seconds, torn_bytes))
}

#[test]
fn commits_from_before_a_rollback_are_not_replayed() {
    let files = [("1-a", journal(10, &[50, 51, 52])), ("2-9", journal(9, &[90, 91, 101]))];
    assert_eq!(replay(&header(7, 0), &files).ok(), Some((vec![101], 0)), "by time");

    let files = [("1-n1-a", journal(10, &[150, 151, 152])), ("2-n2-b", journal(11, &[7]))];
    assert_eq!(replay(&header(8, 2), &files).ok(), Some((vec![7], 0)), "by number");
}

#[test]
fn gap_or_rollback_after_the_backup_stops_the_replay() {
    let after =
        |name, first| replay(&header(7, 0), &[("1-b", journal(11, &[101, 102])), (name, journal(first, &[103]))]);

    assert!(matches!(after("2-c", 12), Err(ReplayError::Fork(_))));
    assert_eq!(after("2-d", 13).ok(), Some((vec![101, 102, 103], 0)));
    assert!(matches!(after("2-e", 14), Err(ReplayError::Gap(..))));
}

#[test]
fn truncated_journal_yields_its_complete_entries() {
    let bytes = journal(11, &[101, 102]);
    let first_end = journal(11, &[101]).len();

    for length in first_end..bytes.len() {
        let outcome = replay(&header(7, 0), &[("b", bytes[..length].to_vec())]);
        assert_eq!(outcome.ok(), Some((vec![101], (length - first_end) as u64)));
    }
}

#[test]
fn damage_before_the_last_entry_is_refused() {
    let bytes = journal(11, &[101, 102]);

    for at in "postern journal 2\n".len()..journal(11, &[101]).len() {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        assert!(matches!(replay(&header(7, 0), &[("b", changed)]), Err(ReplayError::File(..))), "byte {at}");
    }
}

fn values() -> Vec<StoredValue> {
    let at = Timestamp::from_secs(7);
    let contents = [
        Content::Record(LoadedRecord { value: vec![0, 1, 255], revision: Revision(0) }, Some(at)),
        Content::Attempts(ThrottleState { count: 3, not_before: at }, at),
        Content::Log(vec![vec![2], vec![]], None),
        Content::Sum(u64::MAX),
    ];
    contents.map(|content| StoredValue { key: checkpoints_key(), content }).into()
}

/// Writes a backup as an upgrade does, and returns its bytes.
fn write_before_upgrade(path: &Path, store_version: u32) -> Vec<u8> {
    let (mut encoder, header) = Encoder::begin(&header(store_version, 1));
    let bytes = [header, encoder.values(&values()), encoder.end(|hash| sealer().seal(hash))].concat();
    fs::write(path, bytes).expect("a file");
    rewrite_for_old_release(path, &sealer()).expect("a backup");
    fs::read(path).expect("a file")
}

fn read(path: &Path) -> Result<Vec<StoredValue>, FormatError> {
    let mut all = Vec::new();
    read_backup(&open_backup(path)?, &|hash, sealed| sealer().is_authentic(hash, sealed), |page| {
        all.extend(page);
        Ok::<_, FormatError>(())
    })?;
    Ok(all)
}

#[test]
fn backup_before_an_upgrade_has_the_format_of_its_release() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("postern-1.backup");

    for (store_version, line) in [(3, b"postern backup 1\n"), (5, b"postern backup 2\n")] {
        assert!(write_before_upgrade(&path, store_version).starts_with(line));
        assert_eq!(read(&path).expect("a backup"), values());
        assert_eq!(read_catalog(dir.path(), &sealer()).expect("a directory").branches().len(), 1);
    }
}

#[test]
fn changed_or_truncated_backup_is_refused() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("old.backup");
    let bytes = write_before_upgrade(&path, 3);
    let is_refused = |bytes: &[u8]| fs::write(&path, bytes).is_ok() && read(&path).is_err();

    for at in 0..bytes.len() {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        assert!(is_refused(&changed) && is_refused(&bytes[..at]), "byte {at}");
    }
    assert!(is_refused(&[bytes, vec![0]].concat()), "one byte more");
}
