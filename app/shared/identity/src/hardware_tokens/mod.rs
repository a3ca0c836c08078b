//! Hardware tokens whose seed was set in the factory. Admins import them into an inventory and assign them, and the
//! user confirms a token with two codes. From then on it is an ordinary TOTP or HOTP factor.

mod csv;
mod pskc;
mod seed;
mod service;
pub mod tables;

pub use seed::{SeedEncoding, SeedFields, SeedFile, TokenSeed, TokenState};
pub use service::{HardwareTokens, assigned_serials};
pub use tables::InventoryRecord;

use postern_core::model::Timestamp;

use crate::import::FileProblem;

/// Reads a PSKC (RFC 6030) or CSV file. `password` is the password of an encrypted file, or its transport key in
/// hexadecimal digits. Deriving a key from a password can take a second.
///
/// # Errors
/// Returns all problems of the file.
pub fn read_seed_file(text: &str, password: &str, now: Timestamp) -> Result<SeedFile, Vec<FileProblem>> {
    let text = text.trim_start_matches('\u{feff}');
    if text.trim_start().starts_with('<') { pskc::read(text.trim_start(), password, now) } else { csv::read(text) }
}
