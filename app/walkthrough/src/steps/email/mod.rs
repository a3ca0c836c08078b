//! The first step: a code by email. Its forms are those that other pages use to confirm an address.

mod explanation;
pub mod page;
#[cfg(debug_assertions)]
pub mod samples;
