//! Lets CLI commands detect whether servers are running on a shared store. Each server keeps a short-lived record (a
//! *lease*) in the store, and renews it while it runs.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use postern_core::port::{Clock as _, Content, Entropy as _, Key, Scope, Store, StoreError};
use postern_platform::{SystemClock, SystemEntropy};
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

const RECORD_NAME: &str = "instance";
const LEASE_TTL: Duration = Duration::from_secs(30);
const RENEWAL_INTERVAL: Duration = Duration::from_secs(10);
const WATCH_INTERVAL: Duration = Duration::from_millis(500);

/// The value of the lease of an instance that has compared its backup files with the store. Until then, it is empty.
const HAS_COMPARED: &[u8] = b"compared";

/// A record that exists while this process serves requests.
pub struct InstanceLease {
    store: Arc<dyn Store>,
    key: Key,
    has_compared: watch::Receiver<bool>,
}

impl InstanceLease {
    pub async fn acquire(store: Arc<dyn Store>, has_compared: watch::Receiver<bool>) -> Self {
        let mut id = [0; 8];
        SystemEntropy.fill(&mut id);
        let lease = Self { store, key: Key::new(HEXLOWER.encode(&id), RECORD_NAME), has_compared };
        lease.renew().await;
        lease
    }

    /// Renews the lease until `work` ends, and then releases it.
    pub async fn hold_during<T>(self, work: impl Future<Output = T>) -> T {
        let mut has_compared = self.has_compared.clone();
        let renew_loop = async {
            loop {
                tokio::select! {
                    () = sleep(RENEWAL_INTERVAL) => {}
                    Ok(()) = has_compared.changed() => {}
                }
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
        let value = if *self.has_compared.borrow() { HAS_COMPARED.to_vec() } else { Vec::new() };
        // Ignore errors: the health check reports store outages.
        let _ = self.store.put(self.key.clone(), value, Some(now + LEASE_TTL), now).await;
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

/// Returns whether an instance is running that has compared its backup files with the store. A Redis that went back
/// can have the lease of a stopped instance, so this waits for a sign of life, for little more than one renewal.
///
/// # Errors
///
/// Fails if the store is unavailable.
pub async fn has_judging_instance(store: &dyn Store) -> Result<bool, StoreError> {
    let mut leases = Vec::new();
    let mut scan = store.scan(Scope::Named(RECORD_NAME.to_owned()), SystemClock.now()).await?;
    while let Some(values) = scan.next().await? {
        leases.extend(values.into_iter().filter_map(|lease| match lease.content {
            Content::Record(record, Some(end)) if record.value == HAS_COMPARED => Some((lease.key, record, end)),
            _ => None,
        }));
    }

    let sign_of_life = async {
        while !leases.is_empty() {
            sleep(WATCH_INTERVAL).await;
            for (key, before, end) in &leases {
                match store.load(key, SystemClock.now()).await? {
                    Some(lease) if lease != *before => return Ok(true),
                    None if SystemClock.now() < *end => return Ok(true),
                    _ => {}
                }
            }
        }
        Ok(false)
    };
    timeout(RENEWAL_INTERVAL + Duration::from_secs(2), sign_of_life).await.unwrap_or(Ok(false))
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
