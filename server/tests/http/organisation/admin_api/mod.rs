//! The admin API.

mod applications;
mod directory;
mod problems;
pub mod roles;
