//! Sends commands and scripts to the primaries, and waits for their replicas.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use fred::interfaces::{HashesInterface as _, KeysInterface as _, LuaInterface as _};
use fred::prelude::{FredResult, FromValue, Value};
use fred::types::scripts::Script;
use fred::util::redis_keyslot;
use futures::FutureExt as _;
use futures::future::join;
use postern_core::port::Durability;

use super::client::Client;
use super::connections::Pool;
use super::errors::{to_store_error, unless_refused};
use super::keys::{KeyNames, data_slot};
use super::replicas::Replicas;
use super::replication::Reads;
use super::router::Router;
use crate::error::Result;

/// The Redis primaries of one store. Clones share the connections.
#[derive(Clone, Debug)]
pub(crate) struct Primaries {
    pub(super) router: Router,
    pub(super) names: KeyNames,
    pub(super) replicas: Arc<Replicas>,
    /// The value of `redis.durable`.
    pub(super) is_durable: bool,
}

/// The acknowledgement that a command waits for before it counts as done.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ack {
    /// The primary has replied. This is enough for reads, and for writes that a failover is allowed to lose: deferred
    /// writes, counters, and log entries and jobs outside of commits.
    Primary,
    /// As many replicas as [`Primaries::wait_replicas`] requires have the write too.
    Replicas,
}

impl From<Durability> for Ack {
    fn from(durability: Durability) -> Self {
        match durability {
            Durability::Immediate => Self::Replicas,
            Durability::Deferred => Self::Primary,
        }
    }
}

impl Primaries {
    /// Reads what the store remembers about its replicas, and finds out whether Redis can wait for them.
    pub(crate) async fn load_replicas(&self) -> Result<()> {
        let Self { replicas, router, names, .. } = self;
        let memory = &names.replica_memory();

        let read = |client: Client| async move { client.hget(memory, "replicas").await };
        let remembered: Option<Option<u8>> = unless_refused(self.send(memory, Ack::Primary, read).await)?;
        replicas.has_served.store(remembered.flatten().is_some(), Ordering::Relaxed);
        replicas.follow(remembered.flatten() == Some(1));
        replicas.remember_if(router.data_pool().is_some_and(|pool| pool.online_replicas() > 1));

        if replicas.configured.is_none() {
            let wait = |client: Client| async move { client.command("WAIT", vec![0.into(), 1.into()]).await };
            let reply: Option<Value> = unless_refused(self.send(memory, Ack::Primary, wait).await)?;
            replicas.lacks_wait.store(reply.is_none(), Ordering::Relaxed);
        }
        Ok(())
    }

    /// Returns how many replicas must confirm a write to `key` through `pool`.
    pub(super) fn wait_replicas(&self, pool: &Pool, key: &str) -> u32 {
        // Only the replicas of the records are remembered. The other primaries of a cluster may never have had any.
        let is_with_records = || !self.router.is_clustered() || redis_keyslot(key.as_bytes()) == data_slot();
        self.replicas.to_wait_for(pool.online_replicas() > 0 || (self.replicas.is_remembered() && is_with_records()))
    }

    /// Sends one command to the primary that has `key`.
    ///
    /// Commands normally share the first connection, so that the commands of concurrent requests are pipelined.
    /// Commands that wait for replicas use the other connections, because waiting blocks a connection.
    pub(super) async fn send<T, F>(&self, key: &str, ack: Ack, command: impl Fn(Client) -> F) -> FredResult<T>
    where
        F: Future<Output = FredResult<T>>,
    {
        let command = &command;
        self.router
            .send(key.as_bytes(), |pool| async move {
                let pool = &pool;
                let replicas = self.wait_replicas(pool, key);
                let run = |client| async move {
                    // Box fred's future, because it takes 7 kB, which every calling function would otherwise copy
                    // again.
                    let reply = Box::pin(command(client)).await?;
                    Reads::record(pool, key, &self.names, replicas);
                    Ok(reply)
                };
                if ack == Ack::Replicas && replicas > 0 {
                    pool.wait_queue().replicate(replicas, run).await
                } else {
                    run(pool.clients()[0].clone()).await
                }
            })
            .await
    }

    /// Runs a script and converts its reply.
    pub(super) async fn eval<R: FromValue>(
        &self,
        script: &Script,
        keys: &[String],
        args: &[Value],
        ack: Ack,
    ) -> FredResult<R> {
        self.eval_raw(script, keys, &|_| args.to_vec(), ack).await?.convert()
    }

    /// Runs a script with `EVALSHA`, falling back to `EVAL` if it is not cached. This function is not generic, so that
    /// it is compiled once rather than for each type of reply.
    pub(super) async fn eval_raw(
        &self,
        script: &Script,
        keys: &[String],
        args: &(dyn Fn(&Client) -> Vec<Value> + Sync),
        ack: Ack,
    ) -> FredResult<Value> {
        let key = keys.first().map_or("", String::as_str);
        let by_hash =
            |client: Client| async move { client.evalsha(script.sha1().clone(), keys.to_vec(), args(&client)).await };
        match self.send(key, ack, by_hash).await {
            Err(error) if error.details().starts_with("NOSCRIPT") => {}
            reply => return reply,
        }
        let by_text = |client: Client| async move {
            client.eval(script.lua().cloned().unwrap_or_default(), keys.to_vec(), args(&client)).await
        };
        self.send(key, ack, by_text).await
    }

    pub(super) async fn run<R: FromValue>(&self, script: &Script, keys: Vec<String>, args: Vec<Value>) -> Result<R> {
        self.eval(script, &keys, &args, Ack::Primary).await.map_err(to_store_error)
    }

    pub(super) async fn get(&self, key: &str) -> Result<Option<Vec<u8>>> {
        let get = self.send(key, Ack::Primary, |client| async move { client.get(key).await });
        batched(get).await.map_err(to_store_error)
    }
}

/// Wraps a read so that it is sent in the same system call as the reads of other requests that are ready to run. This
/// does not help scripts, which fred always sends one by one; for those, see [`Batch`](super::batch::Batch).
///
/// fred writes to the socket whenever its queue is empty, and tokio runs the most recently woken task first (the LIFO
/// slot). The connection's task would therefore run right after each command was queued. Spawning an empty task pushes
/// it to the end of the run queue, so that other requests can queue their commands first.
pub(super) fn batched<F: Future>(command: F) -> impl Future<Output = F::Output> {
    join(command, async { drop(tokio::spawn(async {})) }).map(|(reply, ())| reply)
}
