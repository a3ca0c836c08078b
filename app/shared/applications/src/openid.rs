//! The connection of an application that signs people in with OpenID Connect, and the rules for its URIs.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::time::Duration;

use postern_core::model::host::is_within;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use subtle::ConstantTimeEq as _;
use url::{Host, Position, Url};

use crate::algorithm::Algorithm;
use crate::recipe::RecipeChoice;
use crate::scope::{Scope, Scopes};

pub(super) const DEFAULT_REFRESH_LIFETIME: Duration = Duration::from_hours(30 * 24);

/// The maximum length of a URI, in bytes.
pub const MAX_URI_LEN: usize = 512;

/// URI schemes that browsers handle themselves. They are refused in redirect URIs, because no native application can
/// own them.
const BROWSER_SCHEMES: [&str; 11] =
    ["about", "blob", "data", "file", "filesystem", "ftp", "javascript", "vbscript", "view-source", "ws", "wss"];

/// The top-level domains of private networks. Some are reserved for that purpose (ICANN resolution 2024.07.29.06, RFC
/// 8375, RFC 6762). The others are customary and do not exist in the public DNS (RFC 6762 Appendix G, and
/// `localdomain`).
const PRIVATE_DOMAINS: [&str; 9] =
    ["internal", "home.arpa", "local", "lan", "home", "corp", "intranet", "private", "localdomain"];

/// The settings of an OAuth client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenIdConnection {
    /// The hash of the client secret, or `None` for a public client.
    pub secret: Option<SecretHash>,
    /// The hash of the secret that `secret` replaced. The old secret keeps working for a while.
    pub previous_secret: Option<SecretHash>,
    /// Where authorization responses may be sent (RFC 6749 §3.1.2).
    pub redirect_uris: Vec<String>,
    /// Where the browser may return after a sign-out (RP-Initiated Logout 1.0 §3.1).
    pub post_logout_redirect_uris: Vec<String>,
    /// The URI that receives a logout token when a session ends (Back-Channel Logout 1.0 §2.2).
    pub backchannel_logout_uri: Option<String>,
    /// The algorithm that signs ID tokens and logout tokens.
    pub algorithm: Algorithm,
    /// The scopes that the application always gets, even if it does not request them.
    pub scopes: Scopes,
    /// The scopes that can be granted in addition to `openid`.
    pub allowed_scopes: Scopes,
    /// How long a refresh token works after its last use.
    pub refresh_lifetime: Duration,
    /// Whether redirect URIs may use http on a private network.
    pub allows_http: bool,
    /// The recipe with which the application was added, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipe: Option<RecipeChoice>,
}

/// The SHA-256 hash of a client secret. The hash is fast to compute, so the secret must be too long to guess.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecretHash(#[serde(with = "serde_bytes")] [u8; 32]);

impl SecretHash {
    /// Hashes a client secret with SHA-256, without salt or stretching.
    pub fn of(secret: impl AsRef<[u8]>) -> Self {
        Self(Sha256::digest(secret).into())
    }
}

impl OpenIdConnection {
    /// Returns whether the client has no secret (RFC 6749 §2.1).
    pub const fn is_public(&self) -> bool {
        self.secret.is_none()
    }

    /// Returns whether `secret` is the client's current or previous secret. The comparison takes constant time.
    pub fn has_secret(&self, secret: &str) -> bool {
        let presented = SecretHash::of(secret);
        self.secret.iter().chain(&self.previous_secret).any(|hash| hash.0.ct_eq(&presented.0).into())
    }

    /// Returns the scopes that are always granted once the allowed scopes have changed to `allowed`. A scope that is
    /// no longer allowed is left out, and an [identity scope](Scope::identity) that is newly allowed is added.
    pub(super) fn scopes_within(&self, allowed: &Scopes) -> Scopes {
        let kept = self.scopes.iter().copied().filter(|scope| scope.is_allowed_by(allowed));
        kept.chain(&(allowed - &self.allowed_scopes) & &Scope::identity()).collect()
    }

    /// Returns the root URL of the first redirect URI that belongs to a web application.
    pub(super) fn origin(&self) -> Option<String> {
        // Loopback URIs without a port are skipped. They belong to native programs that listen only during a sign-in,
        // so there is no page to open (RFC 8252 §7.3).
        let has_fixed_port = |uri: &&String| split_loopback(uri).is_none_or(|loopback| loopback.has_port);
        let first = self.redirect_uris.iter().filter(has_fixed_port).filter_map(|uri| parse_uri(uri)).find(is_web)?;
        Some(format!("{}/", first.origin().ascii_serialization()))
    }

    /// Returns the origins of the redirect URIs (RFC 6454 §6.2). If a URI [allows any port](Self::allows), its origin
    /// has `*` as the port.
    pub(super) fn script_origins(&self) -> impl Iterator<Item = String> {
        self.redirect_uris.iter().filter_map(|uri| match split_loopback(uri) {
            Some(loopback) if self.is_public() || !loopback.has_port => with_any_port(uri),
            // `Url::origin` is not used here, because it is opaque for schemes such as `capacitor:`, while web views
            // send the actual scheme and host as their origin.
            _ => parse_uri(uri).filter(Url::has_host).map(|url| url[..Position::BeforePath].to_owned()),
        })
    }

    /// Returns whether a redirect URI is on a loopback address, whose port [may differ](Self::allows) in a request.
    pub fn has_loopback_redirect_uri(&self) -> bool {
        self.redirect_uris.iter().any(|uri| split_loopback(uri).is_some())
    }

    /// Returns whether `uri` is exactly one of the `registered` URIs, compared as text (RFC 9700 §4.1.3).
    ///
    /// There is one exception. The port of a loopback URI may differ (RFC 8252 §7.3), provided that the client is
    /// public or the URI was registered without a port.
    pub fn allows(&self, registered: &[String], uri: &str) -> bool {
        let is_other_port = |registered: &str| {
            let requested = split_loopback(uri)?;
            let registered = split_loopback(registered)?;
            let is_same = (requested.host, requested.rest) == (registered.host, registered.rest);
            Some(is_same && (self.is_public() || !registered.has_port))
        };
        registered.iter().any(|registered| registered == uri || is_other_port(registered) == Some(true))
    }
}

struct LoopbackUri<'a> {
    host: &'a str,
    has_port: bool,
    /// The path and the query.
    rest: &'a str,
}

fn split_loopback(uri: &str) -> Option<LoopbackUri<'_>> {
    let uri = uri.strip_prefix("http://")?;
    let (authority, rest) = uri.split_at(uri.find(['/', '?']).unwrap_or(uri.len()));
    let host = ["127.0.0.1", "[::1]", "localhost"].into_iter().find(|host| authority.starts_with(host))?;
    let is_port = |port: &str| port.len() <= 5 && !port.starts_with('+') && port.parse::<u16>().is_ok();
    let has_port = authority[host.len()..].strip_prefix(':').is_some_and(is_port);
    (has_port || authority == host).then_some(LoopbackUri { host, has_port, rest })
}

/// Returns the origin of a loopback URI with `*` as its port, or `None` for any other URI.
pub(super) fn with_any_port(uri: &str) -> Option<String> {
    split_loopback(uri).map(|loopback| format!("http://{}:*", loopback.host))
}

/// Parses an absolute URI. Refuses credentials, fragments, wildcards, and anything that a browser might read
/// differently from this parser.
fn parse_uri(text: &str) -> Option<Url> {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && !b"#*\\\"<>".contains(&byte);
    let url = Url::parse(text).ok().filter(|_| text.len() <= MAX_URI_LEN && text.bytes().all(is_plain))?;
    // A web URL must have `://`, because a browser would treat `https:path` as relative to the portal.
    let has_authority = text.strip_prefix(url.scheme()).is_some_and(|rest| rest.starts_with("://"));
    (url.username().is_empty() && url.password().is_none() && (has_authority || !is_web(&url))).then_some(url)
}

fn is_web(url: &Url) -> bool {
    matches!(url.scheme(), "http" | "https")
}

/// Accepts an absolute http or https URL.
pub(super) fn is_web_url(text: &str) -> bool {
    parse_uri(text).is_some_and(|url| is_web(&url))
}

/// Accepts https, http on loopback (RFC 9700 §2.6), and the scheme of a native application (RFC 8252 §7.1). With
/// `allows_http`, also accepts http on a private network.
pub fn is_redirect_uri(text: &str, allows_http: bool) -> bool {
    parse_uri(text).is_some_and(|url| match (url.scheme(), url.host()) {
        ("http", Some(host)) => is_loopback(&host) || (allows_http && is_private(&host)),
        // The slash after the scheme is required. Otherwise `wiki.example.org:8443/callback` would be accepted, with
        // `wiki.example.org` as its scheme.
        (scheme, _) => !BROWSER_SCHEMES.contains(&scheme) && text[scheme.len()..].starts_with(":/"),
    })
}

/// Returns whether a URL points to this machine or to a link-local address. Only the text of the URL is examined,
/// without a DNS lookup.
pub fn is_local_url(text: &str) -> bool {
    Url::parse(text).is_ok_and(|url| match url.host() {
        Some(Host::Domain(name)) => is_within(name.trim_end_matches('.'), "localhost"),
        Some(Host::Ipv4(address)) => is_local_address(address.into()),
        Some(Host::Ipv6(address)) => is_local_address(address.into()),
        None => false,
    })
}

/// Returns whether an address is a loopback or link-local address. Services at such addresses often trust whoever can
/// reach them. The unspecified address (`0.0.0.0` or `::`) counts too, because connecting to it reaches loopback.
pub fn is_local_address(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => address.is_loopback() || address.is_unspecified() || address.is_link_local(),
        IpAddr::V6(address) => address.is_loopback() || address.is_unspecified() || address.is_unicast_link_local(),
    }
}

fn is_loopback(host: &Host<&str>) -> bool {
    match host {
        Host::Domain(name) => is_within(name, "localhost"),
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.is_loopback(),
    }
}

fn is_private(host: &Host<&str>) -> bool {
    // Tailscale and other overlay networks use the shared address space, 100.64.0.0/10 (RFC 6598 §7).
    let is_shared = |address: &Ipv4Addr| matches!(address.octets(), [100, 64..128, ..]);
    match host {
        // A name without a dot counts as private, because it is resolved within the search domain of the local network.
        Host::Domain(name) => !name.contains('.') || PRIVATE_DOMAINS.iter().any(|domain| is_within(name, domain)),
        Host::Ipv4(address) => address.is_private() || is_shared(address),
        Host::Ipv6(address) => Ipv6Addr::is_unique_local(address),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allows(secret: Option<&str>, registered: &str, uri: &str) -> bool {
        assert!(is_redirect_uri(registered, false), "{registered}");
        let connection = OpenIdConnection {
            secret: secret.map(SecretHash::of),
            previous_secret: None,
            redirect_uris: vec![registered.to_owned()],
            post_logout_redirect_uris: Vec::new(),
            backchannel_logout_uri: None,
            algorithm: Algorithm::Rs256,
            scopes: Scopes::new(),
            allowed_scopes: Scope::optional(),
            refresh_lifetime: DEFAULT_REFRESH_LIFETIME,
            allows_http: false,
            recipe: None,
        };
        connection.allows(&connection.redirect_uris, uri)
    }

    #[test]
    fn http_is_accepted_only_on_a_private_network_and_only_if_allowed() {
        let addresses = ["192.168.1.50:2283", "10.0.0.1", "172.31.0.1", "100.100.1.1", "[fd12::1]"];
        let names = ["photos.home.arpa", "nas.lan:8096", "nas:8096", "NAS.localdomain"];
        for host in addresses.into_iter().chain(names) {
            let uri = format!("http://{host}/auth/login");
            assert_eq!([false, true].map(|allows_http| is_redirect_uri(&uri, allows_http)), [false, true], "{uri}");
        }

        let addresses = ["192.0.2.7", "172.32.0.1", "100.128.0.1", "[2001:db8::1]", "3221225991", "0xc0000207"];
        let names = ["photos.example.org", "local.example", "nas.milan", "example%2Eorg", "example%E3%80%82org", "ai."];
        for host in addresses.into_iter().chain(names) {
            assert!(!is_redirect_uri(&format!("http://{host}/auth/login"), true), "{host}");
        }
    }

    #[test]
    fn local_url_is_recognised_in_every_spelling() {
        let names = ["LocalHost", "localhost.", "a.localhost", "%6cocalhost"];
        let ipv4 = ["127.1", "2130706433", "0x7f.0.0.2", "0", "169.254.169.254"];
        let ipv6 = ["[::1]", "[::]", "[::ffff:127.0.0.1]", "[fe80::1]"];
        for host in names.into_iter().chain(ipv4).chain(ipv6) {
            assert!(is_local_url(&format!("http://{host}:2019/stop")), "{host}");
        }

        for host in ["localhost.example.org", "wiki", "10.0.0.1", "[fd12::1]"] {
            assert!(!is_local_url(&format!("http://{host}/logout")), "{host}");
        }
    }

    #[test]
    fn redirect_uris_of_real_clients_are_accepted() {
        for uri in [
            "https://wiki.example.org/callback?provider=postern",
            "https://pve.example.org:8006",
            "https://[2001:db8::1]/callback",
            "http://[::1]:8080/callback",
            "http://wiki.localhost/callback",
            "app.immich:///oauth-callback",
        ] {
            assert!(allows(Some("secret"), uri, uri), "{uri}");
        }
    }

    #[test]
    fn unsafe_redirect_uris_cannot_be_registered() {
        for uri in [
            "javascript:alert(1)",
            "JavaScript://example.org/%0Aalert(1)",
            "data:text/html,x",
            "file:///etc/passwd",
            "http://wiki.example.org/callback",
            "https://good.example@evil.example/",
            "https://*.example.org/callback",
            "https://wiki.example.org/#fragment",
            "https:/callback",
            "https://wiki.example.org/a b",
            "wiki.example.org:8443/callback",
            "/callback",
            "",
        ] {
            assert!(!is_redirect_uri(uri, true), "{uri}");
        }
    }

    #[test]
    fn redirect_uri_is_compared_as_text() {
        for uri in [
            "https://good.example/callback/",
            "https://good.example/callback?x",
            "https://good.example/callback/../callback",
            "https://good.example:443/callback",
            "https://GOOD.example/callback",
            "https://good.example@evil.example/callback",
        ] {
            assert!(!allows(None, "https://good.example/callback", uri), "{uri}");
        }
    }

    #[test]
    fn only_the_port_of_a_loopback_uri_may_differ() {
        assert!(allows(None, "http://127.0.0.1:80/cb", "http://127.0.0.1:51004/cb"));
        assert!(allows(Some("secret"), "http://[::1]/cb", "http://[::1]:51004/cb"));
        assert!(!allows(Some("secret"), "http://127.0.0.1:80/cb", "http://127.0.0.1:51004/cb"));

        for uri in [
            "http://localhost:1@evil.example/cb",
            "http://localhost.evil.example/cb",
            "http://localhost:65536/cb",
            "http://localhost:1/other",
            "http://127.0.0.1:1/cb",
        ] {
            assert!(!allows(None, "http://localhost/cb", uri), "{uri}");
        }
    }
}
