//! Handles to fred's clients that hide their type from the compiler.
//!
//! To prove that a future is `Send`, rustc visits every type that the future holds, again for each async function.
//! fred's client is a large, recursive type. A trait object ends that search.

use std::borrow::Borrow;
use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// One multiplexed connection.
#[derive(Clone)]
pub(super) struct Client(Arc<dyn Borrow<fred::clients::Client> + Send + Sync>);

impl Deref for Client {
    type Target = fred::clients::Client;

    fn deref(&self) -> &Self::Target {
        (*self.0).borrow()
    }
}

/// The connections to one server. There is at least one.
#[derive(Clone)]
pub(super) struct Pool(Arc<RoundRobin>);

struct RoundRobin {
    clients: Vec<Client>,
    turn: AtomicUsize,
}

impl Pool {
    pub fn new(pool: &fred::clients::Pool) -> Self {
        let clients = pool.clients().iter().map(|client| Client(Arc::new(client.clone()))).collect();
        Self(Arc::new(RoundRobin { clients, turn: AtomicUsize::new(0) }))
    }

    pub fn clients(&self) -> &[Client] {
        &self.0.clients
    }

    /// Returns each connection in turn.
    pub fn next(&self) -> &Client {
        let RoundRobin { clients, turn } = &*self.0;
        &clients[turn.fetch_add(1, Ordering::Relaxed) % clients.len()]
    }
}
