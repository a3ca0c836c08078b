//! Expensive work: operations that keep a core busy for milliseconds (Argon2id, Shamir's secret sharing, age files).
//! They run on separate threads, from a bounded queue in which each caller has a limited share.

use std::sync::{Arc, Mutex, PoisonError};

use async_trait::async_trait;

use crate::model::Network;

/// The priority of expensive work. The lower value is served first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WorkPriority {
    /// A person waits to be verified: by a recovery code or an operator's password.
    Verification,
    /// Less urgent generation of recovery codes, shares, the codes of a quorum.
    Creation,
}

/// Describes the origin of expensive work. The shares of the queue are counted by network and by subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkOrder {
    /// The priority.
    pub priority: WorkPriority,
    /// The client's network.
    pub network: Network,
    /// A unique name of the account or the quorum session. `None`: only the network counts.
    pub subject: Option<String>,
}

impl WorkOrder {
    /// Returns an order that counts against the network's share only.
    pub const fn new(priority: WorkPriority, network: Network) -> Self {
        Self { priority, network, subject: None }
    }

    /// Counts the order against the share of an account or a quorum session as well.
    #[must_use]
    pub fn for_subject(self, subject: impl Into<String>) -> Self {
        Self { subject: Some(subject.into()), ..self }
    }
}

/// Error returned when the blocking pool rejects or cancels a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WorkError {
    /// The caller's network, account or quorum session has used up its share of the queue.
    #[error("the caller's share of the work queue is used up")]
    ShareExceeded,
    /// The queue is full.
    #[error("the work queue is full")]
    QueueFull,
    /// The work panicked, or the process is stopping.
    #[error("the work was cancelled")]
    Cancelled,
}

impl WorkError {
    /// The number of seconds after which a refused caller can try again: about the time that a full queue takes.
    pub const RETRY_AFTER: u64 = 5;
}

/// A piece of expensive work. It stores its result itself; `execute` on a pool or a slot returns the result.
pub type Work = Box<dyn FnOnce() + Send>;

/// Runs expensive work.
pub trait BlockingPool: Send + Sync + 'static {
    /// Reserves a slot in the queue, or fails at once. A caller that counts an attempt reserves its slot before, so
    /// that a full queue does not cost an attempt.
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
        let task = move || *output.lock().unwrap_or_else(PoisonError::into_inner) = Some(work());
        self.run(Box::new(task)).await;
        result.lock().unwrap_or_else(PoisonError::into_inner).take().ok_or(WorkError::Cancelled)
    }
}
