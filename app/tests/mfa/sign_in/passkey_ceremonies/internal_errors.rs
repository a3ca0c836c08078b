//! Server-side failures are reported as internal errors, not as invalid responses.

use postern_core::engine::{InternalError, UseCaseError};
use postern_core::factor::passkey::{
    AuthenticationCeremony, AuthenticationResponse, AuthenticatorSelection, RegistrationCeremony, RegistrationResponse,
    RelyingParty, Requirement, State, UserEntity, VerificationError, verify_assertion, verify_registration,
};
use postern_core::model::Refusal;
use postern_testing::Authenticator;
use serde_json::{Value, json};

use crate::harness::ORIGIN;

fn rp() -> RelyingParty {
    RelyingParty::from_origin("Door", ORIGIN)
}

fn begin_registration() -> (RegistrationCeremony, Value) {
    let user = UserEntity { handle: b"handle".to_vec(), name: "ada".to_owned(), display_name: "Ada".to_owned() };
    let (ceremony, options) =
        RegistrationCeremony::begin(rp(), user, &[], AuthenticatorSelection::default()).expect("options");
    (ceremony, serde_json::to_value(options).expect("JSON"))
}

fn registered(key: &mut Authenticator) -> State {
    let (ceremony, options) = begin_registration();
    let response = key.create(&options, ORIGIN, |_| {}).to_string();
    verify_registration(&ceremony, &RegistrationResponse::parse(&response).expect("a valid response"))
        .expect("registered")
}

fn assert_internal_error<T: std::fmt::Debug>(outcome: Result<T, VerificationError>) {
    let error = outcome.expect_err("an internal error");
    let mapped: UseCaseError = UseCaseError::from_passkey_error(error, Refusal::BadAssertion);
    assert!(matches!(mapped, UseCaseError::InternalError(InternalError::WebAuthnLibrary(_))), "{mapped:?}");
}

#[test]
fn corrupted_stored_public_key_causes_an_internal_error() {
    let mut key = Authenticator::new(1);
    let stored = registered(&mut key);
    let truncated = stored.public_key[..stored.public_key.len() - 1].to_vec();

    for public_key in [Vec::new(), vec![1, 2, 3], truncated] {
        let damaged = State { public_key, ..stored.clone() };

        let (ceremony, options) =
            AuthenticationCeremony::begin(rp(), std::slice::from_ref(&damaged), Requirement::Preferred)
                .expect("options");
        let options = serde_json::to_value(options).expect("JSON");
        let response = key.get(&options, ORIGIN, |_| {}).to_string();

        assert_internal_error(verify_assertion(
            &ceremony,
            &damaged,
            &AuthenticationResponse::parse(&response).expect("a valid response"),
        ));
    }
}

/// Simulates a `webauthn-rs` upgrade that changes how stored ceremony state is interpreted.
#[test]
fn corrupted_stored_challenge_causes_an_internal_error() {
    let (ceremony, options) = begin_registration();
    let mut changed = serde_json::to_value(&ceremony).expect("JSON");
    changed["state"]["rs"]["challenge"] = json!("AAAAAAAAAAAAAAAAAAAAAA");
    let changed: RegistrationCeremony = serde_json::from_value(changed).expect("a ceremony");

    let response = Authenticator::new(1).create(&options, ORIGIN, |_| {}).to_string();
    let response = RegistrationResponse::parse(&response).expect("a valid response");

    verify_registration(&ceremony, &response).expect("registered");
    assert_internal_error(verify_registration(&changed, &response));
}

#[test]
fn invalid_origin_in_the_configuration_causes_an_internal_error() {
    let rp = RelyingParty { origin: "door".to_owned(), ..rp() };
    let error = AuthenticationCeremony::begin(rp, &[], Requirement::Preferred).expect_err("no origin");
    assert!(matches!(InternalError::from(error), InternalError::WebAuthnLibrary(_)));
}
