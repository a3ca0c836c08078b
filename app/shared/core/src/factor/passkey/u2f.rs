//! Raw FIDO U2F (version 1.2), for keys registered before WebAuthn and for clients that still use its JavaScript API.
//! Such a key is stored like any other credential, with the AppID that it belongs to. Section numbers without a prefix
//! refer to U2F Raw Message Formats.

use data_encoding::BASE64URL_NOPAD;
use p256::ecdsa::signature::Verifier;
use p256::ecdsa::{Signature, VerifyingKey};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use webauthn_rs::prelude::COSEKeyType;
use x509_parser::asn1_rs::{Any, Tag};
use x509_parser::oid_registry::{OID_EC_P256, OID_KEY_TYPE_EC_PUBLIC_KEY};
use x509_parser::prelude::{FromDer, SubjectPublicKeyInfo, TbsCertificate};

use super::cose;
use super::credential::State;
use super::error::{LibraryError, VerificationError, ensure};
pub use super::relying_party::{AppId, AppIdError};
use super::response::{Bytes, hash_challenge, parse_json};
use crate::factor::verifier::Assertion;
use crate::model::PasskeyError;

/// The only protocol version (FIDO U2F JavaScript API 3.1).
pub const VERSION: &str = "U2F_V2";

/// A pending U2F registration or authentication.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Ceremony {
    /// 32 random bytes.
    #[serde(with = "serde_bytes")]
    pub challenge: Vec<u8>,
    /// The AppID of the requesting application.
    pub app_id: AppId,
}

impl Ceremony {
    /// Returns the challenge hash, which is the ceremony's lookup key.
    pub fn challenge_hash(&self) -> String {
        hash_challenge(&self.challenge_text())
    }

    /// Returns the challenge in its wire format, unpadded base64url.
    pub fn challenge_text(&self) -> String {
        BASE64URL_NOPAD.encode(&self.challenge)
    }
}

/// The response to a registration: `RegisterResponse`.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RawRegisterResponse {
    registration_data: Bytes,
    client_data: Bytes,
}

/// The response to an authentication: `SignResponse`. Some clients omit the key handle if only one key was requested.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RawSignResponse {
    signature_data: Bytes,
    client_data: Bytes,
    key_handle: Option<Bytes>,
}

impl RawRegisterResponse {
    /// Parses the JSON text.
    ///
    /// # Errors
    /// [`PasskeyError::Malformed`] if a JSON field is missing, duplicated or of the wrong type.
    pub fn parse(json: &str) -> Result<Self, PasskeyError> {
        parse_json(json.as_bytes())
    }

    /// Returns the challenge hash, which is the ceremony's lookup key.
    ///
    /// # Errors
    /// [`PasskeyError::Malformed`] if the client data cannot be parsed.
    pub fn challenge_hash(&self) -> Result<String, PasskeyError> {
        Ok(hash_challenge(&parse_json::<ClientData>(&self.client_data.0)?.challenge))
    }
}

impl RawSignResponse {
    /// Parses the JSON text.
    ///
    /// # Errors
    /// [`PasskeyError::Malformed`] if a JSON field is missing, duplicated or of the wrong type.
    pub fn parse(json: &str) -> Result<Self, PasskeyError> {
        parse_json(json.as_bytes())
    }

    /// Returns the challenge hash, which is the ceremony's lookup key.
    ///
    /// # Errors
    /// [`PasskeyError::Malformed`] if the client data cannot be parsed.
    pub fn challenge_hash(&self) -> Result<String, PasskeyError> {
        Ok(hash_challenge(&parse_json::<ClientData>(&self.client_data.0)?.challenge))
    }
}

/// Verifies a registration (U2F §4.3) and returns the new credential. `user_handle` is the user handle that WebAuthn
/// assertions of this key will contain.
///
/// Verifies the attestation signature but not the certificate chain, so every make of key is accepted. The caller must
/// check that the key handle is not registered already.
///
/// # Errors
/// Returns the first check that the response fails.
pub fn verify_registration(
    ceremony: &Ceremony,
    user_handle: &[u8],
    response: &RawRegisterResponse,
) -> Result<State, PasskeyError> {
    let client_data = check_client_data("navigator.id.finishEnrollment", ceremony, &response.client_data)?;
    let message = RegistrationMessage::read(&response.registration_data.0)?;
    message.verify(&ceremony.app_id.hash(), &client_data)?;
    Ok(State {
        credential_id: message.key_handle.to_vec(),
        public_key: cose::from_point(message.public_key),
        transports: vec!["usb".to_owned()],
        user_handle: user_handle.to_vec(),
        app_id: Some(ceremony.app_id.clone()),
        ..State::default()
    })
}

/// Verifies an authentication (U2F §5.4) except for the signature counter. `key` is the stored credential that was
/// requested.
///
/// # Errors
/// Returns the first check that the response fails, or an internal error if `key` is corrupt.
pub fn verify_sign(
    ceremony: &Ceremony,
    key: &State,
    response: &RawSignResponse,
) -> Result<Assertion, VerificationError> {
    let RawSignResponse { signature_data, client_data, key_handle } = response;
    let is_same_key = key_handle.as_ref().is_none_or(|handle| handle.0 == key.credential_id);
    ensure(is_same_key && key.app_id.as_ref() == Some(&ceremony.app_id), PasskeyError::UnknownKey)?;
    let client_data = check_client_data("navigator.id.getAssertion", ceremony, client_data)?;
    let signed = AuthenticationMessage::read(&signature_data.0)?;
    signed.verify(&public_key(key)?, &ceremony.app_id.hash(), &client_data)?;
    let credential_id = key.credential_id.clone();
    let count = signed.count();
    Ok(Assertion { credential_id, count, verified: false, backup_eligible: false, backed_up: false })
}

/// `ClientData`, without the members about TLS channel ids, which browsers no longer send.
#[derive(Debug, Deserialize)]
struct ClientData {
    typ: String,
    challenge: String,
    origin: String,
}

/// Checks the client data's type, challenge and origin, and returns its hash (the U2F challenge parameter).
fn check_client_data(typ: &str, ceremony: &Ceremony, json: &Bytes) -> Result<[u8; 32], PasskeyError> {
    let data: ClientData = parse_json(&json.0)?;
    ensure(data.typ == typ, PasskeyError::TypeMismatch)?;
    ensure(data.challenge == ceremony.challenge_text(), PasskeyError::NoCeremony)?;
    ensure(data.origin == ceremony.app_id.origin(), PasskeyError::OriginMismatch)?;
    Ok(Sha256::digest(&json.0).into())
}

fn public_key(key: &State) -> Result<VerifyingKey, LibraryError> {
    let unreadable = |error: &dyn std::fmt::Display| LibraryError::new("a stored public key", error);
    let COSEKeyType::EC_EC2(point) = cose::decode_stored(&key.public_key)?.key else {
        return Err(unreadable(&"not on a curve"));
    };
    VerifyingKey::from_sec1_bytes(&[&[0x04], &point.x[..], &point.y].concat()).map_err(|error| unreadable(&error))
}

/// The reserved first byte of a registration response (U2F §4.3).
const RESERVED: u8 = 0x05;
/// The user-presence bit (U2F §5.4). The other bits of its byte are reserved.
const USER_PRESENT: u8 = 0x01;

/// Registration Response Message: Success (U2F §4.3).
struct RegistrationMessage<'a> {
    public_key: &'a [u8; 65],
    key_handle: &'a [u8],
    attestation_key: VerifyingKey,
    signature: &'a [u8],
}

/// Authentication Response Message: Success (U2F §5.4).
struct AuthenticationMessage<'a> {
    presence: u8,
    count: [u8; 4],
    signature: &'a [u8],
}

impl<'a> RegistrationMessage<'a> {
    /// Splits the message into its parts. The certificate contains its own length; everything after it is the
    /// signature.
    fn read(bytes: &'a [u8]) -> Result<Self, PasskeyError> {
        let rest = bytes.strip_prefix(&[RESERVED]).ok_or(PasskeyError::Malformed)?;
        let (public_key, rest) = rest.split_first_chunk::<65>().ok_or(PasskeyError::Malformed)?;
        let (length, rest) = rest.split_first().ok_or(PasskeyError::Malformed)?;
        let (key_handle, rest) = rest.split_at_checked(usize::from(*length)).ok_or(PasskeyError::Malformed)?;
        ensure(!key_handle.is_empty(), PasskeyError::Malformed)?;
        VerifyingKey::from_sec1_bytes(public_key).map_err(|_| PasskeyError::InvalidCurvePoint)?;
        let (signature, certificate) = Any::from_der(rest).map_err(|_| PasskeyError::Certificate)?;
        let attestation_key = certificate_key(&certificate).ok_or(PasskeyError::Certificate)?;
        Ok(Self { public_key, key_handle, attestation_key, signature })
    }

    /// Verifies the attestation signature. `app` and `client_data` are SHA-256 hashes.
    fn verify(&self, app: &[u8; 32], client_data: &[u8; 32]) -> Result<(), PasskeyError> {
        let Self { public_key, key_handle, attestation_key, signature } = self;
        let signed = [&[0][..], app, client_data, key_handle, &public_key[..]].concat();
        verify(attestation_key, &signed, signature, PasskeyError::InvalidAttestation)
    }
}

impl<'a> AuthenticationMessage<'a> {
    fn read(bytes: &'a [u8]) -> Result<Self, PasskeyError> {
        let (presence, rest) = bytes.split_first().ok_or(PasskeyError::Malformed)?;
        let (count, signature) = rest.split_first_chunk::<4>().ok_or(PasskeyError::Malformed)?;
        ensure(presence & !USER_PRESENT == 0, PasskeyError::ReservedFlags)?;
        ensure(presence & USER_PRESENT != 0, PasskeyError::UserNotPresent)?;
        Ok(Self { presence: *presence, count: *count, signature })
    }

    fn count(&self) -> u32 {
        u32::from_be_bytes(self.count)
    }

    /// Verifies the assertion signature with `key`. `app` and `client_data` are SHA-256 hashes.
    fn verify(&self, key: &VerifyingKey, app: &[u8; 32], client_data: &[u8; 32]) -> Result<(), PasskeyError> {
        let Self { presence, count, signature } = self;
        let signed = [app, &[*presence][..], count, client_data].concat();
        verify(key, &signed, signature, PasskeyError::Signature)
    }
}

/// Returns the public key of a certificate (RFC 5280 §4.1). Ignores the certificate's own signature: its issuer is not
/// checked, and some early keys encode the signature with a wrong number of unused bits.
fn certificate_key(certificate: &Any<'_>) -> Option<VerifyingKey> {
    certificate.header.assert_tag(Tag::Sequence).ok()?;
    let (_, certificate) = TbsCertificate::from_der(certificate.data).ok()?;
    p256_key(&certificate.subject_pki)
}

/// Returns the public key of a certificate if it is on P-256 (RFC 5480 §2).
fn p256_key(key: &SubjectPublicKeyInfo<'_>) -> Option<VerifyingKey> {
    let curve = key.algorithm.parameters.as_ref()?.as_oid().ok()?;
    let is_p256 = key.algorithm.algorithm == OID_KEY_TYPE_EC_PUBLIC_KEY && curve == OID_EC_P256;
    if is_p256 { VerifyingKey::from_sec1_bytes(&key.subject_public_key.data).ok() } else { None }
}

/// Verifies an ECDSA signature with SHA-256. The signature is in DER, where the second byte is the length.
fn verify(key: &VerifyingKey, signed: &[u8], signature: &[u8], error: PasskeyError) -> Result<(), PasskeyError> {
    if signature.get(1).is_some_and(|length| signature.len() > usize::from(*length) + 2) {
        return Err(PasskeyError::TrailingBytes);
    }
    let signature = Signature::from_der(signature).map_err(|_| error)?;
    key.verify(signed, &signature).map_err(|_| error)
}

#[cfg(test)]
mod tests;
