//! The admin API.

mod applications;
mod directory;
pub mod roles;
mod status;
