//! A manually controlled clock for tests.

use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::Clock;

/// A clock that shows the same time until it is set. A test shares it with the tested code as `Arc<ManualClock>`.
#[derive(Debug)]
pub struct ManualClock(AtomicI64);

impl ManualClock {
    /// Creates a clock frozen at `now`.
    pub const fn at(now: Timestamp) -> Self {
        Self(AtomicI64::new(now.as_millis()))
    }

    /// Sets the time.
    pub fn set(&self, now: Timestamp) {
        self.0.store(now.as_millis(), Ordering::SeqCst);
    }

    /// Moves the clock forward and returns the new time.
    pub fn advance(&self, span: Duration) -> Timestamp {
        let now = self.now() + span;
        self.set(now);
        now
    }
}

impl Default for ManualClock {
    /// Returns a clock at 2001-09-09T01:46:40Z. That is far from the real time, so that tests fail for code which reads
    /// the system clock.
    fn default() -> Self {
        Self::at(Timestamp::from_secs(1_000_000_000))
    }
}

impl Clock for ManualClock {
    fn now(&self) -> Timestamp {
        Timestamp::from_millis(self.0.load(Ordering::SeqCst))
    }
}
