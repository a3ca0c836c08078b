//! Sends test emails and reminders, and limits the emails to a mailbox.

mod reminders;
mod service;
mod tables;

pub use reminders::Reminder;
pub use service::{EmailService, MailStatus};
