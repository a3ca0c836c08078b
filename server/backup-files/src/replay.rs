//! Replays the journal over a backup.

use std::collections::HashMap;
use std::path::Path;

use postern_backup::is_unique_key;
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, LoadedRecord, LogEntry, Revision, StoredValue};
use postern_store::Change;

use super::files;
use super::format::{FormatError, Header};
use super::journal::{Entry, JournalReader};

/// The accumulated journal changes to apply on top of a backup.
pub struct Replay {
    /// The latest time of the backup and the replayed changes that is not in the future.
    pub as_of: Timestamp,
    /// The number of the last commit. `None` if the store has no journal.
    pub position: Option<u64>,
    /// Whether the last journal entry is incomplete.
    pub is_truncated: bool,
    /// Changed records; `None` marks a deletion.
    records: HashMap<Key, Option<Content>>,
    logs: HashMap<Key, Log>,
}

#[derive(Default)]
struct Log {
    newest_first: Vec<Vec<u8>>,
    capacity: usize,
    expires_at: Option<Timestamp>,
    /// Whether the replayed entries supersede all of this log's entries in the backup.
    supersedes_backup: bool,
}

/// Error returned when the journal cannot be replayed to the requested time.
#[derive(Debug, thiserror::Error)]
pub enum ReplayError {
    #[error("the journal has a gap between {0} and {1}; only a later backup contains those changes")]
    Gap(Timestamp, Timestamp),
    #[error("the journal has two histories, because the store file was replaced with an earlier copy at {0}")]
    Fork(Timestamp),
    #[error("{0}: {1}")]
    File(String, FormatError),
}

impl Replay {
    /// Reads the journal in `dir` that continues `backup`, up to `until` or to its end. `verify_hash` receives the
    /// computed and the encrypted hash of each entry.
    ///
    /// If the journal is unreadable, damaged or incomplete, returns the changes before that place and the error.
    pub fn read(
        dir: &Path,
        backup: &Header,
        until: Option<Timestamp>,
        now: Timestamp,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
    ) -> (Self, Option<ReplayError>) {
        let last = until.and_then(|until| last_commit_at(dir, backup, until, &verify_hash));
        let unless_future = |time: Timestamp| (time <= until.unwrap_or(now)).then_some(time);

        let mut as_of = unless_future(backup.created_at).max(backup.settled_at.and_then(unless_future));
        let records = HashMap::new();
        let logs = HashMap::new();
        let mut replay = Self { as_of: now, position: backup.position, is_truncated: false, records, logs };
        let outcome = for_each_commit(dir, backup, last, &verify_hash, |entry| {
            as_of = as_of.max(unless_future(entry.at));
            replay.position = Some(entry.number);
            for change in entry.changes {
                replay.apply(change, as_of.unwrap_or(now));
            }
        });

        replay.as_of = as_of.unwrap_or(now);
        replay.is_truncated = matches!(outcome, Ok(true));
        (replay, outcome.err())
    }

    /// Returns the values of the backup with the changes applied.
    pub fn apply_to(mut self, mut values: Vec<StoredValue>) -> Vec<StoredValue> {
        self.merge_backup_logs(&values);
        values.retain(|value| self.is_unchanged(value));
        values.extend(self.values());
        values
    }

    fn apply(&mut self, change: Change, at: Timestamp) {
        match change {
            Change::Written { key, value, expires_at } => {
                let record = LoadedRecord { value: value.into_vec(), revision: Revision(0) };
                self.records.insert(key, Some(Content::Record(record, expires_at)));
            }
            Change::Deleted(key) => {
                self.records.insert(key, None);
            }
            Change::Appended(LogEntry { log, value, capacity, expires_at }) => {
                let log = self.logs.entry(log).or_default();
                if log.expires_at.is_some_and(|expiry| expiry <= at) {
                    log.newest_first.clear();
                    log.supersedes_backup = true;
                }

                log.newest_first.insert(0, value);
                log.newest_first.truncate(capacity);
                log.supersedes_backup |= log.newest_first.len() == capacity;
                log.capacity = capacity;
                log.expires_at = expires_at;
            }
        }
    }

    /// Merges the backup's log entries into the replayed logs. Must be called once, with the entire backup.
    fn merge_backup_logs(&mut self, values: &[StoredValue]) {
        for value in values {
            if let Content::Log(older, _) = &value.content
                && let Some(log) = self.logs.get_mut(&value.key).filter(|log| !log.supersedes_backup)
            {
                let missing = log.capacity.saturating_sub(log.newest_first.len());
                log.newest_first.extend(older.iter().take(missing).cloned());
            }
        }
    }

    /// Returns whether a backed-up value should be restored unmodified.
    fn is_unchanged(&self, value: &StoredValue) -> bool {
        let is_replaced = match value.content {
            Content::Record(..) => self.records.contains_key(&value.key),
            Content::Log(..) => self.logs.contains_key(&value.key),
            Content::Attempts(..) | Content::Sum(_) => false,
        };
        !is_replaced && self.should_restore(value)
    }

    /// Skips short-lived values, whose deletion is not journaled.
    fn should_restore(&self, value: &StoredValue) -> bool {
        value.is_long_lived(self.as_of) || is_unique_key(&value.key)
    }

    /// Returns the replayed values, excluding short-lived values.
    fn values(&self) -> impl Iterator<Item = StoredValue> {
        let records = self.records.iter().filter_map(|(key, record)| Some((key, record.clone()?)));
        let logs = self.logs.iter().map(|(key, log)| (key, Content::Log(log.newest_first.clone(), log.expires_at)));
        let values = records.chain(logs).map(|(key, content)| StoredValue { key: key.clone(), content });
        values.filter(|value| self.should_restore(value))
    }
}

/// Returns the commit whose time is closest to `until` without being later. Commits under a wrong clock thus neither end
/// a replay early nor extend it. Returns `None` if no commit is known to follow it, so that all must be replayed.
fn last_commit_at(
    dir: &Path,
    backup: &Header,
    until: Timestamp,
    verify_hash: &impl Fn(&[u8; 32], &[u8]) -> bool,
) -> Option<u64> {
    let mut closest = (backup.latest_time(), backup.position?);
    let mut is_followed = false;
    // If an error comes early enough to matter, the replay meets it too.
    let _ = for_each_commit(dir, backup, None, verify_hash, |entry| {
        is_followed = !(closest.0..=until).contains(&entry.at);
        if !is_followed {
            closest = (entry.at, entry.number);
        }
    });
    (is_followed || closest.0 == until).then_some(closest.1)
}

/// Visits the consecutive commits after a backup, up to `last`. Returns whether the journal ended inside an entry.
fn for_each_commit(
    dir: &Path,
    backup: &Header,
    last: Option<u64>,
    verify_hash: &impl Fn(&[u8; 32], &[u8]) -> bool,
    mut visit: impl FnMut(Entry),
) -> Result<bool, ReplayError> {
    let Some(start) = backup.position.filter(|start| last != Some(*start)) else { return Ok(false) };
    let file_error = |path: &Path, error| ReplayError::File(path.display().to_string(), error);
    let journals = files::list_journals(dir).map_err(|error| file_error(dir, FormatError::from(error)))?;

    let mut position = start;
    let mut time = backup.created_at;
    let mut is_truncated = false;
    for file in files::journals_after(&journals, backup) {
        let reader = JournalReader::open(&file.path).map_err(|error| file_error(&file.path, error))?;
        is_truncated = reader.is_none();
        let Some(mut reader) = reader else { continue };

        while let Some(entry) = reader.next(verify_hash).map_err(|error| file_error(&file.path, error))? {
            match entry.number {
                number if number <= start => continue,
                number if number <= position => return Err(ReplayError::Fork(entry.at)),
                number if number > position + 1 => return Err(ReplayError::Gap(time, entry.at)),
                number => position = number,
            }
            time = entry.at;
            visit(entry);
            if last == Some(position) {
                return Ok(false);
            }
        }
        is_truncated = reader.is_truncated;
    }

    Ok(is_truncated)
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;
    use crate::format::{encode, frame};

    fn day(number: i64) -> Timestamp {
        Timestamp::from_secs(number * 86_400)
    }

    /// Writes a journal file with a commit on each of `days`.
    fn write_journal(dir: &Path, backup: u64, first: u64, days: &[i64]) {
        let mut bytes = [&b"postern journal 2\n"[..], &[0; 8]].concat();
        for (number, at) in (first..).zip(days) {
            bytes.extend(frame(&encode(&Entry { at: day(*at), number, changes: Vec::new() })));
            bytes.extend(frame(&[0; 77]));
        }
        let (_, mut file) = files::new_journal(dir, day(days[0]), backup, first).expect("a file");
        file.write_all(&bytes).expect("a file");
    }

    /// Replays on day 100, and returns the last commit and the time.
    fn replay(dir: &Path, backup: &Header, until: Option<i64>) -> Result<(u64, Timestamp), ReplayError> {
        let (replay, error) = Replay::read(dir, backup, until.map(day), day(100), |_, _| true);
        error.map_or(Ok((replay.position.expect("a journal"), replay.as_of)), Err)
    }

    #[test]
    fn wrong_clocks_neither_skip_commits_nor_move_a_point_in_time() {
        let dir = tempfile::tempdir().expect("a directory");
        write_journal(dir.path(), 1, 11, &[51, 9_999, 52, 60, 0, 9_999]);

        for made_on in [0, 50, 9_999] {
            assert_eq!(replay(dir.path(), &Header::sample(1, Some(10), made_on), None).ok(), Some((16, day(60))));
        }
        assert_eq!(replay(dir.path(), &Header::sample(1, Some(10), 50), Some(55)).ok(), Some((13, day(52))));
    }

    #[test]
    fn histories_from_before_and_after_a_rollback_are_never_mixed() {
        let dir = tempfile::tempdir().expect("a directory");
        write_journal(dir.path(), 1, 11, &[51, 52, 53]);
        write_journal(dir.path(), 1, 14, &[54]);
        write_journal(dir.path(), 2, 12, &[0, 0]);

        assert_eq!(replay(dir.path(), &Header::sample(2, Some(12), 0), None).ok(), Some((13, day(0))));
        assert!(matches!(replay(dir.path(), &Header::sample(1, Some(10), 50), None), Err(ReplayError::Fork(_))));
    }

    fn entry(value: u8, capacity: usize, days: i64) -> Change {
        let expires_at = Some(Timestamp::from_secs(days * 24 * 3_600));
        Change::Appended(LogEntry { log: Key::new("ada", "events"), value: vec![value], capacity, expires_at })
    }

    /// Replays changes, one a second, over a log of two entries.
    fn replay_log(changes: Vec<Change>) -> Vec<u8> {
        let mut replay = Replay {
            as_of: Timestamp::from_secs(50),
            records: HashMap::new(),
            logs: HashMap::new(),
            position: None,
            is_truncated: false,
        };
        for (at, change) in (1..).zip(changes) {
            replay.apply(change, Timestamp::from_secs(at));
        }
        let base = Content::Log(vec![vec![2], vec![1]], None);
        let base = StoredValue { key: Key::new("ada", "events"), content: base };
        replay.merge_backup_logs(std::slice::from_ref(&base));
        assert!(!replay.is_unchanged(&base));
        let mut values = replay.values();
        match values.next().map(|value| value.content) {
            Some(Content::Log(newest_first, _)) => newest_first.concat(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn replay_restores_reserved_address_close_to_expiry() {
        let records = HashMap::new();
        let logs = HashMap::new();
        let as_of = Timestamp::from_secs(0);
        let replay = Replay { as_of, position: None, is_truncated: false, records, logs };
        let record = LoadedRecord { value: Vec::new(), revision: Revision(0) };
        let content = Content::Record(record, Some(Timestamp::from_secs(60)));
        assert!(replay.is_unchanged(&StoredValue { key: Key::new("ada", "account-of-address"), content }));
    }

    #[test]
    fn replayed_commit_moves_a_record_between_slots() {
        let as_of = Timestamp::from_secs(0);
        let mut replay =
            Replay { as_of, position: None, is_truncated: false, records: HashMap::new(), logs: HashMap::new() };
        let stored = |owner: &str| StoredValue {
            key: Key::new(Key::identity_slot(owner), "token"),
            content: Content::Record(LoadedRecord { value: vec![1], revision: Revision(0) }, None),
        };
        replay.apply(Change::Deleted(stored("ada").key), as_of);
        replay.apply(Change::Written { key: stored("bob").key, value: vec![1].into(), expires_at: None }, as_of);
        assert_eq!(replay.apply_to(vec![stored("ada"), stored("eve")]), [stored("eve"), stored("bob")]);
    }

    #[test]
    fn replayed_log_keeps_backup_entries_unless_trimmed_or_expired() {
        assert_eq!(replay_log(vec![entry(3, 9, 100), entry(4, 9, 100)]), [4, 3, 2, 1]);
        assert_eq!(replay_log(vec![entry(3, 9, 100), entry(4, 3, 100)]), [4, 3, 2]);
        assert_eq!(replay_log(vec![entry(3, 1, 100), entry(4, 9, 100)]), [4, 3], "replaced");
        assert_eq!(replay_log(vec![entry(3, 1, 0), entry(4, 9, 100)]), [4], "deleted");
    }
}
