//! A Redis or a Redis Cluster that holds a fixture, and access to its keys that does not depend on Postern.

use std::collections::BTreeMap;

use fred::prelude::{Client, ClientLike as _, Config, KeysInterface as _, Value};
use futures::future::try_join_all;
use tempfile::TempDir;
use testkit::redis::RedisServer;

use super::fixture::{Fixture, REDIS_FILE, StoreKind};

/// The key of the version stamp up to store version 10. An upgrade leaves it behind, to keep old binaries out.
pub const OLD_STAMP: &str = "postern:{postern}:r:version";

pub struct Redis {
    pub nodes: Vec<RedisServer>,
    _files: Option<TempDir>,
}

impl Redis {
    /// Returns `None` for the embedded store.
    pub fn empty(store: StoreKind) -> Option<Self> {
        match store {
            StoreKind::Embedded => None,
            StoreKind::Redis => Some(Self::new(vec![RedisServer::start()], None)),
            StoreKind::RedisCluster => Some(Self::new(RedisServer::start_cluster_of_three().into(), None)),
        }
    }

    /// Returns `None` for the embedded store.
    pub async fn with_data(fixture: &Fixture, store: StoreKind) -> Option<Self> {
        if store == StoreKind::Redis {
            return Some(Self::load(fixture));
        }

        let cluster = Self::empty(store)?;
        cluster.insert(Self::load(fixture).values().await).await;
        Some(cluster)
    }

    fn load(fixture: &Fixture) -> Self {
        let files = tempfile::tempdir().expect("a directory");
        fixture.unpack(REDIS_FILE, &files.path().join(REDIS_FILE));
        Self::new(vec![RedisServer::start_with(&["--dir", files.path().to_str().expect("a path")])], Some(files))
    }

    fn new(nodes: Vec<RedisServer>, files: Option<TempDir>) -> Self {
        for node in &nodes {
            // A portal needs this setting. With it from the start, Redis would ignore the dump.
            assert_eq!(node.cli(&["config", "set", "appendonly", "yes"]), "OK");
            assert_eq!(node.cli(&["config", "set", "appendfsync", "always"]), "OK");
        }
        Self { nodes, _files: files }
    }

    pub fn url(&self) -> String {
        let scheme = if self.nodes.len() == 1 { "redis" } else { "redis-cluster" };
        format!("{scheme}://127.0.0.1:{}", self.nodes[0].port())
    }

    /// Runs a command on the node that has its key, or else on the first.
    pub fn cli(&self, args: &[&str]) -> String {
        self.nodes[0].cli(&[&["-c"], args].concat())
    }

    pub fn keys(&self) -> Vec<String> {
        let keys_of = |node: &RedisServer| node.cli(&["keys", "*"]).lines().map(str::to_owned).collect::<Vec<_>>();
        self.nodes.iter().flat_map(keys_of).collect()
    }

    /// Returns the keys that have the form of version 10 or earlier. Today, all keys but those of sessions, which have
    /// no prefix, begin in one of two ways.
    pub fn old_keys(&self) -> Vec<String> {
        let is_current =
            |key: &str| ["postern:{identity}/", "postern:{identity}:"].iter().any(|it| key.starts_with(it));
        self.keys().into_iter().filter(|key| key.starts_with("postern:") && !is_current(key)).collect()
    }

    /// Returns every key, with its value in the format of `DUMP`.
    pub async fn values(&self) -> BTreeMap<String, Vec<u8>> {
        let client = self.connect().await;
        let keys = self.keys();
        let values = try_join_all(keys.iter().map(|key| client.dump::<Value, _>(key))).await.expect("a Redis");
        client.quit().await.expect("a connection");
        keys.into_iter().zip(values).filter_map(|(key, value)| Some((key, value.as_bytes()?.to_vec()))).collect()
    }

    /// Adds or replaces keys with the [values](Self::values) of another Redis.
    pub async fn insert(&self, values: BTreeMap<String, Vec<u8>>) {
        let client = self.connect().await;
        let restore = |(key, value): (String, Vec<u8>)| {
            client.restore::<(), _>(key, 0, Value::Bytes(value.into()), true, false, None, None)
        };
        try_join_all(values.into_iter().map(restore)).await.expect("a Redis");
        client.quit().await.expect("a connection");
    }

    async fn connect(&self) -> Client {
        let client = Client::new(Config::from_url(&self.url()).expect("a URL"), None, None, None);
        client.init().await.expect("a connection");
        client
    }
}
