//! Follows the audit outbox: updates the directory for each changed account, and then moves the events to the audit
//! log. An event stays in the outbox until both are done, so a crash only delays them.

use std::collections::BTreeSet;

use postern_core::engine::InternalError;
use tokio::sync::Mutex;

use super::directory::Directory;
use super::repository::HolderRepository;
use crate::audit::{Action, AuditLog, StagedEvent};

/// Updates the directory and the audit log. The server runs it in the background, and readers run it first.
pub struct Indexer {
    audit: AuditLog,
    directory: Directory,
    repository: HolderRepository,
    /// Held while indexing, so that a reader waits for the events that the background task has taken.
    running: Mutex<()>,
}

impl Indexer {
    pub(super) fn new(audit: AuditLog, directory: Directory, repository: HolderRepository) -> Self {
        Self { audit, directory, repository, running: Mutex::default() }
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
        let is_change = |action| !matches!(action, Action::SignedIn | Action::SignedOut | Action::ApplicationOpened);
        let changes = events.iter().map(|staged| &staged.event).filter(|event| is_change(event.action));
        let accounts: BTreeSet<_> = changes.filter_map(|event| event.subject.as_ref()).map(|it| it.id).collect();
        self.directory.refresh_all(accounts).await?;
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
            if let Ok(Some((holder, _))) = self.repository.load(subject.id, self.repository.backend.now()).await {
                subject.user_name = holder.account.map(|account| account.user_name.into()).unwrap_or_default();
            }
        }
        let appended = self.audit.append(events.iter()).await;
        appended.inspect_err(|_| events.into_iter().for_each(|event| self.audit.aggregate(event)))
    }
}
