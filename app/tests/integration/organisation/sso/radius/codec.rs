//! The codec against the examples of the RFCs, and at the limits of its lengths.

use data_encoding::HEXLOWER;
use postern_sso::radius::packet::Packet;
use postern_testing::radius::{
    ACCESS_REQUEST, Message, PROXY_STATE, REPLY_MESSAGE, STATUS_SERVER, USER_NAME, USER_PASSWORD,
};

/// The shared secret of all examples.
const SECRET: &str = "xyzzy5461";

/// RFC 2865 §7.1.
const LOGIN: &str = "01000038 0f403f9473978057bd83d5cb98f4227a 01066e656d6f 02120dbe708d93d413ce3196e43f782a0aee \
                     0406c0a80110 050600000003";
const LOGIN_ACCEPT: &str = "02000026 86fe220e7624ba2a1005f6bf9b55e0b2 060600000001 0f0600000000 0e06c0a80103";

/// RFC 5997 §6.1.
const STATUS: &str = "0cda0026 8a54f4686fb394c52866e302185d0623 50125a665e2e1e8411f3e243822097c84fa3";
/// RFC 5997 §6.3.
const STATUS_WITH_ADDRESS: &str =
    "0c47002c bf58de56ae408ad3b70c8513f9b03fbe 0406c0000210 5012852d6fec61e7ed74b8e32dac2f2a5fb2";
/// The response of §6.1 with a Message-Authenticator, as Python's `hmac` and `hashlib` calculate it.
const STATUS_ACCEPT: &str = "02da0026 7e6d7a5f5dfa87b519bef260a6f15081 501257566a4a4a4c690f8e18b73ae7a7f65f";

fn bytes(hex: &str) -> Vec<u8> {
    HEXLOWER.decode(hex.replace(' ', "").as_bytes()).expect("hexadecimal digits")
}

fn message(hex: &str) -> Message {
    Message::decode(&bytes(hex)).expect("a packet")
}

fn password(datagram: &[u8]) -> Option<Vec<u8>> {
    Packet::parse(datagram).expect("a packet").password(SECRET.as_bytes()).map(|password| password.expose().clone())
}

fn empty_request() -> Message {
    Message::new(ACCESS_REQUEST, [7; 16])
}

/// Returns a request that is padded to this length with Proxy-State attributes.
fn request_of_length(length: usize) -> Vec<u8> {
    let full = (0..15).fold(empty_request(), |request, _| request.with(PROXY_STATE, [1; 253]));
    let missing = length - full.encode().len();
    full.with(PROXY_STATE, vec![1; missing - 2]).encode()
}

#[test]
fn test_client_agrees_with_the_rfcs() {
    let login = message(LOGIN);
    let built = Message::new(ACCESS_REQUEST, login.authenticator).with_password(b"arctangent", SECRET);
    assert_eq!(built.values(USER_PASSWORD), login.values(USER_PASSWORD));
    assert_eq!(login.password(SECRET), b"arctangent");
    assert!(message(LOGIN_ACCEPT).answers(&login, SECRET));
    assert!(!message(LOGIN_ACCEPT).answers(&login, "another"));
    assert_eq!(Message { attributes: Vec::new(), ..message(STATUS) }.signed(SECRET).encode(), bytes(STATUS));
}

#[test]
fn login_of_rfc_2865_is_read() {
    let datagram = bytes(LOGIN);
    let packet = Packet::parse(&datagram).expect("a packet");
    assert_eq!(packet.code(), ACCESS_REQUEST);
    assert_eq!(packet.attribute(USER_NAME), Some(b"nemo".as_slice()));
    assert_eq!(password(&datagram), Some(b"arctangent".to_vec()));
    assert!(!packet.is_signed_with(SECRET.as_bytes()));
}

#[test]
fn status_requests_of_rfc_5997_are_signed_only_with_their_secret() {
    for datagram in [STATUS, STATUS_WITH_ADDRESS].map(bytes) {
        let packet = Packet::parse(&datagram).expect("a packet");
        assert_eq!(packet.code(), STATUS_SERVER);
        assert!(packet.is_signed_with(SECRET.as_bytes()));
        assert!(!packet.is_signed_with(b"xyzzy5462"));
    }
}

#[test]
fn response_has_both_authenticators() {
    let datagram = bytes(STATUS);
    let response = Packet::parse(&datagram).expect("a packet").respond(2, &[], SECRET.as_bytes());
    assert_eq!(response, Some(bytes(STATUS_ACCEPT)));
}

#[test]
fn signature_covers_every_bit() {
    let original = bytes(STATUS_WITH_ADDRESS);
    for bit in 0..original.len() * 8 {
        let mut datagram = original.clone();
        datagram[bit / 8] ^= 1 << (bit % 8);
        assert!(!Packet::parse(&datagram).is_some_and(|packet| packet.is_signed_with(SECRET.as_bytes())), "bit {bit}");
    }
}

#[test]
fn padding_is_ignored_and_a_truncated_packet_is_dropped() {
    let datagram = bytes(STATUS);
    let padded = [datagram.as_slice(), &[0xff; 7]].concat();
    assert!(Packet::parse(&padded).expect("a packet").is_signed_with(SECRET.as_bytes()));
    assert!((0..datagram.len()).all(|length| Packet::parse(&datagram[..length]).is_none()));
}

#[test]
fn packet_has_at_most_4096_bytes() {
    assert!(Packet::parse(&request_of_length(4096)).is_some());
    assert!(Packet::parse(&request_of_length(4097)).is_none());
}

#[test]
fn response_that_does_not_fit_is_not_built() {
    let fits = |length, attributes: &[(u8, &[u8])]| {
        let datagram = request_of_length(length);
        Packet::parse(&datagram).expect("a packet").respond(3, attributes, SECRET.as_bytes()).is_some()
    };

    assert!(fits(4096 - 18, &[]));
    assert!(!fits(4096 - 17, &[]));

    let datagram = empty_request().encode();
    let packet = Packet::parse(&datagram).expect("a packet");
    assert_eq!(packet.respond(3, &[(REPLY_MESSAGE, &[b'a'; 254])], SECRET.as_bytes()), None);
}

#[test]
fn password_has_up_to_8_whole_blocks() {
    for length in [0, 1, 16, 17, 128, 129] {
        let plain = vec![b'x'; length];
        let datagram = empty_request().with_password(&plain, SECRET).encode();
        assert_eq!(password(&datagram), (length <= 128).then_some(plain), "{length} bytes");
    }
    assert_eq!(password(&empty_request().with(USER_PASSWORD, [1; 15]).encode()), None);
}
