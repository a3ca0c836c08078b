//! Key derivation from an API secret: the hash that verifies the secret, and the keys that encrypt and index user
//! records.

use hkdf::Hkdf;
use postern_core::model::{ApiSecret, Secret};
use serde::{Deserialize, Serialize};
use sha2::Sha256;

/// Two keys derived from an API secret. `sealing` encrypts user records, and `index` hashes the IDs used to find them.
///
/// These keys are stored only when an API key is rotated, and then in encrypted form.
#[derive(Serialize, Deserialize)]
pub(super) struct DerivedKeys {
    pub sealing: Secret<[u8; 32]>,
    pub index: Secret<[u8; 32]>,
}

impl DerivedKeys {
    pub fn new(secret: &ApiSecret) -> Self {
        Self { sealing: derive(secret, b"sealing"), index: derive(secret, b"index") }
    }
}

/// Returns the hash that is stored to verify an API secret.
pub(super) fn verifier(secret: &ApiSecret) -> [u8; 32] {
    *derive(secret, b"verifier").expose()
}

/// Derives a key with HKDF-SHA-256 (RFC 5869 §2). The secret has 256 random bits, so a slow password hash is
/// unnecessary.
fn derive(secret: &ApiSecret, info: &[u8]) -> Secret<[u8; 32]> {
    let mut key = zeroize::Zeroizing::new([0; 32]);
    Hkdf::<Sha256>::new(Some(b"postern client v1"), secret.expose())
        .expand(info, key.as_mut())
        .expect("32 bytes are within HKDF's bounds");
    Secret::new(*key)
}
