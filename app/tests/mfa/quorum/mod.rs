//! Codes that need a quorum of custodians.

#![expect(deprecated, reason = "quorums use X25519 keys, which age deprecates")]

mod audit;
mod forged;
mod redeal;
mod requesters;
mod responses;
mod sessions;
mod setup;
mod state_machine;
