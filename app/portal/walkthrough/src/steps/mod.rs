//! The steps of the walkthrough. TOTP and HOTP share the folder `oath`.
//!
//! | file | contents |
//! |---|---|
//! | `page` | the step's routes, and the code that loads and renders its page |
//! | `forms` | the form handlers that only the walkthrough uses |
//! | `explanation` | the diagram and technical details that explain the visitor's last verification |
//!
//! All steps share the components in `layout` and `findings`. The email and passkey steps show a `diagram`, and the
//! other two show `oath::drawing`.

mod diagram;
mod email;
mod findings;
mod layout;
mod oath;
mod passkey;

use axum::Router;
use postern_identity::IdentityServices;

pub use email::page::StartDemo;

/// Returns the pages of the four steps. People who are signed in can use these pages even if the walkthrough is turned
/// off. `totp_skew` is the number of TOTP time steps that are accepted before and after the current one.
pub fn pages(identity: &IdentityServices, totp_skew: u8) -> Router {
    let skew = oath::TotpSkew(totp_skew);
    Router::new()
        .merge(email::page::routes(identity))
        .merge(oath::totp::routes(identity, skew))
        .merge(oath::hotp::routes(identity, skew))
        .merge(passkey::page::routes(identity))
}
