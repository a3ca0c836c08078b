//! Opens the store that the configuration selects.

use std::os::unix::fs::{MetadataExt as _, lchown};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use nix::unistd::Uid;
use postern_core::model::Secret;

use super::embedded::EmbeddedStore;
use super::error::OpenError;
use super::marker::marker_path;
use super::open_store::{Adapter, OpenStore};
use super::redis::{RedisSettings, RedisStore, unusable};

/// Which store to open.
#[derive(Clone, Copy, Debug)]
pub struct StoreConfig<'a> {
    /// The data directory. It contains the embedded store's file, and the file `store-id`, which is used with Redis
    /// too.
    pub data_dir: &'a Path,
    /// The URL of Redis, or `None` to use the embedded store.
    pub redis_url: Option<&'a Secret<String>>,
    pub redis: &'a RedisSettings,
}

impl<'a> StoreConfig<'a> {
    /// Opens the configured store without retrying, for CLI commands.
    ///
    /// # Errors
    ///
    /// Fails if the file is locked or damaged, or Redis is unreachable or unsuitable.
    pub fn open(self) -> BoxFuture<'a, Result<OpenStore, OpenError>> {
        Box::pin(async move {
            let store = self.open_for_upgrade().await?;
            if let Adapter::Redis(redis) = &store.adapter {
                redis.check_key_names().await?;
            }
            Ok(store)
        })
    }

    /// Like [`open`](Self::open), but accepts a Redis whose keys have other names. Such a store looks empty.
    pub fn open_for_upgrade(self) -> BoxFuture<'a, Result<OpenStore, OpenError>> {
        Box::pin(self.open_with(RedisSettings { start_wait: Duration::ZERO, ..self.redis.clone() }))
    }

    /// Opens the configured store for serving: waits up to `redis.start_wait` for Redis, and checks its setup.
    ///
    /// # Errors
    ///
    /// Fails if the store cannot be [opened](Self::open) in that time, or Redis would refuse requests.
    pub fn open_with_retry(self) -> BoxFuture<'a, Result<OpenStore, OpenError>> {
        Box::pin(async move {
            let store = self.open_with(self.redis.clone()).await?;
            if let Adapter::Redis(redis) = &store.adapter {
                redis.check_key_names().await?;
                redis.check_setup().await?;
            }
            Ok(store)
        })
    }

    async fn open_with(self, redis: RedisSettings) -> Result<OpenStore, OpenError> {
        let Some(url) = self.redis_url else {
            let store = Arc::new(EmbeddedStore::open(self.data_dir)?);
            return Ok(OpenStore { store: store.clone(), adapter: Adapter::Embedded(store) });
        };
        let redis = Arc::new(RedisStore::open(url.expose(), redis).await?);
        redis.primaries.load_replicas().await.map_err(|error| unusable(error.into_reason()))?;
        Ok(OpenStore { store: redis.clone(), adapter: Adapter::Redis(redis) })
    }

    /// Whether several processes can use the store at the same time.
    pub fn is_shared(self) -> bool {
        self.redis_url.is_some()
    }

    /// Returns whether the store already exists. Always `true` for Redis.
    pub fn exists(self) -> bool {
        self.is_shared() || EmbeddedStore::path_in(self.data_dir).exists()
    }

    /// Gives the store's files the same owner as the data directory, after a command ran as root. Does not follow symlinks,
    /// to prevent privilege escalation.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be inspected, or an owner cannot be changed.
    pub fn chown_files(self) -> std::io::Result<()> {
        if !Uid::effective().is_root() {
            return Ok(());
        }

        let owner = std::fs::metadata(self.data_dir)?;
        for path in [EmbeddedStore::path_in(self.data_dir), marker_path(self.data_dir)] {
            match std::fs::symlink_metadata(&path) {
                Ok(file) if (file.uid(), file.gid()) != (owner.uid(), owner.gid()) => {
                    lchown(&path, Some(owner.uid()), Some(owner.gid()))?;
                }
                _ => {}
            }
        }
        Ok(())
    }
}
