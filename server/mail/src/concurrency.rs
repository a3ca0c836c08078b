//! Adapts the number of parallel deliveries to the queue and to the mail server.
//!
//! Mail servers limit connections and sending rates, but do not announce their limits. As in TCP's slow start
//! (RFC 5681 §3.1), each success adds one delivery while emails are waiting, which doubles their number in each round.
//! Each failure takes one away, so the number settles at what the server accepts.

use std::time::Duration;

use postern_core::model::Timestamp;

/// One delivery for bulk email, and one that is reserved for urgent email.
const MIN: usize = 2;
const INITIAL: usize = 4;
/// Postfix accepts 50 connections from one client by default.
const MAX: usize = 32;

/// How long the limit does not rise after a failure.
const COOLDOWN: Duration = Duration::from_secs(10);

/// How long all deliveries may be busy without a result before the limit rises.
const STALL: Duration = Duration::from_secs(1);

/// The current limit on parallel deliveries, each of which needs its own connection.
#[derive(Debug)]
pub(super) struct ConcurrencyLimit {
    total: usize,
    last_failure: Option<Timestamp>,
    /// Since when all deliveries have been busy without a result.
    busy_since: Option<Timestamp>,
}

impl ConcurrencyLimit {
    pub const fn new() -> Self {
        Self { total: INITIAL, last_failure: None, busy_since: None }
    }

    pub const fn total(&self) -> usize {
        self.total
    }

    /// Returns how many of the deliveries may be bulk emails. A quarter is reserved for urgent emails.
    pub const fn bulk(&self) -> usize {
        self.total - self.total.div_ceil(4)
    }

    /// Allows one more delivery, unless the server has failed recently.
    pub fn raise(&mut self, now: Timestamp) {
        let is_cooling_down = self.last_failure.is_some_and(|at| (at..at + COOLDOWN).contains(&now));
        if !is_cooling_down {
            self.total = (self.total + 1).min(MAX);
        }
    }

    /// Allows one more delivery if a share that is full has stalled. A server that looks up each recipient's domain
    /// is as slow as that domain's owner likes, and other people's emails must get past.
    pub fn raise_if_stalled(&mut self, now: Timestamp) {
        if *self.busy_since.get_or_insert(now) + STALL <= now {
            self.raise(now);
        }
    }

    /// Notes that a delivery has ended.
    pub const fn record_progress(&mut self) {
        self.busy_since = None;
    }

    /// Allows one delivery fewer, and starts the cooldown.
    pub fn lower(&mut self, now: Timestamp) {
        self.total = (self.total - 1).max(MIN);
        self.last_failure = Some(now);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limit_stays_in_bounds_and_leaves_room_for_both_priorities() {
        let now = Timestamp::from_secs(1_000);
        let mut limit = ConcurrencyLimit::new();
        for _ in 0..100 {
            limit.raise(now);
        }
        assert_eq!((limit.total(), limit.bulk()), (32, 24));
        for _ in 0..100 {
            limit.lower(now);
            assert!((1..limit.total()).contains(&limit.bulk()), "{limit:?}");
        }
        assert_eq!((limit.total(), limit.bulk()), (2, 1));
    }

    #[test]
    fn limit_rises_again_after_the_cooldown_or_if_the_clock_was_set_back() {
        for (now, expected) in [(1_000, 3), (1_009, 3), (1_010, 4), (999, 4)] {
            let mut limit = ConcurrencyLimit::new();
            limit.lower(Timestamp::from_secs(1_000));
            limit.raise(Timestamp::from_secs(now));
            assert_eq!(limit.total(), expected, "at {now}");
        }
    }
}
