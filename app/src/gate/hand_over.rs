//! How hosts outside the portal's own domain get their pass. The portal cannot set a cookie for them, so the browser
//! carries a one-time code to a path of the application, and the gate answers it there with the cookie.

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};

use super::limits::LOOP_PERIOD;
use super::pass::PassCookie;
use super::{Gate, keys};
use postern_core::engine::InternalError;
use postern_core::port::{Expect, SideEffects};
use postern_core::rules::gate::{Target, is_within};

/// The beginning of the path that takes a code, on every such host.
pub const HAND_OVER: &str = "/postern-gate/pass/";

/// The cookie that binds a code to the browser that was sent to the portal. Without it, a link could sign its reader in
/// to an account of the sender. The prefix keeps other hosts of the domain from setting it (RFC 6265bis 4.1.3.2).
pub const START_COOKIE: &str = "__Host-postern-gate-start";

/// What a code stands for.
#[derive(Serialize, Deserialize)]
struct HandOver {
    start: String,
    pass: PassCookie,
    address: String,
}

impl Gate {
    /// Returns the value of [`START_COOKIE`] for a browser that is sent to the portal: the one that it has, or a new one.
    /// `None` if the portal can set the pass itself.
    pub fn start_of(&self, target: &Target, mut found: impl Iterator<Item = String>) -> Option<String> {
        let settings = self.settings();
        let domain = settings.cookie_domain(target.host())?;
        let is_random = |value: &String| BASE64URL_NOPAD.decode(value.as_bytes()).is_ok_and(|bytes| bytes.len() == 16);
        (!self.is_own(domain)).then(|| found.find(is_random).unwrap_or_else(|| self.random()))
    }

    /// Returns the address at which a browser gets a pass for another domain than the portal's, and goes on to `target`.
    /// `start` is the value of its [`START_COOKIE`]. The address has https, whatever was reported: `start` may be that of
    /// somebody who sent the browser here and reads what it sends without encryption.
    pub async fn hand_over(&self, target: &Target, pass: PassCookie, start: &str) -> Result<String, InternalError> {
        let (code, now) = (self.random(), self.backend.now());
        let content = HandOver { start: start.to_owned(), pass, address: target.to_string() };
        let (place, records) = (keys::code(&self.backend.lookup, &code), &self.backend.records);
        records.write(&place, Expect::Absent, &content, Some(now + LOOP_PERIOD), SideEffects::default(), now).await?;
        Ok(target.clone().at(&format!("{HAND_OVER}{code}")).over_https().to_string())
    }

    /// Redeems the code in the path of `target`, once. Returns the pass and the address to go on to; `None` if the code is
    /// not valid here or in this browser, whose values of [`START_COOKIE`] are `starts`.
    pub async fn redeem(
        &self,
        target: &Target,
        mut starts: impl Iterator<Item = String>,
    ) -> Result<Option<(PassCookie, Target)>, InternalError> {
        let Some(code) = target.path().strip_prefix(HAND_OVER) else { return Ok(None) };
        let place = keys::code(&self.backend.lookup, code);
        let content: Option<HandOver> = self.backend.records.take(&place, self.backend.now()).await?;
        Ok(content.and_then(|HandOver { start, pass, address }| {
            let is_here =
                self.settings().cookie_domain(target.host()) == Some(&pass.domain) && starts.any(|own| own == start);
            Some((pass, address.parse().ok()?)).filter(|_| is_here)
        }))
    }

    /// Returns whether the portal can set the cookie of a domain.
    pub fn is_own(&self, domain: &str) -> bool {
        is_within(&self.own_host, domain)
    }

    fn random(&self) -> String {
        BASE64URL_NOPAD.encode(&self.backend.entropy.id::<[u8; 16]>())
    }
}
