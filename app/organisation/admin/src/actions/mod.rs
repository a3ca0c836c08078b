//! What can be done to an account. The API, the console and the command line each offer a part of this one list.

pub(crate) mod api;
mod list;

pub use list::{AccountOperation, ActionOutcome, Skip};
