//! Vaults of client-side encrypted entries.

pub mod app;
mod dump;
mod growth;
mod limits;
mod lists;
mod races;
mod store_failures;
mod unused;
