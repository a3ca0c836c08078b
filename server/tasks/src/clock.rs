//! The background task that advances the *settled time*. That time normally equals the clock, but catches up with a
//! jump of the clock only slowly, so that a wrong clock cannot make data expire.

use std::time::Duration;

use postern_maintenance::Timekeeper;
use tokio::time::{Instant, sleep};

use crate::tasks::Tasks;

const INTERVAL: Duration = Duration::from_mins(1);

/// Adds the task that compares the system clock with the monotonic one, at startup and then once a minute.
pub fn schedule(tasks: &mut Tasks, mut timekeeper: Timekeeper) {
    tasks.add(async move {
        let mut elapsed = Duration::ZERO;
        loop {
            let started_at = Instant::now();
            timekeeper.advance(elapsed).await;
            sleep(INTERVAL).await;
            elapsed = started_at.elapsed();
        }
    });
}
