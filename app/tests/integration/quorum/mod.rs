//! Codes that need a quorum of custodians.

mod forged;
mod redeal;
mod sessions;
mod setup;
