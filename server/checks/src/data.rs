//! Checks for lost or damaged data in the store, and compares the system clock with the times that the store has
//! recorded.

use std::time::Duration;

use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_core::engine::Loss;
use postern_core::model::TimeBounds;
use postern_maintenance::{DamagedRecord, REPAIR_ADVICE, explain_loss};

const MAX_NAMED_RECORDS: usize = 20;

/// How far deletion may lag behind the clock before that is reported. A shorter lag, as after a night's downtime, ends
/// by itself within a day.
const MAX_UNREPORTED_LAG: Duration = Duration::from_hours(24);

/// If the clock is ahead of the store's last recorded time, either the portal was stopped or the clock has jumped. A
/// gap longer than this is unlikely to be downtime, so it is reported as a problem.
const MAX_PLAUSIBLE_DOWNTIME: Duration = Duration::from_hours(30 * 24);

pub(crate) fn judge_loss(loss: Option<&Loss>) -> Finding {
    match loss {
        Some(loss) => Check::DataLoss.finding(Problem, explain_loss(loss)),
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
