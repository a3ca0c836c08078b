//! Plain access to the keys under the store's prefix, for upgrading a store whose keys have other names.

use fred::interfaces::{HashesInterface as _, KeysInterface as _, ListInterface as _};

use super::client::Client;
use super::codec;
use super::errors::to_store_error;
use super::key_scan::{ALL_SLOTS, KeyScan};
use super::primaries::{Ack, Primaries};
use crate::error::Result;

/// Reads and writes keys by their names, which are given without `redis.prefix`.
#[derive(Clone)]
pub struct RawRedis(pub(crate) Primaries);

impl RawRedis {
    /// Lists the names that begin with a hash tag, on all primaries.
    pub fn scan(&self) -> RawScan {
        let Primaries { router, names, .. } = &self.0;
        RawScan { keys: KeyScan::begin_in(router, names.pattern(), ALL_SLOTS), prefix_bytes: names.prefix().len() }
    }

    pub async fn get(&self, name: &str) -> Result<Option<Vec<u8>>> {
        self.0.get(&self.prefixed(name)).await
    }

    pub async fn list(&self, name: &str) -> Result<Vec<Vec<u8>>> {
        let name = &self.prefixed(name);
        let read = |client: Client| async move { client.lrange(name, 0, -1).await };
        self.0.send(name, Ack::Primary, read).await.map_err(to_store_error)
    }

    pub async fn has_field(&self, name: &str, field: &str) -> Result<bool> {
        let name = &self.prefixed(name);
        let read = |client: Client| async move { client.hget::<Option<Vec<u8>>, _, _>(name, field).await };
        Ok(self.0.send(name, Ack::Primary, read).await.map_err(to_store_error)?.is_some())
    }

    pub async fn delete_fields(&self, name: &str, fields: &[String]) -> Result<()> {
        let name = &self.prefixed(name);
        let delete = |client: Client| async move { client.hdel(name, fields.to_vec()).await };
        self.0.send(name, Ack::Primary, delete).await.map_err(to_store_error)
    }

    pub async fn set(&self, name: &str, value: Vec<u8>) -> Result<()> {
        let (name, value) = (&self.prefixed(name), &codec::bytes(&[&value]));
        let set = |client: Client| async move { client.set(name, value.clone(), None, None, false).await };
        self.0.send(name, Ack::Replicas, set).await.map_err(to_store_error)
    }

    /// Adds an item at the front of a list.
    pub async fn push(&self, name: &str, item: Vec<u8>) -> Result<()> {
        let (name, item) = (&self.prefixed(name), &codec::bytes(&[&item]));
        let push = |client: Client| async move { client.lpush(name, item.clone()).await };
        self.0.send(name, Ack::Replicas, push).await.map_err(to_store_error)
    }

    pub async fn delete(&self, name: &str) -> Result<()> {
        let name = &self.prefixed(name);
        self.0.send(name, Ack::Primary, |client| async move { client.del(name).await }).await.map_err(to_store_error)
    }

    fn prefixed(&self, name: &str) -> String {
        [self.0.names.prefix(), name].concat()
    }
}

/// A listing of names in progress.
pub struct RawScan {
    keys: KeyScan,
    prefix_bytes: usize,
}

impl RawScan {
    /// Returns the next page, or `None` at the end. A page may be empty, and may repeat earlier names.
    pub async fn next(&mut self) -> Result<Option<Vec<String>>> {
        let page = self.keys.next().await?;
        Ok(page.map(|names| names.into_iter().map(|mut name| name.split_off(self.prefix_bytes)).collect()))
    }
}
