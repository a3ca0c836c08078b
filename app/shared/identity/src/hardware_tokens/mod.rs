//! Hardware tokens whose seed was set in the factory. Admins import them into an inventory and assign them, and the
//! user confirms a token with two codes. From then on it is an ordinary TOTP or HOTP factor.

mod seed;
mod service;
pub mod tables;

pub use seed::{TokenSeed, TokenState};
pub use service::{HardwareTokens, assigned_serials};
pub use tables::InventoryRecord;
