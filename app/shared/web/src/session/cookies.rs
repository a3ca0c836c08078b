//! Reads and writes cookies. Each cookie is parsed separately, so that a malformed one from another application cannot
//! hide ours.

use std::borrow::Cow;
use std::net::IpAddr;
use std::time::Duration;

use cookie::{Cookie, SameSite};
use http::{HeaderMap, HeaderValue, header};

/// The port on which Postern listens unless it is given another.
const DEFAULT_PORT: &str = "3000";

/// Returns the name of the session cookie for a browser at `origin`, which is `scheme://host[:port]`.
///
/// Under HTTPS, the name has the `__Host-` prefix, which binds the cookie to this host (RFC 6265bis §4.1.3.2).
///
/// On a loopback address, the name includes the port unless it is the default, as in `postern-3001`. Browsers share
/// cookies among all ports of a host (RFC 6265 §8.5), so two local portals would otherwise overwrite each other's
/// sessions.
pub fn session_name(origin: &str) -> Cow<'static, str> {
    let Some(authority) = origin.strip_prefix("http://") else { return "__Host-postern".into() };
    match authority.rsplit_once(':') {
        Some((host, port)) if port != DEFAULT_PORT && is_loopback(host) => format!("postern-{port}").into(),
        _ => "postern".into(),
    }
}

fn is_loopback(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    address.map_or_else(|_| host.rsplit('.').next() == Some("localhost"), |address| address.is_loopback())
}

/// A cookie that is bound to this host under HTTPS (RFC 6265bis §4.1.3.2).
#[derive(Clone, Copy)]
pub struct HostCookie {
    /// The name under HTTPS, which begins with `__Host-`.
    pub https_name: &'static str,
    /// How long the browser keeps the cookie (RFC 6265 §4.1.2.2).
    pub max_age: Duration,
}

impl HostCookie {
    /// Returns the cookie's name. Over plain HTTP the `__Host-` prefix is dropped, because browsers would reject a
    /// cookie with that prefix.
    pub fn name(self, https: bool) -> &'static str {
        if https { self.https_name } else { self.https_name.trim_start_matches("__Host-") }
    }

    /// Returns the cookie to set. With `https`, it is `Secure` and its name has the `__Host-` prefix.
    pub fn build(self, value: String, https: bool) -> Cookie<'static> {
        build(self.name(https), value, self.max_age, https)
    }

    /// Returns an expired cookie of the same name, which makes the browser delete the cookie.
    pub fn removal(self, https: bool) -> Cookie<'static> {
        build(self.name(https), String::new(), Duration::ZERO, https)
    }

    /// Returns every value that the request has for the cookie. There can be several (RFC 6265 §4.2.2).
    pub fn values(self, headers: &HeaderMap, https: bool) -> impl Iterator<Item = &str> {
        values(headers, self.name(https))
    }
}

/// Returns a cookie with `HttpOnly`, `SameSite=Lax` and `Path=/`. Without a `max_age`, it ends with the browser.
pub fn build(
    name: impl Into<String>,
    value: String,
    max_age: impl Into<Option<Duration>>,
    secure: bool,
) -> Cookie<'static> {
    let cookie = Cookie::build((name.into(), value)).http_only(true).same_site(SameSite::Lax);
    let mut cookie = cookie.secure(secure).path("/").build();
    cookie.set_max_age(max_age.into().map(|age| age.try_into().unwrap_or(time::Duration::MAX)));
    cookie
}

/// Appends a `Set-Cookie` header.
pub fn set(headers: &mut HeaderMap, cookie: &Cookie<'_>) {
    if let Ok(value) = HeaderValue::try_from(cookie.to_string()) {
        headers.append(header::SET_COOKIE, value);
    }
}

/// Returns all UTF-8 values of a cookie in the order sent: longer paths first (RFC 6265 §5.4).
pub fn values<'h>(headers: &'h HeaderMap, name: &'h str) -> impl Iterator<Item = &'h str> {
    let matching = raw_pairs(headers).filter(move |pair| has_name(pair, name));
    matching.filter_map(|pair| Cookie::parse(str::from_utf8(pair).ok()?).ok()?.value_raw())
}

/// Returns whether a request has a cookie of this name, even a malformed one.
pub fn contains(headers: &HeaderMap, name: &str) -> bool {
    raw_pairs(headers).any(|pair| has_name(pair, name))
}

/// Returns a `Cookie` header with all cookies of a request except those in `names`, byte for byte.
pub fn without(headers: &HeaderMap, names: &[&str]) -> HeaderValue {
    let others: Vec<_> = raw_pairs(headers).filter(|pair| !names.iter().any(|name| has_name(pair, name))).collect();
    // Cannot fail: the bytes come from valid header values.
    HeaderValue::from_bytes(&others.join(&b"; "[..])).unwrap_or_else(|_| HeaderValue::from_static(""))
}

fn raw_pairs(headers: &HeaderMap) -> impl Iterator<Item = &[u8]> {
    let lines = headers.get_all(header::COOKIE).iter();
    lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b';')).map(<[u8]>::trim_ascii)
}

/// Returns whether a `name=value` pair has this name. It compares raw bytes, because [`Cookie::parse`] trims Unicode
/// whitespace, which would let a subdomain forge a `__Host-` name.
fn has_name(pair: &[u8], name: &str) -> bool {
    pair.strip_prefix(name.as_bytes()).is_some_and(|rest| rest.trim_ascii_start().starts_with(b"="))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn session_cookie_names_its_port_only_on_plain_http_loopback() {
        for (origin, name) in [
            ("http://localhost:3001", "postern-3001"),
            ("http://mfa.localhost:3001", "postern-3001"),
            ("http://[::1]:3001", "postern-3001"),
            ("http://localhost:3000", "postern"),
            ("http://[::1]", "postern"),
            ("http://192.0.2.7:3001", "postern"),
            ("https://localhost:3001", "__Host-postern"),
        ] {
            assert_eq!(session_name(origin), name, "{origin}");
        }
    }

    #[test]
    fn malformed_and_duplicate_cookies_do_not_hide_valid_values() {
        let mut headers = HeaderMap::new();
        for line in [b"a=\xeb; ours=1;\xff; =; ours".as_slice(), b"ours = 2;ours=;ours=a=b; oursx=3"] {
            headers.append(header::COOKIE, HeaderValue::from_bytes(line).expect("valid header"));
        }
        assert_eq!(values(&headers, "ours").collect::<Vec<_>>(), ["1", "2", "", "a=b"]);
        assert_eq!(values(&headers, "a").count(), 0);
    }

    #[test]
    fn unicode_whitespace_does_not_bypass_the_host_prefix() {
        let line = HeaderValue::from_bytes("\u{2000}__Host-postern=planted".as_bytes()).expect("valid header");
        assert_eq!(values(&HeaderMap::from_iter([(header::COOKIE, line)]), "__Host-postern").count(), 0);
    }

    /// Generates an unrelated cookie from arbitrary valid header bytes.
    fn foreign_cookie() -> impl Strategy<Value = Vec<u8>> {
        let byte =
            prop_oneof![b' '..=b'~', 0x80..=0xff_u8, Just(b'=')].prop_filter("cookie separator", |byte| *byte != b';');
        proptest::collection::vec(byte, 0..12)
            .prop_filter("name under test", |pair| !pair.trim_ascii_start().starts_with(b"ours"))
    }

    proptest! {
        #[test]
        fn values_are_returned_in_order_among_arbitrary_cookies(
            lines in proptest::collection::vec(
                proptest::collection::vec(prop_oneof![foreign_cookie().prop_map(Err), "[!-:<-~]{0,9}".prop_map(Ok)], 1..6),
                1..4,
            ),
        ) {
            let mut headers = HeaderMap::new();

            for line in &lines {
                let pairs = line.iter().map(|pair| match pair {
                    Ok(value) => format!("ours={value}").into_bytes(),
                    Err(foreign_cookie) => foreign_cookie.clone(),
                });
                let line = pairs.collect::<Vec<_>>().join(&b"; "[..]);
                headers.append(header::COOKIE, HeaderValue::from_bytes(&line).expect("valid header"));
            }

            let expected = lines.iter().flatten().filter_map(|pair| pair.as_deref().ok()).collect::<Vec<_>>();
            prop_assert_eq!(values(&headers, "ours").collect::<Vec<_>>(), expected);
        }
    }
}
