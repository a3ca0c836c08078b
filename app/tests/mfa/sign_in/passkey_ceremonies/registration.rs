//! WebAuthn registration: valid responses and each reason for rejection.

use postern_core::model::{PasskeyError, Refusal};
use postern_testing::{
    ATTESTED, Authenticator, BACKED_UP, BACKUP_ELIGIBLE, EXTENSIONS, PRESENT, RegistrationDraft, VERIFIED,
};
use serde_cbor_2::Value as Cbor;
use serde_json::json;

use crate::harness::{ORIGIN, ResultExt, TestApp, Visitor};
use crate::sign_in::passkey_ceremonies::setup::passkey_error;

/// Asserts that registration fails with `expected` and stores nothing if `change` is applied, and succeeds otherwise.
async fn assert_rejected(expected: PasskeyError, change: impl FnOnce(&mut RegistrationDraft)) {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    assert_eq!(passkey_error(visitor.try_register_with(&mut key, change).await), expected);
    assert!(visitor.keys().await.is_empty());
    visitor.register(&mut key).await;
}

/// Registration alone does not raise the level of the visitor's session.
#[tokio::test]
async fn registration_stores_the_details_of_the_credential() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator { transports: vec!["usb", "nfc"], backup: BACKUP_ELIGIBLE, ..Authenticator::new(1) };

    let options = visitor.start_registration().await;
    let added = visitor.submit_registration(&key.create(&options, ORIGIN, |_| {})).await.done();

    assert_eq!(added.name, "Security key");
    let [stored] = <[_; 1]>::try_from(visitor.keys().await).expect("one key");
    assert_eq!(stored.record.id, added.id);
    assert!(stored.record.confirmed_at.is_some() && stored.record.last_used_at.is_none());
    let state = stored.state;
    assert_eq!(state.credential_id, key.id);
    assert_eq!((state.count, state.verified_at_registration), (1, true));
    assert_eq!((state.backup_eligible, state.backed_up), (true, false));
    assert_eq!(state.transports, ["usb", "nfc"]);
    assert_eq!(Some(data_encoding::BASE64URL_NOPAD.encode(&state.user_handle)), key.user_handle);
    assert_eq!((state.rp_id.as_str(), state.origin.as_str()), ("door.example.org", ORIGIN));

    let session_state = visitor.app.portal.identity.sessions.load_state(&visitor.context).await.done();
    assert_eq!(session_state.level.number(), 0);
}

/// The options also contain no personal data.
#[tokio::test]
async fn registration_options_allow_any_kind_of_authenticator() {
    let app = TestApp::open().await;
    let visitor = app.visitor().await;
    let first = visitor.start_registration().await["publicKey"].take();
    assert_eq!(first["rp"], json!({ "id": "door.example.org", "name": "Postern" }));
    assert_eq!(first["attestation"], "none");
    let selection = json!({ "residentKey": "preferred", "requireResidentKey": false, "userVerification": "preferred" });
    assert_eq!(first["authenticatorSelection"], selection);
    assert_eq!(
        first["pubKeyCredParams"],
        json!([{ "type": "public-key", "alg": -7 }, { "type": "public-key", "alg": -257 }])
    );
    assert_eq!(first["timeout"], 300_000);
    assert_eq!(first["excludeCredentials"], json!([]));
    assert!(first.get("extensions").is_none() && first.get("hints").is_none());
    assert_eq!((&first["user"]["name"], &first["user"]["displayName"]), (&json!("visitor"), &json!("visitor")));
    let bytes =
        |text: &serde_json::Value| data_encoding::BASE64URL_NOPAD.decode(text.as_str().expect("text").as_bytes());
    assert!(bytes(&first["user"]["id"]).expect("bytes").len() >= 16);
    assert!(bytes(&first["challenge"]).expect("bytes").len() >= 16);

    let second = visitor.start_registration().await["publicKey"].take();
    assert_eq!(first["user"]["id"], second["user"]["id"], "one for all keys of a user");
    assert_ne!(first["challenge"], second["challenge"]);
    let other = app.visitor().await.start_registration().await["publicKey"].take();
    assert_ne!(first["user"]["id"], other["user"]["id"]);
}

#[tokio::test]
async fn registration_accepts_synced_keys_and_keys_without_user_verification() {
    let visitor = Visitor::start().await;

    visitor.register(&mut Authenticator { verifies_user: false, ..Authenticator::new(1) }).await;
    visitor
        .register(&mut Authenticator {
            increments_counter: false,
            backup: BACKUP_ELIGIBLE | BACKED_UP,
            ..Authenticator::new(2)
        })
        .await;

    let verified: Vec<bool> = visitor.keys().await.iter().map(|key| key.state.verified_at_registration).collect();
    assert_eq!(verified, [false, true]);
}

/// Covers the `type` fields, the origin and the relying party ID.
#[tokio::test]
async fn registration_made_for_another_site_or_operation_is_rejected() {
    assert_rejected(PasskeyError::TypeMismatch, |draft| draft.client_data["type"] = json!("webauthn.get")).await;
    assert_rejected(PasskeyError::TypeMismatch, |draft| draft.envelope["type"] = json!("password")).await;

    for origin in [
        "https://door.example.org.evil.example",
        "https://evil.example",
        "http://door.example.org",
        "https://door.example.org:8443",
        "https://door.example.org/",
        "https://door.example.org/path",
        "https://sub.door.example.org",
        "HTTPS://door.example.org",
        "null",
        "",
    ] {
        assert_rejected(PasskeyError::OriginMismatch, |draft| draft.client_data["origin"] = json!(origin)).await;
    }

    assert_rejected(PasskeyError::CrossOrigin, |draft| draft.client_data["crossOrigin"] = json!(true)).await;
    assert_rejected(PasskeyError::CrossOrigin, |draft| {
        draft.client_data["topOrigin"] = json!("https://evil.example");
    })
    .await;
    assert_rejected(PasskeyError::CrossOrigin, |draft| draft.client_data["topOrigin"] = json!(ORIGIN)).await;
    assert_rejected(PasskeyError::RpIdMismatch, |draft| draft.rp_id = "evil.example".to_owned()).await;
}

#[tokio::test]
async fn registration_without_the_user_presence_flag_is_rejected() {
    assert_rejected(PasskeyError::UserNotPresent, |draft| draft.flags &= !PRESENT).await;
}

#[tokio::test]
async fn registration_whose_credential_id_fields_disagree_is_rejected() {
    assert_rejected(PasskeyError::CredentialIdMismatch, |draft| draft.envelope["id"] = json!("AAAA")).await;
    assert_rejected(PasskeyError::CredentialIdMismatch, |draft| draft.envelope["rawId"] = json!("AAAA")).await;
    assert_rejected(PasskeyError::CredentialIdMismatch, |draft| draft.id = vec![9; 32]).await;
    assert_rejected(PasskeyError::CredentialIdMismatch, |draft| {
        draft.id = vec![];
        draft.envelope["id"] = json!("");
        draft.envelope["rawId"] = json!("");
    })
    .await;
}

#[tokio::test]
async fn credential_id_is_limited_to_1023_bytes() {
    for (length, fits) in [(1023, true), (1024, false)] {
        let visitor = Visitor::start().await;
        let mut key = Authenticator { id: vec![7; length], ..Authenticator::new(1) };

        let response = visitor.try_register_with(&mut key, |_| {}).await;
        if fits {
            response.done();
            visitor.authenticate(&mut key).await;
        } else {
            assert_eq!(passkey_error(response), PasskeyError::CredentialIdTooLong);
        }
    }
}

#[tokio::test]
async fn invalid_attestation_statement_is_rejected() {
    let statement = || Cbor::Map([(Cbor::Text("sig".to_owned()), Cbor::Bytes(vec![1]))].into());

    assert_rejected(PasskeyError::InvalidAttestation, |draft| draft.statement = statement()).await;
    assert_rejected(PasskeyError::InvalidAttestation, |draft| {
        draft.format = "packed";
        draft.statement = statement();
    })
    .await;
    assert_rejected(PasskeyError::InvalidAttestation, |draft| draft.format = "fido-u2f").await;
    assert_rejected(PasskeyError::InvalidAttestation, |draft| draft.format = "made-up").await;
    assert_rejected(PasskeyError::Malformed, |draft| draft.statement = Cbor::Text(String::new())).await;
}

#[tokio::test]
async fn registration_response_with_trailing_bytes_is_rejected() {
    assert_rejected(PasskeyError::TrailingBytes, |draft| draft.trailing = vec![0]).await;
    assert_rejected(PasskeyError::TrailingBytes, |draft| draft.object_trailing = vec![0]).await;
    assert_rejected(PasskeyError::TrailingBytes, |draft| {
        draft.flags |= EXTENSIONS;
        draft.trailing = vec![0xa0, 0];
    })
    .await;

    assert_rejected(PasskeyError::Malformed, |draft| draft.flags |= EXTENSIONS).await;
    assert_rejected(PasskeyError::Malformed, |draft| {
        draft.flags |= EXTENSIONS;
        draft.trailing = vec![0x80];
    })
    .await;
    assert_rejected(PasskeyError::Malformed, |draft| draft.flags &= !ATTESTED).await;
}

#[tokio::test]
async fn registration_ignores_webauthn_extensions_that_the_server_did_not_request() {
    let visitor = Visitor::start().await;
    let add_extension = |draft: &mut RegistrationDraft| {
        draft.flags |= EXTENSIONS;
        draft.trailing = serde_cbor_2::to_vec(&json!({ "credProtect": 1 })).expect("CBOR");
    };
    visitor.try_register_with(&mut Authenticator::new(1), add_extension).await.done();
}

#[tokio::test]
async fn registration_with_invalid_authenticator_data_flags_is_rejected() {
    assert_rejected(PasskeyError::ReservedFlags, |draft| draft.flags |= 0x02).await;
    assert_rejected(PasskeyError::ReservedFlags, |draft| draft.flags |= 0x20).await;
    assert_rejected(PasskeyError::InvalidBackupFlags, |draft| draft.flags |= BACKED_UP).await;
}

#[tokio::test]
async fn unsupported_algorithm_or_curve_is_rejected() {
    let int = Cbor::Integer;

    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(3, int(-35))).await; // ES384 on P-256
    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(3, int(-36))).await;
    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(3, int(-257))).await; // RS256 with an EC key
    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(3, int(-8))).await; // EdDSA
    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(3, int(-65_535))).await; // RSA with SHA-1
    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(-1, int(2))).await; // ES256 on P-384
    assert_rejected(PasskeyError::Algorithm, |draft| draft.set_in_key(-2, Cbor::Bytes(vec![1; 32]))).await; // not on the curve
    assert_rejected(PasskeyError::Algorithm, |draft| draft.public_key = Cbor::Map([].into())).await;
    assert_rejected(PasskeyError::Algorithm, |draft| draft.public_key = int(7)).await;
}

fn rsa_key(modulus: Vec<u8>, exponent: &[u8]) -> Cbor {
    let members = [
        (1, Cbor::Integer(3)),
        (3, Cbor::Integer(-257)),
        (-1, Cbor::Bytes(modulus)),
        (-2, Cbor::Bytes(exponent.into())),
    ];
    Cbor::Map(members.map(|(label, value)| (Cbor::Integer(label), value)).into())
}

/// `vectors.rs` signs in with a key of 3,482 bits.
#[tokio::test]
async fn rsa_keys_of_2048_to_4096_bits_are_registered() {
    for bits in [2048, 3072, 4096] {
        let visitor = Visitor::start().await;
        let key = rsa_key(vec![0xff; bits / 8], &[1, 0, 1]);
        let registered = visitor.try_register_with(&mut Authenticator::new(1), |draft| draft.public_key = key).await;
        assert!(registered.is_ok(), "{bits}");
    }
}

#[tokio::test]
async fn unsupported_rsa_modulus_or_exponent_is_rejected_with_a_specific_error() {
    let f4 = [1, 0, 1].as_slice();
    for (modulus, exponent) in
        [(vec![0xff; 128], f4), (vec![0xff; 513], f4), (vec![0xfe; 384], f4), (vec![0xff; 384], &[3])]
    {
        assert_rejected(PasskeyError::RsaParameters, |draft| draft.public_key = rsa_key(modulus, exponent)).await;
    }
}

/// Returns the CBOR map entries of a P-256 COSE key in CTAP2 canonical order: type, algorithm, curve, x, y.
fn cose_entries(key: &Authenticator) -> [Vec<u8>; 5] {
    let mut draft = None;
    let options = json!({ "publicKey": { "challenge": "AAAA", "rp": { "id": "x" }, "user": { "id": "AA" } } });
    key.clone().create(&options, ORIGIN, |registering| draft = Some(registering.public_key.clone()));
    let bytes = serde_cbor_2::to_vec(&draft.expect("a key")).expect("CBOR");
    assert_eq!((bytes[0], bytes.len()), (0xa5, 77));
    [&bytes[1..3], &bytes[3..5], &bytes[5..7], &bytes[7..42], &bytes[42..77]].map(<[u8]>::to_vec)
}

/// Parameters in another order are accepted, and stored in the canonical order.
#[tokio::test]
async fn public_key_with_extra_cose_parameters_or_unusual_cbor_encoding_is_rejected() {
    let [kind, algorithm, curve, x, y] = cose_entries(&Authenticator::new(1));
    let canonical = [&[0xa5][..], &kind, &algorithm, &curve, &x, &y].concat();
    let with_parameter =
        |member: i128, value: Cbor| move |draft: &mut RegistrationDraft| draft.set_in_key(member, value);

    // Private-use and optional COSE key parameters are rejected.
    assert_rejected(PasskeyError::PublicKeyForm, with_parameter(-70_001, Cbor::Bytes(vec![7; 20_000]))).await;
    assert_rejected(PasskeyError::PublicKeyForm, with_parameter(2, Cbor::Bytes(vec![7; 8]))).await;
    assert_rejected(PasskeyError::PublicKeyForm, with_parameter(4, Cbor::Array(vec![Cbor::Integer(2)]))).await;

    for (bytes, label) in [
        ([&[0xa6][..], &kind, &canonical[1..]].concat(), "a member twice"),
        ([&[0xbf][..], &canonical[1..], &[0xff]].concat(), "a map of indefinite length"),
        (
            [&[0xa5][..], &kind, &algorithm, &curve, &[0x21, 0x5f], &x[1..], &[0xff], &y].concat(),
            "bytes of indefinite length",
        ),
        ([&[0xc0][..], &canonical].concat(), "a tag"),
        ([&[0xa5, 0x01, 0x18, 0x02][..], &canonical[3..]].concat(), "a number longer than it has to be"),
    ] {
        let visitor = Visitor::start().await;
        let mut key = Authenticator::new(1);
        let result = visitor.try_register_with(&mut key, |draft| draft.public_key_bytes = Some(bytes)).await;
        assert!(
            matches!(
                passkey_error(result),
                PasskeyError::PublicKeyForm | PasskeyError::Malformed | PasskeyError::Algorithm
            ),
            "{label}"
        );
        assert!(visitor.keys().await.is_empty(), "{label}");
    }

    // The order of COSE key parameters does not matter.
    let visitor = Visitor::start().await;
    let reordered = [&[0xa5][..], &y, &x, &curve, &algorithm, &kind].concat();
    visitor
        .try_register_with(&mut Authenticator::new(1), |draft| draft.public_key_bytes = Some(reordered))
        .await
        .done();
    assert_eq!(visitor.keys().await[0].state.public_key, canonical);
    visitor.authenticate(&mut Authenticator { count: 5, ..Authenticator::new(1) }).await;
}

/// Uses the maximum number of keys and the maximum size of each field.
#[tokio::test]
async fn visitor_with_ten_keys_of_maximum_size_needs_under_32_kib_of_storage() {
    let visitor = Visitor::start().await;

    for seed in 1..=10 {
        let mut key = Authenticator { id: vec![seed; 1023], ..Authenticator::new(seed) };
        key.transports = vec!["aaaaaaaaaaaaaaaa", "b", "c", "d", "e", "f", "g", "h", "i", "j"];
        let options = visitor.start_registration().await;
        let response = key.create(&options, ORIGIN, |_| {});
        let parsed = postern_core::factor::passkey::RegistrationResponse::parse(&response.to_string())
            .expect("a valid response");
        let name = "\u{1f511}".repeat(40);
        visitor.app.portal.passkeys.finish_registration(&visitor.context, &parsed, Some(&name)).await.done();
    }

    let record_key = postern_identity::accounts::tables::user(visitor.context.session.user);
    let now = visitor.app.portal.backend.now();
    let stored = postern_core::port::Store::load(&*visitor.app.store, &record_key, now).await.expect("a store");
    let bytes = stored.expect("a record").value.len();
    println!("a visitor's record with 10 keys of the greatest size: {bytes} bytes");
    assert!(bytes < 32 * 1024, "{bytes}");
}

#[tokio::test]
async fn registration_with_badly_encoded_fields_is_rejected() {
    let padded = |text: &serde_json::Value| json!(format!("{}=", text.as_str().expect("text")));

    assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["id"] = json!("AAA*")).await;
    assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["rawId"] = json!("AAA*")).await;
    assert_rejected(PasskeyError::NoCeremony, |draft| {
        draft.client_data["challenge"] = padded(&draft.client_data["challenge"]);
    })
    .await;

    for member in ["clientDataJSON", "attestationObject"] {
        assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["response"][member] = json!("AAA*")).await;
        assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["response"][member] = json!(null)).await;
        assert_rejected(PasskeyError::Malformed, |draft| draft.envelope["response"][member] = json!("AAAA")).await;
    }
}

#[tokio::test]
async fn key_can_be_registered_again_only_after_removal() {
    let visitor = Visitor::start().await;
    let mut key = Authenticator::new(1);
    let first = visitor.register(&mut key).await;
    let options = visitor.start_registration().await;
    let excluded =
        json!([{ "type": "public-key", "id": data_encoding::BASE64URL_NOPAD.encode(&key.id), "transports": ["usb"] }]);
    assert_eq!(options["publicKey"]["excludeCredentials"], excluded);
    let again = visitor.submit_registration(&key.create(&options, ORIGIN, |_| {})).await;
    assert_eq!(again.refusal(), Refusal::AlreadyEnrolled);
    assert_eq!(visitor.keys().await.len(), 1);

    visitor.authenticate(&mut key).await;
    visitor.remove_key(first).await;
    let second = visitor.register(&mut key).await;
    assert_ne!(first, second);
    visitor.authenticate(&mut key).await;
}

/// A number is appended if the name is already taken.
#[tokio::test]
async fn new_passkey_is_named_after_its_provider_or_authenticator_type() {
    let google = 0xea9b_8d66_4d01_1d21_3ce4_b6b4_8cb5_75d4_u128.to_be_bytes();
    let cases = [
        (google, "internal", "Google Password Manager"),
        ([0; 16], "usb", "Security key"),
        ([7; 16], "internal", "Passkey"),
        (google, "hybrid", "Google Password Manager 2"),
        ([0; 16], "hybrid", "Passkey 2"),
        ([7; 16], "nfc", "Security key 2"),
    ];
    let visitor = Visitor::start().await;

    for (seed, (aaguid, transport, name)) in (1..).zip(cases) {
        let mut key = Authenticator { transports: vec![transport], ..Authenticator::new(seed) };
        assert_eq!(visitor.try_register_with(&mut key, |draft| draft.aaguid = aaguid).await.done().name, name);
    }
}

#[tokio::test]
async fn visitor_can_register_at_most_ten_security_keys() {
    let visitor = Visitor::start().await;
    for seed in 1..=10 {
        visitor.register(&mut Authenticator::new(seed)).await;
    }
    assert_eq!(visitor.keys().await.last().map(|key| key.record.name.clone()).as_deref(), Some("Security key 10"));
    let one_more = visitor.app.portal.passkeys.begin_registration(&visitor.context, None).await;
    assert!(matches!(one_more, Err(postern_core::engine::UseCaseError::Refused(Refusal::TooManyCredentials))));
}

#[tokio::test]
async fn registration_records_whether_the_authenticator_verified_the_user() {
    let visitor = Visitor::start().await;
    visitor.try_register_with(&mut Authenticator::new(1), |draft| draft.flags &= !VERIFIED).await.done();
    assert!(!visitor.keys().await[0].state.verified_at_registration);
}
