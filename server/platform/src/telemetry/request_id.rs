//! Request IDs, included in logs and response headers. They are always server-generated and grant no access, so they
//! need not be cryptographically random.

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};

use data_encoding::HEXLOWER;
use http::{HeaderName, HeaderValue};

/// The response header with the request id.
pub const HEADER: HeaderName = HeaderName::from_static("x-request-id");

static HASHER: LazyLock<RandomState> = LazyLock::new(RandomState::new);
static COUNTER: AtomicU64 = AtomicU64::new(0);

/// A 64-bit id in hexadecimal digits. Collisions between requests or processes are unlikely.
#[derive(Debug)]
pub struct RequestId {
    pub number: u64,
    text: String,
}

impl RequestId {
    pub fn next() -> Self {
        let number = HASHER.hash_one(COUNTER.fetch_add(1, Ordering::Relaxed));
        Self { number, text: HEXLOWER.encode(&number.to_be_bytes()) }
    }

    pub fn as_str(&self) -> &str {
        &self.text
    }

    pub fn into_header(self) -> HeaderValue {
        self.text.try_into().unwrap_or_else(|_| unreachable!("hexadecimal digits"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn request_ids_are_unique_and_valid_header_values() {
        let ids = [RequestId::next(), RequestId::next(), RequestId::next()].map(RequestId::into_header);
        assert!(ids[0] != ids[1] && ids[1] != ids[2] && ids[0] != ids[2]);
        assert!(ids.iter().all(|id| id.to_str().is_ok_and(|text| text.len() == 16)));
    }
}
