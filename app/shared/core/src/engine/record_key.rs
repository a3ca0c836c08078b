//! Store keys that know the type and the size limit of their value.

#![expect(clippy::disallowed_methods, reason = "defines the constructors of keys")]

use std::fmt;
use std::marker::PhantomData;
use std::ops::Deref;

use crate::port::Key;

/// The number of bytes in a kibibyte, for size limits.
pub const KIB: usize = 1024;

/// The key of an encrypted value of type `T`. Each feature builds its keys in its `tables.rs`, which thereby lists what
/// the feature stores, and the compiler checks every read and write against that list.
///
/// Every constructor takes the [size limit](Self::max_bytes) of the value.
pub struct RecordKey<T> {
    key: Key,
    max_bytes: usize,
    value_type: PhantomData<fn(T) -> T>,
}

impl<T> RecordKey<T> {
    /// See [`Key::new`].
    pub fn new(slot: impl fmt::Display, name: impl fmt::Display, max_bytes: usize) -> Self {
        Self::of(Key::new(slot, name), max_bytes)
    }

    /// See [`Key::ordered`].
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
        Self { key, max_bytes, value_type: PhantomData }
    }

    /// Returns the maximum size of the encoded value before encryption, which adds 45 bytes. It follows from the limits
    /// on the value's fields, so writing a larger one is an internal error.
    pub const fn max_bytes(&self) -> usize {
        self.max_bytes
    }

    /// Returns the key for the store port.
    pub fn untyped(&self) -> Key {
        self.key.clone()
    }
}

impl<T> Deref for RecordKey<T> {
    type Target = Key;

    fn deref(&self) -> &Key {
        &self.key
    }
}

impl<T> Clone for RecordKey<T> {
    fn clone(&self) -> Self {
        Self::of(self.untyped(), self.max_bytes)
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
