//! Records events durably, and hands them to the indexer.

use std::collections::HashMap;
use std::fmt::Display;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use data_encoding::HEXLOWER;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::{InternalError, Update};
use postern_core::model::{FactorKind, Network, Timestamp, UserId};
use postern_core::port::{Count, Expect, Key, Scan, Scope, SideEffects, StoredValue, Window};
use serde::Serialize;
use tokio::sync::Notify;

use super::event::{Action, Actor, AuditEvent, current_request_id};
use crate::backend::{Backend, MAX_CONCURRENT_WRITES};

const OUTBOX_PREFIX: &str = "audit-outbox/";

/// How many events wait in memory. Further ones wait for the next scan of the outbox.
const MAX_QUEUED: usize = 10_000;

/// How many different aggregates are kept. Further events are aggregated by their action alone.
const MAX_AGGREGATES: usize = 1_000;

/// How many events of one action an account gets, and how many all anonymous callers get together. Further ones are
/// aggregated, so that nobody without a role can fill the store. A flood of one action cannot hide another.
const UNPRIVILEGED_EVENTS: Window = Window { limit: 100, span: Duration::from_hours(1) };

/// Writes and reads the audit log. Clones share their queue.
#[derive(Clone)]
pub struct AuditLog {
    pub(super) backend: Arc<Backend>,
    queue: Arc<Queue>,
}

#[derive(Default)]
struct Queue {
    committed: Mutex<Vec<StagedEvent>>,
    aggregates: Mutex<HashMap<AggregateKey, AuditEvent>>,
    wake: Notify,
    /// Orders the events of one millisecond.
    sequence: AtomicU32,
}

type AggregateKey = (Action, Option<UserId>, Option<String>, Option<FactorKind>);

/// An event and its key in the outbox.
#[derive(Clone)]
pub(crate) struct StagedEvent {
    key: Key,
    pub event: AuditEvent,
}

impl AuditLog {
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, queue: Arc::default() }
    }

    /// Returns an event that happens now, in the current request.
    pub fn event(&self, action: Action, actor: Actor, network: Option<Network>) -> AuditEvent {
        let at = self.backend.now();
        let sequence = self.queue.sequence.fetch_add(1, Ordering::Relaxed);
        let random: [u8; 16] = self.backend.entropy.id();
        AuditEvent {
            id: format!("{}{sequence:08x}{}", first_id_at(at), HEXLOWER.encode(&random[..6])),
            at,
            action,
            actor,
            subject: None,
            application: None,
            factor: None,
            level: None,
            network: network.map(|network| network.to_string()),
            request_id: current_request_id(),
            address: None,
            detail: None,
            count: 1,
        }
    }

    /// Adds events to the side effects of a write to `slot`. Pass the result to [`Self::commit`] if the write succeeds.
    pub(crate) fn stage(
        &self,
        slot: impl Display,
        events: impl IntoIterator<Item = AuditEvent>,
        effects: &mut SideEffects,
    ) -> Result<Vec<StagedEvent>, InternalError> {
        let stage = |event: AuditEvent| {
            let key = outbox_key(&slot, &event);
            effects.records.push((key.clone(), Some(self.backend.records.seal(&key, &event)?)));
            Ok(StagedEvent { key, event })
        };
        events.into_iter().map(stage).collect()
    }

    /// Queues events that are in the outbox for indexing.
    pub(crate) fn commit(&self, events: Vec<StagedEvent>) {
        if events.is_empty() {
            return;
        }
        let mut queued = lock(&self.queue.committed);
        if queued.len() < MAX_QUEUED {
            queued.extend(events);
        }
        self.queue.wake.notify_one();
    }

    /// Writes a record and its event atomically. Returns `false` on a conflict.
    pub(crate) async fn write<T: Serialize>(
        &self,
        update: &Update<'_>,
        record: &T,
        expires_at: Option<Timestamp>,
        event: Option<AuditEvent>,
    ) -> Result<bool, InternalError> {
        let mut effects = SideEffects::default();
        let staged = self.stage(update.key().slot(), event, &mut effects)?;
        Ok(update.write(record, expires_at, effects).await?.map(|_| self.commit(staged)).is_some())
    }

    /// Records an event that has no write of its own.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn record(&self, event: AuditEvent) -> Result<(), InternalError> {
        let key = outbox_key(&event.id, &event);
        let records = &self.backend.records;
        records.write(&key, Expect::Anything, &event, None, SideEffects::default(), self.backend.now()).await?;
        self.commit(vec![StagedEvent { key, event }]);
        Ok(())
    }

    /// Counts an event in memory, until [`Self::take_aggregates`]. A crash loses the count.
    pub(crate) fn aggregate(&self, mut event: AuditEvent) {
        let key =
            |event: &AuditEvent| (event.action, event.subject_id(), event.application.clone(), event.factor.clone());
        let mut aggregates = lock(&self.queue.aggregates);
        if aggregates.len() >= MAX_AGGREGATES && !aggregates.contains_key(&key(&event)) {
            event = AuditEvent { actor: Actor::ANONYMOUS, subject: None, application: None, ..event };
        }
        let count = event.count;
        let aggregate = aggregates.entry(key(&event)).or_insert(AuditEvent { count: 0, ..event });
        aggregate.count = aggregate.count.saturating_add(count);
    }

    /// Removes and returns the aggregated events.
    pub(crate) fn take_aggregates(&self) -> Vec<AuditEvent> {
        lock(&self.queue.aggregates).drain().map(|(_, event)| event).collect()
    }

    /// Waits until there may be events to index.
    pub async fn wait(&self) {
        self.queue.wake.notified().await;
    }

    /// Removes and returns the events that this process has queued.
    pub(crate) fn take_queued(&self) -> Vec<StagedEvent> {
        std::mem::take(&mut lock(&self.queue.committed))
    }

    /// Starts a scan of the outbox.
    pub(crate) async fn scan_outbox(&self) -> Result<Box<dyn Scan>, InternalError> {
        Ok(self.backend.store.scan(Scope::Prefix(OUTBOX_PREFIX.to_owned()), self.backend.now()).await?)
    }

    /// Decrypts a batch from a scan of the outbox. Corrupt events are logged and skipped.
    pub(crate) fn read_scanned(&self, values: Vec<StoredValue>) -> Result<Vec<StagedEvent>, InternalError> {
        let read = |value: StoredValue| {
            let event = self.backend.records.decrypt_scanned(&value)?;
            Ok(event.map(|event| StagedEvent { key: value.key, event }))
        };
        values.into_iter().filter_map(|value| read(value).transpose()).collect()
    }

    /// Moves events from the outbox to the log.
    pub(crate) async fn index(&self, staged: &[StagedEvent]) -> Result<(), InternalError> {
        let checks: Vec<_> = staged.iter().map(|staged| self.keep_or_aggregate(&staged.event)).collect();
        let kept: Vec<_> = stream::iter(checks).buffered(MAX_CONCURRENT_WRITES).try_collect().await?;
        self.append(kept.into_iter().flatten()).await?;
        let store = &self.backend.store;
        let now = self.backend.now();
        let deletions: Vec<_> = staged.iter().map(|staged| store.delete(&staged.key, Expect::Anything, now)).collect();
        stream::iter(deletions).buffer_unordered(MAX_CONCURRENT_WRITES).try_collect::<Vec<bool>>().await?;
        Ok(())
    }

    /// Returns the event, or aggregates it if its actor has exceeded [`UNPRIVILEGED_EVENTS`].
    async fn keep_or_aggregate<'e>(&self, event: &'e AuditEvent) -> Result<Option<&'e AuditEvent>, InternalError> {
        if event.is_unprivileged() {
            let account = event.subject_id().map(String::from).unwrap_or_default();
            let name = format!("audit-events/{}", event.action.name());
            let key = Key::new(self.backend.lookup.name("audit events", &account), name);
            if let Count::Over(_) = self.backend.store.count(&key, &UNPRIVILEGED_EVENTS, self.backend.now()).await? {
                self.aggregate(event.clone());
                return Ok(None);
            }
        }
        Ok(Some(event))
    }
}

/// Returns the text with which the ids of the events at this time begin.
pub(super) fn first_id_at(at: Timestamp) -> String {
    format!("{:012x}", at.as_millis().clamp(0, (1 << 48) - 1))
}

fn outbox_key(slot: impl Display, event: &AuditEvent) -> Key {
    Key::new(slot, format_args!("{OUTBOX_PREFIX}{}", event.id))
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
