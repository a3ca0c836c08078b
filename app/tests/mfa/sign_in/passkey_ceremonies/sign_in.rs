//! WebAuthn authentication: valid assertions and each reason for rejection.

use postern_core::model::{PasskeyError, Refusal};
use postern_testing::{ATTESTED, AssertionDraft, Authenticator, BACKED_UP, BACKUP_ELIGIBLE, EXTENSIONS, PRESENT};
use serde_json::json;

use crate::harness::{ORIGIN, ResultExt, TestApp, Visitor};
use crate::sign_in::passkey_ceremonies::setup::passkey_error;

/// Asserts that sign-in fails with `expected` and leaves the stored credential unchanged if `change` is applied, and
/// succeeds otherwise.
async fn assert_rejected(expected: PasskeyError, change: impl FnOnce(&mut AssertionDraft)) {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    let before = visitor.keys().await[0].state.clone();
    assert_eq!(passkey_error(visitor.try_authenticate(&mut key, change).await), expected);
    let after = visitor.keys().await.remove(0);
    assert_eq!((after.state, after.record.last_used_at), (before, None));
    visitor.authenticate(&mut key).await;
}

#[tokio::test]
async fn valid_assertion_updates_the_keys_sign_count_and_time_of_last_use() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    let id = visitor.register(&mut key).await;

    let accepted = visitor.authenticate(&mut key).await;

    assert_eq!((accepted.factor, accepted.confirmed_now), (id, false));
    let stored = visitor.keys().await.remove(0);
    assert_eq!((stored.state.count, stored.state.verified), (2, true));
    assert!(stored.record.last_used_at.is_some());
}

#[tokio::test]
async fn authentication_options_list_only_the_current_users_keys() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    let mut keys = [Authenticator::new(1), Authenticator { transports: vec!["internal"], ..Authenticator::new(2) }];
    ada.register(&mut keys[0]).await;
    ada.register(&mut keys[1]).await;
    eve.register(&mut Authenticator::new(3)).await;

    let options = ada.start_authentication().await["publicKey"].take();

    assert_eq!((&options["rpId"], &options["userVerification"]), (&json!("door.example.org"), &json!("preferred")));
    let id = |key: &Authenticator| data_encoding::BASE64URL_NOPAD.encode(&key.id);
    let allowed = json!([
        { "type": "public-key", "id": id(&keys[0]), "transports": ["usb"] },
        { "type": "public-key", "id": id(&keys[1]), "transports": ["internal"] },
    ]);
    assert_eq!(options["allowCredentials"], allowed);
}

#[tokio::test]
async fn authentication_options_omit_the_transports_of_a_synced_passkey() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator { transports: vec!["hybrid"], backup: BACKUP_ELIGIBLE, ..Authenticator::new(1) };
    visitor.register(&mut key).await;

    let options = visitor.start_authentication().await;

    let id = data_encoding::BASE64URL_NOPAD.encode(&key.id);
    assert_eq!(options["publicKey"]["allowCredentials"], json!([{ "type": "public-key", "id": id }]));
}

#[tokio::test]
async fn authentication_cannot_start_if_no_security_key_is_registered() {
    let visitor = Visitor::start().await;
    let result = visitor.app.portal.passkeys.begin_authentication(&visitor.context).await.map(|_| ());
    assert_eq!(result.refusal(), Refusal::NotEnrolled);
}

/// Covers the `type` fields, the origin and the relying party ID.
#[tokio::test]
async fn assertion_made_for_another_site_or_operation_is_rejected() {
    assert_rejected(PasskeyError::TypeMismatch, |draft| draft.client_data["type"] = json!("webauthn.create")).await;
    assert_rejected(PasskeyError::TypeMismatch, |draft| draft.client_data["type"] = json!("payment.get")).await;
    assert_rejected(PasskeyError::TypeMismatch, |draft| draft.envelope["type"] = json!("password")).await;

    for origin in [
        "https://evil.example",
        "http://door.example.org",
        "https://door.example.org:8443",
        "https://door.example.org/",
        "https://door.example.org/a",
        "https://sub.door.example.org",
        "https://DOOR.example.org",
    ] {
        assert_rejected(PasskeyError::OriginMismatch, |draft| draft.client_data["origin"] = json!(origin)).await;
    }

    assert_rejected(PasskeyError::CrossOrigin, |draft| draft.client_data["crossOrigin"] = json!(true)).await;
    assert_rejected(PasskeyError::CrossOrigin, |draft| {
        draft.client_data["topOrigin"] = json!("https://evil.example");
    })
    .await;
    assert_rejected(PasskeyError::RpIdMismatch, |draft| draft.rp_id = "example.org".to_owned()).await;
}

#[tokio::test]
async fn assertion_without_the_user_presence_flag_is_rejected() {
    assert_rejected(PasskeyError::UserNotPresent, |draft| draft.flags &= !PRESENT).await;
}

#[tokio::test]
async fn assertion_with_a_wrong_credential_id_is_rejected() {
    assert_rejected(PasskeyError::CredentialIdMismatch, |draft| draft.envelope["id"] = json!("AAAA")).await;
    assert_rejected(PasskeyError::UnknownKey, |draft| draft.envelope["rawId"] = json!("AAAA")).await;
    assert_rejected(PasskeyError::UnknownKey, |draft| {
        draft.envelope["id"] = json!("AAAA");
        draft.envelope["rawId"] = json!("AAAA");
    })
    .await;
}

#[tokio::test]
async fn assertion_may_omit_the_user_handle_but_not_send_a_wrong_one() {
    assert_rejected(PasskeyError::UserHandleMismatch, |draft| {
        draft.envelope["response"]["userHandle"] = json!("AAAA");
    })
    .await;

    for missing in [false, true] {
        let visitor = Visitor::start().await;
        let mut key = Authenticator::new(1);

        visitor.register(&mut key).await;

        let omit_user_handle = |draft: &mut AssertionDraft| {
            let response = draft.envelope["response"].as_object_mut().expect("a response");
            if missing {
                response.remove("userHandle");
            } else {
                response.insert("userHandle".to_owned(), json!(null));
            }
        };
        visitor.try_authenticate(&mut key, omit_user_handle).await.done();
    }
}

#[tokio::test]
async fn assertion_with_trailing_bytes_is_rejected() {
    assert_rejected(PasskeyError::TrailingBytes, |draft| draft.trailing = vec![0]).await;
    assert_rejected(PasskeyError::TrailingBytes, |draft| {
        draft.flags |= EXTENSIONS;
        draft.trailing = vec![0xa0, 0xa0];
    })
    .await;
    assert_rejected(PasskeyError::Malformed, |draft| draft.flags |= EXTENSIONS).await;
    assert_rejected(PasskeyError::Malformed, |draft| draft.flags |= ATTESTED).await;

    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    let well_formed = |draft: &mut AssertionDraft| {
        draft.flags |= EXTENSIONS;
        draft.trailing = vec![0xa0];
    };
    visitor.try_authenticate(&mut key, well_formed).await.done();
}

#[tokio::test]
async fn assertion_with_invalid_authenticator_data_flags_is_rejected() {
    assert_rejected(PasskeyError::ReservedFlags, |draft| draft.flags |= 0x02).await;
    assert_rejected(PasskeyError::ReservedFlags, |draft| draft.flags |= 0x20).await;
    assert_rejected(PasskeyError::InvalidBackupFlags, |draft| draft.flags |= BACKED_UP).await;
}

#[tokio::test]
async fn passkey_may_turn_its_backup_eligible_flag_on_but_not_off() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    visitor.authenticate(&mut key).await;
    let events = visitor.events().await;

    // Simulates a move to a password manager: synced, and without a sign count.
    key.backup = BACKUP_ELIGIBLE | BACKED_UP;
    key.increments_counter = false;
    key.count = 0;
    visitor.authenticate(&mut key).await;
    let stored = visitor.keys().await.remove(0).state;
    assert!(stored.backup_eligible && stored.backed_up);
    assert_eq!(visitor.events().await, events + 2, "it passed, and it became synced");

    // Unlike backup eligibility, the backup state flag may be cleared again.
    key.backup = BACKUP_ELIGIBLE;
    visitor.authenticate(&mut key).await;
    assert!(!visitor.keys().await.remove(0).state.backed_up);

    key.backup = 0;
    assert_eq!(passkey_error(visitor.try_authenticate(&mut key, |_| {}).await), PasskeyError::BackupWithdrawn);
    assert!(PasskeyError::BackupWithdrawn.to_string().contains("register it again"));
    assert!(visitor.keys().await.remove(0).state.backup_eligible, "nothing changed by that");
}

/// Makes the store fail at each call of the sign-in in turn.
#[tokio::test]
async fn failed_sign_in_does_not_update_the_stored_backup_state_of_a_passkey() {
    for calls in 0..50 {
        let visitor = Visitor::start().await;
        let mut key = Authenticator::new(1);
        visitor.register(&mut key).await;
        key.backup = BACKUP_ELIGIBLE | BACKED_UP;
        let answer = key.get(&visitor.start_authentication().await, ORIGIN, |_| {});
        let before = visitor.app.store.calls();

        visitor.app.store.fail_after(calls);
        let accepted = visitor.submit_assertion(&answer).await.is_ok();
        let ran_without_failure = visitor.app.store.calls() - before <= calls;
        visitor.app.store.set_down(false);

        assert_eq!(accepted, visitor.keys().await[0].state.backed_up, "failure after {calls} store calls");
        if ran_without_failure {
            assert!(accepted && calls > 0);
            return;
        }
    }

    panic!("more than 50 store calls");
}

#[tokio::test]
async fn synced_passkey_is_accepted_even_if_its_sign_count_goes_down() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator { backup: BACKUP_ELIGIBLE | BACKED_UP, ..Authenticator::new(1) };
    visitor.register(&mut key).await;

    for count in [900, 3, 0, 0] {
        visitor.try_authenticate(&mut key, |draft| draft.count = count).await.done();
    }

    // One enrolment, four verifications, and two counter warnings (3 and the first 0).
    assert_eq!(visitor.events().await, 1 + 4 + 2);
}

#[tokio::test]
async fn empty_user_handle_is_treated_as_absent() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;
    visitor.try_authenticate(&mut key, |draft| draft.envelope["response"]["userHandle"] = json!("")).await.done();
    let other = |draft: &mut AssertionDraft| draft.envelope["response"]["userHandle"] = json!("AA");
    assert_eq!(passkey_error(visitor.try_authenticate(&mut key, other).await), PasskeyError::UserHandleMismatch);
}

#[tokio::test]
async fn assertion_is_rejected_if_it_was_altered_or_signed_by_another_key() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    visitor.register(&mut key).await;

    let mut other = Authenticator { id: key.id.clone(), user_handle: key.user_handle.clone(), ..Authenticator::new(2) };
    other.count = 5;
    assert_eq!(passkey_error(visitor.try_authenticate(&mut other, |_| {}).await), PasskeyError::Signature);

    for (member, text) in [("signature", "AAAA"), ("signature", "")] {
        let broken = |draft: &mut AssertionDraft| draft.envelope["response"][member] = json!(text);
        assert_eq!(passkey_error(visitor.try_authenticate(&mut key, broken).await), PasskeyError::Signature);
    }

    // Tampers with the sign count after signing.
    let options = visitor.start_authentication().await;
    let mut answer = key.get(&options, ORIGIN, |_| {});
    let data = answer["response"]["authenticatorData"].as_str().expect("text").as_bytes();
    let mut data = data_encoding::BASE64URL_NOPAD.decode(data).expect("bytes");
    data[36] += 1;
    answer["response"]["authenticatorData"] = json!(data_encoding::BASE64URL_NOPAD.encode(&data));
    assert_eq!(passkey_error(visitor.submit_assertion(&answer).await), PasskeyError::Signature);
    visitor.authenticate(&mut key).await;
}

#[tokio::test]
async fn assertion_with_badly_encoded_fields_is_rejected() {
    let padded = |text: &serde_json::Value| json!(format!("{}=", text.as_str().expect("text")));

    assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["id"] = json!("AAA*")).await;
    assert_rejected(PasskeyError::NoCeremony, |draft| {
        draft.client_data["challenge"] = padded(&draft.client_data["challenge"]);
    })
    .await;

    for member in ["clientDataJSON", "authenticatorData", "signature", "userHandle"] {
        assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["response"][member] = json!("AAA*")).await;
        assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["response"][member] = json!(7)).await;
    }

    assert_rejected(PasskeyError::Malformed, |draft| {
        draft.envelope["response"]["authenticatorData"] = json!("AAAA");
    })
    .await;
}

/// The stored key records whether its latest assertion had user verification.
#[tokio::test]
async fn assertion_is_accepted_with_or_without_user_verification() {
    let visitor = Visitor::start().await;

    for (seed, at_registration) in [(1, true), (2, false)] {
        let mut key = Authenticator { verifies_user: at_registration, ..Authenticator::new(seed) };
        let id = visitor.register(&mut key).await;

        for verifies in [true, false, false, true] {
            key.verifies_user = verifies;
            visitor.authenticate(&mut key).await;
            let keys = visitor.keys().await;
            let stored = keys.iter().find(|key| key.record.id == id).expect("the key");
            assert_eq!((stored.state.verified, stored.state.verified_at_registration), (verifies, at_registration));
        }
    }
}

#[tokio::test]
async fn key_is_rejected_if_it_was_removed_or_belongs_to_another_user() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let eve = app.visitor().await;
    let mut ada_key = Authenticator::new(1);
    let mut eve_key = Authenticator::new(2);
    let mut second = Authenticator::new(3);
    let first = ada.register(&mut ada_key).await;
    ada.register(&mut second).await;
    eve.register(&mut eve_key).await;

    assert_eq!(passkey_error(ada.try_authenticate(&mut eve_key, |_| {}).await), PasskeyError::UnknownKey);

    ada.remove_key(first).await;
    assert_eq!(passkey_error(ada.try_authenticate(&mut ada_key, |_| {}).await), PasskeyError::UnknownKey);
    ada.authenticate(&mut second).await;
}
