//! The settings for Redis, apart from its URL.

use std::path::PathBuf;
use std::time::Duration;

/// The values of the `redis.*` settings, which `docs/reference/configuration.md` describes.
#[derive(Clone, Debug)]
pub struct RedisSettings {
    pub prefix: String,
    pub start_wait: Duration,
    pub wait_replicas: Option<u32>,
    pub durable: bool,
    pub ca_file: Option<PathBuf>,
    pub certificate_file: Option<PathBuf>,
    pub key_file: Option<PathBuf>,
}

impl RedisSettings {
    pub const DEFAULT_PREFIX: &str = "postern:";
}

impl Default for RedisSettings {
    /// Returns the default settings, except that they do not wait for Redis to start.
    fn default() -> Self {
        Self {
            prefix: Self::DEFAULT_PREFIX.to_owned(),
            start_wait: Duration::ZERO,
            wait_replicas: None,
            durable: false,
            ca_file: None,
            certificate_file: None,
            key_file: None,
        }
    }
}
