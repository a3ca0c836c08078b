//! Public keys as `COSE_Key` (RFC 9052 §7), the format in which they are stored.

use serde::Deserialize;
use serde_cbor_2::{Deserializer, Value};
use webauthn_rs::prelude::{COSEAlgorithm, COSEKey, COSEKeyType, ECDSACurve};

use super::error::LibraryError;
use crate::model::KeyResponseError;

/// The algorithms that are offered and accepted.
pub(super) const ALGORITHMS: [COSEAlgorithm; 2] = [COSEAlgorithm::ES256, COSEAlgorithm::RS256];

/// Parses one CBOR item and returns it with the bytes after it.
pub(super) fn split_cbor(bytes: &[u8]) -> Result<(Value, &[u8]), KeyResponseError> {
    let mut reader = Deserializer::from_slice(bytes);
    let value = Value::deserialize(&mut reader).map_err(|_| KeyResponseError::Malformed)?;
    let trailing = bytes.get(reader.byte_offset()..).ok_or(KeyResponseError::Malformed)?;
    Ok((value, trailing))
}

/// Decodes a stored public key. It was valid at registration, so a failure is an internal error.
pub(super) fn decode_stored(bytes: &[u8]) -> Result<COSEKey, LibraryError> {
    let key = split_cbor(bytes).and_then(|(value, _)| supported_key(&value));
    key.map_err(|error| LibraryError::new("decoding a stored public key", &error))
}

/// Parses a COSE key, rejecting unsupported algorithms and mismatched curves (WebAuthn §5.8.5).
fn supported_key(public_key: &Value) -> Result<COSEKey, KeyResponseError> {
    let key = COSEKey::try_from(public_key).map_err(|_| KeyResponseError::Algorithm)?;
    let is_supported = match (&key.type_, &key.key) {
        (COSEAlgorithm::ES256, COSEKeyType::EC_EC2(point)) => point.curve == ECDSACurve::SECP256R1,
        (COSEAlgorithm::RS256, COSEKeyType::RSA(_)) => true,
        _ => false,
    };
    if is_supported { Ok(key) } else { Err(KeyResponseError::Algorithm) }
}

/// Re-encodes a public key for storage as CTAP2 canonical CBOR, with only the required parameters.
///
/// The canonical form is the shortest. Input of the same length with the same members therefore has no duplicate
/// members, indefinite lengths, tags or overlong numbers.
pub(super) fn canonicalize(encoded: &[u8]) -> Result<Vec<u8>, KeyResponseError> {
    let (parsed, trailing) = split_cbor(encoded)?;
    let key = supported_key(&parsed)?;
    let int = |number: i128| Value::Integer(number);
    let members = match key.key {
        COSEKeyType::EC_EC2(point) => vec![
            (1, int(2)),
            (3, int(key.type_ as i128)),
            (-1, int(point.curve as i128)),
            (-2, Value::Bytes(point.x)),
            (-3, Value::Bytes(point.y)),
        ],
        COSEKeyType::RSA(rsa) => vec![
            (1, int(3)),
            (3, int(key.type_ as i128)),
            (-1, Value::Bytes(rsa.n)),
            (-2, Value::Bytes(rsa.e.to_vec())),
        ],
        COSEKeyType::EC_OKP(_) => return Err(KeyResponseError::Algorithm),
    };
    let canonical = Value::Map(members.into_iter().map(|(name, value)| (int(name), value)).collect());
    let bytes = serde_cbor_2::to_vec(&canonical).map_err(|_| KeyResponseError::PublicKeyForm)?;
    let is_canonical = parsed == canonical && trailing.is_empty() && bytes.len() == encoded.len();
    if is_canonical { Ok(bytes) } else { Err(KeyResponseError::PublicKeyForm) }
}

/// Encodes an uncompressed point on P-256 (SEC 1 2.3.3) as a canonical ES256 key (RFC 9053 §2.1, 7.1.1).
pub(super) fn from_point(point: &[u8; 65]) -> Vec<u8> {
    const BEFORE_X: [u8; 10] = [0xa5, 0x01, 0x02, 0x03, 0x26, 0x20, 0x01, 0x21, 0x58, 0x20];
    const BEFORE_Y: [u8; 3] = [0x22, 0x58, 0x20];
    [&BEFORE_X[..], &point[1..33], &BEFORE_Y, &point[33..]].concat()
}
