//! The settled time, which protects stored data from a wrong clock.
//!
//! If the system clock jumped years ahead, everything would look expired and be deleted. So deletion goes by the
//! *settled time* instead. It normally equals the clock, but it never jumps. It advances with the monotonic clock of
//! the running portal: at double speed while it is behind the system clock, and at half speed while it is ahead. A
//! clock that is wrong for three days therefore makes nothing expire more than three days early.
//!
//! A period in which the portal was stopped looks the same as a jump, and is treated as one.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::RwLock;
use serde::{Deserialize, Serialize};

use crate::model::{TimeBounds, Timestamp};

/// How many times faster or slower than real time the settled time may advance.
const MAX_RATE: u32 = 2;

/// By how much the clock may differ from the settled time and still be trusted. The settled time is updated and saved
/// only now and then, so the two are never exactly equal.
const TOLERANCE: Duration = Duration::from_mins(15);

/// The settled time, as it is saved in the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settling {
    time: Timestamp,
}

impl Settling {
    /// Returns a state whose settled time is `time`.
    pub const fn at(time: Timestamp) -> Self {
        Self { time }
    }

    /// Returns the settled time.
    pub const fn time(self) -> Timestamp {
        self.time
    }

    /// Returns whether a clock that shows `now` is too far from the settled time to be trusted.
    pub fn differs_from(self, now: Timestamp) -> bool {
        self.time.abs_diff(now) > TOLERANCE
    }

    /// Returns the state after the portal has run for `elapsed`, at the end of which the clock shows `now`.
    #[must_use]
    pub fn advance(self, elapsed: Duration, now: Timestamp) -> Self {
        Self::at(now.clamp(self.time + elapsed / MAX_RATE, self.time + elapsed * MAX_RATE))
    }
}

/// A reading of a clock that is ahead of the settled time. The settled time is then catching up at a fixed rate, so it
/// measures how long the portal has run since the reading, even across restarts.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct ClockReading {
    clock: Timestamp,
    settled: Timestamp,
}

impl ClockReading {
    /// Returns the reading at `time`.
    pub const fn at(time: TimeBounds) -> Self {
        Self { clock: time.now, settled: time.earliest }
    }

    /// Returns how long the portal has run since this reading, or `None` if the clock has jumped in the meantime.
    pub fn running_time(self, time: TimeBounds) -> Option<Duration> {
        let elapsed = self.settled.until(time.earliest) / MAX_RATE;
        (time.now.abs_diff(self.clock + elapsed) <= TOLERANCE).then_some(elapsed)
    }
}

/// The settled time of a store, as this process knows it. Clones share the value. Until a value is set, the clock is
/// assumed to be right.
#[derive(Clone, Debug, Default)]
pub struct SettledTime(Arc<RwLock<Option<Timestamp>>>);

impl SettledTime {
    /// Sets the time. It does not advance by itself.
    pub fn set(&self, time: Timestamp) {
        *self.0.write() = Some(time);
    }

    /// Returns the earliest and the latest that the true time can be, given that the clock shows `now`.
    pub fn bounds(&self, now: Timestamp) -> TimeBounds {
        let settled = *self.0.read();
        let settled = settled.filter(|settled| Settling::at(*settled).differs_from(now)).unwrap_or(now);
        TimeBounds { now, earliest: now.min(settled), latest: now.max(settled) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: Timestamp = Timestamp::from_secs(1_800_000_000);
    const MINUTE: Duration = Duration::from_mins(1);
    const DAY: Duration = Duration::from_hours(24);

    /// Simulates a portal that runs for some minutes, with a clock that shows `from` at the start.
    fn run(state: Settling, from: Timestamp, minutes: u32) -> Settling {
        (1..=minutes).fold(state, |state, minute| state.advance(MINUTE, from + MINUTE * minute))
    }

    #[test]
    fn wrong_clock_moves_the_time_by_no_more_than_it_has_lasted() {
        let minutes = 3 * 24 * 60;
        assert_eq!(run(Settling::at(START), START + DAY * 3_650, minutes).time(), START + DAY * 6);
        assert_eq!(run(Settling::at(START), Timestamp::from_secs(0), minutes).time(), START + DAY * 3 / 2);
    }

    #[test]
    fn clock_that_is_wrong_for_an_hour_leaves_no_trace_two_hours_later() {
        for wrong in [Timestamp::from_secs(0), START + MINUTE * 120, START + DAY * 3_650] {
            let state = run(Settling::at(START), wrong, 60);
            assert_eq!(run(state, START + MINUTE * 60, 120), Settling::at(START + MINUTE * 180));
        }
    }

    #[test]
    fn many_small_jumps_are_followed_no_faster_than_one_large_jump() {
        let state = (1..=60).fold(Settling::at(START), |state, step| state.advance(MINUTE, START + TOLERANCE * step));
        assert_eq!(state.time(), START + MINUTE * 120);
    }
}
