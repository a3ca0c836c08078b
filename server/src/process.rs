//! What the console and the admin API can see and change of this process.

use std::sync::Arc;
use std::time::Duration;

use postern_admin::LogFilters;
use postern_admin::checks::CheckReport;
use postern_admin::status_api::{BackupStatus, Process};
use postern_checks::Checker;
use postern_core::model::Timestamp;
use postern_core::port::{MailServer, Mailer, StoreMemory, StoreStatus};
use postern_mail::Queue;
use postern_platform::telemetry::Logger;
use postern_store::OpenStore;
use tokio::time::sleep;

const LOG_FILTER_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Keeps this instance's log filter in step with the other instances. It polls the store, and applies any filter that
/// an operator has set after `since`.
pub(crate) async fn follow_log_filter(filters: LogFilters, logger: Logger, mut since: Timestamp) {
    loop {
        sleep(LOG_FILTER_POLL_INTERVAL).await;
        // Ignore store errors, which the health check reports.
        if let Ok(Some(stored)) = filters.latest().await
            && since < stored.set_at
        {
            since = stored.set_at;
            if stored.filter != logger.filter() && logger.set_filter(&stored.filter).is_ok() {
                tracing::warn!(filter = stored.filter, "an operator changed the log filter on another instance");
            }
        }
    }
}

/// Exposes the health of this process and its log filter to the console and the admin API.
pub(crate) struct RunningProcess {
    pub checker: Arc<Checker>,
    pub store: OpenStore,
    pub mail: Queue,
    pub logger: Logger,
}

#[async_trait::async_trait]
impl Process for RunningProcess {
    async fn run_checks(&self) -> CheckReport {
        self.checker.run().await
    }

    async fn scrub(&self) {
        self.checker.scrub().await;
    }

    async fn store_status(&self) -> StoreStatus {
        self.store.status().await
    }

    async fn store_memory(&self) -> Option<StoreMemory> {
        self.store.identity_memory().await.ok().flatten()
    }

    async fn backup_status(&self) -> Option<BackupStatus> {
        self.checker.backup_status().await
    }

    fn mail_failure(&self) -> Option<String> {
        self.mail.health().failure()
    }

    fn mail_server(&self) -> Option<MailServer> {
        self.mail.server()
    }

    fn mailer(&self) -> &dyn Mailer {
        &self.mail
    }

    fn log_filter(&self) -> String {
        self.logger.filter()
    }

    fn set_log_filter(&self, filter: &str) -> Result<String, String> {
        let filter = postern_config::log_filter(filter)?;
        self.logger.set_filter(&filter).map_err(|error| error.to_string())?;
        Ok(filter)
    }
}
