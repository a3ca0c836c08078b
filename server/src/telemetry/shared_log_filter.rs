//! Applies the log filter that an operator has set on another instance.

use std::sync::Arc;
use std::time::Duration;

use postern_app::Services;

use crate::telemetry::Telemetry;

/// How often the store is checked for another filter.
const LOOK: Duration = Duration::from_secs(5);

/// Applies new filters until `stop`. Those from before the start of this process do not count.
pub async fn follow(portal: Arc<Services>, telemetry: Telemetry, stop: impl Future<Output = ()>) {
    let following = async {
        let mut last = portal.backend.now();
        loop {
            tokio::time::sleep(LOOK).await;
            // A fault of the store is reported elsewhere.
            if let Ok(Some(set)) = portal.admin.log_filter().await
                && last < set.set_at
            {
                last = set.set_at;
                if set.filter != telemetry.filter() && telemetry.set_filter(&set.filter).is_ok() {
                    tracing::warn!(filter = set.filter, "an operator changed the log filter on another instance");
                }
            }
        }
    };
    tokio::select! {
        () = following => {}
        () = stop => {}
    }
}
