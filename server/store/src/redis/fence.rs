//! Keeps a process from changing records, logs, jobs and sessions once another one has upgraded the store.
//!
//! A script checks the version stamp atomically with its write. The update of a session cannot, so it reads the stamp
//! first.
//!
//! What cannot drop a field is not worth that round trip: counting, taking a single-use record, and creating or ending
//! a session. These go on until the health check stops the process.

use fred::prelude::Value;
use postern_core::model::Timestamp;
use postern_core::port::{Key, StoreError};

use super::errors::FENCED;
use super::keys::Kind;
use super::{RedisStore, codec};
use crate::error::Result;

/// A record that never expires, and the value that it must have.
#[derive(Debug)]
pub(super) struct Fence {
    name: String,
    value: Value,
}

impl RedisStore {
    /// Refuses writes from now on while the record at `key` has another value. A missing record stops nothing, so that
    /// an empty store can be initialised. Only the first call has an effect.
    pub fn set_fence(&self, key: &Key, value: Vec<u8>) {
        self.fence
            .get_or_init(|| Fence { name: self.names.name(Kind::Record, key), value: Value::Bytes(value.into()) });
    }

    /// Completes the keys and arguments of a script that begins with `fence.lua`.
    pub(super) fn fenced(&self, mut keys: Vec<String>, mut args: Vec<Value>) -> (Vec<String>, Vec<Value>) {
        if let Some(fence) = self.fence.get() {
            keys.push(fence.name.clone());
            args.push(fence.value.clone());
        } else {
            args.push("".into());
        }
        (keys, args)
    }

    /// Checks the fence in a round trip of its own.
    pub(super) async fn check_fence(&self) -> Result<()> {
        let Some(fence) = self.fence.get() else { return Ok(()) };

        match codec::decode_record(self.primaries.get(&fence.name).await?, Timestamp::from_millis(0))? {
            Some(record) if fence.value.as_bytes() != Some(&record.value) => {
                Err(StoreError::WrongState(FENCED.to_owned()))
            }
            _ => Ok(()),
        }
    }
}
