//! Forward auth, which protects applications behind a reverse proxy. The proxy asks Postern about each request before
//! passing it on.
//!
//! A browser identifies itself with the *gate cookie*, which the portal issues at `/gate` and which is sent to the
//! application's host. Other clients send an app password.

pub mod api;
mod app_password_page;
mod app_passwords;
mod error;
mod level_prompt;
mod missing_cookie;
mod page;
mod prefetch;
mod problems;
mod service;
mod tables;
mod token_service;
mod tokens;

pub use app_passwords::{AppPasswordRequest, OfferedHost};
pub use error::{AppPasswordRefusal, CookieState, ForwardAuthRefusal, Result, UseCaseError};
pub(crate) use level_prompt::claim_level_prompt;
pub(crate) use page::{RefusalPage, expired_link};
pub use service::{ForwardAuth, Identity, ProxiedRequest};
pub(crate) use service::{RefusedUser, check_session, principal_of};
pub use tokens::GateCookie;

use axum::Router;

/// Returns the pages. The server mounts [`api::routes`] separately, because they depend on its proxies.
pub fn pages(forward_auth: ForwardAuth) -> Router {
    page::routes().merge(prefetch::routes()).merge(app_password_page::routes()).with_state(forward_auth)
}
