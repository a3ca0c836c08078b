//! Constructs the services that features share or build on, for the server and the tests.
//!
//! May use every crate in `app/`; none of them uses it. The console, the vault and the quorum are left to the server.
//!
//! The crates in `app/` do no I/O and read no clock themselves: they use the traits in [`postern_core::port`]. See
//! `docs/explore/architecture.md` for their graph.
//!
//! Tests are in `app/tests`.

mod services;

pub use services::Services;
