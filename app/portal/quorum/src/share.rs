//! The text format of a share, `PREFIX$INDEX$DATA`. A checksum detects typing errors, and an ID detects shares that
//! belong to a different secret.

use std::str::FromStr;

use data_encoding::{BASE32, BASE64URL_NOPAD};
use postern_core::model::{QuorumId, Secret};
use sha2::{Digest, Sha256};

use super::pasted::{clean_pasted, is_armored};

const VERSION: u8 = 1;
/// The version byte of shares that have a `purpose` field. That field follows the header, as a length byte and UTF-8
/// text.
const VERSION_WITH_PURPOSE: u8 = 2;
/// How many bytes of the group ID are encoded in the `PREFIX` of a share, `PREFIX$INDEX$DATA`.
const PREFIX_BYTES: usize = 5;
/// The length of the prefix, in characters.
const PREFIX_CHARS: usize = 8;
/// The header's length in bytes: version (1), group ID (16), threshold, size and index (1 each), commitment (32).
const HEADER_BYTES: usize = 1 + 16 + 3 + 32;
const CHECKSUM_BYTES: usize = 4;
/// The size of a share in bytes, not counting the TOTP key and the `purpose` field. The 19 bytes are the salt (16), and
/// the TOTP algorithm, digit count and period (1 each).
const OVERHEAD_BYTES: usize = HEADER_BYTES + 19 + CHECKSUM_BYTES;

/// The maximum length of the base64url data in a share. Fits a 128-byte TOTP key and the longest `purpose` text.
const MAX_DATA_CHARS: usize = 612;

/// Common TOTP key lengths, in bytes.
const COMMON_KEY_BYTES: [usize; 5] = [10, 16, 20, 32, 64];

/// Describes one split of a secret. All the shares that were created by that split carry the same `Group`.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Group {
    pub id: [u8; 16],
    /// The number of custodians who have to approve, 2 or more.
    pub threshold: u8,
    /// The number of shares.
    pub size: u8,
    /// A salted hash of the secret, against which a reconstructed secret is checked. The salt is split along with the
    /// secret, so a single custodian cannot use this hash to test guesses.
    #[serde(with = "serde_bytes")]
    pub commitment: [u8; 32],
    /// A label that says what the secret is for. May be empty. A requester cannot fake the label, because a session
    /// accepts the other custodians' shares only if they have the same label as the requester's share.
    pub purpose: String,
}

impl Group {
    /// Returns a short, human-readable group identifier: the first bytes of the ID in base32.
    pub fn prefix(&self) -> String {
        BASE32.encode(&self.id[..PREFIX_BYTES])
    }

    /// Returns the ID that identifies this set of shares in the store: the first 16 bytes of the secret's salted hash.
    ///
    /// [`Self::id`] cannot serve as this ID, because an attacker can create shares that have the same one as a victim's
    /// shares. By replacing their own shares, the attacker would then revoke the victim's too.
    pub fn set_id(&self) -> QuorumId {
        QuorumId::from(std::array::from_fn(|i| self.commitment[i]))
    }

    /// Returns a fingerprint that identifies this set of shares in the audit log. The fingerprint is a part of the
    /// secret's salted hash, so working shares of another secret cannot have the same fingerprint.
    ///
    /// Custodians can find the same text in their share, at characters 29 to 52 after the second `$`.
    pub fn fingerprint(&self) -> String {
        BASE64URL_NOPAD.encode(&self.commitment[1..19])
    }

    /// Returns the SHA-256 hash of all the group's fields, as base64url.
    ///
    /// A request's page uses this hash to find the matching share in a vault (`groupHashOf` in
    /// `public/quorum/share.js`). The page gets only the hash, because anybody who knew the fields themselves could
    /// forge a share of this group.
    pub fn hash(&self) -> String {
        let digest = Sha256::new().chain_update(b"postern quorum group v1").chain_update(self.header(None)).finalize();
        BASE64URL_NOPAD.encode(&digest)
    }

    /// Returns the header of the share with this `index`: the bytes that come before its secret part. With `None`, the
    /// header has no index byte.
    fn header(&self, index: Option<u8>) -> Vec<u8> {
        let Self { id, threshold, size, commitment, purpose } = self;
        let (version, purpose) = match u8::try_from(purpose.len()) {
            Ok(length @ 1..) => (VERSION_WITH_PURPOSE, [&[length], purpose.as_bytes()].concat()),
            _ => (VERSION, Vec::new()),
        };
        [&[version][..], id, &[*threshold, *size], index.as_slice(), commitment, &purpose].concat()
    }
}

/// The share of one custodian.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    /// The metadata that is identical in all shares of the same split.
    pub group: Group,
    /// The share's x-coordinate, in `1..=group.size`.
    pub index: u8,
    /// The secret part of the share. It has one byte for each byte of the secret: the value of that byte's Shamir
    /// polynomial at `index`.
    pub bytes: Secret<Vec<u8>>,
}

/// An error from parsing a share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize, thiserror::Error)]
pub enum ShareError {
    #[error("expected a share such as ABCDEFGH$1$…: an 8-character prefix, an index and the share data")]
    Malformed,
    #[error("the number of the share is not between 1 and 255")]
    Index,
    #[error("the share is damaged: a part of it seems to be missing")]
    Truncated,
    #[error("the share was created by a newer version of the portal")]
    Version,
    #[error("the share is damaged: a character is wrong or missing")]
    Damaged,
    #[error("the share's fields are inconsistent")]
    Inconsistent,
    #[error("the share is still encrypted: decrypt it with `age -d` first")]
    Encrypted,
}

/// Computes a share's checksum: the first 4 bytes of the SHA-256 of `prefix` and `body`.
fn checksum(prefix: &str, body: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let digest = Sha256::new().chain_update(prefix.as_bytes()).chain_update(body).finalize();
    std::array::from_fn(|index| digest[index])
}

impl Share {
    /// Encodes the share as `PREFIX$INDEX$DATA`.
    pub fn encode(&self) -> Secret<String> {
        let prefix = self.group.prefix();
        let body = zeroize::Zeroizing::new([&self.group.header(Some(self.index))[..], self.bytes.expose()].concat());
        let data = zeroize::Zeroizing::new([body.as_slice(), &checksum(&prefix, &body)].concat());
        Secret::new(format!("{prefix}${}${}", self.index, BASE64URL_NOPAD.encode(&data)))
    }
}

impl FromStr for Share {
    type Err = ShareError;

    /// Parses a pasted share, ignoring line wraps, quoting and surrounding text. Only the prefix is case-insensitive.
    fn from_str(text: &str) -> Result<Self, ShareError> {
        let fallback = if is_armored(text) { ShareError::Encrypted } else { ShareError::Malformed };
        let text = clean_pasted(text).ok_or(ShareError::Malformed)?;
        let mut error = None;
        for (position, _) in text.match_indices('$') {
            let Some((index, rest)) = text[position + 1..].split_once('$') else { break };
            if index.is_empty() || !index.bytes().all(|byte| byte.is_ascii_digit()) {
                continue;
            }
            match parse_parts(&text[..position], index, rest) {
                Ok(share) => return Ok(share),
                Err(cause) => error = error.or(Some(cause)),
            }
        }
        Err(error.unwrap_or(fallback))
    }
}

/// Parses a share from pasted text of the form `{before}${index}${rest}`. Ignores any text around the share.
fn parse_parts(before: &str, index: &str, rest: &str) -> Result<Share, ShareError> {
    let start = before.len().checked_sub(PREFIX_CHARS).ok_or(ShareError::Truncated)?;
    let prefix = before.get(start..).ok_or(ShareError::Damaged)?.to_ascii_uppercase();
    if BASE32.decode(prefix.as_bytes()).is_err() {
        return Err(ShareError::Damaged);
    }

    let number = index.parse::<u8>().ok().filter(|number| *number > 0 && number.to_string() == index);
    let index = number.ok_or(ShareError::Index)?;

    let is_data = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
    let length = rest.bytes().take(MAX_DATA_CHARS).take_while(|byte| is_data(*byte)).count();

    // The user may have pasted other text after the share. To find the share's end, try each length until the checksum
    // matches.
    let parse_length = |length: usize| {
        let data = zeroize::Zeroizing::new(BASE64URL_NOPAD.decode(&rest.as_bytes()[..length]).ok()?);
        parse_data(&prefix, index, &data)
    };
    (0..=length).rev().find_map(parse_length).unwrap_or_else(|| {
        let overhead = OVERHEAD_BYTES + purpose_bytes(rest).unwrap_or_default();
        let is_common_length = COMMON_KEY_BYTES.iter().any(|key| BASE64URL_NOPAD.encode_len(overhead + key) == length);
        // The checksum failed. Guess why: an unusual length with no text after it suggests that the end was cut off.
        Err(if is_common_length || length < rest.len() { ShareError::Damaged } else { ShareError::Truncated })
    })
}

/// Returns the size in bytes of a share's optional `purpose` field, or `None` if the field is absent. Reads only the
/// start of `data`, so it also works on a truncated share.
fn purpose_bytes(data: &str) -> Option<usize> {
    let chars = BASE64URL_NOPAD.encode_len(HEADER_BYTES + 1).next_multiple_of(4);
    let start = BASE64URL_NOPAD.decode(data.as_bytes().get(..chars)?).ok()?;
    (start[0] == VERSION_WITH_PURPOSE).then(|| 1 + usize::from(start[HEADER_BYTES]))
}

/// Parses a share's decoded `DATA` part. Returns `None` if the checksum does not match.
fn parse_data(prefix: &str, index: u8, data: &[u8]) -> Option<Result<Share, ShareError>> {
    let (body, stored_checksum) = data.split_at_checked(data.len().checked_sub(CHECKSUM_BYTES)?)?;
    if body.len() <= HEADER_BYTES || checksum(prefix, body) != *stored_checksum {
        return None;
    }

    let (header, rest) = body.split_at(HEADER_BYTES);
    let (purpose, bytes) = match header[0] {
        VERSION => (&[][..], rest),
        VERSION_WITH_PURPOSE => rest[1..].split_at_checked(rest[0].into()).filter(|(_, bytes)| !bytes.is_empty())?,
        _ => return Some(Err(ShareError::Version)),
    };
    let purpose = String::from_utf8(purpose.to_vec()).ok()?;

    let mut id = [0; 16];
    let mut commitment = [0; 32];
    id.copy_from_slice(&header[1..17]);
    commitment.copy_from_slice(&header[20..]);
    let group = Group { id, threshold: header[17], size: header[18], commitment, purpose };

    let is_consistent = header[19] == index
        && (1..=group.size).contains(&index)
        && (2..=group.size).contains(&group.threshold)
        && group.prefix() == prefix;
    Some(if is_consistent {
        Ok(Share { group, index, bytes: Secret::new(bytes.to_vec()) })
    } else {
        Err(ShareError::Inconsistent)
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn share() -> Share {
        let group = Group { id: [0x5a; 16], threshold: 3, size: 5, commitment: [7; 32], purpose: String::new() };
        Share { group, index: 2, bytes: Secret::new(vec![1; 39]) }
    }

    #[test]
    fn encoded_share_round_trips_and_has_documented_layout() {
        let line = share().encode();

        assert_eq!(line.expose().parse(), Ok(share()));
        assert_eq!(format!(" {}\n", line.expose()).parse(), Ok(share()));

        let parts: Vec<&str> = line.expose().split('$').collect();
        assert_eq!((parts[0], parts[1]), ("LJNFUWS2", "2"));

        let data = BASE64URL_NOPAD.decode(parts[2].as_bytes()).expect("base64url");
        assert_eq!(data.len(), 1 + 16 + 3 + 32 + 39 + 4);
        assert_eq!(data[..20], [&[1][..], &[0x5a; 16], &[3, 5, 2]].concat());
        let digest = Sha256::digest([b"LJNFUWS2", &data[..91]].concat());
        assert_eq!(data[91..], digest[..4]);
    }

    /// `public/tests/quorum-shares.test.js` checks the JavaScript implementation against the same test vector.
    #[test]
    fn group_hash_matches_the_test_vector_and_covers_the_purpose() {
        let example: serde_json::Value =
            serde_json::from_str(include_str!("../../../tests/mfa/quorum/shares.json")).expect("JSON");
        let Share { group, .. } = example["shares"][3].as_str().expect("text").parse().expect("a share");

        assert_eq!(group.hash(), example["group_hash"]);
        assert_ne!(Group { purpose: "Bank".to_owned(), ..group }.hash(), example["group_hash"]);
    }

    fn eq_ignoring_prefix_case(text: &str, line: &str) -> bool {
        let (prefix, rest) = text.split_once('$').unwrap_or_default();
        let (expected_prefix, expected_rest) = line.split_once('$').expect("valid share");
        prefix.eq_ignore_ascii_case(expected_prefix) && rest == expected_rest
    }

    /// `public/tests/quorum-drill.test.js` reads the same examples.
    #[test]
    fn share_parses_despite_line_wraps_quotes_and_invisible_characters() {
        let examples: serde_json::Value =
            serde_json::from_str(include_str!("../../../tests/mfa/quorum/pasted_shares.json")).expect("JSON");

        for (list, expected) in [("accepted", Some(share())), ("refused", None)] {
            for pasted in examples[list].as_array().expect("a list") {
                assert_eq!(pasted.as_str().expect("text").parse().ok(), expected, "{pasted}");
            }
        }
    }

    #[test]
    fn share_with_any_bit_flipped_or_its_end_cut_off_is_rejected() {
        let line = share().encode().expose().clone();

        for position in 0..line.len() {
            for bit in 0..7 {
                let mut bytes = line.clone().into_bytes();
                bytes[position] ^= 1 << bit;
                let text = String::from_utf8(bytes).expect("ASCII");
                // Skip the flips that only change the case of a letter in the prefix. The prefix is case-insensitive,
                // so the share stays valid.
                if !eq_ignoring_prefix_case(text.trim(), &line) {
                    assert!(text.parse::<Share>().is_err(), "bit {bit} of byte {position}: {text}");
                }
            }
            assert!(line[..position].parse::<Share>().is_err(), "cut at {position}");
        }
    }

    /// Also checks that text which is not a share at all is reported as neither damaged nor truncated.
    #[test]
    fn parse_error_tells_a_damaged_share_from_a_truncated_one() {
        let group = Group { purpose: "Registrar".to_owned(), ..share().group };
        let share = Share { group, bytes: Secret::new(vec![1; 19 + 20]), ..share() };
        let line = share.encode().expose().clone();
        let changed = |position: usize, to: &str| format!("{}{to}{}", &line[..position], &line[position + 1..]);

        for (text, error) in [
            (changed(40, if &line[40..41] == "A" { "B" } else { "A" }), ShareError::Damaged),
            (changed(40, "!"), ShareError::Damaged),
            (changed(3, "0"), ShareError::Damaged),
            (format!("{}. Regards, Ada", &line[..100]), ShareError::Damaged),
            (line[..line.len() - 1].to_owned(), ShareError::Truncated),
            (line[..line.len() - 3].to_owned(), ShareError::Truncated),
            (line[..60].to_owned(), ShareError::Truncated),
            (line[2..].to_owned(), ShareError::Truncated),
            ("Please approve, it costs $5.".to_owned(), ShareError::Malformed),
        ] {
            assert_eq!(text.parse::<Share>(), Err(error), "{text}");
        }
    }

    #[test]
    fn share_with_out_of_range_index_or_threshold_is_rejected() {
        let line = |change: fn(&mut Share)| {
            let mut share = share();
            change(&mut share);
            share.encode().expose().parse::<Share>()
        };

        assert_eq!(line(|share| share.index = 0), Err(ShareError::Index));
        assert_eq!(line(|share| share.index = 6), Err(ShareError::Inconsistent));
        assert_eq!(line(|share| share.group.threshold = 1), Err(ShareError::Inconsistent));
        assert_eq!(line(|share| share.group.threshold = 6), Err(ShareError::Inconsistent));
        assert_eq!(line(|share| share.bytes = Secret::new(Vec::new())), Err(ShareError::Truncated));
    }

    #[test]
    fn malformed_shares_are_rejected() {
        let line = share().encode().expose().clone();

        for malformed in [
            line.to_lowercase(),
            line.replace("$2$", "$02$"),
            line.replace("$2$", "$256$"),
            line.replace("$2$", "$3$"),
            line.replacen('$', "", 1),
            "x".repeat(2000),
            String::new(),
        ] {
            assert!(malformed.parse::<Share>().is_err(), "{malformed}");
        }
    }

    fn any_share() -> impl Strategy<Value = Share> {
        let numbers = (2..=u8::MAX).prop_flat_map(|size| (Just(size), 2..=size, 1..=size));
        let bytes = proptest::collection::vec(any::<u8>(), 1..=19 + 128);
        (any::<[u8; 16]>(), any::<[u8; 32]>(), numbers, bytes, "(.{1,60})?").prop_map(
            |(id, commitment, (size, threshold, index), bytes, purpose)| {
                let group = Group { id, threshold, size, commitment, purpose };
                Share { group, index, bytes: Secret::new(bytes) }
            },
        )
    }

    proptest! {
        #[test]
        fn share_parses_when_wrapped_at_any_line_width(share in any_share(), width in 1..80_usize) {
            let line = share.encode();
            let characters = line.expose().chars().collect::<Vec<_>>();
            let wrapped = characters.chunks(width).map(|part| part.iter().collect::<String>()).collect::<Vec<_>>();

            prop_assert_eq!(wrapped.join("\r\n> ").parse(), Ok(share));
        }

        #[test]
        fn share_with_one_changed_character_never_parses_as_a_different_share(
            share in any_share(),
            position in any::<proptest::sample::Index>(),
            other in prop_oneof![proptest::char::range(' ', '~'), any::<char>()],
        ) {
            let mut changed = share.encode().expose().chars().collect::<Vec<_>>();
            let position = position.index(changed.len());
            changed[position] = other;
            let changed: String = changed.into_iter().collect();

            prop_assert!(changed.parse::<Share>().map_or(true, |parsed| parsed == share), "{}", changed);
        }
    }
}
