//! U2F keys in WebAuthn ceremonies, by the `appid` extension (WebAuthn Level 3, 10.1.1 and 10.1.2).

use postern_core::factor::security_key::{
    Assertion, AuthenticationCeremony, AuthenticationResponse, KIND, RegistrationCeremony, RegistrationResponse,
    RelyingParty, SecurityKey, State, UserEntity, u2f, verify_assertion, verify_registration,
};
use postern_core::factor::{Factor, Submission, Verdict};
use postern_core::model::{KeyResponseError, Timestamp};
use postern_core::testing::{AssertionDraft, Authenticator, U2fToken};
use serde_json::{Value, json};

use crate::security_keys::setup::{ORIGIN, response_error};

const APP: &str = "https://door.example.org/app-id.json";
const OTHER_APP: &str = "https://door.example.org/other.json";

fn rp() -> RelyingParty {
    RelyingParty::from_origin("Door", ORIGIN)
}

/// Starts an authentication ceremony and returns it with the browser's options.
fn begin(keys: &[State]) -> (AuthenticationCeremony, Value) {
    let (ceremony, options) = AuthenticationCeremony::begin(rp(), keys).expect("options");
    (ceremony, serde_json::to_value(options).expect("JSON"))
}

/// A U2F key of an app on the same origin.
fn u2f_key(token: &U2fToken, app: &str) -> State {
    let ceremony = u2f::Ceremony { challenge: vec![5; 32], app_id: app.parse().expect("an app id") };
    let answer =
        token.register(&json!({ "appId": app, "challenge": ceremony.challenge_text() }), ORIGIN, |_| {}).to_string();
    let answer = u2f::RawRegisterResponse::parse(&answer).expect("an answer");
    u2f::verify_registration(&ceremony, b"handle", &answer).expect("registered")
}

fn begin_registration(others: &[State]) -> (RegistrationCeremony, Value) {
    let person = UserEntity { handle: b"handle".to_vec(), name: "ada".to_owned(), display_name: "Ada".to_owned() };
    let (ceremony, options) = RegistrationCeremony::begin(rp(), person, others).expect("options");
    (ceremony, serde_json::to_value(options).expect("JSON"))
}

fn webauthn_key(key: &mut Authenticator) -> State {
    let (ceremony, options) = begin_registration(&[]);
    let answer = key.create(&options, ORIGIN, |_| {}).to_string();
    verify_registration(&ceremony, &RegistrationResponse::parse(&answer).expect("an answer")).expect("registered")
}

fn verify(ceremony: &AuthenticationCeremony, key: &State, answer: &Value) -> Result<Assertion, KeyResponseError> {
    verify_assertion(ceremony, key, &AuthenticationResponse::parse(&answer.to_string())?).map_err(response_error)
}

/// Verifies a U2F key's `appid` assertion after applying `change`.
fn verify_changed(change: impl FnOnce(&mut AssertionDraft)) -> Result<Assertion, KeyResponseError> {
    let mut token = U2fToken::new(1);
    let keys = [u2f_key(&token, APP)];
    let (ceremony, options) = begin(&keys);
    verify(&ceremony, &keys[0], &token.get(&options, ORIGIN, change))
}

#[test]
fn u2f_key_signs_in_by_its_app_id() {
    let mut token = U2fToken::new(1);
    let keys = [u2f_key(&token, APP)];
    let (ceremony, options) = begin(&keys);
    assert_eq!(options["publicKey"]["extensions"], json!({ "appid": APP }));
    assert_eq!(options["publicKey"]["allowCredentials"][0]["transports"], json!(["usb"]));
    let passed = verify(&ceremony, &keys[0], &token.get(&options, ORIGIN, |_| {})).expect("passed");
    let credential_id = keys[0].credential_id.clone();
    assert_eq!(
        passed,
        Assertion { credential_id, count: 1, verified: false, backup_eligible: false, backed_up: false }
    );
}

#[test]
fn appid_assertion_updates_sign_count_of_u2f_key() {
    let mut token = U2fToken::new(1);
    let key = u2f_key(&token, APP);
    let keys = std::slice::from_ref(&key);
    let (ceremony, options) = begin(keys);
    let passed = verify(&ceremony, &key, &token.get(&options, ORIGIN, |_| {})).expect("passed");
    let verdict = |state: &State| {
        let now = Timestamp::from_secs(1_000_000_000);
        SecurityKey.verify(&state.write(), &Submission::Assertion(&passed), now).expect("a readable state")
    };
    let Verdict::Correct { state } = verdict(&key) else { panic!("{KIND} was not accepted") };
    let stored = State::read(&state).expect("a readable state");
    assert_eq!(stored, State { count: 1, ..key });
    assert!(matches!(verdict(&stored), Verdict::Cloned));
}

#[test]
fn u2f_key_is_refused_unless_ceremony_requested_its_app_id() {
    let mut token = U2fToken::new(1);
    let keys = [u2f_key(&token, APP)];
    // A ceremony without U2F keys, and one with a key of another app.
    for others in [vec![], vec![u2f_key(&U2fToken::new(2), OTHER_APP)]] {
        let (ceremony, mut options) = begin(&others);
        options["publicKey"]["extensions"] = json!({ "appid": APP });
        let answer = token.get(&options, ORIGIN, |_| {});
        assert_eq!(verify(&ceremony, &keys[0], &answer), Err(KeyResponseError::UnknownKey));
        // The key is also refused under the relying party id.
        options["publicKey"].as_object_mut().expect("options").remove("extensions");
        let as_ours = token.get(&options, ORIGIN, |_| {});
        assert_eq!(verify(&ceremony, &keys[0], &as_ours), Err(KeyResponseError::UnknownKey));
    }
}

#[test]
fn u2f_key_passes_only_if_the_browser_says_that_it_used_the_app_id() {
    let extension_results = |results: Value| verify_changed(|draft| draft.envelope["clientExtensionResults"] = results);
    assert_eq!(extension_results(json!({ "appid": false })), Err(KeyResponseError::AppIdUnused));
    assert_eq!(extension_results(json!({ "appid": null })), Err(KeyResponseError::AppIdUnused));
    assert_eq!(extension_results(json!({})), Err(KeyResponseError::AppIdUnused));
    assert_eq!(extension_results(json!([])), Err(KeyResponseError::AppIdUnused), "PHP writes an empty object so");
    assert_eq!(extension_results(json!(null)), Err(KeyResponseError::AppIdUnused));
    assert_eq!(extension_results(json!({ "appid": "true" })), Err(KeyResponseError::Malformed));
    let nothing = verify_changed(|draft| {
        drop(draft.envelope.as_object_mut().expect("an answer").remove("clientExtensionResults"))
    });
    assert_eq!(nothing, Err(KeyResponseError::AppIdUnused));
    assert!(extension_results(json!({ "appid": true, "credProps": {} })).is_ok());
}

#[test]
fn u2f_key_passes_only_if_it_signed_for_its_app() {
    for signed_for in ["door.example.org", OTHER_APP, "https://door.example.org", ""] {
        assert_eq!(
            verify_changed(|draft| draft.rp_id = signed_for.to_owned()),
            Err(KeyResponseError::RpIdMismatch),
            "{signed_for}"
        );
    }
}

#[test]
fn appid_assertion_gets_all_standard_checks() {
    assert_eq!(
        verify_changed(|draft| draft.client_data["origin"] = json!("https://evil.example")),
        Err(KeyResponseError::OriginMismatch)
    );
    assert_eq!(
        verify_changed(|draft| draft.client_data["type"] = json!("navigator.id.getAssertion")),
        Err(KeyResponseError::TypeMismatch)
    );
    assert_eq!(
        verify_changed(|draft| draft.client_data["challenge"] = json!("AAAA")),
        Err(KeyResponseError::NoCeremony)
    );
    assert_eq!(
        verify_changed(|draft| draft.client_data["crossOrigin"] = json!(true)),
        Err(KeyResponseError::CrossOrigin)
    );
    assert_eq!(verify_changed(|draft| draft.flags = 0), Err(KeyResponseError::UserNotPresent));
    assert_eq!(verify_changed(|draft| draft.flags |= 0x02), Err(KeyResponseError::ReservedFlags));
    assert_eq!(verify_changed(|draft| draft.trailing = vec![0]), Err(KeyResponseError::TrailingBytes));
    assert_eq!(
        verify_changed(|draft| draft.envelope["response"]["userHandle"] = json!("AAAA")),
        Err(KeyResponseError::UserHandleMismatch)
    );
    assert_eq!(
        verify_changed(|draft| draft.envelope["response"]["signature"] = json!("AAAA")),
        Err(KeyResponseError::Signature)
    );
    let mut other = U2fToken::new(2);
    other.key.id = U2fToken::new(1).key.id;
    let keys = [u2f_key(&U2fToken::new(1), APP)];
    let (ceremony, options) = begin(&keys);
    let answer = other.get(&options, ORIGIN, |_| {});
    assert_eq!(verify(&ceremony, &keys[0], &answer), Err(KeyResponseError::Signature));
}

#[test]
fn key_made_by_webauthn_passes_for_its_relying_party_alone() {
    let mut key = Authenticator::new(2);
    let keys = [u2f_key(&U2fToken::new(1), APP), webauthn_key(&mut key)];
    let (ceremony, options) = begin(&keys);
    let mut answers = |change: &dyn Fn(&mut AssertionDraft)| {
        let answer = key.get(&options, ORIGIN, change);
        verify(&ceremony, &keys[1], &answer)
    };
    assert!(answers(&|_| {}).is_ok());
    for extension_results in [json!({ "appid": true }), json!({ "appid": false }), json!({})] {
        let by_app_id = |draft: &mut AssertionDraft| {
            draft.rp_id = APP.to_owned();
            draft.envelope["clientExtensionResults"] = extension_results.clone();
        };
        assert_eq!(answers(&by_app_id), Err(KeyResponseError::RpIdMismatch), "{extension_results}");
    }
    // Level 1 browsers report `appid: true` for any key while a U2F key is plugged in (w3c/webauthn issue 1034).
    assert!(answers(&|draft| draft.envelope["clientExtensionResults"]["appid"] = json!(true)).is_ok());
    let foreign = State { rp_id: "other.example.org".to_owned(), ..keys[1].clone() };
    let answer = key.get(&options, ORIGIN, |_| {});
    assert_eq!(verify(&ceremony, &foreign, &answer), Err(KeyResponseError::UnknownKey));
}

#[test]
fn appid_extension_is_sent_only_when_u2f_keys_share_one_app_id() {
    let (one, same) = (u2f_key(&U2fToken::new(1), APP), u2f_key(&U2fToken::new(2), APP));
    let (other, ours) = (u2f_key(&U2fToken::new(3), OTHER_APP), webauthn_key(&mut Authenticator::new(4)));
    for (keys, app) in [
        (vec![], None),
        (vec![ours.clone()], None),
        (vec![one.clone()], Some(APP)),
        (vec![ours.clone(), one.clone(), same.clone()], Some(APP)),
        (vec![one.clone(), other.clone()], None),
        (vec![one, same, ours, other], None),
    ] {
        let (ceremony, options) = begin(&keys);
        assert_eq!(ceremony.app_id.as_ref().map(u2f::AppId::as_str), app);
        let extensions = &options["publicKey"]["extensions"];
        assert_eq!(*extensions, app.map_or(Value::Null, |app| json!({ "appid": app })));
        let (_, options) = begin_registration(&keys);
        let extensions = options["publicKey"].get("extensions");
        assert_eq!(extensions.cloned(), app.map(|app| json!({ "appidExclude": app })));
        assert_eq!(options["publicKey"]["excludeCredentials"].as_array().map(Vec::len), Some(keys.len()));
    }
}
