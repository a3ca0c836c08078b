//! The encrypted cookie in which a browser keeps the address that it last signed in with. It grants no access.

use std::time::Duration;

use cookie::Cookie;
use http::HeaderMap;
use postern_core::engine::{InternalError, Records};
use postern_core::model::EmailAddress;

use super::{browser, cookies, tables};

const fn name(https: bool) -> &'static str {
    if https { "__Host-postern-address" } else { "postern-address" }
}

pub(super) fn build(records: &Records, address: &EmailAddress, https: bool) -> Result<Cookie<'static>, InternalError> {
    let value = records.seal_text(&tables::address_cookie(), address)?;
    Ok(cookies::build(name(https), value, browser::COOKIE_MAX_AGE, https))
}

/// Returns the address from a request's cookie, unless the cookie is missing or cannot be decrypted.
pub fn read(records: &Records, headers: &HeaderMap, https: bool) -> Option<EmailAddress> {
    let value = cookies::values(headers, name(https)).next()?;
    records.open_text(&tables::address_cookie(), value).ok()
}

/// Returns the cookie that deletes the address.
pub fn removal(https: bool) -> Cookie<'static> {
    cookies::build(name(https), String::new(), Duration::ZERO, https)
}
