//! Splits a secret into shares for custodians.

use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::Secret;
use postern_core::model::typed_text::{NameError, display_name};
use postern_core::port::Entropy;
use serde::{Deserialize, Serialize};

use super::drill::DrillKey;
use super::error::QuorumRefusal;
use super::recipient::parse_recipients;
use super::shamir;

/// The maximum length of a custodian's name, in characters.
pub(super) const MAX_NAME_CHARS: usize = 60;

/// Parameters for splitting a TOTP secret into shares.
#[derive(Clone, Debug, Default)]
pub struct Deal {
    /// A key in base32, or an `otpauth://totp/` URI.
    pub secret: Secret<String>,
    /// The number of custodians, 2 to 255.
    pub size: u64,
    /// The number of custodians who have to approve, 2 to `size`.
    pub threshold: u64,
    /// The public keys (`age` or SSH) to encrypt the shares with, one per custodian. Empty for unencrypted shares.
    pub recipients: Vec<String>,
    /// A label for the secret, such as "Domain registrar", which is embedded in each share. 0 to 60 characters.
    pub purpose: String,
}

/// The result of splitting a secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShareSet {
    /// The ID of this set of shares: 8 base32 characters, with which every share starts.
    pub prefix: String,
    /// The shares as text, ordered by index. Encrypted shares are in the format of `age --armor`. A stored
    /// share is empty once its owner has removed it.
    pub shares: Vec<Secret<String>>,
    /// One Ed25519 public key per share, used later to check that each custodian still has their share.
    pub public_keys: Vec<String>,
}

impl Deal {
    /// Splits the secret into shares. This function does not enforce the server's limit on the number of shares
    /// (`quorum.max_shares`).
    ///
    /// # Errors
    ///
    /// Fails if the secret, purpose, threshold, share count or a recipient is invalid.
    pub fn split(&self, entropy: &dyn Entropy) -> Result<ShareSet, QuorumRefusal> {
        let secret = self.secret.expose().parse()?;
        let purpose = parse_label(&self.purpose, MAX_NAME_CHARS).ok_or(QuorumRefusal::InvalidPurpose)?;
        create_shares(&secret, validate_threshold(self.threshold, self.size)?, &purpose, &self.recipients, entropy)
    }
}

/// Splits a secret into shares. Unless `recipients` is empty, encrypts each share to its custodian's public key.
pub(super) fn create_shares(
    secret: &SharedSecret,
    (threshold, size): (u8, u8),
    purpose: &str,
    recipients: &[String],
    entropy: &dyn Entropy,
) -> Result<ShareSet, QuorumRefusal> {
    let recipients = parse_recipients(recipients, size.into())?;
    let shares = shamir::split(secret, (threshold, size), purpose, entropy.id(), &entropy.id());
    let prefix = shares.first().map_or_default(|share| share.group.prefix());
    let public_keys = shares.iter().map(|share| DrillKey::from_share(share).public_key()).collect();
    let shares = shares.iter().enumerate().map(|(i, share)| match recipients.get(i) {
        None => Ok(share.encode()),
        Some(recipient) => recipient.encrypt(&share.encode()).ok_or(QuorumRefusal::InvalidRecipient(i + 1)),
    });
    Ok(ShareSet { prefix, shares: shares.collect::<Result<_, _>>()?, public_keys })
}

/// Checks that `2 <= threshold <= size <= 255`, and returns both.
pub(super) fn validate_threshold(threshold: u64, size: impl TryInto<u8>) -> Result<(u8, u8), QuorumRefusal> {
    match (u8::try_from(threshold), size.try_into()) {
        (Ok(threshold), Ok(size)) if (2..=size).contains(&threshold) => Ok((threshold, size)),
        _ => Err(QuorumRefusal::InvalidNumbers),
    }
}

/// Cleans up the text that says what a secret is for. Returns an empty string if the text is invalid.
pub(super) fn display_purpose(purpose: &str) -> String {
    parse_label(&without_tabs(purpose), MAX_NAME_CHARS).unwrap_or_default()
}

/// Replaces tabs with spaces. Text that is copied from a spreadsheet has a tab between its columns.
pub(super) fn without_tabs(text: &str) -> String {
    text.replace('\t', " ")
}

/// Normalises a name or reason, which may be empty. Returns `None` if it is too long or has control characters.
pub(super) fn parse_label(text: &str, max_chars: usize) -> Option<String> {
    match display_name(text, max_chars) {
        Err(NameError::Empty) => Some(String::new()),
        label => label.ok(),
    }
}

/// Returns the file name for a share, such as `share-2-XMHPQ3YK.txt`. An encrypted share gets the extension `.age`.
pub fn share_file_name(prefix: &str, index: impl std::fmt::Display, encrypted: bool) -> String {
    format!("share-{index}-{prefix}.{}", if encrypted { "age" } else { "txt" })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `public/tests/quorum-label.test.js` reads the same examples.
    #[test]
    fn names_are_read_as_in_the_browser() {
        let examples: serde_json::Value =
            serde_json::from_str(include_str!("../../../tests/mfa/quorum/names.json")).expect("JSON");
        let read =
            |typed: &serde_json::Value| parse_label(&without_tabs(typed.as_str().expect("text")), MAX_NAME_CHARS);

        for example in examples["accepted"].as_array().expect("a list") {
            assert_eq!(read(&example["typed"]).as_deref(), example["name"].as_str());
        }
        for typed in examples["refused"].as_array().expect("a list") {
            assert_eq!(read(typed), None, "{typed}");
        }
    }
}
