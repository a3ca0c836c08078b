//! Slow tests for `make test-all`: Redis fail-overs, crashes, and interoperability with third-party programs.

mod cluster;
mod cluster_loss;
mod crash;
mod flood;
mod guides;
mod interop;
mod make;
mod organisation;
mod postfix;
mod resharding;
mod sentinel;
mod small_build;
mod syncs;
