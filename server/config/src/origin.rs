//! The public origin: the address at which browsers reach the portal, and to which passkeys are bound.

use std::net::SocketAddr;

use derive_more::Display;
use postern_identity::settings::{Reader, expected, parse};
use url::{Host, Url};

/// The longest name in the DNS (RFC 1035 §2.3.4).
const MAX_HOST_BYTES: usize = 253;

/// Returns the public origin for validating other settings, or `None` if it is invalid.
pub(super) fn public_origin(reader: &Reader) -> Option<PublicOrigin> {
    PublicOrigin::parse(reader.text("public_origin")?).ok()
}

/// Returns the listen address for validating other settings, or `None` if it is invalid.
pub(super) fn listen_address(reader: &Reader) -> Option<SocketAddr> {
    parse::socket_address(reader.text("address")?).ok()
}

/// An origin as `scheme://host[:port]`, without the port where it is the scheme's default.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{ascii}")]
pub struct PublicOrigin {
    ascii: String,
    host: String,
    port: u16,
    is_https: bool,
}

impl PublicOrigin {
    /// Parses an origin and checks that it is valid for WebAuthn.
    ///
    /// # Errors
    ///
    /// Returns a message for the operator unless `text` is an https origin with a host name, or localhost.
    pub fn parse(text: &str) -> Result<Self, String> {
        let origin = Self::parse_any(text)?;
        if !matches!(Host::parse(&origin.host), Ok(Host::Domain(_))) {
            return Err(invalid("a host name or localhost (WebAuthn requires one)", text));
        }
        if !origin.is_https && !origin.is_loopback() {
            return Err(expected(format!("https://{}, as WebAuthn requires", origin.host), text));
        }
        Ok(origin)
    }

    /// Parses an origin at which a demo is reached. It may use plain HTTP, or an IP address.
    ///
    /// # Errors
    ///
    /// Returns a message for the operator unless `text` is an http or https origin.
    pub fn parse_any(text: &str) -> Result<Self, String> {
        let url = Url::parse(text.trim()).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
        let url = url.ok_or_else(|| invalid("a URL", text))?;

        let ascii = url.origin().ascii_serialization();
        if url.path() != "/" {
            return Err(invalid("an origin without a path (Postern needs a host of its own)", text));
        }
        if url.as_str().strip_suffix('/') != Some(&ascii) {
            return Err(invalid("only scheme, host and port", text));
        }

        let host = url.host_str().unwrap_or_default();
        if host.ends_with('.') {
            return Err(invalid("a host name without a trailing dot", text));
        }
        // URLs allow more characters in a host, such as `$(` and `;`. Reject those, because pages put the host into
        // shell commands that people copy.
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
        if url.domain().is_some_and(|name| name.len() > MAX_HOST_BYTES || !name.bytes().all(is_allowed)) {
            return Err(invalid("a valid host name", text));
        }

        let port = url.port_or_known_default().unwrap_or_default();
        Ok(Self { ascii, host: host.to_owned(), port, is_https: url.scheme() == "https" })
    }

    /// Returns the origin as browsers write it in an `Origin` header.
    pub fn as_str(&self) -> &str {
        &self.ascii
    }

    /// Returns the lowercase Punycode host name, which is also the WebAuthn RP ID.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Returns the port, which may be the scheme's default.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// Returns `host[:port]`, as sent in the `Host` header.
    pub fn authority(&self) -> &str {
        self.ascii.split_once("://").map_or("", |(_, authority)| authority)
    }

    pub fn scheme(&self) -> &'static str {
        if self.is_https { "https" } else { "http" }
    }

    pub fn is_https(&self) -> bool {
        self.is_https
    }

    /// Returns whether the host is `localhost` or one of its subdomains (RFC 6761 §6.3).
    pub fn is_loopback(&self) -> bool {
        self.host == "localhost" || self.host.ends_with(".localhost")
    }
}

/// Formats the error for an invalid origin.
fn invalid(description: &str, text: &str) -> String {
    expected(format!("{description}, such as https://mfa.example.org"), text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn https_and_localhost_origins_are_accepted_and_normalised() {
        for (text, ascii, host) in [
            ("https://mfa.example.org", "https://mfa.example.org", "mfa.example.org"),
            ("https://MFA.Example.org:443/", "https://mfa.example.org", "mfa.example.org"),
            ("https://m\u{fc}ller.example:8443", "https://xn--mller-kva.example:8443", "xn--mller-kva.example"),
            ("http://postern.localhost:3000", "http://postern.localhost:3000", "postern.localhost"),
        ] {
            let origin = PublicOrigin::parse(text).expect(text);
            assert_eq!((origin.as_str(), origin.host()), (ascii, host));
            assert_eq!(format!("{}://{}", text.split(':').next().unwrap_or_default(), origin.authority()), ascii);
        }
    }

    #[test]
    fn invalid_origin_is_rejected_with_hint() {
        for (text, hint) in [
            ("http://127.0.0.1:3000", "or localhost"),
            ("http://[::1]:3000", "or localhost"),
            ("https://192.0.2.1", "expected a host name"),
            ("http://mfa.example.org", "expected https://mfa.example.org"),
            ("https://mfa.example.org/portal", "needs a host of its own"),
            ("https://user@mfa.example.org", "only scheme, host and port"),
            ("https://mfa.example.org?x", "only scheme, host and port"),
            ("https://mfa.example.org.", "without a trailing dot"),
            ("https://$(id).example.org", "a valid host name"),
            (format!("https://{}org", "mfa.".repeat(63)).as_str(), "a valid host name"),
            ("ftp://mfa.example.org", "expected a URL"),
            ("mfa.example.org", "expected a URL"),
        ] {
            let message = PublicOrigin::parse(text).expect_err(text);
            assert!(message.contains(hint), "{text}: {message}");
        }
    }
}
