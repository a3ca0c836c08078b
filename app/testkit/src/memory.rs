//! An in-memory store for tests. It passes the same conformance suite as every other store, and can fail on demand.

use std::collections::{BTreeSet, HashMap, VecDeque};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

use async_trait::async_trait;
use postern_core::model::Timestamp;
use postern_core::port::{
    Commit, Content, Count, Expect, IndexRange, JOBS_PER_PAGE, JobId, Key, Lane, LastCommits, LeasedJob, LoadedRecord,
    LogEntry, MAX_POSTPONEMENT, NewJob, Operation, Order, RecordChange, Reservation, ReservationId, Revision, Scan,
    Scope, Store, StoreError, StoredValue, Tally, Window, WriteOutcome,
};
use postern_core::rules::settling::SettledTime;
use postern_core::rules::throttle::{Attempt, Policy, ThrottleState};

type Result<T> = std::result::Result<T, StoreError>;

/// A store in memory. A single lock around all data makes each method atomic.
#[derive(Default)]
pub struct MemoryStore {
    rows: Mutex<Rows>,
    settled_time: SettledTime,
    down: AtomicBool,
    tallies_down: AtomicBool,
    full: AtomicBool,
    calls: AtomicU64,
    /// The call count after which every call fails. 0 disables this.
    last_call: AtomicU64,
}

#[derive(Clone, Default)]
struct Rows {
    records: HashMap<Key, (LoadedRecord, Option<Timestamp>)>,
    /// Attempt counters and their expiry times.
    counts: HashMap<Key, (ThrottleState, Timestamp)>,
    /// The times of the events in each rate-limit window, oldest first.
    windows: HashMap<Key, Vec<Timestamp>>,
    tallies: HashMap<Key, u64>,
    logs: HashMap<Key, Log>,
    jobs: HashMap<JobId, Job>,
    /// Ordered by queue priority, then due time.
    due: BTreeSet<(Lane, Timestamp, u64)>,
    last_number: u64,
}

#[derive(Clone, Default)]
struct Log {
    newest_first: VecDeque<Vec<u8>>,
    expires_at: Option<Timestamp>,
}

#[derive(Clone)]
struct Job {
    value: Vec<u8>,
    due: Timestamp,
    lease: u32,
    expires_at: Timestamp,
}

/// The contents of a store at one point in time.
#[derive(Clone)]
pub struct Snapshot(Rows);

impl MemoryStore {
    /// Copies the contents.
    pub fn snapshot(&self) -> Snapshot {
        Snapshot(self.lock().clone())
    }

    /// Replaces the contents by an earlier snapshot.
    pub fn restore_snapshot(&self, snapshot: &Snapshot) {
        *self.lock() = snapshot.0.clone();
    }

    /// While `down`, every call fails, as with an unreachable server. Any call of this method also ends
    /// [`fail_after`](Self::fail_after).
    pub fn set_down(&self, down: bool) {
        self.down.store(down, Ordering::SeqCst);
        self.last_call.store(0, Ordering::SeqCst);
    }

    /// Simulates a full disk: [`Store::delete`], imports and commits that add something fail. Counters still work, and so
    /// does a commit that only deletes records, as in a full Redis.
    pub fn set_full(&self, full: bool) {
        self.full.store(full, Ordering::SeqCst);
    }

    fn check_space(&self) -> Result<()> {
        if self.full.load(Ordering::SeqCst) { Err(StoreError::Full("the disk is full".to_owned())) } else { Ok(()) }
    }

    /// Makes [`Store::tally`] fail while `down` is set.
    pub fn set_tallies_down(&self, down: bool) {
        self.tallies_down.store(down, Ordering::SeqCst);
    }

    /// Makes every call after the next `calls` calls fail, until [`set_down`](Self::set_down) is called.
    pub fn fail_after(&self, calls: u64) {
        self.last_call.store((self.calls() + calls).max(1), Ordering::SeqCst);
    }

    /// Returns every record, expired or not.
    pub fn records(&self) -> Vec<(Key, Vec<u8>)> {
        let rows = self.lock();
        rows.records.iter().map(|(key, (stored, _))| (key.clone(), stored.value.clone())).collect()
    }

    /// Returns the number of calls so far. With a real store, each would be a round trip.
    pub fn calls(&self) -> u64 {
        self.calls.load(Ordering::SeqCst)
    }

    /// Returns whether any stored key or value, except tallies, contains these bytes. Used to detect plaintext leaks.
    pub fn contains_bytes(&self, bytes: &[u8]) -> bool {
        let found = |text: &[u8]| !bytes.is_empty() && text.windows(bytes.len()).any(|window| window == bytes);
        let key_contains = |key: &Key| found(key.slot().as_bytes()) || found(key.name().as_bytes());
        let rows = self.lock();
        rows.records.iter().any(|(key, (stored, _))| key_contains(key) || found(&stored.value))
            || rows.logs.iter().any(|(key, log)| key_contains(key) || log.newest_first.iter().any(|value| found(value)))
            || rows.jobs.values().any(|job| found(&job.value))
            || rows.counts.keys().chain(rows.windows.keys()).any(key_contains)
    }

    /// Returns the keys of all values that have not expired, except jobs and sums.
    pub fn keys(&self, now: Timestamp) -> BTreeSet<Key> {
        let rows = self.lock();
        let records = rows.records.iter().filter(|(_, (_, expires_at))| is_live(*expires_at, now)).map(|(key, _)| key);
        let counts = rows.counts.iter().filter(|(_, (_, expires_at))| *expires_at > now).map(|(key, _)| key);
        let logs = rows.logs.iter().filter(|(_, log)| is_live(log.expires_at, now)).map(|(key, _)| key);
        records.chain(counts).chain(logs).chain(rows.windows.keys()).cloned().collect()
    }

    fn lock(&self) -> MutexGuard<'_, Rows> {
        self.rows.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts a call, and fails it if the store is down.
    fn rows(&self) -> Result<MutexGuard<'_, Rows>> {
        let call = self.calls.fetch_add(1, Ordering::SeqCst);
        let last = self.last_call.load(Ordering::SeqCst);
        if self.down.load(Ordering::SeqCst) || (last > 0 && call >= last) {
            return Err(StoreError::Unavailable("the store is down".to_owned()));
        }
        Ok(self.lock())
    }
}

/// A scan that returns small batches, to exercise pagination in callers.
struct MemoryScan(Vec<StoredValue>);

#[async_trait]
impl Scan for MemoryScan {
    async fn next(&mut self) -> Result<Option<Vec<StoredValue>>> {
        let page = self.0.split_off(self.0.len().saturating_sub(3));
        Ok(Some(page).filter(|page| !page.is_empty()))
    }
}

impl Rows {
    fn live_values(&self, scope: &Scope, now: Timestamp) -> Vec<StoredValue> {
        let value = |(key, content): (&Key, Content)| StoredValue { key: key.clone(), content };
        let records = self.records.iter().filter(|(_, (_, expires_at))| is_live(*expires_at, now));
        let records = records.map(|(key, (record, expires_at))| (key, Content::Record(record.clone(), *expires_at)));
        if matches!(scope, Scope::Named(_)) {
            return records.filter(|(key, _)| scope.includes(key)).map(value).collect();
        }
        let counts = self.counts.iter().filter(|(_, (_, expires_at))| *expires_at > now);
        let counts = counts.map(|(key, (state, expires_at))| (key, Content::Attempts(*state, *expires_at)));
        let logs = self.logs.iter().filter(|(_, log)| is_live(log.expires_at, now) && !log.newest_first.is_empty());
        let logs =
            logs.map(|(key, log)| (key, Content::Log(log.newest_first.iter().cloned().collect(), log.expires_at)));
        let sums = self.tallies.iter().filter(|(_, sum)| **sum > 0).map(|(key, sum)| (key, Content::Sum(*sum)));
        records.chain(counts).chain(logs).chain(sums).map(value).collect()
    }

    fn import(&mut self, values: Vec<StoredValue>, now: Timestamp) {
        for StoredValue { key, content } in values {
            match content {
                Content::Record(record, expires_at) => {
                    let revision = Revision(self.next_number());
                    self.records.insert(key, (LoadedRecord { revision, ..record }, expires_at));
                }
                Content::Attempts(state, expires_at) => _ = self.counts.insert(key, (state, expires_at)),
                Content::Log(entries, _) if entries.is_empty() => {}
                Content::Log(mut entries, expires_at) => {
                    let existing = self.logs.remove(&key).filter(|log| is_live(log.expires_at, now));
                    entries.extend(existing.into_iter().flat_map(|log| log.newest_first));
                    self.logs.insert(key, Log { newest_first: entries.into(), expires_at });
                }
                Content::Sum(sum) => _ = self.tallies.insert(key, sum),
            }
        }
    }

    fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }

    fn live(&self, key: &Key, now: Timestamp) -> Option<&LoadedRecord> {
        self.records.get(key).filter(|(_, expires_at)| is_live(*expires_at, now)).map(|(stored, _)| stored)
    }

    fn throttle_state(&self, count: &Key, now: Timestamp) -> ThrottleState {
        self.counts
            .get(count)
            .filter(|(_, expires_at)| *expires_at > now)
            .map_or(ThrottleState::NONE, |(state, _)| *state)
    }

    /// Applies a commit whose conditions hold, and returns the revision of its records.
    fn apply(&mut self, commit: Commit, now: Timestamp) -> Revision {
        let revision = Revision(self.next_number());
        for RecordChange { key, operation, .. } in commit.records {
            match operation {
                Operation::Check => {}
                Operation::Put { value, expires_at } => {
                    self.records.insert(key, (LoadedRecord { value, revision }, expires_at));
                }
                Operation::Delete => _ = self.records.remove(&key),
            }
        }
        for count in &commit.resets {
            self.counts.remove(count);
        }
        for entry in commit.entries {
            self.append(entry, now);
        }
        for job in commit.jobs {
            self.enqueue(job);
        }
        revision
    }

    fn enqueue(&mut self, NewJob { lane, value, due, expires_at }: NewJob) {
        let number = self.next_number();
        self.jobs.insert(JobId { lane, number }, Job { value, due, lease: 0, expires_at });
        self.due.insert((lane, due, number));
    }

    fn append(&mut self, entry: LogEntry, now: Timestamp) {
        let log = self.logs.entry(entry.log).or_default();
        if !is_live(log.expires_at, now) {
            log.newest_first.clear();
        }
        log.newest_first.push_front(entry.value);
        log.newest_first.truncate(entry.capacity);
        log.expires_at = entry.expires_at;
    }

    fn remove_job(&mut self, id: JobId) {
        if let Some(job) = self.jobs.remove(&id) {
            self.due.remove(&(id.lane, job.due, id.number));
        }
    }

    fn move_job(&mut self, id: JobId, due: Timestamp) {
        if let Some(job) = self.jobs.get_mut(&id) {
            self.due.remove(&(id.lane, job.due, id.number));
            self.due.insert((id.lane, due, id.number));
            job.due = due;
        }
    }

    /// Returns the next job to run in a lane (a queue of one priority): the most overdue job or, if no job is due, a
    /// job whose due time is more than `MAX_POSTPONEMENT` in the future.
    fn next_due(&self, lane: Lane, now: Timestamp) -> Option<JobId> {
        let lane_bound = |at: i64| (lane, Timestamp::from_millis(at), 0);
        let mut waiting =
            self.due.range(lane_bound(i64::MIN)..lane_bound(i64::MAX)).map(|(_, due, number)| (*due, *number));
        let first = waiting.clone().next().filter(|(due, _)| *due <= now);
        let (_, number) = first.or_else(|| waiting.next_back().filter(|(due, _)| *due > now + MAX_POSTPONEMENT))?;
        Some(JobId { lane, number })
    }
}

fn is_live(expires_at: Option<Timestamp>, now: Timestamp) -> bool {
    expires_at.is_none_or(|expires_at| expires_at > now)
}

#[async_trait]
impl Store for MemoryStore {
    fn settled_time(&self) -> &SettledTime {
        &self.settled_time
    }

    async fn load(&self, key: &Key, now: Timestamp) -> Result<Option<LoadedRecord>> {
        Ok(self.rows()?.live(key, now).cloned())
    }

    async fn load_each(&self, keys: &[Key], now: Timestamp) -> Result<Vec<Option<LoadedRecord>>> {
        let rows = self.rows()?;
        Ok(keys.iter().map(|key| rows.live(key, now).cloned()).collect())
    }

    async fn range(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>> {
        let rows = self.rows()?;
        let compare = |a: &str, b: &str| if range.order == Order::Ascending { a.cmp(b) } else { b.cmp(a) };
        let in_slot = rows.records.keys().filter(|key| key.slot() == range.slot);
        let mut page: Vec<_> = in_slot
            .filter_map(|key| {
                let (_, position) = key.index_position().filter(|(index, _)| *index == range.index)?;
                Some((position.to_owned(), rows.live(key, now)?.clone()))
            })
            .filter(|(position, _)| range.after.as_ref().is_none_or(|after| compare(position, after).is_gt()))
            .collect();
        page.sort_by(|(a, _), (b, _)| compare(a, b));
        page.truncate(range.limit);
        Ok(page)
    }

    async fn commit(&self, commit: Commit, now: Timestamp) -> Result<WriteOutcome> {
        commit.validate()?;
        let mut rows = self.rows()?;
        let puts = commit.records.iter().any(|change| matches!(change.operation, Operation::Put { .. }));
        if puts || !commit.entries.is_empty() || !commit.jobs.is_empty() {
            self.check_space()?;
        }
        let revision_of = |key: &Key| rows.live(key, now).map(|stored| stored.revision);
        if !commit.records.iter().all(|change| change.expect.is_met_by(revision_of(&change.key))) {
            return Ok(WriteOutcome::Conflict);
        }

        for (key, window) in &commit.rate_limits {
            let oldest = rows.windows.get(key).and_then(|times| window.oldest_counted(times));
            if window.full_until(oldest, now).is_some() {
                // The window is full, so this call counts no event. It only corrects stored times that lie in the
                // future.
                window.count(rows.windows.entry(key.clone()).or_default(), now);
                return Ok(WriteOutcome::Conflict);
            }
        }
        if let Some(quota) = &commit.quota {
            let counter = rows.throttle_state(&quota.key, self.time_bounds(now).earliest);
            let Some(counter) = quota.count(counter) else { return Ok(WriteOutcome::Conflict) };
            rows.counts.insert(quota.key.clone(), (counter, quota.expires_at));
        }

        for (key, window) in &commit.rate_limits {
            window.count(rows.windows.entry(key.clone()).or_default(), now);
        }
        Ok(WriteOutcome::Done(rows.apply(commit, self.time_bounds(now).earliest)))
    }

    /// Returns a reservation that holds nothing back, because tests that use this store decide the order of commits
    /// themselves.
    async fn reserve(&self, _: Vec<Key>) -> Result<Reservation> {
        Ok(Reservation::new(ReservationId(0), ()))
    }

    async fn delete(&self, key: &Key, expect: Expect, now: Timestamp) -> Result<WriteOutcome<()>> {
        let mut rows = self.rows()?;
        self.check_space()?;
        let current = rows.live(key, now).map(|stored| stored.revision);
        let delete = current.is_some() && expect.is_met_by(current);
        if delete {
            rows.records.remove(key);
        }
        Ok(WriteOutcome::done_if(delete))
    }

    async fn take(&self, key: &Key, now: Timestamp) -> Result<Option<Vec<u8>>> {
        let taken = self.rows()?.records.remove(key);
        Ok(taken.filter(|(_, expires_at)| is_live(*expires_at, now)).map(|(stored, _)| stored.value))
    }

    async fn attempt(
        &self,
        count: &Key,
        policy: &Policy,
        record: &Key,
        now: Timestamp,
    ) -> Result<(Attempt, Option<LoadedRecord>)> {
        let mut rows = self.rows()?;
        let time = self.time_bounds(now);
        let (after, outcome) = policy.attempt(rows.throttle_state(count, time.earliest), now);
        let expires_at = time.latest + policy.ttl;
        if !matches!(outcome, Attempt::Allowed(_)) {
            if let Some((state, expiry)) = rows.counts.get_mut(count) {
                *state = after;
                *expiry = (*expiry).min(expires_at);
            }
            return Ok((outcome, None));
        }
        rows.counts.insert(count.clone(), (after, expires_at));
        Ok((outcome, rows.live(record, now).cloned()))
    }

    async fn refund_attempt(&self, count: &Key, attempt: u32, _: Timestamp) -> Result<()> {
        if let Some((state, _)) = self.rows()?.counts.get_mut(count) {
            *state = state.refund(attempt);
        }
        Ok(())
    }

    async fn throttle_state(&self, count: &Key, now: Timestamp) -> Result<ThrottleState> {
        Ok(self.rows()?.throttle_state(count, self.time_bounds(now).earliest))
    }

    async fn reset_attempts(&self, count: &Key) -> Result<()> {
        self.rows()?.counts.remove(count);
        Ok(())
    }

    async fn tally(&self, tally: &Tally) -> Result<Option<u64>> {
        if self.tallies_down.load(Ordering::SeqCst) {
            return Err(StoreError::Unavailable("sums are unavailable".to_owned()));
        }
        let mut rows = self.rows()?;
        let sum = rows.tallies.entry(tally.key.clone()).or_default();
        let after = tally.apply(*sum);
        *sum = after.unwrap_or(*sum);
        Ok(after)
    }

    async fn count(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Count> {
        Ok(window.count(self.rows()?.windows.entry(key.clone()).or_default(), now))
    }

    async fn full_until(&self, key: &Key, window: &Window, now: Timestamp) -> Result<Option<Timestamp>> {
        let oldest_counted = self.rows()?.windows.get(key).and_then(|times| window.oldest_counted(times));
        Ok(window.full_until(oldest_counted, now))
    }

    async fn append(&self, entry: LogEntry, now: Timestamp) -> Result<()> {
        self.rows()?.append(entry, self.time_bounds(now).earliest);
        Ok(())
    }

    async fn replace_entries(&self, log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> Result<WriteOutcome<()>> {
        let mut rows = self.rows()?;
        let found = rows.logs.get_mut(log).filter(|log| log.newest_first == before);
        Ok(WriteOutcome::done_if(found.map(|log| log.newest_first = after.to_vec().into()).is_some()))
    }

    async fn recent_each(&self, logs: &[Key], limit: usize, now: Timestamp) -> Result<Vec<Vec<Vec<u8>>>> {
        let rows = self.rows()?;
        let live = logs.iter().map(|log| rows.logs.get(log).filter(|log| is_live(log.expires_at, now)));
        let newest = |log: &Log| log.newest_first.iter().take(limit).cloned().collect();
        Ok(live.map(|log| log.map_or_else(Vec::new, newest)).collect())
    }

    async fn enqueue(&self, job: NewJob, _now: Timestamp) -> Result<()> {
        self.rows()?.enqueue(job);
        Ok(())
    }

    async fn lease(&self, lane: Lane, until: Timestamp, now: Timestamp) -> Result<Option<LeasedJob>> {
        let mut rows = self.rows()?;
        while let Some(id) = rows.next_due(lane, now) {
            match rows.jobs.get_mut(&id) {
                Some(job) if job.expires_at > now => {
                    job.lease += 1;
                    let value = job.value.clone();
                    let lease_count = job.lease;
                    let expires_at = job.expires_at;

                    rows.move_job(id, until);
                    let has_more = rows.next_due(lane, now).is_some();
                    return Ok(Some(LeasedJob { id, value, lease_count, has_more, expires_at }));
                }
                Some(job) if job.expires_at > self.time_bounds(now).earliest => {
                    rows.move_job(id, now + MAX_POSTPONEMENT);
                }
                _ => rows.remove_job(id),
            }
        }
        Ok(None)
    }

    async fn jobs(&self, lane: Lane, page: usize) -> Result<Option<Vec<(JobId, NewJob)>>> {
        let rows = self.rows()?;
        let ids = rows.due.iter().filter(|(of, ..)| *of == lane).map(|(_, _, number)| JobId { lane, number: *number });
        let jobs = ids.skip(page * JOBS_PER_PAGE).take(JOBS_PER_PAGE).map(|id| {
            let Job { value, due, expires_at, .. } = &rows.jobs[&id];
            (id, NewJob { lane, value: value.clone(), due: *due, expires_at: *expires_at })
        });
        Ok(Some(jobs.collect::<Vec<_>>()).filter(|jobs| !jobs.is_empty()))
    }

    async fn last_commits(&self) -> Result<LastCommits> {
        self.rows().map(|_| LastCommits::default())
    }

    async fn finish(&self, job: JobId) -> Result<()> {
        self.rows()?.remove_job(job);
        Ok(())
    }

    async fn postpone(&self, job: JobId, due: Timestamp) -> Result<()> {
        self.rows()?.move_job(job, due);
        Ok(())
    }

    async fn scan(&self, scope: Scope, now: Timestamp) -> Result<Box<dyn Scan>> {
        Ok(Box::new(MemoryScan(self.rows()?.live_values(&scope, now))))
    }

    async fn import(&self, values: Vec<StoredValue>, now: Timestamp) -> Result<()> {
        self.check_space()?;
        self.rows()?.import(values, self.time_bounds(now).earliest);
        Ok(())
    }

    async fn ping(&self) -> Result<()> {
        self.rows().map(drop)
    }
}
