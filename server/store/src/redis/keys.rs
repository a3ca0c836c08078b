//! Redis key names, where `postern:` is the configured prefix and the braces enclose the hash tag:
//!
//! - `postern:{identity}/owner:kind:name` for identity data,
//! - `postern:{identity}:queue:name` for the job queue,
//! - `postern:{identity}:commits` for the commit counter,
//! - `postern:{identity}:reservation` and `postern:{identity}:reservation-queue` while transactions contend,
//! - `postern:{slot}:kind:name` for everything else.

use std::borrow::Cow;
use std::sync::Arc;

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};
use postern_core::port::{IDENTITY, Key, Lane};
use strum::{EnumIter, IntoEnumIterator as _};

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
        const RESERVED: &AsciiSet = &CONTROLS.add(b':').add(b'%');
        let prefix = &*self.prefix;
        let kind = &*kind.to_string();
        match key.identity_owner() {
            Some(owner) => {
                let owner = Cow::from(utf8_percent_encode(owner, RESERVED));
                [prefix, "{", IDENTITY, "}/", &owner, ":", kind, ":", key.name()].concat()
            }
            None => [prefix, "{", &hash_tag(key.slot()), "}:", kind, ":", key.name()].concat(),
        }
    }

    /// Parses a key name. Returns `None` for keys of indexes, of the job queue and of other applications.
    pub(super) fn parse(&self, name: &[u8]) -> Option<(Kind, Key)> {
        let name = std::str::from_utf8(name).ok()?.strip_prefix(&*self.prefix)?;
        let (hash_tag, rest) = name.strip_prefix('{')?.split_once('}')?;
        let (owner, rest) = rest.split_once(':')?;
        let (kind, name) = rest.split_once(':')?;
        let kind = Kind::iter().find(|known| kind.as_bytes() == [*known as u8])?;
        let slot = if owner.is_empty() {
            slot(hash_tag)?
        } else {
            let owner = owner.strip_prefix('/').filter(|_| hash_tag == IDENTITY)?;
            Key::identity_slot(percent_decode_str(owner).decode_utf8().ok()?)
        };
        Some((kind, Key::new(slot, name)))
    }

    /// Returns a `SCAN` pattern that matches all of this store's keys.
    pub(super) fn pattern(&self) -> String {
        format!("{}{{*", escape_glob(&self.prefix))
    }

    /// Returns a `SCAN` pattern for records called `name`. It may yield false positives.
    pub(super) fn record_pattern(&self, name: &str) -> String {
        format!("{}:r:{}", self.pattern(), escape_glob(name))
    }

    /// Returns the key that counts the commits to identity data.
    pub(super) fn commit_counter(&self) -> String {
        format!("{}{{{IDENTITY}}}:commits", self.prefix)
    }

    /// Returns the key that lists the reserved records.
    pub(super) fn reservation(&self) -> String {
        format!("{}{{{IDENTITY}}}:reservation", self.prefix)
    }

    /// Returns the key that lists the requests for a reservation.
    pub(super) fn reservation_queue(&self) -> String {
        format!("{}{{{IDENTITY}}}:reservation-queue", self.prefix)
    }

    /// Returns an unused key in the hash slot of `name`, which may be that of a session.
    pub(super) fn barrier(&self, name: &str) -> String {
        let hash_tag = name.split(['{', '}']).nth(1).unwrap_or(name);
        format!("{}{{{hash_tag}}}:barrier", self.prefix)
    }

    /// Returns a Redis key in the job queue namespace.
    pub(super) fn queue(&self, name: &str) -> String {
        format!("{}{{{IDENTITY}}}:queue:{name}", self.prefix)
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

/// Encodes a store partition (slot) as a Redis Cluster hash tag. Braces are escaped to prevent collisions, and the tag
/// is never empty, because Redis would then hash the entire key.
fn hash_tag(slot: &str) -> Cow<'_, str> {
    const RESERVED: &AsciiSet = &CONTROLS.add(b'{').add(b'}').add(b'%');
    if slot.is_empty() { "%".into() } else { utf8_percent_encode(slot, RESERVED).into() }
}

/// Inverse of [`hash_tag`].
fn slot(hash_tag: &str) -> Option<String> {
    if hash_tag == "%" {
        return Some(String::new());
    }
    percent_decode_str(hash_tag).decode_utf8().ok().map(Into::into)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hash_tag_escaping_round_trips_special_characters() {
        let keys = KeyNames::new("postern:");
        let names = ["", "a", "}", "{", "a}b", "%", "%7D"].map(|slot| keys.name(Kind::Record, &Key::new(slot, "x")));
        assert_eq!(
            names,
            [
                "postern:{%}:r:x",
                "postern:{a}:r:x",
                "postern:{%7D}:r:x",
                "postern:{%7B}:r:x",
                "postern:{a%7Db}:r:x",
                "postern:{%25}:r:x",
                "postern:{%257D}:r:x"
            ]
        );
        for (slot, name) in ["", "a", "}", "{", "a}b", "%", "%7D"].into_iter().zip(names) {
            assert!(matches!(keys.parse(name.as_bytes()), Some((Kind::Record, key)) if key == Key::new(slot, "x")));
        }
    }

    #[test]
    fn barrier_is_in_the_hash_slot_of_its_key() {
        let keys = KeyNames::new("postern:");
        let slot = |name: &str| fred::util::redis_keyslot(name.as_bytes());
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
            ("a:r", "postern:{identity}/a%3Ar:r:x"),
            ("{%3A}", "postern:{identity}/{%253A}:r:x"),
        ] {
            let key = Key::new(Key::identity_slot(owner), "x");
            assert_eq!(keys.name(Kind::Record, &key), name);
            assert!(matches!(keys.parse(name.as_bytes()), Some((Kind::Record, parsed)) if parsed == key), "{name}");
        }
        let index = keys.index(&Key::identity_slot("ada"), "x");
        assert_eq!(index, "postern:{identity}/ada:i:x");
        let job = keys.queue("job:1");
        assert_eq!(job, "postern:{identity}:queue:job:1");
        assert!(keys.parse(index.as_bytes()).is_none() && keys.parse(job.as_bytes()).is_none());
    }
}
