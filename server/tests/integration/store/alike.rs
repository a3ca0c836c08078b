//! Whatever happens to them, the store in memory, the embedded one and Redis answer alike: random sequences of the port's
//! operations, applied to all three at once. A sequence that tells them apart is shrunk and printed.

use std::collections::HashMap;
use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use postern::store::{EmbeddedStore, RedisStore};
use postern_core::model::Timestamp;
use postern_core::port::{
    Expect, JobId, Key, Lane, LoadedRecord, LogEntry, NewJob, Revision, SideEffects, Store, Tally, Window, Write,
    WriteOutcome,
};
use postern_core::rules::throttle::Policy;
use postern_core::testing::MemoryStore;
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::TestRunner;
use testkit::redis::RedisServer;
use tokio::runtime::Runtime;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);

/// Few names of few things, so that operations meet.
const NAMES: u8 = 2;

const POLICY: Policy = Policy {
    free_attempts: 1,
    first_wait: Duration::from_secs(30),
    longest_wait: Duration::from_mins(1),
    escalates_at: 4,
    longest_escalated: Duration::from_mins(5),
    blocked_at: 6,
    memory: Duration::from_hours(1),
};

const WINDOW: Window = Window { limit: 3, span: Duration::from_mins(1) };

/// What a write or a deletion expects to find.
#[derive(Clone, Copy, Debug)]
enum Expected {
    Absent,
    Anything,
    /// A revision that the record had: 0 is the newest that was seen.
    Seen(usize),
}

/// One call of the port. Times are told from now on, in seconds; jobs by the order in which they were leased first.
#[derive(Clone, Debug)]
enum Operation {
    Load(u8),
    LoadEach(Vec<u8>),
    Write { record: u8, expected: Expected, value: u8, lives: Option<u64>, effects: Effects },
    Delete(u8, Expected),
    Take(u8),
    Attempt { count: u8, record: u8 },
    TakeBack { count: u8, attempt: u32 },
    Standing(u8),
    ResetAttempts(u8),
    Tally(Sum),
    Count(u8),
    FullUntil(u8),
    Append(Entry),
    Recent { log: u8, most: usize },
    Enqueue { lane: Lane, value: u8, waits: u64, lives: u64 },
    Lease(Lane, u64),
    Finish(usize),
    Postpone(usize, u64),
    Slots(u8),
}

#[derive(Clone, Debug)]
struct Effects {
    reset: Option<u8>,
    event: Option<Entry>,
    /// What becomes of the record beside it: at most one change.
    other_record: Vec<Option<u8>>,
}

#[derive(Clone, Copy, Debug)]
struct Entry {
    log: u8,
    value: u8,
    most: usize,
    lives: Option<u64>,
}

#[derive(Clone, Copy, Debug)]
struct Sum {
    name: u8,
    by: i64,
    most: u64,
}

fn name() -> impl Strategy<Value = u8> + Clone {
    0..NAMES
}

/// Seconds: some that end at the very moment to which a later step may move on.
fn seconds() -> impl Strategy<Value = u64> + Clone {
    select(vec![0, 1, 30, 60, 300, 3_600])
}

fn expected() -> impl Strategy<Value = Expected> {
    prop_oneof![Just(Expected::Absent), Just(Expected::Anything), (0..2_usize).prop_map(Expected::Seen)]
}

fn entry() -> impl Strategy<Value = Entry> {
    (name(), any::<u8>(), 0..4_usize, option::of(seconds())).prop_map(|(log, value, most, lives)| Entry {
        log,
        value,
        most,
        lives,
    })
}

fn sum() -> impl Strategy<Value = Sum> {
    (name(), -5..9_i64, 0..12_u64).prop_map(|(name, by, most)| Sum { name, by, most })
}

fn effects() -> impl Strategy<Value = Effects> {
    let of = (option::of(name()), option::of(entry()), vec(option::of(any::<u8>()), 0..2));
    of.prop_map(|(reset, event, other_record)| Effects { reset, event, other_record })
}

/// Records, and what is written with them.
fn on_records() -> impl Strategy<Value = Operation> {
    let write = (name(), expected(), any::<u8>(), option::of(seconds()), effects());
    let write = write.prop_map(|(record, expected, value, lives, effects)| Operation::Write {
        record,
        expected,
        value,
        lives,
        effects,
    });
    prop_oneof![
        4 => write,
        2 => name().prop_map(Operation::Load),
        1 => vec(name(), 0..4).prop_map(Operation::LoadEach),
        1 => (name(), expected()).prop_map(|(record, expected)| Operation::Delete(record, expected)),
        1 => name().prop_map(Operation::Take),
        1 => sum().prop_map(Operation::Tally),
        1 => entry().prop_map(Operation::Append),
        1 => (name(), 0..5_usize).prop_map(|(log, most)| Operation::Recent { log, most }),
        1 => name().prop_map(Operation::Slots),
    ]
}

/// Attempts and windows.
fn on_counts() -> impl Strategy<Value = Operation> {
    prop_oneof![
        6 => (name(), name()).prop_map(|(count, record)| Operation::Attempt { count, record }),
        2 => (name(), 1..4_u32).prop_map(|(count, attempt)| Operation::TakeBack { count, attempt }),
        2 => name().prop_map(Operation::Standing),
        1 => name().prop_map(Operation::ResetAttempts),
        4 => name().prop_map(Operation::Count),
        2 => name().prop_map(Operation::FullUntil),
    ]
}

fn on_jobs() -> impl Strategy<Value = Operation> {
    let lane = || select(Lane::ALL.to_vec());
    prop_oneof![
        3 => (lane(), any::<u8>(), seconds(), seconds())
            .prop_map(|(lane, value, waits, lives)| Operation::Enqueue { lane, value, waits, lives }),
        4 => (lane(), seconds()).prop_map(|(lane, secs)| Operation::Lease(lane, secs)),
        1 => (0..4_usize).prop_map(Operation::Finish),
        1 => (0..4_usize, seconds()).prop_map(|(job, secs)| Operation::Postpone(job, secs)),
    ]
}

/// Operations of one kind, which meet often, or of all.
fn sequence() -> impl Strategy<Value = Vec<(Moment, Operation)>> {
    const STEPS: std::ops::Range<usize> = 1..100;
    prop_oneof![
        vec((moment(), on_records()), STEPS),
        vec((moment(), on_counts()), STEPS),
        vec((moment(), on_jobs()), STEPS),
        vec((moment(), prop_oneof![on_records(), on_counts(), on_jobs()]), STEPS),
    ]
}

impl Operation {
    /// Whether the port says what becomes of it once a clock that was ahead is right again. A record that has ended for
    /// some clock may be gone for all.
    fn survives_clock_ahead(&self) -> bool {
        matches!(
            self,
            Self::Attempt { .. } | Self::Count(_) | Self::Enqueue { .. } | Self::Lease(..) | Self::Postpone(..)
        )
    }
}

/// When an operation happens.
#[derive(Clone, Copy, Debug)]
enum Moment {
    /// So many seconds after the one before.
    After(u64),
    /// At once, in a process whose clock is a day ahead.
    Ahead,
}

fn moment() -> impl Strategy<Value = Moment> {
    prop_oneof![6 => Just(Moment::After(0)), 4 => seconds().prop_map(Moment::After), 1 => Just(Moment::Ahead)]
}

/// A store, and what it called the things that all of them know.
struct Subject {
    called: &'static str,
    store: Arc<dyn Store>,
    /// By record, in the order in which they were seen.
    revisions: HashMap<Key, Vec<Revision>>,
    jobs: Vec<JobId>,
}

impl Subject {
    fn new(called: &'static str, store: Arc<dyn Store>) -> Self {
        Self { called, store, revisions: HashMap::new(), jobs: Vec::new() }
    }

    /// Which of its revisions a record has: the same number in every store.
    fn number(&mut self, key: &Key, revision: Revision) -> usize {
        let known = self.revisions.entry(key.clone()).or_default();
        known.iter().position(|seen| *seen == revision).unwrap_or_else(|| {
            known.push(revision);
            known.len() - 1
        })
    }

    fn expect(&self, key: &Key, expected: Expected) -> Expect {
        let seen = |back| self.revisions.get(key)?.iter().rev().nth(back).copied();
        match expected {
            Expected::Absent => Expect::Absent,
            Expected::Anything => Expect::Anything,
            Expected::Seen(back) => seen(back).map_or(Expect::Absent, Expect::Revision),
        }
    }

    fn stored(&mut self, key: &Key, stored: Option<LoadedRecord>) -> Option<(Vec<u8>, usize)> {
        stored.map(|LoadedRecord { value, revision }| (value, self.number(key, revision)))
    }

    /// What the store answers, without what may differ: revisions and ids are numbered.
    async fn apply(&mut self, operation: &Operation, now: Timestamp) -> String {
        let store = Arc::clone(&self.store);
        let answer: Result<Box<dyn Debug>, _> = match operation {
            Operation::Load(record) => {
                let key = key(*record);
                store.load(&key, now).await.map(|stored| Box::new(self.stored(&key, stored)) as _)
            }
            Operation::LoadEach(records) => {
                let keys: Vec<Key> = records.iter().map(|record| key(*record)).collect();
                store.load_each(&keys, now).await.map(|loaded| {
                    let each = keys.iter().zip(loaded).map(|(key, stored)| self.stored(key, stored));
                    Box::new(each.collect::<Vec<_>>()) as _
                })
            }
            Operation::Write { record, expected, value, lives, effects } => {
                let key = key(*record);
                let write = Write::new(key.clone(), self.expect(&key, *expected), vec![*value], ends(*lives, now));
                let written = store.write(write.effects(effects.of(*record, now)), now).await;
                written.map(|written| match written {
                    WriteOutcome::Done(revision) => Box::new(self.number(&key, revision)) as _,
                    refused @ WriteOutcome::Conflict => Box::new(refused) as _,
                })
            }
            Operation::Delete(record, expected) => {
                let key = key(*record);
                store.delete(&key, self.expect(&key, *expected), now).await.map(boxed)
            }
            Operation::Take(record) => store.take(&key(*record), now).await.map(boxed),
            Operation::Attempt { count, record } => {
                let record = key(*record);
                let attempt = store.attempt(&key(*count), &POLICY, &record, now).await;
                attempt.map(|(attempt, stored)| Box::new((attempt, self.stored(&record, stored))) as _)
            }
            Operation::TakeBack { count, attempt } => store.take_back(&key(*count), *attempt, now).await.map(boxed),
            Operation::Standing(count) => store.throttle_state(&key(*count), now).await.map(boxed),
            Operation::ResetAttempts(count) => store.reset_attempts(&key(*count)).await.map(boxed),
            Operation::Tally(sum) => store.tally(&sum.of()).await.map(boxed),
            Operation::Count(window) => store.count(&key(*window), &WINDOW, now).await.map(boxed),
            Operation::FullUntil(window) => store.full_until(&key(*window), &WINDOW, now).await.map(boxed),
            Operation::Append(entry) => store.append(entry.of(now), now).await.map(boxed),
            Operation::Recent { log, most } => store.recent(&key(*log), *most, now).await.map(boxed),
            Operation::Enqueue { lane, value, waits, lives } => {
                let (due, ends) = (now + Duration::from_secs(*waits), now + Duration::from_secs(*lives));
                store.enqueue(NewJob { lane: *lane, value: vec![*value], due, ends }, now).await.map(boxed)
            }
            Operation::Lease(lane, secs) => {
                let leased = store.lease(*lane, now + Duration::from_secs(*secs), now).await;
                leased.map(|leased| boxed(leased.map(|job| (self.job(job.id), job.value, job.lease, job.ends))))
            }
            Operation::Finish(job) => match self.jobs.get(*job) {
                Some(job) => store.finish(*job).await.map(boxed),
                None => Ok(boxed(())),
            },
            Operation::Postpone(job, secs) => match self.jobs.get(*job) {
                Some(job) => store.postpone(*job, now + Duration::from_secs(*secs)).await.map(boxed),
                None => Ok(boxed(())),
            },
            Operation::Slots(name) => store.slots(key(*name).name(), now).await.map(boxed),
        };
        format!("{answer:?}")
    }

    fn job(&mut self, id: JobId) -> usize {
        self.jobs.iter().position(|known| *known == id).unwrap_or_else(|| {
            self.jobs.push(id);
            self.jobs.len() - 1
        })
    }
}

fn boxed(answer: impl Debug + 'static) -> Box<dyn Debug> {
    Box::new(answer)
}

fn key(name: u8) -> Key {
    Key::new("slot", name)
}

fn ends(lives: Option<u64>, now: Timestamp) -> Option<Timestamp> {
    lives.map(|secs| now + Duration::from_secs(secs))
}

impl Effects {
    fn of(&self, record: u8, now: Timestamp) -> SideEffects {
        let other = key((record + 1) % NAMES);
        SideEffects {
            reset: self.reset.map(key),
            event: self.event.map(|entry| entry.of(now)),
            records: self.other_record.iter().map(|value| (other.clone(), value.map(|value| vec![value]))).collect(),
        }
    }
}

impl Entry {
    fn of(self, now: Timestamp) -> LogEntry {
        LogEntry { log: key(self.log), value: vec![self.value], most: self.most, ends: ends(self.lives, now) }
    }
}

impl Sum {
    fn of(self) -> Tally {
        Tally { key: key(self.name), by: self.by, most: self.most }
    }
}

async fn compare(redis: &Arc<RedisStore>, steps: Vec<(Moment, Operation)>) -> Result<(), TestCaseError> {
    let folder = tempfile::tempdir().expect("a folder");
    let embedded = EmbeddedStore::open(folder.path()).expect("a store");
    let mut subjects = [
        Subject::new("memory", Arc::new(MemoryStore::default())),
        Subject::new("embedded", Arc::new(embedded)),
        Subject::new("redis", Arc::clone(redis) as _),
    ];
    let mut now = NOW;
    for (number, (moment, operation)) in steps.iter().enumerate() {
        let clock = match moment {
            Moment::Ahead if operation.survives_clock_ahead() => now + Duration::from_hours(24),
            Moment::Ahead => now,
            Moment::After(secs) => {
                now = now + Duration::from_secs(*secs);
                now
            }
        };
        let mut answers = Vec::new();
        for subject in &mut subjects {
            answers.push((subject.called, subject.apply(operation, clock).await));
        }
        // What a store did that did not answer in time nobody knows.
        if answers.iter().any(|(_, answer)| answer.starts_with("Err")) {
            return Err(TestCaseError::reject(format!("{operation:?}: {answers:?}")));
        }
        let is_alike = answers.iter().all(|(_, answer)| *answer == answers[0].1);
        prop_assert!(is_alike, "step {number}, {operation:?}: {answers:#?}");
    }
    Ok(())
}

#[test]
fn stores_answer_alike_to_any_sequence_of_operations() {
    let runtime = Runtime::new().expect("a runtime");
    let server = RedisServer::start();
    let redis = Arc::new(runtime.block_on(RedisStore::connect(&server.url())).expect("a connection"));
    let usual = ProptestConfig::default();
    let config = ProptestConfig { cases: usual.cases / 10, max_global_rejects: 3, source_file: Some(file!()), ..usual };
    let tried = TestRunner::new(config).run(&sequence(), |steps| {
        assert_eq!(server.cli(&["flushall"]), "OK");
        runtime.block_on(compare(&redis, steps))
    });
    tried.unwrap_or_else(|error| panic!("{error}"));
}
