//! The demo's simulated authenticator app. `service` and `tables` store its entries, and `cookie` ties them to a
//! browser. `page` lists all codes, and `panel` shows one code beside the form that asks for it.

mod cookie;
mod page;
mod panel;
mod service;
mod tables;

pub(crate) use cookie::with_entry;
pub use cookie::{browser_id, with_browser_id};
pub(super) use page::routes;
pub(crate) use panel::{DemoCodes, panel};
pub use service::{DemoAuthenticator, DemoCode};
