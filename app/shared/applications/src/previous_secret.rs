//! Ends the secret that a new secret has replaced.
//!
//! Both secrets work while an administrator enters the new one in the application. The old secret ends a week after
//! the first use of the new one, so an application that was never given the new secret keeps working.

use std::time::Duration;

use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;

use crate::application::{Application, Connection};
use crate::openid::SecretHash;
use crate::registry::Registry;

/// For how long the previous secret works after the first use of the new one.
const OVERLAP: Duration = Duration::from_hours(7 * 24);

impl<G> Application<G> {
    /// Returns whether the application's secret has been rotated and the old secret still works.
    pub fn has_previous_secret(&self) -> bool {
        self.openid().is_some_and(|it| it.previous_secret.is_some())
            || self.radius().is_some_and(|it| it.previous_secret.is_some())
    }

    /// Removes the previous secret, if there is one.
    pub fn remove_previous_secret(&mut self) {
        self.previous_secret_ends_at = None;
        match &mut self.connection {
            Connection::OpenId(openid) => openid.previous_secret = None,
            Connection::Radius(radius) => radius.previous_secret = None,
            Connection::ReverseProxy(_) | Connection::SharedAccount(_) => {}
        }
    }

    /// Returns whether `secret` has replaced another secret, and has not been used before.
    fn has_unused_secret(&self, secret: &[u8]) -> bool {
        self.has_previous_secret()
            && self.previous_secret_ends_at.is_none()
            && (self.openid().is_some_and(|it| it.secret == Some(SecretHash::of(secret)))
                || self.radius().is_some_and(|it| it.secret.expose().as_bytes() == secret))
    }
}

impl Registry {
    /// Notes that the application `id` has authenticated with `secret`. The first use of a new secret sets the end of
    /// the previous one. If that cannot be stored, the request still succeeds, and the next request tries again.
    pub async fn note_secret_use(&self, id: &str, secret: &[u8]) {
        if self.last_known().find(id).is_some_and(|application| application.has_unused_secret(secret)) {
            best_effort("end of previous secret", Box::pin(self.schedule_end(id, secret)).await);
        }
    }

    async fn schedule_end(&self, id: &str, secret: &[u8]) -> Result<(), InternalError> {
        let mut tx = self.backend.begin();
        let catalog = self.read(&mut tx).await?;
        let found = catalog.stored.applications.iter().find(|it| it.id == id && it.has_unused_secret(secret));
        let Some(application) = found else { return Ok(()) };

        let previous_secret_ends_at = Some(tx.time_bounds().latest + OVERLAP);
        self.put_application(&mut tx, &Application { previous_secret_ends_at, ..application.clone() })?;
        tx.commit().await?.ignore_conflict();
        Ok(())
    }
}
