//! Imports hardware tokens, and assigns them to accounts.

pub(crate) mod api;
mod service;
mod views;

pub use service::{HardwareTokenService, TokenFilter};
pub use views::{HardwareTokenView, InventoryToken, TokenAssignee, TokenImportReport};
