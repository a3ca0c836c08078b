//! The session, browser and network of a request.

use std::borrow::Cow;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{DeviceId, EmailAddress, FactorId, HolderId, Language, Refusal, SessionHandle, Timestamp};

/// A browser's session. It is stored sealed, under a hash of the id in the cookie. The id itself is not part of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Session {
    /// Identifies the session for its whole life, while the id in the cookie changes.
    pub handle: SessionHandle,
    /// The visitor or the account.
    pub holder: HolderId,
    /// Whether the holder is a visitor or an account.
    pub kind: SessionKind,
    /// When the session began.
    pub started_at: Timestamp,
    /// When the session ends at the latest. A visitor's holder, with all its factors, ends at the same time.
    pub expires_at: Timestamp,
    /// The sign-in that waits for its second factor, if there is one. It grants nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pending: Option<PendingSignIn>,
}

/// A sign-in whose email code was right and whose second factor is outstanding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingSignIn {
    /// The account.
    pub holder: HolderId,
    /// The account's address, to which the email code was sent.
    pub address: EmailAddress,
    /// When the right email code was entered.
    pub proved_at: Timestamp,
    /// The account's `sign_in_epoch` at that time. The sign-in ends when the account's value rises.
    pub epoch: u64,
    /// When the sign-in ends.
    pub expires_at: Timestamp,
    /// Set if `address` is a former address, proved by a report link, which the sign-in restores: its email factor.
    pub restores: Option<FactorId>,
}

/// The type of holder that a session belongs to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionKind {
    /// A visitor: the holder belongs to this browser only and ends with the session.
    #[default]
    Visitor,
    /// An account. The session is valid only while its handle is in the account's record.
    Account,
}

impl Session {
    /// The maximum difference assumed between the clocks of several instances.
    pub const SKEW: Duration = Duration::from_mins(1);

    /// Checks that the session is live.
    ///
    /// # Errors
    /// Fails with [`Refusal::NoSession`] if the session has ended, or if it begins in the future: then it was written
    /// by a clock that was ahead, and would last too long.
    pub fn check_live(&self, now: Timestamp) -> Result<(), Refusal> {
        let has_started = self.started_at <= now + Self::SKEW;
        if has_started && now < self.expires_at { Ok(()) } else { Err(Refusal::NoSession) }
    }
}

/// A session, and the origin of the current request.
#[derive(Clone, Debug)]
pub struct Visit {
    /// The session.
    pub session: Session,
    /// The network of the client, used as the rate limit key.
    pub network: Network,
    /// Browser details from the request headers.
    pub browser: Browser,
    /// Whether the session has gained privileges during this request.
    pub elevation: Elevation,
}

impl Visit {
    /// Creates a visit that is not tied to a session cookie.
    pub fn new(session: Session, network: Network, browser: Browser) -> Self {
        Self { session, network, browser, elevation: Elevation::default() }
    }

    /// Returns whether the session is one of an account.
    pub fn is_signed_in(&self) -> bool {
        self.session.kind == SessionKind::Account
    }
}

/// A flag that makes the session middleware rotate the session id. Clones share it, and it cannot be cleared.
#[derive(Clone, Debug, Default)]
pub struct Elevation(Arc<AtomicBool>);

impl Elevation {
    /// Records whether a stored change gave the session more privileges.
    pub fn record(&self, elevated: bool) {
        self.0.fetch_or(elevated, Ordering::Relaxed);
    }

    /// Returns whether any recorded change did.
    pub fn occurred(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}

/// The browser that sends a request, as described by its headers and cookies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Browser {
    /// The browser and its system.
    pub name: BrowserName,
    /// The ids by which accounts recognise the browser, from its device cookie. At most one for each account.
    pub devices: Vec<DeviceId>,
    /// The language of pages, and of emails that do not go to an account.
    pub language: Language,
}

/// The product names in a `User-Agent` header, as far as they were recognised.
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
        let IpAddr::V6(v6) = self.0 else { return None };
        let [a, b, c, ..] = v6.segments();
        Some(format!("{}/48", Ipv6Addr::new(a, b, c, 0, 0, 0, 0, 0)))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn network_is_an_ipv4_address_or_an_ipv6_64() {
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
