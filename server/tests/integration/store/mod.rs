//! Conformance and backend-specific tests of the stores.

mod bit_flips;
mod data_loss;
mod differential;
mod embedded;
mod fail_over;
mod outage;
mod redis;
mod session_fixture;
mod sessions;
