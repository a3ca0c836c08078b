//! Delivers back-channel logouts (OpenID Connect Back-Channel Logout 1.0 §2.5).

use std::time::Duration;

use futures::{StreamExt as _, stream};
use http::StatusCode;
use postern_app::oidc::{DeliveryFailure, Logout, LogoutQueue, Provider};
use postern_core::metrics::best_effort;
use reqwest::Client;
use reqwest::redirect::Policy;
use tokio::sync::OnceCell;
use tokio::time::{sleep, timeout};

/// How often the queue is checked for retries, and for logouts that other processes have queued.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
const SWEEP_INTERVAL: Duration = Duration::from_hours(1);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// An application that does not respond occupies one of these for each of its logouts.
const MAX_CONCURRENT_REQUESTS: usize = 16;

/// Sends queued logouts until it is cancelled. One that is interrupted is sent again when its lease ends.
pub async fn deliver(queue: LogoutQueue) {
    // Built on first use, because loading the system's certificates takes time and memory.
    let client = OnceCell::new();
    let due = stream::repeat(()).then(|()| next_due(&queue));
    let deliveries = due.for_each_concurrent(MAX_CONCURRENT_REQUESTS, |logout| async {
        let delivery = match send(&client, &logout).await {
            Ok(status) if status.is_success() => Ok(()),
            Ok(status) => Err(DeliveryFailure { reason: status.to_string(), is_permanent: is_permanent(status) }),
            Err(error) => {
                Err(DeliveryFailure { reason: format!("{:#}", anyhow::Error::from(error)), is_permanent: false })
            }
        };
        best_effort("back-channel logout", queue.record_attempt(logout, delivery).await);
    });
    deliveries.await;
}

/// An application answers 400 to a token that it does not accept (§2.8). Other errors may come from its proxy.
fn is_permanent(status: StatusCode) -> bool {
    status == StatusCode::BAD_REQUEST
}

/// Ends the grants that a restore or a change to an application has invalidated, at startup and then hourly.
pub async fn sweep(provider: Provider) {
    loop {
        best_effort("grant sweep", provider.end_invalid_grants().await);
        sleep(SWEEP_INTERVAL).await;
    }
}

async fn next_due(queue: &LogoutQueue) -> Logout {
    loop {
        match queue.lease().await {
            Ok(Some(logout)) => return logout,
            Ok(None) => {}
            // The health check reports store errors.
            Err(error) => tracing::debug!(%error, "cannot read the queue of back-channel logouts"),
        }
        let _ = timeout(POLL_INTERVAL, queue.wait()).await;
    }
}

async fn send(client: &OnceCell<Client>, logout: &Logout) -> reqwest::Result<StatusCode> {
    let build = async || Client::builder().no_proxy().redirect(Policy::none()).timeout(REQUEST_TIMEOUT).build();
    let request = client.get_or_try_init(build).await?.post(&logout.uri).form(&[("logout_token", &logout.token)]);
    Ok(request.send().await?.status())
}
