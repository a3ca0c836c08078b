//! The organisation's background tasks.

pub mod applications;
pub mod directory;
pub mod logout;
