//! Vaults of client-side encrypted entries.

mod backups;
mod dump;
mod growth;
mod limits;
mod lists;
mod races;
mod store_failures;
mod unused;
