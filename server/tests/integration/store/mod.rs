//! Conformance and backend-specific tests of the stores.

mod batches;
mod bit_flips;
mod data_loss;
mod differential;
mod embedded;
mod fence;
mod journal;
mod outage;
mod poll;
mod redis;
mod redis_defaults;
mod redis_states;
mod redis_tls;
mod replication;
mod reservations;
pub mod rollback;
mod self_test;
mod session_fixture;
mod sessions;
mod witnesses;
