//! Limits how many requests of a network are in progress at a time. By HTTP/2 each of its connections can have dozens, and
//! behind a trusted proxy, its clients share all connections. A request takes memory until its response has arrived.

use std::sync::Arc;

use postern_core::model::Network;
use postern_core::rules::quota::{Permit, Quota};

use super::registry::SITE_FACTOR;
use crate::telemetry::RateLimit;

/// The quota of requests in progress. Logs refusals.
#[derive(Clone, Debug)]
pub(super) struct RequestQuota {
    quota: Quota,
    log_limit: Arc<RateLimit>,
    per_network: usize,
}

impl RequestQuota {
    pub fn new(per_network: usize) -> Self {
        let quota = Quota::new(usize::MAX, per_network).with_site_factor(SITE_FACTOR);
        Self { quota, log_limit: Arc::default(), per_network }
    }

    /// Returns a permit unless the network has reached its limit. Requests without a network are not limited.
    pub fn begin(&self, network: Option<Network>) -> Option<Permit> {
        let permit = self.quota.acquire(network).ok();
        if let (None, Some(network)) = (&permit, network)
            && let Some(suppressed) = self.log_limit.permit()
        {
            let limit = self.per_network;
            tracing::warn!(%network, limit, suppressed, "request refused: too many of its network are in progress");
        }
        permit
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
        assert!(begin().is_some());
    }

    #[test]
    fn networks_of_one_ipv6_site_have_a_limit_together() {
        let quota = RequestQuota::new(2);
        let begin =
            |site: u16, number: u16| quota.begin(Some(IpAddr::from([0x2001, 0xdb8, site, number, 0, 0, 0, 1]).into()));
        let held: Vec<_> = (0..8).map(|number| begin(1, number)).collect();
        assert!(held.iter().all(Option::is_some) && begin(1, 8).is_none() && begin(2, 1).is_some());
        drop(held);
        assert!(begin(1, 8).is_some());
    }
}
