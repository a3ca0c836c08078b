//! Finds out what a change would do from the audit events that it stages, before anything is committed.

use std::cell::RefCell;
use std::future::pending;
use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use futures::future::{AbortHandle, abortable};
use parking_lot::Mutex;
use postern_core::port::{Store, StoreDecorator, StoreError};
use sha2::{Digest as _, Sha256};

use super::event::AuditEvent;

/// The values that are generated anew each time a change is run.
const GENERATED_VALUES: [&str; 3] = ["id", "expires_at", "icon"];

/// The operations of the store that change nothing.
const READS: [&str; 9] =
    ["load", "load_each", "range", "throttle_state", "full_until", "recent_each", "scan", "room_for_audit_log", "ping"];

tokio::task_local! {
    static RUNNING_TRIAL: AbortHandle;
    static STAGED: RefCell<Vec<AuditEvent>>;
}

/// Runs `future`, inside which [`take_staged`] returns the events that it stages.
pub fn watch_staged<F: Future>(future: F) -> impl Future<Output = F::Output> {
    STAGED.scope(RefCell::default(), future)
}

/// Returns the events that have been staged since the last call, with their values uncut.
pub fn take_staged() -> Vec<AuditEvent> {
    STAGED.try_with(RefCell::take).unwrap_or_default()
}

pub(super) fn note_staged(event: &AuditEvent) {
    // Most events are staged while nobody watches.
    STAGED.try_with(|staged| staged.borrow_mut().push(event.clone())).ok();
}

/// Returns a hash of what these events say has changed. It leaves out generated IDs and times, so that running the same
/// change again gives the same digest.
pub fn digest_of(events: &[AuditEvent]) -> String {
    let facts = events.iter().map(|event| {
        let subject = event.subject.as_ref().map(|subject| &subject.user_name);
        let values: Vec<_> = event.values.iter().filter(|value| !GENERATED_VALUES.contains(&&*value.name)).collect();
        let detail = event.detail.as_ref().filter(|_| event.detail != event.application_id);
        (event.action, subject, &event.application, &event.factor, &event.address, detail, values)
    });
    BASE64URL_NOPAD.encode(&Sha256::digest(serde_json::json!(facts.collect::<Vec<_>>()).to_string()))
}

/// The events of the transactions that a dry run would have committed. Clones share them.
#[derive(Clone, Default)]
pub struct Trial(Arc<Mutex<Vec<Vec<AuditEvent>>>>);

impl Trial {
    /// Runs `work` without letting it write. At its first attempt to change the store, it is dropped, and the result is
    /// `None`.
    pub async fn run<F: Future>(work: F) -> Option<F::Output> {
        let (work, handle) = abortable(work);
        RUNNING_TRIAL.scope(handle, work).await.ok()
    }

    /// Adds the events of one transaction.
    pub fn add(&self, events: Vec<AuditEvent>) {
        self.0.lock().push(events);
    }

    /// Returns all events, oldest first.
    pub fn events(&self) -> Vec<AuditEvent> {
        self.0.lock().concat()
    }

    /// Returns the [digest](digest_of) of each transaction.
    pub fn digests(&self) -> Vec<String> {
        self.0.lock().iter().map(|events| digest_of(events)).collect()
    }
}

/// The store as all services get it. It ends a [running trial](Trial::run) instead of passing its write on.
pub struct TrialBarrier(pub Arc<dyn Store>);

impl StoreDecorator for TrialBarrier {
    fn inner(&self) -> &dyn Store {
        &*self.0
    }

    async fn around<T: Send>(
        &self,
        operation: &'static str,
        call: impl Future<Output = Result<T, StoreError>> + Send,
    ) -> Result<T, StoreError> {
        if !READS.contains(&operation) && RUNNING_TRIAL.try_with(AbortHandle::abort).is_ok() {
            return pending().await;
        }
        call.await
    }
}
