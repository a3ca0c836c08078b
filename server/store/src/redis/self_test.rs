//! A self-test that runs every script and command of the store, for startup, `check-config --connect` and
//! `postern doctor`.
//!
//! First, `probe.lua` finds any command that is denied or missing, even if only a rare branch uses it. Then the store's
//! real operations find anything else that a server may not support, such as a Lua library, or scripts that use
//! undeclared keys.

use std::sync::Arc;
use std::time::Duration;

use fred::interfaces::{KeysInterface as _, LuaInterface as _};
use fred::prelude::{FredResult, Value};
use postern_core::model::{HashedSessionId, Timestamp};
use postern_core::port::{
    Clock as _, Count, Durability, Entropy as _, Expect, IndexRange, Key, Lane, LogEntry, NewJob, Order, PORTAL_SLOT,
    ReservationId, SessionRecords as _, Store as _, StoreError, Tally, Window, Write,
};
use postern_core::rules::throttle::{Attempt, Policy};
use postern_platform::{SystemClock, SystemEntropy};
use strum::IntoEnumIterator as _;

use super::client::Client;
use super::cluster::NodeSlots;
use super::codec::arg;
use super::errors::{is_temporary, to_store_error};
use super::journal::JournalFeed;
use super::keys::{KeyNames, Kind};
use super::primaries::{Ack, Primaries};
use super::replicas::Replicas;
use super::replication::BARRIER_SCRIPT;
use super::{RedisSessionRecords, RedisStore, random, scripts};
use crate::error::{Result, unavailable};
use crate::reservations::ReservationTable as _;

/// How long the keys of an interrupted test remain.
const TTL: Duration = Duration::from_hours(1);
/// The same for the record that tests the journal, which ignores values that expire within a day.
const JOURNALED_TTL: Duration = Duration::from_hours(25);
/// The test value. Like the portal's encrypted values, it is not valid UTF-8.
const VALUE: &[u8] = b"\x00\xff";
const SESSION_EXPIRED: &str = "Redis expires new sessions at once; check its clock and that of this machine";
const POLICY: Policy = Policy {
    free_attempts: 1,
    first_wait: TTL,
    max_wait: TTL,
    escalates_at: u32::MAX,
    max_escalated_wait: Duration::ZERO,
    blocked_at: 2,
    ttl: TTL,
};

impl RedisStore {
    /// Checks that Redis supports and permits every command and script that Postern uses. The test uses its own keys,
    /// and does not touch the portal's data.
    ///
    /// # Errors
    ///
    /// Fails with the reason why a request or a task would fail.
    pub async fn self_test(&self) -> Result<()> {
        Box::pin(try_self_test(self)).await.map_err(|error| {
            if is_temporary(&error) {
                return error;
            }
            let reason = error.into_reason();
            StoreError::Unusable(format!(
                "{reason}. Correct this, or use a server that the guide \"Stores and Redis\" lists as supported"
            ))
        })
    }
}

async fn try_self_test(portal: &RedisStore) -> Result<()> {
    portal.primaries.probe_commands(Ack::Primary).await?;
    portal.primaries.probe_other_commands().await.map_err(to_store_error)?;

    let test = SelfTest::new(portal)?;
    let result = test.run().await;
    result.and(test.clean_up().await)?;

    // Test replication last, so that the error about a missing replica does not hide other problems.
    portal.probe().await
}

impl Primaries {
    /// Sends every primary the commands that `probe.lua` cannot run.
    async fn probe_other_commands(&self) -> FredResult<()> {
        // Test `EVAL` explicitly, because the store sends only `EVALSHA` while its scripts are cached.
        for key in &self.probe_keys() {
            let eval = |client: Client| async move { client.eval(BARRIER_SCRIPT, key, Vec::<Value>::new()).await };
            let _: Value = self.send(key, Ack::Primary, eval).await?;
        }

        // Test `MGET` across hash slots, to detect a cluster whose URL lacks `-cluster`. A cluster node refuses such a
        // command even if it happens to have all the keys.
        if !self.router.is_clustered() {
            let read = |client: Client| async move { client.mget(self.probe_keys()).await };
            let _: Value = self.send("", Ack::Primary, read).await?;
        }

        for shard in &*self.router.shards() {
            let pool = shard.pool.get()?;
            let client = pool.next();

            // Fail only if `ASKING` is denied. A server that does not know this command never sends the redirect that
            // requires it.
            if self.router.is_clustered()
                && let Err(error) = client.command::<Value>("ASKING", Vec::new()).await
                && error.details().starts_with("NOPERM")
            {
                return Err(error);
            }
            if self.router.is_clustered() {
                NodeSlots::read(client).await?;
            }
            let _: Value = client.scan_page("0", self.names.pattern(), Some(1), None).await?;
        }
        Ok(())
    }
}

/// One run of the self-test's second part, which calls the store's real operations on temporary keys.
struct SelfTest {
    /// A store whose key prefix is the portal's plus a random part. The portal's ACL therefore covers its keys, but no
    /// scan, backup, worker or other self-test sees them.
    store: RedisStore,
    index: IndexRange,
    /// The key under which the test stores one value of each kind.
    key: Key,
    now: Timestamp,
}

impl SelfTest {
    fn new(portal: &RedisStore) -> Result<Self> {
        let names = KeyNames::new(&format!("{}self-test:{:016x}:", portal.names.prefix(), random()?));
        let replicas = Arc::new(Replicas::new(Some(0)));
        let primaries = Primaries { names, replicas, ..portal.primaries.clone() };
        let store = RedisStore::new(primaries);
        store.set_fence(&Key::new(PORTAL_SLOT, "fence"), VALUE.to_vec());

        let slot = Key::identity_slot("test");
        let index = IndexRange { slot, index: "index".to_owned(), order: Order::Ascending, after: None, limit: 10 };
        Ok(Self { store, key: index.key("position"), index, now: SystemClock.now() })
    }

    async fn run(&self) -> Result<()> {
        let Self { store, index, .. } = self;
        let [journal, ..] = store.names.journal();
        let keys = vec![store.names.replica_memory(), store.names.index(&index.slot, &index.index), journal];
        store.primaries.run::<i64>(&scripts::SELF_TEST, keys, vec![arg(TTL.as_millis())]).await?;

        self.check_records().await?;
        self.check_journal().await?;
        self.check_reservations().await?;
        self.check_counters().await?;
        self.check_logs().await?;
        self.check_jobs().await?;
        self.check_sessions().await
    }

    async fn check_records(&self) -> Result<()> {
        let Self { store, index, key, now } = self;

        let insert = Write::new(key.clone(), Expect::Absent, VALUE.to_vec(), Some(*now + TTL));
        verify("a commit", store.write(insert.clone(), *now).await?.is_done())?;
        verify("a conflicting commit", store.write(insert, *now).await?.is_conflict())?;

        // Reading the index also deletes the stale position that `self_test.lua` has added.
        verify("an index", store.range(index, *now).await?.len() == 1)?;
        verify("a record", store.take(key, *now).await?.as_deref() == Some(VALUE))
    }

    async fn check_journal(&self) -> Result<()> {
        let Self { store, key, now, .. } = self;
        let feed = JournalFeed::with_former_records(store).await?;
        let after = feed.read_confirmed(None).await?.last;

        store.put(key.clone(), VALUE.to_vec(), Some(*now + JOURNALED_TTL), *now).await?;
        store.remove(key, *now).await?;
        let page = feed.read_confirmed(Some(after)).await?;
        verify("the journal", page.after == after && page.commits.len() == 2)
    }

    /// Acquires and releases a reservation. This avoids `Store::reserve`, which releases in the background and would
    /// only log a failure.
    async fn check_reservations(&self) -> Result<()> {
        let Self { store, key, .. } = self;
        let id = ReservationId(1);

        store.primaries.acquire(id, vec![key.clone()]).await?;
        store.primaries.try_release(id).await
    }

    async fn check_counters(&self) -> Result<()> {
        let Self { store, key, now, .. } = self;

        let (first, _) = store.attempt(key, &POLICY, key, *now).await?;
        let (second, _) = store.attempt(key, &POLICY, key, *now).await?;
        verify("an attempt", first == Attempt::Allowed(1) && second == Attempt::Wait(*now + TTL))?;
        store.refund_attempt(key, 1, *now).await?;

        let window = Window::new(1, TTL);
        store.count(key, &window, *now).await?;
        verify("a rate limit", store.count(key, &window, *now).await? == Count::Over(*now + TTL))?;
        verify("a rate limit", store.full_until(key, &window, *now).await? == Some(*now + TTL))?;

        // Test with a negative amount, because a positive sum would leave a key that never expires.
        verify("a sum", store.tally(&Tally { key: key.clone(), delta: -1, limit: 1 }).await? == Some(0))
    }

    async fn check_logs(&self) -> Result<()> {
        let Self { store, key, now, .. } = self;

        let entry = LogEntry { log: key.clone(), value: VALUE.to_vec(), capacity: 1, expires_at: Some(*now + TTL) };
        store.append(entry, *now).await?;

        let entries = store.recent(key, 1, *now).await?;
        verify("a log", entries == [VALUE])?;
        verify("a log", store.replace_entries(key, &entries, &entries).await?.is_done())
    }

    async fn check_jobs(&self) -> Result<()> {
        let Self { store, index, key, now } = self;
        let lane = Lane::Urgent;

        store.enqueue(NewJob { lane, value: VALUE.to_vec(), due: *now, expires_at: *now + TTL }, *now).await?;
        verify("the job queue", store.poll(key, index, *now).await?.due_lanes == [lane])?;

        verify("a list of jobs", store.jobs(lane, 0).await?.is_some_and(|jobs| jobs.len() == 1))?;

        let job = store.lease(lane, *now + TTL, *now).await?.ok_or_else(|| wrong_result("a job"))?;
        store.postpone(job.id, *now).await?;
        store.finish(job.id).await?;
        verify("a job", job.value == VALUE)
    }

    async fn check_sessions(&self) -> Result<()> {
        let sessions = RedisSessionRecords::new(&self.store, Arc::new(SystemClock));
        let expires_at = self.now + TTL;
        let mut id = [0; 16];
        SystemEntropy.fill(&mut id);
        let id = HashedSessionId::from(id);

        verify("a session", sessions.insert(id, Vec::new(), expires_at, Durability::Immediate).await?.is_done())?;
        sessions.update(id, VALUE.to_vec(), expires_at).await?;
        sessions.renew(id, expires_at).await?;

        let value = sessions.get(id).await?.ok_or_else(|| unavailable(SESSION_EXPIRED))?;
        sessions.remove(id).await?;
        verify("a session", value == VALUE)
    }

    async fn clean_up(&self) -> Result<()> {
        let Self { store, index, key, .. } = self;
        let names = &store.names;
        let mut keys = vec![names.replica_memory(), names.index(&index.slot, &index.index), names.queue("last")];
        keys.extend(Kind::iter().map(|kind| names.name(kind, key)));
        keys.extend(names.journal());

        let keys = &keys;
        let delete = |client: Client| async move { client.del(keys.clone()).await };
        store.primaries.send(&keys[0], Ack::Primary, delete).await.map_err(to_store_error)
    }
}

fn verify(subject: &str, is_correct: bool) -> Result<()> {
    if is_correct { Ok(()) } else { Err(wrong_result(subject)) }
}

fn wrong_result(subject: &str) -> StoreError {
    StoreError::Unusable(format!("the server returns a wrong result for {subject}"))
}
