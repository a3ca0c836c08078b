//! API key management pages.

mod disable;
mod keys;
mod rotate;
mod row;
#[cfg(debug_assertions)]
pub mod samples;
mod secret;
mod shared;

use axum::Router;
use postern_identity::IdentityServices;

use crate::MfaApi;

pub fn routes(identity: &IdentityServices) -> Router<MfaApi> {
    Router::new()
        .merge(keys::routes(identity))
        .merge(secret::routes())
        .merge(row::routes())
        .merge(disable::routes(identity))
        .merge(rotate::routes())
}
