//! Keeps the ceremony of a passkey sign-in in an encrypted cookie, for a browser whose network may start no more
//! sessions. Nothing is stored for it until a passkey has signed the challenge.

use std::time::Duration;

use http::HeaderMap;
use postern_core::engine::{InternalError, Result};
use postern_core::factor::security_key::AuthenticationCeremony;
use postern_core::model::{FactorId, KeyResponseError, Refusal};
use postern_core::port::{Expect, Window};
use postern_core::rules::limits::CEREMONY_LIFETIME;
use postern_identity::Backend;
use postern_web::session::SessionControl;
use postern_web::session::cookies::HostCookie;

use super::tables;

const COOKIE: HostCookie = HostCookie { https_name: "__Host-postern-passkey", max_age: CEREMONY_LIFETIME };

/// Bounds the sessions that one passkey starts beyond the limit of its network.
const SIGN_IN_RATE_LIMIT: Window = Window::new(20, Duration::from_mins(1)).deferred();

/// How long a used challenge is remembered. It outlasts the cookie even on an instance whose clock is behind.
const USED_CHALLENGE_TTL: Duration = Duration::from_hours(1);

/// The unexpired ceremony that a browser has presented. It may have been used before.
pub struct CeremonyCookie(pub(super) AuthenticationCeremony);

impl CeremonyCookie {
    /// Gives the cookie to the browser, in place of an earlier one.
    pub(super) fn set(self, backend: &Backend, control: &SessionControl) -> Result<(), InternalError> {
        let value = backend.records.seal_text(&tables::ceremony_cookie(), &(self.0, backend.now()))?;
        control.set_cookie(COOKIE.build(value, backend.is_https()));
        Ok(())
    }

    pub(super) fn read(backend: &Backend, headers: &HeaderMap) -> Option<Self> {
        let value = COOKIE.values(headers, backend.is_https()).next()?;
        let (ceremony, began_at) = backend.records.open_text(&tables::ceremony_cookie(), value).ok()?;
        backend.now().is_within(began_at, CEREMONY_LIFETIME).then_some(Self(ceremony))
    }

    /// Uses up the challenge, after `passkey` has signed it. At most one caller succeeds.
    pub(super) async fn consume(&self, backend: &Backend, passkey: FactorId) -> Result<()> {
        let now = backend.now();
        let key = tables::used_challenge(&self.0.challenge_hash());
        let replayed = Refusal::BadAssertion(KeyResponseError::NoCeremony);

        // Checked first, so that replays cannot use up the passkey's limit.
        if backend.get(&key).await?.is_some() {
            return Err(replayed.into());
        }
        let count = backend.count(&tables::sign_ins(passkey), &SIGN_IN_RATE_LIMIT, now).await?;
        count.or_refuse(|until| Refusal::TooManySessions { until })?;

        let written = backend.records.write(&key, Expect::Absent, &(), Some(now + USED_CHALLENGE_TTL), now).await?;
        if written.is_done() { Ok(()) } else { Err(replayed.into()) }
    }
}
