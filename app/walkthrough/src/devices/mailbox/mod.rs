//! The demo's mailbox: a `page` with all emails, and a `panel` with the code for a form.

mod page;
mod panel;

pub(super) use page::routes;
#[cfg(debug_assertions)]
pub(super) use page::samples;
pub use panel::code_in;
pub(crate) use panel::{DemoEmails, panel};
