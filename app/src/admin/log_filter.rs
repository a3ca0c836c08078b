//! The log filter that an operator has set for all instances.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::service::AdminService;
use postern_core::engine::{InternalError, Result};
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, PORTAL_SLOT, SideEffects};

/// How long the log filter stays in the store for other instances to pick up.
const TTL: Duration = Duration::from_hours(1);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogFilter {
    pub filter: String,
    pub set_at: Timestamp,
}

impl AdminService {
    /// Publishes a log filter to all instances.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn save_log_filter(&self, filter: &str) -> Result<()> {
        let now = self.backend.now();
        let record = LogFilter { filter: filter.to_owned(), set_at: now };
        let records = &self.backend.records;
        records.write(&key(), Expect::Anything, &record, Some(now + TTL), SideEffects::default(), now).await?;
        Ok(())
    }

    /// Returns the latest log filter published within the past hour.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable.
    pub async fn log_filter(&self) -> Result<Option<LogFilter>> {
        let found = self.backend.records.load(&key(), self.backend.now()).await;
        Ok(InternalError::skip_unreadable(found)?.map(|(record, _)| record))
    }
}

fn key() -> Key {
    Key::new(PORTAL_SLOT, "log-filter")
}
