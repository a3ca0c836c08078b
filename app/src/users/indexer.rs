//! Follows the audit outbox: updates the directory and the [`AccountFollower`] for each changed account, and then moves
//! the events to the audit log. An event stays in the outbox until all that is done, so a crash only delays them.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use async_trait::async_trait;
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use postern_core::engine::InternalError;
use postern_core::model::UserId;
use tokio::sync::Mutex;

use super::directory::Directory;
use super::repository::UserRepository;
use crate::audit::{Action, AuditEvent, AuditLog, StagedEvent};
use crate::backend::MAX_CONCURRENT_WRITES;

/// Keeps a feature's own records in step with accounts.
#[async_trait]
pub(crate) trait AccountFollower: Send + Sync {
    /// Called at least once after each change to an account, including a sign-out and its deletion.
    async fn on_account_changed(&self, id: UserId) -> Result<(), InternalError>;
}

/// Updates the directory and the audit log. The server runs it in the background, and readers run it first.
pub struct Indexer {
    audit: AuditLog,
    directory: Directory,
    repository: UserRepository,
    follower: OnceLock<Arc<dyn AccountFollower>>,
    /// Held while indexing, so that a reader waits for the events that the background task has taken.
    running: Mutex<()>,
}

impl Indexer {
    pub(super) fn new(audit: AuditLog, directory: Directory, repository: UserRepository) -> Self {
        Self { audit, directory, repository, follower: OnceLock::new(), running: Mutex::default() }
    }

    /// Sets the follower, unless there is one. It must not own the [`Users`](super::Users), which own it.
    pub(crate) fn set_follower(&self, follower: Arc<dyn AccountFollower>) {
        self.follower.get_or_init(|| follower);
    }

    /// Indexes the events that this process has written.
    ///
    /// # Errors
    /// Fails if the store is unavailable. The events are then kept for the next call.
    pub async fn catch_up(&self) -> Result<(), InternalError> {
        let _running = self.running.lock().await;
        let events = self.audit.take_queued();
        self.index(&events).await.inspect_err(|_| self.audit.commit(events))
    }

    /// Indexes all events in the outbox, including those of processes that have crashed. Scans the store.
    ///
    /// # Errors
    /// Fails if the store is unavailable.
    pub async fn recover(&self) -> Result<(), InternalError> {
        let mut scan = self.audit.scan_outbox().await?;
        while let Some(values) = scan.next().await? {
            self.index(&self.audit.read_scanned(values)?).await?;
        }
        Ok(())
    }

    async fn index(&self, events: &[StagedEvent]) -> Result<(), InternalError> {
        let subjects_except = |ignored: &[Action]| -> BTreeSet<UserId> {
            let changes = events.iter().map(|staged| &staged.event).filter(|event| !ignored.contains(&event.action));
            changes.filter_map(AuditEvent::subject_id).collect()
        };
        let sign_in = Action::SignedIn;
        let sign_out = Action::SignedOut;
        let access = Action::ApplicationOpened;
        if let Some(follower) = self.follower.get() {
            let changed = subjects_except(&[sign_in, access]).into_iter();
            let calls: Vec<_> = changed.map(|id| follower.on_account_changed(id)).collect();
            stream::iter(calls).buffer_unordered(MAX_CONCURRENT_WRITES).try_collect::<()>().await?;
        }
        self.directory.refresh_all(subjects_except(&[sign_in, sign_out, access])).await?;
        self.audit.index(events).await
    }

    /// Like [`Self::catch_up`], and also writes the events that were only counted in memory.
    ///
    /// # Errors
    /// Fails if the store is unavailable. The events are then kept for the next call.
    pub async fn flush(&self) -> Result<(), InternalError> {
        self.catch_up().await?;
        let mut events = self.audit.take_aggregates();
        // A failed attempt knows only the id of its account.
        for subject in events.iter_mut().filter_map(|event| event.subject.as_mut()) {
            if let Ok(Some((user, _))) = self.repository.load(subject.id, self.repository.backend.now()).await {
                subject.user_name = user.account.map(|account| account.user_name.into()).unwrap_or_default();
            }
        }
        let appended = self.audit.append(events.iter()).await;
        appended.inspect_err(|_| events.into_iter().for_each(|event| self.audit.aggregate(event)))
    }
}
