//! The session, browser and network of a request.

use std::borrow::Cow;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use derive_more::Deref;
use serde::{Deserialize, Serialize};

use super::{
    BrowserId, DeviceHandle, EmailAddress, FactorId, HashedSessionId, Language, Refusal, SessionHandle, Timestamp,
    UserId,
};

/// A browser session. Stored encrypted and keyed by a hash of the session id, which is never stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Session {
    /// A stable identifier that survives session id rotation.
    pub handle: SessionHandle,
    /// The id of the visitor or account that owns the session.
    pub user: UserId,
    /// Whether the user is a visitor or an account.
    pub kind: SessionKind,
    /// When the session began.
    pub started_at: Timestamp,
    /// The absolute expiry. An anonymous visitor's record and factors expire with the session.
    pub expires_at: Timestamp,
    /// The sign-in awaiting a second factor, if any. Grants no access.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pending: Option<PendingSignIn>,
    /// The [generation](super::SessionOrigin::generation) of the session for which this id was issued.
    pub generation: u32,
    /// Whether the session stays signed in. In a visitor's session, this is the choice for the sign-in that is under
    /// way.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stays: bool,
}

/// A sign-in that has passed email verification and is awaiting a second factor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingSignIn {
    /// The account.
    pub user: UserId,
    /// The account's address, to which the email code was sent.
    pub address: EmailAddress,
    /// When the email code was verified.
    pub proved_at: Timestamp,
    /// The account's `sign_in_epoch` when the sign-in started. The sign-in is invalid once they differ.
    pub epoch: u64,
    /// When the pending sign-in expires.
    pub expires_at: Timestamp,
    /// The former email factor to restore, if the sign-in started from a "This wasn't me" link.
    pub restores: Option<FactorId>,
}

/// Whether a session is anonymous or signed in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionKind {
    /// An anonymous visitor, whose data expires with the session.
    #[default]
    Visitor,
    /// An account. The session is valid only while its handle is in the account's record.
    Account,
}

impl Session {
    /// A special generation for credentials that should keep working when the session gets a new id. Use it only for a
    /// credential that gains no privileges when the session later verifies another factor.
    pub const ANY_GENERATION: u32 = u32::MAX;

    /// Checks that the session is live.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] if the session has expired, or starts in the future because of clock skew.
    pub fn check_live(&self, now: Timestamp) -> Result<(), Refusal> {
        let has_started = !self.started_at.is_ahead_of(now);
        if has_started && now < self.expires_at { Ok(()) } else { Err(Refusal::NoSession) }
    }
}

/// The request context: session, client network and browser.
#[derive(Clone, Debug)]
pub struct SessionContext {
    /// The session.
    pub session: Session,
    /// The network of the client, used as the rate limit key.
    pub network: Network,
    /// Browser details from the request headers.
    pub browser: Browser,
    /// Whether the session gets a new id after this request, for example because it has gained privileges.
    pub rotation: IdRotation,
}

impl SessionContext {
    /// Creates a request context that is not tied to a session cookie.
    pub fn new(session: Session, network: Network, browser: Browser) -> Self {
        Self { session, network, browser, rotation: IdRotation::default() }
    }

    /// Returns a copy with which a sign-in does or does not [stay signed in](Session::stays).
    #[must_use]
    pub fn staying(&self, stays: bool) -> Self {
        Self { session: Session { stays, ..self.session.clone() }, ..self.clone() }
    }

    /// Returns whether the session belongs to an account.
    pub fn is_signed_in(&self) -> bool {
        self.session.kind == SessionKind::Account
    }

    /// Returns this context as an `AccountContext`, which guarantees that the session belongs to an account. This is
    /// the only way to create one.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if nobody is signed in.
    pub fn require_account(&self) -> Result<AccountContext, Refusal> {
        if self.is_signed_in() { Ok(AccountContext(self.clone())) } else { Err(Refusal::NoSession) }
    }

    /// Returns the session's generation, which a verification during this request may have advanced.
    pub fn generation(&self) -> u32 {
        self.session.generation.max(self.rotation.generation())
    }
}

/// A [`SessionContext`] that belongs to an account. A use case that serves only accounts takes this type, so a page
/// that admits visitors cannot call it by mistake. The use case still checks that the session has not ended meanwhile.
#[derive(Clone, Debug, Deref)]
pub struct AccountContext(SessionContext);

/// A request to rotate the session id, which the session middleware carries out after the handler. Clones share their
/// state, and a request cannot be taken back.
#[derive(Clone, Debug, Default)]
pub struct IdRotation(Arc<RotationState>);

#[derive(Debug, Default)]
struct RotationState {
    is_requested: AtomicBool,
    generation: AtomicU32,
    next_id: Option<HashedSessionId>,
}

impl IdRotation {
    /// Creates a rotation that will give the session the id `next_id` if it is requested. The id is chosen in advance,
    /// so that a handler can [save it in the account](super::SessionOrigin::id) in the same write that makes the
    /// rotation necessary.
    pub fn new(next_id: HashedSessionId) -> Self {
        Self(Arc::new(RotationState { next_id: Some(next_id), ..RotationState::default() }))
    }

    /// Returns the id that a rotation would give the session, or `None` if this request cannot set its cookie.
    pub fn next_id(&self) -> Option<HashedSessionId> {
        self.0.next_id
    }

    /// Asks for a new session id.
    pub fn request(&self) {
        self.0.is_requested.store(true, Ordering::Relaxed);
    }

    /// Asks for a new session id, and records the generation to issue it for. This request must already have written
    /// that generation to the account's record.
    pub fn request_for_generation(&self, generation: u32) {
        self.0.generation.fetch_max(generation, Ordering::Relaxed);
        self.request();
    }

    /// Returns whether this request has asked for a new session id.
    pub fn is_requested(&self) -> bool {
        self.0.is_requested.load(Ordering::Relaxed)
    }

    /// Returns the highest generation that was passed to `request_for_generation` during this request, or 0 if there
    /// was none.
    pub fn generation(&self) -> u32 {
        self.0.generation.load(Ordering::Relaxed)
    }
}

/// The browser that sends a request, as described by its headers and cookies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Browser {
    /// The browser and operating system.
    pub name: BrowserName,
    /// The ids from the device cookie, at most one per account.
    pub devices: Vec<BrowserId>,
    /// The accounts that the browser may still be signed in to, newest first. Each is paired with the id that this
    /// browser has in that account.
    pub accounts: Vec<(UserId, DeviceHandle)>,
    /// The preferred language for pages, and for emails to recipients without an account.
    pub language: Language,
    /// Whether `language` is from the language cookie, rather than from the browser's own settings.
    pub has_language_cookie: bool,
}

impl Browser {
    /// Returns the name, unless neither the browser nor its operating system was recognised.
    pub fn known_name(&self) -> Option<BrowserName> {
        (self.name != BrowserName::default()).then(|| self.name.clone())
    }

    /// Returns the language for a person whose invitation was written in `invited_in`.
    ///
    /// A choice in the language menu always wins. Otherwise the language of the invitation is used, unless it is
    /// English. English is the default when nobody knew the person's language, so the browser's settings are a better
    /// guess.
    pub fn language_of_invitee(&self, invited_in: Language) -> Language {
        if self.has_language_cookie || invited_in == Language::default() { self.language } else { invited_in }
    }
}

/// The browser and operating system parsed from a `User-Agent` header.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrowserName {
    /// For example `Firefox`.
    pub browser: Option<Cow<'static, str>>,
    /// For example `Linux`.
    pub system: Option<Cow<'static, str>>,
}

/// Writes the untranslated form for exports and the command line, as in `Firefox on Linux`.
impl fmt::Display for BrowserName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.browser, &self.system) {
            (Some(browser), Some(system)) => write!(f, "{browser} on {system}"),
            (Some(name), None) | (None, Some(name)) => f.write_str(name),
            (None, None) => Ok(()),
        }
    }
}

/// An IPv4 address or an IPv6 /64: the usual size of one household or one machine. Used as the rate limit key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Network(IpAddr);

impl From<IpAddr> for Network {
    fn from(address: IpAddr) -> Self {
        match address.to_canonical() {
            IpAddr::V4(v4) => Self(IpAddr::V4(v4)),
            IpAddr::V6(v6) => {
                let [a, b, c, d, ..] = v6.segments();
                Self(IpAddr::V6(Ipv6Addr::new(a, b, c, d, 0, 0, 0, 0)))
            }
        }
    }
}

impl Network {
    /// Returns the IPv6 /48 that contains the network, which is the usual size of one organisation or one rented range
    /// (RFC 6177). Returns `None` for IPv4. A /48 contains 65,536 networks, so it is rate limited as well.
    pub fn site(&self) -> Option<String> {
        self.0.is_ipv6().then(|| format!("{}/48", self.site_address()))
    }

    /// Returns the first address of the IPv6 /48 that contains the network, or the IPv4 address.
    pub fn site_address(&self) -> IpAddr {
        let IpAddr::V6(v6) = self.0 else { return self.0 };
        let [a, b, c, ..] = v6.segments();
        Ipv6Addr::new(a, b, c, 0, 0, 0, 0, 0).into()
    }

    /// The loopback address 127.0.0.1.
    pub const LOCAL: Self = Self(IpAddr::V4(Ipv4Addr::LOCALHOST));
}

impl fmt::Display for Network {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            IpAddr::V4(v4) => write!(f, "{v4}"),
            IpAddr::V6(v6) => write!(f, "{v6}/64"),
        }
    }
}

/// Parses an `X-Forwarded-For` entry: an IP address with optional brackets, quotes, port and zone ID.
pub fn parse_hop(hop: &[u8]) -> Option<IpAddr> {
    let hop = std::str::from_utf8(hop).ok()?.trim().trim_matches('"');
    if let Ok(address) = hop.parse::<IpAddr>() {
        return Some(address);
    }

    let (address, port) = match hop.strip_prefix('[') {
        Some(bracketed) => {
            let (address, rest) = bracketed.split_once(']')?;
            (address, if rest.is_empty() { None } else { Some(rest.strip_prefix(':')?) })
        }
        // A single colon means an IPv4 address with a port. An IPv6 address needs brackets to have a port.
        None if hop.matches(':').count() == 1 => hop.split_once(':').map(|(address, port)| (address, Some(port)))?,
        None => (hop, None),
    };

    if port.is_some_and(|port| port.parse::<u16>().is_err()) {
        return None;
    }
    // Strip the IPv6 zone ID (RFC 4007 §11), which is local to the proxy.
    let (address, _zone) = address.split_once('%').unwrap_or((address, ""));
    address.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn network_groups_ipv6_by_64_prefix_and_keeps_ipv4_exact() {
        let network = |text: &str| Network::from(text.parse::<IpAddr>().expect("an address"));

        assert_eq!(network("2001:db8:1:2:3:4:5:6"), network("2001:db8:1:2:ffff::1"));
        assert_ne!(network("2001:db8:1:2::1"), network("2001:db8:1:3::1"));
        assert_eq!(network("::ffff:192.0.2.7"), network("192.0.2.7"));
        assert_ne!(network("192.0.2.7"), network("192.0.2.8"));
        assert_eq!(network("2001:db8:1:2:3::1").to_string(), "2001:db8:1:2::/64");
        assert_eq!(network("2001:db8:1:2:3::1").site().as_deref(), Some("2001:db8:1::/48"));
        assert_eq!(network("192.0.2.7").site(), None);
    }
}
