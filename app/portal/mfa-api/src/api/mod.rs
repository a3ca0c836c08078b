//! `/api/v1/mfa`: second factors for other services. A service authenticates each request with its API key and API
//! secret.
//!
//! In the names of schemas and operations, `Client` means the calling service. Do not rename them, because code that
//! services have generated from the OpenAPI document depends on those names.

mod api_key;
mod email_code;
mod shared;
mod totp;
mod u2f;
mod webauthn;
mod webauthn_params;

use http::request::Parts;
use postern_core::model::Network;
use postern_web::api::ApiRouter;
use postern_web::api::header::text;

use self::shared::{API_KEY, API_SECRET};
use crate::service::{ApiCredentials, MfaApi};

const PREFIX: &str = "/api/v1/mfa";

pub fn routes() -> ApiRouter<MfaApi> {
    let routes = api_key::routes()
        .merge(email_code::routes())
        .merge(totp::routes())
        .merge(webauthn::routes())
        .merge(u2f::routes());
    routes.with_prefix(PREFIX)
}

impl MfaApi {
    /// Returns whether a request is for the MFA API, and has a valid API key. Returns `false` if the store fails.
    pub async fn is_authenticated_call(&self, request: &Parts, network: Network) -> bool {
        let is_call = request.uri.path().strip_prefix(PREFIX).is_some_and(|route| route.starts_with('/'));
        let credentials =
            ApiCredentials { key: text(&request.headers, API_KEY), secret: text(&request.headers, API_SECRET) };

        is_call && matches!(self.verify_enabled(network, credentials).await, Ok(Some(_)))
    }
}
