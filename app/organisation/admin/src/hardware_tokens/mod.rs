//! Imports hardware tokens, and assigns them to accounts.

pub(crate) mod api;
mod error;
mod service;
mod views;

pub use error::HardwareTokenRefusal;
pub use service::{HardwareTokenService, TokenFilter};
pub use views::{HardwareTokenView, InventoryToken, TokenAssignee, TokenImportReport};
