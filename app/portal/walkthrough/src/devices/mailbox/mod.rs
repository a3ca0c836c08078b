//! The demo's simulated mailbox. `page` lists all emails, and `panel` shows an emailed code beside the code form.

mod page;
mod panel;

pub(super) use page::routes;
#[cfg(debug_assertions)]
pub(super) use page::samples;
pub use panel::code_in;
pub(crate) use panel::{DemoEmails, panel};
