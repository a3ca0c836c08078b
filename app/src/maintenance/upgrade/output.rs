//! Decrypts old values, and collects the new ones.

use postern_core::engine::{InternalError, records};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Entropy, Key, LoadedRecord, Revision, StoredValue};
use postern_core::seal::{LookupKey, Sealer};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A conversion in progress.
pub(super) struct Output<'a> {
    pub sealer: &'a Sealer,
    pub entropy: &'a (dyn Entropy + 'static),
    pub lookup: &'a LookupKey,
    /// The time at which the old values were current.
    pub as_of: Timestamp,
    pub values: Vec<StoredValue>,
    /// What the operator must be told.
    pub problems: Vec<String>,
}

impl Output<'_> {
    /// Decrypts and decodes a record. Returns `None` if it is unreadable.
    pub fn open<T: DeserializeOwned>(&self, value: &StoredValue) -> Option<T> {
        let Content::Record(record, _) = &value.content else { return None };
        records::open(self.sealer, &value.key, &record.value).ok()
    }

    pub fn put<T: Serialize>(
        &mut self,
        key: &Key,
        record: &T,
        expires_at: Option<Timestamp>,
    ) -> Result<(), InternalError> {
        let value = records::seal(self.sealer, key, record, self.entropy)?;
        let content = Content::Record(LoadedRecord { value, revision: Revision(0) }, expires_at);
        self.values.push(StoredValue { key: key.clone(), content });
        Ok(())
    }

    /// Moves a value to another key. The key is part of the encryption, so it is encrypted again.
    pub fn relocate(&mut self, mut value: StoredValue, to: Key) {
        let ciphertexts = match &mut value.content {
            Content::Record(record, _) => std::slice::from_mut(&mut record.value),
            Content::Log(entries, _) => entries.as_mut_slice(),
            Content::Attempts(..) | Content::Sum(_) => &mut [],
        };
        let mut is_readable = true;
        for ciphertext in ciphertexts {
            match self.sealer.open(&value.key, ciphertext) {
                Ok(plaintext) => *ciphertext = self.sealer.seal(&to, &plaintext, self.entropy),
                Err(_) => is_readable = false,
            }
        }
        if is_readable {
            self.values.push(StoredValue { key: to, content: value.content });
        } else {
            self.keep_unreadable(value, to);
        }
    }

    /// Moves an unreadable value as it is. Leaving it out would free the address or the name that it blocks.
    pub fn keep_unreadable(&mut self, value: StoredValue, to: Key) {
        self.problems.push(format!("{} is unreadable, and stays so", value.key));
        self.values.push(StoredValue { key: to, content: value.content });
    }
}

/// Returns when a record expires.
pub(super) const fn expiry(value: &StoredValue) -> Option<Timestamp> {
    if let Content::Record(_, expires_at) = &value.content { *expires_at } else { None }
}
