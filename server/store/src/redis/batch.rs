//! Lets concurrent requests share one run of a script that ends with `batch.lua`.
//!
//! fred writes each script to the socket by itself. That write, and waking Redis for it, cost more than a short script.

use std::mem;
use std::sync::Arc;

use fred::prelude::{FredResult, FromValue, Value};
use fred::types::scripts::Script;
use parking_lot::Mutex;
use tokio::sync::oneshot;

use super::codec::length_arg;
use super::errors::{failure, outage, to_store_error};
use super::primaries::{Ack, Primaries};
use super::replication::Reads;
use crate::error::Result;

/// The most calls in one run, so that Redis is never blocked for long.
const MAX_CALLS: usize = 64;

/// The calls of one script that have not been sent yet. Their keys must be in one hash slot.
#[derive(Clone)]
pub(super) struct Batch(Arc<Shared>);

struct Shared {
    primaries: Primaries,
    script: &'static Script,
    waiting: Mutex<Calls>,
}

#[derive(Default)]
struct Calls {
    keys: Vec<String>,
    args: Vec<Value>,
    callers: Vec<oneshot::Sender<(FredResult<Value>, Reads)>>,
}

impl Batch {
    pub fn new(primaries: &Primaries, script: &'static Script) -> Self {
        Self(Arc::new(Shared { primaries: primaries.clone(), script, waiting: Mutex::default() }))
    }

    /// Calls the script together with the other requests that are ready to run. It waits for no timer.
    pub async fn call<R: FromValue>(&self, keys: Vec<String>, args: Vec<Value>) -> Result<R> {
        let (reply, reads) = self.join(keys, args).await.map_err(|_| to_store_error(outage("Postern is stopping")))?;
        reads.adopt();
        reply.and_then(Value::convert).map_err(to_store_error)
    }

    fn join(&self, keys: Vec<String>, args: Vec<Value>) -> oneshot::Receiver<(FredResult<Value>, Reads)> {
        let (caller, reply) = oneshot::channel();
        let mut waiting = self.0.waiting.lock();
        waiting.keys.extend(keys);
        waiting.args.extend(args);
        waiting.callers.push(caller);

        // The calls are sent by a task of their own, because any of their requests may be cancelled.
        match waiting.callers.len() {
            1 => drop(tokio::spawn(Arc::clone(&self.0).send_after_others())),
            MAX_CALLS => drop(tokio::spawn(Arc::clone(&self.0).send(mem::take(&mut waiting)))),
            _ => {}
        }
        reply
    }
}

impl Shared {
    async fn send_after_others(self: Arc<Self>) {
        tokio::task::yield_now().await;
        let calls = mem::take(&mut *self.waiting.lock());
        if !calls.callers.is_empty() {
            self.send(calls).await;
        }
    }

    async fn send(self: Arc<Self>, Calls { keys, mut args, callers }: Calls) {
        args.push(length_arg(&callers));
        let (replies, reads) =
            Reads::track(self.primaries.eval_raw(self.script, &keys, &|_| args.clone(), Ack::Primary)).await;
        let mut replies = replies.map(|replies| replies.into_array().into_iter());

        for caller in callers {
            let reply = match &mut replies {
                Ok(replies) => unwrap_reply(replies.next()),
                Err(error) => Err(error.clone()),
            };
            // The request may have been cancelled.
            drop(caller.send((reply, reads.clone())));
        }
    }
}

fn unwrap_reply(reply: Option<Value>) -> FredResult<Value> {
    match reply.map(Value::into_array).map(<[Value; 2]>::try_from) {
        Some(Ok([Value::Integer(1), reply])) => Ok(reply),
        Some(Ok([_, error])) => Err(failure(error.as_str_lossy().unwrap_or_default())),
        _ => Err(failure("unexpected Redis reply")),
    }
}

impl std::fmt::Debug for Batch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Batch").finish_non_exhaustive()
    }
}
