//! Store keys that know the type of their value.

use std::fmt;
use std::marker::PhantomData;
use std::ops::Deref;

use crate::port::Key;

/// The key of an encrypted value of type `T`. Each feature builds its keys in its `tables.rs`, which thereby lists what
/// the feature stores, and the compiler checks every read and write against that list.
pub struct RecordKey<T> {
    key: Key,
    value_type: PhantomData<fn(T) -> T>,
}

impl<T> RecordKey<T> {
    /// See [`Key::new`].
    pub fn new(slot: impl fmt::Display, name: impl fmt::Display) -> Self {
        Self::of(Key::new(slot, name))
    }

    /// See [`Key::ordered`].
    pub fn ordered(slot: impl fmt::Display, index: impl fmt::Display, position: impl fmt::Display) -> Self {
        Self::of(Key::ordered(slot, index, position))
    }

    /// Declares that `key` holds a `T`.
    pub const fn of(key: Key) -> Self {
        Self { key, value_type: PhantomData }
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
        Self::of(self.untyped())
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
