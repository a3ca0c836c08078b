//! The partitions of the audit log. Each has a hash chain of entries, indexes into it, and a head. All changes to a
//! partition are side effects of a compare-and-set on its head.

use std::collections::{BTreeMap, BTreeSet};

use data_encoding::HEXLOWER;
use futures::future::try_join_all;
use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, FactorKind, Timestamp, UserId};
use postern_core::port::{Content, IndexRange, Key, LoadedRecord, Order, SideEffects, StoredValue};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;
use sha2::{Digest as _, Sha256};

use super::event::{Action, AuditEvent};
use super::outbox::AuditLog;
use crate::backend::Backend;
use crate::partitions::{Partitions, position};

pub(super) const PARTITIONS: Partitions = Partitions("audit");

const ENTRIES: &str = "audit";
const HEAD: &str = "audit-head";

/// The index of all events. An index maps event ids to sequence numbers, which are not secret and not encrypted.
pub(super) const BY_TIME: &str = "audit-index/time";

/// The maximum number of entries in one write or read.
pub(super) const BATCH: usize = 200;

/// For how many days a head counts sign-ins and failures.
const COUNTED_DAYS: i64 = 30;

/// The end of a hash chain.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Head {
    /// The sequence number of the oldest entry that is kept.
    pub first: u64,
    /// The sequence number of the next entry.
    pub next: u64,
    /// The hash of the newest entry.
    #[serde(with = "serde_bytes")]
    pub hash: [u8; 32],
    /// Keyed by [`epoch_day`].
    days: BTreeMap<i64, DailyCounts>,
}

/// The sign-ins and failed attempts of one day (UTC).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DailyCounts {
    pub sign_ins: u64,
    pub failures: u64,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Entry {
    /// The hash of the previous entry.
    #[serde(with = "serde_bytes")]
    pub previous: [u8; 32],
    /// The event as MessagePack. It is kept as it was hashed, even if the format of events grows.
    event: ByteBuf,
}

impl Entry {
    pub fn hash(&self) -> [u8; 32] {
        Sha256::new_with_prefix(self.previous).chain_update(&self.event).finalize().into()
    }
}

impl Head {
    fn count(&mut self, event: &AuditEvent) {
        let day = self.days.entry(epoch_day(event.at)).or_default();
        let count = u64::from(event.count);
        match event.action {
            Action::SignedIn | Action::AccountCreated | Action::RecoveryLinkRedeemed => day.sign_ins += count,
            Action::SignInFailed => day.failures += count,
            _ => {}
        }
    }
}

impl AuditLog {
    /// Appends the events that the log does not have yet.
    pub(crate) async fn append<'e>(&self, events: impl Iterator<Item = &'e AuditEvent>) -> Result<(), InternalError> {
        let mut by_slot = BTreeMap::<String, BTreeMap<&str, &AuditEvent>>::new();
        for event in events {
            let selector = Sha256::digest(&event.id)[0];
            by_slot.entry(PARTITIONS.slot(selector)).or_default().insert(&event.id, event);
        }
        let appends = by_slot.into_iter().map(|(slot, events)| self.append_all(slot, events.into_values().collect()));
        try_join_all(appends.collect::<Vec<_>>()).await.map(drop)
    }

    async fn append_all(&self, slot: String, events: Vec<&AuditEvent>) -> Result<(), InternalError> {
        for batch in events.chunks(BATCH) {
            self.append_batch(&slot, batch).await?;
        }
        Ok(())
    }

    async fn append_batch(&self, slot: &str, events: &[&AuditEvent]) -> Result<(), InternalError> {
        let records = &self.backend.records;
        let key = head_key(slot);
        let now = self.backend.now();
        let ids: Vec<Key> = events.iter().map(|event| Key::ordered(slot, BY_TIME, &event.id)).collect();
        let mut update = records.update(&key, now);
        loop {
            // The head is loaded first: if another instance appends one of these events later, the write conflicts.
            let mut head: Head = update.load().await?.unwrap_or_default();
            let existing = records.store.load_each(&ids, now).await?;
            let mut effects = SideEffects::default();
            let mut appended = Vec::new();
            for (event, _) in events.iter().zip(existing).filter(|(_, existing)| existing.is_none()) {
                let sequence = head.next;
                let key = entry_key(slot, head.next);
                let encoded = rmp_serde::to_vec_named(event).map_err(|_| unreadable())?;
                let entry = Entry { previous: head.hash, event: encoded.into() };
                effects.records.push((key.clone(), Some(records.seal(&key, &entry)?)));
                effects
                    .records
                    .extend(self.index_keys(slot, event).map(|key| (key, Some(sequence.to_be_bytes().into()))));
                head.next = sequence + 1;
                head.hash = entry.hash();
                head.count(event);
                appended.push((event, sequence, head.hash));
            }
            head.days.retain(|day, _| day.abs_diff(epoch_day(now)) <= COUNTED_DAYS.unsigned_abs());
            if appended.is_empty() || update.write(&head, None, effects).await?.is_some() {
                for (event, sequence, hash) in appended {
                    log(event, slot, sequence, &hash);
                }
                return Ok(());
            }
        }
    }

    /// Deletes the events that are older than `audit.retention`, from the start of each chain.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn prune(&self) -> Result<(), InternalError> {
        for slot in PARTITIONS.slots() {
            while self.prune_batch(&slot).await? {}
        }
        Ok(())
    }

    /// Returns whether there may be more to delete.
    async fn prune_batch(&self, slot: &str) -> Result<bool, InternalError> {
        let key = head_key(slot);
        let mut update = self.backend.records.update(&key, self.backend.now());
        let Some(mut head) = update.load::<Head>().await? else { return Ok(false) };
        let mut effects = SideEffects::default();
        let mut unreadable = Vec::new();
        for (sequence, record) in self.entries(slot, None).await? {
            // An unreadable entry is evidence, so it stays until a later one has expired.
            unreadable.push((entry_key(slot, sequence), None));
            let Ok((_, event)) = self.open_entry(slot, sequence, &record) else { continue };
            if event.at >= self.oldest_kept() {
                break;
            }
            effects.records.append(&mut unreadable);
            effects.records.extend(self.index_keys(slot, &event).map(|key| (key, None)));
            head.first = head.first.max(sequence + 1);
        }
        if effects.records.is_empty() {
            return Ok(false);
        }
        update.write(&head, None, effects).await?;
        Ok(true)
    }

    /// Returns the counts of the last 30 days, oldest first, with the start of each day.
    pub(crate) async fn daily_counts(&self) -> Result<Vec<(Timestamp, DailyCounts)>, InternalError> {
        let heads = try_join_all(PARTITIONS.slots().map(|slot| self.head(slot))).await?;
        let today = epoch_day(self.backend.now());
        let sum = |day: i64| {
            let counts = || heads.iter().filter_map(|head| head.days.get(&day));
            let sign_ins = counts().map(|it| it.sign_ins).sum();
            let failures = counts().map(|it| it.failures).sum();
            (Timestamp::from_secs(day * 86_400), DailyCounts { sign_ins, failures })
        };
        Ok((today + 1 - COUNTED_DAYS..=today).map(sum).collect())
    }

    pub(super) fn oldest_kept(&self) -> Timestamp {
        self.backend.now() - self.backend.settings.audit_retention
    }

    pub(super) async fn head(&self, slot: String) -> Result<Head, InternalError> {
        let head = self.backend.records.load(&head_key(&slot), self.backend.now()).await?;
        Ok(head.map(|(head, _)| head).unwrap_or_default())
    }

    /// Returns the next batch of a chain.
    pub(super) async fn entries(
        &self,
        slot: &str,
        after: Option<u64>,
    ) -> Result<Vec<(u64, LoadedRecord)>, InternalError> {
        let after = after.map(|sequence| position(&entry_key(slot, sequence)).to_owned());
        let range =
            IndexRange { slot: slot.into(), index: ENTRIES.into(), order: Order::Ascending, after, limit: BATCH };
        let entries = self.backend.store.range(&range, self.backend.now()).await?.into_iter();
        Ok(entries.filter_map(|(position, record)| Some((parse_sequence(&position)?, record))).collect())
    }

    pub(super) fn open_entry(
        &self,
        slot: &str,
        sequence: u64,
        record: &LoadedRecord,
    ) -> Result<(Entry, AuditEvent), InternalError> {
        let entry: Entry = self.backend.records.open(&entry_key(slot, sequence), &record.value)?;
        let event = rmp_serde::from_slice(&entry.event).map_err(|_| unreadable())?;
        Ok((entry, event))
    }

    /// Returns the keys of an event in all indexes that list it.
    pub(super) fn index_keys(&self, slot: &str, event: &AuditEvent) -> impl Iterator<Item = Key> {
        let accounts = event.subject_id().into_iter().chain(event.actor.id).map(|id| self.by_account(id));
        let mut indexes: BTreeSet<String> = accounts.collect();
        indexes.extend(event.application.as_deref().map(|name| self.by_application(name)));
        indexes.insert(BY_TIME.to_owned());
        indexes.into_iter().map(move |index| Key::ordered(slot, index, &event.id))
    }

    /// Returns the index of the events in which an account is the actor or the subject.
    pub(super) fn by_account(&self, id: UserId) -> String {
        format!("audit-index/{}", self.backend.search_term("audit account", &id.to_string()))
    }

    pub(super) fn by_application(&self, name: &str) -> String {
        format!("audit-index/{}", self.backend.search_term("audit application", name))
    }
}

/// The heads of all chains at the start of a backup. A scan of Redis is no snapshot, so without this a backup could
/// hold a head and entries of different times, which would fail verification after a restore.
pub(crate) struct AuditSnapshot(BTreeMap<String, (u64, LoadedRecord)>);

impl AuditSnapshot {
    pub async fn take(backend: &Backend) -> Result<Self, InternalError> {
        let mut heads = BTreeMap::new();
        for slot in PARTITIONS.slots() {
            let key = head_key(&slot);
            let Some(record) = backend.store.load(&key, backend.now()).await? else { continue };
            let next = backend.records.open(&key, &record.value).map_or(u64::MAX, |head: Head| head.next);
            heads.insert(slot, (next, record));
        }
        Ok(Self(heads))
    }

    /// Makes a scanned value what it was at the time of the snapshot. Returns `false` if it did not exist then.
    pub fn roll_back(&self, StoredValue { key, content }: &mut StoredValue) -> bool {
        let (Content::Record(record, _), head) = (content, self.0.get(key.slot())) else { return true };
        let sequence = match key.index_position() {
            None if key.name() == HEAD => return head.map(|(_, head)| record.clone_from(head)).is_some(),
            Some((ENTRIES, position)) => parse_sequence(position),
            Some((index, _)) if index.starts_with("audit-index/") => indexed_sequence(record),
            _ => return true,
        };
        sequence.zip(head).is_some_and(|(sequence, (next, _))| sequence < *next)
    }
}

/// Returns the number of days since the Unix epoch.
pub(crate) const fn epoch_day(at: Timestamp) -> i64 {
    at.as_millis().div_euclid(86_400_000)
}

/// Returns the sequence number that an index record refers to.
pub(super) fn indexed_sequence(record: &LoadedRecord) -> Option<u64> {
    record.value.as_slice().try_into().ok().map(u64::from_be_bytes)
}

pub(super) fn entry_key(slot: &str, sequence: u64) -> Key {
    Key::ordered(slot, ENTRIES, format_args!("{sequence:012x}"))
}

fn parse_sequence(position: &str) -> Option<u64> {
    u64::from_str_radix(position, 16).ok()
}

fn head_key(slot: &str) -> Key {
    Key::new(slot, HEAD)
}

fn unreadable() -> InternalError {
    InternalError::Unreadable { name: ENTRIES.to_owned(), reason: "unsupported event format".to_owned() }
}

/// Writes an event to the process log, for a SIEM. With the hash, that copy also shows if a chain is later rolled back.
fn log(event: &AuditEvent, partition: &str, sequence: u64, hash: &[u8; 32]) {
    tracing::info!(
        target: "postern::audit",
        parent: None,
        id = event.id,
        time = %event.at,
        action = event.action.name(),
        actor_type = event.actor.kind.name(),
        actor_id = event.actor.id.map(String::from),
        actor_token_id = event.actor.token.as_ref().map(|token| token.id.to_string()),
        subject_id = event.subject_id().map(String::from),
        application = event.application,
        factor = event.factor.as_ref().map(FactorKind::as_str),
        session_level = event.level,
        network = event.network,
        request_id = event.request_id,
        address = event.address.as_ref().map(EmailAddress::masked),
        detail = event.detail,
        count = event.count,
        partition,
        sequence,
        hash = HEXLOWER.encode(hash),
        "audit event"
    );
}
