//! Waits for conditions with a time limit that is long enough for a busy machine.

use std::time::{Duration, Instant};

/// The maximum time to wait, after which the test fails.
const TIMEOUT: Duration = Duration::from_mins(2);

/// The time between two checks, which leaves the processor to the code that is waited for.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Checks repeatedly until the condition is true.
pub async fn until(description: &str, mut condition: impl AsyncFnMut() -> bool) {
    let polling = async {
        while !condition().await {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    within(description, polling).await;
}

/// Returns the result of `work`. Fails the test if `work` does not finish, instead of blocking forever.
pub async fn within<T>(description: &str, work: impl Future<Output = T>) -> T {
    tokio::time::timeout(TIMEOUT, work).await.unwrap_or_else(|_| panic!("timed out: {description}"))
}

/// As [`until`], for synchronous code.
#[allow(clippy::disallowed_methods, reason = "the interval between polls")]
#[track_caller]
pub fn block_until(mut condition: impl FnMut() -> bool) {
    let deadline = Instant::now() + TIMEOUT;
    while !condition() {
        assert!(Instant::now() < deadline, "timed out");
        std::thread::sleep(POLL_INTERVAL);
    }
}
