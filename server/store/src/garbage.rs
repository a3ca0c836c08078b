//! Removes expired rows from the embedded store, and compacts its file while it is idle.

use std::sync::Arc;
use std::time::Duration;

use postern_core::port::Clock;

use super::open_store::{Adapter, OpenStore};

/// How often the embedded store removes expired rows and flushes deferred writes.
const SWEEP_INTERVAL: Duration = Duration::from_mins(1);

/// The number of consecutive sweeps without a write after which the store counts as idle.
const IDLE_SWEEPS: u32 = 5;

/// The minimum number of sweeps between two compactions.
const COOLDOWN_SWEEPS: u32 = 6 * 60;

impl OpenStore {
    /// Periodically removes expired rows from the embedded store and syncs its deferred writes to the disk. With Redis,
    /// this returns at once, because Redis removes expired keys itself.
    pub async fn run_garbage_collector(self, clock: Arc<dyn Clock>) {
        let Adapter::Embedded(store) = &self.adapter else { return };
        let mut ticks = tokio::time::interval(SWEEP_INTERVAL);
        let mut schedule = CompactionSchedule::default();

        loop {
            ticks.tick().await;
            if schedule.is_due(store.was_idle()) {
                match store.compact().await {
                    Ok(0) => {}
                    Ok(bytes) => tracing::info!(bytes, "the file of the embedded store was compacted"),
                    Err(error) => tracing::warn!(%error, "the embedded store could not be compacted"),
                }
            }

            match store.sweep(clock.now()).await {
                Ok(0) => {}
                Ok(swept) => tracing::debug!(swept, "expired rows were removed"),
                Err(error) => tracing::warn!(%error, "expired rows could not be removed"),
            }
            self.flush().await;
        }
    }
}

/// Decides when to compact the file: after [`IDLE_SWEEPS`] consecutive sweeps without a write, but not within
/// [`COOLDOWN_SWEEPS`] sweeps of the last compaction.
#[derive(Debug, Default)]
struct CompactionSchedule {
    idle: u32,
    cooldown: u32,
}

impl CompactionSchedule {
    fn is_due(&mut self, was_idle: bool) -> bool {
        self.idle = if was_idle { self.idle + 1 } else { 0 };
        self.cooldown = self.cooldown.saturating_sub(1);
        let is_due = self.idle >= IDLE_SWEEPS && self.cooldown == 0;
        if is_due {
            *self = Self { idle: 0, cooldown: COOLDOWN_SWEEPS };
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compaction_requires_idle_period_and_cooldown() {
        let mut schedule = CompactionSchedule::default();
        assert!((1..IDLE_SWEEPS).all(|_| !schedule.is_due(true)));
        assert!(!schedule.is_due(false), "a write resets the idle count");
        assert!((1..IDLE_SWEEPS).all(|_| !schedule.is_due(true)));
        assert!(schedule.is_due(true));
        assert!((1..COOLDOWN_SWEEPS).all(|_| !schedule.is_due(true)));
        assert!(schedule.is_due(true));
    }
}
