//! The encrypted cookie in which a browser keeps the address that it last signed in with. It grants no access.

use cookie::Cookie;
use http::HeaderMap;
use postern_core::engine::{InternalError, Records};
use postern_core::model::EmailAddress;

use super::cookies::HostCookie;
use super::{browser, tables};

pub(crate) const COOKIE: HostCookie =
    HostCookie { https_name: "__Host-postern-address", max_age: browser::COOKIE_MAX_AGE };

pub(super) fn build(records: &Records, address: &EmailAddress, https: bool) -> Result<Cookie<'static>, InternalError> {
    let value = records.seal_text(&tables::address_cookie(), address)?;
    Ok(COOKIE.build(value, https))
}

/// Returns the address from a request's cookie, unless the cookie is missing or cannot be decrypted.
pub fn read(records: &Records, headers: &HeaderMap, https: bool) -> Option<EmailAddress> {
    let value = COOKIE.values(headers, https).next()?;
    records.open_text(&tables::address_cookie(), value).ok()
}
