//! The passkeys of sample people. Their private keys are never stored, so nobody can use them after the creation.

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::{InternalError, Result};
use postern_core::factor::security_key::{
    AuthenticationResponse, CreationChallengeResponse, RegistrationResponse, RequestChallengeResponse,
};
use postern_core::model::Refusal;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair as _};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

/// The user is present and verified, and the credential is backed up (WebAuthn Level 3 §6.1).
const FLAGS: u8 = 0x1d;
/// Attested credential data follows.
const ATTESTED: u8 = 0x40;

const ID_BYTES: u16 = 16;

/// The CBOR of `{"fmt": "none", "attStmt": {}, "authData": …}`, up to the content of that byte string, which has 148
/// bytes (WebAuthn Level 3 §6.5.4).
const ATTESTATION_PREFIX: &[u8] = b"\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58\x94";

/// The CBOR of a `COSE_Key` for ES256, up to its first and its second coordinate (RFC 9053 §7.1.1).
const BEFORE_X: &[u8] = &[0xa5, 0x01, 0x02, 0x03, 0x26, 0x20, 0x01, 0x21, 0x58, 0x20];
const BEFORE_Y: &[u8] = &[0x22, 0x58, 0x20];

/// A synced passkey, and the browser that answers with it.
pub(super) struct Passkey {
    key: EcdsaKeyPair,
    id: [u8; ID_BYTES as usize],
    origin: String,
    /// The `user.id` of the registration.
    user_handle: Value,
}

impl Passkey {
    /// Creates a passkey, as `navigator.credentials.create` does. `aaguid` names its provider.
    pub fn create(
        options: &CreationChallengeResponse,
        origin: &str,
        id: [u8; 16],
        aaguid: u128,
    ) -> Result<(Self, RegistrationResponse)> {
        let options = &json!(options)["publicKey"];
        let key = generate_key().ok_or(InternalError::SigningKey)?;
        // An uncompressed point: a tag, and two coordinates.
        let (x, y) = key.public_key().as_ref()[1..].split_at(32);
        let header = authenticator_data(&options["rp"]["id"], FLAGS | ATTESTED);
        let credential = [&aaguid.to_be_bytes()[..], &ID_BYTES.to_be_bytes(), &id, BEFORE_X, x, BEFORE_Y, y].concat();
        let passkey = Self { key, id, origin: origin.to_owned(), user_handle: options["user"]["id"].clone() };
        let response = passkey.credential(&json!({
            "clientDataJSON": BASE64URL_NOPAD.encode(passkey.client_data("webauthn.create", options).as_bytes()),
            "attestationObject": BASE64URL_NOPAD.encode(&[ATTESTATION_PREFIX, &header, &credential].concat()),
            "transports": ["hybrid", "internal"],
        }));
        Ok((passkey, RegistrationResponse::parse(&response).map_err(Refusal::BadRegistration)?))
    }

    /// Answers a challenge, as `navigator.credentials.get` does.
    pub fn get(&self, options: &RequestChallengeResponse) -> Result<AuthenticationResponse> {
        let options = &json!(options)["publicKey"];
        let data = authenticator_data(&options["rpId"], FLAGS);
        let client_data = self.client_data("webauthn.get", options);
        let signed = [&data[..], &Sha256::digest(&client_data)].concat();
        let signature = self.key.sign(&SystemRandom::new(), &signed).map_err(|_| InternalError::SigningKey)?;
        let response = self.credential(&json!({
            "clientDataJSON": BASE64URL_NOPAD.encode(client_data.as_bytes()),
            "authenticatorData": BASE64URL_NOPAD.encode(&data),
            "signature": BASE64URL_NOPAD.encode(signature.as_ref()),
            "userHandle": self.user_handle,
        }));
        Ok(AuthenticationResponse::parse(&response).map_err(Refusal::BadAssertion)?)
    }

    fn client_data(&self, kind: &str, options: &Value) -> String {
        json!({ "type": kind, "challenge": options["challenge"], "origin": self.origin }).to_string()
    }

    fn credential(&self, response: &Value) -> String {
        let id = BASE64URL_NOPAD.encode(&self.id);
        let extensions = json!({ "credProps": { "rk": true } });
        json!({ "id": id, "rawId": id, "type": "public-key", "response": response, "clientExtensionResults": extensions })
            .to_string()
    }
}

fn generate_key() -> Option<EcdsaKeyPair> {
    let random = SystemRandom::new();
    let document = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_ASN1_SIGNING, &random).ok()?;
    EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_ASN1_SIGNING, document.as_ref(), &random).ok()
}

/// Synced passkeys leave the signature counter at zero.
fn authenticator_data(rp_id: &Value, flags: u8) -> Vec<u8> {
    [&Sha256::digest(rp_id.as_str().unwrap_or_default())[..], &[flags], &[0; 4]].concat()
}
