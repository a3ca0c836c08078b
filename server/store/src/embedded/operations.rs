//! The embedded store's write operations, each running within a transaction.
//!
//! Operations read before they write, so that a corrupt row fails one operation rather than the whole batch.

use std::time::Duration;

use postern_core::model::{TimeBounds, Timestamp};
use postern_core::port::{
    Checkpoint, Class, Commit, Content, Count, Expect, JobId, Key, Lane, LeasedJob, LoadedRecord, LogEntry,
    MAX_POSTPONEMENT, NewJob, Operation, RecordChange, Revision, StoredValue, Tally, Window, WriteOutcome,
    checkpoints_key, is_long_lived,
};
use postern_core::rules::throttle::{Attempt, Policy, ThrottleState};
use serde_bytes::ByteBuf;

use super::tables::{
    Change, Error, Job, LAST_COMMIT, LogRange, ReadRows as _, Result, Row, RowValue, Tables, WindowTimes, job_key,
    parse_row_key, read_entries, row_key,
};

/// How long a corrupt job is kept for inspection.
const QUARANTINE_TTL: Duration = Duration::from_hours(30 * 24);

impl Tables<'_> {
    /// Applies a commit if its conditions and limits are met. A corrupt row can only make a condition fail, and all
    /// conditions are checked before the first write, so such a failure leaves nothing to roll back.
    pub fn commit(&mut self, commit: Commit, class: Option<Class>, time: TimeBounds) -> Result<WriteOutcome> {
        for change in commit.records.iter().filter(|change| change.expect != Expect::Anything) {
            let current = self.rows.live::<LoadedRecord>(&change.key, time.now)?;
            if !change.expect.is_met_by(current.map(|record| record.revision)) {
                return Ok(WriteOutcome::Conflict);
            }
        }
        if self.count_commit(&commit, time)?.is_conflict() {
            return Ok(WriteOutcome::Conflict);
        }

        // Allocate a new revision number only if the commit stores a record. Allocating can itself cause a write, and a
        // commit that only checks conditions should not have to wait for the disk.
        let puts = commit.records.iter().any(|change| matches!(change.operation, Operation::Put { .. }));
        let revision = Revision(if puts { self.next_in_sequence()? } else { 0 });
        for RecordChange { key, operation, .. } in commit.records {
            match operation {
                Operation::Check => {}
                Operation::Put { value, expires_at } => {
                    self.put_record(key, LoadedRecord { value, revision }, expires_at, time)?;
                }
                Operation::Delete => self.remove_record(&key, time)?,
            }
        }

        commit.resets.iter().try_for_each(|count| self.reset_attempts(count))?;
        commit.entries.into_iter().try_for_each(|entry| self.append_new(entry, time))?;
        commit.jobs.into_iter().try_for_each(|job| self.enqueue(job))?;
        self.changes.extend(class.map(Change::Classed));
        Ok(WriteOutcome::Done(revision))
    }

    /// Counts a commit against its rate limits and its quota. If any of these limits has been reached, returns a
    /// conflict and counts nothing.
    fn count_commit(&mut self, commit: &Commit, time: TimeBounds) -> Result<WriteOutcome<()>> {
        let mut counted = Vec::new();
        for (key, window) in &commit.rate_limits {
            let mut times: WindowTimes = self.rows.row(key)?.map_or_default(|row| row.value);
            if let Count::Over(_) = window.count(&mut times, time.now) {
                // The limit is reached, so this call counts nothing. It only corrects stored times that are in the
                // future.
                self.count(key, window, time.now)?;
                return Ok(WriteOutcome::Conflict);
            }
            counted.push((key, times, time.now + window.span));
        }

        if let Some(quota) = &commit.quota {
            let counter = self.rows.live(&quota.key, time.earliest)?.unwrap_or(ThrottleState::NONE);
            let Some(counter) = quota.count(counter) else { return Ok(WriteOutcome::Conflict) };
            self.put(&quota.key, &counter, Some(quota.expires_at))?;
        }

        for (key, times, expires_at) in counted {
            self.put(key, &times, Some(expires_at))?;
        }
        Ok(WriteOutcome::Done(()))
    }

    fn put_record(
        &mut self,
        key: Key,
        record: LoadedRecord,
        expiry: Option<Timestamp>,
        time: TimeBounds,
    ) -> Result<()> {
        let is_journaled = is_long_lived(&key, expiry, time) || self.is_backed_up::<LoadedRecord>(&key, time)?;
        self.put(&key, &record, expiry)?;
        if is_journaled {
            self.changes.push(Change::Written { key, value: record.value.into(), expires_at: expiry });
        }
        Ok(())
    }

    fn remove_record(&mut self, key: &Key, time: TimeBounds) -> Result<()> {
        if self.is_backed_up::<LoadedRecord>(key, time)? {
            self.changes.push(Change::Deleted(key.clone()));
        }
        self.remove(&row_key::<LoadedRecord>(key)).map(drop)
    }

    /// Returns whether this row is included in backups. Corrupt rows are assumed to be.
    fn is_backed_up<T: RowValue>(&self, key: &Key, time: TimeBounds) -> Result<bool> {
        match self.rows.row::<T>(key) {
            Err(Error::CorruptRow(_)) => Ok(true),
            row => Ok(row?.is_some_and(|row| is_long_lived(key, row.expires_at, time))),
        }
    }

    /// Deletes an unexpired record that matches `expect`, and returns its value.
    pub fn take(
        &mut self,
        key: &Key,
        expect: Expect,
        class: Option<Class>,
        time: TimeBounds,
    ) -> Result<Option<Vec<u8>>> {
        let record = self.rows.live::<LoadedRecord>(key, time.now)?;
        let Some(record) = record.filter(|record| expect.is_met_by(Some(record.revision))) else { return Ok(None) };
        self.remove_record(key, time)?;
        self.changes.extend(class.map(Change::Classed));
        Ok(Some(record.value))
    }

    pub fn import(&mut self, StoredValue { key, content }: StoredValue, time: TimeBounds) -> Result<()> {
        match content {
            Content::Record(record, expires_at) => {
                let revision = Revision(self.next_in_sequence()?);
                self.put(&key, &LoadedRecord { revision, ..record }, expires_at)
            }
            Content::Attempts(state, expires_at) => self.put(&key, &state, Some(expires_at)),
            Content::Sum(sum) => self.put(&key, &sum, None),
            Content::Log(entries, expires_at) => {
                let entry = |value| LogEntry { log: key.clone(), value, capacity: usize::MAX, expires_at };
                entries.into_iter().rev().try_for_each(|value| self.append(entry(value), time))
            }
        }
    }

    pub fn tally(&mut self, tally: &Tally) -> Result<Option<u64>> {
        let before = self.rows.row(&tally.key)?.map_or(0, |row| row.value);
        let after = tally.apply(before);
        match after.filter(|after| *after != before) {
            Some(0) => _ = self.remove(&row_key::<u64>(&tally.key))?,
            Some(sum) => self.put(&tally.key, &sum, None)?,
            None => {}
        }
        Ok(after)
    }

    pub fn attempt(
        &mut self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        time: TimeBounds,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let row = self.rows.row(count)?.and_then(|row| row.live(time.earliest));
        let (state, attempt) = policy.attempt(row.as_ref().map_or(ThrottleState::NONE, |row| row.value), time.now);
        let expires_at = Some(time.latest + policy.ttl);
        if let Attempt::Allowed(_) = attempt {
            let record = self.rows.live(record, time.now)?;
            self.put(count, &state, expires_at)?;
            return Ok((attempt, record));
        }
        // Persist timestamps that were clamped because the clock moved backwards.
        if let Some(row) = row.filter(|row| state != row.value || row.expires_at > expires_at) {
            self.put(count, &state, row.expires_at.min(expires_at))?;
        }
        Ok((attempt, None))
    }

    pub fn refund_attempt(&mut self, count: &Key, attempt: u32, now: Timestamp) -> Result<()> {
        let Some(row) = self.rows.row::<ThrottleState>(count)?.and_then(|row| row.live(now)) else { return Ok(()) };
        let state = row.value.refund(attempt);
        if state == row.value { Ok(()) } else { self.put(count, &state, row.expires_at) }
    }

    pub fn reset_attempts(&mut self, count: &Key) -> Result<()> {
        self.remove(&row_key::<ThrottleState>(count)).map(drop)
    }

    pub fn count(&mut self, key: &Key, window: &Window, now: Timestamp) -> Result<Count> {
        let mut times: WindowTimes = self.rows.row(key)?.map_or_default(|row| row.value);
        let has_future_times = times.last().is_some_and(|newest| *newest > now);
        let count = window.count(&mut times, now);
        if has_future_times || matches!(count, Count::Within(_)) {
            self.put(key, &times, times.last().map(|newest| *newest + window.span))?;
        }
        Ok(count)
    }

    /// Appends an entry that is not an import. A checkpoint gets the number of the commit before this one.
    pub fn append_new(&mut self, mut entry: LogEntry, time: TimeBounds) -> Result<()> {
        if let Some(checkpoint) = Checkpoint::parse(&entry.value).filter(|_| entry.log == checkpoints_key()) {
            entry.value = Checkpoint { position: self.number(LAST_COMMIT)?, ..checkpoint }.log_entry().value;
        }
        self.append(entry, time)
    }

    fn append(&mut self, entry: LogEntry, time: TimeBounds) -> Result<()> {
        let log = &entry.log;
        let was_backed_up = self.is_backed_up::<LogRange>(log, time)?;
        let range = match self.rows.live::<LogRange>(log, time.earliest) {
            Ok(Some(range)) => range,
            // Reset a corrupt log, so that it cannot block the writes being logged.
            Ok(None) | Err(Error::CorruptRow(_)) => self.remove_entries(log, 0..=u64::MAX).map(|()| 0..0)?,
            Err(error) => return Err(error),
        };

        self.put_entry(log, range.end, &entry.value)?;
        let end = range.end + 1;
        let start = range.start.max(end.saturating_sub(entry.capacity as u64));
        if let Some(last_dropped) = start.checked_sub(1) {
            self.remove_entries(log, 0..=last_dropped)?;
        }
        self.put(log, &(start..end), entry.expires_at)?;

        if was_backed_up {
            self.changes.push(Change::Appended(entry));
        } else if is_long_lived(log, entry.expires_at, time) {
            // The log has just become long-lived, for example because a sign-up was completed. Its earlier entries are
            // in no backup yet, so write them all to the journal.
            self.journal_entire_log(log, entry.expires_at)?;
        }
        Ok(())
    }

    /// Writes all entries of a log to the journal, oldest first. The first entry is given the capacity 1, the second 2,
    /// and so on. Replaying them therefore replaces whatever entries the log had before.
    fn journal_entire_log(&mut self, log: &Key, expires_at: Option<Timestamp>) -> Result<()> {
        for (capacity, value) in (1..).zip(read_entries(&self.entries, log, usize::MAX)?.into_iter().rev()) {
            self.changes.push(Change::Appended(LogEntry { log: log.clone(), value, capacity, expires_at }));
        }
        Ok(())
    }

    pub fn replace_entries(&mut self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<bool> {
        let Some(row) = self.rows.row::<LogRange>(log)? else { return Ok(before.is_empty()) };
        if read_entries(&self.entries, log, usize::MAX)? != before {
            return Ok(false);
        }

        let range = row.value.end.saturating_sub(after.len() as u64)..row.value.end;
        self.remove_entries(log, 0..=u64::MAX)?;
        self.put(log, &range, row.expires_at)?;
        range.rev().zip(after).try_for_each(|(number, value)| self.put_entry(log, number, value))?;

        if after.is_empty() {
            self.changes.push(Change::Appended(LogEntry::tombstone(log.clone())));
        }
        self.journal_entire_log(log, row.expires_at)?;
        Ok(true)
    }

    pub fn enqueue(&mut self, job: NewJob) -> Result<()> {
        let number = self.next_in_sequence()?;
        let schedule = (job.lane as u8, job.due.as_millis(), number);
        self.schedule(schedule)?;
        self.put(&job_key(number), &Job { schedule, leases: 0, value: job.value.into() }, Some(job.expires_at))
    }

    /// Leases the next due job. Also returns the IDs of any corrupt jobs that were quarantined.
    pub fn lease(&mut self, lane: Lane, until: Timestamp, time: TimeBounds) -> Result<(Option<LeasedJob>, Vec<u64>)> {
        let mut quarantined = Vec::new();
        while let Some(schedule @ (_, _, number)) = self.next_due(lane, time.now)? {
            let id = JobId { lane, number };
            let key = job_key(number);
            self.unschedule(schedule)?;
            let Some(bytes) = self.remove(&row_key::<Job>(&key))? else { continue };

            match Row::<Job>::decode(&bytes) {
                Ok(Row { value: job, expires_at: Some(expires_at) }) if expires_at > time.now => {
                    let lease = job.leases.saturating_add(1);
                    let value = job.value.to_vec();
                    self.reschedule(id, Job { leases: lease, ..job }, until, Some(expires_at))?;
                    let has_more = self.next_due(lane, time.now)?.is_some();
                    return Ok((Some(LeasedJob { id, value, lease_count: lease, has_more, expires_at }), quarantined));
                }
                // The job has expired according to the clock, but the clock has recently jumped and may be wrong. Keep
                // the job, and postpone it by `MAX_POSTPONEMENT`. If the clock is then set back, the job's due time
                // lies more than `MAX_POSTPONEMENT` ahead, and `next_due` treats such a job as due.
                Ok(Row { value: job, expires_at }) if expires_at > Some(time.earliest) => {
                    self.reschedule(id, job, time.now + MAX_POSTPONEMENT, expires_at)?;
                }
                Ok(_) => {}
                Err(_) => {
                    self.put(&key, &ByteBuf::from(bytes), Some(time.now + QUARANTINE_TTL))?;
                    quarantined.push(number);
                }
            }
        }
        Ok((None, quarantined))
    }

    pub fn postpone(&mut self, id: JobId, due: Timestamp) -> Result<()> {
        let Some(row) = self.rows.row::<Job>(&job_key(id.number))? else { return Ok(()) };
        self.unschedule(row.value.schedule)?;
        self.reschedule(id, row.value, due, row.expires_at)
    }

    fn reschedule(&mut self, id: JobId, job: Job, due: Timestamp, expires_at: Option<Timestamp>) -> Result<()> {
        let schedule = (id.lane as u8, due.as_millis(), id.number);
        self.schedule(schedule)?;
        self.put(&job_key(id.number), &Job { schedule, ..job }, expires_at)
    }

    pub fn finish(&mut self, id: JobId) -> Result<()> {
        self.remove_cascading(&row_key::<Job>(&job_key(id.number)))
    }

    /// Removes up to `limit` expired rows, and returns their number.
    pub fn sweep(&mut self, now: Timestamp, limit: usize) -> Result<usize> {
        for removed in 0..limit {
            let Some(row_key) = self.pop_expired(now)? else { return Ok(removed) };
            self.remove_cascading(&row_key)?;
        }
        Ok(limit)
    }

    /// Removes a row together with its log entries or its schedule entry. The schedule entry of a corrupt job cannot be
    /// found here, so `lease` removes it later.
    fn remove_cascading(&mut self, row_key: &[u8]) -> Result<()> {
        let row = self.remove(row_key)?.unwrap_or_default();
        match parse_row_key(row_key) {
            Some((LogRange::TAG, log)) => self.remove_entries(&log, 0..=u64::MAX),
            Some((Job::TAG, _)) => Row::<Job>::decode(&row).map_or(Ok(()), |job| self.unschedule(job.value.schedule)),
            _ => Ok(()),
        }
    }
}
