//! Background tasks that keep the audit log and the account directory up to date.

use std::time::Duration;

use postern_app::users::Users;
use postern_core::metrics::best_effort;
use tokio::time::{sleep, timeout};

/// How long events are collected, so that one write to a hash chain covers many.
const BATCH_DELAY: Duration = Duration::from_secs(1);
/// How often the failures that were counted in memory are written.
const FLUSH_INTERVAL: Duration = Duration::from_mins(10);
const FLUSHES_PER_HOUR: u64 = 6;
/// The limit for the last flush, so that a store outage cannot delay shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);

/// Indexes the events of this process soon after they are written.
pub async fn follow_changes(users: Users) {
    loop {
        users.audit.wait().await;
        sleep(BATCH_DELAY).await;
        best_effort("indexing", users.indexer.catch_up().await);
    }
}

/// Indexes what a crashed process has left and applies the retention period, at startup and then hourly.
pub async fn run_upkeep(users: Users) {
    for round in 0_u64.. {
        if round.is_multiple_of(FLUSHES_PER_HOUR) {
            best_effort("indexing", users.reindex_after_restore().await);
            best_effort("indexing", users.indexer.recover().await);
            best_effort("audit retention", users.audit.prune().await);
        }
        if round % (24 * FLUSHES_PER_HOUR) == 1 {
            best_effort("indexing", users.directory.remove_expired().await);
        }
        sleep(FLUSH_INTERVAL).await;
        best_effort("indexing", users.indexer.flush().await);
    }
}

/// Indexes all events of a process that is about to exit. What remains in the outbox is found by [`run_upkeep`].
pub async fn flush(users: &Users) {
    if let Ok(result) = timeout(SHUTDOWN_TIMEOUT, users.indexer.flush()).await {
        best_effort("indexing", result);
    }
}
