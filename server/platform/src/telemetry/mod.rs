//! Logs, metrics and request ids.

mod json_line;
mod logging;
pub mod metrics;
mod rate_limit;
pub mod request_id;

use std::error::Error;
use std::time::Duration;

use crate::process;

pub use logging::{FlushGuard, LogFormat, Logger, log_panics};
pub use rate_limit::RateLimit;

/// Formats an error followed by its causes, separated by colons. A cause is skipped if its text already appears in the
/// message.
pub fn format_error_chain(error: &dyn Error) -> String {
    let causes = std::iter::successors(error.source(), |&cause| cause.source()).map(ToString::to_string);
    causes.fold(error.to_string(), |text, cause| if text.contains(&cause) { text } else { format!("{text}: {cause}") })
}

/// Logs a warning whenever 90 % of the file descriptors are in use.
pub async fn watch_descriptors() {
    let log_limit = RateLimit::default();
    loop {
        tokio::time::sleep(Duration::from_secs(10)).await;
        if let (Some(open), Ok(limit)) = (process::open_descriptors(), process::descriptor_limit())
            && open >= limit - limit / 10
            && let Some(suppressed) = log_limit.permit()
        {
            tracing::warn!(open, limit, suppressed, "open file descriptors are near their limit");
        }
    }
}
