//! In demo mode, keeps the email codes that a service has sent, so that the service's tests can read them. Each pair of
//! API key and recipient has its own outbox.

use postern_core::engine::{InternalError, Transaction};
use postern_core::factor::email_code::MAX_LIFETIME;
use postern_core::model::EmailAddress;
use postern_core::port::LogEntry;

use super::records::AuthenticatedKey;
use super::tables::{self, OutboxEntry};

/// The maximum number of emails in an outbox. Large enough for parallel tests that use the same address.
const MAX_EMAILS: usize = 100;

impl AuthenticatedKey {
    /// Returns the codes that this API key has sent to an address, newest first, or `None` outside a demo.
    pub async fn outbox(&self, to: &EmailAddress) -> Result<Option<Vec<OutboxEntry>>, InternalError> {
        if !self.backend().settings.is_demo {
            return Ok(None);
        }

        let log = tables::outbox(&self.api_key, &self.index, to);
        let entries = self.backend().records.recent(&log, MAX_EMAILS, self.now()).await?;
        entries.into_iter().collect::<Result<_, _>>().map(Some)
    }

    /// Adds a code to the recipient's outbox as part of the transaction. Does nothing outside demo mode.
    pub(super) fn stage_outbox_entry(
        &self,
        tx: &mut Transaction<'_>,
        to: &EmailAddress,
        entry: &OutboxEntry,
    ) -> Result<(), InternalError> {
        if self.backend().settings.is_demo {
            let log = tables::outbox(&self.api_key, &self.index, to);
            let value = self.backend().records.seal(&log, entry)?;
            let expires_at = Some(tx.now + MAX_LIFETIME);
            tx.append(LogEntry { log: log.untyped(), value, capacity: MAX_EMAILS, expires_at });
        }
        Ok(())
    }
}
