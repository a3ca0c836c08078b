//! Test vectors from WebAuthn Level 3 §16, copied verbatim into `vectors.json`. All values are derived with
//! HKDF-SHA-256 from "WebAuthn test vectors". The additional `own-` vector is derived in the same way, with the
//! 2048-bit RSA key size that authenticators generate and `webauthn-rs` accepts.

use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use postern_core::factor::passkey::{
    Assertion, AuthenticationCeremony, AuthenticationResponse, AuthenticatorSelection, RegistrationCeremony,
    RegistrationResponse, RelyingParty, Requirement, State, UserEntity, verify_assertion, verify_registration,
};
use postern_core::model::PasskeyError;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::sign_in::passkey_ceremonies::setup::response_error;

const VECTORS: &str = include_str!("vectors.json");

fn vector(name: &str) -> Value {
    let all: Vec<Value> = serde_json::from_str(VECTORS).expect("vectors");
    all.into_iter().find(|vector| vector["name"] == name).expect(name)
}

fn rp() -> RelyingParty {
    RelyingParty::from_origin("Example", "https://example.org")
}

fn bytes(hex: &Value) -> Vec<u8> {
    HEXLOWER.decode(hex.as_str().expect("text").as_bytes()).expect("hexadecimal")
}

fn base64url(hex: &Value) -> String {
    BASE64URL_NOPAD.encode(&bytes(hex))
}

/// Replaces the ceremony's random challenge with the test vector's challenge.
fn with_challenge<T: Serialize + DeserializeOwned>(ceremony: &T, hex: &Value) -> T {
    let json = json!(ceremony);
    let random = json["challenge"].as_str().expect("a challenge");
    serde_json::from_str(&json.to_string().replace(random, &base64url(hex))).expect("a ceremony")
}

fn register(vector: &Value) -> Result<State, PasskeyError> {
    let data = &vector["registration"];
    let user = UserEntity { handle: b"handle".to_vec(), name: "ada".to_owned(), display_name: "Ada".to_owned() };
    let (ceremony, _) =
        RegistrationCeremony::begin(rp(), user, &[], AuthenticatorSelection::default()).expect("options");
    let id = base64url(&data["credentialId"]);
    let response = json!({
        "id": id, "rawId": id, "type": "public-key",
        "response": {
            "clientDataJSON": base64url(&data["clientDataJSON"]),
            "attestationObject": base64url(&data["attestationObject"]),
        },
    });
    let response = RegistrationResponse::parse(&response.to_string())?;
    verify_registration(&with_challenge(&ceremony, &data["challenge"]), &response).map_err(response_error)
}

fn authenticate(vector: &Value, key: &State) -> Result<Assertion, PasskeyError> {
    let data = &vector["authentication"];
    let (ceremony, _) =
        AuthenticationCeremony::begin(rp(), std::slice::from_ref(key), Requirement::Preferred).expect("options");
    let id = BASE64URL_NOPAD.encode(&key.credential_id);
    let response = json!({
        "id": id, "rawId": id, "type": "public-key",
        "response": {
            "clientDataJSON": base64url(&data["clientDataJSON"]),
            "authenticatorData": base64url(&data["authenticatorData"]),
            "signature": base64url(&data["signature"]),
        },
    });
    let response = AuthenticationResponse::parse(&response.to_string())?;
    verify_assertion(&with_challenge(&ceremony, &data["challenge"]), key, &response).map_err(response_error)
}

#[test]
fn webauthn_test_vectors_with_supported_algorithms_are_accepted() {
    for name in [
        "none-es256",
        "packed-self-es256",
        "packed-es256",
        "none-es256-long-credential-id",
        "own-none-rs256-2048",
        "packed-rs256",
    ] {
        let vector = vector(name);
        let key = register(&vector).unwrap_or_else(|passkey_error| panic!("{name}: {passkey_error}"));
        assert_eq!(key.credential_id, bytes(&vector["registration"]["credentialId"]), "{name}");
        let verified_assertion =
            authenticate(&vector, &key).unwrap_or_else(|passkey_error| panic!("{name}: {passkey_error}"));
        assert_eq!((verified_assertion.count, verified_assertion.backup_eligible), (0, key.backup_eligible), "{name}");

        let mut forged = vector.clone();
        let signature = bytes(&vector["authentication"]["signature"]);
        let (last, front) = signature.split_last().expect("a signature");
        forged["authentication"]["signature"] = HEXLOWER.encode(&[front, &[last ^ 1]].concat()).into();
        assert_eq!(authenticate(&forged, &key), Err(PasskeyError::Signature), "{name}");
    }
    let longest = register(&vector("none-es256-long-credential-id")).expect("registered");
    assert_eq!(longest.credential_id.len(), 1023);
}

#[test]
fn cross_origin_webauthn_test_vectors_are_rejected() {
    let same_origin_key = register(&vector("none-es256")).expect("registered");
    for name in ["none-es256-crossOrigin", "none-es256-topOrigin"] {
        let vector = vector(name);
        assert_eq!(register(&vector), Err(PasskeyError::CrossOrigin), "{name}");
        assert_eq!(authenticate(&vector, &same_origin_key), Err(PasskeyError::CrossOrigin), "{name}");
    }
}

/// No vector covers ES384 on P-256, which is tested in `registration.rs`.
#[test]
fn webauthn_test_vectors_with_unsupported_algorithms_are_rejected() {
    for name in ["packed-es384", "packed-eddsa"] {
        assert_eq!(register(&vector(name)), Err(PasskeyError::Algorithm), "{name}");
    }
}
