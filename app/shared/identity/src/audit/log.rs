//! Records events, and loads the records that all readers of the log share.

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
use super::value::AuditValue;
use crate::backend::Backend;

/// The maximum number of events in one commit.
pub(super) const EVENTS_PER_COMMIT: usize = 250;

/// Writes and reads the audit log. A process has one, and clones it.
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
    /// Orders the events of one millisecond.
    sequence: AtomicU32,
}

/// A record of a pending event.
pub(super) struct StoredEvent {
    pub id: String,
    pub revision: Revision,
    /// `None` if the record is unreadable.
    pub event: Option<AuditEvent>,
}

/// A record of a segment.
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

    /// Creates the empty log of a new store, unless there is a log. Verification reports a log that was never begun as
    /// lost, so this must not be called for any other store.
    pub async fn begin(&self) -> Result<(), InternalError> {
        let now = self.backend.now();
        // After a conflict, there is a log already.
        self.backend
            .records
            .write(&tables::head(), Expect::Absent, &Head::default(), None, now)
            .await?
            .ignore_conflict();
        Ok(())
    }

    /// Returns an event that happens now, in the current request. Its id decides how long it is kept, and so does not
    /// follow a clock that has jumped back.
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

    /// Adds an event to a transaction on identity data. Events with the same id count as one.
    ///
    /// Values that do not fit continue in further events, so that padding a change hides no part of it.
    ///
    /// # Errors
    /// Fails if the event is too large.
    pub fn stage(&self, tx: &mut Transaction<'_>, mut event: AuditEvent) -> Result<(), InternalError> {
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

    /// Records an event in a commit of its own. Call it before the action takes effect, so that a crash cannot leave an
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

    /// Counts a failure in memory, until [`Self::take_failures`]. A crash loses the count. The event's subject must
    /// be an account that exists; what a stranger has typed belongs in its address.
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

    /// Reports that the store has pending events.
    pub fn wake(&self) {
        self.shared.wake.notify_one();
    }

    /// Returns the time of the newest event in a chain.
    ///
    /// # Errors
    /// Fails if the head of the log is unreadable.
    pub async fn last_event_at(&self) -> Result<Option<Timestamp>, InternalError> {
        Ok(self.stored_head().await?.as_ref().and_then(Head::last_event_at))
    }

    /// Returns a text that sorts before the ids within `audit.retention`, and after all others.
    pub(super) fn oldest_kept_id(&self) -> String {
        first_id_at(self.backend.time_bounds().earliest - self.backend.settings.audit_retention)
    }

    /// Notes that this process has deleted the start of chains, but could not write the head.
    pub(super) fn remember_drops(&self, head: &Head) {
        let starts = head.chains.iter().map(|chain| (chain.name.clone(), chain.start.clone()));
        self.shared.unrecorded_drops.lock().extend(starts);
    }

    /// Applies what [`Self::remember_drops`] has noted to a head.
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

    /// Returns the head, or one that is derived from the segments if it is missing.
    pub(super) async fn head(&self) -> Result<Head, InternalError> {
        match self.stored_head().await? {
            Some(head) => Ok(head),
            None => self.derive_head().await,
        }
    }

    /// Returns a replacement for a missing head, so that the log goes on. Its mark keeps verification failing.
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
