//! The gate: forward auth for other applications. A reverse proxy asks it about each request (`api`). A browser proves
//! its session with a cookie, the *pass*, which it gets on the gate's `page`; a program sends an app password.

pub mod api;
mod app_password_page;
mod app_passwords;
mod error;
mod page;
mod service;
mod tokens;

#[cfg(test)]
pub(crate) use app_password_page::samples;
pub use app_passwords::{AppPasswordRequest, OfferedHost};
pub use error::{AppPasswordRefusal, GateRefusal, PassState, Result, UseCaseError};
pub use service::{Gate, GateRequest, GateSettings, Identity, RemoteUser};
pub use tokens::{COOKIE, PassCookie};

use crate::ui::Routes;

/// Returns the pages. The server mounts [`api::routes`] separately, behind [`api::fast_path`].
pub fn routes(gate: Gate) -> Routes {
    page::routes().merge(app_password_page::routes()).provide(gate)
}
