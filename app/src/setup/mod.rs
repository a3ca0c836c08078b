//! Creates the first administrator. `postern setup-link` prints a link, and `/setup` leads whoever opens it through
//! three steps: their details, a passkey, and recovery codes.
//!
//! | file | contents |
//! |---|---|
//! | `link` | issuing and checking the link |
//! | `service` | the steps, and the commit that creates the account |
//! | `pages` | one page for each step |

mod link;
mod pages;
mod service;

pub use link::IssuedSetupLink;
pub use pages::routes;
#[cfg(test)]
pub(crate) use pages::samples;
pub use service::{AdministratorDetails, NewAdministrator, Setup};
