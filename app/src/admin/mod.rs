//! Operator use cases.

pub mod api;
