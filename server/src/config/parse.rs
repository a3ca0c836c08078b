//! Parsers for setting values. Input is already trimmed.

use std::fmt::Display;
use std::net::{IpAddr, SocketAddr};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

use fred::rustls_native_certs::load_native_certs;
use ipnet::IpNet;
use postern_app::branding::{Accent, Logo};
use postern_core::model::Secret;
use postern_core::model::typed_text::{NameError, display_name};
use postern_core::rules::sign_up::{AllowListEntry, SignUp};
use postern_core::seal::PasswordHash;

use super::error::{ParseResult, expected};
use super::schema::split_list;

pub(super) const NO_SYSTEM_ROOTS: &str =
    "cannot load the system's CA certificates for TLS; install the package ca-certificates or set SSL_CERT_FILE";

const MIN_SECRET_LEN: usize = 16;

/// Parses with [`FromStr`]. `description` describes a valid value.
pub(super) fn from_str<T: FromStr>(description: &'static str) -> impl Fn(&str) -> ParseResult<T> {
    move |text| text.parse().map_err(|_| expected(description, text))
}

pub(super) fn integer<T: FromStr + PartialOrd + Display>(range: RangeInclusive<T>) -> impl Fn(&str) -> ParseResult<T> {
    move |text| {
        let number = text.trim().parse().ok().filter(|number| range.contains(number));
        number.ok_or_else(|| expected(format!("an integer from {} to {}", range.start(), range.end()), text))
    }
}

pub(super) fn one_of<T: Copy, const N: usize>(choices: [(&'static str, T); N]) -> impl Fn(&str) -> ParseResult<T> {
    move |text| {
        let choice = choices.iter().find(|(name, _)| *name == text);
        choice.map(|(_, value)| *value).ok_or_else(|| expected(choices.map(|(name, _)| name).join(" or "), text))
    }
}

/// Parses a duration such as `90s` or `1h 30m`. `unit` applies to `range` and to a number without a unit.
pub(super) fn duration(range: RangeInclusive<u32>, unit: &'static str) -> impl Fn(&str) -> ParseResult<Duration> {
    let (min, max) = range.into_inner();
    let with_unit = move |number: u32| humantime::parse_duration(&format!("{number}{unit}")).ok();
    move |text| {
        let duration = text.parse().map_or_else(|_| humantime::parse_duration(text).ok(), with_unit);
        let valid = duration.filter(|_| (with_unit(min)..=with_unit(max)).contains(&duration));
        valid.ok_or_else(|| expected(format!("a duration from {min}{unit} to {max}{unit}"), text))
    }
}

/// Parses a duration that must be a whole number of days.
pub(super) fn days(range: RangeInclusive<u32>) -> impl Fn(&str) -> ParseResult<Duration> {
    let parse = duration(range, "d");
    move |text| {
        let duration = parse(text)?;
        let is_whole_days = duration.as_nanos().is_multiple_of(Duration::from_hours(24).as_nanos());
        if is_whole_days { Ok(duration) } else { Err(expected("a whole number of days", text)) }
    }
}

/// Maps zero to `None`.
pub(super) fn zero_disables<T: Default + PartialEq>(
    parse: impl Fn(&str) -> ParseResult<T>,
) -> impl Fn(&str) -> ParseResult<Option<T>> {
    move |text| Ok(Some(parse(text)?).filter(|value| *value != T::default()))
}

pub(super) fn socket_address(text: &str) -> ParseResult<SocketAddr> {
    from_str("an IP address and port such as 127.0.0.1:3000 or [::]:3000")(text)
}

pub(super) fn file(text: &str) -> ParseResult<PathBuf> {
    Some(PathBuf::from(text)).filter(|path| path.is_file()).ok_or_else(|| expected("an existing file", text))
}

pub(super) fn logo(path: &str) -> ParseResult<Logo> {
    let content = std::fs::read(file(path)?).map_err(|error| format!("cannot read {path}: {error}"))?;
    Logo::new(&content).map_err(|error| error.to_string())
}

pub(super) fn accent(text: &str) -> ParseResult<Accent> {
    text.parse::<Accent>().map_err(|error| error.to_string())
}

/// Parses the path of a directory, which need not exist yet.
pub(super) fn directory(text: &str) -> ParseResult<PathBuf> {
    let path = PathBuf::from(text);
    if path.exists() && !path.is_dir() { Err(expected("a directory", text)) } else { Ok(path) }
}

pub(super) fn has_system_roots() -> bool {
    !load_native_certs().certs.is_empty()
}

pub(super) fn proxy_network(text: &str) -> ParseResult<IpNet> {
    let address = text.parse::<IpAddr>().map(|address| IpNet::from(address.to_canonical()));
    match address.or_else(|_| text.parse::<IpNet>()) {
        Ok(network) if network.prefix_len() == 0 => Err(format!("{text:?} would let any client spoof its address")),
        Ok(network) => Ok(network.trunc()),
        Err(_) => Err(expected("an IP address or a CIDR range", text)),
    }
}

pub(super) fn host_name(text: &str) -> ParseResult<String> {
    let name = text.to_ascii_lowercase();
    let is_host = url::Url::parse(&format!("http://{name}/")).is_ok_and(|url| url.host_str() == Some(&name));
    if is_host && !name.contains('*') { Ok(name) } else { Err(expected("a host name without scheme or port", text)) }
}

pub(super) fn line(text: &str) -> ParseResult<String> {
    match display_name(text, 300) {
        Ok(line) => Ok(line),
        Err(NameError::Empty) => Ok(String::new()),
        Err(_) => Err("expected one line of at most 300 characters, without control characters".to_owned()),
    }
}

/// Parses a name without a colon, which is a separator in `otpauth://` labels and in HTTP Basic (RFC 7617 §2).
pub(super) fn name(max_chars: usize) -> impl Fn(&str) -> ParseResult<String> {
    move |text| {
        let name = Some(line(text)?).filter(|name| !name.contains(':') && name.chars().count() <= max_chars);
        name.ok_or_else(|| expected(format!("at most {max_chars} characters without a colon"), text))
    }
}

pub(super) fn sign_up(text: &str) -> ParseResult<SignUp> {
    let entry = |item: &str| {
        // A single word is more likely a misspelt keyword than a domain.
        let entry = AllowListEntry::parse(item).ok().filter(|_| item.contains('.'));
        entry.ok_or_else(|| expected("open, closed, or a list of email addresses and domains", item))
    };
    match text {
        "open" => Ok(SignUp::Open),
        "closed" => Ok(SignUp::Closed),
        list => split_list(list).map(entry).collect::<ParseResult<_>>().map(SignUp::Listed),
    }
}

pub(super) fn email_domain(text: &str) -> ParseResult<AllowListEntry> {
    let domain = AllowListEntry::parse(text).ok().filter(|entry| matches!(entry, AllowListEntry::Domain(_)));
    domain.ok_or_else(|| expected("a domain such as example.org", text))
}

/// Parses a secret that is sent in a request header.
pub(super) fn header_secret(text: &str) -> ParseResult<Secret<String>> {
    if text.len() < MIN_SECRET_LEN || !text.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(format!("expected at least {MIN_SECRET_LEN} ASCII characters without spaces"));
    }
    Ok(Secret::new(text.to_owned()))
}

pub(super) fn password_hash(text: &str) -> ParseResult<PasswordHash> {
    PasswordHash::parse(text)
        .map_err(|error| format!("{error}; use the output of `postern hash-password`, single-quoted in a shell"))
}

/// Parses a [`Targets`](tracing_subscriber::filter::Targets) filter or a Python `logging` level name.
pub(crate) fn log_filter(text: &str) -> Result<String, String> {
    let filter = match text.trim() {
        "CRITICAL" | "ERROR" => "error",
        "WARNING" => "warn",
        "INFO" => "info",
        "DEBUG" => "debug",
        filter => filter,
    };
    // `Targets` would take a typo like "inof" for a target, and `postern=` for the level `error`.
    let levels = ["off", "error", "warn", "info", "debug", "trace"];
    let is_target =
        |target: &str| !target.is_empty() && target.chars().all(|c| c.is_alphanumeric() || "_:".contains(c));
    let is_valid = |part: &&str| match part.split_once('=') {
        Some((target, level)) => is_target(target) && levels.contains(&&*level.to_lowercase()),
        None => levels.contains(part),
    };
    let parts: Vec<_> = filter.split(',').map(str::trim).collect();
    if !parts.iter().all(is_valid) {
        return Err(expected(format!("a log level ({}) or a list of target=level", levels.join(", ")), text));
    }
    Ok(parts.join(","))
}
