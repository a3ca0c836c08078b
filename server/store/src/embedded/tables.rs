//! The tables of the embedded store, and the encoding of their rows.

use std::io::ErrorKind;
use std::ops::{Bound, Range, RangeInclusive};
use std::sync::atomic::{AtomicU64, Ordering};

use postern_core::model::Timestamp;
use postern_core::port::{
    Class, IndexRange, JOBS_PER_PAGE, JobId, Key, Lane, LastCommits, LoadedRecord, LogEntry, MAX_POSTPONEMENT, NewJob,
    Order, StoreError,
};
use postern_core::rules::throttle::ThrottleState;
use redb::{ReadTransaction, ReadableTable, Table, TableDefinition, TableError, WriteTransaction};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;
use strum::IntoEnumIterator as _;

type Bytes = &'static [u8];

/// The main table. Each key is a [`row_key`]. Each value is the expiry time (8 bytes, big-endian Unix milliseconds),
/// followed by the row's data as MessagePack.
pub(super) const ROWS: TableDefinition<Bytes, Bytes> = TableDefinition::new("rows");
/// Expiry index, keyed by (expiry time, row key), so that garbage collection avoids a full scan.
const EXPIRY: TableDefinition<(i64, Bytes), ()> = TableDefinition::new("expiry");
/// The entries of all logs. Each key is the row key of a log and the entry's sequence number.
pub(super) const ENTRIES: TableDefinition<(Bytes, u64), Bytes> = TableDefinition::new("entries");
const SCHEDULE: TableDefinition<ScheduleKey, ()> = TableDefinition::new("schedule");
/// Counters and metadata. This table holds the layout version, so its name and type must never change.
const NUMBERS: TableDefinition<&str, u64> = TableDefinition::new("numbers");

/// Key of the commit counter, which is incremented by every commit with journaled changes.
pub(super) const LAST_COMMIT: &str = "commits";
/// The key in the `NUMBERS` table for the counter of revision and job numbers. It stores the highest number that may
/// have been given out.
const SEQUENCE: &str = "sequence";
/// How many revision and job numbers are reserved at a time, so that most commits need not write the page that holds
/// the counter.
const SEQUENCE_BLOCK: u64 = 1_000;
/// Sentinel expiry time for rows that never expire.
const NO_EXPIRY: i64 = i64::MAX;

/// A job's position in the schedule: (queue priority, due time, job ID).
pub(super) type ScheduleKey = (u8, i64, u64);

/// Returns the key of the number of the last commit of a class, which is 0 if there was none. A file that lacks the
/// number for access is older than classes, so its last commit may have been of any.
pub(super) fn last_commit_name(class: Class) -> String {
    format!("last-{class}")
}

#[derive(Debug, thiserror::Error)]
pub(super) enum Error {
    /// A single row cannot be decoded; the database remains usable.
    #[error("corrupt {0} in the embedded store")]
    CorruptRow(&'static str),
    /// The structure of the file is inconsistent.
    #[error("the database file is damaged; stop Postern and restore a backup with `postern restore --replace BACKUP`")]
    Damaged,
    /// The disk has refused a write, for this reason. Reads still work.
    #[error("the embedded store is read-only until its disk accepts writes again: {0}")]
    ReadOnly(String),
    #[error(transparent)]
    Database(redb::Error),
}

impl<E: Into<redb::Error>> From<E> for Error {
    fn from(error: E) -> Self {
        use redb::Error as Redb;
        match error.into() {
            Redb::Io(cause) if matches!(cause.kind(), ErrorKind::InvalidData | ErrorKind::UnexpectedEof) => {
                Self::Damaged
            }
            // Report a missing table or an unexpected format as damage. Every file with this layout version has the
            // same format and tables, so there is no other explanation.
            Redb::Corrupted(_)
            | Redb::UpgradeRequired(_)
            | Redb::TableDoesNotExist(_)
            | Redb::TableIsMultimap(_)
            | Redb::TableTypeMismatch(_)
            | Redb::TypeDefinitionChanged(_) => Self::Damaged,
            error => Self::Database(error),
        }
    }
}

impl From<&Error> for StoreError {
    fn from(error: &Error) -> Self {
        let reason = error.to_string();
        match error {
            Error::CorruptRow(_) | Error::Damaged => Self::Corrupt(reason),
            Error::ReadOnly(_) => Self::Full(reason),
            Error::Database(_) => Self::Unavailable(reason),
        }
    }
}

pub(super) type Result<T, E = Error> = std::result::Result<T, E>;

/// A journaled change. Deferred writes, short-lived values, attempt counters and tallies are not journaled.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Change {
    Written {
        key: Key,
        value: ByteBuf,
        expires_at: Option<Timestamp>,
    },
    Deleted(Key),
    Appended(LogEntry),
    /// Says that the commit has this class. A commit that only changes short-lived values has nothing else.
    Classed(Class),
}

/// A value type that can be stored in a row.
pub(super) trait RowValue: Serialize + DeserializeOwned + Send + 'static {
    /// Type name for error messages. Its first letter is the row tag and must be unique.
    const NAME: &'static str;
    /// Row key prefix that gives each value type its own namespace.
    const TAG: u8 = Self::NAME.as_bytes()[0];
}

/// Event timestamps in a sliding rate limit window, oldest first.
pub(super) type WindowTimes = Vec<Timestamp>;
/// The sequence numbers of a log's entries.
pub(super) type LogRange = Range<u64>;

#[derive(Serialize, Deserialize)]
pub(super) struct Job {
    pub schedule: ScheduleKey,
    pub leases: u32,
    pub value: ByteBuf,
}

impl RowValue for LoadedRecord {
    const NAME: &'static str = "record";
}
impl RowValue for ThrottleState {
    const NAME: &'static str = "count";
}
impl RowValue for WindowTimes {
    const NAME: &'static str = "window";
}
impl RowValue for LogRange {
    const NAME: &'static str = "log";
}
impl RowValue for u64 {
    const NAME: &'static str = "sum";
}
impl RowValue for Job {
    const NAME: &'static str = "job";
}
impl RowValue for ByteBuf {
    const NAME: &'static str = "quarantined job";
}

/// Encodes a store key as type tag, length-prefixed partition (slot) and name.
pub(super) fn row_key<T: RowValue>(key: &Key) -> Vec<u8> {
    let slot = key.slot().as_bytes();
    let name = key.name().as_bytes();
    [&[T::TAG][..], &(slot.len() as u64).to_be_bytes(), slot, name].concat()
}

pub(super) fn parse_row_key(row_key: &[u8]) -> Option<(u8, Key)> {
    let (tag, rest) = row_key.split_first()?;
    let (length, rest) = rest.split_first_chunk()?;
    let (slot, name) = rest.split_at_checked(usize::try_from(u64::from_be_bytes(*length)).ok()?)?;
    Some((*tag, Key::new(str::from_utf8(slot).ok()?, str::from_utf8(name).ok()?)))
}

pub(super) struct Row<T> {
    pub value: T,
    pub expires_at: Option<Timestamp>,
}

impl<T: RowValue> Row<T> {
    pub fn decode(bytes: &[u8]) -> Result<Self> {
        let expiry = expiry_of(bytes).ok_or(Error::CorruptRow(T::NAME))?;
        let value = rmp_serde::from_slice(&bytes[size_of::<i64>()..]).map_err(|_| Error::CorruptRow(T::NAME))?;
        Ok(Self { value, expires_at: (expiry != NO_EXPIRY).then(|| Timestamp::from_millis(expiry)) })
    }

    /// Returns the row unless it has expired.
    pub fn live(self, now: Timestamp) -> Option<Self> {
        self.expires_at.is_none_or(|expires_at| expires_at > now).then_some(self)
    }
}

fn expiry_of(row: &[u8]) -> Option<i64> {
    row.first_chunk().copied().map(i64::from_be_bytes)
}

/// Row accessors shared by read and write transactions.
pub(super) trait ReadRows: ReadableTable<Bytes, Bytes> {
    /// Returns a row, even if it has expired.
    fn row<T: RowValue>(&self, key: &Key) -> Result<Option<Row<T>>> {
        self.get(row_key::<T>(key).as_slice())?.map(|bytes| Row::decode(bytes.value())).transpose()
    }

    /// Returns the value of a row that has not expired.
    fn live<T: RowValue>(&self, key: &Key, now: Timestamp) -> Result<Option<T>> {
        Ok(self.row(key)?.and_then(|row| row.live(now)).map(|row| row.value))
    }

    /// Returns a page of an ordered index. Its row keys have a common prefix, so they are adjacent and in order.
    fn page(&self, range: &IndexRange, now: Timestamp) -> Result<Vec<(String, LoadedRecord)>> {
        let row_at = |position| row_key::<LoadedRecord>(&range.key(position));
        let first = row_at("");
        let after = range.after.as_deref().map(row_at);
        // No UTF-8 text contains the byte 0xFF, so this bound comes after every key with the prefix.
        let end = [&first[..], &[0xff]].concat();

        let start = Bound::Included(&first[..]);
        let end = Bound::Excluded(&end[..]);
        let after = after.as_deref().map(Bound::Excluded);
        let mut rows = self.range(match range.order {
            Order::Ascending => (after.unwrap_or(start), end),
            Order::Descending => (start, after.unwrap_or(end)),
        })?;

        let mut page = Vec::new();
        while page.len() < range.limit
            && let Some(entry) = if range.order == Order::Ascending { rows.next() } else { rows.next_back() }
        {
            let (key, row) = entry?;
            let position = || String::from_utf8_lossy(&key.value()[first.len()..]).into_owned();
            page.extend(Row::decode(row.value())?.live(now).map(|row| (position(), row.value)));
        }
        Ok(page)
    }
}

impl<T: ReadableTable<Bytes, Bytes>> ReadRows for T {}

/// Returns up to `limit` entries of a log, newest first.
pub(super) fn read_entries(
    entries: &impl ReadableTable<(Bytes, u64), Bytes>,
    log: &Key,
    limit: usize,
) -> Result<Vec<Vec<u8>>> {
    let log = row_key::<LogRange>(log);
    let newest_first = entries.range((log.as_slice(), 0)..=(log.as_slice(), u64::MAX))?.rev().take(limit);
    newest_first.map(|entry| Ok(entry?.1.value().to_vec())).collect()
}

/// Returns the job in `lane` that has been due longest, if any job is due. A job that is scheduled more than
/// [`MAX_POSTPONEMENT`] ahead also counts as due, because a wrong clock must have scheduled it.
fn next_due(schedule: &impl ReadableTable<ScheduleKey, ()>, lane: Lane, now: Timestamp) -> Result<Option<ScheduleKey>> {
    let between = |from, to| schedule.range((lane as u8, from, 0)..=(lane as u8, to, u64::MAX));
    let far_future_jobs = between((now + MAX_POSTPONEMENT).as_millis().saturating_add(1), i64::MAX)?;
    let next = between(i64::MIN, now.as_millis())?.chain(far_future_jobs.rev()).next();
    Ok(next.transpose()?.map(|(key, _)| key.value()))
}

/// Returns the lanes that have a due job.
pub(super) fn due_lanes(transaction: &ReadTransaction, now: Timestamp) -> Result<Vec<Lane>> {
    let schedule = transaction.open_table(SCHEDULE)?;
    let mut lanes = Vec::new();
    for lane in Lane::iter() {
        if next_due(&schedule, lane, now)?.is_some() {
            lanes.push(lane);
        }
    }
    Ok(lanes)
}

/// Returns a page of [`Store::jobs`](postern_core::port::Store::jobs). Corrupt jobs are left out.
pub(super) fn jobs(transaction: &ReadTransaction, lane: Lane, page: usize) -> Result<Option<Vec<(JobId, NewJob)>>> {
    let (schedule, rows) = (transaction.open_table(SCHEDULE)?, transaction.open_table(ROWS)?);
    let scheduled = schedule.range((lane as u8, i64::MIN, 0)..=(lane as u8, i64::MAX, u64::MAX))?;

    let mut jobs = None;
    for entry in scheduled.skip(page * JOBS_PER_PAGE).take(JOBS_PER_PAGE) {
        let (_, due, number) = entry?.0.value();
        let jobs: &mut Vec<_> = jobs.get_or_insert_default();
        if let Ok(Some(Row { value: Job { value, .. }, expires_at: Some(expires_at) })) = rows.row(&job_key(number)) {
            let job = NewJob { lane, value: value.into_vec(), due: Timestamp::from_millis(due), expires_at };
            jobs.push((JobId { lane, number }, job));
        }
    }
    Ok(jobs)
}

pub(super) fn job_key(number: u64) -> Key {
    Key::new("", number)
}

pub(super) fn last_commits(transaction: &ReadTransaction) -> Result<LastCommits> {
    let mut last = LastCommits { any: read_number(transaction, LAST_COMMIT)?, ..LastCommits::default() };
    for class in Class::iter() {
        let number =
            read_number(transaction, &last_commit_name(class))?.or(last.any.filter(|_| class == Class::Access));
        last.by_class.extend(number.filter(|number| *number > 0).map(|number| (class, number)));
    }
    Ok(last)
}

/// Reads a counter or metadata value. Returns `None` if it is unset.
pub(super) fn read_number(transaction: &ReadTransaction, name: &str) -> Result<Option<u64>> {
    match transaction.open_table(NUMBERS) {
        Err(TableError::TableDoesNotExist(_)) => Ok(None),
        numbers => Ok(numbers?.get(name)?.map(|number| number.value())),
    }
}

/// The open tables of a write transaction. Always write through this type's methods, because they keep the expiry index
/// and the `writes` counter up to date.
pub(super) struct Tables<'txn> {
    pub rows: Table<'txn, Bytes, Bytes>,
    pub entries: Table<'txn, (Bytes, u64), Bytes>,
    expiry: Table<'txn, (i64, Bytes), ()>,
    schedule: Table<'txn, ScheduleKey, ()>,
    numbers: Table<'txn, &'static str, u64>,
    /// The number of writes in this transaction so far. If it stays 0, the transaction is not committed.
    pub writes: u64,
    /// How many of the `writes` are deferred, which means that they need not wait for the disk.
    pub deferred_writes: u64,
    /// The highest revision or job number that this process has given out.
    last_in_sequence: &'txn AtomicU64,
    pub changes: Vec<Change>,
}

impl<'txn> Tables<'txn> {
    pub fn open(transaction: &'txn WriteTransaction, last_in_sequence: &'txn AtomicU64) -> Result<Self> {
        Ok(Self {
            rows: transaction.open_table(ROWS)?,
            entries: transaction.open_table(ENTRIES)?,
            expiry: transaction.open_table(EXPIRY)?,
            schedule: transaction.open_table(SCHEDULE)?,
            numbers: transaction.open_table(NUMBERS)?,
            writes: 0,
            deferred_writes: 0,
            last_in_sequence,
            changes: Vec::new(),
        })
    }

    /// Runs `operation` and marks its writes as *deferred*: the commit does not wait for them to reach the disk, so a
    /// crash may lose them. They are therefore left out of the journal and get no commit number. Otherwise the journal
    /// could contain changes that the store has lost.
    pub fn defer<T>(&mut self, operation: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let writes = self.writes;
        let changes = self.changes.len();
        let output = operation(self)?;

        self.deferred_writes += self.writes - writes;
        self.changes.truncate(changes);
        Ok(output)
    }

    /// Returns a new number for a record's revision or for a job.
    ///
    /// The last number is also kept in memory, so that no number is given out twice. The stored counter alone is not
    /// enough. After a full disk, recovery rolls back deferred writes and the counter with them, but requests and
    /// caches may still hold the revisions from before.
    pub fn next_in_sequence(&mut self) -> Result<u64> {
        let reserved = self.number(SEQUENCE)?.unwrap_or(0);
        let next = match self.last_in_sequence.load(Ordering::SeqCst) {
            0 => reserved + 1,
            last => last + 1,
        };
        self.last_in_sequence.store(next, Ordering::SeqCst);
        if next > reserved {
            self.set_number(SEQUENCE, next + SEQUENCE_BLOCK)?;
        }
        Ok(next)
    }

    pub fn number(&self, name: &str) -> Result<Option<u64>> {
        Ok(self.numbers.get(name)?.map(|number| number.value()))
    }

    pub fn set_number(&mut self, name: &str, number: u64) -> Result<()> {
        self.writes += 1;
        self.numbers.insert(name, number)?;
        Ok(())
    }

    /// Gives the commit that has these changes the next number, and returns it.
    pub fn number_commit(&mut self, changes: &[Change]) -> Result<u64> {
        let last = self.number(LAST_COMMIT)?.unwrap_or(0);
        if self.number(&last_commit_name(Class::Access))?.is_none() {
            self.set_number(&last_commit_name(Class::Access), last)?;
        }
        for change in changes {
            if let Change::Classed(class) = change {
                self.set_number(&last_commit_name(*class), last + 1)?;
            }
        }
        self.set_number(LAST_COMMIT, last + 1).map(|()| last + 1)
    }

    pub fn put<T: RowValue>(&mut self, key: &Key, value: &T, expires_at: Option<Timestamp>) -> Result<()> {
        self.writes += 1;
        let key = &*row_key::<T>(key);
        let expiry = expires_at.map_or(NO_EXPIRY, Timestamp::as_millis);
        let mut row = expiry.to_be_bytes().to_vec();
        rmp_serde::encode::write(&mut row, value).map_err(std::io::Error::other)?;
        let previous =
            self.rows.insert(key, row.as_slice())?.and_then(|old| expiry_of(old.value())).unwrap_or(NO_EXPIRY);
        if previous != expiry {
            self.expiry.remove((previous, key))?;
            if expiry != NO_EXPIRY {
                self.expiry.insert((expiry, key), ())?;
            }
        }
        Ok(())
    }

    /// Removes a row, even a corrupt one, and returns its bytes.
    pub fn remove(&mut self, row_key: &[u8]) -> Result<Option<Vec<u8>>> {
        let row = self.rows.remove(row_key)?.map(|row| row.value().to_vec());
        self.writes += u64::from(row.is_some());
        if let Some(expiry) = row.as_deref().and_then(expiry_of) {
            self.expiry.remove((expiry, row_key))?;
        }
        Ok(row)
    }

    /// Pops the earliest expired entry from the expiry index and returns its row key.
    pub fn pop_expired(&mut self, now: Timestamp) -> Result<Option<Vec<u8>>> {
        if self.expiry.first()?.is_none_or(|(key, _)| key.value().0 > now.as_millis()) {
            return Ok(None);
        }
        self.writes += 1;
        Ok(self.expiry.pop_first()?.map(|(key, _)| key.value().1.to_vec()))
    }

    pub fn put_entry(&mut self, log: &Key, number: u64, value: &[u8]) -> Result<()> {
        self.writes += 1;
        self.entries.insert((row_key::<LogRange>(log).as_slice(), number), value)?;
        Ok(())
    }

    pub fn remove_entries(&mut self, log: &Key, numbers: RangeInclusive<u64>) -> Result<()> {
        self.writes += 1;
        let log = &*row_key::<LogRange>(log);
        Ok(self.entries.retain_in((log, *numbers.start())..=(log, *numbers.end()), |_, _| false)?)
    }

    pub fn schedule(&mut self, job: ScheduleKey) -> Result<()> {
        self.writes += 1;
        self.schedule.insert(job, ())?;
        Ok(())
    }

    pub fn unschedule(&mut self, job: ScheduleKey) -> Result<()> {
        self.writes += 1;
        self.schedule.remove(job)?;
        Ok(())
    }

    pub fn next_due(&self, lane: Lane, now: Timestamp) -> Result<Option<ScheduleKey>> {
        next_due(&self.schedule, lane, now)
    }
}
