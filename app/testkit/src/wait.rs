//! Polling helpers with a timeout that is generous enough for a busy machine.

#![expect(clippy::disallowed_methods, reason = "polls in real time")]

use std::time::{Duration, Instant};

/// The maximum time to wait, after which the test fails.
const TIMEOUT: Duration = Duration::from_mins(2);

const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Polls until `condition` returns true. Panics on timeout.
pub async fn until(description: &str, mut condition: impl AsyncFnMut() -> bool) {
    let polling = async {
        while !condition().await {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    within(description, polling).await;
}

/// Awaits `work`. Panics on timeout.
pub async fn within<T>(description: &str, work: impl Future<Output = T>) -> T {
    tokio::time::timeout(TIMEOUT, work).await.unwrap_or_else(|_| panic!("timed out: {description}"))
}

/// Blocking version of [`until`].
#[track_caller]
pub fn block_until(mut condition: impl FnMut() -> bool) {
    let deadline = Instant::now() + TIMEOUT;
    while !condition() {
        assert!(Instant::now() < deadline, "timed out");
        std::thread::sleep(POLL_INTERVAL);
    }
}

/// Starts the timeout of a wait that has several steps. The function returns the time that is left.
pub fn countdown() -> impl Fn() -> Duration {
    let deadline = Instant::now() + TIMEOUT;
    move || deadline.saturating_duration_since(Instant::now())
}
