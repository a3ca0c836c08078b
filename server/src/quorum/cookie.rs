//! Cookies for the page of one quorum session, or of one drill, and the paths below it.

use http::{HeaderMap, HeaderValue};
use postern_app::pages::quorum::Flash;
use postern_app::session::cookies;

/// A cookie of a session's page.
pub struct Cookie {
    /// The name without the prefix for https (RFC 6265bis §4.1.3.1).
    name: &'static str,
    /// Whether a value has the right format. Other sites on the same domain may set a cookie of the same name.
    is_valid: fn(&str) -> bool,
}

/// The private key of the session. It is stored only in the browser that started the session.
pub const PRIVATE: Cookie = Cookie { name: "postern-quorum", is_valid: |value| value.starts_with("AGE-SECRET-KEY-1") };

/// The message that the page shows once.
pub const FLASH: Cookie = Cookie { name: "postern-quorum-said", is_valid: |value| Flash::named(value).is_some() };

impl Cookie {
    fn name(&self, https: bool) -> String {
        format!("{}{}", if https { "__Secure-" } else { "" }, self.name)
    }

    /// Returns the header that sets the cookie for `secs` seconds on the page with this path, or `None` if the value is not
    /// valid in a header.
    pub fn set(&self, path: &str, value: &str, secs: u64, https: bool) -> Option<HeaderValue> {
        let (name, secure) = (self.name(https), if https { "; Secure" } else { "" });
        let text = format!("{name}={value}; Path={path}; Max-Age={secs}; HttpOnly; SameSite=Lax{secure}");
        let mut cookie = HeaderValue::from_str(&text).ok()?;
        cookie.set_sensitive(true);
        Some(cookie)
    }

    /// Returns the header that deletes the cookie.
    pub fn forget(&self, path: &str, https: bool) -> Option<HeaderValue> {
        self.set(path, "", 0, https)
    }

    /// Returns the first valid value in a request.
    pub fn read(&self, headers: &HeaderMap, https: bool) -> Option<String> {
        cookies::values(headers, &self.name(https)).find(|value| (self.is_valid)(value)).map(str::to_owned)
    }
}

#[cfg(test)]
mod tests {
    use http::header;

    use super::*;

    #[test]
    fn a_cookie_is_for_its_own_session_alone_and_reads_back() {
        let told = |https| PRIVATE.set("/quorum/a", "AGE-SECRET-KEY-1A", 600, https).expect("a cookie");
        let rules = "Path=/quorum/a; Max-Age=600; HttpOnly; SameSite=Lax";
        assert_eq!(told(false), format!("postern-quorum=AGE-SECRET-KEY-1A; {rules}"));
        assert_eq!(told(true), format!("__Secure-postern-quorum=AGE-SECRET-KEY-1A; {rules}; Secure"));
        let mut headers = HeaderMap::new();
        headers
            .append(header::COOKIE, HeaderValue::from_static("a=b; postern-quorum-said=x; postern-quorum-said=joined"));
        let keys = "__Secure-postern-quorum=AGE-SECRET-KEY-1X; postern-quorum=x; postern-quorum=AGE-SECRET-KEY-1Y";
        headers.append(header::COOKIE, HeaderValue::from_static(keys));
        assert_eq!(FLASH.read(&headers, false).as_deref(), Some("joined"));
        assert_eq!(PRIVATE.read(&headers, false).as_deref(), Some("AGE-SECRET-KEY-1Y"));
        assert_eq!(PRIVATE.read(&headers, true).as_deref(), Some("AGE-SECRET-KEY-1X"));
        assert_eq!(FLASH.read(&headers, true), None);
    }
}
