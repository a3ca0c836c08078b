//! Parsers from text to type, one function for each type. An error says what would be valid.

use std::fmt::Display;
use std::net::{IpAddr, SocketAddr};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

use fred::error::ErrorKind;
use fred::rustls_native_certs::load_native_certs;
use ipnet::IpNet;
use postern_core::model::typed_text::{NameError, display_name};
use postern_core::model::{MailAddress, Secret};
use postern_core::rules::sign_up::{AllowListEntry, SignUp};
use postern_core::seal::PasswordHash;
use tracing_subscriber::EnvFilter;

use super::mistake::InvalidValue;
use super::{FrontPage, LogFormat};

type Read<T> = Result<T, InvalidValue>;

pub fn socket_address(text: &str) -> Read<SocketAddr> {
    let right = "Give an IP address and a port, like 127.0.0.1:3000, 0.0.0.0:3000 or [::]:3000";
    text.trim().parse().map_err(|_| InvalidValue::new(format!("{text:?} is no address to listen on"), right))
}

pub fn file(text: &str) -> Read<PathBuf> {
    let path = PathBuf::from(text.trim());
    let is_file = path.is_file();
    is_file
        .then_some(path)
        .ok_or_else(|| InvalidValue::new(format!("{text:?} is no file"), "Name one that this user may read"))
}

pub fn folder(text: &str) -> Read<PathBuf> {
    let path = PathBuf::from(text);
    if path.exists() && !path.is_dir() {
        return Err(InvalidValue::new(
            format!("{text:?} is not a folder"),
            "Name a folder; it is made if it is not there",
        ));
    }
    Ok(path)
}

pub fn redis_url(text: &str) -> Read<Secret<String>> {
    let right = "Give redis://host:6379, redis-cluster://host:6379 or \
                 redis-sentinel://host:26379?sentinelServiceName=mymaster, with rediss for TLS";
    let (scheme, _) = text.trim().split_once("://").unwrap_or_default();
    let kind = scheme.strip_prefix("rediss").or_else(|| scheme.strip_prefix("redis"));
    // The reason is left out: it may quote the URL, which may hold a password.
    let understood = match fred::types::config::Config::from_url(text.trim()) {
        // `from_url` also reads the system's certificates.
        Err(error) if *error.kind() == ErrorKind::Tls => return Err(no_certificates()),
        Ok(_) if scheme.starts_with("rediss") && !has_certificates() => return Err(no_certificates()),
        read => read.is_ok(),
    };
    if !understood || !matches!(kind, Some("" | "-sentinel" | "-cluster")) {
        return Err(InvalidValue::new("is no Redis URL", right));
    }
    Ok(Secret::new(text.trim().to_owned()))
}

/// Whether this system has certificate authorities, without which no encrypted connection succeeds.
pub fn has_certificates() -> bool {
    !load_native_certs().certs.is_empty()
}

pub fn no_certificates() -> InvalidValue {
    InvalidValue::new(
        "asks for TLS, and this system's certificate authorities cannot be read",
        "Install the system's bundle (the package ca-certificates), or name one in SSL_CERT_FILE",
    )
}

pub fn networks(text: &str) -> Read<Vec<IpNet>> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty()).map(network).collect()
}

fn network(text: &str) -> Read<IpNet> {
    let right = "Give addresses or networks with commas between, like 10.0.0.2, 192.168.0.0/24, fd00::/8";
    let address = text.parse::<IpAddr>().map(|address| IpNet::from(address.to_canonical()));
    match address.or_else(|_| text.parse::<IpNet>()) {
        Ok(network) if network.prefix_len() == 0 => Err(InvalidValue::new(
            format!("{text:?} is everybody: anyone could claim any address"),
            "Name the proxies alone",
        )),
        Ok(network) => Ok(network.trunc()),
        Err(_) => Err(InvalidValue::new(format!("{text:?} is neither an address nor a network"), right)),
    }
}

/// Parses the portal's name. It is the issuer in authenticator apps, which separate issuer and account by a colon.
pub fn portal_name(text: &str) -> Read<String> {
    let name = line(text)?;
    if name.contains(':') {
        return Err(InvalidValue::new(
            format!("{text:?} has a colon, which authenticator apps take for its end"),
            "Leave it out",
        ));
    }
    if name.chars().count() > 64 {
        return Err(InvalidValue::new("is too long to show", "Give at most 64 characters"));
    }
    Ok(name)
}

pub fn line(text: &str) -> Read<String> {
    match display_name(text, 300) {
        Ok(line) => Ok(line),
        Err(NameError::Empty) => Ok(String::new()),
        Err(NameError::TooLong | NameError::Control) => Err(InvalidValue::new(
            "is more than a line, or changes the direction of text",
            "Give one line of at most 300 characters",
        )),
    }
}

/// Parses an email address without a name.
pub fn mail_address(text: &str) -> Read<MailAddress> {
    let right = "Give it alone, like ops@example.org";
    text.trim().parse().map_err(|error| InvalidValue::new(format!("{text:?} is no email address: {error}"), right))
}

pub fn skew(text: &str) -> Read<u8> {
    match text.trim() {
        "0" => Ok(0),
        "1" => Ok(1),
        other => Err(InvalidValue::new(
            format!("{other:?} is no skew we accept"),
            "Give 0 or 1; more would weaken every code",
        )),
    }
}

pub fn front(text: &str) -> Read<FrontPage> {
    match text.trim() {
        "sign-in" => Ok(FrontPage::SignIn),
        "walkthrough" => Ok(FrontPage::Walkthrough),
        _ => Err(InvalidValue::new(format!("{text:?} is no front page"), "Give sign-in or walkthrough")),
    }
}

pub fn sign_up(text: &str) -> Read<SignUp> {
    match text.trim() {
        "open" => Ok(SignUp::Open),
        "closed" => Ok(SignUp::Closed),
        list => {
            let items = list.split(',').map(str::trim).filter(|item| !item.is_empty());
            items.map(listed).collect::<Read<_>>().map(SignUp::Listed)
        }
    }
}

fn listed(text: &str) -> Read<AllowListEntry> {
    let right = "Give open, closed, or a list like ada@example.org, example.net";
    // A single word is more likely a misspelt keyword than a domain.
    let read = if text.contains('.') { AllowListEntry::read(text).ok() } else { None };
    read.ok_or_else(|| InvalidValue::new(format!("{text:?} is neither an address nor a domain"), right))
}

pub fn yes_or_no(text: &str) -> Read<bool> {
    text.trim().parse().map_err(|_| InvalidValue::new(format!("{text:?} is no answer"), "Give true or false"))
}

pub fn days(text: &str) -> Read<Duration> {
    number(text, "days", 1..=3650).map(|days| Duration::from_hours(24 * days))
}

/// Parses the prefix of keys in Redis. A brace would change the slots of keys in a cluster.
pub fn key_prefix(text: &str) -> Read<String> {
    let fits =
        (1..=64).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic() && !b"{}".contains(&byte));
    if fits && text.ends_with(':') {
        return Ok(text.to_owned());
    }
    Err(InvalidValue::new(
        format!("{text:?} is no prefix"),
        "Give up to 64 ASCII characters without braces that end with a colon",
    ))
}

pub fn start_wait(text: &str) -> Read<Duration> {
    number(text, "seconds", 0..=3600).map(Duration::from_secs)
}

pub fn replicas(text: &str) -> Read<u32> {
    number(text, "replicas", 0..=10)
}

/// Parses a number of bytes, up to 1 TiB.
pub fn bytes(text: &str) -> Read<u64> {
    number(text, "bytes", 0..=1_099_511_627_776)
}

pub fn emails_per_network(text: &str) -> Read<u32> {
    number(text, "emails", 1..=10_000)
}

pub fn emails_per_hour(text: &str) -> Read<Option<u32>> {
    if text.trim() == "0" { Ok(None) } else { number(text, "emails", 1..=1_000_000).map(Some) }
}

/// Parses a number of `what` within a range.
pub fn number<T: FromStr + PartialOrd + Display>(text: &str, what: &str, range: RangeInclusive<T>) -> Read<T> {
    let right = format!("Give a number from {} to {}", range.start(), range.end());
    let number = text.trim().parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| InvalidValue::new(format!("{text:?} is no number of {what}"), right))
}

/// Parses a number of shares, up to the 255 that the format of shares allows.
pub fn group_size(text: &str) -> Read<u8> {
    number(text, "shares", 2..=255)
}

pub fn connections(text: &str) -> Read<usize> {
    number(text, "connections", 8..=65_536)
}

/// Parses host names without ports.
pub fn host_names(text: &str) -> Read<Vec<String>> {
    let is_name = |name: &str| {
        !name.contains('*') && url::Url::parse(&format!("http://{name}/")).is_ok_and(|url| url.host_str() == Some(name))
    };
    let names = text.split(',').map(|name| name.trim().to_ascii_lowercase()).filter(|name| !name.is_empty());
    names.map(|name| if is_name(&name) { Ok(name) } else { Err(name) }).collect::<Result<_, _>>().map_err(|name| {
        InvalidValue::new(
            format!("{name:?} is no host name"),
            "Give names without scheme and port, like mfa-api, 10.0.0.5",
        )
    })
}

/// Parses a time limit of connections.
pub fn timeout(text: &str) -> Read<Duration> {
    number(text, "seconds", 1..=3600).map(Duration::from_secs)
}

pub fn seconds(text: &str) -> Read<Duration> {
    number(text, "seconds", 0..=600).map(Duration::from_secs)
}

pub fn hours(text: &str) -> Read<Duration> {
    number(text, "hours", 1..=720).map(Duration::from_hours)
}

pub fn days_or_never(text: &str) -> Read<Option<Duration>> {
    if text.trim() == "0" { Ok(None) } else { days(text).map(Some) }
}

/// The minimum length of a secret, in bytes.
const SHORTEST: usize = 16;

/// Parses a secret that is sent in a request header. The error does not quote it.
pub fn days_of_trust(text: &str) -> Read<Option<Duration>> {
    let days: u64 = number(text, "days", 0..=90)?;
    Ok((days > 0).then(|| Duration::from_hours(24 * days)))
}

pub fn header_secret(text: &str) -> Read<Secret<String>> {
    let secret = text.trim();
    if secret.len() < SHORTEST {
        let what = format!("has fewer than {SHORTEST} characters, which can be guessed at");
        return Err(InvalidValue::new(what, "Give a longer one, like `openssl rand -hex 32`"));
    }
    if !secret.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(InvalidValue::new(
            "cannot stand in a header",
            "Give ASCII without spaces, like `openssl rand -hex 32`",
        ));
    }
    Ok(Secret::new(secret.to_owned()))
}

/// Parses a user name of HTTP Basic, which ends at the first colon (RFC 7617 §2).
pub fn user_name(text: &str) -> Read<String> {
    let name = line(text)?;
    if name.contains(':') {
        return Err(InvalidValue::new(format!("{text:?} has a colon, which ends a user's name"), "Leave it out"));
    }
    Ok(name)
}

/// Parses an Argon2id hash. The error does not quote it.
pub fn password_hash(text: &str) -> Read<PasswordHash> {
    let right = "Give what `postern hash-password` prints, in single quotes where a shell reads it";
    PasswordHash::parse(text.trim()).map_err(|why| InvalidValue::new(why.to_string(), right))
}

pub fn log_filter(text: &str) -> Read<String> {
    let right = "Give a level (error, warn, info, debug, trace, off) or several of target=level with commas between";
    let wrong = || InvalidValue::new(format!("{text:?} is no log filter"), right);
    // As other programs write them.
    let text = match text.trim() {
        "CRITICAL" | "ERROR" => "error",
        "WARNING" => "warn",
        "INFO" => "info",
        "DEBUG" => "debug",
        _ => text,
    };
    // `EnvFilter` would take "inof" for the name of a target and silence all others.
    let levels = ["off", "error", "warn", "info", "debug", "trace"];
    let bare = text.split(',').map(str::trim).filter(|part| !part.contains('='));
    if !bare.into_iter().all(|word| levels.contains(&word)) {
        return Err(wrong());
    }
    EnvFilter::try_new(text).map(|_| text.trim().to_owned()).map_err(|_| wrong())
}

pub fn log_format(text: &str) -> Read<LogFormat> {
    match text.trim() {
        "auto" => Ok(LogFormat::Auto),
        "pretty" => Ok(LogFormat::Pretty),
        "json" => Ok(LogFormat::Json),
        other => Err(InvalidValue::new(format!("{other:?} is no format"), "Give auto, pretty or json")),
    }
}

pub fn certificates(text: &str) -> Read<Vec<u8>> {
    let right = "Name a PEM file with certificates that this user may read";
    let wrong = |why: &dyn std::fmt::Display| InvalidValue::new(format!("{text:?} cannot be used: {why}"), right);
    let pem = std::fs::read(text.trim()).map_err(|error| wrong(&error))?;
    if !String::from_utf8_lossy(&pem).contains("-----BEGIN CERTIFICATE-----") {
        return Err(wrong(&"there is no certificate in it"));
    }
    lettre::transport::smtp::client::Certificate::from_pem(&pem).map_err(|error| wrong(&error))?;
    Ok(pem)
}
