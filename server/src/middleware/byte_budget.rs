//! Limits how many bytes requests may hold in memory at the same time, in all and for each network.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use postern_core::model::Network;

/// A budget of bytes that requests share.
#[derive(Clone, Debug)]
pub struct ByteBudget {
    total: usize,
    per_network: usize,
    held: Arc<Mutex<Held>>,
}

#[derive(Debug, Default)]
struct Held {
    total: usize,
    by_network: HashMap<Network, usize>,
}

/// The part of the budget that one request holds. Dropping it releases the bytes.
#[derive(Debug)]
pub struct Share {
    budget: ByteBudget,
    network: Network,
    bytes: usize,
}

impl ByteBudget {
    pub fn new(total: usize, per_network: usize) -> Self {
        Self { total, per_network, held: Arc::default() }
    }

    /// Returns an empty share.
    pub fn share(&self, network: Network) -> Share {
        Share { budget: self.clone(), network, bytes: 0 }
    }
}

impl Share {
    /// Changes the size of the share to `bytes`. Returns `false` and changes nothing if the budget is exhausted.
    /// Reducing a share always succeeds.
    pub fn hold(&mut self, bytes: usize) -> bool {
        let Self { budget, network, .. } = self;
        let mut held = budget.held.lock().unwrap_or_else(PoisonError::into_inner);
        let total = held.total - self.bytes + bytes;
        let of_network = held.by_network.get(network).copied().unwrap_or_default() - self.bytes + bytes;
        if bytes > self.bytes && (total > budget.total || of_network > budget.per_network) {
            return false;
        }
        held.total = total;
        if of_network == 0 {
            held.by_network.remove(network);
        } else {
            held.by_network.insert(*network, of_network);
        }
        self.bytes = bytes;
        true
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        self.hold(0);
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    fn network(last: u8) -> Network {
        Network::from(IpAddr::from([192, 0, 2, last]))
    }

    #[test]
    fn budget_is_limited_per_network_and_in_total() {
        let budget = ByteBudget::new(10, 6);
        let (mut first, mut second, mut other) =
            (budget.share(network(1)), budget.share(network(1)), budget.share(network(2)));
        assert!(first.hold(4) && !second.hold(3) && second.hold(2));
        assert!(other.hold(4) && !other.hold(5));
        assert!(first.hold(1), "less is always there");
        assert!(other.hold(6) && !other.hold(7));
        drop((first, second, other));
        assert_eq!(budget.held.lock().expect("one thread").by_network.len(), 0);
        assert!(budget.share(network(3)).hold(6));
    }
}
