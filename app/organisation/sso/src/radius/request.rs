//! Checks that a RADIUS packet was made with an application's shared secret, and works out what the packet asks for.

use std::net::IpAddr;

use postern_applications::RadiusConnection;
use postern_core::model::{Code, Secret};
use strum::IntoStaticStr;

use super::packet::{Packet, attribute, code};

/// The vendor id of Microsoft, whose attributes carry MS-CHAP (RFC 2548 §2).
const MICROSOFT: [u8; 4] = 311_u32.to_be_bytes();
/// The vendor types of MS-CHAP-Response and MS-CHAP2-Response.
const MS_CHAP_RESPONSES: [u8; 2] = [1, 25];

/// Why a datagram gets no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub(super) enum Discard {
    UnknownClient,
    Malformed,
    /// It is not an Access-Request, an Accounting-Request or a Status-Server.
    #[strum(serialize = "unsupported_request")]
    UnsupportedCode,
    MissingMessageAuthenticator,
    /// The Message-Authenticator is missing from a request that always needs one, whatever the application's settings.
    /// That applies to a Status-Server (RFC 5997 §3), and to a request with a Proxy-State, which an attacker on the
    /// network path could use to forge the response (CVE-2024-3596).
    #[strum(serialize = "unsigned_request")]
    UnsignedStatusOrProxyState,
    WrongSecret,
}

impl Discard {
    /// Returns the name of this reason as it appears in logs, metrics and an application's refusals.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns an explanation for admins. They need one because all that the client sees is a timeout.
    pub const fn description(self) -> &'static str {
        match self {
            Self::UnknownClient => "this source address must be in the radius_clients of exactly one application",
            Self::Malformed => "the packet is malformed",
            Self::UnsupportedCode => "only Access-Request, Accounting-Request and Status-Server are answered",
            Self::MissingMessageAuthenticator => {
                "the request has no Message-Authenticator: update the client, or turn off the application's \
                 require_message_authenticator"
            }
            Self::UnsignedStatusOrProxyState => {
                "Status-Server and requests with Proxy-State always need a Message-Authenticator"
            }
            Self::WrongSecret => {
                "the request's authenticator is invalid: the client uses a different shared secret \
                from the application's"
            }
        }
    }
}

/// What a request asks for.
pub(super) enum Query {
    /// The client asks whether the server is working.
    Status,
    /// The client reports on a connection. Some clients close the connection unless they get a response.
    Accounting,
    /// The password is empty, so the client wants a prompt to show.
    Prompt,
    Verify(Code),
    /// The password is not a one-time code. It may be a Unix password, or the placeholder that sshd sends for a user
    /// whom it does not know.
    NotACode,
    /// The client uses CHAP, MS-CHAP or EAP, which cannot carry a code.
    OtherMethod,
}

/// A request of a known client.
pub(super) struct Request<'a> {
    pub packet: &'a Packet<'a>,
    /// The shared secret that the client has used, which may be the application's previous secret.
    pub secret: &'a [u8],
    pub query: Query,
}

impl<'a> Request<'a> {
    /// Works out which of the application's shared secrets a packet was made with, and reads what the packet asks for.
    ///
    /// # Errors
    /// Returns why the packet must get no response.
    pub fn authenticate(packet: &'a Packet<'a>, connection: &'a RadiusConnection) -> Result<Self, Discard> {
        if !matches!(packet.code(), code::ACCESS_REQUEST | code::ACCOUNTING_REQUEST | code::STATUS_SERVER) {
            return Err(Discard::UnsupportedCode);
        }

        let mut secrets = connection.secrets().map(|secret| secret.expose().as_bytes());
        let secret = if packet.code() == code::ACCOUNTING_REQUEST {
            secrets.find(|secret| packet.has_accounting_authenticator(secret)).ok_or(Discard::WrongSecret)?
        } else if packet.attribute(attribute::MESSAGE_AUTHENTICATOR).is_some() {
            secrets.find(|secret| packet.is_signed_with(secret)).ok_or(Discard::WrongSecret)?
        } else if packet.code() == code::STATUS_SERVER || packet.attribute(attribute::PROXY_STATE).is_some() {
            return Err(Discard::UnsignedStatusOrProxyState);
        } else if connection.requires_message_authenticator {
            return Err(Discard::MissingMessageAuthenticator);
        } else {
            // The request is not signed, so the only way to tell which secret the client used is to see which one
            // decodes the password to a code.
            let reveals_code = |secret: &&[u8]| !matches!(query(packet, secret), Query::NotACode);
            secrets.find(reveals_code).unwrap_or(connection.secret.expose().as_bytes())
        };

        Ok(Self { packet, secret, query: query(packet, secret) })
    }

    /// Returns whether the sender must know `secret`. Anybody can forge an unsigned request that carries no code.
    pub fn proves_secret(&self) -> bool {
        matches!(self.query, Query::Accounting | Query::Verify(_))
            || self.packet.attribute(attribute::MESSAGE_AUTHENTICATOR).is_some()
    }

    /// Returns the User-Name, or an empty text if it is missing or not UTF-8.
    pub fn user_name(&self) -> &'a str {
        self.text(attribute::USER_NAME).unwrap_or_default()
    }

    /// Returns the IP address of the person who is logging in, if the client reports one.
    pub fn calling_station(&self) -> Option<IpAddr> {
        self.text(attribute::CALLING_STATION_ID)?.parse().ok()
    }

    fn text(&self, kind: u8) -> Option<&'a str> {
        std::str::from_utf8(self.packet.attribute(kind)?).ok()
    }
}

fn query(packet: &Packet<'_>, secret: &[u8]) -> Query {
    if packet.code() == code::STATUS_SERVER {
        return Query::Status;
    }
    if packet.code() == code::ACCOUNTING_REQUEST {
        return Query::Accounting;
    }
    if uses_other_method(packet) {
        return Query::OtherMethod;
    }
    match packet.password(secret) {
        Some(password) if password.expose().is_empty() => Query::Prompt,
        password => password.as_ref().and_then(parse_code).map_or(Query::NotACode, Query::Verify),
    }
}

fn parse_code(password: &Secret<Vec<u8>>) -> Option<Code> {
    std::str::from_utf8(password.expose()).ok()?.parse().ok()
}

fn uses_other_method(packet: &Packet<'_>) -> bool {
    let is_ms_chap = |value: &[u8]| {
        let vendor_type = value.strip_prefix(&MICROSOFT).and_then(<[u8]>::first);
        vendor_type.is_some_and(|vendor_type| MS_CHAP_RESPONSES.contains(vendor_type))
    };
    packet.attribute(attribute::CHAP_PASSWORD).is_some()
        || packet.attribute(attribute::EAP_MESSAGE).is_some()
        || packet.attributes(attribute::VENDOR_SPECIFIC).any(is_ms_chap)
}
