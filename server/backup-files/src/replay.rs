//! Replays the journal over a backup.

use postern_backup::{ValueKind, Values, is_unique_key};
use postern_core::model::Timestamp;
use postern_core::port::{Content, LoadedRecord, LogEntry, Revision, StoreError};
use postern_store::Change;

use super::format::{FormatError, Header};
use super::journal::Entry;

/// The source of the commits that a [`Replay`] applies.
pub trait Commits {
    /// Calls `visit` for each commit after `backup`, in order, up to the commit `last`. Returns the length in bytes of
    /// an incomplete write at the end of the journal, or 0.
    ///
    /// # Errors
    ///
    /// Fails at the first commit that is missing or damaged, or for which `visit` fails.
    fn for_each(
        &self,
        backup: &Header,
        last: Option<u64>,
        visit: &mut dyn FnMut(Entry) -> Result<(), StoreError>,
    ) -> Result<u64, ReplayError>;
}

/// The inputs for replaying the journal on top of `backup`.
pub struct Replay<'a> {
    pub backup: &'a Header,
    pub commits: &'a dyn Commits,
}

/// How far a replay has come.
pub struct ReplayOutcome {
    /// The time that the restored data is from. This is the latest timestamp of the backup and the replayed commits,
    /// ignoring timestamps in the future.
    pub as_of: Timestamp,
    /// The number of the last commit. `None` if the store had not numbered any.
    pub position: Option<u64>,
    /// The length in bytes of an incomplete (torn) write at the end of the journal, or 0.
    pub torn_bytes: u64,
    /// The error that stopped the replay early, if any.
    pub error: Option<ReplayError>,
}

/// Error returned when the journal cannot be replayed to the requested time.
#[derive(Debug, thiserror::Error)]
pub enum ReplayError {
    #[error("the journal has a gap between {0} and {1}; only a later backup contains those changes")]
    Gap(Timestamp, Timestamp),
    #[error("the journal has two histories, because the store was replaced with an earlier copy at {0}")]
    Fork(Timestamp),
    #[error("the end of the journal is missing")]
    MissingEnd,
    #[error("{0}: {1}")]
    File(String, FormatError),
    #[error(transparent)]
    Scratch(#[from] StoreError),
}

impl Replay<'_> {
    /// Applies the journal to the `values` of the backup, up to the time `until` or to the journal's end.
    ///
    /// # Errors
    ///
    /// Fails if the scratch database that holds `values` fails. Damage to the journal is reported in the outcome
    /// instead.
    pub fn apply(
        &self,
        values: &Values,
        until: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<ReplayOutcome, StoreError> {
        let last = until.and_then(|until| self.last_commit_at(until));
        let unless_future = |time: Timestamp| (time <= until.unwrap_or(now)).then_some(time);

        let mut as_of = unless_future(self.backup.created_at).max(self.backup.settled_at.and_then(unless_future));
        let mut position = self.backup.position;
        let result = self.commits.for_each(self.backup, last, &mut |entry| {
            as_of = as_of.max(unless_future(entry.at));
            position = Some(entry.number);
            entry.changes.into_iter().try_for_each(|change| apply_change(values, change, as_of.unwrap_or(now)))
        });

        let as_of = as_of.unwrap_or(now);
        // Remove all short-lived values. Their deletions are not journaled, so a value that was used up after the
        // backup would otherwise come back. The backup of a move has waiting emails, which nothing has used up.
        if !(self.backup.is_move && position == self.backup.position) {
            values.remove_if(|key| !is_unique_key(key), |value| Ok(!value.is_long_lived(as_of)))?;
        }
        Ok(ReplayOutcome { as_of, position, torn_bytes: *result.as_ref().unwrap_or(&0), error: result.err() })
    }

    /// Checks the journal by reading it as a restore would. If `written` is given, the journal must reach that commit.
    pub(super) fn verify(&self, written: Option<u64>) -> Result<(), ReplayError> {
        let mut position = self.backup.position;
        self.commits.for_each(self.backup, None, &mut |entry| {
            position = Some(entry.number);
            Ok(())
        })?;
        if position < written { Err(ReplayError::MissingEnd) } else { Ok(()) }
    }

    /// Returns the number of the last commit to replay when restoring to the time `until`. This is the commit with the
    /// latest timestamp that is not after `until`. All commits are considered, so that a commit that was made while the
    /// clock was wrong neither ends the replay early nor extends it.
    ///
    /// Returns `None` if no commit is known to follow the chosen one, so that the replay runs to the journal's end.
    fn last_commit_at(&self, until: Timestamp) -> Option<u64> {
        let mut closest = (self.backup.latest_time(), self.backup.position?);
        let mut is_followed = false;
        // Ignore errors here. If one occurs before the chosen commit, the replay itself will report it.
        let _ = self.commits.for_each(self.backup, None, &mut |entry| {
            is_followed = !(closest.0..=until).contains(&entry.at);
            if !is_followed {
                closest = (entry.at, entry.number);
            }
            Ok(())
        });
        (is_followed || closest.0 == until).then_some(closest.1)
    }
}

fn apply_change(values: &Values, change: Change, at: Timestamp) -> Result<(), StoreError> {
    match change {
        Change::Written { key, value, expires_at } => {
            let record = LoadedRecord { value: value.into_vec(), revision: Revision(0) };
            values.insert(&key, &Content::Record(record, expires_at)).map(drop)
        }
        Change::Classed(_) => Ok(()),
        Change::Deleted(key) => values.remove(&key, ValueKind::Record),
        Change::Appended(LogEntry { log, value, capacity, expires_at }) => {
            let mut entries = match values.get(&log, ValueKind::Log)? {
                Some(Content::Log(entries, expiry)) if expiry.is_none_or(|expiry| at < expiry) => entries,
                _ => Vec::new(),
            };
            // A backup of Redis may have read the log after this entry was added.
            entries.retain(|known| *known != value);
            entries.insert(0, value);
            entries.truncate(capacity);
            values.insert(&log, &Content::Log(entries, expires_at)).map(drop)
        }
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use postern_backup::Scratch;
    use postern_core::engine::History;
    use postern_core::port::Key;
    use redb::backends::InMemoryBackend;

    use super::*;
    use crate::catalog::BackupCatalog;
    use crate::commits::HistoryCommits;
    use crate::format::{encode, frame};
    use crate::journal::tests::sealer;

    fn day(number: i64) -> Timestamp {
        Timestamp::from_secs(number * 86_400)
    }

    /// Writes a journal file without checkpoints, with a commit on each of `days`.
    fn write_journal(dir: &Path, first: u64, days: &[i64]) {
        let mut bytes =
            [&b"postern journal 3\n"[..], &[0; 8], &frame(&encode(&History::default().checkpoints))].concat();
        for (number, at) in (first..).zip(days) {
            let deletion = Change::Deleted(Key::new("a", "record"));
            bytes.extend(frame(&encode(&Entry::new(day(*at), number, vec![deletion]))));
            bytes.extend(frame(&[0; 77]));
        }
        std::fs::write(dir.join(format!("postern-{first:x}.journal")), bytes).expect("a file");
    }

    fn values() -> Values {
        Scratch::new(InMemoryBackend::new()).expect("a database").values()
    }

    /// Replays the journal with the clock at day 100. Returns the number of the last commit and the time that was
    /// reached.
    fn replay(dir: &Path, backup: &Header, until: Option<i64>) -> Result<(u64, Timestamp), ReplayError> {
        let catalog = &BackupCatalog::read(dir, &sealer()).expect("a directory");
        let commits = &HistoryCommits { catalog, history: &History::default(), verify_hash: &|_, _| true };
        let outcome = Replay { backup, commits }.apply(&values(), until.map(day), day(100))?;
        outcome.error.map_or(Ok((outcome.position.expect("a journal"), outcome.as_of)), Err)
    }

    #[test]
    fn wrong_clocks_neither_skip_commits_nor_move_a_point_in_time() {
        let dir = tempfile::tempdir().expect("a directory");
        write_journal(dir.path(), 11, &[51, 9_999, 52, 60, 0, 9_999]);

        for made_on in [0, 50, 9_999] {
            assert_eq!(replay(dir.path(), &Header::sample(1, Some(10), made_on), None).ok(), Some((16, day(60))));
        }
        assert_eq!(replay(dir.path(), &Header::sample(1, Some(10), 50), Some(55)).ok(), Some((13, day(52))));
    }

    #[test]
    fn histories_from_before_and_after_a_rollback_are_never_mixed() {
        let dir = tempfile::tempdir().expect("a directory");
        write_journal(dir.path(), 11, &[51, 52, 53]);
        write_journal(dir.path(), 14, &[54]);
        write_journal(dir.path(), 12, &[0, 0]);

        assert!(matches!(replay(dir.path(), &Header::sample(1, Some(10), 50), None), Err(ReplayError::Fork(_))));
    }

    #[test]
    fn overlapping_files_of_two_instances_are_one_history() {
        let dir = tempfile::tempdir().expect("a directory");
        write_journal(dir.path(), 11, &[51, 52, 53]);
        write_journal(dir.path(), 12, &[52]);
        write_journal(dir.path(), 13, &[53, 54]);

        assert_eq!(replay(dir.path(), &Header::sample(1, Some(10), 50), None).ok(), Some((14, day(54))));
    }

    #[test]
    fn entries_that_the_backup_already_has_are_not_doubled() {
        assert_eq!(replay_log(vec![entry(2, 9, 100), entry(3, 9, 100)]), [3, 2, 1]);
        assert_eq!(replay_log(vec![entry(0, 2, 100), entry(1, 2, 100), entry(2, 2, 100)]), [2, 1], "trimmed");
    }

    fn entry(value: u8, capacity: usize, days: i64) -> Change {
        let expires_at = Some(Timestamp::from_secs(days * 24 * 3_600));
        Change::Appended(LogEntry { log: Key::new("ada", "events"), value: vec![value], capacity, expires_at })
    }

    /// Replays changes, one a second, over a log of two entries.
    fn replay_log(changes: Vec<Change>) -> Vec<u8> {
        let values = values();
        let key = Key::new("ada", "events");
        values.insert(&key, &Content::Log(vec![vec![2], vec![1]], None)).expect("a database");
        for (at, change) in (1..).zip(changes) {
            apply_change(&values, change, Timestamp::from_secs(at)).expect("a database");
        }
        match values.get(&key, ValueKind::Log) {
            Ok(Some(Content::Log(newest_first, _))) => newest_first.concat(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn of_the_records_close_to_expiry_only_unique_keys_are_restored() {
        let values = values();
        let content = Content::Record(LoadedRecord { value: Vec::new(), revision: Revision(0) }, Some(day(1)));
        for name in ["account-of-address", "code"] {
            values.insert(&Key::new("ada", name), &content).expect("a database");
        }

        let backup = &Header::sample(1, None, 0);
        let catalog = &BackupCatalog::default();
        let commits = &HistoryCommits { catalog, history: &History::default(), verify_hash: &|_, _| true };
        Replay { backup, commits }.apply(&values, None, day(0)).expect("a database");

        let keys: Vec<_> = values.select(|_| true).flatten().map(|value| value.key).collect();
        assert_eq!(keys, [Key::new("ada", "account-of-address")]);
    }

    #[test]
    fn replayed_log_keeps_backup_entries_unless_trimmed_or_expired() {
        assert_eq!(replay_log(vec![entry(3, 9, 100), entry(4, 9, 100)]), [4, 3, 2, 1]);
        assert_eq!(replay_log(vec![entry(3, 9, 100), entry(4, 3, 100)]), [4, 3, 2]);
        assert_eq!(replay_log(vec![entry(3, 1, 100), entry(4, 9, 100)]), [4, 3], "replaced");
        assert_eq!(replay_log(vec![entry(3, 1, 0), entry(4, 9, 100)]), [4], "deleted");
    }
}
