//! Polls the store on behalf of all workers, to find due retries and whatever other processes have queued or changed.
//!
//! Each poll reports all outstanding work, not only new work, so work that has failed is reported again.

use std::sync::Arc;
use std::time::Duration;

use postern_applications::Registry;
use postern_applications::tables::marker;
use postern_core::port::{Clock, Lane, Order};
use postern_identity::accounts::AccountEditor;
use postern_identity::audit::{AuditLog, pending_range};
use postern_maintenance::explain_loss;
use postern_store::OpenStore;
use strum::IntoEnumIterator as _;
use tokio::time::sleep;

/// How often the store is polled. A change to an application must take effect on every instance within 2 seconds.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Polls the store once a second, and wakes each background worker that has something to do. It also keeps the cached
/// list of applications up to date, so that no request has to read that list from the store.
pub struct Poller {
    pub store: OpenStore,
    pub clock: Arc<dyn Clock>,
    pub registry: Registry,
    pub audit: AuditLog,
    pub editor: Arc<AccountEditor>,
    pub on_logout_due: Box<dyn Fn() + Send + Sync>,
    pub on_email_due: Box<dyn Fn(Lane) + Send + Sync>,
}

impl Poller {
    /// Polls until it is cancelled.
    pub async fn run(self) {
        let marker = marker().untyped();
        let pending_events = pending_range(Order::Ascending, None, 1);
        let mut logged_loss = None;

        loop {
            let now = self.clock.now();
            let refreshed = match self.store.poll(&marker, &pending_events, now).await {
                Ok(poll) => {
                    if let Some(loss) = poll.loss.as_ref().filter(|_| poll.loss != logged_loss) {
                        tracing::error!(reason = explain_loss(loss), "the store lost confirmed changes");
                    }
                    logged_loss = poll.loss;

                    self.wake(poll.due_lanes, poll.has_entries);
                    self.registry.refresh_if_changed(poll.revision, now).await
                }
                // If the poll fails, wake every worker to check for itself, so that one damaged value or a full store
                // does not stop them all.
                Err(error) => {
                    tracing::debug!(%error, "cannot poll the store");
                    self.wake(Lane::iter(), true);
                    self.registry.refresh().await
                }
            };

            // Store errors are logged only at debug level, because the health check reports them.
            match refreshed {
                Ok(_) => self.registry.retry_audit().await,
                Err(error) => tracing::debug!(%error, "cannot refresh the applications"),
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    fn wake(&self, lanes: impl IntoIterator<Item = Lane>, has_pending_events: bool) {
        for lane in lanes {
            match lane {
                Lane::Urgent | Lane::Notification | Lane::Invitation | Lane::Service | Lane::Held => {
                    (self.on_email_due)(lane);
                }
                Lane::Logout => (self.on_logout_due)(),
                Lane::FollowUp => self.editor.wake_for_follow_up(),
            }
        }
        if has_pending_events {
            self.audit.wake();
        }
    }
}
