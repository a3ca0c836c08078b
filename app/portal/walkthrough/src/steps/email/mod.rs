//! The walkthrough's first step: verifying an email code. The form handlers come from `postern-sign-in`.

mod explanation;
pub mod page;
