//! `/api/v1/mfa`: second factors for other services. A service authenticates each request with its API key and API
//! secret.

mod api_key;
mod email_code;
mod shared;
mod totp;
mod u2f;
mod webauthn;
mod webauthn_params;

use postern_web::api::ApiRouter;

use crate::service::MfaApi;

pub fn routes() -> ApiRouter<MfaApi> {
    let routes = api_key::routes()
        .merge(email_code::routes())
        .merge(totp::routes())
        .merge(webauthn::routes())
        .merge(u2f::routes());
    routes.with_prefix("/api/v1/mfa")
}
