//! The demo's simulated mailbox. `page` lists all emails, and `panel` shows an emailed code beside the code form.

mod page;
mod panel;

pub(super) use page::routes;
pub use panel::code_in;
pub(crate) use panel::{DemoEmails, panel};
