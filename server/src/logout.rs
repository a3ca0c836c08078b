//! Delivers back-channel logouts (OpenID Connect Back-Channel Logout 1.0 §2.5).

use std::time::Duration;

use futures::{StreamExt as _, stream};
use postern_app::oidc::{Logout, LogoutQueue};
use postern_core::metrics::best_effort;
use reqwest::Client;
use reqwest::redirect::Policy;
use tokio::sync::OnceCell;
use tokio::time::timeout;

/// How often the queue is checked for retries, and for logouts that other processes have queued.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// An application that does not respond occupies one of these for each of its logouts.
const MAX_CONCURRENT_REQUESTS: usize = 16;

/// Sends queued logouts until it is cancelled. One that is interrupted is sent again when its lease ends.
pub async fn deliver(queue: LogoutQueue) {
    // Built on first use, because loading the system's certificates takes time and memory.
    let client = OnceCell::new();
    let due = stream::repeat(()).then(|()| next_due(&queue));
    let deliveries = due.for_each_concurrent(MAX_CONCURRENT_REQUESTS, |logout| async {
        let delivery = send(&client, &logout).await.map_err(|error| format!("{:#}", anyhow::Error::from(error)));
        let delivery = delivery.and_then(|status| if status.is_success() { Ok(()) } else { Err(status.to_string()) });
        best_effort("back-channel logout", queue.complete(logout, delivery).await);
    });
    deliveries.await;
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

async fn send(client: &OnceCell<Client>, logout: &Logout) -> reqwest::Result<http::StatusCode> {
    let build = async || Client::builder().no_proxy().redirect(Policy::none()).timeout(REQUEST_TIMEOUT).build();
    let request = client.get_or_try_init(build).await?.post(&logout.uri).form(&[("logout_token", &logout.token)]);
    Ok(request.send().await?.status())
}
