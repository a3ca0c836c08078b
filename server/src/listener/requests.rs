//! Limits how many requests of a network are in progress at a time. By HTTP/2 each of its connections can have dozens, and
//! behind a trusted proxy, its clients share all connections. A request takes memory until its response has arrived.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use postern_core::model::Network;

use super::registry::{SITE_FACTOR, count_down};
use crate::telemetry::RateLimit;

/// The requests in progress of all networks, and how many each of them may have. An IPv6 /48 may have [`SITE_FACTOR`]
/// times as many.
#[derive(Clone, Debug)]
pub(super) struct RequestQuota {
    counts: Arc<Mutex<Counts>>,
    refused: Arc<RateLimit>,
    per_network: usize,
}

#[derive(Debug, Default)]
struct Counts {
    by_network: HashMap<Network, usize>,
    by_site: HashMap<String, usize>,
}

/// The place of a request in progress. Dropping it releases the place.
#[derive(Debug)]
pub(super) struct RequestPlace {
    quota: RequestQuota,
    network: Option<Network>,
}

impl RequestQuota {
    pub fn new(per_network: usize) -> Self {
        Self { counts: Arc::default(), refused: Arc::default(), per_network }
    }

    /// Returns a place for another request of `network`, which is `None` for one without a limit. Returns `None` if the
    /// network has as many as it may.
    pub fn begin(&self, network: Option<Network>) -> Option<RequestPlace> {
        if let Some(network) = network {
            let most = self.per_network;
            if !self.lock().add(network, most) {
                if let Some(suppressed) = self.refused.permit() {
                    tracing::warn!(%network, most, suppressed, "request refused: too many of its network are in progress");
                }
                return None;
            }
        }
        Some(RequestPlace { quota: self.clone(), network })
    }

    fn lock(&self) -> MutexGuard<'_, Counts> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Counts {
    /// Counts another request of a network. Returns false if it has `most` already, or its /48 too many.
    fn add(&mut self, network: Network, most: usize) -> bool {
        let site = network.site();
        let of_network = self.by_network.get(&network).copied().unwrap_or_default();
        let of_site = site.as_ref().and_then(|site| self.by_site.get(site)).copied().unwrap_or_default();
        if of_network >= most || of_site >= most.saturating_mul(SITE_FACTOR) {
            return false;
        }
        self.by_network.insert(network, of_network + 1);
        if let Some(site) = site {
            self.by_site.insert(site, of_site + 1);
        }
        true
    }
}

impl Drop for RequestPlace {
    fn drop(&mut self) {
        let Some(network) = self.network else { return };
        let mut counts = self.quota.lock();
        count_down(&mut counts.by_network, &network);
        if let Some(site) = network.site() {
            count_down(&mut counts.by_site, &site);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    #[test]
    fn requests_of_a_network_have_a_limit_and_those_of_nobody_have_none() {
        let quota = RequestQuota::new(2);
        let begin = || quota.begin(Some(Network::LOCAL));
        let held = [begin(), begin()];
        assert!(held.iter().all(Option::is_some) && begin().is_none());
        assert!(quota.begin(None).is_some());
        drop(held);
        assert!(begin().is_some() && quota.lock().by_network.is_empty());
    }

    #[test]
    fn networks_of_one_ipv6_site_have_a_limit_together() {
        let quota = RequestQuota::new(2);
        let begin =
            |site: u16, number: u16| quota.begin(Some(IpAddr::from([0x2001, 0xdb8, site, number, 0, 0, 0, 1]).into()));
        let held: Vec<_> = (0..8).map(|number| begin(1, number)).collect();
        assert!(held.iter().all(Option::is_some) && begin(1, 8).is_none() && begin(2, 1).is_some());
        drop(held);
        assert!(begin(1, 8).is_some() && quota.lock().by_site.is_empty());
    }
}
