//! Checks for lost or damaged data in the store, and compares the system clock with the times that the store has
//! recorded.

use std::time::Duration;

use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_backup::{DamagedRecord, REPAIR_ADVICE};
use postern_core::model::TimeBounds;
use postern_store::Rollback;

const MAX_NAMED_RECORDS: usize = 20;

/// How far deletion may lag behind the clock before that is reported. A shorter lag, as after a night's downtime, ends
/// by itself within a day.
const MAX_UNREPORTED_LAG: Duration = Duration::from_hours(24);

/// If the clock is ahead of the store's last recorded time, either the portal was stopped or the clock has jumped. A
/// gap longer than this is unlikely to be downtime, so it is reported as a problem.
const MAX_PLAUSIBLE_DOWNTIME: Duration = Duration::from_hours(30 * 24);

pub(crate) fn judge_loss(reported: Option<String>, rollback: Option<&Rollback>) -> Finding {
    // What the backup files show is more useful, because it names the file to restore.
    let is_closed = rollback.is_some_and(|rollback| rollback.has_lost_access_change);
    let reported = reported.map(|text| if is_closed { format!("the portal admits nobody; {text}") } else { text });
    match reported.or_else(|| rollback.map(Rollback::to_string)) {
        Some(description) => Check::DataLoss.finding(Problem, description),
        None => Check::DataLoss.finding(Good, "no loss of data was noticed"),
    }
}

pub(crate) fn judge_records(damaged: &[DamagedRecord]) -> Vec<Finding> {
    if damaged.is_empty() {
        return vec![Check::Records.finding(Good, "all records can be decrypted")];
    }

    let names = damaged.iter().take(MAX_NAMED_RECORDS).map(|record| format!("{record} cannot be read"));
    let summary = format!("{} damaged in total; {REPAIR_ADVICE}", damaged.len());
    names.chain([summary]).map(|text| Check::Records.finding(Problem, text)).collect()
}

pub(crate) fn judge_clock(TimeBounds { now, earliest, latest }: TimeBounds) -> Finding {
    if latest > now {
        let text = format!(
            "the clock shows {now}, but the store has already reached {latest}; synchronise the clock, or if it is \
             right, run `postern accept-clock`"
        );
        return Check::Clock.finding(Problem, text);
    }
    let lag = earliest.until(now);
    if lag > MAX_UNREPORTED_LAG {
        let severity = if lag > MAX_PLAUSIBLE_DOWNTIME { Problem } else { Advice };
        let text = format!(
            "the clock shows {now}, but old data is deleted as if it were {earliest}, because the portal was stopped \
             or the clock has jumped; synchronise the clock, or if it is right, run `postern accept-clock`"
        );
        return Check::Clock.finding(severity, text);
    }
    Check::Clock.finding(Good, "the clock agrees with the times in the store")
}
