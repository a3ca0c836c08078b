//! Counts new sessions, and deletes what ended ones have left.

use std::sync::Arc;
use std::time::Duration;

use postern_core::engine::{InternalError, Transaction};
use postern_core::factor::email_code;
use postern_core::metrics;
use postern_core::model::{DeviceId, Network, SessionHandle, Timestamp};
use postern_core::port::{Count, Window};
use strum::IntoEnumIterator as _;

use super::{device_id, tables};
use crate::backend::Backend;
use crate::email::DemoOutbox;

/// Per-network rate limit on new sessions.
const SESSION_RATE_LIMIT: Window = Window::new(120, Duration::from_mins(1)).deferred();

/// How many more sessions the browsers of one account get in a network that is over its limit.
const KNOWN_BROWSER_RATE_LIMIT: Window = Window::new(20, Duration::from_mins(1)).deferred();

#[derive(Clone)]
pub(super) struct SessionRepository {
    pub backend: Arc<Backend>,
}

impl SessionRepository {
    /// Counts a new session against the limit of its network. If that is exceeded, a browser that has signed in before
    /// counts against the limit of its account instead.
    pub async fn count_new(
        &self,
        network: Network,
        devices: &[DeviceId],
        now: Timestamp,
    ) -> Result<Count, InternalError> {
        let lookup = &self.backend.lookup;
        let count = self.backend.count_by_network(network, "beginnings", &SESSION_RATE_LIMIT, now).await?;

        if let Count::Over(_) = count
            && let Some(account) = devices.iter().find_map(|device| device_id::account_hash(lookup, *device))
        {
            let key = tables::known_browser_sessions(lookup, account, network);
            return Ok(self.backend.store.count(&key, &KNOWN_BROWSER_RATE_LIMIT, now).await?);
        }
        Ok(count)
    }

    pub async fn limited_until(&self, network: Network, now: Timestamp) -> Result<Option<Timestamp>, InternalError> {
        self.backend.network_limited_until(network, "beginnings", &SESSION_RATE_LIMIT, now).await
    }

    /// Deletes what ended sessions have left, which would otherwise expire. Failures are only logged.
    pub async fn purge(&self, handles: &[SessionHandle], now: Timestamp) {
        for handle in handles {
            metrics::best_effort("session cleanup", self.purge_one(*handle, now).await);
        }
    }

    /// Deletes the session's email codes, attempt counters, attack log and demo outbox. Its email rate limit is left to
    /// expire.
    async fn purge_one(&self, handle: SessionHandle, now: Timestamp) -> Result<(), InternalError> {
        let mut tx = Transaction::new(&self.backend.records, now);
        for purpose in email_code::Purpose::iter() {
            tx.delete(&tables::email_code(handle, purpose));
            tx.reset_attempts(tables::email_code_attempts(handle, purpose));
        }
        tx.delete(&tables::attack_log::<()>(handle));
        tx.clear_log(DemoOutbox::key(handle));
        tx.commit_once().await
    }
}
