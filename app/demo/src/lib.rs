//! The walkthrough and the sample company.
//!
//! May use `postern-core`, `postern-identity`, `postern-web`, `postern-sign-in`, `postern-sso`, `postern-account`,
//! `postern-admin` and `postern-backup`.
//!
//! | module | contents |
//! |---|---|
//! | [`sample_company`] | the demo's sample company and its applications |
//! | [`walkthrough`] | the front page, the walkthrough, and the demo's mailbox, authenticator and installation page |

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

pub mod paths;
pub mod sample_company;
pub mod walkthrough;

translations!();
