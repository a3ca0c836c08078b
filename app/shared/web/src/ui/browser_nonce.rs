//! Nonces that bind a session note, such as a form that is waiting for a step-up, to the browser that caused it. The
//! nonce is stored in both the note and a cookie.
//!
//! A thief with a copy of Ada's session cookie shares her session's notes. Without a nonce, he could leave a waiting
//! form that Ada then authorises with her passkey, or form values that look like her own. Each note gets a new nonce,
//! because the thief may have copied every cookie that existed before.

use data_encoding::BASE64URL_NOPAD;
use http::HeaderValue;
use http::request::Parts;
use leptos::prelude::with_context;

use crate::session::cookies::HostCookie;
use crate::session::{NOTE_LIFETIME, SessionControl, TOKEN_TTL};

/// The cookie that holds a nonce.
#[derive(Clone, Copy)]
pub(super) struct NonceCookie(HostCookie);

impl NonceCookie {
    /// The nonce of the form that is waiting for a step-up.
    pub const STEP_UP: Self = Self(HostCookie { https_name: "__Host-postern-step-up", max_age: TOKEN_TTL });
    /// The nonce of a flash message. If a request lacks this cookie, the page does not look for a flash message at all.
    pub const FLASH: Self = Self(HostCookie { https_name: "__Host-postern-message", max_age: NOTE_LIFETIME });

    /// Sends `nonce` to the browser with the response, replacing its previous one.
    pub fn set(self, control: &SessionControl, nonce: String, https: bool) {
        control.set_cookie(self.0.build(nonce, https));
    }

    /// Makes the response delete the cookie.
    pub fn remove(self, control: &SessionControl, https: bool) {
        control.set_cookie(self.0.removal(https));
    }

    /// Returns the nonce that the current request presents.
    pub fn read(self, https: bool) -> Option<String> {
        with_context(|parts: &Parts| {
            self.0.values(&parts.headers, https).find(|value| is_nonce(value)).map(str::to_owned)
        })?
    }

    /// Returns whether a `Set-Cookie` header sets the step-up cookie or the flash cookie.
    pub fn is_set_by(header: &HeaderValue, https: bool) -> bool {
        let name = header.to_str().ok().and_then(|text| text.split_once('=')).map(|(name, _)| name);
        [Self::STEP_UP, Self::FLASH].iter().any(|cookie| name == Some(cookie.0.name(https)))
    }
}

pub(super) fn is_nonce(text: &str) -> bool {
    BASE64URL_NOPAD.decode(text.as_bytes()).is_ok_and(|bytes| bytes.len() == 16)
}
