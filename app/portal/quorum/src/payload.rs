//! How the TOTP secret is serialized and hashed before it is split into shares.

use postern_core::factor::oath::Algorithm;
use postern_core::factor::shared_secret::SharedSecret;
use sha2::{Digest, Sha256};
use strum::IntoEnumIterator as _;
use zeroize::Zeroizing;

const SALT_BYTES: usize = 16;
/// How many bytes precede the TOTP key in a serialized secret: the salt, algorithm, digit count and period.
const HEADER_BYTES: usize = SALT_BYTES + 3;

/// Returns the bytes that are split into shares.
pub(super) fn to_payload(secret: &SharedSecret, salt: &[u8; SALT_BYTES]) -> Zeroizing<Vec<u8>> {
    let settings = [algorithm_id(secret.key.algorithm), secret.key.digits, secret.period];
    Zeroizing::new([salt, &settings[..], secret.key.secret.expose()].concat())
}

/// Deserializes the output of [`to_payload`]. Returns `None` if it is invalid.
pub(super) fn from_payload(payload: &[u8]) -> Option<SharedSecret> {
    let (header, key) = payload.split_at_checked(HEADER_BYTES)?;
    let algorithm = Algorithm::iter().find(|algorithm| algorithm_id(*algorithm) == header[SALT_BYTES])?;
    let digits = header[SALT_BYTES + 1];
    let period = header[SALT_BYTES + 2];
    SharedSecret::new(algorithm, digits, period.into(), key.to_vec()).ok()
}

/// Returns the byte that identifies `algorithm` in the serialized secret.
const fn algorithm_id(algorithm: Algorithm) -> u8 {
    match algorithm {
        Algorithm::SHA1 => 1,
        Algorithm::SHA256 => 2,
        Algorithm::SHA512 => 3,
    }
}

/// Returns the hash of a serialized secret. Comparing it with the hash of a reconstructed secret shows whether the
/// reconstruction is correct. `payload` includes a salt, which prevents offline guessing.
pub(super) fn commitment(payload: &[u8]) -> [u8; 32] {
    Sha256::new().chain_update(b"postern quorum v1").chain_update(payload).finalize().into()
}

#[cfg(test)]
mod tests {
    use postern_core::model::Timestamp;

    use super::*;

    const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    #[test]
    fn totp_secret_produces_the_same_code_after_a_serialization_round_trip() {
        let secret: SharedSecret =
            format!("otpauth://totp/A?secret={KEY}&digits=8&period=60").parse().expect("valid secret");

        let payload = to_payload(&secret, &[9; SALT_BYTES]);
        let parsed = from_payload(&payload).expect("valid payload");

        let now = Timestamp::from_secs(1_000_000);
        assert_eq!(parsed.code(now).0, secret.code(now).0);
        assert_eq!((parsed.period, parsed.key.digits), (60, 8));
        assert_ne!(commitment(&payload), commitment(&to_payload(&secret, &[8; SALT_BYTES])));

        for broken in [&payload[..HEADER_BYTES], &payload[..5], &[]] {
            assert!(from_payload(broken).is_none());
        }
    }
}
