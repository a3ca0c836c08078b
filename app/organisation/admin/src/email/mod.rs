//! Sends test emails and reminders, and limits the emails to a mailbox.

mod error;
pub(crate) mod problems;
mod reminders;
mod service;
mod tables;

pub use error::EmailRefusal;
pub(crate) use problems::TOO_MANY_EMAILS;
pub use reminders::Reminder;
pub use service::{EmailService, MailStatus};
