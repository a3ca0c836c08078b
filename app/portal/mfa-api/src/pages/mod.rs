//! API key management pages.

mod demo_key;
mod disable;
mod keys;
mod rotate;
mod row;
mod secret;
mod shared;

use axum::Router;
use postern_identity::IdentityServices;

use crate::MfaApi;

pub fn routes(identity: &IdentityServices) -> Router<MfaApi> {
    let demo_key = identity.backend.settings.is_demo.then(demo_key::routes);
    Router::new()
        .merge(demo_key.unwrap_or_default())
        .merge(keys::routes(identity))
        .merge(secret::routes())
        .merge(row::routes())
        .merge(disable::routes(identity))
        .merge(rotate::routes())
}
