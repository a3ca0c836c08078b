//! Signing in and out, step-up authentication and account recovery, together with the pages and the API of all
//! [`factors`].
//!
//! A *factor* is a sign-in method, such as an email code or a passkey. A *step-up* asks a signed-in user to verify a
//! factor again before a sensitive action.
//!
//! Every function that uses the store fails if the store is unavailable. The `# Errors` sections do not repeat this.
//!
//! This crate may depend on `postern-core`, `postern-identity` and `postern-web`.
//!
//! | Module | Contents |
//! |---|---|
//! | `service` | the logic of sign-in, step-up, recovery and invitations |
//! | `challenge` | the form that asks for a factor, which sign-in and step-up share |
//! | `access_code` | the form that asks for a temporary access code, in place of a factor |
//! | `factor_review` | the recovery step in which the owner selects factors to remove |
//! | `page`, `step_up`, `recovery_link`, `help` | one page each, with its forms |
//! | `insufficient_proof` | explains why a recent verification does not satisfy a step-up |
//! | `session` | the sign-out page, and the forms that begin and end sessions |
//! | `api` | the JSON routes for signing in with a passkey |
//! | [`hooks`] | the callbacks through which the walkthrough and the demo extend these pages |
//!
//! Tests are in `app/tests/mfa/sign_in`, `server/tests/http/sign_in` and `end2end/tests/sign-in`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![deny(missing_docs)]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

mod access_code;
mod api;
mod challenge;
mod factor_review;
pub mod factors;
mod help;
pub mod hooks;
mod insufficient_proof;
mod page;
mod paths;
mod problems;
mod recovery_link;
mod service;
mod session;
mod step_up;

use axum::Router;
use postern_web::api::ApiRouter;
use postern_web::ui::Site;
use postern_web::ui::factor::FactorCatalog;

use crate::factors::passkey::PasskeyService;

pub use api::IDENTIFICATION_OPTIONS;
pub use challenge::{ChallengeTarget, read_challenge_response};
pub use page::answer_sign_in;
pub use service::{InvitationOffer, SignIn, SignInOutcome};
pub use step_up::{STEP_UP_OPTIONS, answer_step_up};

translations!();

/// Returns the pages for sign-in, step-up, account recovery and sign-out, with a verification form for each factor kind
/// in `factors`.
pub fn pages(sign_in: SignIn, factors: &FactorCatalog) -> Router {
    Router::new()
        .merge(page::routes(&sign_in, factors))
        .merge(access_code::routes())
        .merge(factor_review::routes())
        .merge(step_up::routes(&sign_in, factors))
        .merge(recovery_link::routes())
        .merge(session::routes())
        .merge(help::routes())
        .with_state(sign_in)
}

/// Returns the JSON routes for signing in with a passkey.
pub fn api_routes(keys: PasskeyService) -> ApiRouter<Site> {
    api::routes().with_state(keys)
}
