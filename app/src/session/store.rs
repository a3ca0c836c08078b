//! The session store behind tower-sessions. Records are encrypted, keyed by a hash of the session id, and expire by the
//! application's clock. A deleted record is never written again.

use std::collections::HashMap;
use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use data_encoding::BASE64_NOPAD;
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, StoreError, Write, WriteOutcome};
use serde_json::Value;
use sha2::{Digest, Sha256};
use time::OffsetDateTime;
use tower_sessions::SessionStore;
use tower_sessions::session::{Id, Record};
use tower_sessions::session_store::{Error, Result};

use crate::backend::Backend;

/// Name of the record field that holds the ciphertext.
const CIPHERTEXT_FIELD: &str = "sealed";

/// How many ids are tried for a new session. Repeated collisions of 128 random bits mean that the store is broken.
const MAX_COLLISIONS: usize = 8;

/// Storage for encrypted session records. Unlike [`SessionStore`], it reports which of several concurrent callers
/// created or deleted a record.
#[async_trait]
pub trait SessionRecords: Send + Sync {
    /// Stores a new record. Returns `false` if its id is taken.
    ///
    /// # Errors
    /// Fails if the store is unavailable or the record is malformed.
    async fn insert(&self, record: Record, expires_at: Timestamp) -> Result<bool>;
    /// Overwrites a record if it exists.
    ///
    /// # Errors
    /// Fails if the store is unavailable or the record is malformed.
    async fn update(&self, record: Record, expires_at: Timestamp) -> Result<()>;
    /// Returns a record, possibly one that has just expired.
    ///
    /// # Errors
    /// Fails if the store is unavailable or the record is malformed.
    async fn get(&self, id: &Id) -> Result<Option<Record>>;
    /// Deletes a record. Returns `false` if it did not exist.
    ///
    /// # Errors
    /// Fails if the store is unavailable or the record is malformed.
    async fn remove(&self, id: &Id) -> Result<bool>;
}

/// A [`SessionStore`] that encrypts sessions before passing them to [`SessionRecords`].
pub struct EncryptedSessionStore {
    records: Box<dyn SessionRecords>,
    backend: Arc<Backend>,
}

impl EncryptedSessionStore {
    /// Creates a session store backed by the application's main store.
    pub fn new(backend: Arc<Backend>) -> Self {
        Self::with_records(StoreRecords(backend.clone()), backend)
    }

    /// Creates a session store backed by `records`.
    pub fn with_records(records: impl SessionRecords + 'static, backend: Arc<Backend>) -> Self {
        Self { records: Box::new(records), backend }
    }

    /// Deletes a session. Of several concurrent callers, only one gets `true`.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn remove(&self, id: &Id) -> Result<bool> {
        self.records.remove(&hash_id(id)).await
    }

    fn encrypt(&self, record: &Record) -> Result<Record> {
        let id = hash_id(&record.id);
        let plaintext = serde_json::to_vec(&(&record.data, expires_at(record)))
            .map_err(|error| Error::Encode(error.to_string()))?;
        let ciphertext = self.backend.records.sealer.seal(&record_key(&id), &plaintext, &*self.backend.entropy);
        let data = [(CIPHERTEXT_FIELD.to_owned(), BASE64_NOPAD.encode(&ciphertext).into())].into();
        Ok(Record { id, data, expiry_date: record.expiry_date })
    }

    /// Decrypts the record found under `hashed_id`. Its own id and expiry date are not authenticated, and are ignored.
    fn decrypt(&self, record: &Record, hashed_id: &Id) -> Option<(HashMap<String, Value>, Timestamp)> {
        let ciphertext = BASE64_NOPAD.decode(record.data.get(CIPHERTEXT_FIELD)?.as_str()?.as_bytes()).ok()?;
        serde_json::from_slice(&self.backend.records.sealer.open(&record_key(hashed_id), &ciphertext).ok()?).ok()
    }
}

#[async_trait]
impl SessionStore for EncryptedSessionStore {
    async fn create(&self, record: &mut Record) -> Result<()> {
        for _ in 0..MAX_COLLISIONS {
            if self.records.insert(self.encrypt(record)?, expires_at(record)).await? {
                return Ok(());
            }
            record.id = Id::default();
        }
        Err(Error::Backend("too many session id collisions".to_owned()))
    }

    async fn save(&self, record: &Record) -> Result<()> {
        self.records.update(self.encrypt(record)?, expires_at(record)).await
    }

    /// Treats an unreadable record as missing, so that its browser can start a new session.
    async fn load(&self, id: &Id) -> Result<Option<Record>> {
        let hashed_id = hash_id(id);
        let Some(record) = self.records.get(&hashed_id).await? else { return Ok(None) };
        let Some((data, expires_at)) = self.decrypt(&record, &hashed_id) else {
            tracing::warn!("a session record cannot be decrypted");
            return Ok(None);
        };
        Ok((self.backend.now() < expires_at).then(|| Record { id: *id, data, expiry_date: to_date(expires_at) }))
    }

    async fn delete(&self, id: &Id) -> Result<()> {
        self.remove(id).await.map(drop)
    }
}

impl fmt::Debug for EncryptedSessionStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("EncryptedSessionStore").finish_non_exhaustive()
    }
}

/// Session records in the application's store.
struct StoreRecords(Arc<Backend>);

impl StoreRecords {
    async fn write(&self, record: &Record, expect: Expect, expires_at: Timestamp) -> Result<bool> {
        let value = rmp_serde::to_vec(record).map_err(|error| Error::Encode(error.to_string()))?;
        let write = Write::new(record_key(&record.id), expect, value, Some(expires_at));
        let outcome = self.0.store.write(write, self.0.now()).await.map_err(backend_error)?;
        Ok(matches!(outcome, WriteOutcome::Done(_)))
    }
}

#[async_trait]
impl SessionRecords for StoreRecords {
    async fn insert(&self, record: Record, expires_at: Timestamp) -> Result<bool> {
        self.write(&record, Expect::Absent, expires_at).await
    }

    async fn update(&self, record: Record, expires_at: Timestamp) -> Result<()> {
        let stored = self.0.store.load(&record_key(&record.id), self.0.now()).await.map_err(backend_error)?;
        if let Some(stored) = stored {
            // On a conflict the concurrent save or delete wins, as if it had come later.
            self.write(&record, Expect::Revision(stored.revision), expires_at).await?;
        }
        Ok(())
    }

    async fn get(&self, id: &Id) -> Result<Option<Record>> {
        let stored = self.0.store.load(&record_key(id), self.0.now()).await.map_err(backend_error)?;
        let record = stored.map(|stored| rmp_serde::from_slice(&stored.value));
        record.transpose().map_err(|error| Error::Decode(error.to_string()))
    }

    async fn remove(&self, id: &Id) -> Result<bool> {
        self.0.store.delete(&record_key(id), Expect::Anything, self.0.now()).await.map_err(backend_error)
    }
}

fn record_key(hashed_id: &Id) -> Key {
    Key::new(format_args!("session:{hashed_id}"), "record")
}

fn backend_error(StoreError(reason): StoreError) -> Error {
    Error::Backend(reason)
}

/// Returns the first 128 bits of the SHA-256 of a session id. Finding a preimage is as hard as guessing the id.
fn hash_id(id: &Id) -> Id {
    let digest = Sha256::digest(id.0.to_le_bytes());
    Id(i128::from_le_bytes(std::array::from_fn(|index| digest[index])))
}

fn expires_at(record: &Record) -> Timestamp {
    Timestamp::from_millis(i64::try_from(record.expiry_date.unix_timestamp_nanos() / 1_000_000).unwrap_or(i64::MAX))
}

pub(super) fn to_date(time: Timestamp) -> OffsetDateTime {
    OffsetDateTime::UNIX_EPOCH.saturating_add(time::Duration::milliseconds(time.as_millis()))
}
