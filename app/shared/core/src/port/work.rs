//! The blocking pool for CPU-bound tasks (Argon2id, Shamir's secret sharing, age encryption). Its queue is bounded and
//! has per-caller quotas.

use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::Mutex;

use crate::model::Network;

/// The priority of a blocking task, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WorkPriority {
    /// Verifying a recovery code or admin password.
    Verification,
    /// Generating recovery codes, secret shares or quorum codes.
    Creation,
}

/// A blocking task's priority and the quotas it counts against.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkOrder {
    /// The priority.
    pub priority: WorkPriority,
    /// The client's network.
    pub network: Network,
    /// The account or quorum session whose quota also applies, if any.
    pub subject: Option<String>,
}

impl WorkOrder {
    /// Creates a request that counts only against the per-network quota.
    pub const fn new(priority: WorkPriority, network: Network) -> Self {
        Self { priority, network, subject: None }
    }

    /// Also counts the task against an account's or quorum session's quota.
    #[must_use]
    pub fn for_subject(self, subject: impl Into<String>) -> Self {
        Self { subject: Some(subject.into()), ..self }
    }
}

/// Error returned when the blocking pool rejects or cancels a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WorkError {
    /// The queue quota for the caller's network, account or quorum session is exhausted.
    #[error("the caller's work queue quota is exceeded")]
    ShareExceeded,
    /// The queue is full.
    #[error("the work queue is full")]
    QueueFull,
    /// The work panicked, or the process is stopping.
    #[error("the work was cancelled")]
    Cancelled,
}

impl WorkError {
    /// The `Retry-After` value in seconds: roughly the time to drain a full queue.
    pub const RETRY_AFTER: u64 = 5;
}

/// A type-erased blocking task. Use `execute` to run a closure that returns a value.
pub type Work = Box<dyn FnOnce() + Send>;

/// A thread pool for CPU-bound tasks.
pub trait BlockingPool: Send + Sync + 'static {
    /// Reserves a queue slot without waiting. Call this before counting an attempt, so that a full queue does not cost
    /// the user an attempt.
    ///
    /// # Errors
    ///
    /// Fails if the queue is full or the caller's share of it is used up.
    fn reserve(&self, order: WorkOrder) -> Result<Box<dyn WorkSlot>, WorkError>;
}

/// A reserved slot in the queue. Dropping it frees the slot.
#[async_trait]
pub trait WorkSlot: Send {
    /// Runs the work and returns when it has ended. The work may be incomplete if it panicked or if the process is
    /// stopping.
    async fn run(self: Box<Self>, work: Work);
}

impl dyn BlockingPool {
    /// Reserves a slot, runs the work and returns its result.
    ///
    /// # Errors
    ///
    /// Fails if no slot is free or the work was cancelled.
    pub async fn execute<T: Send + 'static>(
        &self,
        order: WorkOrder,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, WorkError> {
        self.reserve(order)?.execute(work).await
    }
}

impl dyn WorkSlot {
    /// Runs the work and returns its result.
    ///
    /// # Errors
    ///
    /// [`WorkError::Cancelled`] if the work panicked or the process is stopping.
    pub async fn execute<T: Send + 'static>(
        self: Box<Self>,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, WorkError> {
        let result = Arc::new(Mutex::new(None));
        let output = Arc::clone(&result);
        let task = move || *output.lock() = Some(work());
        self.run(Box::new(task)).await;
        result.lock().take().ok_or(WorkError::Cancelled)
    }
}
