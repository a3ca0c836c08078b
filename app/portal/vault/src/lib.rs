//! Vaults: storage for TOTP secrets that are encrypted client-side. The server sees only ciphertexts, entry names and
//! the vault's credential ([`UserHash`]), which it stores as a keyed hash.
//!
//! Every function that uses the store fails if the store is unavailable. The `# Errors` sections omit this case.
//!
//! This crate may depend on `postern-core`, `postern-identity` and `postern-web`.
//!
//! | Module | Contents |
//! |---|---|
//! | `entry`, `error` | validated input, refusals |
//! | `records`, `tables` | storage layout, store keys |
//! | `repository` | loading and storing, the storage quota of all vaults, backups |
//! | `service` | use cases, rate limits and the daily sweep |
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
use axum::routing::get;
use postern_web::ui::path::Page;
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

pub use entry::{EncSecret, Entry, InvalidText, MAX_ENTRIES, Name, Replacement, UserHash};
pub use error::{Result, UseCaseError, VaultRefusal};
pub use offline::routes as offline_routes;
#[cfg(debug_assertions)]
pub use page::samples::samples;
pub use repository::VaultRepository;
pub use service::{AddOutcome, Vaults, sweep_vaults};

translations!();

/// Returns the vault's page. It needs no sign-in, because existing vaults work without an account. The JSON API,
/// [`api::routes`], checks who may create a vault.
pub fn pages() -> Router {
    Router::new().route(Page::VAULT.path(), get(page::load_page).layer(compression()))
}

/// Compresses the vault's HTML. That HTML must contain no secret, not even a submission token, because its compressed
/// length would reveal the secret (BREACH).
fn compression() -> CompressionLayer {
    CompressionLayer::new().quality(CompressionLevel::Fastest)
}
