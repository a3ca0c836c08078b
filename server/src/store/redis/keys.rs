//! Redis key format: `postern:{slot}:kind:name`, where `postern:` is the configured prefix.

use std::borrow::Cow;
use std::sync::Arc;

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};
use postern_core::port::{Key, Lane};

/// The value type, which gives each type its own key namespace.
#[derive(Clone, Copy, Debug)]
#[repr(u8)]
pub(super) enum Kind {
    Record = b'r',
    Count = b'c',
    Window = b'w',
    Log = b'l',
    Tally = b't',
}

const KINDS: [Kind; 5] = [Kind::Record, Kind::Count, Kind::Window, Kind::Log, Kind::Tally];

/// Builds and parses Redis key names. Deployments can share a Redis by using different prefixes.
#[derive(Clone, Debug)]
pub(super) struct KeyNames(Arc<str>);

impl KeyNames {
    pub(super) fn new(prefix: &str) -> Self {
        Self(prefix.into())
    }

    pub(super) fn prefix(&self) -> &str {
        &self.0
    }

    pub(super) fn name(&self, kind: Kind, key: &Key) -> String {
        format!("{}{{{}}}:{}:{}", self.0, hash_tag(key.slot()), char::from(kind as u8), key.name())
    }

    /// Returns the name of the sorted set that holds the positions of an ordered index.
    pub(super) fn index(&self, slot: &str, index: &str) -> String {
        format!("{}{{{}}}:i:{index}", self.0, hash_tag(slot))
    }

    /// Returns the name of the sorted set that lists `key`, if it is an ordered key.
    pub(super) fn index_of(&self, key: &Key) -> Option<String> {
        key.index_position().map(|(index, _)| self.index(key.slot(), index))
    }

    /// Parses a key name. Returns `None` for keys of indexes, of the job queue and of other applications.
    pub(super) fn parse(&self, name: &[u8]) -> Option<(Kind, Key)> {
        let name = std::str::from_utf8(name).ok()?.strip_prefix(&*self.0)?;
        let (hash_tag, rest) = name.strip_prefix('{')?.split_once('}')?;
        let (kind, name) = rest.strip_prefix(':')?.split_once(':')?;
        let kind = KINDS.into_iter().find(|known| kind.as_bytes() == [*known as u8])?;
        Some((kind, Key::new(slot(hash_tag)?, name)))
    }

    /// Returns a `SCAN` pattern that matches all of this store's keys.
    pub(super) fn pattern(&self) -> String {
        format!("{}{{*", escape_glob(&self.0))
    }

    /// Returns a `SCAN` pattern for records called `name`. It may yield false positives.
    pub(super) fn record_pattern(&self, name: &str) -> String {
        format!("{}}}:r:{}", self.pattern(), escape_glob(name))
    }

    /// Returns a Redis key in the job queue namespace.
    pub(super) fn queue(&self, name: &str) -> String {
        format!("{}{{queue}}:{name}", self.0)
    }

    /// Returns the Redis key of the sorted set that schedules jobs with this priority.
    pub(super) fn schedule(&self, lane: Lane) -> String {
        match lane {
            Lane::Urgent => self.queue("due"),
            Lane::Bulk => self.queue("due-bulk"),
            Lane::Logout => self.queue("due-logout"),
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
}
