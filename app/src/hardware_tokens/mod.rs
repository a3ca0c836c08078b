//! Hardware tokens whose seed was set in the factory. Operators import them into an inventory and assign them, and the
//! holder confirms a token with two codes. From then on it is an ordinary TOTP or HOTP factor.

mod page;
mod pskc;
mod seed;
mod service;

#[cfg(test)]
pub(crate) use page::samples;
pub use seed::{SeedEncoding, SeedFields, SeedFile, TokenSeed, TokenState, read_seed_file};
pub use service::HardwareTokens;
pub(crate) use service::InventoryRecord;

use crate::ui::Routes;

/// Returns the page on which holders confirm their tokens.
pub fn routes(tokens: HardwareTokens) -> Routes {
    page::routes().provide(tokens)
}
