//! Creates the first administrator. `postern setup-link` prints a link, and `/setup` leads whoever opens it through
//! three steps: their details, a passkey, and recovery codes.
//!
//! Whatever uses the store fails if it is unavailable, which the `# Errors` sections do not repeat.
//!
//! May use `postern-core`, `postern-identity`, `postern-web`, `postern-sign-in` and `postern-admin`.
//!
//! | file | contents |
//! |---|---|
//! | `link` | issuing and checking the link |
//! | `service` | the steps, and the commit that creates the account |
//! | `pages` | one page for each step |
//!
//! Tests are in `app/tests/integration/organisation/management/setup_link.rs` and
//! `server/tests/http/organisation/console/setup.rs`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

mod link;
mod pages;
pub mod paths;
mod service;

pub use link::IssuedSetupLink;
pub use pages::pages;
pub use service::{AdministratorDetails, NewAdministrator, Setup};

translations!();
