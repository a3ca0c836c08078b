//! Validated vault input types. The server treats them as opaque, length-limited strings.

use std::collections::BTreeMap;

use postern_core::model::Secret;
use postern_core::model::typed_text::overrides_direction;
use serde::{Deserialize, Serialize};

/// The maximum number of entries in a vault.
pub const MAX_ENTRIES: usize = 1_000;

/// The maximum lengths, in characters, of a user hash (the credential of a vault), of an encrypted entry and of an
/// entry's name.
const MAX_HASH_LEN: usize = 128;
const MAX_ENTRY_LEN: usize = 4096;
const MAX_NAME_LEN: usize = 512;

/// Serialization overhead of an entry, in bytes.
const ENCODING_OVERHEAD: usize = 32;
/// How many bytes of the storage quota each entry uses in addition to its ciphertext and its name.
const ENTRY_OVERHEAD: usize = 256;
/// For the storage quota, an entry's size is rounded up to a multiple of this many bytes. Small edits, such as
/// incrementing an HOTP counter, then rarely need more quota.
const USAGE_GRANULARITY: usize = 256;

/// The API field that failed validation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidText {
    /// The `X-User-Hash` header is not a valid [`UserHash`].
    #[error("a user hash must have 1 to {MAX_HASH_LEN} printable ASCII characters")]
    UserHash,
    /// The `enc_secret` field is not a valid [`EncSecret`].
    #[error("an entry must have 1 to {MAX_ENTRY_LEN} printable ASCII characters")]
    EncSecret,
    /// The `replaces` field is not a valid [`EncSecret`].
    #[error("an entry must have 1 to {MAX_ENTRY_LEN} printable ASCII characters")]
    Replaces,
    /// The `name` field is not a valid [`Name`].
    #[error(
        "a name must have at most {MAX_NAME_LEN} characters, without control characters or bidirectional overrides"
    )]
    Name,
    /// The `totps` array has more than [`MAX_ENTRIES`] items.
    #[error("at most {MAX_ENTRIES} entries are allowed in one request")]
    Totps,
    /// A replacement would give two entries the same [`EncSecret`].
    #[error("a vault cannot have the same entry twice")]
    Replace,
}

fn is_printable(text: &str, max_len: usize) -> bool {
    (1..=max_len).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic())
}

/// A bearer credential that identifies a vault and grants read and write access.
#[derive(Clone, Debug)]
pub struct UserHash(Secret<String>);

impl UserHash {
    /// Validates the value of the `X-User-Hash` header.
    ///
    /// # Errors
    ///
    /// The text is not 1 to 128 printable ASCII characters.
    pub fn parse(text: &str) -> Result<Self, InvalidText> {
        if is_printable(text, MAX_HASH_LEN) { Ok(Self(text.to_owned().into())) } else { Err(InvalidText::UserHash) }
    }

    pub(super) fn expose(&self) -> &str {
        self.0.expose()
    }
}

/// A vault entry's ciphertext, encrypted client-side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct EncSecret(Secret<String>);

impl EncSecret {
    /// Validates the length and characters of a ciphertext. The server cannot check whether it decrypts.
    ///
    /// # Errors
    ///
    /// The text is not 1 to 4,096 printable ASCII characters.
    pub fn parse(text: String) -> Result<Self, InvalidText> {
        if is_printable(&text, MAX_ENTRY_LEN) { Ok(Self(text.into())) } else { Err(InvalidText::EncSecret) }
    }

    /// Returns the ciphertext exactly as the client sent it. Do not log the result.
    pub fn expose(&self) -> &str {
        self.0.expose()
    }
}

/// The name of an entry, in clear text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Name(Secret<String>);

impl Name {
    /// Validates the name of an entry. An empty name is allowed.
    ///
    /// # Errors
    ///
    /// The text has more than 512 characters, a control character or a bidirectional override.
    pub fn parse(text: String) -> Result<Self, InvalidText> {
        // Names get no Unicode normalisation, so that clients read back exactly the name they sent.
        let is_forbidden = |c: char| c.is_control() || overrides_direction(c);
        let is_valid = text.chars().count() <= MAX_NAME_LEN && !text.chars().any(is_forbidden);
        if is_valid { Ok(Self(text.into())) } else { Err(InvalidText::Name) }
    }

    /// Returns the name exactly as the client sent it. Do not log the result.
    pub fn expose(&self) -> &str {
        self.0.expose()
    }
}

/// One encrypted OTP secret in a vault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The ciphertext, which also identifies the entry within its vault.
    pub enc_secret: EncSecret,
    /// An optional label that the server can read, as sent by the `open2fa` CLI.
    pub name: Option<Name>,
}

/// A request to replace a vault entry.
#[derive(Clone, Debug)]
pub struct Replacement {
    /// The current ciphertext of the entry. The request fails if no entry has this ciphertext.
    pub replaces: EncSecret,
    /// The new ciphertext.
    pub enc_secret: EncSecret,
    /// The new name, or `None` to keep the current one.
    pub name: Option<Name>,
}

/// A request to change several entries of a vault in one step.
#[derive(Clone, Debug, Default)]
pub struct Changes {
    /// The version of the vault to which the changes apply. `None` if the vault must not exist yet.
    pub version: Option<String>,
    /// The new entry for each position, counted from 0. `None` removes the entry.
    pub updates: BTreeMap<usize, Option<Entry>>,
    /// The entries to append.
    pub additions: Vec<Entry>,
}

impl Entry {
    /// Returns an upper bound on the entry's serialized size, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let name = self.name.as_ref().map_or(0, |name| name.expose().len());
        ENCODING_OVERHEAD + self.enc_secret.expose().len() + name
    }

    /// Returns how many bytes the entry counts against the storage quota.
    pub(super) fn usage(&self) -> u64 {
        let bytes = (ENTRY_OVERHEAD - ENCODING_OVERHEAD + self.bytes()).next_multiple_of(USAGE_GRANULARITY);
        u64::try_from(bytes).unwrap_or(u64::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Also checks the user hash that identifies a vault, which must obey the same rule.
    #[test]
    fn ciphertext_is_rejected_unless_it_is_printable_ascii_within_the_length_limit() {
        for (max_len, is_valid) in [
            (128, (|text| UserHash::parse(&text).is_ok()) as fn(String) -> bool),
            (4096, |text| EncSecret::parse(text).is_ok()),
        ] {
            assert!(is_valid("!".to_owned()) && is_valid("~".repeat(max_len)));
            assert!(!is_valid("~".repeat(max_len + 1)), "{max_len}");
            for invalid in ["", " ", "a b", "a\n", "\0", "\u{7f}", "é", "１"] {
                assert!(!is_valid(invalid.to_owned()), "{invalid:?}");
            }
        }
    }

    #[test]
    fn name_is_rejected_if_too_long_or_containing_control_characters() {
        assert!(Name::parse(String::new()).is_ok() && Name::parse("ß".repeat(512)).is_ok());

        for invalid in [&"ß".repeat(513), "a\0", "a\r\nb", "\u{85}", "\u{7f}"] {
            assert_eq!(Name::parse(invalid.to_owned()), Err(InvalidText::Name), "{invalid:?}");
        }
    }

    /// Each entry's size includes a fixed overhead, which is added before rounding.
    #[test]
    fn entry_size_is_rounded_up_to_a_multiple_of_256_bytes_for_the_storage_quota() {
        let usage = |blob: usize, name: Option<usize>| {
            let enc_secret = EncSecret::parse("b".repeat(blob)).expect("valid entry");
            Entry { enc_secret, name: name.map(|name| Name::parse("ß".repeat(name)).expect("valid name")) }.usage()
        };

        assert_eq!([usage(1, None), usage(256, None), usage(257, None)], [512, 512, 768]);
        assert_eq!([usage(240, Some(8)), usage(240, Some(9))], [512, 768]);
        assert_eq!(usage(4096, Some(512)), 5_376);
    }

    /// The test also checks that debug output hides the user hash that identifies a vault.
    #[test]
    fn debug_output_hides_the_contents_of_a_vault_entry() {
        let entry = Entry {
            enc_secret: EncSecret::parse("blob".to_owned()).expect("valid entry"),
            name: Some(Name::parse("Shop".to_owned()).expect("valid name")),
        };

        let output = format!("{entry:?} {:?}", UserHash::parse("hash").expect("valid hash"));

        assert!(!["blob", "Shop", "hash\""].iter().any(|text| output.contains(text)), "{output}");
    }
}
