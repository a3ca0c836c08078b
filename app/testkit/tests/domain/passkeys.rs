//! Tests of the signature counter, the stored format and the integration of `webauthn-rs`.

use postern_core::factor::passkey::*;
use postern_core::factor::{Factor, Notice, Submission, Verdict};
use postern_core::model::{FactorState, PasskeyError, Timestamp};
use postern_core::rules::limits;
use postern_testing::{Authenticator, BACKED_UP, BACKUP_ELIGIBLE};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

fn key(count: u32) -> State {
    State {
        credential_id: vec![7; 16],
        public_key: vec![1, 2, 3],
        count,
        verified_at_registration: true,
        verified: true,
        backup_eligible: false,
        backed_up: false,
        transports: vec!["usb".to_owned(), "nfc".to_owned()],
        user_handle: vec![9; 32],
        rp_id: "door.example.org".to_owned(),
        origin: "https://door.example.org".to_owned(),
        aaguid: [0; 16],
        app_id: None,
        discoverable: None,
        wrapped_vault_id: None,
    }
}

fn assertion(count: u32, backup_eligible: bool) -> Assertion {
    let verified = false;
    let backed_up = backup_eligible;
    Assertion { credential_id: vec![7; 16], count, verified, backup_eligible, backed_up }
}

fn verify(stored: u32, received: u32) -> Verdict {
    let assertion = assertion(received, false);
    let now = Timestamp::from_secs(1_000_000_000);
    Passkey.verify(&key(stored).write(), &Submission::Assertion(&assertion), now).expect("a readable state")
}

#[test]
fn sign_count_must_increase_or_stay_zero() {
    for (stored, received, is_accepted) in [
        (0, 0, true),
        (0, 1, true),
        (1, 2, true),
        (1, 900, true),
        (0, u32::MAX, true),
        (u32::MAX - 1, u32::MAX, true),
        (1, 0, false),
        (1, 1, false),
        (900, 2, false),
        (u32::MAX, u32::MAX, false),
        (u32::MAX, 0, false),
    ] {
        let verdict = verify(stored, received);
        assert_eq!(matches!(verdict, Verdict::Correct { .. }), is_accepted, "{stored} then {received}: {verdict:?}");
        assert_eq!(matches!(verdict, Verdict::Cloned), !is_accepted, "{stored} then {received}: {verdict:?}");
    }
}

#[test]
fn valid_assertion_updates_only_counter_and_flags() {
    let Verdict::Correct { state } = verify(4, 5) else { panic!("not accepted") };
    let updated = State::read(&state).expect("a readable state");
    assert_eq!(updated, State { count: 5, verified: false, ..key(4) });
}

#[test]
fn synced_passkey_with_stale_counter_is_accepted_with_notice() {
    let now = Timestamp::from_secs(1_000_000_000);

    for (stored, received, increased) in
        [(0, 0, true), (0, 1, true), (1, 2, true), (1, 0, false), (7, 7, false), (900, 3, false)]
    {
        let before = State { backup_eligible: true, ..key(stored) }.write();
        let received = assertion(received, true);
        let submission = Submission::Assertion(&received);

        let verdict = Passkey.verify(&before, &submission, now).expect("a readable state");
        let Verdict::Correct { state } = verdict else { panic!("{stored} then {}: {verdict:?}", received.count) };
        assert_eq!(State::read(&state).expect("a readable state").count, received.count);

        let notice = Passkey.notice(&before, &submission).expect("a readable state");
        assert_eq!(notice, (!increased).then_some(Notice::CounterNotIncreased), "{stored} then {}", received.count);
    }
}

#[test]
fn newly_backup_eligible_key_is_updated_with_notice() {
    let before = key(5).write();

    let received = assertion(0, true);
    let submission = Submission::Assertion(&received);
    assert_eq!(Passkey.notice(&before, &submission).expect("a readable state"), Some(Notice::BecameSynced));

    let verdict = Passkey.verify(&before, &submission, Timestamp::from_secs(0)).expect("a readable state");
    let Verdict::Correct { state } = verdict else { panic!("{verdict:?}") };
    let updated = State::read(&state).expect("a readable state");
    assert!(updated.backup_eligible && updated.backed_up);
}

#[test]
fn assertion_matches_key_by_credential_id() {
    let state = key(0).write();
    let is_for = |submission: &Submission<'_>| Passkey.is_for(&state, submission).expect("a readable state");

    let mut assertion = assertion(0, false);
    assert!(is_for(&Submission::Assertion(&assertion)));
    assertion.credential_id = vec![7; 15];
    assert!(!is_for(&Submission::Assertion(&assertion)));

    let code = "482913".parse().expect("a code");
    assert!(!is_for(&Submission::Code(&code)));

    let verdict = Passkey.verify(&state, &Submission::Code(&code), Timestamp::from_secs(0));
    assert!(matches!(verdict, Ok(Verdict::Wrong)));
}

#[test]
fn relying_party_id_is_the_host_of_the_origin() {
    for (origin, id) in [
        ("https://door.example.org", "door.example.org"),
        ("https://door.example.org:8443", "door.example.org"),
        ("http://localhost:3000", "localhost"),
    ] {
        assert_eq!(RelyingParty::from_origin("Postern", origin).id, id);
    }
}

#[test]
fn hardware_key_is_inferred_from_transports() {
    let is_hardware_key = |transports: &[&str]| {
        State { transports: transports.iter().map(|name| (*name).to_owned()).collect(), ..key(0) }.is_hardware_key()
    };

    assert!(!is_hardware_key(&["internal"]));
    assert!(!is_hardware_key(&["hybrid", "internal"]));
    assert!(!is_hardware_key(&["hybrid"]));
    assert!(is_hardware_key(&["usb", "nfc"]));
    assert!(is_hardware_key(&["hybrid", "usb"]));
    assert!(is_hardware_key(&[]));
}

#[test]
fn absent_app_id_is_not_serialised() {
    let old = key(3).write();
    assert!(!old.expose().windows(6).any(|window| window == b"app_id"));
    assert_eq!(State::read(&old).expect("a readable state"), key(3));
    let u2f_key = State { app_id: Some("https://door.example.org".parse().expect("an app id")), ..key(3) };
    assert_eq!(State::read(&u2f_key.write()).expect("a readable state"), u2f_key);
}

#[test]
fn credential_serialisation_is_stable() {
    let u2f_key = State { app_id: Some("https://door.example.org".parse().expect("an app id")), ..key(70_000) };
    for (hex, state) in [(SERIALISED_KEY, key(3)), (SERIALISED_U2F_KEY, u2f_key)] {
        let stored = data_encoding::HEXLOWER.decode(hex.as_bytes()).expect("hexadecimal");
        assert_eq!(State::read(&FactorState::new(stored.clone())).expect("a readable state"), state);
        assert_eq!(data_encoding::HEXLOWER.encode(state.write().expose()), hex);
    }
}

const SERIALISED_KEY: &str = "8cad63726564656e7469616c5f6964c41007070707070707070707070707070707aa7075626c69635f6b6579c403010203a5\
636f756e7403b876657269666965645f61745f726567697374726174696f6ec3a87665726966696564c3af6261636b75705f\
656c696769626c65c2a96261636b65645f7570c2aa7472616e73706f72747392a3757362a36e6663ab757365725f68616e64\
6c65c4200909090909090909090909090909090909090909090909090909090909090909a572705f6964b0646f6f722e6578\
616d706c652e6f7267a66f726967696eb868747470733a2f2f646f6f722e6578616d706c652e6f7267a6616167756964c410\
00000000000000000000000000000000";
const SERIALISED_U2F_KEY: &str = "8dad63726564656e7469616c5f6964c41007070707070707070707070707070707aa7075626c69635f6b6579c403010203a5\
636f756e74ce00011170b876657269666965645f61745f726567697374726174696f6ec3a87665726966696564c3af626163\
6b75705f656c696769626c65c2a96261636b65645f7570c2aa7472616e73706f72747392a3757362a36e6663ab757365725f\
68616e646c65c4200909090909090909090909090909090909090909090909090909090909090909a572705f6964b0646f6f\
722e6578616d706c652e6f7267a66f726967696eb868747470733a2f2f646f6f722e6578616d706c652e6f7267a661616775\
6964c41000000000000000000000000000000000a66170705f6964b868747470733a2f2f646f6f722e6578616d706c652e6f\
7267";

fn rp() -> RelyingParty {
    RelyingParty::from_origin("Postern", "https://door.example.org")
}

/// Encodes and decodes a ceremony as the store does.
fn round_trip<T: Serialize + DeserializeOwned>(ceremony: &T) -> T {
    rmp_serde::from_slice(&rmp_serde::to_vec_named(ceremony).expect("encodes")).expect("decodes")
}

fn register(rp: &RelyingParty, authenticator: &mut Authenticator) -> State {
    let user = UserEntity { handle: vec![1; 32], name: "ada".to_owned(), display_name: "Ada".to_owned() };
    let (ceremony, options) =
        RegistrationCeremony::begin(rp.clone(), user, &[], AuthenticatorSelection::default()).expect("options");
    let response = authenticator.create(&json!(options), &rp.origin, |_| {}).to_string();
    let key = verify_registration(&round_trip(&ceremony), &RegistrationResponse::parse(&response).expect("parses"));
    State::read(&key.expect("registers").write()).expect("decodes")
}

type StartedCeremony = (AuthenticationCeremony, RequestChallengeResponse);

/// Starts a second-factor ceremony and a passkey ceremony.
fn start_both(rp: &RelyingParty, key: &State) -> [StartedCeremony; 2] {
    let second_factor = AuthenticationCeremony::begin(rp.clone(), std::slice::from_ref(key), Requirement::Preferred);
    [second_factor.expect("options"), AuthenticationCeremony::begin_with_passkey(rp.clone()).expect("options")]
}

fn finish(
    (ceremony, options): &StartedCeremony,
    key: &State,
    authenticator: &mut Authenticator,
) -> Result<Assertion, VerificationError> {
    let response = authenticator.get(&json!(options), &ceremony.rp.origin, |_| {}).to_string();
    verify_assertion(&round_trip(ceremony), key, &AuthenticationResponse::parse(&response)?)
}

#[test]
fn stored_ceremonies_accept_the_registered_key_and_reject_a_forged_signature() {
    let android = "android:apk-key-hash:n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg";

    for origin in [&rp().origin, android, "https://example.net", "moz-extension://abcdef"] {
        let rp = RelyingParty::new("Shop", "example.org", origin).expect("valid");
        let mut authenticator = Authenticator::new(1);
        let key = register(&rp, &mut authenticator);
        let mut forger = Authenticator { secret: [2; 32], ..authenticator.clone() };

        for started in start_both(&rp, &key) {
            finish(&started, &key, &mut authenticator).expect("verifies");
            assert_eq!(finish(&started, &key, &mut forger), Err(PasskeyError::Signature.into()));
        }
    }
}

#[test]
fn backup_eligibility_can_be_gained_but_not_lost() {
    let mut authenticator = Authenticator::new(1);
    let key = register(&rp(), &mut authenticator);
    let synced = State { backup_eligible: true, ..key.clone() };

    for started in start_both(&rp(), &key) {
        for backup in [BACKUP_ELIGIBLE, BACKUP_ELIGIBLE | BACKED_UP] {
            let assertion = finish(&started, &key, &mut Authenticator { backup, ..authenticator.clone() });
            assert!(assertion.expect("verifies").backup_eligible);
        }
        assert_eq!(finish(&started, &synced, &mut authenticator), Err(PasskeyError::BackupWithdrawn.into()));
    }
}

#[test]
fn key_that_was_replaced_during_the_ceremony_is_rejected() {
    let mut old = Authenticator::new(1);
    let [started, _] = start_both(&rp(), &register(&rp(), &mut old));
    let replacement = register(&rp(), &mut Authenticator { secret: [2; 32], ..old.clone() });
    assert_eq!(finish(&started, &replacement, &mut old), Err(PasskeyError::Signature.into()));
}

#[test]
fn ceremony_stays_small_with_the_maximum_number_of_rsa_keys() {
    // RSA, RS256, a modulus of 256 bytes, the exponent 65537.
    let public_key =
        [&[0xa4, 1, 3, 3, 0x39, 1, 0, 0x20, 0x59, 1, 0][..], &[0xff; 256], &[0x21, 0x43, 1, 0, 1]].concat();
    let keys = vec![State { credential_id: vec![0xff; 1023], public_key, ..key(0) }; limits::MAX_PASSKEYS];
    let (ceremony, _) = AuthenticationCeremony::begin(rp(), &keys, Requirement::Preferred).expect("options");
    let size = rmp_serde::to_vec_named(&round_trip(&ceremony)).expect("encodes").len();
    assert!(size < 1024, "{size} bytes");
}
