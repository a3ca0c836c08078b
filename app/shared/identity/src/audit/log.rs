//! Records audit events. Also provides the low-level functions that read pending events, segments and the head, which
//! queries, exports and verification all use.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use data_encoding::HEXLOWER;
use parking_lot::Mutex;
use postern_core::engine::{InternalError, Paged, Transaction};
use postern_core::model::{Network, Timestamp};
use postern_core::port::{Expect, Order, Revision};
use strum::IntoEnumIterator as _;
use tokio::sync::Notify;

use super::chain::{Class, Head, Position, Segment};
use super::event::{Action, Actor, AuditEvent, current_request_id, first_id_at};
use super::failures::Failures;
use super::packed::PackedEvent;
use super::quota::Quotas;
use super::tables;
use super::trial::note_staged;
use super::value::AuditValue;
use crate::backend::Backend;

/// The maximum number of events in one commit.
pub(super) const EVENTS_PER_COMMIT: usize = 250;

/// Writes and reads the audit log. Each process creates one `AuditLog` and shares it by cloning.
#[derive(Clone)]
pub struct AuditLog {
    pub(super) backend: Arc<Backend>,
    pub(super) shared: Arc<Shared>,
}

#[derive(Default)]
pub(super) struct Shared {
    failures: Mutex<Failures>,
    pub(super) quotas: Mutex<Quotas>,
    unrecorded_drops: Mutex<BTreeMap<String, Position>>,
    wake: Notify,
    /// A counter that keeps the ids of events in the same millisecond in order.
    sequence: AtomicU32,
}

/// A pending event as it was loaded from the store.
pub(super) struct StoredEvent {
    pub id: String,
    pub revision: Revision,
    /// `None` if the record is unreadable.
    pub event: Option<AuditEvent>,
}

/// A segment as it was loaded from the store.
pub(super) struct StoredSegment {
    pub first_id: String,
    /// `None` if the record is unreadable.
    pub segment: Option<Segment>,
}

impl AuditLog {
    /// Creates the log. Clone it instead of creating another, because clones share their state in memory.
    pub fn new(backend: Arc<Backend>) -> Self {
        Self { backend, shared: Arc::default() }
    }

    /// Creates the empty audit log in a new store. Does nothing if the store already has a log.
    ///
    /// Call this only for a new store. In any other store, a missing log means that it was lost, and creating an empty
    /// log would hide that from verification.
    pub async fn begin(&self) -> Result<(), InternalError> {
        let now = self.backend.now();
        // A conflict means that the log already exists.
        self.backend
            .records
            .write(&tables::head(), Expect::Absent, &Head::default(), None, now)
            .await?
            .ignore_conflict();
        Ok(())
    }

    /// Creates an event that happens now, as part of the current request.
    ///
    /// The time in an event's id decides when the event expires. If the system clock has jumped back, the id therefore
    /// uses the time before the jump, so that the event does not expire early.
    pub fn event(&self, action: Action, actor: Actor, network: Option<Network>) -> AuditEvent {
        let time = self.backend.time_bounds();
        AuditEvent {
            id: self.new_id(time.latest),
            at: time.now,
            action,
            actor,
            subject: None,
            application: None,
            application_id: None,
            factor: None,
            level: None,
            network: network.map(|network| network.to_string()),
            request_id: current_request_id(),
            address: None,
            detail: None,
            count: 1,
            values: Vec::new(),
        }
    }

    fn new_id(&self, at: Timestamp) -> String {
        let sequence = self.shared.sequence.fetch_add(1, Ordering::Relaxed);
        let random: [u8; 16] = self.backend.entropy.id();
        format!("{}{sequence:08x}{}", first_id_at(at), HEXLOWER.encode(&random[..6]))
    }

    /// Adds an event to a transaction. The transaction must be one that writes to the store's identity slots, where the
    /// accounts are. If an event with the same id was already added, this event overwrites it.
    ///
    /// If the event's `values` do not fit into one record, the remaining values go into further events. Nobody can
    /// therefore hide part of a change by padding it with many other values.
    ///
    /// # Errors
    /// Fails if the event is too large.
    pub fn stage(&self, tx: &mut Transaction<'_>, mut event: AuditEvent) -> Result<(), InternalError> {
        note_staged(&event);
        if event.action.is_revocation() {
            tx.allow_in_full_store();
        }
        event.values.iter_mut().for_each(AuditValue::shorten);
        loop {
            let values = event.values.split_off(AuditValue::count_fitting(&event.values));
            let continuation = (!values.is_empty()).then(|| AuditEvent {
                id: self.new_id(self.backend.time_bounds().latest),
                values,
                ..event.clone()
            });
            tx.put(&tables::pending(&event.id), &PackedEvent::new(event)?, None)?;

            let Some(continuation) = continuation else { break };
            event = continuation;
        }

        let shared = Arc::clone(&self.shared);
        tx.after_commit(async move { shared.wake.notify_one() });
        Ok(())
    }

    /// Records an event in its own commit. Call this before the action takes effect, so that a crash cannot leave an
    /// action without its event.
    pub async fn record(&self, event: AuditEvent) -> Result<(), InternalError> {
        self.record_all(vec![event]).await
    }

    /// Records events, in as many commits as they need.
    ///
    /// # Errors
    /// After an error, some of the events may have been recorded.
    pub async fn record_all(&self, events: Vec<AuditEvent>) -> Result<(), InternalError> {
        let mut events = events.into_iter();
        while events.len() > 0 {
            let mut tx = self.backend.begin();
            for event in events.by_ref().take(EVENTS_PER_COMMIT) {
                self.stage(&mut tx, event)?;
            }
            tx.commit_once().await?;
        }
        Ok(())
    }

    /// Counts a failed attempt in memory, until [`Self::take_failures`] collects it. A crash loses the count.
    ///
    /// Set the event's subject only to an existing account, because the number of subjects in memory is not limited. An
    /// address that a stranger has typed belongs in the event's `address` field, which does have a limit.
    pub fn count_failure(&self, event: AuditEvent) {
        self.shared.failures.lock().count(event);
    }

    /// Removes and returns the summaries of the counted failures, oldest first.
    pub fn take_failures(&self) -> Vec<AuditEvent> {
        self.shared.failures.lock().take()
    }

    /// Waits until this process has committed an event since the last call, or [`Self::wake`] is called.
    pub async fn wait(&self) {
        self.shared.wake.notified().await;
    }

    /// Wakes the task that chains events. Call this when the store has pending events.
    pub fn wake(&self) {
        self.shared.wake.notify_one();
    }

    /// Returns the time of the newest event, not counting pending events.
    ///
    /// # Errors
    /// Fails if the head of the log is unreadable.
    pub async fn last_event_at(&self) -> Result<Option<Timestamp>, InternalError> {
        Ok(self.stored_head().await?.as_ref().and_then(Head::last_event_at))
    }

    /// Returns an id prefix for the time that is `audit.retention` ago. Events whose ids sort before this prefix have
    /// expired, and all other events are kept.
    pub(super) fn oldest_kept_id(&self) -> String {
        first_id_at(self.backend.time_bounds().earliest - self.backend.settings.audit_retention)
    }

    /// Remembers in memory where the chains in `head` start. This is for when this process has deleted old segments,
    /// but could not write the updated head because the store was full.
    pub(super) fn remember_drops(&self, head: &Head) {
        let starts = head.chains.iter().map(|chain| (chain.name.clone(), chain.start.clone()));
        self.shared.unrecorded_drops.lock().extend(starts);
    }

    /// Corrects `head` for segments of `class` that this process has deleted without being able to write the head. Each
    /// chain's start moves to the position that [`Self::remember_drops`] has remembered.
    pub(super) fn apply_drops(&self, head: &mut Head, class: Class) {
        let starts = self.shared.unrecorded_drops.lock();
        for chain in head.chains.iter_mut().filter(|chain| chain.class == class) {
            if let Some(start) = starts.get(&chain.name).filter(|start| start.last_id > chain.start.last_id) {
                chain.drop_before(start);
            }
        }
    }

    pub(super) async fn stored_head(&self) -> Result<Option<Head>, InternalError> {
        self.backend.get(&tables::head()).await
    }

    /// Loads the head. If it is missing, returns a replacement that is rebuilt from the segments.
    pub(super) async fn head(&self) -> Result<Head, InternalError> {
        match self.stored_head().await? {
            Some(head) => Ok(head),
            None => self.derive_head().await,
        }
    }

    /// Rebuilds a missing head from the segments, so that the log can continue. The new head has `lost_at` set, so
    /// verification still reports the loss.
    pub(super) async fn derive_head(&self) -> Result<Head, InternalError> {
        let mut head = Head { lost_at: Some(self.backend.now()), ..Head::default() };
        for class in Class::iter() {
            for name in class.chain_names() {
                for order in [Order::Ascending, Order::Descending] {
                    let outermost = self.segments(&name, order, None, 1).await?.pop();
                    let Some(segment) = outermost.and_then(|stored| stored.segment) else { break };
                    head.include(segment);
                }
            }
        }
        Ok(head)
    }

    /// Returns a page of the pending events.
    pub(super) async fn pending(
        &self,
        order: Order,
        after: Option<String>,
        limit: usize,
    ) -> Result<Paged<StoredEvent>, InternalError> {
        let range = tables::pending_range(order, after, limit);
        let mut items = Vec::new();
        for entry in self.backend.records.range::<PackedEvent>(&range, self.backend.now()).await? {
            let event = entry.record.ok().and_then(|packed| packed.unpack());
            items.push(StoredEvent { id: entry.position, revision: entry.revision, event });
        }
        let next = items.last().filter(|_| items.len() == limit).map(|stored| stored.id.clone());
        Ok(Paged { items, next })
    }

    /// Returns a page of the segments of a chain. Lists, exports and verification all read through this.
    pub(super) async fn segments(
        &self,
        chain: &str,
        order: Order,
        after: Option<String>,
        limit: usize,
    ) -> Result<Vec<StoredSegment>, InternalError> {
        let range = tables::segment_range(chain, order, after, limit);
        let mut segments = Vec::new();
        for entry in self.backend.records.range(&range, self.backend.now()).await? {
            let segment = InternalError::skip_unreadable(entry.record.map(Some))?;
            segments.push(StoredSegment { first_id: entry.position, segment });
        }
        Ok(segments)
    }
}
