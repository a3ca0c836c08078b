//! Redis key names, where `postern:` is the configured prefix:
//!
//! - `postern:{identity}/owner:kind:name` for identity data,
//! - `postern:{identity}/~slot:kind:name` for all other values,
//! - `postern:{identity}:queue:name` for the job queue,
//! - `postern:{identity}:commits` for the memory of replicas,
//! - `postern:{identity}:journal` and `postern:{identity}:journal-commits` for the journal,
//! - `postern:{identity}:reservation` and `postern:{identity}:reservation-queue` while transactions contend.
//!
//! `{identity}` is a literal hash tag, which puts all these keys on the same primary of a Redis Cluster. This makes
//! data loss detectable: if that primary loses data, it also loses its latest checkpoints, and Postern notices that
//! they are missing.

use std::borrow::Cow;
use std::sync::Arc;

use fred::util::redis_keyslot;
use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};
use postern_core::port::{Key, Lane, checkpoints_key};
use strum::{EnumIter, IntoEnumIterator as _};

const HASH_TAG: &str = "{identity}";

const RESERVED_IN_SLOT: &AsciiSet = &CONTROLS.add(b':').add(b'%');
const RESERVED_IN_OWNER: &AsciiSet = &RESERVED_IN_SLOT.add(b'~');

/// Returns the hash slot of all keys except those of sessions.
pub(super) fn data_slot() -> u16 {
    redis_keyslot(HASH_TAG.as_bytes())
}

/// The value type, which gives each type its own key namespace.
#[derive(Clone, Copy, Debug, EnumIter)]
#[repr(u8)]
pub(super) enum Kind {
    Record = b'r',
    Count = b'c',
    Window = b'w',
    Log = b'l',
    Tally = b't',
}

/// Builds and parses Redis key names. Deployments can share a Redis by using different prefixes.
#[derive(Clone, Debug)]
pub(super) struct KeyNames {
    prefix: Arc<str>,
}

impl KeyNames {
    pub(super) fn new(prefix: &str) -> Self {
        Self { prefix: prefix.into() }
    }

    pub(super) fn prefix(&self) -> &str {
        &self.prefix
    }

    pub(super) fn name(&self, kind: Kind, key: &Key) -> String {
        self.format(char::from(kind as u8), key)
    }

    /// Returns the name of the sorted set that holds the positions of an ordered index.
    pub(super) fn index(&self, slot: &str, index: &str) -> String {
        self.format('i', &Key::new(slot, index))
    }

    fn format(&self, kind: char, key: &Key) -> String {
        let (separator, owner) = match key.identity_owner() {
            Some(owner) => ("/", utf8_percent_encode(owner, RESERVED_IN_OWNER)),
            None => ("/~", utf8_percent_encode(key.slot(), RESERVED_IN_SLOT)),
        };
        [&*self.prefix, HASH_TAG, separator, &Cow::from(owner), ":", &kind.to_string(), ":", key.name()].concat()
    }

    /// Parses a key name. Returns `None` for keys of indexes, of the job queue and of other applications.
    pub(super) fn parse(&self, name: &str) -> Option<(Kind, Key)> {
        let name = name.strip_prefix(&*self.prefix)?.strip_prefix(HASH_TAG)?.strip_prefix('/')?;
        let (owner, rest) = name.split_once(':')?;
        let (letter, name) = rest.split_once(':')?;
        let kind = Kind::iter().find(|kind| letter.as_bytes() == [*kind as u8])?;

        let slot = match owner.strip_prefix('~') {
            Some(slot) => unescape(slot)?.into_owned(),
            None => Key::identity_slot(unescape(owner)?),
        };
        Some((kind, Key::new(slot, name)))
    }

    /// Returns a `SCAN` pattern that matches all of this store's keys.
    pub(super) fn pattern(&self) -> String {
        format!("{}{{*", escape_glob(&self.prefix))
    }

    /// Returns a `SCAN` pattern for records called `name`. It may yield false positives.
    pub(super) fn record_pattern(&self, name: &str) -> String {
        format!("{}:r:{}{}", self.pattern(), escape_glob(name), if name.ends_with('/') { "*" } else { "" })
    }

    /// Returns the key of the hash that remembers replicas (see `replicas.rs`).
    pub(super) fn replica_memory(&self) -> String {
        format!("{}{HASH_TAG}:commits", self.prefix)
    }

    /// Returns the journal's hash, its list and the log of checkpoints (see `scripts/journal_state.lua`).
    pub(super) fn journal(&self) -> [String; 3] {
        let hash = format!("{}{HASH_TAG}:journal", self.prefix);
        let list = format!("{hash}-commits");
        [hash, list, self.name(Kind::Log, &checkpoints_key())]
    }

    /// Returns how the name of every [unbacked](Key::is_unbacked) value begins.
    pub(super) fn unbacked(&self) -> String {
        format!("{}{HASH_TAG}/~{}", self.prefix, utf8_percent_encode(&Key::unbacked_slot(""), RESERVED_IN_SLOT))
    }

    /// Returns the key that lists the reserved records.
    pub(super) fn reservation(&self) -> String {
        format!("{}{HASH_TAG}:reservation", self.prefix)
    }

    /// Returns the key that lists the requests for a reservation.
    pub(super) fn reservation_queue(&self) -> String {
        format!("{}{HASH_TAG}:reservation-queue", self.prefix)
    }

    /// Returns the record that says how keys are named. It is missing or `11` if they have the names of this module.
    pub(super) fn layout_marker(&self) -> String {
        format!("{}{{postern}}:r:version", self.prefix)
    }

    /// Returns an unused key in the same hash slot as the key `name`, which may be a session's key. A dummy write to it
    /// lets `WAIT` confirm earlier reads (see `replication.rs`).
    pub(super) fn barrier(&self, name: &str) -> String {
        let hash_tag = name.split(['{', '}']).nth(1).unwrap_or(name);
        format!("{}{{{hash_tag}}}:barrier", self.prefix)
    }

    /// Returns a Redis key in the job queue namespace.
    pub(super) fn queue(&self, name: &str) -> String {
        format!("{}{HASH_TAG}:queue:{name}", self.prefix)
    }

    /// Returns the Redis key of the sorted set that schedules jobs with this priority.
    pub(super) fn schedule(&self, lane: Lane) -> String {
        match lane {
            Lane::Urgent => self.queue("due"),
            Lane::Notification => self.queue("due-bulk"),
            Lane::Logout => self.queue("due-logout"),
            Lane::FollowUp => self.queue("due-follow-up"),
            Lane::Invitation => self.queue("due-mass"),
            Lane::Service => self.queue("due-service"),
            Lane::Held => self.queue("due-held"),
        }
    }
}

/// Escapes the special characters of Redis glob patterns.
fn escape_glob(text: &str) -> String {
    let mut pattern = String::with_capacity(text.len());
    for character in text.chars() {
        if matches!(character, '*' | '?' | '[' | ']' | '^' | '-' | '\\') {
            pattern.push('\\');
        }
        pattern.push(character);
    }
    pattern
}

fn unescape(text: &str) -> Option<Cow<'_, str>> {
    percent_decode_str(text).decode_utf8().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_data_is_in_the_same_hash_slot() {
        let keys = KeyNames::new("postern:");
        for (slot, name) in [
            ("a", "postern:{identity}/~a:r:x"),
            ("::1/64", "postern:{identity}/~%3A%3A1/64:r:x"),
            ("{~%}", "postern:{identity}/~{~%25}:r:x"),
        ] {
            let key = Key::new(slot, "x");

            assert_eq!(keys.name(Kind::Record, &key), name);
            assert_eq!(redis_keyslot(name.as_bytes()), data_slot());
            assert!(matches!(keys.parse(name), Some((Kind::Record, parsed)) if parsed == key), "{name}");
        }
    }

    #[test]
    fn barrier_is_in_the_hash_slot_of_its_key() {
        let keys = KeyNames::new("postern:");
        let slot = |name: &str| redis_keyslot(name.as_bytes());
        for name in ["postern:{identity}/{ada}:r:x", "postern:{a}:r:x", "AAAAAAAAAAAAAAAAAAAAAA"] {
            assert_eq!(slot(&keys.barrier(name)), slot(name), "{name}");
        }
    }

    #[test]
    fn identity_data_and_the_queue_share_a_hash_tag() {
        let keys = KeyNames::new("postern:");

        for (owner, name) in [
            ("ada", "postern:{identity}/ada:r:x"),
            ("", "postern:{identity}/:r:x"),
            ("~a", "postern:{identity}/%7Ea:r:x"),
            ("a:r", "postern:{identity}/a%3Ar:r:x"),
            ("{%3A}", "postern:{identity}/{%253A}:r:x"),
        ] {
            let key = Key::new(Key::identity_slot(owner), "x");
            assert_eq!(keys.name(Kind::Record, &key), name);
            assert!(matches!(keys.parse(name), Some((Kind::Record, parsed)) if parsed == key), "{name}");
        }

        let index = keys.index(&Key::identity_slot("ada"), "x");
        assert_eq!(index, "postern:{identity}/ada:i:x");

        let job = keys.queue("job:1");
        assert_eq!(job, "postern:{identity}:queue:job:1");
        assert!(keys.parse(&index).is_none() && keys.parse(&job).is_none());
    }
}
