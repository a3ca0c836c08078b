//! Delivers back-channel logouts (OpenID Connect Back-Channel Logout 1.0 §2.5).

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures::{StreamExt as _, stream};
use http::StatusCode;
use postern_applications::is_local_address;
use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_core::model::host::is_within;
use postern_sso::oidc::{DeliveryFailure, Logout, LogoutQueue, Provider};
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::redirect::Policy;
use reqwest::{Client, Url};
use tokio::net::lookup_host;
use tokio::sync::{OnceCell, OwnedSemaphorePermit, Semaphore};
use tokio::time::{sleep, timeout};

use postern_tasks::Tasks;

/// How often to look whether a sweep is due, which takes no call to the store.
const SWEEP_CHECK_INTERVAL: Duration = Duration::from_secs(2);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
const MAX_CONCURRENT_REQUESTS: usize = 128;
/// An application that does not respond occupies no more than these.
const MAX_REQUESTS_PER_APPLICATION: usize = 4;
/// How long the queue waits for an application that has no free slot, before it counts as stalled.
const SLOT_TIMEOUT: Duration = Duration::from_millis(500);

/// Adds the tasks that end invalid grants and deliver logouts.
pub fn schedule(tasks: &mut Tasks, provider: Provider) {
    tasks.add(deliver(provider.logouts.clone()));
    tasks.add(sweep(provider));
}

/// Sends queued logouts until it is cancelled. One that is interrupted is sent again when its lease ends.
async fn deliver(queue: LogoutQueue) {
    let clients = &HttpClients::default();
    let queue = &queue;

    let admitted = stream::unfold(Slots::default(), |mut slots| async move {
        loop {
            let logout = next_due(queue).await;
            if let Some(slot) = slots.acquire(logout.client_id()).await {
                return Some(((logout, slot), slots));
            }
            best_effort("back-channel logout", queue.postpone(logout).await);
        }
    });

    let deliveries = admitted.for_each_concurrent(MAX_CONCURRENT_REQUESTS, |(logout, slot)| async move {
        best_effort("back-channel logout", attempt(queue, clients, logout).await);
        drop(slot);
    });
    deliveries.await;
}

/// Limits the concurrent requests to each application, by client id.
#[derive(Default)]
struct Slots(HashMap<String, ApplicationSlots>);

struct ApplicationSlots {
    free: Arc<Semaphore>,
    is_stalled: bool,
}

impl Slots {
    /// Returns `None` if the application has no free slot. Waits for one unless the last call has waited in vain.
    async fn acquire(&mut self, client_id: &str) -> Option<OwnedSemaphorePermit> {
        self.0.retain(|_, slots| slots.free.available_permits() < MAX_REQUESTS_PER_APPLICATION);
        let slots = self.0.entry(client_id.to_owned()).or_insert_with(|| ApplicationSlots {
            free: Arc::new(Semaphore::new(MAX_REQUESTS_PER_APPLICATION)),
            is_stalled: false,
        });
        let free = Arc::clone(&slots.free);
        let slot = if slots.is_stalled {
            free.try_acquire_owned().ok()
        } else {
            timeout(SLOT_TIMEOUT, free.acquire_owned()).await.ok().and_then(Result::ok)
        };
        slots.is_stalled = slot.is_none();
        slot
    }
}

async fn attempt(queue: &LogoutQueue, clients: &HttpClients, logout: Logout) -> Result<(), InternalError> {
    let token = queue.sign(&logout).await?;
    let delivery = match clients.send(&logout.uri, &token).await {
        Ok(status) if status.is_success() => Ok(()),
        Ok(status) => Err(DeliveryFailure { reason: status.to_string(), is_permanent: is_permanent(status) }),
        Err(error) => Err(DeliveryFailure { reason: format!("{error:#}"), is_permanent: false }),
    };
    queue.record_attempt(logout, delivery).await
}

/// An application answers 400 to a token that it does not accept (§2.8). Other errors may come from its proxy.
fn is_permanent(status: StatusCode) -> bool {
    status == StatusCode::BAD_REQUEST
}

async fn sweep(provider: Provider) {
    loop {
        provider.sweep_if_due().await;
        sleep(SWEEP_CHECK_INTERVAL).await;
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
        queue.wait().await;
    }
}

/// Each client is built on first use. Only HTTPS needs the system's certificates, which take time and memory to load.
#[derive(Default)]
struct HttpClients {
    http: OnceCell<Client>,
    https: OnceCell<Client>,
}

impl HttpClients {
    async fn send(&self, uri: &str, token: &str) -> anyhow::Result<StatusCode> {
        let url = Url::parse(uri)?;
        let builder = || {
            Client::builder()
                .no_proxy()
                .redirect(Policy::none())
                .connect_timeout(postern_platform::HTTP_CONNECT_TIMEOUT)
                .timeout(REQUEST_TIMEOUT)
        };
        let client = if url.scheme() == "http" {
            self.http
                .get_or_try_init(async || builder().tls_certs_only([]).dns_resolver(GuardedResolver).build())
                .await?
        } else {
            self.https.get_or_try_init(async || builder().build()).await?
        };

        Ok(client.post(url).form(&[("logout_token", token)]).send().await?.status())
    }
}

/// Lets no name but `localhost` lead to a local address, because whoever registers a URI may also control its DNS
/// records. HTTPS needs no such guard: a local service has no certificate for a stranger's name.
pub struct GuardedResolver;

impl Resolve for GuardedResolver {
    fn resolve(&self, name: Name) -> Resolving {
        Box::pin(async move {
            let mut addresses: Vec<SocketAddr> = lookup_host((name.as_str(), 0)).await?.collect();
            if !is_within(name.as_str(), "localhost") {
                addresses.retain(|address| !is_local_address(address.ip()));
            }
            if addresses.is_empty() {
                return Err("the host resolves only to loopback or link-local addresses".into());
            }

            let addresses: Addrs = Box::new(addresses.into_iter());
            Ok(addresses)
        })
    }
}
