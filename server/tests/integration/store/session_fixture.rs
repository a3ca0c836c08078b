//! Session store fixtures for both backends, with a manual clock.

use std::sync::Arc;

use postern_app::Services;
use postern_core::model::Secret;
use postern_core::port::Store;
use postern_identity::{Adapters, Settings};
use postern_platform::SystemEntropy;
use postern_store::{EmbeddedStore, RedisSessionRecords, RedisStore};
use postern_testing::{InlinePool, ManualClock, MemoryStore};
use postern_web::session::{EncryptedSessionStore, SessionLoader};
use tempfile::TempDir;
use testkit::redis::RedisServer;

#[derive(Clone)]
pub struct Fixture {
    pub sessions: Arc<EncryptedSessionStore>,
    pub service: Arc<SessionLoader>,
    pub clock: Arc<ManualClock>,
    pub backend: Arc<Backend>,
}

pub enum Backend {
    Redis(RedisServer),
    Embedded(TempDir),
}

impl Backend {
    pub fn dump(&self) -> Vec<u8> {
        match self {
            Self::Redis(server) => server.dump(),
            Self::Embedded(dir) => std::fs::read(dir.path().join("postern.redb")).expect("the file"),
        }
    }
}

async fn fixture(store: Arc<dyn Store>, redis: Option<RedisStore>, backend: Backend) -> Fixture {
    let clock = Arc::new(ManualClock::default());
    let adapters = Adapters {
        store,
        session_records: redis.map(|redis| Arc::new(RedisSessionRecords::new(&redis, clock.clone())) as _),
        clock: clock.clone(),
        entropy: Arc::new(SystemEntropy),
        blocking_pool: Arc::new(InlinePool),
        on_email_queued: Arc::new(|_| ()),
    };
    let portal = Services::open(adapters, &[Secret::new([7; 32])], Settings::default(), Vec::new()).await;
    let portal = Arc::new(portal.expect("the services start"));
    let sessions = Arc::new(EncryptedSessionStore::new(portal.backend.clone()));
    let service = Arc::new(SessionLoader::new(portal.backend.clone(), portal.identity.sessions.clone()));
    Fixture { sessions, service, clock, backend: Arc::new(backend) }
}

/// Returns a fixture that stores sessions in Redis and everything else in memory.
pub async fn on_redis() -> Fixture {
    let server = RedisServer::start();
    let redis = RedisStore::connect(&server.url()).await.expect("a connection");
    fixture(Arc::new(MemoryStore::default()), Some(redis), Backend::Redis(server)).await
}

pub async fn on_both_stores(test: impl AsyncFn(Fixture)) {
    let dir = tempfile::tempdir().expect("a directory");
    let store = Arc::new(EmbeddedStore::open(dir.path()).expect("a store"));
    test(fixture(store, None, Backend::Embedded(dir)).await).await;
    test(on_redis().await).await;
}
