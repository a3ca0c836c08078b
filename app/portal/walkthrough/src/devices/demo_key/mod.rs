//! The demo key: a passkey that the server simulates for users who have no real passkey.

mod panel;
mod service;
mod software_key;

pub(crate) use panel::{panel, provide_panel, routes};
pub use service::DemoKey;
pub use software_key::{KeyModel, SoftwareKey};
