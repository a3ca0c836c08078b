//! Creates the first administrator. `postern setup-link` prints a link, and `/setup` leads whoever opens it through
//! three steps: their details, a passkey, and recovery codes.
//!
//! | file | contents |
//! |---|---|
//! | `link` | issuing and checking the link |
//! | `service` | the steps, and the commit that creates the account |

mod link;
mod service;

pub use link::IssuedSetupLink;
pub use service::{AdministratorDetails, NewAdministrator, Setup};
