//! Imports hardware tokens, and assigns them to accounts.

mod csv;
mod key_file;
mod pskc;
mod seed;
mod service;
mod views;

pub use seed::{SeedEncoding, SeedFields, SeedFile};
pub use service::{HardwareTokenService, TokenFilter};
pub use views::{HardwareTokenView, InventoryToken, TokenAssignee, TokenImportReport};
