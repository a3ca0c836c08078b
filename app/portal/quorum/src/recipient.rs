//! Parses the custodians' age and SSH public keys, which Postern uses to encrypt their shares.

#![expect(deprecated, reason = "age deprecates all but post-quantum keys, which few custodians have")]

use std::collections::HashSet;
use std::str::FromStr;

use age::{ssh, tag, tagpq, x25519};
use data_encoding::{BASE64, BASE64_NOPAD, HEXLOWER};
use postern_core::model::Secret;
use postern_core::model::typed_text::{is_invisible, token_chars};
use sha2::{Digest as _, Sha256};

use super::error::QuorumRefusal;

/// A custodian's public key.
pub(super) enum Recipient {
    /// A standard age key, `age1…`.
    Age(x25519::Recipient),
    /// A hardware-backed age key, `age1tag1…`.
    Hardware(tag::Recipient),
    /// A hardware-backed, post-quantum age key, `age1tagpq1…`.
    PostQuantum(Box<tagpq::Recipient>),
    /// An SSH key, `ssh-ed25519 …` or `ssh-rsa …`.
    Ssh(ssh::Recipient),
}

/// An error from parsing a recipient's public key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RecipientError {
    Malformed,
    /// The key is for the `age` encryption tool, but needs a plugin or a newer version of that tool.
    AgeType,
}

impl Recipient {
    /// Encrypts `text` to this recipient as an armored age file.
    pub fn encrypt(&self, text: &Secret<String>) -> Option<Secret<String>> {
        let text = text.expose().as_bytes();
        let file = match self {
            Self::Age(key) => age::encrypt_and_armor(key, text),
            Self::Hardware(key) => age::encrypt_and_armor(key, text),
            Self::PostQuantum(key) => age::encrypt_and_armor(&**key, text),
            Self::Ssh(key) => age::encrypt_and_armor(key, text),
        };
        file.ok().map(Secret::new)
    }
}

impl FromStr for Recipient {
    type Err = RecipientError;

    fn from_str(text: &str) -> Result<Self, RecipientError> {
        let key = normalize_key(text);
        if key.starts_with("ssh-") {
            return key.parse().map(Self::Ssh).map_err(|_| RecipientError::Malformed);
        }
        let parsed = key.parse().map(Self::Age).or_else(|_| key.parse().map(Self::Hardware));
        parsed.or_else(|_| key.parse().map(|key| Self::PostQuantum(Box::new(key)))).map_err(|_| {
            // Standard keys start with `age1` and contain no other `1` (Bech32, BIP 173). Keys of other types do
            // contain one, as in `age1yubikey1…`.
            let has_type = key.strip_prefix("age1").is_some_and(|rest| rest.contains('1'));
            if has_type { RecipientError::AgeType } else { RecipientError::Malformed }
        })
    }
}

/// Cleans up a pasted public key: removes extra white space, invisible characters and any trailing SSH comment.
pub(super) fn normalize_key(text: &str) -> String {
    let visible: String = text.chars().filter(|c| !is_invisible(*c)).collect();
    // Type, key and comment of an SSH key are separated by white space.
    match visible.split_whitespace().collect::<Vec<_>>()[..] {
        [kind, key, ..] if kind.starts_with("ssh-") => format!("{kind} {key}"),
        _ => token_chars(text).collect(),
    }
}

/// Returns a public key's fingerprint. For an SSH key, this is what `ssh-keygen -l` prints. For an age key, it is the
/// start of the output of `age-keygen -y key.txt | sha256sum`.
pub(super) fn fingerprint(key: &str) -> String {
    if let Some((_, data)) = key.split_once(' ') {
        let data = BASE64.decode(data.as_bytes()).unwrap_or_default();
        return format!("SHA256:{}", BASE64_NOPAD.encode(&Sha256::digest(data)));
    }
    HEXLOWER.encode(&Sha256::digest(format!("{key}\n"))[..16])
}

/// Parses the recipients' public keys. The list must be empty or have exactly `size` different entries.
pub(super) fn parse_recipients(texts: &[String], size: usize) -> Result<Vec<Recipient>, QuorumRefusal> {
    // Detect PGP before counting the recipients, because each line of an armored PGP key would count as a recipient.
    if texts.iter().any(|text| is_pgp(text)) {
        return Err(QuorumRefusal::PgpKey);
    }
    if !texts.is_empty() && texts.len() != size {
        return Err(QuorumRefusal::RecipientCount);
    }
    let parse = |(i, text): (usize, &String)| {
        text.parse().map_err(|error| match error {
            RecipientError::Malformed => QuorumRefusal::InvalidRecipient(i + 1),
            RecipientError::AgeType => QuorumRefusal::UnsupportedAgeKey(i + 1),
        })
    };
    let recipients = texts.iter().enumerate().map(parse).collect::<Result<_, _>>()?;

    let mut seen = HashSet::new();
    let duplicate = texts.iter().position(|text| !seen.insert(normalize_key(text)));
    duplicate.map_or(Ok(recipients), |i| Err(QuorumRefusal::DuplicateRecipient(i + 1)))
}

/// Returns whether `text` looks like a PGP key or a 40-digit PGP fingerprint.
fn is_pgp(text: &str) -> bool {
    let digits: String = token_chars(text).collect();
    let digits = digits.trim_start_matches("0x");
    text.contains("BEGIN PGP") || digits.len() == 40 && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use super::*;

    const AGE: &str = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
    const ED25519: &str =
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXtykTA3EwMTg8f+0rmOkEbJ3HdKgCuLdWOf2wO5Vvi ada@example.org";
    const RSA: &str = "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABAQD1baSKS+Hy+oEqUY8rwtxuRqF73vSaitZoLPf1bXunkJeQTxWuJKl2zu7pSALl7ZxIasjUlVA2qNbfWEpHmiJQpCNmvwTaOrI9QUpJdGqt5cUjPIr1Wv89vgM93YoBeabxy2rxVyOm7qsUG0FXMBGkGb2X+bM2aRr58bZJvgAyZlZP4X1wsr7sLh6bqiNmG6PjE/0s1yjJD6WA3zwdluFzfCS1kuFDhns7gCw1t+T7AxQbSZX7onksKWNCIMfEjPvMWWkkjtY+EyfD0dh4qqH8N0UUe38gmgwlc8CwFNLa09/7+b5mqJoF7iwyHZ7Yj7Lb+dUxWYVjIwdVt5zoydE1";
    const ECDSA: &str = "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBBOY6NA6/iOy+IesWmq1ddvaK16C88XGuLhDe7ofOHGctwOuGPJ74fvgA81Ful49xwEt4nCkfrLYP6LiBy+F+UU=";
    const HARDWARE: &str = "age1tag1qd43050juykyy3lchnnw2caygre8wqmasyk7kvaq7jsnj3wcnrpfvt5hxye";

    /// Returns a well-formed post-quantum public key for `age`. Most of it is zeros, which Bech32 encodes as `q`.
    fn post_quantum() -> String {
        let end = "ydvtaruhp93py079uumjk8fzq7fmsxlvp9h4n8g855yu5tkycc2tylc6zutlp5lum3mn7kjnup70pv27wxdtkkv27em9mvsrgx7l4rag8q3agq";
        format!("age1tagpq1{}{end}", "q".repeat(1895))
    }

    fn refusal(texts: &[&str]) -> Option<QuorumRefusal> {
        let texts: Vec<String> = texts.iter().map(|text| (*text).to_owned()).collect();
        parse_recipients(&texts, 2).err()
    }

    #[test]
    fn share_can_be_encrypted_to_every_supported_public_key_type() {
        let pasted = format!(" {}\u{200b} \n", ED25519.replace(' ', "  "));
        for (key, stanza) in [
            (AGE, "-> X25519 "),
            (&format!("{}\n {}", &AGE[..20], &AGE[20..]), "-> X25519 "),
            (ED25519, "-> ssh-ed25519 "),
            (&pasted, "-> ssh-ed25519 "),
            (RSA, "-> ssh-rsa "),
            (HARDWARE, "-> p256tagv2 "),
            (&post_quantum(), "-> mlkem768p256tagv2 "),
        ] {
            let recipient: Recipient = key.parse().unwrap_or_else(|error| panic!("{key}: {error:?}"));

            let file = recipient.encrypt(&Secret::new("a share".to_owned())).expect("encrypts");

            let armor = file.expose().lines().filter(|line| !line.starts_with("-----")).collect::<String>();
            let bytes = data_encoding::BASE64.decode(armor.as_bytes()).expect("base64");
            assert!(String::from_utf8_lossy(&bytes).contains(stanza), "{key}");
        }
    }

    /// The expected values were printed by `ssh-keygen` and `sha256sum`.
    #[test]
    fn public_key_fingerprints_match_the_output_of_ssh_keygen_and_sha256sum() {
        assert_eq!(
            fingerprint(&normalize_key(&format!(" {ED25519} ada@home"))),
            "SHA256:pH0Tg7O+PcUZ1q4U5CuK4ZSMTtVHfFwtX1eaBNNW+0k"
        );
        assert_eq!(fingerprint(&normalize_key(&format!("{AGE}\n"))), "42bf0ed515bc6b8da8a290901e46621a");
    }

    #[test]
    fn invalid_recipient_keys_are_rejected_with_a_specific_error() {
        let pgp = "-----BEGIN PGP PUBLIC KEY BLOCK-----";

        for (texts, expected) in [
            (&[AGE][..], QuorumRefusal::RecipientCount),
            (&[AGE, ""], QuorumRefusal::InvalidRecipient(2)),
            (&[AGE, "age1nobody"], QuorumRefusal::InvalidRecipient(2)),
            (&[AGE, &format!(" {AGE}")], QuorumRefusal::DuplicateRecipient(2)),
            (&[ED25519, &ED25519.replace("ada@", "ben@")], QuorumRefusal::DuplicateRecipient(2)),
            (&[ECDSA, AGE], QuorumRefusal::InvalidRecipient(1)),
            (&["ssh-ed25519 AAAA", AGE], QuorumRefusal::InvalidRecipient(1)),
            (&["age1pq1qqqq", AGE], QuorumRefusal::UnsupportedAgeKey(1)),
            (&["age1yubikey1qqqq", AGE], QuorumRefusal::UnsupportedAgeKey(1)),
            (&[pgp, "", "mQENBF", "=abcd", "-----END PGP PUBLIC KEY BLOCK-----"], QuorumRefusal::PgpKey),
            (&["0123 4567 89AB CDEF 0123  4567 89AB CDEF 0123 4567"], QuorumRefusal::PgpKey),
        ] {
            assert_eq!(refusal(texts), Some(expected), "{texts:?}");
        }

        assert_eq!(refusal(&[]), None);
        assert_eq!(refusal(&[AGE, RSA]), None);
    }
}
