//! The records that were used last, decrypted and decoded. A record is loaded every time, so each change counts at once.
//! Only while its bytes are the same, it is not opened again: that is most of the work for a request of the gate.

use std::hash::{BuildHasher as _, RandomState};
use std::sync::{Mutex, PoisonError};

use postern_core::port::Key;

/// How many records are kept at most.
const SLOTS: usize = 1024;

/// The maximum size of a record that is kept, in bytes.
const MAX_BYTES: usize = 4096;

/// A cache for opened records of one type. Each key has one slot, which it shares with others.
pub(crate) struct RecordCache<T> {
    slots: Box<[Mutex<Option<Entry<T>>>]>,
    hasher: RandomState,
}

struct Entry<T> {
    key: Key,
    sealed: Vec<u8>,
    content: T,
}

impl<T> Default for RecordCache<T> {
    fn default() -> Self {
        Self { slots: (0..SLOTS).map(|_| Mutex::default()).collect(), hasher: RandomState::new() }
    }
}

impl<T: Clone> RecordCache<T> {
    /// Returns the content of a record, if exactly these bytes were opened at this key before.
    pub fn get(&self, key: &Key, sealed: &[u8]) -> Option<T> {
        self.with_slot(key, |slot| {
            let entry = slot.as_ref().filter(|entry| entry.sealed == sealed && entry.key == *key)?;
            Some(entry.content.clone())
        })
    }

    /// Keeps an opened record in place of an earlier one, unless it is large.
    pub fn keep(&self, key: &Key, sealed: Vec<u8>, content: &T) {
        if sealed.len() <= MAX_BYTES {
            let entry = Entry { key: key.clone(), sealed, content: content.clone() };
            self.with_slot(key, |slot| *slot = Some(entry));
        }
    }

    /// Removes a record from memory.
    pub fn forget(&self, key: &Key) {
        self.with_slot(key, |slot| slot.take_if(|entry| entry.key == *key).is_some());
    }

    fn with_slot<R: Default>(&self, key: &Key, access: impl FnOnce(&mut Option<Entry<T>>) -> R) -> R {
        let at = self.hasher.hash_one(key) % SLOTS as u64;
        let slot = usize::try_from(at).ok().and_then(|at| self.slots.get(at));
        slot.map_or_else(R::default, |slot| access(&mut slot.lock().unwrap_or_else(PoisonError::into_inner)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_last_bytes_at_same_key_are_known() {
        let cache = RecordCache::default();
        let (ada, bob) = (Key::new("ada", "holder"), Key::new("bob", "holder"));
        cache.keep(&ada, vec![1], &"Ada");
        assert_eq!(cache.get(&ada, &[1]), Some("Ada"));
        // A thief who writes to the store may copy one account's record over another's.
        assert_eq!((cache.get(&bob, &[1]), cache.get(&ada, &[2])), (None, None));
        cache.keep(&ada, vec![2], &"Eve");
        assert_eq!((cache.get(&ada, &[2]), cache.get(&ada, &[1])), (Some("Eve"), None));
        cache.forget(&ada);
        assert_eq!(cache.get(&ada, &[2]), None);
    }

    #[test]
    fn number_and_size_of_records_are_bounded() {
        let cache = RecordCache::default();
        let keys: Vec<Key> = (0..2 * SLOTS).map(|number| Key::new(number, "holder")).collect();
        for key in &keys {
            cache.keep(key, vec![0; MAX_BYTES], &());
        }
        assert!(cache.get(&keys[2 * SLOTS - 1], &[0; MAX_BYTES]).is_some());
        assert!(keys.iter().filter(|key| cache.get(key, &[0; MAX_BYTES]).is_some()).count() <= SLOTS);
        cache.keep(&keys[0], vec![0; MAX_BYTES + 1], &());
        assert!(cache.get(&keys[0], &[0; MAX_BYTES + 1]).is_none());
    }
}
