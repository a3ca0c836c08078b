//! Replays the journal over a backup.

use std::collections::HashMap;
use std::path::Path;

use postern_backup::{MAX_COMMIT_DISTANCE, is_unique_key};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, LoadedRecord, LogEntry, Revision, StoredValue};
use postern_store::Change;

use super::files;
use super::format::{FormatError, Header};
use super::journal::JournalReader;

/// The accumulated journal changes to apply on top of a backup.
pub struct Replay {
    /// The time of the last replayed change, or of the backup.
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
    #[error("{0}: {1}")]
    File(String, FormatError),
}

impl Replay {
    /// Creates a replay without changes, positioned at the backup.
    pub fn new(backup: &Header) -> Self {
        let records = HashMap::new();
        let logs = HashMap::new();
        Self { as_of: backup.created_at, position: backup.position, is_truncated: false, records, logs }
    }

    /// Reads the journal in `dir`, up to `until` or to its end. `verify_hash` receives the computed and the encrypted
    /// hash of each entry. After an error, the changes before it can still be applied.
    ///
    /// # Errors
    ///
    /// Fails if the journal is unreadable, damaged or incomplete.
    pub fn read(
        &mut self,
        dir: &Path,
        until: Option<Timestamp>,
        verify_hash: impl Fn(&[u8; 32], &[u8]) -> bool,
    ) -> Result<(), ReplayError> {
        let Some(mut next) = self.position.map(|position| position + 1) else { return Ok(()) };
        let created_at = self.as_of;
        let file_error = |path: &Path| {
            let path = path.display().to_string();
            move |error| ReplayError::File(path, error)
        };

        let mut journals = files::list_journals(dir).map_err(|error| file_error(dir)(error.into()))?;
        // Skip older files and other stores' files, which may be encrypted with a retired master key.
        journals.retain(|(first, _)| first.abs_diff(next) < MAX_COMMIT_DISTANCE);
        let first = journals.iter().rposition(|(first, _)| *first <= next).unwrap_or(0);

        for (_, path) in &journals[first..] {
            let reader = JournalReader::open(path).map_err(file_error(path))?;
            self.is_truncated = reader.is_none();
            let Some(mut reader) = reader else { continue };
            while let Some(entry) = reader.next(&verify_hash).map_err(file_error(path))? {
                // Skip entries that predate the backup or a rollback of the store file.
                if entry.at < created_at || entry.number < next {
                    continue;
                }
                if entry.number != next && until.is_none_or(|until| until > self.as_of) {
                    return Err(ReplayError::Gap(self.as_of, entry.at));
                }
                if entry.number != next || until.is_some_and(|until| entry.at > until) {
                    return Ok(());
                }
                self.as_of = entry.at;
                self.position = Some(next);
                next += 1;
                entry.changes.into_iter().for_each(|change| self.apply(change, self.as_of));
            }
            self.is_truncated = reader.is_truncated;
        }
        Ok(())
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

#[cfg(test)]
mod tests {
    use super::*;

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
