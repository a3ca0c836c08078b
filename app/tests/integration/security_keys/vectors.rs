//! The test vectors of WebAuthn Level 3 (section 16, "Test Vectors"), byte for byte. `vectors.json` has them as the
//! specification does: everything in them is derived by HKDF-SHA-256 from "WebAuthn test vectors". The one whose name begins
//! with `own-` is made in the same way with a 2,048-bit RSA key, the size that authenticators make and the library takes.

use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use postern_core::factor::security_key::{
    Assertion, AuthenticationCeremony, AuthenticationResponse, RegistrationCeremony, RegistrationResponse,
    RelyingParty, State, UserEntity, verify_assertion, verify_registration,
};
use postern_core::model::KeyResponseError;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::security_keys::setup::response_error;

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

/// Replaces the random challenge, in the ceremony and in the library's state, with that of a vector.
fn with_challenge<T: Serialize + DeserializeOwned>(ceremony: &T, hex: &Value) -> T {
    let json = json!(ceremony);
    let random = json["challenge"].as_str().expect("a challenge");
    serde_json::from_str(&json.to_string().replace(random, &base64url(hex))).expect("a ceremony")
}

fn register(vector: &Value) -> Result<State, KeyResponseError> {
    let data = &vector["registration"];
    let person = UserEntity { handle: b"handle".to_vec(), name: "ada".to_owned(), display_name: "Ada".to_owned() };
    let (ceremony, _) = RegistrationCeremony::begin(rp(), person, &[]).expect("options");
    let id = base64url(&data["credentialId"]);
    let answer = json!({
        "id": id, "rawId": id, "type": "public-key",
        "response": {
            "clientDataJSON": base64url(&data["clientDataJSON"]),
            "attestationObject": base64url(&data["attestationObject"]),
        },
    });
    let answer = RegistrationResponse::parse(&answer.to_string())?;
    verify_registration(&with_challenge(&ceremony, &data["challenge"]), &answer).map_err(response_error)
}

fn authenticate(vector: &Value, key: &State) -> Result<Assertion, KeyResponseError> {
    let data = &vector["authentication"];
    let (ceremony, _) = AuthenticationCeremony::begin(rp(), std::slice::from_ref(key)).expect("options");
    let id = BASE64URL_NOPAD.encode(&key.credential_id);
    let answer = json!({
        "id": id, "rawId": id, "type": "public-key",
        "response": {
            "clientDataJSON": base64url(&data["clientDataJSON"]),
            "authenticatorData": base64url(&data["authenticatorData"]),
            "signature": base64url(&data["signature"]),
        },
    });
    let answer = AuthenticationResponse::parse(&answer.to_string())?;
    verify_assertion(&with_challenge(&ceremony, &data["challenge"]), key, &answer).map_err(response_error)
}

#[test]
fn vectors_of_supported_algorithms_register_and_authenticate() {
    for name in
        ["none-es256", "packed-self-es256", "packed-es256", "none-es256-long-credential-id", "own-none-rs256-2048"]
    {
        let vector = vector(name);
        let key = register(&vector).unwrap_or_else(|key_error| panic!("{name}: {key_error}"));
        assert_eq!(key.credential_id, bytes(&vector["registration"]["credentialId"]), "{name}");
        let passed = authenticate(&vector, &key).unwrap_or_else(|key_error| panic!("{name}: {key_error}"));
        assert_eq!((passed.count, passed.backup_eligible), (0, key.backup_eligible), "{name}");

        let mut forged = vector.clone();
        let signature = bytes(&vector["authentication"]["signature"]);
        let (last, front) = signature.split_last().expect("a signature");
        forged["authentication"]["signature"] = HEXLOWER.encode(&[front, &[last ^ 1]].concat()).into();
        assert_eq!(authenticate(&forged, &key), Err(KeyResponseError::Signature), "{name}");
    }
    let longest = register(&vector("none-es256-long-credential-id")).expect("registered");
    assert_eq!(longest.credential_id.len(), 1023);
}

#[test]
fn vectors_made_in_a_frame_are_refused_as_framed() {
    let own = register(&vector("none-es256")).expect("registered");
    for name in ["none-es256-crossOrigin", "none-es256-topOrigin"] {
        let vector = vector(name);
        assert_eq!(register(&vector), Err(KeyResponseError::CrossOrigin), "{name}");
        assert_eq!(authenticate(&vector, &own), Err(KeyResponseError::CrossOrigin), "{name}");
    }
}

/// ES384 on P-256, which no vector has, is in `registration.rs`. The RSA key of the vector has 3,482 bits; the library
/// takes 2,048 only.
#[test]
fn vectors_of_other_algorithms_and_sizes_are_refused_as_not_offered() {
    for name in ["packed-es384", "packed-eddsa", "packed-rs256"] {
        assert_eq!(register(&vector(name)), Err(KeyResponseError::Algorithm), "{name}");
    }
}
