//! Conformance and backend-specific tests of the stores.

mod differential;
mod embedded;
mod fail_over;
mod bit_flips;
mod data_loss;
mod outage;
mod redis;
mod session_fixture;
mod sessions;
