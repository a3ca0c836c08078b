//! The log filter that an operator has set for all instances.

use std::time::Duration;

use postern_core::engine::{InternalError, Result};
use postern_core::model::Network;
use postern_identity::audit::{Action, Actor};

use super::tables::{self, LogFilter};
use crate::admin::Admin;

/// How long the log filter stays in the store for other instances to pick up.
const TTL: Duration = Duration::from_hours(1);

/// Shares a log filter between instances. It checks no permission, because its route has already checked the operator's
/// password.
#[derive(Clone)]
pub struct LogFilters {
    pub(super) admin: Admin,
}

impl Admin {
    /// Returns the use cases for the log filter.
    pub fn log_filters(&self) -> LogFilters {
        LogFilters { admin: self.clone() }
    }
}

impl LogFilters {
    /// Records that an operator has changed the log filter, and publishes it to all instances.
    pub(super) async fn save(&self, filter: &str, actor: Actor, network: Network) -> Result<()> {
        let event = self.admin.audit_log.event(Action::LogLevelChanged, actor, Some(network)).detail(filter);
        // Write the audit event. The filter is already in effect, because operators need to change it even while the
        // store is down. If the event cannot be written now, keep it in memory with the counted failures, which are
        // written later.
        self.admin.audit_log.record(event.clone()).await.inspect_err(|_| self.admin.audit_log.count_failure(event))?;
        let record = LogFilter { filter: filter.to_owned(), set_at: self.admin.now() };
        self.admin.backend.put(&tables::log_filter(), &record, Some(TTL)).await?;
        Ok(())
    }

    /// Returns the latest log filter published within the past hour.
    pub async fn latest(&self) -> Result<Option<LogFilter>> {
        Ok(InternalError::skip_unreadable(self.admin.backend.get(&tables::log_filter()).await)?)
    }
}
