//! Judges a lane of codes by how long they wait, and by whether they leave.
//!
//! Only first attempts count. Retries would show an idle instance nothing but the failures of the others.

use std::collections::HashMap;
use std::time::Duration;

use postern_core::model::{EmailAddress, Timestamp};
use postern_core::port::DeliveryError;

/// How long a code may wait before that is a problem.
pub(super) const MAX_WAIT: Duration = Duration::from_mins(1);

/// For how many domains codes must fail in a row. One or two can be typing mistakes.
const SEVERAL_DOMAINS: usize = 3;

/// How long failures are reported after the last one. The next code may leave through another instance.
const FAILURE_LIFETIME: Duration = Duration::from_hours(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Outcomes {
    /// When a code last waited [`MAX_WAIT`] for its first attempt. This is cleared after another [`MAX_WAIT`], or when no
    /// code waits. A code that leaves quickly does not clear it, because that code may have overtaken a backlog.
    pub late_at: Option<Timestamp>,
    /// Since when a code has been due while no worker became free.
    pub blocked_since: Option<Timestamp>,
    /// The domains whose codes have failed since one last left, each with the time from which that counts.
    failed_domains: HashMap<String, Timestamp>,
    /// Whether the failures of [`SEVERAL_DOMAINS`] count.
    is_failing: bool,
    last_failure: Option<(Timestamp, String)>,
}

impl Outcomes {
    /// Accounts for the passing of time. `has_backlog` says that a code is waiting for a worker.
    pub fn update(&mut self, has_backlog: bool, now: Timestamp) {
        self.blocked_since = has_backlog.then(|| self.blocked_since.unwrap_or(now));
        if self.blocked_since.is_some_and(|since| since.until(now) >= MAX_WAIT) {
            self.late_at = Some(now);
        }
        self.late_at.take_if(|at| !has_backlog || at.abs_diff(now) >= MAX_WAIT);
        self.last_failure.take_if(|(at, _)| at.abs_diff(now) >= FAILURE_LIFETIME);
        self.is_failing = self.failed_domains.values().filter(|from| **from <= now).count() >= SEVERAL_DOMAINS;
    }

    pub fn record_delivery(&mut self) {
        self.failed_domains.clear();
        self.is_failing = false;
    }

    /// Records a failed first attempt. After a 4xx reply, as for throttling or greylisting, it counts only if no code
    /// leaves within a minute.
    pub fn record_failure(&mut self, to: &EmailAddress, error: &DeliveryError, now: Timestamp) {
        let counts_from = if error.reply_code().is_some_and(|code| code < 500) { now + MAX_WAIT } else { now };
        if self.failed_domains.len() < SEVERAL_DOMAINS
            && let Some((_, domain)) = to.normalized().rsplit_once('@')
        {
            self.failed_domains.entry(domain.to_owned()).or_insert(counts_from);
        }
        self.last_failure = Some((now, error.reason().to_owned()));
    }

    /// Describes the problem, if there is one, in a sentence whose subject is `codes`.
    pub fn problem(&self, codes: &str) -> Option<String> {
        if self.late_at.is_some() {
            return Some(format!("{codes} wait a minute or more for the mail server (smtp.url)"));
        }

        let (_, reason) = self.last_failure.as_ref().filter(|_| self.is_failing)?;
        Some(format!("{codes} for several domains have failed, and none has left since: {reason}"))
    }
}
