//! The connection of an application that verifies codes over RADIUS, such as an SSH server or a VPN.

use std::net::IpAddr;

use ipnet::IpNet;
use postern_core::model::{FactorLevel, Secret};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

/// The level of every RADIUS application. RADIUS can carry a one-time code (level 2), but not the response of a passkey
/// (level 3).
pub const RADIUS_LEVEL: u8 = FactorLevel::Code.number();

/// The RADIUS clients of an application (RFC 2865 §1.1), which share one secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RadiusConnection {
    /// The source addresses of the clients. Never empty.
    pub clients: Vec<IpNet>,
    /// The shared secret. Unlike an OpenID Connect client secret, it cannot be stored as a hash, because Postern signs
    /// its responses with it.
    pub secret: Secret<String>,
    /// The secret that `secret` replaced. The old secret keeps working for a while.
    pub previous_secret: Option<Secret<String>>,
    /// Whether requests without a Message-Authenticator are dropped (CVE-2024-3596).
    pub requires_message_authenticator: bool,
    /// The attribute that carries the account's groups in an Access-Accept. If `None`, no groups are sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_attribute: Option<GroupAttribute>,
}

/// An attribute from which RADIUS clients read groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "kebab-case")]
pub enum GroupAttribute {
    /// The `Class` attribute (RFC 2865 §5.25).
    Class,
    /// The `Filter-Id` attribute (RFC 2865 §5.11).
    FilterId,
}

impl GroupAttribute {
    /// Returns the value of the setting `radius_groups`.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Parses a value of the setting `radius_groups`, ignoring case.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::iter().find(|attribute| attribute.name().eq_ignore_ascii_case(name))
    }
}

impl RadiusConnection {
    /// Returns the current secret, followed by the previous one.
    pub fn secrets(&self) -> impl Iterator<Item = &Secret<String>> {
        std::iter::once(&self.secret).chain(&self.previous_secret)
    }
}

/// Parses an IP address, or a range in CIDR notation.
///
/// A range with bits set beyond its prefix is refused, because `10.0.0.5/8` may have been meant as a single host. An
/// IPv4-mapped IPv6 address is refused too, because no packet has one as its source.
pub(super) fn parse_client(text: &str) -> Option<IpNet> {
    let text = text.trim();
    let range = text.parse().or_else(|_| text.parse::<IpAddr>().map(IpNet::from)).ok()?;
    (range == range.trunc() && range.addr() == range.addr().to_canonical()).then_some(range)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn client_is_an_address_or_a_range_without_host_bits() {
        let parsed = |text| parse_client(text).map(|range| range.to_string());
        assert_eq!(parsed(" 192.0.2.7 ").as_deref(), Some("192.0.2.7/32"));
        assert_eq!(parsed("2001:DB8::/64").as_deref(), Some("2001:db8::/64"));
        for invalid in ["", "vpn.example.org", "10.0.0.5/8", "10.0.0.0/33", "192.0.2.7:1812", "::ffff:192.0.2.7"] {
            assert_eq!(parsed(invalid), None, "{invalid}");
        }
    }
}
