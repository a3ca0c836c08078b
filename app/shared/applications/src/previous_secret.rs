//! Ends the secret that a new secret has replaced.
//!
//! Both secrets work while an administrator enters the new one in the application. The old secret ends a week after
//! the first use of the new one, so an application that was never given the new secret keeps working.

use std::time::Duration;

use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_core::model::Timestamp;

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

    /// Returns whether `secret` has replaced a secret that would still work after `end`. That is so until the first use
    /// of `secret`, and also if the clock was ahead at that time.
    fn has_secret_that_outlasts(&self, secret: &[u8], end: Timestamp) -> bool {
        self.has_previous_secret()
            && self.previous_secret_ends_at.is_none_or(|stored| stored > end)
            && (self.openid().is_some_and(|it| it.secret == Some(SecretHash::of(secret)))
                || self.radius().is_some_and(|it| it.secret.expose().as_bytes() == secret))
    }
}

impl Registry {
    /// Notes that the application `id` has authenticated with `secret`. The first use of a new secret sets the end of
    /// the previous one. If that cannot be stored, the request still succeeds, and the next request tries again.
    pub async fn note_secret_use(&self, id: &str, secret: &[u8]) {
        let end = self.backend.time_bounds().latest + OVERLAP;
        if self.last_known().find(id).is_some_and(|application| application.has_secret_that_outlasts(secret, end)) {
            best_effort("end of previous secret", Box::pin(self.schedule_end(id, secret, end)).await);
        }
    }

    async fn schedule_end(&self, id: &str, secret: &[u8], end: Timestamp) -> Result<(), InternalError> {
        let mut tx = self.backend.begin();
        let catalog = self.read(&mut tx).await?;
        let found =
            catalog.stored.applications.iter().find(|it| it.id == id && it.has_secret_that_outlasts(secret, end));
        let Some(application) = found else { return Ok(()) };

        self.put_application(&mut tx, &Application { previous_secret_ends_at: Some(end), ..application.clone() })?;
        tx.commit().await?.ignore_conflict();
        Ok(())
    }
}
