//! The vault's API and its offline cache.

pub mod api;
mod changes;
mod large;
mod offline;
mod races;
