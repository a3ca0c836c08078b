//! The application without its process: the use cases and the pages, on top of the domain in [`postern_core`]. Nothing
//! in this crate opens a socket or a file, or reads a clock; it reaches the outside through the traits in
//! [`postern_core::port`].
//!
//! A module imports only modules that stand above it in this list:
//!
//! | module | contents |
//! |---|---|
//! | [`i18n`] | the current language, and the texts in `app/i18n` |
//! | [`email`] | emails, as plain text and as HTML |
//! | [`backend`] | what all use cases share: store, clock, randomness, limits by network |
//! | [`holders`] | loading, updating and verifying visitors and accounts |
//! | [`gate`] | use cases of the gate, which decides for other applications |
//! | [`clients`] | use cases of clients: services that verify second factors of their own users |
//! | [`quorum`] | use cases of quorums: several custodians who share one TOTP secret |
//! | [`vault`] | use cases of vaults: entries that people encrypt in their browser |
//! | [`web`] | between requests and use cases: request context, sessions, forms, flash messages, paths |
//! | [`pages`] | pages, their components and their forms |
//! | [`factors`] | the kinds of second factor, one folder each |
//! | `samples` | sample data to render every page in every state, for tests |

// The type of a page contains the types of all its parts, in some pages nested deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

// First, so that all other modules can use its macros.
#[macro_use]
pub mod i18n;

pub mod account;
pub mod admin;
pub mod api;
pub mod backend;
pub mod clients;
pub mod email;
pub mod factors;
pub mod gate;
pub mod holders;
pub mod maintenance;
pub mod pages;
pub mod quorum;
pub mod reference;
#[cfg(test)]
mod samples;
mod services;
pub mod session;
pub mod sign_in;
pub mod ui;
pub mod vault;
pub mod walkthrough;
pub mod web;

pub use services::Services;
