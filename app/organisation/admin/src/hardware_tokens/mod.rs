//! Imports hardware tokens, and assigns them to accounts.

pub(crate) mod api;
mod error;
pub(crate) mod problems;
mod service;
mod views;

pub use error::HardwareTokenRefusal;
pub(crate) use problems::TokenAssignment;
pub use service::{HardwareTokenService, TokenFilter};
pub use views::{HardwareTokenView, InventoryToken, TokenAssignee, TokenImportReport};
