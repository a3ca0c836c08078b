//! Background tasks for accounts.

use std::time::Duration;

use postern_admin::upkeep::Upkeep;
use postern_core::metrics::best_effort;
use postern_identity::schedule::Schedule;
use postern_maintenance::Maintenance;
use postern_platform::telemetry::RateLimit;
use tokio::time::{sleep, timeout};

use crate::tasks::Tasks;

/// How often the failed attempts that were counted in memory are written to the audit log.
const FAILURES_INTERVAL: Duration = Duration::from_mins(10);
/// How often notices of upcoming expiries are sent and unused accounts are deleted.
const MAINTENANCE_INTERVAL: Duration = Duration::from_hours(1);
/// How often expired entries are erased from the accounts' activity logs.
const ACTIVITY_INTERVAL: Duration = Duration::from_hours(24);
/// How often to check whether account maintenance or the erasure of activity is due.
const SCHEDULE_INTERVAL: Duration = Duration::from_mins(1);
/// How often to disable the accounts whose end date has passed.
const END_DATE_INTERVAL: Duration = Duration::from_mins(1);
/// How often to look for departures that the administrators have not been told of.
const DEPARTURE_INTERVAL: Duration = Duration::from_mins(1);
/// How often the in-memory list of people is updated, if it has been loaded.
const PEOPLE_INTERVAL: Duration = Duration::from_secs(30);
/// The time limit for `finish`, so that a store outage cannot delay the exit.
const EXIT_TIMEOUT: Duration = Duration::from_secs(2);

/// Adds the tasks for accounts.
pub fn schedule(tasks: &mut Tasks, upkeep: Upkeep, maintenance: Maintenance) {
    tasks.add(run_follow_ups(upkeep.clone()));
    tasks.add(disable_ended_accounts(upkeep.clone()));
    tasks.add(send_departure_notices(upkeep.clone()));
    tasks.add(follow_people(upkeep.clone()));
    tasks.add(record_failures(upkeep.clone()));
    tasks.add(erase_expired_activity(upkeep.clone()));
    tasks.add(maintain_accounts(upkeep.clone()));
    tasks.add(complete_startup(upkeep, maintenance));
}

/// Runs *follow-ups*, the queued updates to other records that follow from a change to an account. Follow-ups that this
/// process has queued run at once, and those of other processes within seconds.
async fn run_follow_ups(upkeep: Upkeep) {
    let log_limit = RateLimit::default();
    loop {
        log_limit.warn_on_error("follow-ups could not be run and will be repeated", upkeep.run_follow_ups().await);
        upkeep.wait_for_follow_up().await;
    }
}

/// Disables the accounts whose end date has passed. Such accounts are refused even before this runs, but only disabling
/// them sends the logouts to their applications.
async fn disable_ended_accounts(upkeep: Upkeep) {
    loop {
        sleep(END_DATE_INTERVAL).await;
        best_effort("end dates", upkeep.disable_ended_accounts().await);
    }
}

async fn send_departure_notices(upkeep: Upkeep) {
    loop {
        sleep(DEPARTURE_INTERVAL).await;
        best_effort("departure notice", upkeep.send_departure_notices().await);
    }
}

async fn follow_people(upkeep: Upkeep) {
    loop {
        sleep(PEOPLE_INTERVAL).await;
        // Ignore store errors, which the health check reports.
        _ = upkeep.admin.people.follow_changes().await;
    }
}

/// Periodically writes a summary of the failed attempts that were counted in memory to the audit log.
async fn record_failures(upkeep: Upkeep) {
    loop {
        sleep(FAILURES_INTERVAL).await;
        best_effort("audit event", upkeep.record_failures().await);
    }
}

async fn erase_expired_activity(upkeep: Upkeep) {
    let mut schedule = Schedule::new(upkeep.admin.backend.clone(), "activity");
    loop {
        sleep(SCHEDULE_INTERVAL).await;
        let job = async { best_effort("erasure of old activity", upkeep.erase_expired_activity().await).is_some() };
        schedule.run_if_due(ACTIVITY_INTERVAL, "", job).await;
    }
}

/// Runs the hourly account maintenance: corrects the stored times of email codes, sends notices of upcoming expiries
/// and end dates, and deletes unused accounts.
async fn maintain_accounts(upkeep: Upkeep) {
    let mut schedule = Schedule::new(upkeep.admin.backend.clone(), "accounts");
    let settings = format!("{:?}", upkeep.admin.backend.settings.delete_unused_after);
    loop {
        let job = async {
            best_effort("correction of email code times", upkeep.correct_email_code_times().await);
            best_effort("expiry notice", upkeep.announce_expiries().await);
            best_effort("departure notice", upkeep.announce_end_dates().await);
            best_effort("deletion of unused accounts", upkeep.delete_unused_accounts().await).is_some()
        };
        schedule.run_if_due(MAINTENANCE_INTERVAL, &settings, Box::pin(job)).await;
        sleep(SCHEDULE_INTERVAL).await;
    }
}

/// Finishes two start-up jobs. First it completes a restore that was interrupted. Then, if a second factor has become
/// required, it starts the period in which accounts can still enrol one. Both are retried until they succeed, and are
/// not repeated afterwards, so that instances with different settings do not keep starting new periods.
async fn complete_startup(upkeep: Upkeep, maintenance: Maintenance) {
    while best_effort("rebuild", maintenance.rebuild_if_needed().await).is_none()
        || best_effort("enrolment window", upkeep.phase_in_second_factor().await).is_none()
    {
        sleep(MAINTENANCE_INTERVAL).await;
    }
}

/// Runs the outstanding upkeep before a process exits. Any follow-ups that remain are run by the next server.
pub async fn finish(upkeep: &Upkeep) {
    if let Ok(result) = timeout(EXIT_TIMEOUT, upkeep.catch_up()).await {
        best_effort("upkeep", result);
    }
}
