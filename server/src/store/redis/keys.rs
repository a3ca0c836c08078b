//! The names of keys in Redis: `postern:{slot}:kind:name`, where `postern:` is the configured prefix.

use std::borrow::Cow;
use std::sync::Arc;

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};
use postern_core::port::{Key, Lane};

/// The kind of a value, so that one [`Key`] can name a value of each kind.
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

/// Names the keys of a store. Several portals can share a Redis if each has a prefix of its own.
#[derive(Clone, Debug)]
pub(super) struct KeyNames(Arc<str>);

impl KeyNames {
    pub(super) fn new(prefix: &str) -> Self {
        Self(prefix.into())
    }

    pub(super) fn name(&self, kind: Kind, key: &Key) -> String {
        format!("{}{{{}}}:{}:{}", self.0, hash_tag(key.slot()), char::from(kind as u8), key.name())
    }

    /// Parses a key name. Returns `None` for keys of the job queue and of other applications.
    pub(super) fn parse(&self, name: &[u8]) -> Option<(Kind, Key)> {
        let name = std::str::from_utf8(name).ok()?.strip_prefix(&*self.0)?;
        let (hash_tag, rest) = name.strip_prefix('{')?.split_once('}')?;
        let (kind, name) = rest.strip_prefix(':')?.split_once(':')?;
        let kind = KINDS.into_iter().find(|known| kind.as_bytes() == [*known as u8])?;
        Some((kind, Key::new(slot(hash_tag)?, name)))
    }

    /// Returns the pattern that matches all keys of the store.
    pub(super) fn pattern(&self) -> String {
        format!("{}{{*", escape_glob(&self.0))
    }

    /// Returns the pattern of all records with a name. It also matches longer names with the same ending.
    pub(super) fn pattern_of_records(&self, name: &str) -> String {
        format!("{}}}:r:{}", self.pattern(), escape_glob(name))
    }

    /// Returns a key of the job queue.
    pub(super) fn queue(&self, name: &str) -> String {
        format!("{}{{queue}}:{name}", self.0)
    }

    /// Returns the key of a lane's schedule.
    pub(super) fn schedule(&self, lane: Lane) -> String {
        match lane {
            Lane::Urgent => self.queue("due"),
            Lane::Bulk => self.queue("due-bulk"),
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

/// Escapes a slot as a hash tag. A brace would end the tag early, so that two slots could collide. With an empty tag
/// Redis would hash the whole key, so that keys of one slot would end up on different nodes.
fn hash_tag(slot: &str) -> Cow<'_, str> {
    const RESERVED: &AsciiSet = &CONTROLS.add(b'{').add(b'}').add(b'%');
    if slot.is_empty() { "%".into() } else { utf8_percent_encode(slot, RESERVED).into() }
}

/// Returns the slot of a hash tag.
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
    fn slot_with_special_characters_round_trips_as_one_hash_tag() {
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
