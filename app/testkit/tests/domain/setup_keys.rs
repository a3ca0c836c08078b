//! Tests for setup keys and `otpauth:` URIs. The vault's JavaScript must parse them identically.

use data_encoding::BASE32_NOPAD;
use postern_core::factor::oath::{Algorithm, OathKey};
use postern_core::factor::otpauth::{Provisioning, label_name};
use postern_core::factor::setup_key::{MovingFactor, SetupError, SetupKey, read_key};
use postern_core::factor::shared_secret::{SecretError, SharedSecret};
use postern_core::factor::{hotp, totp};
use postern_core::model::Secret;
use proptest::prelude::*;
use serde::Deserialize;
use strum::IntoEnumIterator as _;

use crate::spelling::spelled;

/// The contents of `setup_keys.json`, which `public/tests/setup-keys.test.js` reads as well.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Table {
    #[serde(rename = "accepted keys")]
    accepted_keys: Vec<AcceptedKey>,
    #[serde(rename = "refused keys")]
    refused_keys: Vec<String>,
    #[serde(rename = "accepted uris")]
    accepted_uris: Vec<Example>,
    #[serde(rename = "refused uris")]
    refused_uris: Vec<RefusedUri>,
    #[serde(rename = "refused shared secrets")]
    refused_shared_secrets: Vec<RefusedSharedSecret>,
    #[serde(rename = "written uris")]
    written_uris: Vec<Example>,
}

#[derive(Deserialize)]
struct AcceptedKey {
    typed: String,
    secret: String,
}

#[derive(Deserialize)]
struct RefusedUri {
    uri: String,
    reason: String,
}

#[derive(Deserialize)]
struct RefusedSharedSecret {
    text: String,
    reason: SecretError,
}

/// An `otpauth:` URI and the values that parsing it must give. A value that the example omits is expected to have its
/// default.
#[derive(Deserialize)]
#[serde(default)]
struct Example {
    uri: String,
    issuer: String,
    account: String,
    secret: String,
    algorithm: String,
    digits: u8,
    period: u64,
    counter: Option<u64>,
}

impl Default for Example {
    fn default() -> Self {
        Self {
            uri: String::new(),
            issuer: String::new(),
            account: String::new(),
            secret: "JBSWY3DPEHPK3PXP".to_owned(),
            algorithm: "SHA1".to_owned(),
            digits: 6,
            period: 30,
            counter: None,
        }
    }
}

impl Example {
    fn key(&self) -> OathKey {
        let secret = Secret::new(BASE32_NOPAD.decode(self.secret.as_bytes()).expect("base32"));
        let algorithm = Algorithm::from_name(&self.algorithm).expect("an algorithm");
        OathKey { secret, algorithm, digits: self.digits }
    }

    fn setup_key(&self) -> SetupKey {
        let moving_factor =
            self.counter.map_or(MovingFactor::Time { period: self.period }, |counter| MovingFactor::Count { counter });
        SetupKey { key: self.key(), moving_factor, issuer: self.issuer.clone(), account: self.account.clone() }
    }
}

fn table() -> Table {
    serde_json::from_str(include_str!("setup_keys.json")).expect("a table")
}

/// Returns the error's name in the vault's JavaScript.
fn reason(error: SetupError) -> &'static str {
    match error {
        SetupError::Scheme => "scheme",
        SetupError::Migration => "migration",
        SetupError::Type => "type",
        SetupError::Secret => "secret",
        SetupError::Algorithm => "algorithm",
        SetupError::Digits => "digits",
        SetupError::Period => "period",
        SetupError::Counter => "counter",
        SetupError::Issuer => "issuer",
        SetupError::Account => "account",
    }
}

/// Returns all values of a setup key, including its secret.
fn values(key: &SetupKey) -> (&str, &str, &[u8], &str, u8, MovingFactor) {
    let OathKey { secret, algorithm, digits } = &key.key;
    (&key.issuer, &key.account, secret.expose(), algorithm.name(), *digits, key.moving_factor)
}

#[test]
fn formatted_keys_parse_and_invalid_base32_is_rejected() {
    let table = table();

    for AcceptedKey { typed, secret } in table.accepted_keys {
        let parsed = read_key(&typed).unwrap_or_else(|error| panic!("{typed:?}: {error}"));
        assert_eq!(BASE32_NOPAD.encode(parsed.expose()), secret, "{typed:?}");
    }

    for typed in table.refused_keys {
        assert_eq!(read_key(&typed), Err(SetupError::Secret), "{typed:?}");
    }
}

#[test]
fn valid_uris_parse_and_invalid_uris_name_the_bad_field() {
    let table = table();

    for example in table.accepted_uris {
        let parsed = SetupKey::parse(&example.uri).unwrap_or_else(|error| panic!("{}: {error}", example.uri));
        assert_eq!(values(&parsed), values(&example.setup_key()), "{}", example.uri);
    }

    for RefusedUri { uri, reason: expected } in table.refused_uris {
        assert_eq!(SetupKey::parse(&uri).map(drop).map_err(reason), Err(expected.as_str()), "{uri}");
    }
}

#[test]
fn secret_that_cannot_be_shared_is_refused_with_the_reason() {
    for RefusedSharedSecret { text, reason } in table().refused_shared_secrets {
        assert_eq!(text.parse::<SharedSecret>().map(drop), Err(reason), "{text}");
    }
}

#[test]
fn uri_serialization_matches_javascript_vault() {
    for example in table().written_uris {
        assert_eq!(*provisioning(&example.setup_key()).uri.expose(), example.uri);
    }
}

#[test]
fn bare_key_defaults_to_totp_and_oversized_input_is_rejected() {
    let parsed = SetupKey::parse("jbsw y3dp ehpk 3pxp").expect("a key");
    assert_eq!(values(&parsed), values(&Example::default().setup_key()));
    for invalid in ["", "https://example.org/"] {
        assert_eq!(SetupKey::parse(invalid).map(drop), Err(SetupError::Secret));
    }
    assert_eq!(SetupKey::parse(&"a".repeat(9000)).map(drop), Err(SetupError::Scheme));
}

/// Returns the provisioning URI and key.
fn provisioning(SetupKey { key, moving_factor, issuer, account }: &SetupKey) -> Provisioning {
    let secret = key.secret.clone();
    let account = account.clone();
    match *moving_factor {
        MovingFactor::Time { period } => {
            let setting = totp::Setting { algorithm: key.algorithm, digits: key.digits, period };
            Provisioning::for_totp(&totp::State::new(setting, secret, account), issuer)
        }
        MovingFactor::Count { counter } => {
            let defaults = hotp::Setting::default();
            let setting =
                hotp::Setting { algorithm: key.algorithm, digits: key.digits, initial_count: counter, ..defaults };
            Provisioning::for_hotp(&hotp::State::new(setting, secret, account), issuer)
        }
    }
}

/// Generates names that are valid for an issuer or an account.
fn name() -> impl Strategy<Value = String> {
    "[\\PC&&[^:]]{1,60}".prop_filter_map("invalid label", |text| label_name(&text))
}

fn any_setup_key() -> impl Strategy<Value = SetupKey> {
    let moving_factor = prop_oneof![
        (1..=u64::from(u32::MAX)).prop_map(|period| MovingFactor::Time { period }),
        (0..1_u64 << 53).prop_map(|counter| MovingFactor::Count { counter }),
    ];
    let algorithm = proptest::sample::select(Algorithm::iter().collect::<Vec<_>>());
    let key = (proptest::collection::vec(any::<u8>(), 1..=64), algorithm, 6..=8_u8);
    (key, moving_factor, name(), name()).prop_map(|((secret, algorithm, digits), moving_factor, issuer, account)| {
        let key = OathKey { secret: Secret::new(secret), algorithm, digits };
        SetupKey { key, moving_factor, issuer, account }
    })
}

/// Replaces each run of white space by one space, as parsing a URI does.
fn collapse_spaces(name: &str) -> String {
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

proptest! {
    #[test]
    fn key_parsing_ignores_case_separators_and_padding(
        (key, typed) in proptest::collection::vec(any::<u8>(), 1..=256)
            .prop_flat_map(|key| (spelled(BASE32_NOPAD.encode(&key)), Just(key)).prop_map(|(typed, key)| (key, typed))),
        padding in "=*",
    ) {
        prop_assert_eq!(read_key(&(typed + &padding)), Ok(Secret::new(key)));
    }

    #[test]
    fn provisioning_uri_round_trips(original in any_setup_key()) {
        let uri = provisioning(&original).uri;
        let parsed = SetupKey::parse(uri.expose()).map_err(|error| TestCaseError::fail(format!("{error}: {}", uri.expose())))?;
        let expected =
            SetupKey { issuer: collapse_spaces(&original.issuer), account: collapse_spaces(&original.account), ..original };
        prop_assert_eq!(values(&parsed), values(&expected), "{}", uri.expose());
    }

    #[test]
    fn arbitrary_input_is_rejected_or_yields_a_usable_key(
        text in prop_oneof![
            "\\PC*",
            "otpauth://(totp|hotp)?/?[a%3:é]{0,9}\\?((secret|digits|period|counter|issuer)=[A-Z2-9%+&;amp=]{0,9}&?){0,5}",
        ],
    ) {
        if let Ok(SetupKey { key, .. }) = SetupKey::parse(&text) {
            prop_assert_eq!(key.code(0).expose().len(), usize::from(key.digits));
        }
    }
}
