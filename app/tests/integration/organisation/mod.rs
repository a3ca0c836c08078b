//! Tests of the crates in `app/organisation`.

mod directory;
pub mod management;
pub mod sso;
