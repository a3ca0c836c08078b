//! Refuses a Redis that would forget confirmed writes, or whose replicas suit no default of `redis.wait_replicas`.

use std::sync::atomic::Ordering;

use fred::interfaces::HashesInterface as _;
use fred::prelude::Value;

use super::client::Client;
use super::errors::{is_temporary, to_store_error};
use super::primaries::{Ack, Primaries};
use super::unusable;
use crate::error::{OpenError, Result};

const ONE_REPLICA: &str = "it has exactly one replica, so after a failover no replica would be left to confirm writes. \
    Add a second replica, or choose: with redis.wait_replicas = 1, nobody can sign in while either server is down; \
    with redis.wait_replicas = 0, a failover can lose confirmed changes, which closes the portal";
const NO_WAIT: &str = "it lacks the command WAIT, so Postern cannot wait for replicas. Allow that command, or set \
    redis.wait_replicas = 0, with which a failover can lose confirmed changes, which closes the portal";
const HIDDEN_REPLICAS: &str = "it does not report its replicas. Allow the command INFO, or set redis.wait_replicas: to \
    1 if it has replicas, and otherwise to 0";

impl Primaries {
    /// Reads what the store remembers about its replicas, and finds out whether Redis can wait for them.
    pub(crate) async fn load_replicas(&self) -> Result<(), OpenError> {
        let Self { replicas, router, names } = self;
        let counter = &names.commit_counter();

        let read = |client: Client| async move { client.hget(counter, "replicas").await };
        let remembered: Option<Option<u8>> = unless_refused(self.send(counter, Ack::Primary, read).await)?;
        replicas.has_served.store(remembered.flatten().is_some(), Ordering::Relaxed);
        replicas.remember_if(remembered.flatten() == Some(1));
        replicas.remember_if(router.data_pool().is_some_and(|pool| pool.online_replicas() > 1));

        if replicas.configured.is_none() {
            let wait = |client: Client| async move { client.command("WAIT", vec![0.into(), 1.into()]).await };
            let reply: Option<Value> = unless_refused(self.send(counter, Ack::Primary, wait).await)?;
            replicas.lacks_wait.store(reply.is_none(), Ordering::Relaxed);
        }
        Ok(())
    }

    /// Returns why Redis would forget confirmed writes, or why no default of `redis.wait_replicas` suits it.
    pub(crate) async fn durability_fault(&self) -> Result<Option<String>> {
        let replicas = &self.replicas;
        let nodes = self.nodes().await?;
        let any_has = |count| nodes.iter().any(|node| node.connected_replicas() == count);
        // Ask only at the first start. Later, one replica is what a failover leaves, and the portal must start then.
        let is_first_start = !replicas.has_served.load(Ordering::Relaxed);

        let fault = if let Err(fault) = replicas.check_persistence(&nodes) {
            Some(fault)
        } else if replicas.configured.is_some() {
            None
        } else if replicas.lacks_wait.load(Ordering::Relaxed) {
            Some(NO_WAIT)
        } else if any_has(None) {
            Some(HIDDEN_REPLICAS)
        } else {
            (is_first_start && any_has(Some(1))).then_some(ONE_REPLICA)
        };
        Ok(fault.map(str::to_owned))
    }

    pub(crate) fn require_persistence(&self) {
        self.replicas.needs_persistence.store(true, Ordering::Relaxed);
    }
}

/// Returns `None` if Redis refuses a command for good, and fails if it cannot answer for now.
fn unless_refused<T>(reply: fred::prelude::FredResult<T>) -> Result<Option<T>, OpenError> {
    match reply.map_err(to_store_error) {
        Err(error) if is_temporary(&error) => Err(unusable(error.into_reason())),
        reply => Ok(reply.ok()),
    }
}
