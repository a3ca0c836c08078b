//! Lets concurrent writes share a `WAIT`, the command that waits for replicas, much as the group commit of a database
//! shares an fsync.
//!
//! A `WAIT` confirms only the earlier writes on its own connection, so a write joins the queue after it has received
//! its reply. A background task works in rounds: it takes all queued writes, sends one `WAIT` on each connection that
//! they used, and passes on the replies.
//!
//! A `WAIT` blocks its connection, so each round directs new writes to the next connection. A write that is still in
//! flight when a round begins joins the following round, which then has to wait on two connections.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use fred::prelude::FredResult;
use futures::future::join_all;
use tokio::sync::{mpsc, oneshot};
use tokio::time::timeout;

use super::client::{COMMAND_TIMEOUT, Client};
use super::errors::{CHECK_REPLICAS, outage};

/// How long Redis waits for its replicas. This is less than the command timeout, so that the reply to `WAIT` still
/// arrives in time.
const REPLICA_TIMEOUT_MILLIS: u32 = 1_000;

/// The writes to one primary that wait for its replicas.
pub(super) struct WaitQueue {
    clients: Vec<Client>,
    /// The number of rounds that have begun. It selects the connection for new writes.
    rounds: Arc<AtomicUsize>,
    queue: mpsc::UnboundedSender<(Wait, Waiter)>,
}

/// A `WAIT` command.
#[derive(PartialEq, Eq, Hash)]
struct Wait {
    /// An index into the queue's clients.
    connection: usize,
    replicas: u32,
}

/// Tells a waiting write how many replicas have it.
type Waiter = oneshot::Sender<FredResult<u32>>;

impl WaitQueue {
    /// Starts a task that lives as long as the queue, and sends `WAIT` on `clients`, which must not be empty.
    pub fn spawn(clients: Vec<Client>) -> Self {
        let (queue, receiver) = mpsc::unbounded_channel();
        let rounds = Arc::default();
        tokio::spawn(run_rounds(clients.clone(), Arc::clone(&rounds), receiver));
        Self { clients, rounds, queue }
    }

    /// Runs `write`, and returns its reply once this many `replicas` have it. An error does not undo the write.
    pub async fn replicate<T, F>(&self, replicas: u32, write: impl FnOnce(Client) -> F) -> FredResult<T>
    where
        F: Future<Output = FredResult<T>>,
    {
        let connection = self.rounds.load(Ordering::Relaxed) % self.clients.len();
        let reply = write(self.clients[connection].clone()).await?;
        self.wait(connection, replicas).await?;
        Ok(reply)
    }

    async fn wait(&self, connection: usize, replicas: u32) -> FredResult<()> {
        let (waiter, answer) = oneshot::channel();
        // Ignore a failure to send. If the background task has stopped, `waiter` is dropped, which causes the error
        // below.
        let _ = self.queue.send((Wait { connection, replicas }, waiter));

        // This timeout can expire before Redis answers, because a write may have to wait for the current round of
        // `WAIT` and then for its own round.
        let Ok(Ok(count)) = timeout(COMMAND_TIMEOUT, answer).await else {
            return Err(outage(format!("the write did not reach the replicas in time; {CHECK_REPLICAS}")));
        };
        let count = count?;
        if count < replicas {
            return Err(outage(format!("the write reached {count} of {replicas} replicas in time; {CHECK_REPLICAS}")));
        }
        Ok(())
    }
}

async fn run_rounds(
    clients: Vec<Client>,
    rounds: Arc<AtomicUsize>,
    mut queue: mpsc::UnboundedReceiver<(Wait, Waiter)>,
) {
    let mut round = Vec::new();
    while queue.recv_many(&mut round, usize::MAX).await > 0 {
        rounds.fetch_add(1, Ordering::Relaxed);

        let mut commands: HashMap<Wait, Vec<Waiter>> = HashMap::new();
        for (wait, waiter) in round.drain(..) {
            commands.entry(wait).or_default().push(waiter);
        }
        join_all(commands.into_iter().map(|(wait, waiters)| wait.send(&clients, waiters))).await;
    }
}

impl Wait {
    async fn send(self, clients: &[Client], waiters: Vec<Waiter>) {
        let args = vec![self.replicas.into(), REPLICA_TIMEOUT_MILLIS.into()];
        let count: FredResult<u32> = clients[self.connection].command("WAIT", args).await;
        for waiter in waiters {
            // The request may have been cancelled.
            let _ = waiter.send(count.clone());
        }
    }
}
