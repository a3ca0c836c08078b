//! Background tasks for the directory: the schedule and the metrics.

use std::time::Duration;

use postern_core::model::Rfc3339;
use postern_directory::{DirectoryStatus, DirectorySync, Health};
use postern_management::DirectoryService;
use postern_platform::telemetry::{RateLimit, metrics};
use tokio::time::sleep;

use postern_tasks::Tasks;

/// How often to check whether a directory run is due, and to read the results of runs in other processes.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Adds the task that starts directory runs.
pub fn schedule(tasks: &mut Tasks, directory: DirectoryService) {
    tasks.add(run_schedule(directory));
}

/// Starts a directory run whenever one is due. Every instance tries, and the store lets only one of them go ahead.
async fn run_schedule(directory: DirectoryService) {
    let log_limit = RateLimit::default();
    loop {
        log_limit.warn_on_error("a directory run could not be recorded", directory.run_if_due().await);
        sleep(POLL_INTERVAL).await;
    }
}

/// Keeps the directory's gauges up to date. Their values are read from the store, so that all instances report the same
/// numbers.
pub async fn update_metrics(directory: DirectorySync) {
    loop {
        // Ignore store errors, which the health check reports.
        if let Ok(Some(status)) = directory.status().await {
            set_gauges(&status);
        }
        sleep(POLL_INTERVAL).await;
    }
}

fn set_gauges(status: &DirectoryStatus) {
    let is_held = status.hold.is_some() || status.health == Health::NotConfirmed;
    metrics::set(metrics::DIRECTORY_HELD, is_held.into());
    metrics::set(metrics::DIRECTORY_INTERVAL, status.interval_secs);
    if let Some(time) = status.last_success_at.map(Rfc3339::time) {
        metrics::set(metrics::DIRECTORY_LAST_SUCCESS, time.unix_secs());
    }
    metrics::set(metrics::DIRECTORY_FAILURES, status.consecutive_failures.into());
}
