//! Request IDs, included in logs and response headers. They are always server-generated and grant no access, so they
//! need not be cryptographically random.

use std::fmt;
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};

use http::{HeaderName, HeaderValue};

/// The response header with the request id.
pub const HEADER: HeaderName = HeaderName::from_static("x-request-id");

static HASHER: LazyLock<RandomState> = LazyLock::new(RandomState::new);
static COUNTER: AtomicU64 = AtomicU64::new(0);

/// A 64-bit id. Collisions between requests or processes are unlikely.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestId(u64);

impl RequestId {
    pub fn next() -> Self {
        Self(HASHER.hash_one(COUNTER.fetch_add(1, Ordering::Relaxed)))
    }

    pub fn header(self) -> HeaderValue {
        HeaderValue::from_str(&self.to_string()).unwrap_or_else(|_| unreachable!("hexadecimal digits"))
    }
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn request_ids_are_unique_and_valid_header_values() {
        let ids = [RequestId::next(), RequestId::next(), RequestId::next()];
        assert!(ids[0] != ids[1] && ids[1] != ids[2] && ids[0] != ids[2]);
        assert!(ids.iter().all(|id| id.header().to_str().is_ok_and(|text| text.len() == 16)));
    }
}
