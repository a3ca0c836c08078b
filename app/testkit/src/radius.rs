//! A RADIUS client's packets (RFC 2865, RFC 3579). They share nothing with the server's codec, not even the constants.

use hmac::{Hmac, KeyInit as _, Mac as _};
use md5::{Digest as _, Md5};

pub const ACCESS_REQUEST: u8 = 1;
pub const ACCOUNTING_REQUEST: u8 = 4;
pub const ACCOUNTING_RESPONSE: u8 = 5;
pub const STATUS_SERVER: u8 = 12;
pub const DISCONNECT_REQUEST: u8 = 40;

pub const USER_NAME: u8 = 1;
pub const USER_PASSWORD: u8 = 2;
pub const CHAP_PASSWORD: u8 = 3;
pub const FILTER_ID: u8 = 11;
pub const REPLY_MESSAGE: u8 = 18;
pub const STATE: u8 = 24;
pub const CLASS: u8 = 25;
pub const VENDOR_SPECIFIC: u8 = 26;
pub const CALLING_STATION_ID: u8 = 31;
pub const PROXY_STATE: u8 = 33;
pub const EAP_MESSAGE: u8 = 79;
pub const MESSAGE_AUTHENTICATOR: u8 = 80;

/// What a client sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    Accept,
    Reject,
    Challenge,
    Silence,
}

impl Outcome {
    pub fn of(response: Option<&Message>) -> Self {
        match response.map(|response| response.code) {
            Some(2) => Self::Accept,
            Some(3) => Self::Reject,
            Some(11) => Self::Challenge,
            Some(code) => panic!("a response has the code {code}"),
            None => Self::Silence,
        }
    }
}

/// A request or a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub code: u8,
    pub identifier: u8,
    pub authenticator: [u8; 16],
    pub attributes: Vec<(u8, Vec<u8>)>,
}

impl Message {
    pub const fn new(code: u8, authenticator: [u8; 16]) -> Self {
        Self { code, identifier: authenticator[0], authenticator, attributes: Vec::new() }
    }

    /// Returns `None` if a length is invalid.
    pub fn decode(datagram: &[u8]) -> Option<Self> {
        let (&[code, identifier, high, low], rest) = datagram.split_first_chunk::<4>()?;
        let (&authenticator, rest) = rest.split_first_chunk::<16>()?;
        let length = Some(usize::from(u16::from_be_bytes([high, low]))).filter(|length| *length <= 4096)?;
        let mut rest = rest.get(..length.checked_sub(20)?)?;
        let mut attributes = Vec::new();
        while let Some((&[kind, length], tail)) = rest.split_first_chunk::<2>() {
            let (value, tail) = tail.split_at_checked(usize::from(length).checked_sub(2)?)?;
            attributes.push((kind, value.to_vec()));
            rest = tail;
        }
        rest.is_empty().then_some(Self { code, identifier, authenticator, attributes })
    }

    pub fn encode(&self) -> Vec<u8> {
        let mut body = Vec::new();
        for (kind, value) in &self.attributes {
            body.extend([*kind, u8::try_from(value.len() + 2).expect("a short value")]);
            body.extend(value);
        }
        let length = u16::try_from(body.len() + 20).expect("a short packet").to_be_bytes();
        [[self.code, self.identifier].as_slice(), &length, &self.authenticator, &body].concat()
    }

    pub fn outcome(&self) -> Outcome {
        Outcome::of(Some(self))
    }

    /// Appends an attribute.
    pub fn with(mut self, kind: u8, value: impl AsRef<[u8]>) -> Self {
        self.attributes.push((kind, value.as_ref().to_vec()));
        self
    }

    pub fn values(&self, kind: u8) -> Vec<&[u8]> {
        self.attributes.iter().filter(|(other, _)| *other == kind).map(|(_, value)| value.as_slice()).collect()
    }

    /// Appends a User-Password (RFC 2865 §5.2).
    pub fn with_password(self, password: &[u8], secret: &str) -> Self {
        let mut padded = password.to_vec();
        padded.resize(password.len().next_multiple_of(16).max(16), 0);
        let mut chain = self.authenticator.to_vec();
        for block in padded.chunks(16) {
            let hidden = mask(block, &chain[chain.len() - 16..], secret);
            chain.extend(hidden);
        }
        self.with(USER_PASSWORD, &chain[16..])
    }

    /// Returns the User-Password without its padding.
    pub fn password(&self, secret: &str) -> Vec<u8> {
        let hidden = self.values(USER_PASSWORD).concat();
        let previous = std::iter::once(self.authenticator.as_slice()).chain(hidden.chunks(16));
        let blocks = hidden.chunks(16).zip(previous);
        let mut password: Vec<u8> = blocks.flat_map(|(block, previous)| mask(block, previous, secret)).collect();
        password.truncate(password.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1));
        password
    }

    /// Appends a Message-Authenticator (RFC 3579 §3.2).
    pub fn signed(self, secret: &str) -> Self {
        let signature = self.clone().with(MESSAGE_AUTHENTICATOR, [0; 16]).signature(secret);
        self.with(MESSAGE_AUTHENTICATOR, signature)
    }

    /// Turns this into an Accounting-Request (RFC 2866 §3).
    pub fn into_accounting(self, secret: &str) -> Self {
        let blank = Self { code: ACCOUNTING_REQUEST, authenticator: [0; 16], ..self };
        let digest = Md5::new().chain_update(blank.encode()).chain_update(secret).finalize();
        Self { authenticator: digest.into(), ..blank }
    }

    pub fn is_signed_with(&self, secret: &str) -> bool {
        self.values(MESSAGE_AUTHENTICATOR) == [self.signature(secret).as_slice()]
    }

    fn signature(&self, secret: &str) -> Vec<u8> {
        let mut blank = self.clone();
        for (_, value) in blank.attributes.iter_mut().filter(|(kind, _)| *kind == MESSAGE_AUTHENTICATOR) {
            value.fill(0);
        }
        let hmac = Hmac::<Md5>::new_from_slice(secret.as_bytes()).expect("any key");
        hmac.chain_update(blank.encode()).finalize().into_bytes().to_vec()
    }

    /// Returns whether this response has the Response Authenticator for a request (RFC 2865 §3).
    pub fn answers(&self, request: &Self, secret: &str) -> bool {
        let digest = Md5::new().chain_update(self.as_signed_for(request).encode()).chain_update(secret).finalize();
        self.identifier == request.identifier && digest[..] == self.authenticator
    }

    fn as_signed_for(&self, request: &Self) -> Self {
        Self { authenticator: request.authenticator, ..self.clone() }
    }

    /// Decodes the response to this request, and asserts what holds for every response.
    pub fn check_response(&self, datagram: &[u8], secret: &str) -> Self {
        let response = Self::decode(datagram).expect("a well-formed response");
        assert_eq!(response.encode(), datagram, "bytes follow the response");
        assert!(response.answers(self, secret), "the Response Authenticator is wrong");
        assert_eq!(response.attributes[0].0, MESSAGE_AUTHENTICATOR);
        assert!(response.as_signed_for(self).is_signed_with(secret), "the Message-Authenticator is wrong");
        assert_eq!(response.values(PROXY_STATE), self.values(PROXY_STATE));
        response
    }
}

fn mask(block: &[u8], previous: &[u8], secret: &str) -> Vec<u8> {
    let key = Md5::new().chain_update(secret).chain_update(previous).finalize();
    block.iter().zip(key).map(|(byte, key)| byte ^ key).collect()
}
