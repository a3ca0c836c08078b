//! The demo key: a software authenticator (`software_key`) that answers for a user without a device (`service`).
//! `panel` offers it in a sign-in or a step-up.

mod panel;
mod service;
mod software_key;

pub(crate) use panel::{panel, provide_panel, routes};
pub use service::DemoKey;
pub use software_key::{KeyModel, SoftwareKey};
