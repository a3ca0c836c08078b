//! The pages and APIs of the crates in `app/organisation`.

pub mod admin_api;
pub mod console;
mod departures;
mod large_files;
pub mod sample_company;
mod shared_accounts;
pub mod sso;
