//! The demo's sample company: its people, groups and applications, and a month of history. It is created on first use,
//! by the portal's own use cases, because records written by hand would drift from the real ones.
//!
//! | file | contents |
//! |---|---|
//! | `company` | who works there, and what it protects |
//! | `service` | creating and resetting it, one request at a time |
//! | `creation`, `removal` | the steps of creating and of resetting it |
//! | `connections`, `inventory` | the protocols of its applications, and its hardware tokens |
//! | `names` | other names for those that visitors have taken |
//! | `schedule`, `history` | when each person signed in, and simulating these sign-ins |
//! | `employee` | signing a visitor in as an employee |
//! | `simulation`, `client` | use cases on another clock, with a person's mailbox and applications |
//! | `offline_store`, `recording_store` | what a simulation keeps out of the store, and what it adds |
//! | `pages` | the ways in and out, the reset, and the sample applications |
//! | `tables` | what is stored |
//!
//! May use `postern-management`, `postern-sso`, and the crates in `app/portal` and `app/shared`.
//!
//! Tests are beside the code, and in `app/tests/mfa/organisation`, `server/tests/http/organisation` and `end2end/tests/demo`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]
#![expect(clippy::disallowed_fields, reason = "runs the services on a store that it has wrapped")]

#[macro_use]
extern crate postern_identity;

mod client;
mod company;
mod connections;
mod creation;
mod employee;
mod error;
mod history;
mod inventory;
mod names;
mod offline_store;
mod pages;
pub mod paths;
mod recording_store;
mod removal;
mod schedule;
mod service;
mod simulation;
mod tables;

pub use employee::Employee;
pub use error::{CompanyRefusal, Result, UseCaseError};
pub use pages::{COMPANY_VIEWS, CompanyPages, attach};
pub use service::SampleCompany;
pub use simulation::UseCases;

translations!();
