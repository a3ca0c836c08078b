//! The access token of a shared demo. Pages include it in the shell commands that they show, so that the commands work
//! when pasted.

use std::time::Duration;

use cookie::Cookie;
use postern_core::model::Secret;
use sha2::{Digest as _, Sha256};

use super::cookies;

const COOKIE_MAX_AGE: Duration = Duration::from_hours(30 * 24);

/// The token of a shared demo, as a request extension.
///
/// This is the server's own copy of the token, and not the value of the request's cookie. Another site could plant that
/// cookie, and so inject text into the shell commands that pages show.
#[derive(Clone)]
pub struct DemoToken(pub Secret<String>);

impl DemoToken {
    /// The name of the cookie that carries the token.
    pub const COOKIE: &str = "postern-demo-token";

    /// Returns whether `text` is the token. Hashes are compared, so the time taken reveals nothing about the token.
    pub fn is(&self, text: &str) -> bool {
        Sha256::digest(text) == Sha256::digest(self.0.expose())
    }

    /// Returns the cookie that admits a browser.
    pub fn for_browser(&self, is_https: bool) -> Cookie<'static> {
        cookies::build(Self::COOKIE, self.0.expose().clone(), COOKIE_MAX_AGE, is_https)
    }

    /// Returns the cookie as `name=value`.
    pub fn cookie(&self) -> String {
        format!("{}={}", Self::COOKIE, self.0.expose())
    }
}
