//! `/api/v1/mfa`: second factors for other services. A client authenticates each request with its API key and API
//! secret.

mod api_key;
mod shared;
mod totp;
mod u2f;
mod webauthn;
mod webauthn_params;

use utoipa_axum::router::OpenApiRouter;

use crate::clients::service::Clients;

pub fn routes() -> OpenApiRouter<Clients> {
    let routes = api_key::routes().merge(totp::routes()).merge(webauthn::routes()).merge(u2f::routes());
    OpenApiRouter::new().nest("/api/v1/mfa", routes)
}
