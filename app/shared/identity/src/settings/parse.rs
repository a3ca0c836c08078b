//! Parsers for setting values. Input is already trimmed.

use std::fmt::Display;
use std::net::SocketAddr;
use std::ops::RangeInclusive;
use std::str::FromStr;
use std::time::Duration;

use postern_core::model::typed_text::{NameError, display_name};
use postern_core::rules::{AllowListEntry, SignUp};

use super::error::{ParseResult, expected};
use super::schema::split_list;

/// The value that switches a duration off.
pub const NEVER: &str = "never";

/// Parses with [`FromStr`]. `description` describes a valid value.
pub fn from_str<T: FromStr>(description: &'static str) -> impl Fn(&str) -> ParseResult<T> + Clone {
    move |text| text.parse().map_err(|_| expected(description, text))
}

/// Returns a parser of decimal integers in `range`. Its error names both bounds.
pub fn integer<T: FromStr + PartialOrd + Display>(range: RangeInclusive<T>) -> impl Fn(&str) -> ParseResult<T> {
    move |text| {
        let number = text.trim().parse().ok().filter(|number| range.contains(number));
        number.ok_or_else(|| expected(format!("an integer from {} to {}", range.start(), range.end()), text))
    }
}

/// Like [`integer`], but also accepts `auto`, which becomes `None`.
pub fn integer_or_auto(range: RangeInclusive<u64>) -> impl Fn(&str) -> ParseResult<Option<u64>> {
    let description = format!("an integer from {} to {}, or auto", range.start(), range.end());
    let parse = integer(range);
    move |text| match text {
        "auto" => Ok(None),
        _ => parse(text).map(Some).map_err(|_| expected(description.as_str(), text)),
    }
}

/// Returns a parser that maps each name to its value. It is case-sensitive, and its error lists the names.
pub fn one_of<T: Copy, const N: usize>(choices: [(&'static str, T); N]) -> impl Fn(&str) -> ParseResult<T> {
    move |text| {
        let choice = choices.iter().find(|(name, _)| *name == text);
        choice.map(|(_, value)| *value).ok_or_else(|| expected(choices.map(|(name, _)| name).join(" or "), text))
    }
}

/// Returns a parser of durations such as `90s` or `1h 30m`. `unit` is the unit of the bounds in `range`, and of any
/// input that is a bare number.
pub fn duration(range: RangeInclusive<u32>, unit: &'static str) -> impl Fn(&str) -> ParseResult<Duration> {
    let (min, max) = range.into_inner();
    let with_unit = move |number: u32| humantime::parse_duration(&format!("{number}{unit}")).ok();
    move |text| {
        let duration = text.parse().map_or_else(|_| humantime::parse_duration(text).ok(), with_unit);
        let valid = duration.filter(|_| (with_unit(min)..=with_unit(max)).contains(&duration));
        valid.ok_or_else(|| expected(format!("a duration from {min}{unit} to {max}{unit}"), text))
    }
}

/// Returns a parser of durations that must have a unit, for settings where a bare number would be ambiguous. `bounds`
/// describes `range` in words, for the error message.
pub fn duration_with_unit(
    range: RangeInclusive<Duration>,
    bounds: &'static str,
) -> impl Fn(&str) -> ParseResult<Duration> {
    move |text| {
        let duration = humantime::parse_duration(text).ok().filter(|duration| range.contains(duration));
        duration.ok_or_else(|| expected(format!("a duration with a unit, such as 10m or 8h, {bounds}"), text))
    }
}

/// Parses a duration from an application's settings, such as `10m`, and returns it in seconds.
///
/// # Errors
/// Fails if the duration has no unit, or is shorter than a second.
pub fn seconds(text: &str) -> ParseResult<u64> {
    let duration = duration_with_unit(Duration::from_secs(1)..=Duration::MAX, "of at least 1s")(text)?;
    Ok(duration.as_secs())
}

/// Parses a duration that must be a whole number of days.
pub fn days(range: RangeInclusive<u32>) -> impl Fn(&str) -> ParseResult<Duration> {
    let parse = duration(range, "d");
    move |text| {
        let duration = parse(text)?;
        let is_whole_days = duration.as_nanos().is_multiple_of(Duration::from_hours(24).as_nanos());
        if is_whole_days { Ok(duration) } else { Err(expected("a whole number of days, such as 90d", text)) }
    }
}

/// Parses a whole number of days up to `max`. [`NEVER`] and zero give `None`.
pub fn days_or_never(max: u32) -> impl Fn(&str) -> ParseResult<Option<Duration>> {
    let parse = zero_disables(days(0..=max));
    move |text| match text {
        NEVER => Ok(None),
        _ => parse(text).map_err(|_| expected(format!("a whole number of days from 1d to {max}d, or {NEVER}"), text)),
    }
}

/// Wraps a parser so that a value of zero becomes `None`, which turns the setting off.
pub fn zero_disables<T: Default + PartialEq>(
    parse: impl Fn(&str) -> ParseResult<T>,
) -> impl Fn(&str) -> ParseResult<Option<T>> {
    move |text| Ok(Some(parse(text)?).filter(|value| *value != T::default()))
}

/// Parses an address to listen on. `localhost` means 127.0.0.1. Other host names are not resolved, so that a DNS answer
/// cannot change which interface the portal is exposed on.
///
/// # Errors
/// Fails unless the text is an IP address or `localhost`, with a port.
pub fn socket_address(text: &str) -> ParseResult<SocketAddr> {
    let address = match text.split_once(':') {
        Some((host, port)) if host.eq_ignore_ascii_case("localhost") => format!("127.0.0.1:{port}").parse(),
        _ => text.parse(),
    };
    address.map_err(|_| expected("an IP address and port such as 0.0.0.0:8080, [::]:8080 or localhost:8080", text))
}

/// Parses one line of text, which may be empty.
///
/// # Errors
/// Fails if it has more than 300 characters or a control character.
pub fn line(text: &str) -> ParseResult<String> {
    match display_name(text, 300) {
        Ok(line) => Ok(line),
        Err(NameError::Empty) => Ok(String::new()),
        Err(_) => Err("expected one line of at most 300 characters, without control characters".to_owned()),
    }
}

/// Returns a parser of names with at most `max_chars` characters. Colons are rejected, because they are separators in
/// `otpauth://` labels and in HTTP Basic authentication (RFC 7617 §2).
pub fn name(max_chars: usize) -> impl Fn(&str) -> ParseResult<String> {
    move |text| {
        let name = Some(line(text)?).filter(|name| !name.contains(':') && name.chars().count() <= max_chars);
        name.ok_or_else(|| expected(format!("at most {max_chars} characters without a colon"), text))
    }
}

pub(super) fn sign_up(text: &str) -> ParseResult<SignUp> {
    let entry = |item: &str| {
        // Require a dot. A word without one is more likely a misspelling of `open` or `closed` than a domain.
        let entry = AllowListEntry::parse(item).ok().filter(|_| item.contains('.'));
        if entry.as_ref().is_some_and(AllowListEntry::is_public_provider) {
            return Err(format!("anybody can get an address at {item}; list whole addresses, or invite people"));
        }
        entry.ok_or_else(|| {
            expected("open, closed, or a list of email addresses and domains, such as example.org", item)
        })
    };
    match text {
        "open" => Ok(SignUp::Open),
        "closed" => Ok(SignUp::Closed),
        list => split_list(list).map(entry).collect::<ParseResult<_>>().map(SignUp::Listed),
    }
}

pub(super) fn email_domain(text: &str) -> ParseResult<AllowListEntry> {
    let domain = AllowListEntry::parse(text).ok().filter(|entry| matches!(entry, AllowListEntry::Domain(_)));
    if domain.as_ref().is_some_and(AllowListEntry::is_public_provider) {
        return Err(format!("anybody can get an address at {text}; list only your organisation's own domains"));
    }
    domain.ok_or_else(|| expected("a domain such as example.org", text))
}
