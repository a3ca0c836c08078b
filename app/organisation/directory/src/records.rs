//! What is stored about directory runs.

use std::time::Duration;

use postern_core::model::Timestamp;
use serde::{Deserialize, Serialize};

use super::report::Hold;
use super::runs::{Outcome, Progress, Run, RunKind};

/// How many runs the history keeps.
const MAX_RUNS: usize = 20;

/// How often the administrators are emailed while changes stay held.
const REMINDER_INTERVAL: Duration = Duration::from_hours(24);

/// The lock that allows only one run at a time. The run keeps renewing the lease, so it expires soon after a crash.
#[derive(Serialize, Deserialize)]
pub(super) struct Lease {
    /// Random bytes that identify the run.
    pub run: [u8; 16],
    pub progress: Progress,
}

/// The most recent runs, and the state that they leave for the next run.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct History {
    /// Whether an administrator has confirmed a first run. Until then, all changes are held.
    pub is_confirmed: bool,
    /// The start time of the last run that could change accounts, which excludes tests and previews.
    pub last_attempt_at: Option<Timestamp>,
    /// The start time of the last run that could change accounts and did not fail.
    pub last_success_at: Option<Timestamp>,
    /// How many runs that could change accounts have begun since `last_success_at`.
    pub attempts_since_success: u32,
    /// Why the latest run's changes wait for an administrator's confirmation, if they do.
    pub hold: Option<Hold>,
    /// The hold about which the administrators were last emailed, and when.
    pub announced_hold: Option<(Hold, Timestamp)>,
    /// The digest of the settings under which runs may give access without a confirmation. The first run that finds
    /// none records its own.
    pub accepted_settings: Option<[u8; 32]>,
    /// The digest of the plan that the command line printed most recently.
    pub printed_digest: Option<String>,
    /// The most recent runs, newest first.
    pub runs: Vec<Run>,
}

impl History {
    /// Adds a run that has just begun. The run counts as a failed attempt until it ends. That way, a run that crashes
    /// the process is not repeated every time the server restarts.
    pub fn begin(&mut self, run: Run, now: Timestamp) {
        if run.kind.applies_changes() {
            self.last_attempt_at = Some(now);
            self.attempts_since_success = self.attempts_since_success.saturating_add(1);
        }
        self.runs.insert(0, run);
        self.runs.truncate(MAX_RUNS);
    }

    /// Replaces the record of the run in progress with its result.
    pub fn end(&mut self, mut run: Run) {
        // Only the latest test keeps its counts of members, because there may be thousands of groups.
        if run.kind == RunKind::Test {
            self.runs.iter_mut().flat_map(|earlier| &mut earlier.read).for_each(|read| read.members.clear());
        }
        if run.kind.applies_changes() && run.outcome != Outcome::Failed {
            self.last_success_at = self.last_attempt_at;
            self.attempts_since_success = 0;
        }
        let mut earlier = std::mem::take(&mut self.runs).into_iter().skip(1).peekable();
        if let Some(previous) = earlier.next_if(|previous| is_repetition(&run, previous)) {
            run.repetitions = previous.repetitions.saturating_add(1);
        }
        self.runs = [run].into_iter().chain(earlier).collect();
    }

    /// Returns whether the administrators have been emailed about this kind of hold within the last day.
    pub fn has_announced(&self, hold: Hold, now: Timestamp) -> bool {
        self.announced_hold.is_some_and(|(announced, at)| announced == hold && at.abs_diff(now) < REMINDER_INTERVAL)
    }

    /// Returns when the next scheduled run is due, which is `now` at the earliest.
    pub fn next_run_at(&self, every: Duration, now: Timestamp) -> Timestamp {
        // Ignore a last attempt that is dated far in the future. It was recorded by a server with a wrong clock, and
        // would delay the next run.
        let last_attempt = self.last_attempt_at.filter(|at| *at <= now + every);
        last_attempt.map_or(now, |at| now.max(at + every))
    }
}

/// Returns whether `run` and `previous` are scheduled runs that changed nothing and had the same result. Such runs
/// share one record in the history, because they would otherwise push out all other runs within hours.
fn is_repetition(run: &Run, previous: &Run) -> bool {
    let is_uneventful = |it: &Run| it.kind == RunKind::Scheduled && it.counts.changes.total() == 0;
    is_uneventful(run)
        && is_uneventful(previous)
        && run.outcome == previous.outcome
        && run.counts == previous.counts
        && run.failure == previous.failure
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::ChangeCounts;

    fn add(history: &mut History, kind: RunKind, disabled: usize) {
        let now = Timestamp::from_secs(0);
        let mut run = Run::begun(kind, None, now);
        history.begin(run.clone(), now);
        run.outcome = Outcome::Completed;
        run.counts.changes = ChangeCounts { disable: disabled, ..ChangeCounts::default() };
        history.end(run);
    }

    #[test]
    fn month_of_uneventful_runs_does_not_push_out_the_last_change() {
        let mut history = History::default();
        add(&mut history, RunKind::Scheduled, 1);
        for _ in 0..3_000 {
            add(&mut history, RunKind::Scheduled, 0);
        }
        let runs: Vec<_> = history.runs.iter().map(|run| (run.counts.changes.disable, run.repetitions)).collect();
        assert_eq!(runs, [(0, 2_999), (1, 0)]);
    }

    #[test]
    fn history_is_bounded() {
        let mut history = History::default();
        for _ in 0..=MAX_RUNS {
            add(&mut history, RunKind::Manual, 0);
        }
        assert_eq!(history.runs.len(), MAX_RUNS);
    }
}
