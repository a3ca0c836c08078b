//! Background tasks for accounts.

use std::time::Duration;

use postern_admin::upkeep::Upkeep;
use postern_backup::Maintenance;
use postern_core::metrics::best_effort;
use postern_platform::telemetry::RateLimit;
use tokio::time::{sleep, timeout};

use crate::tasks::Tasks;

/// How often to look for follow-ups that other processes have queued.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// How often the failures that were counted in memory are written.
const FAILURES_INTERVAL: Duration = Duration::from_mins(10);
/// How often expiries are announced and unused accounts are deleted.
const MAINTENANCE_INTERVAL: Duration = Duration::from_hours(1);
/// How often expired activity is erased.
const ACTIVITY_INTERVAL: Duration = Duration::from_hours(24);
/// How long after startup that first happens. It reads every account's logs, which would slow a start down.
const ACTIVITY_DELAY: Duration = Duration::from_mins(10);
/// How often accounts are disabled whose end date has passed.
const END_DATE_INTERVAL: Duration = Duration::from_mins(1);
/// The limit for the last round, so that a store outage cannot delay an exit.
const EXIT_TIMEOUT: Duration = Duration::from_secs(2);

/// Adds the tasks for accounts.
pub fn schedule(tasks: &mut Tasks, upkeep: Upkeep, maintenance: Maintenance) {
    tasks.add(run_follow_ups(upkeep.clone()));
    tasks.add(disable_ended_accounts(upkeep.clone()));
    tasks.add(record_failures(upkeep.clone()));
    tasks.add(erase_expired_activity(upkeep.clone()));
    tasks.add(maintain_accounts(upkeep, maintenance));
}

/// Runs follow-ups: those of this process at once, and others within seconds.
async fn run_follow_ups(upkeep: Upkeep) {
    let log_limit = RateLimit::default();
    loop {
        log_limit.warn_on_error("follow-ups could not be run and will be repeated", upkeep.run_follow_ups().await);
        _ = timeout(POLL_INTERVAL, upkeep.wait_for_follow_up()).await;
    }
}

/// Disables the accounts whose end date has passed. Access does not wait for this, but logouts do.
async fn disable_ended_accounts(upkeep: Upkeep) {
    loop {
        sleep(END_DATE_INTERVAL).await;
        best_effort("end dates", upkeep.disable_ended_accounts().await);
    }
}

/// Writes summarised failures to the audit log.
async fn record_failures(upkeep: Upkeep) {
    loop {
        sleep(FAILURES_INTERVAL).await;
        best_effort("audit event", upkeep.record_failures().await);
    }
}

/// Erases expired activity, soon after startup and then daily.
async fn erase_expired_activity(upkeep: Upkeep) {
    sleep(ACTIVITY_DELAY).await;
    loop {
        best_effort("erasure of old activity", upkeep.erase_expired_activity().await);
        sleep(ACTIVITY_INTERVAL).await;
    }
}

/// Completes an interrupted restore, corrects times, announces expiries and deletes unused accounts, at startup and then
/// hourly. A required second factor is phased in only once, so that instances with different settings do not keep
/// opening windows.
async fn maintain_accounts(upkeep: Upkeep, maintenance: Maintenance) {
    let mut is_phased_in = false;
    loop {
        let lists_everybody = best_effort("rebuild", maintenance.rebuild_if_needed().await).is_some();
        if lists_everybody && !is_phased_in {
            is_phased_in = best_effort("enrolment window", upkeep.phase_in_second_factor().await).is_some();
        }
        best_effort("correction of email code times", upkeep.correct_email_code_times().await);
        best_effort("expiry notice", upkeep.announce_expiries().await);
        best_effort("deletion of unused accounts", upkeep.delete_unused_accounts().await);
        sleep(MAINTENANCE_INTERVAL).await;
    }
}

/// Catches up before a process exits. Follow-ups that remain are run by the next server.
pub async fn finish(upkeep: &Upkeep) {
    if let Ok(result) = timeout(EXIT_TIMEOUT, upkeep.catch_up()).await {
        best_effort("upkeep", result);
    }
}
