//! The thread that makes all writes to the embedded store. Operations that arrive while a commit is running are
//! committed together in the next transaction (group commit), so that many callers share one fsync under load.

use std::sync::{Arc, OnceLock};
use std::thread::JoinHandle;

use postern_core::port::{Durability, StoreError};
use tokio::sync::{mpsc, oneshot};

use super::file::DataFile;
use super::tables::{self, Change, Error, Tables};
use crate::error::{Result, unavailable};

/// Maximum number of operations per group commit, to bound latency.
const MAX_BATCH: usize = 256;

/// Receives the changes of each durable commit.
pub trait ChangeLog: Send + Sync {
    /// Records a commit. Must not block, because further commits wait.
    ///
    /// Commit numbers are consecutive. The first one is random, so that commits of different stores are never confused.
    fn record(&self, number: u64, changes: Vec<Change>);
}

type Operation = Box<dyn FnOnce(&mut Tables<'_>) -> tables::Result<()> + Send>;
/// An operation, and the channel for the outcome of its commit.
type Request = (Operation, oneshot::Sender<Result<()>>);

/// Handle to the writer thread. Dropping it waits for queued operations to finish.
pub(super) struct Writer {
    // Drop order matters: closing this channel stops the thread before it is joined.
    queue: mpsc::Sender<Request>,
    _thread: JoinOnDrop,
    pub change_log: Arc<OnceLock<Box<dyn ChangeLog>>>,
}

impl Writer {
    pub fn start(file: Arc<DataFile>) -> std::io::Result<Self> {
        let (queue, mut requests) = mpsc::channel(MAX_BATCH);
        let change_log = Arc::<OnceLock<_>>::default();
        let log = Arc::clone(&change_log);

        let thread = JoinOnDrop::spawn("store", move || {
            let mut batch = Vec::new();
            let mut is_read_only = false;
            while requests.blocking_recv_many(&mut batch, MAX_BATCH) > 0 {
                let operations = batch.len();
                let result = commit(&file, &log, std::mem::take(&mut batch));
                let was_read_only = std::mem::replace(&mut is_read_only, matches!(result, Err(Error::ReadOnly(_))));
                // Log only the first of a series of failures on a full disk, because the log may be on the same disk.
                if let Some(error) = result.err().filter(|_| !(was_read_only && is_read_only)) {
                    tracing::error!(%error, operations, "the embedded store could not write");
                }
            }
        })?;

        Ok(Self { queue, _thread: thread, change_log })
    }

    /// Runs `operation` in a write transaction, and returns its result once that is committed.
    pub async fn run<T: Send + 'static>(
        &self,
        operation: impl FnOnce(&mut Tables<'_>) -> tables::Result<T> + Send + 'static,
    ) -> Result<T> {
        self.run_with(Durability::Immediate, operation).await
    }

    /// Like [`Self::run`], for an operation that may be [deferred](Tables::defer).
    pub async fn run_with<T: Send + 'static>(
        &self,
        durability: Durability,
        operation: impl FnOnce(&mut Tables<'_>) -> tables::Result<T> + Send + 'static,
    ) -> Result<T> {
        let (result_sender, result) = oneshot::channel();
        let (commit_sender, committed) = oneshot::channel();

        let operation: Operation = Box::new(move |tables| {
            let writes = tables.writes;
            let result = match durability {
                Durability::Immediate => operation(tables),
                Durability::Deferred => tables.defer(operation),
            };
            let result = match result {
                // If an operation finds a corrupt row before it has written anything, fail only that operation. Nothing
                // has to be rolled back, so the rest of the batch can be committed.
                Err(error @ Error::CorruptRow(_)) if tables.writes == writes => {
                    tracing::error!(%error, "corrupt row in the embedded store");
                    Err(StoreError::from(&error))
                }
                result => Ok(result?),
            };
            let _ = result_sender.send(result);
            Ok(())
        });

        let stopped = || unavailable("the embedded store has stopped");
        self.queue.send((operation, commit_sender)).await.map_err(|_| stopped())?;
        committed.await.map_err(|_| stopped())??;
        result.await.map_err(|_| stopped())?
    }

    /// Forces a sync, by writing a dummy value with immediate durability.
    pub async fn sync(&self) -> Result<()> {
        self.run(|tables| tables.set_number("probe", 1)).await
    }

    pub fn has_exited(&self) -> bool {
        self.queue.is_closed()
    }
}

/// Commits a batch atomically. If any operation fails, the entire batch is rolled back.
fn commit(file: &DataFile, log: &OnceLock<Box<dyn ChangeLog>>, batch: Vec<Request>) -> tables::Result<()> {
    let (operations, callers): (Vec<_>, Vec<_>) = batch.into_iter().unzip();
    let committed = file.write(|tables| {
        operations.into_iter().try_for_each(|operation| operation(tables))?;
        let changes = std::mem::take(&mut tables.changes);
        Ok(if changes.is_empty() { None } else { Some((tables.number_commit(&changes)?, changes)) })
    });

    let outcome = committed.map(|commit| {
        if let Some((log, (number, changes))) = log.get().zip(commit) {
            log.record(number, changes);
        }
    });

    for caller in callers {
        // The caller may have stopped waiting.
        let _ = caller.send(outcome.as_ref().copied().map_err(StoreError::from));
    }
    outcome
}

/// A thread that is joined when its handle is dropped.
pub struct JoinOnDrop(Option<JoinHandle<()>>);

impl JoinOnDrop {
    /// Starts a thread with this name.
    ///
    /// # Errors
    ///
    /// Fails if the thread cannot be started.
    pub fn spawn(name: &str, run: impl FnOnce() + Send + 'static) -> std::io::Result<Self> {
        Ok(Self(Some(std::thread::Builder::new().name(name.to_owned()).spawn(run)?)))
    }
}

impl Drop for JoinOnDrop {
    fn drop(&mut self) {
        // A panic in the thread is ignored.
        let _ = self.0.take().map(JoinHandle::join);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn panicking_operation_fails_only_its_batch() {
        let dir = tempfile::tempdir().expect("a directory");
        let file = DataFile::open(&dir.path().join("postern.redb")).expect("a file");
        let writer = Writer::start(Arc::new(file)).expect("a thread");
        let result = writer.run::<()>(|_| panic!("a bug in an operation")).await;
        assert!(result.is_err(), "caller receives an error");
        writer.run(|tables| tables.set_number("test", 1)).await.expect("the file is opened again");
        assert!(!writer.has_exited());
    }
}
