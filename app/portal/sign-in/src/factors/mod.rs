//! One module per factor kind. The verification logic is in [`postern_core::factor`].
//!
//! To add a factor kind, implement [`FactorModule`] and register it in [`built_in`]. A built-in kind also needs its
//! messages, a `Page` in `app/shared/web/src/ui/path.rs`, and its name in `app/shared/web/src/api/schemas.rs`.

mod code_hint;
pub mod email;
pub mod hotp;
mod naming;
pub mod oath;
pub mod passkey;
pub mod recovery;
pub mod totp;

use std::sync::Arc;

use postern_web::ui::factor::FactorCatalog;

use postern_core::factor::totp::Totp;
pub use postern_web::ui::factor::FactorModule;

/// Returns the built-in factor kinds. `totp_skew` is the allowed clock drift in time steps, 0 or 1 (RFC 6238 §5.2).
pub fn built_in(totp_skew: u64) -> FactorCatalog {
    FactorCatalog::new(vec![
        Arc::new(email::EmailModule),
        Arc::new(totp::TotpModule(Totp { skew: totp_skew })),
        Arc::new(hotp::HotpModule),
        Arc::new(passkey::PasskeyModule),
        Arc::new(recovery::RecoveryModule),
    ])
}
