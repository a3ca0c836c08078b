//! The OpenID provider (OpenID Connect Core 1.0, following RFC 9700 §2). It is off until an application is registered.
//!
//! | file | contents |
//! |---|---|
//! | `request`, `authorization` | validating an authorization request, and deciding it by the rules of forward auth |
//! | `grant`, `token` | what an application was granted, and its opaque tokens |
//! | `devices` | an account's sessions and grants, grouped by browser or program |
//! | `exchange`, `claims`, `keys` | the token, userinfo, introspection and revocation use cases; signed ID tokens |
//! | `logout`, `logout_page` | back-channel and RP-initiated logout |
//! | `page`, `api` | the endpoints for browsers and for programs |
//! | `repository`, `tables` | storing and ending grants; what is stored |

mod api;
mod authorization;
mod claims;
mod devices;
mod error;
mod exchange;
mod grant;
mod keys;
mod logout;
mod logout_page;
mod page;
mod provider;
mod repository;
mod request;
mod tables;
mod token;

pub use authorization::Authorization;
pub use claims::{Claims, acr};
pub use error::{ErrorCode, OAuthError, Result, UseCaseError};
pub use exchange::{ClientCredentials, TokenResponse};
pub use logout::{DeliveryFailure, Logout, LogoutQueue};
pub use postern_web::protocols::oidc_path as path;
pub use provider::Provider;
pub use request::{AuthorizationRequest, Callback, Parameters, with_query};

use axum::Router;
use postern_web::api::ApiRouter;
use postern_web::ui::Site;

/// Returns the endpoints that a browser visits: authorization and logout.
pub fn pages(provider: Provider) -> Router {
    page::routes().merge(logout_page::routes()).with_state(provider)
}

/// Returns the endpoints that an application calls.
pub fn api_routes(provider: Provider) -> ApiRouter<Site> {
    api::routes().with_state(provider)
}
