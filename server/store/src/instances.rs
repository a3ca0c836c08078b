//! Lets CLI commands detect whether servers are running on a shared store. Each server keeps a short-lived record (a
//! *lease*) in the store, and renews it while it runs.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use postern_core::port::{Clock as _, Entropy as _, Key, Store, StoreError};
use postern_platform::{SystemClock, SystemEntropy};

const RECORD_NAME: &str = "instance";
const LEASE_TTL: Duration = Duration::from_secs(30);
const RENEWAL_INTERVAL: Duration = Duration::from_secs(10);

/// A record that exists while this process serves requests.
pub struct InstanceLease {
    store: Arc<dyn Store>,
    key: Key,
}

impl InstanceLease {
    pub async fn acquire(store: Arc<dyn Store>) -> Self {
        let mut id = [0; 8];
        SystemEntropy.fill(&mut id);
        let lease = Self { store, key: Key::new(HEXLOWER.encode(&id), RECORD_NAME) };
        lease.renew().await;
        lease
    }

    /// Renews the lease until `work` ends, and then releases it.
    pub async fn hold_during<T>(self, work: impl Future<Output = T>) -> T {
        let renew_loop = async {
            loop {
                tokio::time::sleep(RENEWAL_INTERVAL).await;
                self.renew().await;
            }
        };
        let output = tokio::select! {
            output = work => output,
            never = renew_loop => never,
        };
        // Ignore a failure to remove the lease, because it soon expires by itself.
        let _ = self.store.remove(&self.key, SystemClock.now()).await;
        output
    }

    async fn renew(&self) {
        let now = SystemClock.now();
        // Ignore errors: the health check reports store outages.
        let _ = self.store.put(self.key.clone(), Vec::new(), Some(now + LEASE_TTL), now).await;
    }
}

/// Returns whether a server instance is running against the store.
///
/// # Errors
///
/// Fails if the store is unavailable.
pub async fn has_instances(store: &dyn Store) -> Result<bool, StoreError> {
    Ok(!store.slots(RECORD_NAME, SystemClock.now()).await?.is_empty())
}

/// Checks that no server instance is running against the store.
///
/// # Errors
///
/// Fails if one is, or the store is unavailable.
pub async fn check_no_instances(store: &dyn Store) -> Result<(), StoreError> {
    if !has_instances(store).await? {
        return Ok(());
    }
    let seconds = LEASE_TTL.as_secs();
    Err(StoreError::WrongState(format!(
        "it is in use: stop the portal on all machines. If an instance was killed, wait {seconds} seconds"
    )))
}
