//! The demo's outbox, which shows each session the emails that it requested.

use std::sync::Arc;

use postern_core::engine::InternalError;
use postern_core::model::{Email, SessionHandle};
use postern_core::port::{Key, LogEntry};
use postern_core::rules::limits;

use super::tables;
use crate::backend::Backend;

/// The maximum number of emails in an outbox.
const MAX_EMAILS: usize = 20;

/// Stores emails instead of sending them.
#[derive(Clone)]
pub struct DemoOutbox {
    backend: Arc<Backend>,
}

impl DemoOutbox {
    pub const fn new(backend: Arc<Backend>) -> Self {
        Self { backend }
    }

    /// Returns the store key of a session's outbox.
    pub fn key(session: SessionHandle) -> Key {
        tables::outbox(session).untyped()
    }

    /// Adds an email to a session's outbox.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn deliver(&self, session: SessionHandle, email: &Email) -> Result<(), InternalError> {
        let log = tables::outbox(session);
        let now = self.backend.now();
        let value = self.backend.records.seal(&log, email)?;
        let expires_at = Some(now + limits::VISITOR_SESSION_LIFETIME);
        Ok(self
            .backend
            .store
            .append(LogEntry { log: log.untyped(), value, capacity: MAX_EMAILS, expires_at }, now)
            .await?)
    }

    /// Returns the emails that a session requested, newest first.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn emails(&self, session: SessionHandle) -> Result<Vec<Email>, InternalError> {
        let log = tables::outbox(session);
        let encrypted = self.backend.store.recent(&log, MAX_EMAILS, self.backend.now()).await?;
        encrypted.iter().map(|encrypted| self.backend.records.open(&log, encrypted)).collect()
    }
}
