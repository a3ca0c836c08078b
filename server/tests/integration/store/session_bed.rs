//! A session store over each of the stores that keep sessions, on a stopped clock.

use std::sync::Arc;

use postern::platform::SystemEntropy;
use postern::store::sessions::RedisSessions;
use postern::store::{EmbeddedStore, RedisStore};
use postern_app::Services;
use postern_app::backend::{Adapters, Settings};
use postern_app::session::{EncryptedSessionStore, Sessions};
use postern_core::model::Secret;
use postern_core::port::Store;
use postern_core::testing::{InlinePool, MemoryStore, StoppedClock};
use tempfile::TempDir;
use testkit::redis::RedisServer;

/// A session store over one of the stores, on a stopped clock.
#[derive(Clone)]
pub struct Bed {
    pub sessions: Arc<EncryptedSessionStore>,
    pub service: Arc<Sessions>,
    pub clock: Arc<StoppedClock>,
    pub under: Arc<Under>,
}

pub enum Under {
    Redis(RedisServer),
    Embedded(TempDir),
}

impl Under {
    pub fn dump(&self) -> Vec<u8> {
        match self {
            Self::Redis(server) => server.dump(),
            Self::Embedded(folder) => std::fs::read(folder.path().join("postern.redb")).expect("the file"),
        }
    }
}

async fn bed(store: Arc<dyn Store>, redis: Option<RedisStore>, under: Under) -> Bed {
    let clock = Arc::new(StoppedClock::default());
    let outside = Adapters {
        store,
        clock: clock.clone(),
        entropy: Arc::new(SystemEntropy),
        heavy: Arc::new(InlinePool),
        on_email_queued: Arc::new(|| ()),
    };
    let portal = Services::open(outside, &[Secret::new([7; 32])], Settings::default(), Vec::new()).await;
    let portal = Arc::new(portal.expect("it opens"));
    let sessions = || match &redis {
        Some(redis) => {
            EncryptedSessionStore::with_records(RedisSessions::new(redis, clock.clone()), portal.backend.clone())
        }
        None => EncryptedSessionStore::new(portal.backend.clone()),
    };
    let service = Arc::new(Sessions::new(sessions(), portal.holders.clone(), false));
    Bed { sessions: Arc::new(sessions()), service, clock, under: Arc::new(under) }
}

/// Redis holds nothing but the sessions.
pub async fn on_redis() -> Bed {
    let server = RedisServer::start();
    let redis = RedisStore::connect(&server.url()).await.expect("a connection");
    bed(Arc::new(MemoryStore::default()), Some(redis), Under::Redis(server)).await
}

pub async fn on_both(test: impl AsyncFn(Bed)) {
    let folder = tempfile::tempdir().expect("a folder");
    let store = Arc::new(EmbeddedStore::open(folder.path()).expect("a store"));
    test(bed(store, None, Under::Embedded(folder)).await).await;
    test(on_redis().await).await;
}
