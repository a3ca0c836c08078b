//! Signing in and out, step-up, and recovery links.
//!
//! | file | contents |
//! |---|---|
//! | `service` | the use cases |
//! | `challenge` | the request for a factor, which sign-in and step-up share |
//! | `page`, `enter_code`, `step_up`, `recovery_link`, `help` | one page each, with its forms |
//! | `session` | the sign-out page, and the forms that begin and end sessions |
//! | `api` | passkeys and security key options as JSON |

mod api;
mod challenge;
mod enter_code;
mod help;
mod page;
mod problems;
mod recovery_link;
#[cfg(test)]
mod samples;
mod service;
mod session;
mod step_up;

use crate::factors::webauthn::SecurityKeys;
use crate::ui::Routes;
use crate::ui::factor::FactorCatalog;

#[cfg(test)]
pub(crate) use samples::samples;
pub use service::{InvitationOffer, PendingSignInState, SignIn, SignInOutcome};

pub fn routes(sign_in: SignIn, keys: SecurityKeys, factors: &FactorCatalog) -> Routes {
    let with_keys = page::routes(factors).provide(keys.clone());
    Routes::from_iter([with_keys, enter_code::routes(), step_up::routes(factors), recovery_link::routes()])
        .provide(sign_in)
        .merge(session::routes())
        .merge(help::routes())
        .merge(api::routes(keys))
}
