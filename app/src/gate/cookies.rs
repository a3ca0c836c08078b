//! The cookies of the gate.

use std::time::Duration;

use http::{HeaderMap, HeaderValue};

use super::hand_over::START_COOKIE;
use super::limits::RETURN_ADDRESS_LIFETIME;
use super::pass::{COOKIE, PassCookie};
use crate::session::cookies;
pub use crate::session::cookies::values;

/// Returns the cookie by which the gate recognises a session.
pub fn of_pass(pass: &PassCookie) -> Option<HeaderValue> {
    let mut cookie = cookies::build(COOKIE, pass.value.clone(), Duration::from_secs(pass.max_age_secs), true);
    cookie.set_domain(pass.domain.clone());
    cookie.to_string().try_into().ok()
}

/// Returns the cookie that binds a sign-in to the browser that started it.
pub fn of_start(value: &str) -> Option<HeaderValue> {
    cookies::build(START_COOKIE, value.to_owned(), RETURN_ADDRESS_LIFETIME, true).to_string().try_into().ok()
}

/// Returns the `Cookie` header for the application behind the gate.
pub fn without_pass(headers: &HeaderMap) -> HeaderValue {
    cookies::without(headers, &[COOKIE, START_COOKIE])
}

#[cfg(test)]
mod tests {
    use http::header;

    use super::*;

    #[test]
    fn application_gets_every_cookie_but_that_of_the_gate() {
        let mut headers = HeaderMap::new();
        for line in
            [b"a=\xeb; __Secure-postern-gate=1;b".as_slice(), b" __Secure-postern-gate = 2; c=__Secure-postern-gate"]
        {
            headers.append(header::COOKIE, HeaderValue::from_bytes(line).expect("a header"));
        }
        assert_eq!(without_pass(&headers).as_bytes(), b"a=\xeb; b; c=__Secure-postern-gate");
        assert_eq!(without_pass(&HeaderMap::new()), "");
    }
}
