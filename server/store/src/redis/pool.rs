//! Keeps a pool of connections to one Redis node, which is a primary, a cluster node or a sentinel. A background task
//! (the *supervisor*) reconnects the whole pool if a connection closes or misses a heartbeat, or if the node is no
//! longer the primary.

use std::time::Duration;

use async_trait::async_trait;
use fred::prelude::{Error, FredResult, Server};
use futures::future::try_join_all;
use tokio::sync::watch;
use tokio::time::sleep;

use super::client::Client;
use super::connections::{Connections, Pool};
use super::errors::{describe, outage};
use super::node;

/// The time between heartbeats, which are sent on each connection in turn. Together with the command timeout, this
/// means that an unresponsive node is detected within 2.5 seconds.
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(1);
pub(super) const RETRY_INTERVAL: Duration = Duration::from_millis(100);

/// Finds a node, and decides when its connections must be replaced.
#[async_trait]
pub(super) trait Connector: Send + Sync + 'static {
    /// The pause before each new attempt to connect.
    fn retry_interval(&self) -> Duration {
        RETRY_INTERVAL
    }

    async fn connect(&mut self) -> FredResult<Connections>;

    /// Checks a connection before its first use, and then periodically.
    async fn heartbeat(&self, client: &Client) -> FredResult<()> {
        node::ping(client).await
    }

    /// Watches for a failover while `pool` is in use. When `server` is no longer the node to use, this returns an error
    /// that says why. By default it never returns.
    async fn watch(&self, _server: &Server, _pool: &Pool) -> Error {
        std::future::pending().await
    }
}

/// The connection pool or the last error. `None` during the first attempt to connect.
type State = Option<FredResult<Pool>>;

/// A handle to the connection pool. Dropping the last handle stops the supervisor and disconnects.
#[derive(Clone)]
pub(super) struct SupervisedPool(watch::Receiver<State>);

impl SupervisedPool {
    /// Starts connecting in the background.
    pub fn spawn(connector: impl Connector) -> Self {
        let (sender, state) = watch::channel(None);
        tokio::spawn(async move {
            tokio::select! {
                () = supervise(Box::new(connector), &sender) => {}
                () = sender.closed() => {}
            }
        });
        Self(state)
    }

    /// Returns the pool without waiting, or the reason why there is no connection.
    pub fn get(&self) -> FredResult<Pool> {
        self.0.borrow().clone().unwrap_or_else(|| Err(outage("not connected to Redis yet")))
    }

    /// Like [`get`](Self::get), but waits for the result of the first attempt to connect.
    pub async fn connected(&self) -> FredResult<Pool> {
        // Ignore the error, which means that the supervisor has stopped. `get` then reports that there is no
        // connection.
        let mut state = self.0.clone();
        drop(state.wait_for(Option::is_some).await);
        self.get()
    }
}

async fn supervise(mut connector: Box<dyn Connector>, state: &watch::Sender<State>) {
    loop {
        let error = match connect(&mut *connector).await {
            Ok(mut connections) => {
                let server = connections.server.clone();
                let pool = connections.pool.clone();
                if state.send_replace(Some(Ok(pool.clone()))).is_some() {
                    tracing::info!(%server, "Redis reconnected");
                }
                let error = tokio::select! {
                    error = connections.closed() => error,
                    error = connector.watch(&server, &pool) => error,
                    error = wait_for_missed_heartbeat(&*connector, &pool) => error,
                };
                tracing::warn!(%server, reason = %describe(&error), "Redis connections dropped");
                error
            }
            Err(error) => error,
        };

        state.send_replace(Some(Err(error)));
        sleep(connector.retry_interval()).await;
    }
}

async fn connect(connector: &mut dyn Connector) -> FredResult<Connections> {
    let connections = connector.connect().await?;
    let heartbeats: Vec<_> = connections.pool.clients().iter().map(|client| connector.heartbeat(client)).collect();
    try_join_all(heartbeats).await?;
    // Count the replicas before the first write, which may have to wait for them.
    connections.pool.read_info().await?;
    Ok(connections)
}

async fn wait_for_missed_heartbeat(connector: &dyn Connector, pool: &Pool) -> Error {
    loop {
        for client in pool.clients() {
            sleep(HEARTBEAT_INTERVAL).await;
            if let Err(error) = connector.heartbeat(client).await {
                return error;
            }
        }
    }
}
