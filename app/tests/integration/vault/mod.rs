//! Vaults of client-side encrypted entries.

pub mod app;
mod dump;
mod store_failures;
mod growth;
mod limits;
mod lists;
mod races;
mod unused;
