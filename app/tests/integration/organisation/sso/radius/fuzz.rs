//! Random bytes for the codec, and mutated requests for the whole service.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;

use postern_core::model::{Code, UserName};
use postern_sso::radius::packet::Packet;
use postern_testing::radius::{
    ACCESS_REQUEST, CALLING_STATION_ID, EAP_MESSAGE, MESSAGE_AUTHENTICATOR, Message, PROXY_STATE, STATE, STATUS_SERVER,
    USER_NAME, USER_PASSWORD, VENDOR_SPECIFIC,
};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{Config, TestRunner};

use super::setup::{Client, Outcome, ssh_and_ada};
use crate::harness::{ADA, Phone, ResultExt};

const SECRET: &str = "a secret for the codec";

/// Runs `test` for random cases, and prints and returns how often it has given each result.
fn count<S: Strategy, R: Debug + Ord>(cases: u32, strategy: &S, test: impl Fn(S::Value) -> R) -> BTreeMap<R, u32> {
    let counts = RefCell::new(BTreeMap::new());
    let mut runner = TestRunner::new(Config { cases, failure_persistence: None, ..Config::default() });
    let result = runner.run(strategy, |case| {
        let result = test(case);
        *counts.borrow_mut().entry(result).or_default() += 1;
        Ok(())
    });
    result.unwrap_or_else(|error| panic!("{error}"));
    let counts = counts.into_inner();
    println!("{cases} cases: {counts:?}");
    counts
}

fn attribute() -> impl Strategy<Value = (u8, Vec<u8>)> {
    let known = vec![
        USER_NAME,
        USER_PASSWORD,
        STATE,
        VENDOR_SPECIFIC,
        CALLING_STATION_ID,
        PROXY_STATE,
        EAP_MESSAGE,
        MESSAGE_AUTHENTICATOR,
    ];
    let length = prop_oneof![4 => 0_usize..20, 2 => Just(16_usize), 1 => 0_usize..=253];
    (prop_oneof![select(known), any::<u8>()], length.prop_flat_map(|length| vec(any::<u8>(), length)))
}

/// A change to the bytes of a datagram.
#[derive(Clone, Debug)]
enum Damage {
    Flip(Index, u8),
    Set(Index, u8),
    Insert(Index, u8),
    Truncate(Index),
    Append(Vec<u8>),
}

impl Damage {
    fn any() -> impl Strategy<Value = Self> {
        prop_oneof![
            (any::<Index>(), 0_u8..8).prop_map(|(at, bit)| Self::Flip(at, bit)),
            (any::<Index>(), select(vec![0_u8, 1, 2, 255])).prop_map(|(at, byte)| Self::Set(at, byte)),
            any::<(Index, u8)>().prop_map(|(at, byte)| Self::Insert(at, byte)),
            any::<Index>().prop_map(Self::Truncate),
            vec(any::<u8>(), 1..8).prop_map(Self::Append),
        ]
    }

    /// Never leaves the datagram empty.
    fn apply(&self, datagram: &mut Vec<u8>) {
        let length = datagram.len();
        match self {
            Self::Flip(at, bit) => datagram[at.index(length)] ^= 1_u8 << *bit,
            Self::Set(at, byte) => datagram[at.index(length)] = *byte,
            Self::Insert(at, byte) => datagram.insert(at.index(length), *byte),
            Self::Truncate(at) => datagram.truncate(at.index(length) + 1),
            Self::Append(bytes) => datagram.extend(bytes),
        }
    }
}

fn damaged(message: &Message, damages: &[Damage]) -> Vec<u8> {
    let mut datagram = message.encode();
    for damage in damages {
        damage.apply(&mut datagram);
    }
    datagram
}

/// Generates datagrams. Most are valid packets with some damage, because arbitrary bytes seldom have valid length
/// fields.
fn datagram() -> impl Strategy<Value = Vec<u8>> {
    let parts = (any::<u8>(), any::<[u8; 16]>(), vec(attribute(), 0..6), vec(Damage::any(), 0..3));
    let packet = parts.prop_map(|(code, authenticator, attributes, damages)| {
        damaged(&Message { attributes, ..Message::new(code, authenticator) }, &damages)
    });
    prop_oneof![1 => vec(any::<u8>(), 0..100), 3 => packet]
}

/// Compares the codec with the test client.
fn check_codec(datagram: &[u8]) -> &'static str {
    let unique = [USER_NAME, USER_PASSWORD, STATE, MESSAGE_AUTHENTICATOR];
    let expected = Message::decode(datagram).filter(|it| unique.iter().all(|kind| it.values(*kind).len() <= 1));
    let packet = Packet::parse(datagram);
    assert_eq!(packet.is_some(), expected.is_some());
    let (Some(packet), Some(expected)) = (packet, expected) else { return "malformed" };
    assert_eq!(packet.as_bytes(), expected.encode());
    for (kind, _) in &expected.attributes {
        assert_eq!(packet.attributes(*kind).collect::<Vec<_>>(), expected.values(*kind));
    }
    assert!(!packet.is_signed_with(SECRET.as_bytes()));
    if let Some(password) = packet.password(SECRET.as_bytes()) {
        assert_eq!(*password.expose(), expected.password(SECRET));
    }
    expected.check_response(&packet.respond(3, &[], SECRET.as_bytes()).expect("room for a response"), SECRET);
    "well-formed"
}

fn fuzz_codec(cases: u32) {
    let counts = count(cases, &datagram(), |datagram| check_codec(&datagram));
    assert_eq!(counts.len(), 2, "{counts:?}");
}

/// A login as Ada, and what is changed before and after it is signed.
#[derive(Clone, Debug)]
struct Login {
    is_legacy: bool,
    is_signed: bool,
    code: u8,
    authenticator: [u8; 16],
    password: Vec<u8>,
    removed: Option<Index>,
    added: Vec<(u8, Vec<u8>)>,
    damages: Vec<Damage>,
}

impl Login {
    fn any(right_code: String) -> impl Strategy<Value = Self> {
        let code = prop_oneof![8 => Just(ACCESS_REQUEST), 1 => Just(STATUS_SERVER), 1 => any::<u8>()];
        let password = prop_oneof![
            3 => Just(right_code.into_bytes()),
            2 => vec(b'0'..=b'9', 6),
            2 => Just(Vec::<u8>::new()),
            1 => vec(any::<u8>(), 0..150),
        ];
        let header = (any::<bool>(), proptest::bool::weighted(0.7), code, any::<[u8; 16]>());
        let removed = proptest::option::weighted(0.1, any::<Index>());
        (header, password, removed, vec(attribute(), 0..3), vec(Damage::any(), 0..3)).prop_map(
            |((is_legacy, is_signed, code, authenticator), password, removed, added, damages)| Self {
                is_legacy,
                is_signed,
                code,
                authenticator,
                password,
                removed,
                added,
                damages,
            },
        )
    }

    fn datagram(&self, name: &str, secret: &str) -> Vec<u8> {
        let header = Message::new(self.code, self.authenticator);
        let mut request = header.with(USER_NAME, name).with_password(&self.password, secret);
        if let Some(at) = &self.removed {
            request.attributes.remove(at.index(2));
        }
        request.attributes.extend_from_slice(&self.added);
        damaged(&if self.is_signed { request.signed(secret) } else { request }, &self.damages)
    }
}

/// Returns whether a request has the user name and one of the codes that the phone may use now.
fn has_right_code(request: &Message, client: &Client, name: &str, phone: &Phone) -> bool {
    let sent_name = String::from_utf8_lossy(&request.values(USER_NAME).concat()).parse::<UserName>().ok();
    let Ok(code) = String::from_utf8_lossy(&request.password(&client.secret)).parse::<Code>() else { return false };
    sent_name.is_some_and(|sent| sent.to_string() == name)
        && [0, 1].into_iter().any(|steps| phone.code_steps_away(steps, client.app.now()) == code.digits())
}

async fn check_login(login: &Login, client: &Client, name: &str, phone: &Phone) -> Outcome {
    let datagram = login.datagram(name, &client.secret);
    let Some(response) = client.app.portal.organisation.radius.respond(client.source, &datagram).await else {
        return Outcome::Silence;
    };
    let request = Message::decode(&datagram).expect("only a well-formed request is answered");
    let outcome = Outcome::of(Some(&request.check_response(&response.datagram, &client.secret)));
    let is_plain = [MESSAGE_AUTHENTICATOR, PROXY_STATE].iter().all(|kind| request.values(*kind).is_empty());
    let is_excepted = login.is_legacy && request.code == ACCESS_REQUEST && is_plain;
    assert!(is_excepted || request.is_signed_with(&client.secret), "an unauthenticated request is answered");
    if request.code != STATUS_SERVER {
        assert_eq!(request.code, ACCESS_REQUEST);
        assert!(outcome != Outcome::Accept || has_right_code(&request, client, name, phone));
    }
    outcome
}

fn fuzz_service(cases: u32) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let (ssh, _, phone) = runtime.block_on(ssh_and_ada());
    let app = &ssh.app;
    let legacy = runtime.block_on(Client::legacy(app));
    let name = runtime.block_on(app.portal.admin.inspection().account(&ADA)).done().user_name;
    let snapshot = app.store.snapshot();
    let counts = count(cases, &Login::any(phone.code(app.now())), |login| {
        // Reset the store before each case. Otherwise the back-off would soon refuse every code.
        app.store.restore_snapshot(&snapshot);
        runtime.block_on(check_login(&login, if login.is_legacy { &legacy } else { &ssh }, &name, &phone))
    });
    assert_eq!(counts.len(), 4, "an outcome is never reached: {counts:?}");
}

#[test]
fn codec_agrees_with_the_test_client_on_random_datagrams() {
    fuzz_codec(2_000);
}

#[test]
fn mutated_request_is_accepted_only_with_the_right_code() {
    fuzz_service(1_000);
}

mod slow {
    use super::*;

    #[test]
    fn codec_agrees_with_the_test_client_on_random_datagrams() {
        fuzz_codec(40_000);
    }

    #[test]
    fn mutated_request_is_accepted_only_with_the_right_code() {
        fuzz_service(20_000);
    }
}
