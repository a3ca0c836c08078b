//! Fixtures for the vault tests.

use std::sync::Arc;
use std::time::Duration;

use postern_app::backend::{Adapters, Settings};
use postern_app::vault::{
    AddOutcome, EncSecret, Entry, Name, Replacement, UseCaseError, UserHash, VaultRefusal, Vaults,
};
use postern_app::{Services, factors};
use postern_core::model::{Network, Secret, Timestamp};
use postern_core::port::Clock as _;
use postern_core::seal::MasterBytes;
use postern_testing::{InlinePool, ManualClock, MemoryStore, SeededEntropy};

/// Bytes of quota charged for a short entry.
pub const ENTRY_BYTES: u64 = 512;

pub struct TestApp {
    pub vaults: Vaults,
    pub store: Arc<MemoryStore>,
    pub clock: Arc<ManualClock>,
}

pub fn master() -> MasterBytes {
    Secret::new([1; 32])
}

pub fn network(last: u8) -> Network {
    std::net::IpAddr::from([192, 0, 2, last]).into()
}

pub fn user(hash: &str) -> UserHash {
    UserHash::parse(hash).expect("a hash")
}

pub fn blob(text: &str) -> EncSecret {
    EncSecret::parse(text.to_owned()).expect("an entry")
}

pub fn entry(text: &str, name: Option<&str>) -> Entry {
    Entry { enc_secret: blob(text), name: name.map(|name| Name::parse(name.to_owned()).expect("a name")) }
}

pub fn entries(texts: &[&str]) -> Vec<Entry> {
    texts.iter().map(|text| entry(text, None)).collect()
}

/// Formats each entry as `blob` or `blob=name`.
pub fn describe(entries: &[Entry]) -> Vec<String> {
    let one = |entry: &Entry| match &entry.name {
        Some(name) => format!("{}={}", entry.enc_secret.expose(), name.expose()),
        None => entry.enc_secret.expose().to_owned(),
    };
    entries.iter().map(one).collect()
}

/// Unwraps the error to a `VaultRefusal`; panics on an internal error.
pub fn or_refusal<T>(result: Result<T, UseCaseError>) -> Result<T, VaultRefusal> {
    result.map_err(|error| match error {
        UseCaseError::Refused(refusal) => refusal,
        UseCaseError::InternalError(fault) => panic!("{fault}"),
    })
}

impl TestApp {
    pub async fn open() -> Self {
        let store = Arc::new(MemoryStore::default());
        let clock = Arc::new(ManualClock::default());
        let adapters = Adapters {
            store: store.clone(),
            clock: clock.clone(),
            entropy: Arc::new(SeededEntropy::new(1)),
            blocking_pool: Arc::new(InlinePool),
            on_email_queued: Arc::new(|| {}),
        };
        let portal = Services::open(adapters, &[master()], Settings::default(), factors::built_in(1).methods())
            .await
            .expect("startup");
        Self { vaults: Vaults::new(portal.backend.clone()), store, clock }
    }

    /// Starts an instance whose vaults share a quota of `max_bytes`.
    pub async fn with_quota(max_bytes: u64) -> Self {
        let app = Self::open().await;
        Self { vaults: app.vaults.clone().with_max_bytes(max_bytes), ..app }
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub fn advance(&self, duration: Duration) {
        self.clock.advance(duration);
    }

    pub async fn try_add(&self, hash: &str, host: u8, entries: Vec<Entry>) -> Result<AddOutcome, VaultRefusal> {
        or_refusal(self.vaults.add(&user(hash), network(host), entries, true).await)
    }

    /// Adds unnamed entries and returns whether the vault was created.
    pub async fn add(&self, hash: &str, texts: &[&str]) -> bool {
        self.try_add(hash, 1, entries(texts)).await.expect("entries added").user_created
    }

    pub async fn list(&self, hash: &str) -> Result<Vec<String>, VaultRefusal> {
        Ok(describe(&or_refusal(self.vaults.list(&user(hash), network(1)).await)?))
    }

    pub async fn replace(&self, hash: &str, old: &str, new: &str, name: Option<&str>) -> Result<String, VaultRefusal> {
        let Entry { enc_secret, name } = entry(new, name);
        let replacement = Replacement { replaces: blob(old), enc_secret, name };
        Ok(describe(&[or_refusal(self.vaults.replace(&user(hash), network(1), &replacement).await)?]).concat())
    }

    pub async fn remove(&self, hash: &str, texts: &[&str]) -> usize {
        let secrets: Vec<_> = texts.iter().map(|text| blob(text)).collect();
        or_refusal(self.vaults.remove(&user(hash), &secrets).await).expect("a valid response")
    }
}
