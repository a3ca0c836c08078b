//! Constructs the services of all features, for the server. May use every crate in `app/`; none of them uses it.
//!
//! The crates in `app/` do no I/O and read no clock themselves: they use the traits in [`postern_core::port`]. See
//! `docs/concepts/architecture.md` for their graph.

mod services;

pub use services::Services;
