//! Vaults, in which people keep their TOTP secrets for other sites. The client encrypts each entry before it sends it.
//! The server sees only ciphertexts, optional entry names and the vault's credential ([`UserHash`]), which it stores as
//! a keyed hash.
//!
//! Every function that uses the store fails if the store is unavailable. The `# Errors` sections omit this case.
//!
//! This crate may depend on `postern-core`, `postern-identity` and `postern-web`.
//!
//! | Module | Contents |
//! |---|---|
//! | `entry`, `error` | validated input, and the reasons for refusing a request |
//! | `records`, `tables` | storage layout, store keys |
//! | `repository` | loading and storing, the storage quota of all vaults, backups |
//! | `service` | the vault operations, their rate limits and the daily clean-up |
//! | `api`, `page`, `offline` | JSON routes, the page, its service worker |
//!
//! Tests are beside the code, and in `app/tests/mfa/vault`, `server/tests/http/vault` and `end2end/tests/vault`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]
#![deny(missing_docs)]

#[macro_use]
extern crate postern_identity;

pub mod api;
mod entry;
mod error;
mod offline;
mod page;
mod problems;
mod records;
mod repository;
mod service;
mod tables;

use axum::Router;
use postern_web::ui::path::Page;
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

pub use entry::{Changes, EncSecret, Entry, InvalidText, MAX_ENTRIES, Name, Replacement, UserHash};
pub use error::{Result, UseCaseError, VaultRefusal};
pub use offline::routes as offline_routes;
pub use repository::VaultRepository;
pub use service::{AddOutcome, Listing, Vaults, sweep_vaults};

translations!();

/// Returns the vault's page. It needs no sign-in, because existing vaults work without an account. The JSON API,
/// [`api::routes`], checks who may create a vault.
pub fn pages() -> Router {
    Page::VAULT.router(page::load_page).route_layer(compression())
}

/// Returns the layer that compresses the vault's HTML. That HTML must contain no secret, not even a form's submission
/// token, because an attacker could work the secret out from the compressed length (the BREACH attack).
fn compression() -> CompressionLayer {
    CompressionLayer::new().quality(CompressionLevel::Fastest)
}
