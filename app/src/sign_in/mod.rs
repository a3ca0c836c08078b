//! Signing in and out, step-up, and recovery links.
//!
//! | file | contents |
//! |---|---|
//! | `service` | the use cases |
//! | `challenge` | the request for a factor, which sign-in and step-up share |
//! | `page`, `enter_code`, `passkey_offer`, `step_up`, `recovery_link` | one page each, with its forms |
//! | `session` | the sign-out page, and the forms that begin and end sessions |
//! | `api` | passkeys and security key options as JSON |

mod api;
mod challenge;
mod enter_code;
mod page;
mod passkey_offer;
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
pub use service::{PendingSignInState, SignIn, SignInOutcome};
pub(crate) use session::{SignOutPage, after_sign_out};

pub fn routes(sign_in: SignIn, keys: SecurityKeys, factors: &FactorCatalog) -> Routes {
    let with_keys = page::routes(factors).merge(passkey_offer::routes()).provide(keys.clone());
    Routes::from_iter([with_keys, enter_code::routes(), step_up::routes(factors), recovery_link::routes()])
        .provide(sign_in)
        .merge(session::routes())
        .merge(api::routes(keys))
}
