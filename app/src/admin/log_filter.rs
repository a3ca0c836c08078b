//! The log filter that an operator has set for all instances.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::service::AdminService;
use postern_core::engine::{InternalError, Result};
use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, PORTAL_SLOT, SideEffects};

/// How long an instance can take to notice the filter.
const TTL: Duration = Duration::from_hours(1);

/// A log filter, and when it was set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogFilter {
    pub filter: String,
    pub set_at: Timestamp,
}

impl AdminService {
    /// Passes a log filter on to all instances.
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

    /// Returns the log filter that was set last within an hour.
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
