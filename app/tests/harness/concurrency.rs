//! Helpers for concurrency tests.

use std::future::Future;

use tokio::task::yield_now;

/// Spawns all futures and returns their results in order.
pub async fn concurrently<T, F>(futures: impl IntoIterator<Item = F>) -> Vec<T>
where
    T: Send + 'static,
    F: Future<Output = T> + Send + 'static,
{
    let tasks: Vec<_> = futures.into_iter().map(tokio::spawn).collect();
    let mut results = Vec::with_capacity(tasks.len());
    for task in tasks {
        results.push(task.await.expect("nobody panics"));
    }
    results
}

/// Yields `calls` times, then runs the future.
pub async fn after<T>(calls: usize, future: impl Future<Output = T>) -> T {
    for _ in 0..calls {
        yield_now().await;
    }
    future.await
}
