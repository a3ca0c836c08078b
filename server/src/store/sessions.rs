//! Session records in Redis, stored by `tower-sessions-redis-store`.
//!
//! That crate uses the hashed session ID as the Redis key. Our keys all contain a colon, so they cannot collide.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use fred::clients::WithOptions;
use fred::interfaces::KeysInterface;
use fred::prelude::Pool;
use postern_app::session::SessionRecords;
use postern_core::model::Timestamp;
use postern_core::port::Clock;
use time::OffsetDateTime;
use tower_sessions::SessionStore;
use tower_sessions::session::{Id, Record};
use tower_sessions::session_store::{Error, Result};
use tower_sessions_redis_store::RedisStore as RedisSessionStore;

use super::redis::RedisStore;

/// Extra TTL added to session keys to tolerate clock skew between instances.
const TTL_MARGIN: Duration = Duration::from_mins(1);

/// Session storage that shares a [`RedisStore`]'s connection pool.
pub struct RedisSessions {
    store: RedisStore,
    clock: Arc<dyn Clock>,
}

impl RedisSessions {
    pub fn new(store: &RedisStore, clock: Arc<dyn Clock>) -> Self {
        Self { store: store.clone(), clock }
    }

    fn pool(&self) -> Result<WithOptions<Pool>> {
        self.store.commands().map_err(|error| Error::Backend(error.to_string()))
    }

    #[expect(clippy::disallowed_methods, reason = "Redis expires keys by the system clock, not by ours")]
    fn with_ttl(&self, record: Record, expires_at: Timestamp) -> Record {
        let ttl = (self.clock.now().until(expires_at) + TTL_MARGIN).try_into().unwrap_or(time::Duration::DAY);
        Record { expiry_date: OffsetDateTime::now_utc().saturating_add(ttl), ..record }
    }
}

#[async_trait]
impl SessionRecords for RedisSessions {
    async fn insert(&self, record: Record, expires_at: Timestamp) -> Result<bool> {
        let (id, mut record) = (record.id, self.with_ttl(record, expires_at));
        RedisSessionStore::new(self.pool()?).create(&mut record).await?;
        // On an ID collision, the library stores the record under a new ID, where it could not be decrypted.
        if record.id != id {
            self.remove(&record.id).await?;
        }
        Ok(record.id == id)
    }

    async fn update(&self, record: Record, expires_at: Timestamp) -> Result<()> {
        RedisSessionStore::new(self.pool()?).save(&self.with_ttl(record, expires_at)).await
    }

    async fn get(&self, id: &Id) -> Result<Option<Record>> {
        RedisSessionStore::new(self.pool()?).load(id).await
    }

    /// Sends `DEL` directly, because the library does not report whether the key existed.
    async fn remove(&self, id: &Id) -> Result<bool> {
        let deleted: i64 = self.pool()?.del(id.to_string()).await.map_err(|error| Error::Backend(error.to_string()))?;
        Ok(deleted == 1)
    }
}
