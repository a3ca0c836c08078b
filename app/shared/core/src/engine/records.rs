//! Typed records on top of the store: encoded and encrypted when written, decrypted and decoded when read.

use std::fmt::Display;
use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use serde::Serialize;
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

use super::attempts::AttemptCounter;
use super::outcome::InternalError;
use super::record_key::RecordKey;
use crate::model::Timestamp;
use crate::port::{
    Commit, Content, Entropy, Expect, IndexRange, Key, LoadedRecord, LogEntry, Revision, Store, StoredValue, Write,
    WriteOutcome,
};
use crate::seal::Sealer;

/// The maximum number of compare-and-set attempts, far above normal contention.
pub const MAX_WRITE_ATTEMPTS: u32 = 100;

/// A page of a list.
#[derive(Clone, Debug)]
pub struct Paged<T> {
    /// The entries.
    pub items: Vec<T>,
    /// The cursor of the next page, or `None` at the end of the list.
    pub next: Option<String>,
}

impl<T> Default for Paged<T> {
    fn default() -> Self {
        Self { items: Vec::new(), next: None }
    }
}

impl<T> Paged<T> {
    /// Converts the entries.
    pub fn map<U>(self, convert: impl FnMut(T) -> U) -> Paged<U> {
        Paged { items: self.items.into_iter().map(convert).collect(), next: self.next }
    }
}

/// An entry of an ordered index.
pub struct Indexed<T> {
    /// The entry's position in the index.
    pub position: String,
    /// The version that was read.
    pub revision: Revision,
    /// The record, or why it is unreadable.
    pub record: Result<T, InternalError>,
}

/// Typed, encrypted access to the store.
pub struct Records {
    /// The underlying store.
    pub store: Arc<dyn Store>,
    /// Encrypts and decrypts records.
    pub sealer: Arc<Sealer>,
    /// The source of nonces.
    pub entropy: Arc<dyn Entropy>,
}

impl Records {
    /// Starts a read-modify-write of the record at `key`; see [`Update`].
    pub const fn update<'a, T>(&'a self, key: &'a RecordKey<T>, now: Timestamp) -> Update<'a, T> {
        Update { records: self, key, now, expect: Expect::Absent, loads: 0 }
    }

    /// Returns the counter of attempts at `key`.
    pub fn attempts(&self, key: Key) -> AttemptCounter<'_> {
        AttemptCounter { key, store: &*self.store }
    }

    /// Returns a record with its revision, if there is one.
    ///
    /// # Errors
    /// Fails if a record is unreadable.
    pub async fn load<T: DeserializeOwned>(
        &self,
        key: &RecordKey<T>,
        now: Timestamp,
    ) -> Result<Option<(T, Revision)>, InternalError> {
        match self.store.load(key, now).await? {
            Some(stored) => Ok(Some(self.decrypt_stored(key, &stored)?)),
            None => Ok(None),
        }
    }

    /// Loads the records at `keys`, in order.
    ///
    /// # Errors
    /// Fails if a record is unreadable.
    pub async fn load_each<T: DeserializeOwned>(
        &self,
        keys: &[RecordKey<T>],
        now: Timestamp,
    ) -> Result<Vec<Option<T>>, InternalError> {
        let untyped: Vec<Key> = keys.iter().map(RecordKey::untyped).collect();
        let loaded = self.store.load_each(&untyped, now).await?;
        keys.iter()
            .zip(loaded)
            .map(|(key, stored)| stored.map(|stored| self.open(key, &stored.value)).transpose())
            .collect()
    }

    /// Like [`Self::load_each`], with revisions. An unreadable record is logged and counts as missing.
    pub async fn load_each_readable<T: DeserializeOwned>(
        &self,
        keys: &[RecordKey<T>],
        now: Timestamp,
    ) -> Result<Vec<Option<(T, Revision)>>, InternalError> {
        let untyped: Vec<Key> = keys.iter().map(RecordKey::untyped).collect();
        let loaded = self.store.load_each(&untyped, now).await?;
        keys.iter()
            .zip(loaded)
            .map(|(key, stored)| stored.map(|stored| self.decrypt_stored(key, &stored)).transpose())
            .map(InternalError::skip_unreadable)
            .collect()
    }

    /// Returns the entries of a page of an ordered index, including the unreadable ones.
    pub async fn range<T: DeserializeOwned>(
        &self,
        range: &IndexRange,
        now: Timestamp,
    ) -> Result<Vec<Indexed<T>>, InternalError> {
        let loaded = self.store.range(range, now).await?;
        Ok(self.open_indexed(range, loaded))
    }

    /// Like [`Self::range`], with all following pages.
    pub async fn range_all<T: DeserializeOwned>(
        &self,
        range: &IndexRange,
        now: Timestamp,
    ) -> Result<Vec<Indexed<T>>, InternalError> {
        let loaded = self.store.range_all(range.clone(), now).await?;
        Ok(self.open_indexed(range, loaded))
    }

    fn open_indexed<T: DeserializeOwned>(
        &self,
        range: &IndexRange,
        loaded: Vec<(String, LoadedRecord)>,
    ) -> Vec<Indexed<T>> {
        let mut entries = Vec::new();
        for (position, LoadedRecord { value, revision }) in loaded {
            let record = open(&self.sealer, &range.key(&position), &value);
            entries.push(Indexed { position, revision, record });
        }
        entries
    }

    /// Returns a page of an ordered index.
    ///
    /// # Errors
    /// Corrupt records are logged and skipped.
    pub async fn page<T: DeserializeOwned>(
        &self,
        range: &IndexRange,
        now: Timestamp,
    ) -> Result<Paged<T>, InternalError> {
        let entries = self.range(range, now).await?;
        let next = entries.last().filter(|_| entries.len() == range.limit).map(|entry| entry.position.clone());
        let mut items = Vec::new();
        for entry in entries {
            items.extend(InternalError::skip_unreadable(entry.record.map(Some))?);
        }
        Ok(Paged { items, next })
    }

    /// Returns up to `limit` of the newest entries of a log, newest first. An entry that is unreadable is returned as
    /// an error.
    pub async fn recent<T: DeserializeOwned>(
        &self,
        log: &RecordKey<T>,
        limit: usize,
        now: Timestamp,
    ) -> Result<Vec<Result<T, InternalError>>, InternalError> {
        let entries = self.store.recent(log, limit, now).await?;
        Ok(entries.iter().map(|sealed| self.open(log, sealed)).collect())
    }

    /// Appends an entry to a log. The log keeps only its newest `capacity` entries, and expires at `expires_at`.
    pub async fn append<T: Serialize>(
        &self,
        log: &RecordKey<T>,
        value: &T,
        capacity: usize,
        expires_at: Timestamp,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let value = self.seal(log, value)?;
        let entry = LogEntry { log: log.untyped(), value, capacity, expires_at: Some(expires_at) };
        Ok(self.store.append(entry, now).await?)
    }

    /// Deletes a record if it has this revision, so that at most one caller succeeds.
    pub async fn delete(
        &self,
        key: &Key,
        revision: Revision,
        now: Timestamp,
    ) -> Result<WriteOutcome<()>, InternalError> {
        Ok(self.store.delete(key, Expect::Revision(revision), now).await?)
    }

    /// Returns and deletes a record, so that at most one caller gets it.
    ///
    /// # Errors
    /// Fails if a record is unreadable.
    pub async fn take<T: DeserializeOwned>(
        &self,
        key: &RecordKey<T>,
        now: Timestamp,
    ) -> Result<Option<T>, InternalError> {
        self.store.take(key, now).await?.map(|sealed| self.open(key, &sealed)).transpose()
    }

    /// Decrypts and decodes a record that was loaded by another operation.
    ///
    /// # Errors
    /// [`InternalError::Unreadable`] if a record cannot be decrypted or decoded.
    pub fn decrypt_stored<T: DeserializeOwned>(
        &self,
        key: &RecordKey<T>,
        stored: &LoadedRecord,
    ) -> Result<(T, Revision), InternalError> {
        Ok((self.open(key, &stored.value)?, stored.revision))
    }

    /// Decrypts and decodes a raw record.
    ///
    /// # Errors
    /// [`InternalError::Unreadable`] if a record cannot be decrypted or decoded.
    pub fn open<T: DeserializeOwned>(&self, key: &RecordKey<T>, sealed: &[u8]) -> Result<T, InternalError> {
        open(&self.sealer, key, sealed).or_else(|error| match key.fallback() {
            Some(decode) => decode(&decrypt(&self.sealer, key, sealed)?).ok_or(error),
            None => Err(error),
        })
    }

    /// Decrypts and decodes a scan result. Returns `None` if it is not a record or is corrupt. Corruption is logged.
    ///
    /// # Errors
    /// See [`InternalError::skip_unreadable`].
    pub fn decrypt_scanned<T: DeserializeOwned>(&self, value: &StoredValue) -> Result<Option<T>, InternalError> {
        let Content::Record(record, _) = &value.content else { return Ok(None) };
        InternalError::skip_unreadable(open(&self.sealer, &value.key, &record.value).map(Some))
    }

    /// Re-encrypts a record with the newest master key.
    ///
    /// # Errors
    /// [`InternalError::Unreadable`] if a record cannot be decrypted or decoded.
    pub fn reseal(&self, key: &Key, sealed: &[u8]) -> Result<Vec<u8>, InternalError> {
        let plaintext = decrypt(&self.sealer, key, sealed)?;
        Ok(self.sealer.seal(key, &plaintext, &*self.entropy))
    }

    /// Encodes, encrypts and writes a record if the precondition `expect` holds.
    ///
    /// # Errors
    /// Fails if the record is too large.
    pub async fn write<T: Serialize>(
        &self,
        key: &RecordKey<T>,
        expect: Expect,
        value: &T,
        expires_at: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<WriteOutcome, InternalError> {
        let write = Write::new(key.untyped(), expect, self.seal(key, value)?, expires_at);
        Ok(self.store.write(write, now).await?)
    }

    /// Creates or replaces a record, without a condition.
    ///
    /// # Errors
    /// Fails if the record is too large.
    pub async fn put<T: Serialize>(
        &self,
        key: &RecordKey<T>,
        value: &T,
        expires_at: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let sealed = self.seal(key, value)?;
        Ok(self.store.put(key.untyped(), sealed, expires_at, now).await?)
    }

    /// Like [`Self::put`], but the write is [deferred](crate::port::Durability::Deferred): it is not flushed to disk at
    /// once, so a crash may lose it.
    ///
    /// # Errors
    /// Fails if the record is too large.
    pub async fn put_deferred<T: Serialize>(
        &self,
        key: &RecordKey<T>,
        value: &T,
        expires_at: Timestamp,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        let write = Write::new(key.untyped(), Expect::Anything, self.seal(key, value)?, Some(expires_at));
        Ok(self.store.commit(Commit::deferred(write), now).await.map(WriteOutcome::ignore_conflict)?)
    }

    /// Creates a record under a key that cannot be in use, such as one with a new random id.
    ///
    /// # Errors
    /// Fails if the record is too large, and with [`InternalError::Contended`] if it exists.
    pub async fn create<T: Serialize>(
        &self,
        key: &RecordKey<T>,
        value: &T,
        expires_at: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<(), InternalError> {
        match self.write(key, Expect::Absent, value, expires_at, now).await? {
            WriteOutcome::Done(_) => Ok(()),
            WriteOutcome::Conflict => Err(InternalError::Contended),
        }
    }

    /// Encodes and encrypts a record.
    ///
    /// # Errors
    /// Fails if the record exceeds the size limit of its key.
    pub fn seal<T: Serialize>(&self, key: &RecordKey<T>, value: &T) -> Result<Vec<u8>, InternalError> {
        seal(&self.sealer, key, value, &*self.entropy)
    }

    /// Encrypts a value like [`Self::seal`], and encodes the result as base64url for use in a cookie or a URL.
    ///
    /// # Errors
    /// Fails if the value exceeds the size limit of `purpose`.
    pub fn seal_text<T: Serialize>(&self, purpose: &RecordKey<T>, value: &T) -> Result<String, InternalError> {
        Ok(BASE64URL_NOPAD.encode(&self.seal(purpose, value)?))
    }

    /// Decrypts and decodes the result of [`Self::seal_text`].
    ///
    /// # Errors
    /// [`InternalError::Unreadable`] for any other text.
    pub fn open_text<T: DeserializeOwned>(&self, purpose: &RecordKey<T>, text: &str) -> Result<T, InternalError> {
        // Text that is not valid base64 is treated as an empty ciphertext, so that it fails in the same way as any
        // other forgery.
        self.open(purpose, &BASE64URL_NOPAD.decode(text.as_bytes()).unwrap_or_default())
    }
}

/// Decrypts and decodes a raw record.
///
/// # Errors
/// [`InternalError::Unreadable`] if a record cannot be decrypted or decoded.
pub fn open<T: DeserializeOwned>(sealer: &Sealer, key: &Key, sealed: &[u8]) -> Result<T, InternalError> {
    let plaintext = decrypt(sealer, key, sealed)?;
    // The decoder's error message is dropped, because it may quote the decrypted data, which would then end up in the
    // log.
    rmp_serde::from_slice(&plaintext).map_err(|_| unreadable(key, &"unsupported record format"))
}

/// Encodes and encrypts a record.
///
/// # Errors
/// Fails if the record exceeds the size limit of its key.
pub fn seal<T: Serialize>(
    sealer: &Sealer,
    key: &RecordKey<T>,
    value: &T,
    entropy: &dyn Entropy,
) -> Result<Vec<u8>, InternalError> {
    let plaintext = Zeroizing::new(rmp_serde::to_vec_named(value).map_err(|error| unreadable(key, &error))?);
    if plaintext.len() > key.max_bytes() {
        return Err(InternalError::TooLarge { name: key.name().to_owned(), bytes: plaintext.len() });
    }

    Ok(sealer.seal(key, &plaintext, entropy))
}

fn decrypt(sealer: &Sealer, key: &Key, sealed: &[u8]) -> Result<Zeroizing<Vec<u8>>, InternalError> {
    sealer.open(key, sealed).map_err(|error| unreadable(key, &error))
}

fn unreadable(key: &Key, reason: &dyn Display) -> InternalError {
    InternalError::Unreadable { name: key.name().to_owned(), reason: reason.to_string() }
}

/// A read-modify-write of one record with optimistic locking. On a conflict, the caller reloads and retries.
/// For more than one record, see [`Transaction`](super::Transaction).
///
/// ```text
/// let mut update = records.update(&key, now);
/// loop {
///     let mut api_key: ApiKeyRecord = update.load().await?.ok_or(MfaApiRefusal::InvalidCredentials)?;
///     api_key.disabled_at.get_or_insert(now);
///     if update.write(&api_key, None).await?.is_done() {
///         return Ok(());
///     }
/// }
/// ```
///
/// Nothing changes until [`write`](Self::write) or [`delete`](Self::delete) is called. The API does not take a closure
/// because the compiler cannot prove that a borrowing async closure's future is `Send`.
#[must_use]
pub struct Update<'a, T> {
    records: &'a Records,
    key: &'a RecordKey<T>,
    now: Timestamp,
    /// The precondition for the next write: the revision that was last loaded.
    expect: Expect,
    loads: u32,
}

impl<T> Update<'_, T> {
    /// Loads the record, or returns `None` if there is none.
    ///
    /// # Errors
    /// Fails with [`InternalError::Contended`] after [`MAX_WRITE_ATTEMPTS`] loads.
    pub async fn load(&mut self) -> Result<Option<T>, InternalError>
    where
        T: DeserializeOwned,
    {
        if self.loads == MAX_WRITE_ATTEMPTS {
            return Err(InternalError::Contended);
        }
        self.loads += 1;
        let loaded = self.records.load(self.key, self.now).await?;
        self.expect = loaded.as_ref().map_or(Expect::Absent, |(_, revision)| Expect::Revision(*revision));
        Ok(loaded.map(|(record, _)| record))
    }

    /// Writes the record, unless it has changed since it was loaded.
    ///
    /// # Errors
    /// Fails if the record is too large.
    pub async fn write(&self, value: &T, expires_at: Option<Timestamp>) -> Result<WriteOutcome, InternalError>
    where
        T: Serialize,
    {
        self.records.write(self.key, self.expect, value, expires_at, self.now).await
    }

    /// Deletes the record that was loaded, unless it has changed.
    pub async fn delete(&self) -> Result<WriteOutcome<()>, InternalError> {
        Ok(self.records.store.delete(self.key, self.expect, self.now).await?)
    }
}
