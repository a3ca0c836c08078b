//! Store keys that know the type and the size limit of their value.

#![expect(clippy::disallowed_methods, reason = "defines the constructors of keys")]

use std::fmt;

use derive_more::Deref;

use crate::port::Key;

/// The number of bytes in a kibibyte, for size limits.
pub const KIB: usize = 1024;

/// The key of an encrypted value of type `T`.
///
/// Each feature builds its keys in its own `tables.rs`. That file therefore lists everything that the feature stores,
/// and the compiler checks the type of every read and write against it.
///
/// Every constructor takes the [size limit](Self::max_bytes) of the value.
#[derive(Deref)]
pub struct RecordKey<T> {
    #[deref]
    key: Key,
    max_bytes: usize,
    fallback: Option<Decoder<T>>,
}

type Decoder<T> = fn(&[u8]) -> Option<T>;

impl<T> RecordKey<T> {
    /// Creates the key of a record from its slot and its name, as [`Key::new`] does.
    pub fn new(slot: impl fmt::Display, name: impl fmt::Display, max_bytes: usize) -> Self {
        Self::of(Key::new(slot, name), max_bytes)
    }

    /// Creates the key of a record in an ordered index, as [`Key::ordered`] does.
    pub fn ordered(
        slot: impl fmt::Display,
        index: impl fmt::Display,
        position: impl fmt::Display,
        max_bytes: usize,
    ) -> Self {
        Self::of(Key::ordered(slot, index, position), max_bytes)
    }

    /// Declares that `key` holds a `T`.
    pub const fn of(key: Key, max_bytes: usize) -> Self {
        Self { key, max_bytes, fallback: None }
    }

    /// Adds a decoder for the decrypted values that do not decode as a `T`. It is for records that no upgrade can
    /// rewrite.
    #[must_use]
    pub const fn with_fallback(mut self, decode: Decoder<T>) -> Self {
        self.fallback = Some(decode);
        self
    }

    pub(super) const fn fallback(&self) -> Option<Decoder<T>> {
        self.fallback
    }

    /// Returns the maximum size of the encoded value in bytes. Encryption adds another 45 bytes.
    ///
    /// The limit is chosen so that any value with valid fields fits. Writing a larger value is therefore an internal
    /// error.
    pub const fn max_bytes(&self) -> usize {
        self.max_bytes
    }

    /// Returns the key without its type and size limit, as the `Store` trait takes it.
    pub fn untyped(&self) -> Key {
        self.key.clone()
    }
}

impl<T> Clone for RecordKey<T> {
    fn clone(&self) -> Self {
        Self { key: self.untyped(), ..*self }
    }
}

impl<T> PartialEq for RecordKey<T> {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl<T> fmt::Debug for RecordKey<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.key, f)
    }
}
