//! The site that a credential belongs to. In WebAuthn, this is the relying party (WebAuthn §5.1.3). In U2F, it is the
//! AppID (FIDO AppID and Facet Specification 3.1).

use std::str::FromStr;

use data_encoding::BASE64URL_NOPAD;
use derive_more::Display;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use url::{Host, Position, Url};

use crate::model::host::is_within;
use crate::model::string_conversions::string_conversions;

const MAX_APP_ID_BYTES: usize = 512;

/// A relying party: the site a credential is scoped to (WebAuthn §5.4.2).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelyingParty {
    /// The RP ID: usually the host of `origin` or one of its parent domains.
    pub id: String,
    /// The name that browsers show.
    pub name: String,
    /// `scheme://host[:port]`, as serialised by browsers.
    pub origin: String,
}

/// Error returned when a relying party is not acceptable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RelyingPartyError {
    /// The RP ID is not a domain name.
    Id,
    /// The origin is malformed or insecure.
    Origin,
    /// The origin names an Android app, but not by the SHA-256 hash of its certificate in unpadded base64url.
    AndroidOrigin,
}

impl RelyingParty {
    /// Creates a relying party, using the host of `origin` (`scheme://host[:port]`) as the RP ID.
    pub fn from_origin(name: &str, origin: &str) -> Self {
        let authority = origin.split_once("://").map_or(origin, |(_, authority)| authority);
        let host = authority.rsplit_once(':').map_or(authority, |(host, _)| host);
        Self { id: host.to_owned(), name: name.to_owned(), origin: origin.to_owned() }
    }

    /// Validates the relying party that a service names in an MFA API call, and normalises it to the spelling that
    /// browsers use.
    ///
    /// The origin may be outside the RP ID's domain, because browsers allow that for related origins (WebAuthn §5.11)
    /// and for browser extensions. The browser itself checks whether such an origin may use the RP ID.
    ///
    /// # Errors
    /// Fails if `id` is not a domain, or `origin` is not that of a secure context or an Android app.
    pub fn new(name: &str, id: &str, origin: &str) -> Result<Self, RelyingPartyError> {
        let id = match Host::parse(id) {
            Ok(Host::Domain(domain)) if is_host_name(without_root(&domain)) => domain,
            _ => return Err(RelyingPartyError::Id),
        };
        let origin = if origin.starts_with("android:") {
            is_android_app(origin).then(|| origin.to_owned()).ok_or(RelyingPartyError::AndroidOrigin)?
        } else {
            secure_origin(origin).ok_or(RelyingPartyError::Origin)?
        };

        Ok(Self { id, name: name.to_owned(), origin })
    }

    /// Returns whether the origin is a website outside the RP ID's domain.
    pub fn has_related_origin(&self) -> bool {
        Url::parse(&self.origin).is_ok_and(|url| url.domain().is_some_and(|host| !is_within(host, &self.id)))
    }
}

/// Parses the origin of a secure context (Secure Contexts §3.1), such as an https site or localhost, and returns it as
/// browsers spell it. Returns `None` for any other text.
fn secure_origin(text: &str) -> Option<String> {
    let url = Url::parse(text).ok()?;
    let host = without_root(url.domain()?);
    let is_secure = match url.scheme() {
        "https" | "chrome-extension" | "moz-extension" => true,
        "http" => is_within(host, "localhost"),
        _ => false,
    };

    let origin = format!("{}://{}", url.scheme(), &url[Position::BeforeHost..Position::AfterPort]);
    let is_only_origin = matches!(url.as_str().strip_prefix(&origin), Some("" | "/"));
    (is_secure && is_host_name(host) && is_only_origin).then_some(origin)
}

/// Removes the final dot of a fully qualified domain name.
fn without_root(domain: &str) -> &str {
    domain.strip_suffix('.').unwrap_or(domain)
}

/// Returns whether `origin` is an Android app origin (`android:apk-key-hash:` plus a base64url SHA-256). Android itself
/// checks that the app belongs to the relying party.
fn is_android_app(origin: &str) -> bool {
    let hash = origin.strip_prefix("android:apk-key-hash:").map(|hash| BASE64URL_NOPAD.decode(hash.as_bytes()));
    hash.is_some_and(|hash| hash.is_ok_and(|hash| hash.len() == 32))
}

/// Returns whether a domain is a host name: labels of ASCII letters, digits, underscores and inner dashes (RFC 1123
/// §2.1). URLs allow more (`*`, `!`), but browsers do not sign for such hosts.
fn is_host_name(domain: &str) -> bool {
    let is_word_byte = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    let is_label = |label: &str| {
        let first = label.bytes().next();
        let last = label.bytes().last();
        label.len() <= 63
            && [first, last].into_iter().all(|end| end.is_some_and(is_word_byte))
            && label.bytes().all(|byte| is_word_byte(byte) || byte == b'-')
    };
    domain.split('.').all(is_label)
}

/// A U2F AppID, kept verbatim. Facet lists are not supported, so pages must be same-origin with the AppID.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, Display)]
#[serde(try_from = "String", into = "String")]
#[display("{text}")]
pub struct AppId {
    text: String,
    origin: String,
}

/// Error returned when the input is not an acceptable AppID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AppIdError {
    /// The AppID is longer than 512 bytes.
    #[error("appId must be at most {MAX_APP_ID_BYTES} bytes long")]
    TooLong,
    /// The AppID is not a URL in visible ASCII.
    #[error("appId must be an ASCII URL without spaces")]
    NotAUrl,
    /// The AppID uses neither `https://` nor `http://localhost`.
    #[error("appId must start with https:// or http://localhost")]
    NotSecure,
    /// The URL has a user name or a password.
    #[error("appId must not contain a username or password")]
    UserInfo,
}

impl AppId {
    /// Returns the AppID verbatim.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// Returns the origin, `scheme://host[:port]`, as serialised by browsers.
    pub fn origin(&self) -> &str {
        &self.origin
    }

    /// Returns the U2F application parameter: the SHA-256 of the AppID (U2F Raw Message Formats §4.1).
    pub(super) fn hash(&self) -> [u8; 32] {
        Sha256::digest(self.text.as_bytes()).into()
    }
}

impl FromStr for AppId {
    type Err = AppIdError;

    fn from_str(text: &str) -> Result<Self, AppIdError> {
        if text.len() > MAX_APP_ID_BYTES {
            return Err(AppIdError::TooLong);
        }
        // Spaces and line breaks are refused here. The URL parser would silently drop them, but they would still change
        // the AppID's hash.
        if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(AppIdError::NotAUrl);
        }

        let url = Url::parse(text).map_err(|_| AppIdError::NotAUrl)?;
        match (url.scheme(), url.host()) {
            ("https", Some(Host::Domain(domain))) if !is_host_name(domain) => return Err(AppIdError::NotAUrl),
            ("https", Some(_)) | ("http", Some(Host::Domain("localhost"))) => {}
            _ => return Err(AppIdError::NotSecure),
        }
        if !url.username().is_empty() || url.password().is_some() {
            return Err(AppIdError::UserInfo);
        }

        Ok(Self { text: text.to_owned(), origin: url.origin().ascii_serialization() })
    }
}

string_conversions!(AppId);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn origins_that_browsers_allow_are_accepted() {
        for (id, origin) in [
            ("example.org", "https://example.org"),
            ("example.org", "https://login.example.org:8443"),
            ("localhost", "http://localhost:3000"),
            ("shop.localhost", "http://app.shop.localhost:3000"),
            ("example.org", "https://example.net"),
            ("example.org.", "https://example.org."),
            ("example.org", "chrome-extension://mabekielmoibbmlepeohhncklpnjmcpk"),
            ("example.org", "android:apk-key-hash:n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg"),
            ("xn--bcher-kva.example", "https://xn--bcher-kva.example"),
        ] {
            assert_eq!(RelyingParty::new("Shop", id, origin).map(|rp| rp.origin), Ok(origin.to_owned()));
        }
    }

    #[test]
    fn rp_id_and_origin_are_spelled_as_in_a_browser() {
        let rp = RelyingParty::new("Shop", "Bücher.example", "HTTPS://Bücher.example:443/").expect("a relying party");

        assert_eq!([rp.id, rp.origin], ["xn--bcher-kva.example", "https://xn--bcher-kva.example"]);
    }

    #[test]
    fn invalid_rp_ids_and_origins_are_rejected() {
        for id in [
            "",
            "192.0.2.1",
            "[::1]",
            "https://example.org",
            "example.org:443",
            "a b",
            "*.example.org",
            "example.org*",
            "-a.example.org",
        ] {
            assert_eq!(RelyingParty::new("Shop", id, "https://example.org"), Err(RelyingPartyError::Id), "{id}");
        }

        for origin in [
            "",
            "example.org",
            "http://example.org",
            "http://notlocalhost",
            "http://127.0.0.1",
            "https://example.org/sign-in",
            "https://example.org?",
            "https://user@example.org",
            "https://*.example.org",
        ] {
            assert_eq!(RelyingParty::new("Shop", "example.org", origin), Err(RelyingPartyError::Origin), "{origin}");
        }

        for hash in ["n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg=", "n4bQ", "9F:86:D0:81"] {
            let result = RelyingParty::new("Shop", "example.org", &format!("android:apk-key-hash:{hash}"));
            assert_eq!(result, Err(RelyingPartyError::AndroidOrigin), "{hash}");
        }
    }

    #[test]
    fn app_id_parses_secure_url_and_derives_origin() {
        for (text, origin) in [
            ("https://app.example.org", "https://app.example.org"),
            ("https://app.example.org/app-id.json", "https://app.example.org"),
            ("https://app.example.org:8443/a?b#c", "https://app.example.org:8443"),
            ("https://app.example.org:443/", "https://app.example.org"),
            ("https://APP.example.org", "https://app.example.org"),
            ("http://localhost", "http://localhost"),
            ("http://localhost:3000", "http://localhost:3000"),
        ] {
            let app_id: AppId = text.parse().expect(text);
            assert_eq!((app_id.as_str(), app_id.origin()), (text, origin));
        }
    }

    #[test]
    fn invalid_app_id_is_rejected_with_the_reason() {
        use AppIdError::{NotAUrl, NotSecure, TooLong, UserInfo};

        for (text, error) in [
            ("", NotAUrl),
            ("app.example.org", NotAUrl),
            ("https://", NotAUrl),
            (" https://app.example.org", NotAUrl),
            ("https://app.example.org\n", NotAUrl),
            ("https://app.example.org/a b", NotAUrl),
            ("https://\u{e4}pp.example.org", NotAUrl),
            ("https://app.example.org*", NotAUrl),
            ("https://*.example.org/a", NotAUrl),
            ("https://app.example.org.", NotAUrl),
            ("https://app-.example.org", NotAUrl),
            ("http://app.example.org", NotSecure),
            ("http://localhost.example.org", NotSecure),
            ("http://127.0.0.1", NotSecure),
            ("android:apk-key-hash:2jmj7l5rSw0yVb/vlWAYkK/YBwk", NotSecure),
            ("javascript:alert(1)", NotSecure),
            ("https://ada@app.example.org", UserInfo),
            ("https://:pass@app.example.org", UserInfo),
        ] {
            assert_eq!(text.parse::<AppId>(), Err(error), "{text}");
        }

        let long = |length: usize| format!("https://app.example.org/{}", "a".repeat(length - 24));
        assert!(long(512).parse::<AppId>().is_ok());
        assert_eq!(long(513).parse::<AppId>(), Err(TooLong));
    }

    #[test]
    fn app_id_is_serialised_as_its_text_and_validated_when_read() {
        let app_id: AppId = "https://app.example.org:443/x".parse().expect("an app id");
        let json = serde_json::to_string(&app_id).expect("JSON");
        assert_eq!(json, r#""https://app.example.org:443/x""#);
        assert_eq!(serde_json::from_str::<AppId>(&json).expect("an app id"), app_id);
        assert!(serde_json::from_str::<AppId>(r#""http://app.example.org""#).is_err());
    }
}
