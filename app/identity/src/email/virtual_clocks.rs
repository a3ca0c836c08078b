//! Fair queuing of services' emails: the most overdue job is leased first, so a key overtakes the backlog of a busier one.

use std::collections::HashMap;
use std::time::Duration;

use postern_core::model::{ApiKey, Timestamp};

/// How far in the past the email of a service that sends little is due.
const HEAD_START: Duration = Duration::from_hours(24);

/// How much of that head start each email costs.
const COST_PER_EMAIL: Duration = Duration::from_secs(1);

/// The due time of the last email of each API key.
#[derive(Default)]
pub(super) struct VirtualClocks(HashMap<String, Timestamp>);

impl VirtualClocks {
    pub(super) fn next_due_time(&mut self, key: &ApiKey, now: Timestamp) -> Timestamp {
        let earliest = now - HEAD_START;
        self.0.retain(|_, clock| *clock >= earliest);
        let clock = self.0.entry(key.to_string()).or_insert(earliest);
        *clock = (*clock + COST_PER_EMAIL).min(now);
        *clock
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_is_forgotten_once_it_has_regained_its_head_start() {
        let [idle, active] = ["a", "b"].map(|digit| digit.repeat(40).parse::<ApiKey>().expect("a key"));
        let now = Timestamp::from_secs(1_000_000);
        let mut clocks = VirtualClocks::default();

        clocks.next_due_time(&idle, now);
        clocks.next_due_time(&active, now + 2 * COST_PER_EMAIL);

        assert_eq!(clocks.0.into_keys().collect::<Vec<_>>(), [active.to_string()]);
    }
}
