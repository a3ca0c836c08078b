//! A [`Process`] that reports no trouble. The server's tests include this file too.

use async_trait::async_trait;
use postern_app::admin::status_api::{Process, StoreStatus};

pub struct HealthyProcess;

#[async_trait]
impl Process for HealthyProcess {
    async fn store_status(&self) -> StoreStatus {
        StoreStatus { is_shared: false, version: None, is_up: true }
    }

    fn is_mail_up(&self) -> bool {
        true
    }

    fn log_filter(&self) -> String {
        "info".to_owned()
    }

    fn set_log_filter(&self, filter: &str) -> Result<String, String> {
        Ok(filter.to_owned())
    }
}
