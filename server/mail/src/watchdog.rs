//! Notices a server that hangs, long before the timeouts of SMTP end the wait.
//!
//! Each step is watched on its own, because a server whose spam filter hangs still answers the earlier commands.

use std::collections::HashMap;
use std::pin::pin;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::sleep;

use super::reply::{Failure, Step};

#[derive(Default)]
pub(super) struct Watchdog(Mutex<HashMap<Step, Progress>>);

#[derive(Default)]
struct Progress {
    completed: u64,
    is_stalled: bool,
}

impl Watchdog {
    pub fn is_stalled(&self) -> bool {
        self.0.lock().values().any(|progress| progress.is_stalled)
    }

    /// Runs `work` to its end. If no connection completes the step within `limit`, it is stalled until one does.
    pub async fn watch<T>(
        &self,
        step: Step,
        limit: Duration,
        work: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        let completed_before = self.with_progress(step, |progress| progress.completed);
        let mut work = pin!(work);
        let result = tokio::select! {
            // The step's own timeout may be just as long.
            biased;
            () = sleep(limit) => {
                self.with_progress(step, |progress| progress.is_stalled |= progress.completed == completed_before);
                work.await
            }
            result = &mut work => result,
        };

        if !matches!(result, Err(Failure::Timeout(..))) {
            self.with_progress(step, |progress| {
                progress.completed += 1;
                progress.is_stalled = false;
            });
        }
        result
    }

    fn with_progress<T>(&self, step: Step, access: impl FnOnce(&mut Progress) -> T) -> T {
        access(self.0.lock().entry(step).or_default())
    }
}
