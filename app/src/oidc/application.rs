//! An application (an OAuth client), and the validation of its settings.

use std::time::Duration;

use postern_core::rules::gate::Requirement;
use serde::{Deserialize, Serialize};
use url::{Host, Url};

use super::algorithm::Algorithm;
use super::token::Hash;
use crate::users::checked_name;

const DEFAULT_LEVEL: u8 = 2;
const MAX_CLIENT_ID_LEN: usize = 64;
/// The maximum length of a URI, in bytes.
const MAX_URI_LEN: usize = 512;
const MAX_URIS: usize = 10;
const MAX_MEMBERS: usize = 50;
const FRESHNESS: std::ops::RangeInclusive<Duration> = Duration::from_secs(30)..=Duration::from_hours(30 * 24);

/// Schemes that browsers handle themselves, so that they cannot belong to a native application.
const BROWSER_SCHEMES: [&str; 11] =
    ["about", "blob", "data", "file", "filesystem", "ftp", "javascript", "vbscript", "view-source", "ws", "wss"];

/// Where an application is defined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Source {
    /// In the store, by the console or a command.
    Store,
    ConfigFile,
    Demo,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Application {
    pub client_id: String,
    /// `None` for a public client.
    secret_hash: Option<Hash>,
    pub source: Source,
    pub settings: ApplicationSettings,
}

/// What an operator chooses for an application. Built by [`ApplicationFields::validate`].
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ApplicationSettings {
    pub name: String,
    pub redirect_uris: Vec<String>,
    pub post_logout_redirect_uris: Vec<String>,
    pub backchannel_logout_uri: Option<String>,
    /// Where "My applications" links to, if not to the origin of the first redirect URI.
    pub url: Option<String>,
    pub requirement: Requirement,
    /// Signs ID tokens and logout tokens.
    pub algorithm: Algorithm,
}

/// The settings as the console, the command line and the configuration file take them. Empty texts select the defaults.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ApplicationFields {
    pub name: String,
    pub redirect_uris: Vec<String>,
    pub post_logout_redirect_uris: Vec<String>,
    pub backchannel_logout_uri: String,
    pub url: String,
    pub level: String,
    pub fresh: String,
    pub who: Vec<String>,
    pub algorithm: String,
}

/// A setting of an application that is missing or invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvalidField {
    Name,
    RedirectUris,
    PostLogoutRedirectUris,
    BackchannelLogoutUri,
    Url,
    Level,
    Fresh,
    Who,
    Algorithm,
}

impl InvalidField {
    /// Returns the name in the configuration file.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::RedirectUris => "redirect_uris",
            Self::PostLogoutRedirectUris => "post_logout_redirect_uris",
            Self::BackchannelLogoutUri => "backchannel_logout_uri",
            Self::Url => "url",
            Self::Level => "level",
            Self::Fresh => "fresh",
            Self::Who => "who",
            Self::Algorithm => "algorithm",
        }
    }

    /// Says what the field takes, in the current language.
    pub fn expectation(self) -> String {
        match self {
            Self::Name => t!("oidc-expects-name"),
            Self::RedirectUris | Self::PostLogoutRedirectUris => t!("oidc-expects-redirect-uris"),
            Self::BackchannelLogoutUri | Self::Url => t!("oidc-expects-url"),
            Self::Level => t!("oidc-expects-level"),
            Self::Fresh => t!("oidc-expects-fresh"),
            Self::Who => t!("oidc-expects-who"),
            Self::Algorithm => t!("oidc-expects-algorithm"),
        }
    }
}

impl ApplicationFields {
    /// # Errors
    /// Names the first invalid field.
    pub fn validate(&self) -> Result<ApplicationSettings, InvalidField> {
        let redirect_uris = |uris: &[String]| {
            (uris.len() <= MAX_URIS && uris.iter().all(|uri| is_redirect_uri(uri))).then(|| uris.to_vec())
        };
        let web_url = |text: &str| parse_uri(text).filter(is_web).map(|_| text.to_owned());
        let level = |text: &str| text.parse().ok().filter(|level| (1..=3).contains(level));
        let fresh = |text: &str| humantime::parse_duration(text).ok().filter(|age| FRESHNESS.contains(age));
        let members: Option<Vec<_>> = self.who.iter().map(|member| member.parse().ok()).collect();
        Ok(ApplicationSettings {
            name: checked_name(&self.name).map_err(|_| InvalidField::Name)?,
            redirect_uris: redirect_uris(&self.redirect_uris)
                .filter(|uris| !uris.is_empty())
                .ok_or(InvalidField::RedirectUris)?,
            post_logout_redirect_uris: redirect_uris(&self.post_logout_redirect_uris)
                .ok_or(InvalidField::PostLogoutRedirectUris)?,
            backchannel_logout_uri: optional(
                &self.backchannel_logout_uri,
                web_url,
                InvalidField::BackchannelLogoutUri,
            )?,
            url: optional(&self.url, web_url, InvalidField::Url)?,
            requirement: Requirement {
                max_age: optional(&self.fresh, fresh, InvalidField::Fresh)?,
                members: members.filter(|members| members.len() <= MAX_MEMBERS).ok_or(InvalidField::Who)?,
                ..Requirement::level(optional(&self.level, level, InvalidField::Level)?.unwrap_or(DEFAULT_LEVEL))
            },
            algorithm: optional(&self.algorithm, Algorithm::from_name, InvalidField::Algorithm)?.unwrap_or_default(),
        })
    }
}

impl From<ApplicationSettings> for ApplicationFields {
    fn from(settings: ApplicationSettings) -> Self {
        let Requirement { level, max_age, members, .. } = settings.requirement;
        Self {
            name: settings.name,
            redirect_uris: settings.redirect_uris,
            post_logout_redirect_uris: settings.post_logout_redirect_uris,
            backchannel_logout_uri: settings.backchannel_logout_uri.unwrap_or_default(),
            url: settings.url.unwrap_or_default(),
            level: level.to_string(),
            fresh: max_age.map(|age| humantime::format_duration(age).to_string()).unwrap_or_default(),
            who: members.iter().map(ToString::to_string).collect(),
            algorithm: settings.algorithm.name().to_owned(),
        }
    }
}

fn optional<T>(text: &str, parse: impl Fn(&str) -> Option<T>, field: InvalidField) -> Result<Option<T>, InvalidField> {
    Some(text.trim()).filter(|text| !text.is_empty()).map(|text| parse(text).ok_or(field)).transpose()
}

impl Application {
    /// Without a `secret`, the application is a public client. A secret must be too long to guess, because its hash is
    /// fast.
    pub fn new(client_id: String, secret: Option<&str>, source: Source, settings: ApplicationSettings) -> Self {
        Self { client_id, secret_hash: secret.map(Hash::of), source, settings }
    }

    pub(crate) fn set_secret(&mut self, secret: &str) {
        self.secret_hash = Some(Hash::of(secret));
    }

    /// Returns whether a text can be a client id: up to 64 letters, digits, dots, dashes and underscores.
    pub fn is_client_id(text: &str) -> bool {
        (1..=MAX_CLIENT_ID_LEN).contains(&text.len())
            && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    }

    pub const fn is_public(&self) -> bool {
        self.secret_hash.is_none()
    }

    /// Compares in constant time. A public client has no secret.
    pub(super) fn has_secret(&self, secret: &str) -> bool {
        self.secret_hash == Some(Hash::of(secret))
    }

    /// Returns how long a refresh token works after its last use.
    #[expect(clippy::unused_self, reason = "the same for all applications")]
    pub(super) const fn refresh_lifetime(&self) -> Duration {
        Duration::from_hours(30 * 24)
    }

    /// Returns the name under which the audit log lists the application.
    pub(crate) fn audit_name(&self) -> String {
        self.settings.name.to_lowercase()
    }

    /// Returns the page at which people open the application. A native application has none.
    pub(super) fn start_url(&self) -> Option<String> {
        // A program that listens on any loopback port does so only during a sign-in (RFC 8252 §7.3).
        let has_fixed_port = |uri: &&String| split_loopback(uri).is_none_or(|loopback| loopback.has_port);
        let first =
            self.settings.redirect_uris.iter().filter(has_fixed_port).filter_map(|uri| parse_uri(uri)).find(is_web);
        self.settings.url.clone().or_else(|| Some(format!("{}/", first?.origin().ascii_serialization())))
    }

    /// Returns whether `uri` is among `registered`, compared as text (RFC 9700 §4.1.3). Only the port of a loopback
    /// address may differ (RFC 8252 §7.3), and only for a public client or a URI that was registered without one.
    pub(super) fn allows(&self, registered: &[String], uri: &str) -> bool {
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

/// Parses an absolute URI without credentials, fragment or wildcard, which browsers and this parser read alike.
fn parse_uri(text: &str) -> Option<Url> {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && !b"#*\\\"<>".contains(&byte);
    let url = Url::parse(text).ok().filter(|_| text.len() <= MAX_URI_LEN && text.bytes().all(is_plain))?;
    // A browser would resolve `https:path` against the portal.
    let has_authority = text.strip_prefix(url.scheme()).is_some_and(|rest| rest.starts_with("://"));
    (url.username().is_empty() && url.password().is_none() && (has_authority || !is_web(&url))).then_some(url)
}

fn is_web(url: &Url) -> bool {
    matches!(url.scheme(), "http" | "https")
}

/// Accepts https, http on loopback (RFC 9700 §2.6), and the scheme of a native application (RFC 8252 §7.1).
fn is_redirect_uri(text: &str) -> bool {
    parse_uri(text).is_some_and(|url| match (url.scheme(), url.host()) {
        ("http", Some(Host::Domain(name))) => name == "localhost" || name.ends_with(".localhost"),
        ("http", Some(Host::Ipv4(address))) => address.is_loopback(),
        ("http", Some(Host::Ipv6(address))) => address.is_loopback(),
        // Without the slash, `wiki.example.org:8443/callback` would pass as a scheme.
        (scheme, _) => !BROWSER_SCHEMES.contains(&scheme) && text[scheme.len()..].starts_with(":/"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn application(secret: Option<&str>, uri: &str) -> Result<Application, InvalidField> {
        let fields = ApplicationFields { name: "Wiki".into(), redirect_uris: vec![uri.into()], ..Default::default() };
        Ok(Application::new("wiki".into(), secret, Source::Store, fields.validate()?))
    }

    fn allows(secret: Option<&str>, registered: &str, uri: &str) -> bool {
        let application = application(secret, registered).expect(registered);
        application.allows(&application.settings.redirect_uris, uri)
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
            assert_eq!(application(None, uri).err(), Some(InvalidField::RedirectUris), "{uri}");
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
