//! Decides how many replicas a write waits for.
//!
//! Unless `redis.wait_replicas` is set, a write waits for one replica while any is online. That alone would stop
//! waiting just when it matters, because a primary that is cut off from its replicas sees none. The store therefore
//! *remembers* that it has replicas, in a hash that no backup contains. An
//! instance with `redis.wait_replicas = 0` clears that memory.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use postern_core::model::Timestamp;

/// How long a single replica must be online before it is remembered. One that leaves sooner may have been a tool that
/// copied the data. Two replicas are remembered at once.
const REMEMBER_AFTER: Duration = Duration::from_mins(10);

/// What one process knows about the replicas of its Redis.
#[derive(Debug, Default)]
pub(super) struct Replicas {
    /// The value of `redis.wait_replicas`, which overrides everything else.
    pub configured: Option<u32>,
    pub lacks_wait: AtomicBool,
    is_remembered: AtomicBool,
    /// Whether the store had that memory at the last poll.
    is_stored: AtomicBool,
    /// Whether a portal has served this store since Postern began to wait for replicas by default.
    pub has_served: AtomicBool,
    pub needs_persistence: AtomicBool,
    /// Since when the primary that holds the records has had a replica without interruption.
    online_since: Mutex<Option<Timestamp>>,
}

impl Replicas {
    pub fn new(configured: Option<u32>) -> Self {
        Self { configured, ..Self::default() }
    }

    /// Returns how many replicas must confirm a write to a primary that has replicas, or that has none.
    pub fn to_wait_for(&self, has_replicas: bool) -> u32 {
        self.configured.unwrap_or_else(|| u32::from(has_replicas && !self.lacks_wait.load(Ordering::Relaxed)))
    }

    pub fn is_remembered(&self) -> bool {
        self.is_remembered.load(Ordering::Relaxed) && self.configured != Some(0)
    }

    pub fn remember_if(&self, condition: bool) {
        self.is_remembered.fetch_or(condition, Ordering::Relaxed);
    }

    /// Notes how many replicas are online at `now`, and remembers them if they are meant to stay.
    pub fn observe(&self, online: u32, now: Timestamp) {
        let mut since = self.online_since.lock();
        *since = (online > 0).then(|| since.map_or(now, |since| since.min(now)));
        self.remember_if(online > 1 || since.is_some_and(|since| since.until(now) >= REMEMBER_AFTER));
    }

    /// Returns the value that a poll must write to the store's memory, if any.
    pub fn news(&self) -> Option<bool> {
        if self.configured == Some(0) {
            return Some(false);
        }
        (self.is_remembered() && !self.is_stored.load(Ordering::Relaxed)).then_some(true)
    }

    /// Follows the store's memory, which another instance may have set or cleared.
    pub fn follow(&self, is_stored: bool) {
        if self.is_stored.swap(is_stored, Ordering::Relaxed) != is_stored {
            self.is_remembered.store(is_stored, Ordering::Relaxed);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn single_replica_is_remembered_after_ten_minutes_without_interruption() {
        let replicas = Replicas::new(None);
        for (minute, online, is_remembered) in
            [(0, 1, false), (9, 0, false), (10, 1, false), (19, 1, false), (20, 1, true), (21, 0, true)]
        {
            replicas.observe(online, Timestamp::from_secs(minute * 60));
            assert_eq!(replicas.is_remembered(), is_remembered, "minute {minute}");
        }
    }
}
