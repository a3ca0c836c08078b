//! Drills, in which custodians prove that they still have their shares. Each custodian derives a signing key from their
//! share and signs a challenge with it, so the share itself is never transmitted. `public/quorum/drill-key.js`
//! implements the same steps for browsers.

use data_encoding::BASE64URL_NOPAD;
use hkdf::Hkdf;
use postern_core::model::{DrillId, Timestamp};
use ring::signature::{ED25519, Ed25519KeyPair, KeyPair as _, UnparsedPublicKey};
use serde::{Deserialize, Serialize};
use sha2::Sha256;
use zeroize::Zeroizing;

use super::share::Share;

/// Domain separator for drill keys and signatures.
const CONTEXT: &str = "postern quorum drill v1";

/// A drill: a check that custodians still have their shares. Each custodian signs a challenge with their share.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Drill {
    pub prefix: String,
    /// What the secret is for, according to whoever set up the drill. May be empty.
    pub purpose: String,
    pub threshold: u8,
    pub custodians: Vec<DrillCustodian>,
    /// Random nonce that the custodians sign, new for each drill.
    pub challenge: String,
    pub started_at: Timestamp,
}

impl Drill {
    /// Returns whether one of the custodians has made this signature of the current challenge.
    pub(super) fn is_signed_by_custodian(&self, id: &DrillId, signature: &str) -> bool {
        self.custodians.iter().any(|custodian| verify(&custodian.public_key, id, &self.challenge, signature))
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DrillCustodian {
    /// Display name; may be empty.
    pub name: String,
    pub public_key: String,
    /// Whether the custodian has signed the current challenge.
    pub has_answered: bool,
    /// When the custodian last signed a drill challenge.
    pub answered_at: Option<Timestamp>,
}

/// An Ed25519 signing key (RFC 8032 §5.1.5) derived from a custodian's share.
pub struct DrillKey(Ed25519KeyPair);

impl DrillKey {
    /// Derives the key with HKDF-SHA-256 (RFC 5869) from the share's bytes, with the group ID as salt.
    pub fn from_share(share: &Share) -> Self {
        let mut seed = Zeroizing::new([0; 32]);
        let hkdf = Hkdf::<Sha256>::new(Some(&share.group.id), share.bytes.expose());
        hkdf.expand(CONTEXT.as_bytes(), &mut *seed).expect("HKDF yields 32 bytes");
        Self(Ed25519KeyPair::from_seed_unchecked(&*seed).expect("32 bytes are a seed"))
    }

    /// Returns the public key as unpadded base64url.
    pub fn public_key(&self) -> String {
        BASE64URL_NOPAD.encode(self.0.public_key().as_ref())
    }

    /// Signs the challenge of a drill. Returns the signature as unpadded base64url.
    pub fn sign(&self, id: &DrillId, challenge: &str) -> String {
        BASE64URL_NOPAD.encode(self.0.sign(&message(id, challenge)).as_ref())
    }
}

/// Returns whether `text` is a base64url-encoded 32-byte key.
pub(super) fn is_public_key(text: &str) -> bool {
    BASE64URL_NOPAD.decode(text.as_bytes()).is_ok_and(|key| key.len() == 32)
}

/// Verifies an Ed25519 signature over the drill challenge.
pub(super) fn verify(public_key: &str, id: &DrillId, challenge: &str, signature: &str) -> bool {
    let decode = |text: &str| BASE64URL_NOPAD.decode(text.as_bytes()).unwrap_or_default();
    let key = UnparsedPublicKey::new(&ED25519, decode(public_key));
    key.verify(&message(id, challenge), &decode(signature)).is_ok()
}

fn message(id: &DrillId, challenge: &str) -> Vec<u8> {
    format!("{CONTEXT} {id} {challenge}").into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The test vector is shared with `public/tests/quorum-drill.test.js`.
    #[test]
    fn rust_and_javascript_produce_the_same_signature_for_a_drill_challenge() {
        let example: serde_json::Value =
            serde_json::from_str(include_str!("../../../tests/mfa/quorum/shares.json")).expect("JSON");
        let text = |value: &serde_json::Value| value.as_str().expect("text").to_owned();
        let key = DrillKey::from_share(&text(&example["shares"][0]).parse().expect("valid share"));
        let drill = &example["drill"];
        let id = text(&drill["id"]).parse().expect("valid id");
        let challenge = text(&drill["challenge"]);

        assert_eq!(key.public_key(), text(&drill["public_key"]));
        assert_eq!(key.sign(&id, &challenge), text(&drill["signature"]));

        let verified = |challenge| verify(&key.public_key(), &id, challenge, &text(&drill["signature"]));
        assert!(verified(&challenge) && !verified("another"));
    }
}
